#pragma once
// The shelves of the start page: a heading and buttons in rows each, as many beside each other as there is
// room for. Arrows go from one to the next.

#include <QScrollArea>

#include <vector>

#include "gui/model/catalogue/start_list.hpp"
#include "gui/window/desk/desk.hpp"

class QLabel;

namespace netsplit::gui {

class ScenarioButton;

class ShelfView final : public QScrollArea {
  Q_OBJECT

 public:
  explicit ShelfView(const Desk& desk, QWidget* parent = nullptr);

  /// Takes a widget that stands above the shelves while nothing is searched for.
  void set_top(QWidget* top);
  /// Scrolls to the last shelf that has a scenario whose name begins so.
  void show_shelf_of(const QString& name);
  /// Below those that are there.
  void add(FilledShelf shelf);
  /// In the place of those that are there.
  void replace(std::vector<FilledShelf> shelves);
  /// Shows only scenarios that fit these words, the shelf with the best one first. Shows all if there are
  /// none.
  void filter(const QString& typed);
  /// Language, letters and colours as the desk has them now.
  void retranslate();

  /// Nothing has been added yet.
  bool is_empty() const { return shelves_.empty(); }
  /// Those that are shown, in their order.
  std::vector<ScenarioButton*> shown() const;
  /// The one that Enter opens; null if none is shown.
  ScenarioButton* next() const { return next_; }
  void focus_next();
  void turn_page(int by);

 Q_SIGNALS:
  void chosen(const QString& path);
  /// Letters that were typed here: they are meant for the filter.
  void typed(const QString& text);
  /// Upwards from the first row.
  void left();

 protected:
  void resizeEvent(QResizeEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  struct ShownShelf {
    UserText title, says;
    QLabel* heading;
    /// Those that fit the filter best come first.
    std::vector<ScenarioButton*> buttons;
    /// Its place without a filter.
    std::size_t place = 0;
    /// The buttons in their order without a filter.
    std::vector<ScenarioButton*> all = {};
    /// How well its first button fits.
    Found found = {};
  };
  void put(FilledShelf shelf);
  void apply_filter();
  /// Its texts, for buttons as wide as they are now.
  void fit(const ShownShelf& shelf);
  /// Everything to its place, for the width that there is.
  void arrange();
  /// At the left and the right, in pixels.
  int margin() const;
  int place_row(const std::vector<ScenarioButton*>& row, int top, int width);
  void set_next(ScenarioButton* button);
  void go_to(ScenarioButton* button);
  bool press(ScenarioButton* button, int key);
  /// The one above or below; null at the end.
  ScenarioButton* beyond(const ScenarioButton* from, int by) const;

  const Desk& desk_;
  std::vector<ShownShelf> shelves_;
  QWidget* top_ = nullptr;
  QString typed_;
  ScenarioButton* next_ = nullptr;
  /// The width of a button, for which texts were broken into lines; 0: they have to be again.
  int fitted_ = 0;
};

}  // namespace netsplit::gui
