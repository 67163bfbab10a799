// Another run beside the one that is open: made, measured, and looked at where the playhead is.

#include <algorithm>
#include <utility>

#include "gui/window/desk/desk.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kBeforeChange{"before", "antes"};
constexpr Text kPartHere{"The runs diverge here.", "Aquí divergen."};

}  // namespace

void Desk::fork() {
  if (!blueprint_ || !recording_) return;
  const auto kept = blueprint_;
  std::vector<bool> begun(kept->steps.size());
  for (const Band& band : recording_->bands)
    if (band.kind == Band::Kind::fault && band.begin <= now() && band.fault.index() < begun.size())
      begun[band.fault.index()] = true;
  if (std::ranges::contains(begun, false))
    change([&](Json& tree) {
      for (std::uint32_t i = 0; i < begun.size(); ++i)
        if (!begun[i]) rule_out_step(tree, FaultId{i});
    });
  compare_with(kept, text(kBeforeChange).toStdString());
}

void Desk::compare_with_before() {
  compare_with(before_, text(kBeforeChange).toStdString());
  rival_->leads = true;
}

Problems Desk::compare_with(const Overrides& overrides, bool leads) {
  Problems problems;
  auto blueprint = draft_.with(overrides).blueprint(problems);
  if (!blueprint) return problems;
  std::string title = blueprint->scenario.variant_called().in(language_);
  for (const std::string& set : overrides.sets) title += (title.empty() ? "" : " ") + set;
  if (overrides.seed && *overrides.seed != blueprint_->seed)
    title += (title.empty() ? "" : " ") + text(sentence::rival_of_seed, *overrides.seed).toStdString();
  compare_with(std::move(blueprint), std::move(title));
  rival_->leads = leads;
  return problems;
}

void Desk::compare_with(std::shared_ptr<const Blueprint> blueprint, std::string title) {
  rival_.emplace();
  rival_->title = std::move(title);
  struct Made {
    std::shared_ptr<Player> player;
    Outcome outcome;
    std::shared_ptr<const Lesson> lesson;
  };
  // With the numbers that this run's messages have: one name is one colour in both.
  ask(
      [blueprint = std::move(blueprint)](Player& own) {
        Made made{std::make_shared<Player>(blueprint), {}, {}};
        made.outcome = outcome_of(*made.player, own.recording().message_names);
        const auto explainer = lesson_explainer(blueprint);
        play_despite_failure(*explainer);
        made.lesson = std::make_shared<const Lesson>(make_lesson(made.player->recording(), *explainer));
        return made;
      },
      [this](Made made) {
        if (!rival_) return;
        rival_->player = std::move(made.player);
        rival_->other = std::move(made.outcome);
        rival_->lesson = std::move(made.lesson);
        measure_rival();
      });
  Q_EMIT changed(Change::run);
}

void Desk::measure_rival() {
  rival_->own = {};
  rival_->parting.reset();
  rival_->difference.reset();
  if (!rival_->other.recording) return;
  struct Both {
    Outcome own;
    std::optional<Divergence> parting;
    std::optional<Difference> difference;
  };
  ask(
      [other = rival_->other.recording](Player& player) {
        Both both{outcome_of(player), {}, {}};
        both.parting = divergence(*both.own.recording, *other);
        if (both.parting) both.difference = first_difference(*both.own.recording, *other);
        return both;
      },
      [this](Both both) {
        if (!rival_) return;
        rival_->own = std::move(both.own);
        rival_->parting = both.parting;
        rival_->difference = both.difference;
        rival_->stops.clear();
        if (rival_->parting) {
          Bookmark& stop = rival_->stops.emplace_back();
          stop.at = rival_->parts_at() - kStart;
          stop.says = say(kPartHere);
        }
        want(place_);
        Q_EMIT changed(Change::run);
      });
}

void Desk::look_at_rival(std::shared_ptr<const Moment> own) {
  const SimTime now = place_.event ? own->time : place_.time;
  // Told together: two pictures beside each other are of one instant.
  ask([player = rival_->player, now](Player&) { return std::make_shared<const Moment>(player->at(now)); },
      [this, own = std::move(own)](std::shared_ptr<const Moment> other) {
        if (rival_) rival_->moment = std::move(other);
        take_moment(own);
      });
}

void Desk::drop_rival() {
  rival_.reset();
  Q_EMIT changed(Change::run);
}

RunInSight Desk::in_sight(Which run) const {
  if (run == Which::own) return {blueprint_, recording_, moment_};
  if (!rival_ || !rival_->other.recording) return {};
  return {rival_->other.recording->blueprint, rival_->other.recording, rival_->moment};
}

}  // namespace netsplit::gui
