#pragma once
// The page that the window opens with: three ways in, and a card for each scenario. It reads the scenarios
// itself.

#include <QWidget>

#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "gui/model/catalogue/start_list.hpp"
#include "gui/window/desk/desk.hpp"

class QLabel;
class QLineEdit;
class QPushButton;

namespace netsplit::gui {

class ShelfView;
class WaysIn;

/// Reads the scenarios of the start page on a thread of its own, so that the window never waits for files.
class ShelfReader {
 public:
  struct Answers {
    // Called on the reader's thread.
    std::function<void(FilledShelf)> heard;
    /// All is read.
    std::function<void()> ended;
  };
  ShelfReader() = default;
  ~ShelfReader();
  ShelfReader(const ShelfReader&) = delete;
  ShelfReader& operator=(const ShelfReader&) = delete;

  /// Starts again. After this returns, the previous reading gives no more answers. It waits for the
  /// scenario that is being read, about a millisecond.
  void read(std::vector<std::string> recent, Answers answers);

 private:
  void stop();

  std::atomic<bool> stops_ = false;
  std::thread thread_;
};

class StartPage final : public QWidget {
  Q_OBJECT

 public:
  /// Listens to the desk: for its language and theme, and for scenarios that are opened, wherever that is
  /// done.
  explicit StartPage(Desk& desk, QWidget* parent = nullptr);

  /// All scenarios are there, with their pictures.
  bool is_complete() const { return is_complete_; }
  ShelfView& shelves() const { return *shelves_; }

  WaysIn& ways() const { return *ways_; }
  /// The search field and the buttons beside it. The window moves them into its header.
  QWidget* tools() const { return tools_; }

 Q_SIGNALS:
  /// A scenario's path.
  void chosen(const QString& path);
  /// A file is to be asked for: a scenario, or the results of a batch.
  void open_asked();
  void results_asked();
  void language_asked();

 protected:
  void showEvent(QShowEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void read();
  void heard(FilledShelf shelf);
  void ended();
  void refresh(Change change);
  void retranslate();
  void say_if_empty();

  Desk& desk_;
  QLineEdit* filter_;
  QPushButton *open_, *language_;
  ShelfView* shelves_;
  QLabel* nothing_;
  QWidget* tools_;
  WaysIn* ways_;
  QAction* lens_;
  /// What is read while there is a page already: it takes its place at once.
  std::optional<std::vector<FilledShelf>> again_;
  bool is_complete_ = false;
  /// The scenario that is open.
  std::string opened_;
  /// Not read yet, or before that was opened.
  bool is_stale_ = true;
  /// The number of the reading: what was sent by the one before is not for this page.
  int round_ = 0;
  // Last: its thread ends before the rest does.
  ShelfReader reader_;
};

}  // namespace netsplit::gui
