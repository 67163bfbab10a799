#pragma once
// Shows a list of rows as labelled controls. A refused value stays in its field, with the reason below it.

#include <QWidget>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "gui/model/builder/forms.hpp"
#include "gui/window/desk/desk.hpp"

class QBoxLayout;
class QLabel;
class QLineEdit;

namespace netsplit::gui::builder {

class Form final : public QWidget {
 public:
  explicit Form(const Desk& desk);
  /// Rows that were there before keep their controls, and so the focus. A `take` may call it.
  void show_rows(const std::vector<FormRow>& rows);
  /// Takes the text that is being typed. Returns whether all fields are free of errors.
  bool finish();

 private:
  struct Shown {
    FormRow row;
    QWidget *whole = nullptr, *control = nullptr;
    QLabel *label = nullptr, *error = nullptr;
  };
  Shown make_row(const FormRow& row);
  QWidget* add_control(const FormRow& row, QLabel* label, QBoxLayout& line);
  QWidget* add_field(const FormRow& row, QBoxLayout& line);
  void fill(const Shown& shown) const;
  void take(const std::string& id, const std::string& value);
  void step(const std::string& id, int by);
  bool eventFilter(QObject* watched, QEvent* event) override;

  const Desk& desk_;
  QBoxLayout* column_;
  std::map<std::string, Shown> shown_;
};

/// Makes Tab follow the layouts, also for controls that were made later.
void order_tabs(QWidget& root);

}  // namespace netsplit::gui::builder
