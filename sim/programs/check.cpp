#include "sim/programs/check.hpp"

#include <algorithm>
#include <utility>

namespace netsplit::programs {
namespace {

constexpr Text kCheckedField{"the check reads the field {}. Declare it with the type {}",
                             "la comprobación lee el campo {}. Declárelo con el tipo {}"};
constexpr Text kRuleHolds{"this rule of the check holds", "se cumple esta regla de la comprobación"};
constexpr Text kRuleUnmet{"1 while this rule of the check does not hold",
                          "1 mientras no se cumple esta regla de la comprobación"};
constexpr Text kNoVerdict{"a check can only give verdicts on its rules, not {}",
                          "una comprobación solo puede dar veredictos sobre sus reglas, no {}"};

}  // namespace

void add_check(const Program& check, const Schema& fields, ProtocolInfo& info) {
  const Schema needed(part_of(check.declaration(), "fields"));
  for (std::size_t f = 0; f < needed.fields.size(); ++f) {
    const auto own = std::ranges::find(fields.fields, needed.fields[f].name, &FieldInfo::name);
    if (own == fields.fields.end() ||
        fields.types[static_cast<std::size_t>(own - fields.fields.begin())] != needed.types[f])
      reject(kCheckedField, needed.fields[f].name, needed.types[f]);
  }
  for (const std::string& rule : names_at(check.declaration(), "rules")) {
    info.totals.push_back({lasting_text(rule + ".unmet").en, Unit::none, kRuleUnmet});
    info.properties.push_back(
        {lasting_text(rule).en, lasting_text(rule + ".unmet == 0").en, kRuleHolds, Better::more});
  }
  info.first_holding_total = info.totals.size();
  info.has_check = true;
}

CheckRun::CheckRun(std::shared_ptr<Program> check)
    : rules_(names_at(check->declaration(), "rules")),
      remote_(std::move(check)),
      objections_(rules_.size()) {}

void CheckRun::tell(const std::string& event, Effects& out) try {
  has_started_ = true;
  for_each_effect(remote_.answer(event), [&](const Line& effect) {
    const auto rule = std::ranges::find(rules_, effect.at(1).get<std::string>());
    if (effect[0] != "verdict" || rule == rules_.end()) reject(kNoVerdict, excerpt(effect.dump()));
    const auto index = static_cast<std::uint8_t>(rule - rules_.begin());
    const UserText objection = effect.at(2).is_null() ? UserText{} : user_text(effect[2]);
    // One step can change several nodes, so the text must outlast the failure.
    if (!objection.empty()) objections_[index] = objection;
    if (is_unmet_[index] != objection.empty()) return;
    is_unmet_.flip(index);
    out.add({.kind = Effect::Kind::total, .index = index, .a = objection.empty() ? -1 : 1});
  });
} catch (const CheckFailed& error) {
  throw CheckCrashed(error.says());
}

UserText CheckRun::objection(const std::string& rule) const {
  const auto found = std::ranges::find(rules_, rule);
  return found == rules_.end() ? UserText{} : objections_[static_cast<std::size_t>(found - rules_.begin())];
}

}  // namespace netsplit::programs
