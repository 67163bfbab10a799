#pragma once
// What of a lesson lacks room, by geometry: whoever sits in the last row cannot make it larger.

#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>

#include <string>
#include <vector>

#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/panes/map_pane.hpp"
#include "tests/gui/model/scene/flaws.hpp"

namespace netsplit::gui::tests {

/// A sentence for each text that is cut, each name that is missing or lies on another node, and nodes that
/// are too small. `pixels`: of the screen, for each of the window.
inline std::vector<std::string> cramped(LessonView& view, double pixels) {
  std::vector<std::string> found;
  const auto add = [&](const QString& what) { found.push_back(what.simplified().toStdString()); };
  for (const QLabel* label : view.findChildren<QLabel*>()) {
    if (!label->isVisible() || label->text().isEmpty()) continue;
    const QSize wants = label->sizeHint();
    const int high = label->wordWrap() ? label->heightForWidth(label->width()) : wants.height();
    if (label->height() + 1 < high || (!label->wordWrap() && label->width() < wants.width()))
      add(QStringLiteral("cut: %1").arg(label->text()));
  }
  for (const QPushButton* button : view.findChildren<QPushButton*>()) {
    const bool has_words = button->isVisible() && button->text().size() > 1;
    const QSize wants = button->sizeHint();
    if (has_words && (button->height() < wants.height() || button->width() < wants.width()))
      add(QStringLiteral("cut: %1").arg(button->text()));
  }
  constexpr int kLeastLines = 2;
  for (const QTextBrowser* story : view.findChildren<QTextBrowser*>())
    if (story->isVisible() && story->viewport()->height() < kLeastLines * story->fontMetrics().lineSpacing())
      add(QStringLiteral("no room for the story"));

  const MapScene& scene = view.map().scene();
  if (!scene.has_moment()) return {"no scene"};
  for (std::string& flaw : flaws_of(*scene.cards(), scene.moment())) found.push_back(std::move(flaw));
  // More nodes share the room that there is; on a magnified screen that is less.
  constexpr std::size_t kFew = 9, kMany = 30;
  constexpr double kLeastWidth = 30;
  for (const scenes::Card& card : scene.cards()->cast().cards)
    if (const double width = scene.card_box(card.node()).width() * pixels;
        scene.count() <= (pixels > 1 ? kFew : kMany) && width < kLeastWidth)
      add(QStringLiteral("a node of %1 pixels").arg(width));
  return found;
}

}  // namespace netsplit::gui::tests
