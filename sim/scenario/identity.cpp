#include "sim/scenario/identity.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <variant>

#include "sim/base/fingerprint.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit {
namespace {

template <std::size_t kCount>
bool is_one_of(std::string_view key, const std::string_view (&keys)[kCount]) {
  return std::ranges::contains(keys, key);
}

/// Each object of a list without some of its members.
Json without_keys(Json list, const std::function<bool(std::size_t, std::string_view)>& is_left_out) {
  if (!list.is_array()) return list;
  for (std::size_t i = 0; i < list.items().size(); ++i)
    if (list.items()[i].is_object())
      std::erase_if(list.items()[i].members(),
                    [&](const JsonMember& member) { return is_left_out(i, member.key); });
  return list;
}

/// Expectations without their sentences. That one is meant to fail is no sentence.
Json expected_in(const Json& expectations) {
  Json left = without_keys(expectations,
                           [](std::size_t, std::string_view key) { return key == "says" || key == "hint"; });
  if (!left.is_array()) return left;
  for (Json& expectation : left.items())
    if (Json* const fails = expectation.find("fails")) *fails = *fails != Json(false);
  return left;
}

/// Steps without titles. A step that calls a command may have a parameter of that name, which is a text.
Json steps_in(const Json& timeline) {
  return without_keys(timeline, [&](std::size_t i, std::string_view key) {
    const Json& step = timeline.items()[i];
    return key == "title" && (step.find("do") == nullptr || !step.find("title")->is_string());
  });
}

Json variants_in(const Json& variants) {
  Json left = variants;
  if (!left.is_object()) return left;
  for (JsonMember& variant : left.members()) {
    if (!variant.value.is_object()) continue;
    std::erase_if(variant.value.members(),
                  [](const JsonMember& member) { return member.key == "title" || member.key == "about"; });
    Json* const fails = variant.value.find("fails");
    if (fails == nullptr || !fails->is_object()) continue;
    for (JsonMember& why : fails->members()) why.value = true;
  }
  return left;
}

/// The hashes in the oldest stored reports were taken `with_texts`.
std::uint64_t hash_of_members(const Json& effective, std::span<const Step> timeline, bool with_texts) {
  constexpr std::string_view kNever[] = {"$schema", "seed",       "params",    "title",   "bookmarks",
                                         "words",   "headline",   "subject",   "diagram", "variants",
                                         "compare", "written-by", "on-purpose"};
  constexpr std::string_view kTexts[] = {"about", "sources"};
  const auto is_title = [&](std::size_t i, std::string_view key) {
    const auto* command = i < timeline.size() ? std::get_if<verbs::Do>(&timeline[i].verb) : nullptr;
    return key == "title" && (command == nullptr || !command->takes_title);
  };
  const auto is_sentence = [](std::size_t, std::string_view key) { return key == "says"; };
  Json said = Json::object();
  for (const JsonMember& member : effective.members()) {
    if (is_one_of(member.key, kNever) || (!with_texts && is_one_of(member.key, kTexts))) continue;
    if (member.key == "timeline") said.add(member.key, without_keys(member.value, is_title));
    else if (member.key != "expect") said.add(member.key, member.value);
    else
      said.add(member.key, with_texts ? without_keys(member.value, is_sentence) : expected_in(member.value));
  }
  return hash_name(to_json_text(said));
}

}  // namespace

std::uint64_t scenario_hash(const Json& effective, std::span<const Step> timeline) {
  return hash_of_members(effective, timeline, false);
}

Json without_texts(const Json& root) {
  if (!root.is_object()) return root;
  constexpr std::string_view kTexts[] = {"$schema",  "title",   "about",   "sources", "bookmarks", "words",
                                         "headline", "subject", "diagram", "compare", "written-by"};
  Json left = Json::object();
  for (const JsonMember& member : root.members())
    if (!is_one_of(member.key, kTexts))
      left.add(member.key, member.key == "expect"     ? expected_in(member.value)
                           : member.key == "timeline" ? steps_in(member.value)
                           : member.key == "variants" ? variants_in(member.value)
                                                      : member.value);
  return left;
}

bool is_hash_of(std::uint64_t hash, const Json& root, const Overrides& overrides, const Scenario& scenario) {
  if (hash == scenario.hash) return true;
  Problems ignored;
  const auto effective = apply(root, "", overrides, ignored);
  return effective && hash == hash_of_members(effective->tree, scenario.timeline, true);
}

}  // namespace netsplit
