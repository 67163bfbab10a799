#pragma once
// Shows the matrix of the advice for a cluster. A click on a cell, or Enter, plays its worst run.

#include <QScrollArea>

#include <cstdint>
#include <functional>
#include <optional>

#include "sim/clusters/advice/matrix_picture.hpp"

class QFrame;
class QSvgWidget;

namespace netsplit::gui {

class AdviceMatrix final : public QScrollArea {
 public:
  AdviceMatrix();

  void show_picture(advice::MatrixPicture picture);
  /// The worst run of the chosen cell.
  std::optional<std::uint64_t> run() const;
  /// The place of a cell in widget().
  QRect place_of(std::size_t cell) const;

  std::function<void()> chosen;
  std::function<void(std::uint64_t run)> opened;

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void fit();
  void choose(std::size_t cell);
  void open() const;
  std::optional<std::size_t> cell_at(QPoint point) const;

  advice::MatrixPicture picture_;
  QSvgWidget* drawing_;
  QFrame* cursor_;
  std::size_t cell_ = 0;
  double scale_ = 1;
};

}  // namespace netsplit::gui
