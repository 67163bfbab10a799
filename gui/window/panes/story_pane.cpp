#include "gui/window/panes/story_pane.hpp"

#include <QScrollBar>
#include <QTextBrowser>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

#include "gui/model/recording/words.hpp"
#include "gui/window/look/markup.hpp"
#include "gui/window/sentences.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kStoryWaits{"Preparing the story…", "Preparando el relato…"};
constexpr Text kStoryNothingYet{"No faults or alerts yet.", "Todavía no hay averías ni avisos."};
constexpr Text kStoryNothing{"There were no marks and no faults.", "No hubo marcas ni fallos."};
constexpr Text kStoryEarlier{"… {0} earlier", "… {0} {0:anterior|anteriores}"};
constexpr Text kStoryLater{"… {0} more", "… {0} más"};
constexpr Text kStoryBack{"← What happened", "← Qué pasó"};

/// Lines at a time: more are slow to lay out, and nobody reads them.
constexpr std::size_t kMostBefore = 60, kMostAfter = 40;
/// Above and below a line together, in pixels.
constexpr int kLinePadding = 8;
constexpr QLatin1String kBack("back");

QColor ink_of(Tone tone, const Theme& theme) {
  switch (tone) {
    case Tone::trouble: return theme.bad();
    case Tone::relief: return theme.good();
    case Tone::deed: return theme.selected();
    case Tone::mark: break;
  }
  return theme.text();
}

}  // namespace

StoryPane::StoryPane(Desk& desk) : Pane(desk), text_(new QTextBrowser) {
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(2, 2, 2, 2);
  all->addWidget(text_);
  text_->setOpenLinks(false);
  connect(text_, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) { follow(link); });
}

void StoryPane::set_for_class(double zoom) {
  for_class_ = true;
  zoom_ = zoom;
  text_->setFrameShape(QFrame::NoFrame);
  text_->document()->setDocumentMargin(0);
  layout()->setContentsMargins(0, 0, 0, 0);
  if (isVisible()) fill();
}

void StoryPane::set_preface(const QString& words) {
  if (std::exchange(preface_, words) != words && isVisible()) fill();
}

void StoryPane::refresh(Change) {
  if (isVisible()) fill();
}

void StoryPane::showEvent(QShowEvent* event) {
  Pane::showEvent(event);
  desk().want_lessons();
  fill();
}

void StoryPane::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  show_current();
}

void StoryPane::show_current() {
  if (shown_ && !shown_->answer.isEmpty()) return;
  // The current line is the last one, or stands among those to come.
  if (shown_ && shown_->hides) text_->verticalScrollBar()->setValue(text_->verticalScrollBar()->maximum());
  else text_->scrollToAnchor(QStringLiteral("now"));
}

bool StoryPane::hides_future() const { return desk().hides_future() || for_class_; }

std::size_t StoryPane::most_before(int text_size) const {
  if (!desk().is_playing()) return kMostBefore;
  // While the run plays, each new line scrolls to the end. Lines above the pane would never be seen.
  const int fitting = height() / (text_size + kLinePadding) + 1;
  return std::min(kMostBefore, static_cast<std::size_t>(fitting));
}

void StoryPane::fill() {
  const Lesson* lesson = desk().lesson().get();
  Theme theme = desk().theme();
  theme.zoom = zoom_;
  const Shown now{
      lesson,
      lesson == nullptr ? 0 : lesson->lines_by(desk().now()),
      lesson == nullptr ? 0 : lesson->growth_by(desk().now()),
      hides_future(),
      desk().language(),
      theme.text_size(),
      for_class_ && !desk().explanation().what.empty() ? markup_of(desk().explanation(), desk()) : QString(),
      preface_,
      most_before(theme.text_size())};
  if (shown_ == now) return;
  // A better answer to the same question does not take the reader back to the top.
  QScrollBar* const bar = text_->verticalScrollBar();
  const int scrolled = shown_ && !shown_->answer.isEmpty() ? bar->value() : 0;
  shown_ = now;
  text_->setFont(theme.font(theme.text_size()));
  if (!now.answer.isEmpty()) {
    text_->setHtml(QStringLiteral("<p><a href=\"%1\">%2</a></p>%3")
                       .arg(kBack, desk().text(kStoryBack).toHtmlEscaped(), now.answer));
    bar->setValue(scrolled);
    return;
  }
  const QString preface = preface_.isEmpty() ? QString()
                                             : QStringLiteral("<p style=\"color:%1\">%2</p>")
                                                   .arg(theme.dim_text().name(), preface_.toHtmlEscaped());
  text_->setHtml(preface + lines(now));
  show_current();
}

QString StoryPane::lines(const Shown& shown) const {
  const auto note = [&](const QString& text) {
    return QStringLiteral("<p style=\"color:%1\">%2</p>")
        .arg(desk().theme().dim_text().name(), text.toHtmlEscaped());
  };
  if (shown.lesson == nullptr) return note(desk().text(kStoryWaits));
  const auto& lines = shown.lesson->lines;
  if (shown.told == 0 && shown.hides) return note(desk().text(kStoryNothingYet));
  if (lines.empty()) return note(desk().text(kStoryNothing));
  const std::size_t first = shown.told > shown.most_before ? shown.told - shown.most_before : 0;
  const std::size_t last = shown.hides ? shown.told : std::min(lines.size(), shown.told + kMostAfter);
  QString html;
  if (first != 0) html += note(desk().text(kStoryEarlier, first));
  html += QStringLiteral("<table width=\"100%\" cellspacing=\"0\" cellpadding=\"4\">");
  const Theme& theme = desk().theme();
  for (std::size_t i = first; i < last; ++i) {
    const bool is_now = i + 1 == shown.told, is_ahead = i >= shown.told;
    const Lesson::Line line = is_ahead ? lines[i] : lines[i].at(desk().now());
    const QColor ink = is_ahead ? theme.dim_text() : ink_of(tone_of(line, *shown.lesson->blueprint), theme);
    const QString time = QString::fromStdString(clock_text(line.time, shown.language));
    html += QStringLiteral(
                "<tr%1><td align=\"right\" valign=\"top\" style=\"white-space:nowrap\">%2"
                "<a href=\"%3\" style=\"color:%4;text-decoration:none\">%5</a></td><td width=\"100%\">"
                "<a href=\"%3\" style=\"color:%6;text-decoration:none\">%7</a>")
                .arg(is_now ? QStringLiteral(" bgcolor=\"%1\"").arg(theme.colour(Paint::canvas).name())
                            : QString(),
                     is_now ? QStringLiteral("<a name=\"now\"></a>") : QString(), QString::number(i),
                     theme.dim_text().name(), time.toHtmlEscaped(), ink.name(), markup_of(line.says, desk()));
    if (!line.because.empty())
      html += QStringLiteral("<br><span style=\"color:%1;font-size:%2px\">%3</span>")
                  .arg(theme.dim_text().name())
                  .arg(for_class_ ? shown.size * 9 / 10 : shown.size * 5 / 6)
                  .arg(markup_of(line.because, desk()));
    html += QStringLiteral("</td></tr>");
  }
  html += QStringLiteral("</table>");
  if (!shown.hides && last < lines.size()) html += note(desk().text(kStoryLater, lines.size() - last));
  return html;
}

void StoryPane::follow(const QUrl& link) {
  if (link.toString() == kBack) return desk().leave_explanation();
  if (follow_answer_link(link, desk())) return;
  const Lesson* lesson = desk().lesson().get();
  const std::size_t line = link.toString().toULong();
  if (lesson == nullptr || line >= lesson->lines.size()) return;
  if (const std::uint32_t entry = lesson->lines[line].entry; entry != kNone) desk().go_to(entry);
  else desk().seek(lesson->lines[line].time);
}

}  // namespace netsplit::gui
