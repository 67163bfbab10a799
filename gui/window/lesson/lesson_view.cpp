#include "gui/window/lesson/lesson_view.hpp"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <functional>
#include <utility>

#include "gui/model/edit/setup.hpp"
#include "gui/model/recording/words.hpp"
#include "gui/model/scene/cast.hpp"
#include "gui/window/lesson/alternatives_dialog.hpp"
#include "gui/window/lesson/question_card.hpp"
#include "gui/window/lesson/rival_map.hpp"
#include "gui/window/lesson/stop_tables.hpp"
#include "gui/window/lesson/time_bar.hpp"
#include "gui/window/lesson/transport.hpp"
#include "gui/window/lesson/versus_card.hpp"
#include "gui/window/look/icon_painter.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "gui/window/panes/map_pane.hpp"
#include "gui/window/panes/story_pane.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kNextQuestion{"Next question ▶", "Pregunta siguiente ▶"};
constexpr Text kNextStop{"Next stop ▶", "Parada siguiente ▶"};
constexpr Text kToEnd{"To the end ▶", "Al final ▶"};
constexpr Text kLessonHappened{"What happened", "Qué pasó"};
constexpr Text kCutButton{"Cut", "Cortar"};
constexpr Text kCutButtonAbout{"Cut nodes off from the network at this moment",
                               "Aislar nodos de la red en este instante"};
constexpr Text kAllAlternatives{"{}: all of them, as a table…", "{}: todas las opciones, en una tabla…"};

/// Somebody looks at a run for about so long.
constexpr Duration kPatience{std::chrono::seconds{90}};

/// Of the picture, against other panes.
constexpr double kMapZoom = 1.5, kProjectedMapZoom = 1.25, kStoryZoom = 1.25;
/// Unit: pixels.
constexpr int kLessonPanelWidth = 356, kLessonPanelMargin = 18, kLessonTimelineHeight = 127;
/// In a narrower view, the header has no room for the strategy. Unit: pixels.
constexpr int kLessonNarrowView = 1200;
/// The panel's least part of the width, in percent.
constexpr int kLessonPanelShare = 26, kLessonProjectedPanelShare = 35;
/// The story keeps this height, and the panel scrolls. Unit: the size of its letters.
constexpr int kLessonLeastStory = 5;
/// A lower view is a low one. Unit: lines of text.
constexpr int kLowView = 42;

/// The line above the time bar that says how the whole run ends.
/// Its tool tip has the facts for which the line has no room. It stays empty while it could answer a
/// question.
class ResultLine final : public Pane {
 public:
  explicit ResultLine(Desk& desk);

 protected:
  void refresh(Change change) override;

 private:
  bool is_hidden_by_question() const;

  QLabel* words_;
};

ResultLine::ResultLine(Desk& desk) : Pane(desk), words_(new QLabel) {
  words_->setObjectName(QStringLiteral("result"));
  words_->setTextFormat(Qt::RichText);
  words_->setWordWrap(true);
  words_->setMinimumWidth(1);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(8, 4, 8, 0);
  row->addWidget(words_);
  ResultLine::refresh(Change::run);
}

bool ResultLine::is_hidden_by_question() const {
  const bool asks =
      std::ranges::any_of(desk().bookmarks(), [](const Bookmark& stop) { return stop.question.has_value(); });
  return (asks || desk().hides_future()) && desk().now() < desk().blueprint()->end();
}

void ResultLine::refresh(Change) {
  const auto lesson = desk().lesson();
  // Two runs have their results on the card above their maps.
  if (!lesson || !desk().blueprint() || desk().rival() || is_hidden_by_question()) {
    words_->clear();
    return words_->setToolTip({});
  }
  const auto sentence = [&](const UserText& fact) {
    const Language language = desk().language();
    const QString text = QString::fromStdString(
        with_display_words(plain_names(fact.in(language)), lesson->blueprint->scenario.words, language));
    return text.isEmpty() ? text : (text.left(1).toUpper() + text.mid(1) + QLatin1Char('.')).toHtmlEscaped();
  };
  const RunResult& result = lesson->result;
  const Theme& theme = desk().theme();
  words_->setFont(theme.font(theme.text_size() * 7 / 6));
  words_->setText(QStringLiteral("<b style=\"color: %1\">%2</b> %3")
                      .arg((result.is_bad ? theme.bad() : theme.text()).name(), sentence(result.lead),
                           sentence(result.rest)));
  QStringList others;
  for (const UserText& fact : result.others) others << QStringLiteral("<p>%1</p>").arg(sentence(fact));
  words_->setToolTip(others.join(QString()));
}

}  // namespace

LessonView::LessonView(Desk& desk)
    : Pane(desk),
      about_(plain_label()),
      changes_(plain_label()),
      happened_(plain_label()),
      versus_(new VersusCard(desk)),
      card_(new QuestionCard(desk)),
      map_(new MapPane(desk)),
      rival_map_(new RivalMap(desk)),
      words_(new QWidget),
      story_(new StoryPane(desk)),
      bar_(new TimeBar(desk)),
      transport_(new Transport(desk, [this](int by) { go_stop(by); })),
      scroll_(new QScrollArea),
      next_(styled_button(ButtonKind::primary)),
      cut_(styled_button()),
      why_(styled_button()),
      rivals_(new QMenu(this)) {
  auto* maps = new QHBoxLayout;
  maps->addWidget(map_, 1);
  maps->addWidget(rival_map_, 1);
  auto* timeline = new QHBoxLayout;
  timeline->addWidget(transport_);
  timeline->addWidget(divider_line(Qt::Vertical));
  auto* whole_run = new QVBoxLayout;
  whole_run->addWidget(new ResultLine(desk));
  whole_run->addWidget(bar_);
  timeline->addLayout(whole_run, 1);
  auto* stage = new QVBoxLayout;
  stage->addWidget(versus_);
  stage->addLayout(maps, 1);
  stage->addWidget(divider_line(Qt::Horizontal));
  stage->addLayout(timeline);
  auto* all = new QHBoxLayout(this);
  all->setContentsMargins(0, 0, 0, 0);
  all->setSpacing(0);
  all->addLayout(stage, 1);
  all->addWidget(words_);
  build_panel();
  cut_->setParent(this);
  connect(next_, &QPushButton::clicked, this, [this] { go_stop(1); });
  connect(cut_, &QPushButton::clicked, this, [this] {
    this->desk().play(false);
    map_->offer_cuts(cut_->mapToGlobal(QPoint(0, cut_->height())));
  });
  connect(why_, &QPushButton::clicked, this, &LessonView::why_asked);
  rivals_->setToolTipsVisible(true);
  fill_look();
  fill();
}

void LessonView::build_panel() {
  auto* page = new QWidget;
  auto* words = new QVBoxLayout(page);
  words->setContentsMargins(kLessonPanelMargin, 14, kLessonPanelMargin, 0);
  words->setSpacing(8);
  for (QWidget* part :
       std::initializer_list<QWidget*>{about_, changes_, card_, new StopTables(desk()), happened_}) {
    part->setMinimumWidth(1);
    words->addWidget(part);
  }
  words->addWidget(story_, 1);
  story_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  scroll_->setObjectName(QStringLiteral("lesson-panel"));
  scroll_->setWidget(page);
  scroll_->setWidgetResizable(true);
  scroll_->setFrameShape(QFrame::NoFrame);
  scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  scroll_->setFocusPolicy(Qt::TabFocus);
  auto* buttons = new QHBoxLayout;
  buttons->setContentsMargins(kLessonPanelMargin, 8, kLessonPanelMargin, 12);
  buttons->addWidget(why_);
  buttons->addStretch();
  buttons->addWidget(next_);
  auto* column = new QVBoxLayout;
  column->addWidget(scroll_, 1);
  column->addLayout(buttons);
  auto* panel = new QHBoxLayout(words_);
  panel->setContentsMargins(0, 0, 0, 0);
  panel->setSpacing(0);
  panel->addWidget(divider_line(Qt::Vertical));
  panel->addLayout(column);
}

QWidget* LessonView::tools() const { return cut_; }

void LessonView::offer_rivals(QPoint corner) {
  if (!desk().recording()) return;
  fill_rivals();
  rivals_->popup(corner - QPoint(rivals_->sizeHint().width(), 0));
}

void LessonView::set_course(InCourse place) {
  course_ = std::move(place);
  // Each run of a course opens at its own first stop.
  if (!course_.way_on.empty()) {
    opened_.clear();
    course_command_ = run_command(desk().draft(), *desk().blueprint());
  }
  refresh(Change::look);
}

bool LessonView::leads_to_course() const {
  return !course_.way_on.empty() && desk().next_stop(1) == nullptr &&
         desk().now() >= desk().blueprint()->end();
}

void LessonView::go_stop(int by) {
  if (!desk().blueprint()) return;
  if (by > 0 && leads_to_course()) return Q_EMIT end_passed();
  desk().play(false);
  if (const Bookmark* to = desk().next_stop(by)) desk().seek(*to);
  else desk().seek(by > 0 ? desk().blueprint()->end() : kStart);
}

void LessonView::select_current() {
  const Lesson* lesson = desk().lesson().get();
  const std::size_t told = lesson == nullptr ? 0 : lesson->lines_by(desk().now());
  if (told == 0 || !(desk().selection() == Selection{})) return;
  const std::uint32_t entry = lesson->lines[told - 1].entry;
  if (entry != kNone) desk().select({desk().recording()->entries[entry].record.node, kNobody, entry});
}

void LessonView::add_rival(const QString& words, const std::function<void()>& act) {
  // A menu does not break its lines. Its frame and a margin are about as wide as four letters.
  const QFontMetrics metrics(rivals_->font());
  const QString fitting = metrics.elidedText(words, Qt::ElideRight, width() - 4 * desk().theme().text_size());
  // An ampersand would underline what is behind it.
  QAction* action = rivals_->addAction(without_mnemonic(fitting));
  action->setToolTip(words);
  connect(action, &QAction::triggered, this, act, Qt::QueuedConnection);
}

void LessonView::add_alternatives(const DeclaredParam& param) {
  const QString name = desk().text(UserText{param.name, {}});
  for (const AlternativeRun& run : alternative_runs(desk().draft(), param))
    if (run.choice.value != param.chosen.value)
      add_rival(QStringLiteral("%1 — %2").arg(QString::fromStdString(run.choice.value),
                                              desk().text(run.choice.help).remove(QLatin1Char('`'))),
                [this, overrides = run.overrides] { desk().compare_with(overrides); });
  add_rival(desk().text(kAllAlternatives, name.toStdString()),
            [this, param] { (new AlternativesDialog(desk(), param, this))->open(); });
  rivals_->addSeparator();
}

void LessonView::fill_rivals() {
  rivals_->clear();
  if (!desk().blueprint()) return;
  const Setup setup = setup_of(desk().draft(), *desk().blueprint());
  const auto add_variant = [&](const QString& words, const std::string& name) {
    if (name == setup.variant) return;
    add_rival(words, [this, name] {
      Overrides overrides = desk().draft().overrides();
      overrides.variant = name;
      desk().compare_with(overrides);
    });
  };
  if (!setup.variants.empty()) add_variant(desk().text(sentence::run_base), {});
  for (const Setup::Variant& variant : setup.variants)
    add_variant(desk().text(variant.about.empty() ? variant.title : variant.about), variant.name);
  rivals_->addSeparator();
  for (const DeclaredParam& param : alternative_params(desk().draft(), *desk().blueprint()))
    if (!contains(idle_, param.node)) add_alternatives(param);
  if (desk().has_before())
    add_rival(desk().text(sentence::rival_before), [this] { desk().compare_with_before(); });
  add_rival(desk().text(sentence::run_other), [this] { Q_EMIT rival_asked(); });
}

void LessonView::show_parting() {
  const auto& rival = desk().rival();
  if (!isVisible() || !rival || !rival->parting || !rival->leads || desk().hides_future()) return;
  if (parted_.lock() == rival->other.recording) return;
  parted_ = rival->other.recording;
  if (desk().now() < rival->parts_at()) desk().seek(rival->parts_at());
}

void LessonView::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  fill_look();
}

void LessonView::showEvent(QShowEvent* event) {
  Pane::showEvent(event);
  show_parting();
}

void LessonView::fill_look() {
  const Theme& theme = desk().theme();
  const bool is_low = height() < kLowView * theme.text_size();
  map_->set_zoom(theme.projector ? kProjectedMapZoom : kMapZoom);
  story_->set_for_class(theme.projector || is_low ? 1 : kStoryZoom);
  card_->set_close(is_low);
  bar_->set_close(is_low);
  rival_map_->set_zoom(theme.projector ? kProjectedMapZoom : kMapZoom);
  rival_map_->setVisible(compares());
  words_->setVisible(!compares());
  words_->setFixedWidth(std::max(
      kLessonPanelWidth, width() * (theme.projector ? kLessonProjectedPanelShare : kLessonPanelShare) / 100));
  transport_->setMinimumHeight(is_low ? 0 : kLessonTimelineHeight);
  const int size = theme.projector || is_low ? theme.text_size() : theme.text_size() * 5 / 4;
  story_->setMinimumHeight(kLessonLeastStory * size);
  for (QLabel* label : {about_, changes_}) label->setFont(theme.font(size));
  happened_->setFont(theme.font(size, true));
  happened_->setText(desk().text(kLessonHappened));
  set_ink(changes_, theme.selected());
  for (QPushButton* button : {why_, next_}) {
    button->setFont(theme.font(size, true));
    button->setMinimumHeight(is_low ? 0 : 40);
  }
  cut_->setText(desk().text(kCutButton));
  cut_->setIcon(icon_of(Icon::cut, theme.text()));
  cut_->setMinimumHeight(34);
  cut_->setToolTip(desk().text(kCutButtonAbout));
  why_->setText(desk().text(sentence::ask_why));
  if (desk().blueprint()) fill_changes();
}

void LessonView::fill_about() {
  const bool is_in_course = !course_.way_on.empty();
  const QString about = desk().text(is_in_course ? course_.says : about_run(desk().blueprint()->scenario));
  // The description opens the lesson. It moves into the story when a stop needs the room.
  const Bookmark* stop = desk().current_stop();
  const bool opens =
      stop == nullptr || (desk().reached(desk().bookmarks()) == 1 && !stop->question && stop->tables.empty());
  const bool explains = !desk().explanation().what.empty();
  about_->setText(about);
  about_->setVisible((is_in_course || opens) && !about.isEmpty() && !explains);
  story_->set_preface(is_in_course || opens ? QString() : about);
  happened_->setVisible(!explains);
}

void LessonView::fill_changes() {
  const Blueprint& blueprint = *desk().blueprint();
  const bool is_in_course = !course_.way_on.empty();
  // The texts of a course explain its settings. The panel lists them only after the student has changed one.
  const bool shows_settings = !is_in_course || run_command(desk().draft(), blueprint) != course_command_;
  changes_->setText(shows_settings ? QString::fromStdString(
                                         changes_text(setup_of(desk().draft(), blueprint), desk().language()))
                                   : QString());
  if (shows_settings && changes_->text().isEmpty() && width() < kLessonNarrowView)
    changes_->setText(desk().text(chosen_text(alternative_params(desk().draft(), blueprint), idle_)));
  changes_->setVisible(!changes_->text().isEmpty());
}

void LessonView::fill() {
  if (desk().blueprint()) fill_about();
  const Bookmark* next = desk().next_stop(1);
  next_->setText(desk().text(leads_to_course() ? course_.way_on
                             : next == nullptr ? kToEnd
                             : next->question  ? kNextQuestion
                                               : kNextStop));
  const auto lesson = desk().lesson();
  why_->setEnabled(!(desk().selection() == Selection{}) || (lesson && lesson->lines_by(desk().now()) > 0));
  if (std::exchange(scrolled_for_, next) != next) scroll_->verticalScrollBar()->setValue(0);
}

void LessonView::refresh(Change change) {
  if (change == Change::run) idle_ = desk().recording() ? idle_nodes(*desk().recording()) : NodeSet{};
  if (change != Change::moment && change != Change::selection) fill_look();
  const auto run = desk().recording();
  if (change == Change::run && run && run->is_over && opened_ != desk().draft().path()) {
    opened_ = desk().draft().path();
    const double length = static_cast<double>(run->end().time_since_epoch().count());
    transport_->choose_speed(length / static_cast<double>(kPatience.count()));
    // Somebody may have gone elsewhere by now.
    if (isVisible() && desk().now() == kStart && !desk().is_playing())
      desk().seek(opening_of(*run, desk().bookmarks()));
  }
  if (change == Change::run) show_parting();
  fill();
}

}  // namespace netsplit::gui
