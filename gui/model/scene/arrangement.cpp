#include "gui/model/scene/arrangement.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <utility>

#include "gui/model/scene/replica_layout.hpp"
#include "gui/model/scene/scale_layout.hpp"
#include "gui/model/scene/structures.hpp"
#include "gui/model/scene/tiles.hpp"
#include "gui/model/scene/tray.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr double kSceneMargin = 8, kLargestScale = 1.3;
/// A wider room is on a laptop. A narrower one is on a phone, or has one of two runs. Unit: pixels.
constexpr double kLaptopRoom = 700;
struct FormRule {
  /// In a small room, its letters are too small below this scale.
  double least_scale;
  /// A factor for the score of a layout. Values matter more than a large head or the clearest structure.
  double worth;
};
/// By Form.
constexpr FormRule kFormRules[] = {{0.85, 1},    {0.8, 0.95},  {0.74, 0.82},
                                   {0.76, 0.45}, {0.72, 0.25}, {0.55, 0.1}};
/// The same factor for each step by which the clients are smaller than the other cards.
constexpr double kWorthOfSmallerClients = 0.97;
/// A table has no short form.
constexpr double kLeastTableScale = 0.6;
/// More peers become tiles, which show their views. Tokens do not.
constexpr std::ptrdiff_t kMostPeerCards = 24, kMostPeerTokens = 12;

const FormRule& rule_of(Form form) { return kFormRules[static_cast<std::size_t>(form)]; }

/// Keeps the forms and the structure with the highest score.
class LayoutContest {
 public:
  LayoutContest(const Cast& cast, const Division& division, const Room& room, double fixed_height)
      : cast_(cast),
        division_(division),
        room_(room),
        fixed_height_(fixed_height),
        made_{.kind = kind_of_structure(cast, division)} {}

  void enter(Form form, Form client_form, double worth) {
    if (worth <= best_score_) return;
    Arrangement tried{made_.kind, form, client_form};
    tried.has_log_column = form <= Form::compact && made_.kind != Arrangement::Kind::topology &&
                           std::ranges::any_of(cast_.cards, &Card::has_log);
    std::vector<Point> sizes;
    sizes.reserve(cast_.cards.size());
    for (std::size_t c = 0; c < cast_.cards.size(); ++c)
      sizes.push_back(sizes_in(tried.form_of(cast_.cards[c]))[c]);
    const double least = least_scale(form);
    for_each_structure(cast_, division_, std::move(sizes), tried.has_log_column, [&](Structure structure) {
      const Point size = structure.block.size();
      const double fits = std::min(room_.size.x / (size.x + 2 * kSceneMargin),
                                   room_.size.y / (size.y + 2 * kSceneMargin + fixed_height_));
      const double score = fits < least ? 0 : worth * structure.clarity * std::min(fits / room_.zoom, 1.0);
      if (score <= best_score_) return;
      best_score_ = score;
      best_ = std::move(structure.block);
      made_ = tried;
      made_.scale = room_.scale_within(fits);
    });
  }

  bool has_winner() const { return best_score_ > 0; }
  /// Its cards have no places yet.
  const Arrangement& winner() const { return made_; }
  const Block& block() const { return best_; }

 private:
  const std::vector<Point>& sizes_in(Form form) {
    std::vector<Point>& sizes = sizes_[form];
    if (sizes.empty()) sizes = card_sizes(cast_, form);
    return sizes;
  }

  double least_scale(Form form) const {
    const auto is_table = [](const StateBadge& badge) { return badge.shape.is_table; };
    if (form == Form::compact && std::ranges::any_of(cast_.samples.back()->state_badges, is_table))
      return room_.least_scale(kLeastTableScale);
    // Tokens on a projector are better than tiles.
    return room_.least_scale(rule_of(form).least_scale /
                             (form == Form::token ? std::max(1.0, room_.zoom) : 1));
  }

  const Cast& cast_;
  const Division& division_;
  const Room& room_;
  double fixed_height_, best_score_ = 0;
  Arrangement made_;
  Block best_;
  std::map<Form, std::vector<Point>> sizes_;
};

}  // namespace

double Room::least_scale(double share) const {
  return std::max(size.x >= kLaptopRoom ? 1.0 : 0.0, share * zoom);
}

double Room::scale_within(double fits) const {
  return std::min({fits, std::lerp(zoom, fits, 0.35), kLargestScale * zoom});
}

Arrangement arrange(const Cast& cast, const Division& division, const Room& room, double head) {
  if (cast.lifelines) return arrange_to_scale(cast, room, head);
  const auto peers = std::ranges::count_if(cast.cards, &Card::is_peer);
  if (cast.cards.size() > kMostCards || peers > kMostPeerCards)
    return arrange_tiles(cast, division, room, head);
  if (auto replicas = arrange_replicas(cast, division, room, head)) return std::move(*replicas);
  const double foot = cast.has_tray ? kTrayRow : 0;
  const bool has_clients = std::ranges::contains(cast.cards, NodeRole::client, &Card::role);
  LayoutContest contest(cast, division, room, head + foot);
  for (std::size_t number = 0; number < std::size(kFormRules); ++number) {
    const auto form = static_cast<Form>(number);
    double worth = rule_of(form).worth;
    contest.enter(form, form, worth);
    for (const Form smaller : {Form::two_values, Form::one_value})
      if (has_clients && smaller > form) contest.enter(form, smaller, worth *= kWorthOfSmallerClients);
  }
  Arrangement made = contest.winner();
  if (!contest.has_winner() || (made.form == Form::token && peers > kMostPeerTokens))
    return arrange_tiles(cast, division, room, head);
  made.whole = {0, 0, room.size.x / made.scale, room.size.y / made.scale};
  Box inside = made.whole.grown(-2.5 * kSceneMargin);
  inside.take_top(head);
  inside.height -= foot;
  made.placed.cards.resize(cast.cards.size());
  contest.block().place(inside, made.placed);
  return made;
}

}  // namespace netsplit::gui::scenes
