#include "gui/lesson/lesson_view.hpp"

#include <QAbstractItemView>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>

#include "gui/lesson/alternatives_dialog.hpp"
#include "gui/lesson/question_card.hpp"
#include "gui/lesson/rival_map.hpp"
#include "gui/lesson/stop_tables.hpp"
#include "gui/lesson/time_bar.hpp"
#include "gui/lesson/versus_card.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/model/recording/words.hpp"
#include "gui/model/scene/cast.hpp"
#include "gui/panes/map_pane.hpp"
#include "gui/panes/story_pane.hpp"
#include "gui/sentences.hpp"
#include "gui/whole_sentences.hpp"
#include "sim/base/display.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kNextQuestion{"Next question ▶▎", "Pregunta siguiente ▶▎"};
constexpr Text kNextStop{"Next stop ▶▎", "Parada siguiente ▶▎"};
constexpr Text kToEnd{"To the end ▶▎", "Al final ▶▎"};
constexpr Text kBackStop{"▎◀ Back", "▎◀ Atrás"};
constexpr Text kPlayOn{"▶ Play", "▶ Reproducir"};
constexpr Text kPauseHere{"❚❚ Pause", "❚❚ Pausa"};
constexpr Text kSlower{"Slower (−)", "Más despacio (−)"};
constexpr Text kFaster{"Faster (+)", "Más deprisa (+)"};
constexpr Text kAllPanes{"All panes", "Todos los paneles"};
constexpr Text kWhereTheyPart{"Where they differ ▶▎", "Donde divergen ▶▎"};
constexpr Text kCutButton{"✂ Cut", "✂ Cortar"};
constexpr Text kCutButtonAbout{"Cut nodes off from the network at this moment",
                               "Aislar nodos de la red en este instante"};
constexpr Text kCompare{"Compare", "Comparar"};
constexpr Text kCompareAbout{"Another run of this scenario beside this one",
                             "Otra ejecución de este escenario junto a esta"};
constexpr Text kAllAlternatives{"{}: all of them, as a table…", "{}: todas las opciones, en una tabla…"};
constexpr Text kOneRun{"✕ End comparison", "✕ Cerrar la comparación"};

constexpr std::array<double, 14> kSpeeds = {0.001, 0.01, 0.1, 0.2, 0.5, 1, 2, 5, 10, 30, 60, 200, 500, 1000};
/// Somebody looks at a run for about so long.
constexpr Duration kPatience{std::chrono::seconds{90}};

/// By the ratio.
std::size_t nearest_speed(double wanted) {
  const auto off = [wanted](double speed) { return std::abs(std::log(speed / wanted)); };
  const auto best =
      std::min_element(kSpeeds.begin(), kSpeeds.end(), [&](double a, double b) { return off(a) < off(b); });
  return static_cast<std::size_t>(best - kSpeeds.begin());
}

/// Of the picture, against other panes.
constexpr double kMapZoom = 1.5, kProjectedMapZoom = 1.25, kStoryZoom = 1.3;
/// The network's part of the width, in percent; less where words have little height.
constexpr int kMapShare = 62, kLowMapShare = 55;
/// The tables of a stop get up to so many times the height of the story.
constexpr int kTablesStretch = 4;
/// A lower view is a low one. Unit: lines of text.
constexpr int kLowView = 42;

}  // namespace

LessonView::LessonView(Desk& desk)
    : Pane(desk),
      about_(new QLabel),
      speed_(new QLabel),
      clock_(new QLabel),
      variants_(new QComboBox),
      versus_(new VersusCard(desk)),
      card_(new QuestionCard(desk)),
      map_(new MapPane(desk)),
      rival_map_(new RivalMap(desk)),
      words_(new QWidget),
      story_(new StoryPane(desk)),
      bar_(new TimeBar(desk)),
      middle_(new QHBoxLayout),
      back_(new QPushButton),
      play_(new QPushButton),
      next_(new QPushButton),
      slower_(new QPushButton(QStringLiteral("−"))),
      faster_(new QPushButton(QStringLiteral("+"))),
      cut_(new QPushButton),
      why_(new QPushButton),
      compare_(new QPushButton),
      panes_(new QPushButton),
      rivals_(new QMenu(this)) {
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(0, 0, 0, 4);
  all->setSpacing(2);
  about_->setWordWrap(true);
  about_->setContentsMargins(10, 4, 10, 0);
  auto* top = new QHBoxLayout;
  top->addWidget(about_, 1);
  top->addWidget(variants_, 0, Qt::AlignTop);
  constexpr int kLetters = 16;
  variants_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
  variants_->setMinimumContentsLength(kLetters);
  all->addLayout(top);
  variants_->setFocusPolicy(Qt::TabFocus);
  connect(variants_, &QComboBox::activated, this,
          [this](int row) { Q_EMIT variant_asked(variants_->itemData(row).toString()); });
  all->addWidget(versus_);
  auto* words = new QVBoxLayout(words_);
  words->setContentsMargins(0, 0, 0, 0);
  words->addWidget(card_);
  words->addWidget(new StopTables(desk), kTablesStretch);
  words->addWidget(story_, 1);
  // The question needs its height; the tables and the story have what is left.
  story_->setMinimumHeight(1);
  for (QWidget* part : std::initializer_list<QWidget*>{map_, rival_map_, words_}) middle_->addWidget(part);
  all->addLayout(middle_, 1);
  all->addWidget(bar_);
  auto* row = new QHBoxLayout;
  row->setContentsMargins(10, 2, 10, 0);
  for (QPushButton* button : {back_, play_, next_}) row->addWidget(button);
  for (QWidget* widget : std::initializer_list<QWidget*>{slower_, speed_, faster_}) row->addWidget(widget);
  row->addWidget(clock_, 1);
  for (QPushButton* button : {cut_, why_, compare_, panes_}) row->addWidget(button);
  all->addLayout(row);
  connect(back_, &QPushButton::clicked, this, [this] { go_stop(-1); });
  connect(play_, &QPushButton::clicked, this, [this] { this->desk().play(!this->desk().is_playing()); });
  connect(next_, &QPushButton::clicked, this, [this] { go_stop(1); });
  slower_->setShortcut(Qt::Key_Minus);
  faster_->setShortcut(Qt::Key_Plus);
  connect(slower_, &QPushButton::clicked, this, [this] { change_speed(-1); });
  connect(faster_, &QPushButton::clicked, this, [this] { change_speed(1); });
  connect(cut_, &QPushButton::clicked, this, [this] {
    this->desk().play(false);
    map_->offer_cuts(cut_->mapToGlobal(QPoint(0, 0)));
  });
  connect(why_, &QPushButton::clicked, this, &LessonView::why_asked);
  connect(panes_, &QPushButton::clicked, this, &LessonView::panes_asked);
  rivals_->setToolTipsVisible(true);
  connect(compare_, &QPushButton::clicked, this, [this] {
    if (compares()) return this->desk().drop_rival();
    // Its height is that of what is in it.
    fill_rivals();
    rivals_->popup(compare_->mapToGlobal(QPoint(0, -rivals_->sizeHint().height())));
  });
  for (QPushButton* button : {slower_, faster_}) button->setMaximumWidth(40);
  // Space plays wherever the focus is.
  for (QPushButton* button : {back_, play_, next_, slower_, faster_, cut_, why_, compare_, panes_})
    button->setFocusPolicy(Qt::TabFocus);
  fill_look();
  fill();
}

void LessonView::set_course(InCourse place) {
  course_ = std::move(place);
  // Each run of a course opens at its own first stop.
  if (!course_.heading.empty()) {
    opened_.clear();
    course_command_ = run_command(desk().draft(), *desk().blueprint());
  }
  refresh(Change::look);
}

bool LessonView::leads_to_course() const {
  return !course_.heading.empty() && desk().next_stop(1) == nullptr &&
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

void LessonView::change_speed(int by) {
  const auto at = static_cast<int>(nearest_speed(desk().speed()));
  desk().set_speed(
      kSpeeds[static_cast<std::size_t>(std::clamp(at + by, 0, static_cast<int>(kSpeeds.size()) - 1))]);
  fill();
}

void LessonView::fill_runs() {
  const bool two = compares();
  for (QWidget* of_one : std::initializer_list<QWidget*>{about_, words_, cut_, why_})
    of_one->setVisible(!two);
  rival_map_->setVisible(two);
  compare_->setText(desk().text(two ? kOneRun : kCompare));
  compare_->setToolTip(two ? QString() : desk().text(kCompareAbout));
  compare_->setEnabled(desk().recording() != nullptr);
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

void LessonView::fill_variants() {
  const Setup setup = setup_of(desk().draft(), *desk().blueprint());
  // In a course, their descriptions would give answers away.
  variants_->setVisible(!setup.variants.empty() && !compares() && course_.heading.empty());
  const QSignalBlocker quiet(variants_);
  variants_->clear();
  variants_->addItem(desk().text(sentence::run_base), QString());
  for (const Setup::Variant& variant : setup.variants) {
    const QString title = desk().text(variant.title), about = desk().text(variant.about);
    variants_->addItem(about.isEmpty() ? title : about, QString::fromStdString(variant.name));
    variants_->setItemData(variants_->count() - 1, title, Qt::ToolTipRole);
    if (variant.name == setup.variant) variants_->setCurrentIndex(variants_->count() - 1);
  }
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
  const int share = compares() ? 50 : is_low ? kLowMapShare : kMapShare;
  middle_->setStretch(0, share);
  for (const int beside : {1, 2}) middle_->setStretch(beside, 100 - share);
  const int size = theme.projector || is_low ? theme.text_size() : theme.text_size() * 5 / 4;
  for (QWidget* widget :
       std::initializer_list<QWidget*>{about_, variants_, speed_, clock_, back_, play_, next_, slower_,
                                       faster_, cut_, why_, compare_, panes_})
    widget->setFont(theme.font(size));
  // Sentences are read in its list.
  constexpr double kListWidth = 820;
  variants_->view()->setMinimumWidth(static_cast<int>(std::min(kListWidth * theme.scale(), 0.98 * width())));
  back_->setText(desk().text(kBackStop));
  // In large letters the row has room only for the sign.
  cut_->setText(theme.projector || is_low ? QStringLiteral("✂") : desk().text(kCutButton));
  cut_->setMaximumWidth(theme.projector || is_low ? 40 : QWIDGETSIZE_MAX);
  cut_->setToolTip(desk().text(kCutButtonAbout));
  cut_->setAccessibleName(desk().text(kCutButtonAbout));
  why_->setText(desk().text(sentence::ask_why));
  panes_->setText(desk().text(kAllPanes));
  slower_->setToolTip(desk().text(kSlower));
  faster_->setToolTip(desk().text(kFaster));
  fill_runs();
  // A class is told more than one sentence.
  if (desk().blueprint()) fill_about(is_low && !theme.projector ? 1 : 2);
}

void LessonView::fill_about(int most_lines) {
  const Scenario& scenario = desk().blueprint()->scenario;
  const bool is_in_course = !course_.heading.empty();
  QString title = (is_in_course ? QString::fromStdString(course_.heading.in(desk().language()))
                                : desk().text(scenario.called()))
                      .toHtmlEscaped();
  const QString all = desk().text(is_in_course ? course_.says : about_run(scenario));
  const QString chosen =
      desk().text(chosen_text(alternative_params(desk().draft(), *desk().blueprint()), idle_));
  // The texts of a course explain its settings. The heading has them only after the student has changed one.
  const bool shows_settings =
      !is_in_course || run_command(desk().draft(), *desk().blueprint()) != course_command_;
  if (shows_settings && !chosen.isEmpty()) title += QStringLiteral(" · ") + chosen.toHtmlEscaped();
  const std::string changes = changes_text(setup_of(desk().draft(), *desk().blueprint()), desk().language());
  if (shows_settings && !changes.empty())
    title += QStringLiteral(" <span style=\"color:%1\">(%2)</span>")
                 .arg(desk().theme().selected().name(), QString::fromStdString(changes).toHtmlEscaped());
  const int room = width() - (variants_->isHidden() ? 0 : variants_->sizeHint().width());
  const int most = about_->fontMetrics().lineSpacing() * (4 * most_lines + 2) / 4;
  const auto show = [&](const QString& said) {
    about_->setText(QStringLiteral("<b>%1</b>").arg(title) +
                    (all.isEmpty() ? QString() : QStringLiteral(" — ") + said.toHtmlEscaped()));
  };
  const QString said = whole_sentences(all, [&](const QString& some) {
    show(some);
    return about_->heightForWidth(room) <= most;
  });
  show(said);
  // No sentence is left out: the last one may be what it is all about.
  story_->set_preface(said == all ? QString() : all);
  about_->setToolTip(QStringLiteral("<p>%1</p>").arg(all.toHtmlEscaped()));
}

void LessonView::fill() {
  const Bookmark* next = desk().next_stop(1);
  next_->setText(desk().text(leads_to_course() ? course_.way_on
                             : next == nullptr ? kToEnd
                             : compares()      ? kWhereTheyPart
                             : next->question  ? kNextQuestion
                                               : kNextStop));
  play_->setText(desk().text(desk().is_playing() ? kPauseHere : kPlayOn));
  const auto lesson = desk().lesson();
  why_->setEnabled(!(desk().selection() == Selection{}) || (lesson && lesson->lines_by(desk().now()) > 0));
  speed_->setText(QString::fromStdString(number_text(desk().speed(), 3, desk().language())) +
                  QStringLiteral(" ×"));
  clock_->setText(QStringLiteral("t = ") +
                  QString::fromStdString(clock_text(desk().now(), desk().language())));
}

void LessonView::refresh(Change change) {
  if (change == Change::run) idle_ = desk().recording() ? idle_nodes(*desk().recording()) : NodeSet{};
  if (change != Change::moment && change != Change::selection) {
    if (desk().blueprint()) fill_variants();
    fill_look();
  }
  const auto run = desk().recording();
  if (change == Change::run && run && run->is_over && opened_ != desk().draft().path()) {
    opened_ = desk().draft().path();
    const double length = static_cast<double>(run->end().time_since_epoch().count());
    desk().set_speed(kSpeeds[nearest_speed(length / static_cast<double>(kPatience.count()))]);
    // Somebody may have gone elsewhere by now.
    if (isVisible() && desk().now() == kStart && !desk().is_playing())
      desk().seek(opening_of(*run, desk().bookmarks()));
  }
  if (change == Change::run) show_parting();
  fill();
}

}  // namespace netsplit::gui
