#include "gui/page/replay_badges.hpp"

#include <algorithm>

namespace netsplit::gui {

void ReplayBadges::take(SimTime t, const Moment& moment) {
  const std::vector<StateBadge>& badges = moment.state_badges;
  if (badges.empty()) return;
  const DisplayWords& words = moment.blueprint->scenario.words;
  if (UserText line = scene_line(badges, *moment.blueprint);
      scene_lines_.empty() || scene_lines_.back().second != line)
    scene_lines_.emplace_back(t, std::move(line));
  changes_.resize(badges.size());
  for (std::size_t n = 0; n < badges.size(); ++n) {
    ReplayJson json(words);
    json.open('[').text(badge_sentence(badges[n], moment.has_lasting_marks));
    const BadgeLine* const bar = badges[n].bar();
    if (bar != nullptr) bar_label_ = bar->label;
    json.number(bar == nullptr || bar->count == 0
                    ? 0
                    : static_cast<std::int64_t>(100 * bar->count / std::max(bar->places, bar->count)));
    json.text(badges[n].shape.lines == 1 ? badge_sentence(badges[n], false) : UserText{});
    const std::uint32_t content = contents_.number_of(json.close(']').take());
    if (changes_[n].empty() || changes_[n].back().second != content) changes_[n].emplace_back(t, content);
  }
}

void ReplayBadges::write(ReplayJson& out) const {
  out.key("barLabel").text(bar_label_).key("sceneLines").open('[');
  for (const auto& [t, line] : scene_lines_) out.open('[').time(t).text(line).close(']');
  out.close(']');
  contents_.write(out.key("badgeContents"));
  out.key("badgeChanges").open('[');
  for (const auto& changes : changes_) {
    out.open('[');
    for (const auto& [t, content] : changes) out.time(t).number(content);
    out.close(']');
  }
  out.close(']');
}

}  // namespace netsplit::gui
