#include "sim/clusters/case_json.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/clusters/sentences.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit::clusters {
namespace {

constexpr Text kCaseWholeNumber{"a whole number is wanted here", "aquí se espera un número entero"};
constexpr Text kCaseWholeBetween{"a whole number from {0} to {1} is wanted here",
                                 "aquí se espera un número entero de {0} a {1}"};
constexpr Text kCaseEmptyList{"this list is empty", "esta lista está vacía"};

/// The number of a case, if it is within the bounds.
std::int64_t between(const CaseJson& json, std::int64_t least, std::int64_t most) {
  const bool fits = json.json().is_integer() && json.integer() >= least && json.integer() <= most;
  if (!fits) json.fail(say(kCaseWholeBetween, least, most));
  return json.integer();
}

}  // namespace

const Json& CaseJson::of_kind(JsonKind kind) const {
  if (json_->kind() != kind)
    fail(say(netsplit::sentence::read_expected, kind_name(kind), kind_name(json_->kind())));
  return *json_;
}

CaseJson CaseJson::at(std::string_view name) const {
  const Json* found = of_kind(JsonKind::object).find(name);
  if (found == nullptr) fail(say(sentence::case_missing, name));
  return CaseJson(*found);
}

std::optional<CaseJson> CaseJson::find(std::string_view name) const {
  const Json* found = of_kind(JsonKind::object).find(name);
  if (found == nullptr || found->is_null()) return {};
  return CaseJson(*found);
}

const std::string& CaseJson::text() const { return of_kind(JsonKind::string).text(); }

std::int64_t CaseJson::integer() const {
  if (!json_->is_integer()) fail(say(kCaseWholeNumber));
  return json_->integer();
}

std::uint32_t CaseJson::count(std::uint32_t least, std::uint32_t most) const {
  return static_cast<std::uint32_t>(between(*this, least, most));
}

std::int64_t CaseJson::milliseconds() const {
  constexpr std::int64_t kThirtyYears = 1'000'000'000'000;  // ms, about
  return between(*this, -kThirtyYears, kThirtyYears);
}

double CaseJson::number() const { return of_kind(JsonKind::number).number(); }
bool CaseJson::flag() const { return of_kind(JsonKind::boolean).boolean(); }

std::vector<CaseJson> CaseJson::items() const {
  std::vector<CaseJson> items;
  for (const Json& item : of_kind(JsonKind::array).items()) items.emplace_back(item);
  return items;
}

CaseJson CaseJson::first() const {
  const std::vector<CaseJson> all = items();
  if (all.empty()) fail(say(kCaseEmptyList));
  return all.front();
}

std::vector<std::string> CaseJson::texts() const {
  std::vector<std::string> texts;
  for (const CaseJson& item : items()) texts.push_back(item.text());
  return texts;
}

std::vector<CaseJson::Named> CaseJson::members() const {
  std::vector<Named> members;
  for (const JsonMember& member : of_kind(JsonKind::object).members())
    members.push_back({member.key, CaseJson(member.value)});
  return members;
}

void CaseJson::only(std::initializer_list<std::string_view> known) const {
  for (const JsonMember& member : of_kind(JsonKind::object).members())
    if (std::find(known.begin(), known.end(), member.key) == known.end()) throw NotCovered{member.key};
}

}  // namespace netsplit::clusters
