#include "gui/window/builder/form.hpp"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScrollArea>

#include <QAbstractItemView>
#include <algorithm>
#include <utility>

#include "gui/window/builder/controls.hpp"
#include "gui/window/look/icon_painter.hpp"

namespace netsplit::gui::builder {
namespace {

using RowKind = FormRow::Kind;

constexpr Text kFormDefault{"default", "por defecto"};
constexpr Text kFormLess{"Less", "Menos"};
constexpr Text kFormMore{"More", "Más"};
/// Longer labels and values get a line of their own. Unit: bytes.
constexpr std::size_t kFormShortLabel = 14, kFormShortValue = 10;
constexpr int kFormFieldWidth = 118, kFormMenuWidth = 760, kFormMenuRows = 18;

/// A style sheet can take its arrow only from a file, so this list draws its own.
class FormList final : public QComboBox {
  void paintEvent(QPaintEvent* event) override {
    QComboBox::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    draw_icon(painter, Icon::down, QRectF(width() - 26, height() / 2.0 - 8, 16, 16),
              palette().text().color());
  }
};

const std::string& value_in_force(const FormRow& row) { return row.value.empty() ? row.usual : row.value; }

void collect_tab_stops(QLayout* layout, std::vector<QWidget*>& stops) {
  for (int i = 0; layout != nullptr && i < layout->count(); ++i) {
    QWidget* widget = layout->itemAt(i)->widget();
    if (const auto* area = qobject_cast<QScrollArea*>(widget)) widget = area->widget();
    if (widget != nullptr && (widget->focusPolicy() & Qt::TabFocus) != 0) stops.push_back(widget);
    collect_tab_stops(widget != nullptr ? widget->layout() : layout->itemAt(i)->layout(), stops);
  }
}

void fill_form_list(QComboBox& list, const FormRow& row, const QString& for_nothing) {
  std::vector<std::string> choices = row.choices;
  if (!std::ranges::contains(choices, value_in_force(row)))
    choices.insert(choices.begin(), value_in_force(row));
  list.clear();
  for (const std::string& choice : choices)
    list.addItem(choice.empty() ? for_nothing : QString::fromStdString(choice),
                 QString::fromStdString(choice));
  list.setCurrentIndex(list.findData(QString::fromStdString(value_in_force(row))));
}

}  // namespace

void order_tabs(QWidget& root) {
  std::vector<QWidget*> stops;
  collect_tab_stops(root.layout(), stops);
  for (std::size_t i = 1; i < stops.size(); ++i) QWidget::setTabOrder(stops[i - 1], stops[i]);
}

Form::Form(const Desk& desk) : desk_(desk), column_(new QVBoxLayout(this)) {
  column_->setContentsMargins(0, 0, 0, 0);
  column_->setSpacing(6);
}

void Form::show_rows(const std::vector<FormRow>& rows) {
  std::map<std::string, Shown> old = std::exchange(shown_, {});
  int position = 0;
  for (const FormRow& row : rows) {
    const auto same = old.find(row.id);
    Shown shown =
        same != old.end() && same->second.row.kind == row.kind ? old.extract(same).mapped() : make_row(row);
    shown.row = row;
    if (column_->indexOf(shown.whole) != position) {
      column_->removeWidget(shown.whole);
      column_->insertWidget(position, shown.whole);
    }
    ++position;
    fill(shown);
    shown.whole->show();
    shown_.emplace(row.id, std::move(shown));
  }
  for (const auto& [id, gone] : old) {
    gone.control->blockSignals(true);
    gone.whole->hide();
    gone.whole->deleteLater();
  }
}

Form::Shown Form::make_row(const FormRow& row) {
  const bool is_dim = row.kind == RowKind::note || row.kind == RowKind::section;
  Shown shown{row, new QWidget(this), nullptr,
              make_label(row.kind == RowKind::heading ? "heading"
                         : is_dim                     ? "note"
                                                      : "label"),
              make_label("error")};
  auto* column = new QVBoxLayout(shown.whole);
  column->setContentsMargins(0, row.kind == RowKind::heading ? 6 : 0, 0, 0);
  column->setSpacing(3);
  auto* line = new QHBoxLayout;
  line->setSpacing(row.kind == RowKind::check ? 8 : 3);
  column->addLayout(line);
  column->addWidget(shown.error);
  line->addWidget(shown.label, 1);
  shown.control = add_control(row, shown.label, *line);
  shown.control->setObjectName(QString::fromStdString(row.id));
  shown.control->installEventFilter(this);
  shown.error->setObjectName(QString::fromStdString(row.id + ":error"));
  return shown;
}

QWidget* Form::add_control(const FormRow& row, QLabel* label, QBoxLayout& line) {
  if (row.kind == RowKind::heading || row.kind == RowKind::note) return label;
  if (row.kind == RowKind::text || row.kind == RowKind::count) return add_field(row, line);
  if (row.kind == RowKind::menu || row.kind == RowKind::button) label->hide();
  if (row.kind == RowKind::list || row.kind == RowKind::menu) {
    auto* list = new FormList;
    list->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    list->setFocusPolicy(Qt::StrongFocus);
    // This style of list has a scroll bar.
    list->setStyleSheet(QStringLiteral("QComboBox { combobox-popup: 0; }"));
    list->setMaxVisibleItems(kFormMenuRows);
    line.setDirection(QBoxLayout::TopToBottom);
    line.addWidget(list);
    connect(list, &QComboBox::activated, this,
            [this, list, id = row.id] { take(id, list->currentData().toString().toStdString()); });
    return list;
  }
  QAbstractButton* button = nullptr;
  if (row.kind == RowKind::check) button = new QCheckBox;
  else button = make_button(row.kind == RowKind::section ? "section" : "plain", {});
  line.insertWidget(0, button);
  if (row.kind == RowKind::check) label->installEventFilter(this);
  if (row.kind == RowKind::section) {
    line.removeWidget(label);
    label->setWordWrap(false);
    auto* inside = new QHBoxLayout(button);
    inside->setContentsMargins(0, 0, 2, 0);
    inside->addWidget(label, 0, Qt::AlignRight);
  }
  connect(button, &QAbstractButton::clicked, this, [this, id = row.id] { take(id, "pressed"); });
  return button;
}

QWidget* Form::add_field(const FormRow& row, QBoxLayout& line) {
  auto* box = new QFrame;
  box->setProperty("part", QStringLiteral("box"));
  line.addWidget(box);
  auto* inside = new QHBoxLayout(box);
  inside->setContentsMargins(0, 0, 0, 0);
  inside->setSpacing(0);
  auto* field = new QLineEdit;
  field->setProperty("part", QStringLiteral("value"));
  field->setAlignment(Qt::AlignCenter);
  for (const int by : {-1, 1}) {
    QPushButton* button = make_button("step", QString::fromStdString(row.id + (by < 0 ? ":less" : ":more")));
    // The arrow keys do the same in the field.
    button->setFocusPolicy(Qt::NoFocus);
    button->setIcon(icon_of(by < 0 ? Icon::minus : Icon::plus, desk_.theme().colour(Paint::dim)));
    button->setAccessibleName(desk_.text(by < 0 ? kFormLess : kFormMore));
    inside->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, id = row.id, by] { step(id, by); });
  }
  inside->insertWidget(1, field, 1);
  connect(field, &QLineEdit::editingFinished, this,
          [this, field, id = row.id] { take(id, field->text().trimmed().toStdString()); });
  return field;
}

void Form::fill(const Shown& shown) const {
  const FormRow& row = shown.row;
  const QString label = desk_.text(row.label);
  shown.error->hide();
  shown.label->setText(row.kind == RowKind::section ? QString::fromStdString(row.usual) : label);
  shown.control->setAccessibleName(label);
  shown.control->setAccessibleDescription(desk_.text(row.help));
  shown.whole->setToolTip(
      row.help.empty() ? QString() : QStringLiteral("<p>%1</p>").arg(desk_.text(row.help).toHtmlEscaped()));
  if (auto* field = qobject_cast<QLineEdit*>(shown.control)) {
    field->setText(QString::fromStdString(row.value));
    if (!field->hasFocus()) field->setCursorPosition(0);
    field->setPlaceholderText(QString::fromStdString(row.usual));
    const bool is_long = row.label.en.size() > kFormShortLabel || row.value.size() > kFormShortValue;
    static_cast<QBoxLayout*>(shown.whole->layout()->itemAt(0)->layout())
        ->setDirection(is_long ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    field->parentWidget()->setFixedWidth(kFormFieldWidth);
    if (is_long) field->parentWidget()->setMaximumWidth(QWIDGETSIZE_MAX);
    for (QPushButton* button : shown.whole->findChildren<QPushButton*>())
      button->setVisible(!stepped(value_in_force(row), 1).empty());
  } else if (auto* list = qobject_cast<QComboBox*>(shown.control)) {
    fill_form_list(*list, row, row.kind == RowKind::menu ? label : desk_.text(kFormDefault));
    for (std::size_t i = 0; i < row.choice_helps.size(); ++i)
      list->setItemText(list->findData(QString::fromStdString(row.choices[i])),
                        QString::fromStdString(row.choices[i] + " — ") + desk_.text(row.choice_helps[i]));
    if (!row.choice_helps.empty()) list->view()->setMinimumWidth(kFormMenuWidth);
  } else if (auto* check = qobject_cast<QCheckBox*>(shown.control)) {
    check->setChecked(!row.value.empty());
  } else if (auto* button = qobject_cast<QPushButton*>(shown.control)) {
    button->setText(without_mnemonic(label));
    if (row.kind == RowKind::section)
      button->setIcon(
          icon_of(row.value.empty() ? Icon::right : Icon::down, desk_.theme().colour(Paint::dim)));
  }
}

void Form::take(const std::string& id, const std::string& value) {
  if (!shown_.contains(id)) return;
  // A copy, because taking the value replaces the rows.
  const Shown shown = shown_.at(id);
  if (value == shown.row.value && shown.error->isHidden()) return;
  const UserText reason =
      value.empty() && shown.row.kind == RowKind::menu ? UserText{} : shown.row.take(value);
  if (!reason.empty() && qobject_cast<QLineEdit*>(shown.control) == nullptr) fill(shown);
  shown.error->setText(desk_.text(reason));
  shown.error->setVisible(!reason.empty());
}

void Form::step(const std::string& id, int by) {
  const FormRow& row = shown_.at(id).row;
  const std::string next =
      row.kind == RowKind::count
          ? fmt::format("{}", std::max(1, QString::fromStdString(row.value).toInt() + by))
          : stepped(value_in_force(row), by);
  if (!next.empty()) take(id, next);
}

bool Form::finish() {
  if (const auto* field = qobject_cast<QLineEdit*>(focusWidget()))
    take(field->objectName().toStdString(), field->text().trimmed().toStdString());
  return std::ranges::all_of(shown_, [](const auto& entry) { return entry.second.error->isHidden(); });
}

bool Form::eventFilter(QObject* watched, QEvent* event) {
  // The wheel scrolls the form, and must not change a list on the way.
  if (event->type() == QEvent::Wheel) {
    event->ignore();
    return true;
  }
  if (const auto* label = qobject_cast<QLabel*>(watched);
      label != nullptr && event->type() == QEvent::MouseButtonPress)
    if (auto* check = label->parentWidget()->findChild<QCheckBox*>()) check->click();
  if (event->type() != QEvent::KeyPress) return false;
  const int key = static_cast<QKeyEvent*>(event)->key();
  const std::string id = watched->objectName().toStdString();
  if (!shown_.contains(id)) return false;
  const bool is_arrow = key == Qt::Key_Up || key == Qt::Key_Down;
  if (shown_.at(id).row.kind == RowKind::menu && (is_arrow || (key >= Qt::Key_A && key <= Qt::Key_Z)))
    static_cast<QComboBox*>(watched)->showPopup();
  else if (is_arrow && qobject_cast<QLineEdit*>(watched) != nullptr) step(id, key == Qt::Key_Up ? 1 : -1);
  else return false;
  return true;
}

}  // namespace netsplit::gui::builder
