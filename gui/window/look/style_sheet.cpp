#include "gui/window/look/style_sheet.hpp"

#include <QApplication>

#include <array>
#include <iterator>

namespace netsplit::gui {
namespace {

/// By ButtonKind.
constexpr std::array kButtonKindNames = {"plain", "primary", "link", "quiet", "tab"};

/// <NAME> is a colour of kPaints.
constexpr const char* kWidgetStyle = R"css(
QPushButton { background: <surface>; color: <text>; border: 1px solid <border>; border-radius: 8px; padding: 6px 12px; outline: 0 }
QPushButton:hover { border-color: <line> }
QPushButton:pressed { background: <sunken> }
QPushButton:checked { background: <accent-soft>; border-color: <accent> }
QPushButton[kind="primary"] { background: <accent>; color: <surface>; border-color: <accent> }
QPushButton[kind="link"], QPushButton[kind="quiet"], QPushButton[kind="tab"] { background: transparent; color: <dim>; border-color: transparent }
QPushButton[kind="link"] { color: <accent> }
QPushButton[kind="link"]:hover, QPushButton[kind="quiet"]:hover { background: <sunken> }
QPushButton[kind="tab"]:hover { color: <text> }
QPushButton[kind="tab"]:checked { background: <surface>; color: <text>; border-color: <border> }
QPushButton:focus, QPushButton[kind="tab"]:focus { border: 2px solid <accent>; padding: 5px 11px }
QPushButton[kind="primary"]:focus, QPushButton[kind="primary"]:hover { border-color: <text> }
QPushButton:disabled { color: <line> }
QPushButton[kind="primary"]:disabled { background: <sunken>; border-color: <border> }
QPushButton#play { background: <text>; border-radius: 22px; padding: 0 }
QPushButton#play:focus { background: <accent>; border-color: <text> }
#lesson-panel { border: 0; border-left: 2px solid transparent }
#lesson-panel:focus { border-left-color: <accent> }
QLineEdit { background: <surface>; border: 1px solid <line>; border-radius: 8px; padding: 4px 8px }
QLineEdit#search { background: <canvas>; border-color: <border> }
QLineEdit:focus, QLineEdit#search:focus { border: 2px solid <accent>; padding: 3px 7px }
QAbstractItemView QLineEdit, QAbstractItemView QLineEdit:focus { border-radius: 0; padding: 0 }
QMenu { background: <surface>; border: 1px solid <border>; padding: 4px }
QMenu::item { padding: 5px 20px 5px 12px; border-radius: 6px }
QMenu::item:selected { background: <accent-soft>; color: <text> }
QMenu::item:disabled { color: <line> }
QMenu::separator { height: 1px; background: <border>; margin: 4px 8px }
QToolTip { background: <surface>; color: <text>; border: 1px solid <line>; padding: 4px }
QToolBar { background: <surface>; border: 0; border-bottom: 1px solid <border> }
QDockWidget::title { background: <canvas>; padding: 3px }
QTabBar::tab { background: <surface>; color: <dim>; border-radius: 6px; padding: 4px 6px; margin: 1px }
QTabBar::tab:selected { background: <accent-soft>; color: <accent> }
QHeaderView::section { background: <canvas>; color: <dim>; border: 0; border-bottom: 1px solid <border>; padding: 3px 5px }
QScrollBar { background: <canvas> }
QScrollBar:vertical { width: 12px }
QScrollBar:horizontal { height: 12px }
QScrollBar::handle { background: <line>; border-radius: 3px; margin: 3px }
QScrollBar::handle:vertical { min-height: 28px }
QScrollBar::handle:horizontal { min-width: 28px }
QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0 }
QScrollBar::add-page, QScrollBar::sub-page { background: none }
#card { background: <surface>; border: 1px solid <border>; border-radius: 12px }
#note { background: <accent-soft>; border-radius: 8px }
#tabs { background: <sunken>; border-radius: 10px }
#canvas { background: <canvas> }
#divider { background: <border> }
)css";

}  // namespace

void apply_style(const Theme& theme) {
  // Projector mode shares the light sheet, because a new sheet restyles every widget.
  const Theme base{.dark = theme.dark};
  QString sheet = QString::fromUtf8(kWidgetStyle);
  // Fusion draws this frame darker than the background.
  if (theme.dark) sheet += QStringLiteral("QCheckBox::indicator:unchecked { border: 1px solid <line> }");
  for (std::size_t i = 0; i < std::size(kPaints); ++i)
    sheet.replace(QStringLiteral("<%1>").arg(QString::fromUtf8(kPaints[i].name)),
                  base.colour(static_cast<Paint>(i)).name());
  if (qApp->styleSheet() == sheet) return;
  if (qApp->styleSheet().isEmpty()) {
    // Otherwise a style sheet stops widgets from inheriting fonts and palettes.
    QApplication::setAttribute(Qt::AA_UseStyleSheetPropagationInWidgetStyles);
    QApplication::setStyle(QStringLiteral("Fusion"));
    QApplication::setFont(theme.font(Theme{}.text_size()));
  }
  qApp->setStyleSheet(sheet);
}

QPushButton* styled_button(ButtonKind kind) {
  auto* button = new QPushButton;
  button->setProperty("kind", QString::fromUtf8(kButtonKindNames[static_cast<std::size_t>(kind)]));
  button->setAutoDefault(true);
  button->setFocusPolicy(Qt::TabFocus);
  return button;
}

QLabel* plain_label() {
  auto* label = new QLabel;
  label->setTextFormat(Qt::PlainText);
  label->setWordWrap(true);
  return label;
}

void set_ink(QLabel* label, const QColor& ink) {
  QPalette palette = label->palette();
  palette.setColor(QPalette::WindowText, ink);
  label->setPalette(palette);
}

QWidget* divider_line(Qt::Orientation orientation) {
  auto* line = new QWidget;
  line->setObjectName(QStringLiteral("divider"));
  if (orientation == Qt::Horizontal) line->setFixedHeight(1);
  else line->setFixedWidth(1);
  return line;
}

}  // namespace netsplit::gui
