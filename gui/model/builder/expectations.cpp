#include "gui/model/builder/expectations.hpp"

#include <algorithm>
#include <string>

#include "gui/model/builder/repair.hpp"
#include "gui/model/recording/verdicts.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kOfferNever{"Never: {}", "Nunca: {}"};
constexpr Text kOfferFinally{"At the end: {}", "Al final: {}"};
constexpr Text kOfferNotFinally{"Does not end in “{}”", "No acaba en «{}»"};
constexpr Text kOfferNoFailure{"No request fails", "Ninguna petición falla"};
constexpr Text kOfferAllUp{"All nodes run at the end", "Todos los nodos funcionan al final"};

std::vector<OfferedExpectation> derived_expectations(const Blueprint& blueprint) {
  std::vector<OfferedExpectation> all;
  const auto add = [&](const UserText& says, const char* mode, const std::string& claim) {
    all.push_back({says, Json::object().add(mode, claim)});
  };
  for (const batch::MeasureSource& source : batch::measure_sources(blueprint, {})) {
    const batch::MeasureEntry& entry = source.entry;
    const UserText name = batch::plain_name(entry);
    const std::string& subject = entry.meaning.subject;
    if (entry.meaning.is(batch::MeasureKind::state_time)) {
      if (batch::is_harm(entry)) add(say(kOfferNever, name), "never", subject);
      else if (entry.better == Better::more) add(say(kOfferFinally, name), "finally", subject);
      else if (entry.better == Better::less) add(say(kOfferNotFinally, name), "finally", "not " + subject);
    } else if (entry.meaning.is(batch::MeasureKind::failed)) {
      add(say(kOfferNoFailure), "finally", subject + ".not-ok == 0");
    } else if (batch::failing_of(entry, false) != batch::Failing::none && entry.unit == Unit::none) {
      add(say(kOfferNever, name), "finally", entry.name + " == 0");
    }
  }
  add(say(kOfferAllUp), "finally", "all of all: up");
  return all;
}

void erase_expectation(Json& tree, std::size_t position) {
  auto& all = tree["expect"].items();
  all.erase(all.begin() + static_cast<std::ptrdiff_t>(position));
  if (all.empty()) hunt::drop(tree, "expect");
}

}  // namespace

std::vector<OfferedExpectation> offered_expectations(const Json& tree, const Blueprint& blueprint) {
  std::vector<OfferedExpectation> all = derived_expectations(blueprint);
  for (std::size_t i = 0; i < blueprint.scenario.expectations.size(); ++i) {
    if (blueprint.scenario.expectations[i].is_invariant) continue;
    const Json& written = tree.find("expect")->items()[i];
    const auto same = std::ranges::find_if(all, [&](const OfferedExpectation& offered) {
      if (offered.position) return false;
      const JsonMember& claim = offered.written.members().front();
      return written.find(claim.key) != nullptr && *written.find(claim.key) == claim.value;
    });
    const ExpectationSpec& spec = blueprint.scenario.expectations[i];
    if (same != all.end()) same->position = i;
    else
      all.push_back({spec.says.empty() ? both(spec.name.empty() ? spec.claim.text : spec.name) : spec.says,
                     written, i});
  }
  return all;
}

void toggle_expectation(Json& tree, const Blueprint& before, const OfferedExpectation& offered) {
  if (!offered.position) {
    tree["expect"].push(offered.written);
    return;
  }
  erase_expectation(tree, *offered.position);
  drop_broken(tree, before);
}

std::vector<std::size_t> unmet_expectations(const Recording& run) {
  std::vector<std::size_t> unmet;
  const std::vector<Standing> all = standings(run, run.end());
  for (std::size_t i = 0; i < all.size(); ++i)
    if (!all[i].as_stated) unmet.push_back(i);
  return unmet;
}

void drop_outdated(Json& tree, const Recording& run) {
  const std::vector<std::size_t> unmet = unmet_expectations(run);
  for (auto position = unmet.rbegin(); position != unmet.rend(); ++position)
    erase_expectation(tree, *position);
  for (const char* key : {"bookmarks", "about", "headline"}) hunt::drop(tree, key);
  drop_broken(tree, *run.blueprint);
}

}  // namespace netsplit::gui::builder
