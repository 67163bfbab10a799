#include "gui/window/builder/build_view.hpp"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>

#include "gui/model/builder/expectations.hpp"
#include "gui/model/builder/tools.hpp"
#include "gui/model/catalogue/studies.hpp"
#include "gui/window/builder/controls.hpp"
#include "gui/window/builder/endings_panel.hpp"
#include "gui/window/builder/fault_canvas.hpp"
#include "gui/window/builder/fault_timeline.hpp"
#include "gui/window/builder/system_panel.hpp"
#include "gui/window/dialogs/step_dialog.hpp"
#include "gui/window/look/icon_painter.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

/// In a narrower view, the tools show only their icons. Unit: pixels.
constexpr int kBuildNarrow = 1280;

constexpr Text kBuildMore{"More", "Más"};
constexpr Text kBuildPlay{"Play or pause", "Reproducir o pausar"};
constexpr Text kBuildEdit{"Edit fault", "Editar fallo"};
constexpr Text kBuildWhy{"Why?", "¿Por qué?"};
constexpr Text kBuildMet{"{0} of {1} {1:expectation|expectations} met", "expectativas cumplidas: {0} de {1}"};
constexpr Text kBuildCheck{"Set the nodes and zones of your cluster on the left.",
                           "Indique a la izquierda los nodos y las zonas de su clúster."};
constexpr Text kBuildCheckNow{"Check my cluster", "Comprobar mi clúster"};

QBoxLayout* build_box(QWidget* widget, const char* part, QBoxLayout::Direction direction) {
  widget->setProperty("part", QString::fromUtf8(part));
  auto* layout = new QBoxLayout(direction, widget);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(1);
  return layout;
}

}  // namespace

BuildView::BuildView(Desk& desk)
    : bench_(desk),
      canvas_(new FaultCanvas(bench_)),
      endings_(new EndingsPanel(bench_)),
      notice_(make_label("label")),
      error_(make_label("error")),
      time_(make_label("title")),
      summary_(make_label("heading")),
      more_(make_button("tool", QStringLiteral("more-tools"))),
      offer_(make_button("link", QStringLiteral("build-offer"))),
      play_(make_button("play", QStringLiteral("build-play"))),
      edit_(make_button("link", QStringLiteral("edit-fault"))),
      why_(make_button("link", QStringLiteral("build-why"))) {
  QBoxLayout* columns = build_box(this, "lines", QBoxLayout::LeftToRight);
  auto* middle = new QVBoxLayout;
  columns->addWidget(new SystemPanel(bench_));
  columns->addLayout(middle, 2);
  columns->addWidget(endings_, 1);
  middle->addWidget(make_stage(), 1);
  middle->addWidget(make_timeline());
  // A click anywhere ends the typing in a field.
  setFocusPolicy(Qt::ClickFocus);
  connect(endings_, &EndingsPanel::studied, this, &BuildView::studied);
  connect(endings_, &EndingsPanel::check_asked, this, &BuildView::check_asked);
  connect(&desk, &Desk::changed, this, [this](Change change) {
    change == Change::run && !isHidden() && bench_.blueprint() ? show_notice() : show_summary();
  });
  connect(&bench_, &Workbench::updated, this, &BuildView::show_notice);
  connect(&bench_, &Workbench::edited, this, [this] {
    if (const QString sheet = builder_style(bench_.desk().theme()); sheet != styleSheet())
      setStyleSheet(sheet);
    show_tools();
    show_notice();
  });
}

BuildView::~BuildView() {
  // The parts refer to the workbench, and a field that loses the focus would edit it.
  for (QWidget* part : findChildren<QWidget*>()) part->blockSignals(true);
  qDeleteAll(findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
}

QWidget* BuildView::make_stage() {
  constexpr int kNoticeHeight = 34;
  auto* stage = new QWidget;
  stage->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  QBoxLayout* column = build_box(stage, "canvas", QBoxLayout::TopToBottom);
  column->setContentsMargins(12, 12, 12, 2);
  auto* line = new QHBoxLayout;
  column->addWidget(make_tools());
  column->addLayout(line);
  column->addWidget(canvas_, 1);
  // The scene must not move when a notice appears.
  line->addStrut(kNoticeHeight);
  for (QLabel* label : {notice_, error_}) label->setFixedHeight(kNoticeHeight);
  line->addSpacing(14);
  line->addWidget(notice_, 1);
  line->addWidget(error_, 1);
  line->addWidget(offer_);
  connect(offer_, &QPushButton::clicked, this, [this] {
    // A copy, because accepting replaces the notice.
    const auto accept = bench_.notice().accept;
    bench_.tell({});
    if (accept) accept();
  });
  return stage;
}

QWidget* BuildView::make_tools() {
  auto* bar = new QFrame;
  QBoxLayout* line = build_box(bar, "box", QBoxLayout::LeftToRight);
  line->setContentsMargins(14, 5, 6, 5);
  const auto picks = [this](std::string_view verb) {
    return [this, verb] {
      canvas_->set_tool(verb);
      show_tools();
    };
  };
  for (const BuildTool& tool : kBuildTools) {
    tools_.push_back(make_button("tool", QString::fromStdString(fmt::format("tool:{}", tool.verb))));
    tools_.back()->setCheckable(true);
    line->addWidget(tools_.back());
    connect(tools_.back(), &QPushButton::clicked, this, picks(tool.verb));
  }
  auto* menu = new QMenu(more_);
  connect(menu, &QMenu::aboutToShow, this, [this, menu, picks] {
    menu->clear();
    for (const std::string_view verb : kBuildMoreVerbs)
      connect(menu->addAction(
                  bench_.desk().text(joined(more_tool_title(verb), ": ", say(find_verb(verb)->help)))),
              &QAction::triggered, this, picks(verb));
  });
  more_->setMenu(menu);
  more_->setCheckable(true);
  line->addWidget(more_);
  line->addStretch(1);
  return bar;
}

QWidget* BuildView::make_timeline() {
  constexpr int kHeadHeight = 40, kTimeWidth = 68;
  auto* panel = new QWidget;
  panel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  QBoxLayout* column = build_box(panel, "panel", QBoxLayout::TopToBottom);
  auto* head = new QHBoxLayout;
  head->setContentsMargins(20, 6, 12, 0);
  head->setSpacing(6);
  column->addLayout(head);
  column->addWidget(new FaultTimeline(bench_));
  time_->setWordWrap(false);
  time_->setMinimumWidth(kTimeWidth);
  summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  summary_->setFixedHeight(kHeadHeight);
  for (QWidget* part : std::initializer_list<QWidget*>{play_, time_, summary_, edit_, why_})
    head->addWidget(part, part == summary_ ? 1 : 0);
  connect(play_, &QPushButton::clicked, this, [this] { bench_.desk().play(!bench_.desk().is_playing()); });
  connect(edit_, &QPushButton::clicked, this, [this] { edit_step(bench_.desk(), bench_.fault(), window()); });
  connect(why_, &QPushButton::clicked, &bench_, &Workbench::explain);
  return panel;
}

void BuildView::show_tools() {
  const Desk& desk = bench_.desk();
  const bool is_narrow = width() < kBuildNarrow;
  for (std::size_t i = 0; i < tools_.size(); ++i) {
    const BuildTool& tool = kBuildTools[i];
    tools_[i]->setText(is_narrow ? QString() : desk.text(tool.title));
    tools_[i]->setAccessibleName(desk.text(tool.title));
    tools_[i]->setToolTip(desk.text(tool.verb == kSelectTool ? tool.title : find_verb(tool.verb)->help));
    tools_[i]->setChecked(tool.verb == canvas_->tool());
    tools_[i]->setIcon(
        icon_of(tool.icon, desk.theme().colour(tools_[i]->isChecked() ? Paint::accent : Paint::dim)));
  }
  more_->setChecked(std::ranges::none_of(tools_, &QPushButton::isChecked));
  more_->setText(more_->isChecked() ? desk.text(more_tool_title(canvas_->tool())) : desk.text(kBuildMore));
  play_->setAccessibleName(desk.text(kBuildPlay));
  edit_->setText(desk.text(kBuildEdit));
  why_->setText(desk.text(kBuildWhy));
}

void BuildView::reset() {
  is_checking_ = false;
  canvas_->set_tool(kBuildTools[0].verb);
  show_tools();
  setFocus();
}

void BuildView::offer_check() {
  const auto choice = main_choice(bench_.tree(), bench_.blueprint()->scenario);
  is_checking_ = choice && is_strategy(*choice);
  if (!is_checking_) return;
  bench_.tell({say(kBuildCheck), kBuildCheckNow, [this] {
                 is_checking_ = false;
                 bench_.tell({});
                 Q_EMIT check_asked();
               }});
}

void BuildView::show_notice() {
  const Notice& notice = bench_.notice();
  if (is_checking_ && notice.says.empty()) offer_check();
  const UserText warning =
      notice.is_error || !notice.offer.empty() ? UserText{} : warning_line(bench_.desk().lesson().get());
  const bool is_bad = notice.is_error || !warning.empty();
  QLabel* const shown = is_bad ? error_ : notice_;
  shown->setText(bench_.desk().text(joined(notice.says, " ", warning)));
  shown->setToolTip(QStringLiteral("<p>%1</p>").arg(shown->text().toHtmlEscaped()));
  notice_->setVisible(!is_bad);
  error_->setVisible(is_bad);
  offer_->setText(bench_.desk().text(notice.offer));
  const bool is_new = offer_->isHidden();
  offer_->setVisible(!notice.offer.empty());
  if (notice.is_urgent && (is_new || focusWidget() == this)) offer_->setFocus();
  edit_->setVisible(bench_.fault() != kNoFault);
  show_summary();
}

void BuildView::show_summary() {
  const Desk& desk = bench_.desk();
  if (isHidden()) return;
  play_->setIcon(icon_of(desk.is_playing() ? Icon::pause : Icon::play, desk.theme().colour(Paint::surface)));
  time_->setText(desk.text(both(to_three_digits(desk.now() - kStart))));
  if (!bench_.is_current()) return summary_->setText(QStringLiteral("…"));
  const Ending& ending = bench_.ending();
  UserText words =
      ending.run && !ending.run->harms.empty() ? ending.detail : joined(ending.brief, " · ", ending.detail);
  if (const auto run = desk.recording(); run && run->is_over && !run->expected.empty())
    words =
        joined(words, " · ",
               say(kBuildMet, run->expected.size() - unmet_expectations(*run).size(), run->expected.size()));
  const QString text = desk.text(words);
  // The label has two lines, and wrapping wastes a part of them.
  summary_->setText(summary_->fontMetrics().elidedText(text.left(1).toUpper() + text.mid(1), Qt::ElideRight,
                                                       summary_->width() * 3 / 2));
}

void BuildView::keyPressEvent(QKeyEvent* event) {
  constexpr int kPagesInRun = 18;
  Desk& desk = bench_.desk();
  const Duration page = bench_.blueprint()->scenario.length / kPagesInRun;
  switch (event->key()) {
    case Qt::Key_Space: return desk.play(!desk.is_playing());
    case Qt::Key_PageDown: return desk.seek(desk.now() + page);
    case Qt::Key_PageUp: return desk.seek(desk.now() - page);
    case Qt::Key_Home: return desk.seek(kStart);
    case Qt::Key_End: return desk.seek(bench_.blueprint()->end());
    case Qt::Key_Return:
    case Qt::Key_Enter:
      if (auto* button = qobject_cast<QAbstractButton*>(focusWidget())) button->click();
      return;
    default: event->ignore();
  }
}

void BuildView::resizeEvent(QResizeEvent*) {
  show_tools();
  show_summary();
}

bool BuildView::focusNextPrevChild(bool next) {
  order_tabs(*this);
  return QFrame::focusNextPrevChild(next);
}

}  // namespace netsplit::gui::builder
