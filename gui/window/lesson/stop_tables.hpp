#pragma once
// The tables that the lesson's current stop shows, as they were at the time of the stop.

#include <memory>
#include <optional>
#include <utility>

#include "gui/window/panes/pane.hpp"
#include "sim/report/bookmark_tables.hpp"

class QLabel;
class QScrollArea;

namespace netsplit::gui {

class StopTables final : public Pane {
 public:
  explicit StopTables(Desk& desk);
  QSize sizeHint() const override;

 protected:
  void refresh(Change change) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void fill();
  QString html_of(const ShownTable& table) const;

  QScrollArea* scroll_;
  QLabel* text_;
  /// The run and the position of the stop whose tables were asked for last.
  using Asked = std::pair<std::shared_ptr<const Blueprint>, std::ptrdiff_t>;
  Asked asked_;
  /// Nothing while they are being read, and if the stop has none.
  std::optional<ShownMoment> shown_;
};

}  // namespace netsplit::gui
