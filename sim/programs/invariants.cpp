// The invariants that a program declares.
#include "sim/programs/protocol.hpp"

#include "sim/base/random.hpp"

#include <algorithm>

namespace netsplit::programs {
namespace {

constexpr Text kNoInvariantField{"the invariant {} names {}, which is no declared field",
                                 "el invariante {} nombra {}, que no es un campo declarado"};
constexpr Text kNoInvariantMark{"the invariant {} names the mark {}, which is not declared",
                                "el invariante {} nombra la marca {}, que no está declarada"};
constexpr Text kInvariantKey{
    "the invariant {} has the unknown key {}; the keys are says, never, both, same, different and tested-by",
    "el invariante {} tiene la clave desconocida {}; las claves son says, never, both, same, different y tested-by"};
constexpr Text kInvariantForm{
    "the invariant {} needs either \"never\", or some of \"both\", \"same\" and \"different\"",
    "el invariante {} necesita o bien \"never\", o bien alguno de \"both\", \"same\" y \"different\""};

/// Describes two nodes that must not exist, by the positions of their fields.
struct ForbiddenPair {
  std::vector<std::size_t> both, same, different;

  bool operator()(NodeId, const void* of_a, NodeId, const void* of_b, bool) const {
    const std::vector<Value>&a = static_cast<const Mirror*>(of_a)->fields,
          &b = static_cast<const Mirror*>(of_b)->fields;
    const auto is_set = [&](const std::vector<Value>& values, std::size_t field) {
      const Value& value = values[field];
      if (static_cast<const Mirror*>(of_a)->declared->fields.is_collection(field))
        return value.word != "[]" && value.word != "{}";
      return value.number != 0 || !value.nodes.empty() || !value.word.empty();
    };
    const auto is_equal = [&](std::size_t field) { return a[field] == b[field]; };
    return std::ranges::all_of(both,
                               [&](std::size_t field) { return is_set(a, field) && is_set(b, field); }) &&
           std::ranges::all_of(same, is_equal) &&
           (different.empty() || !std::ranges::all_of(different, is_equal));
  }
};

std::uint64_t stamp_of_fields(const void* node) {
  std::uint64_t stamp = 0;
  for (const Value& value : static_cast<const Mirror*>(node)->fields) {
    stamp = combine(combine(stamp, static_cast<std::uint64_t>(value.number)), hash_name(value.word));
    for (const NodeId member : value.nodes) stamp = combine(stamp, member.value);
  }
  return stamp;
}

}  // namespace

void add_invariant(const std::string& name, const Line& invariant, const Declared& declared,
                   ProtocolInfo& info) {
  constexpr std::string_view kKeys[] = {"says",      "never",     "both",     "same",
                                        "different", "tested-by", "tested_by"};
  for (const auto& member : invariant.items())
    if (!std::ranges::contains(kKeys, member.key())) reject(kInvariantKey, name, shown(member.key()));
  const auto fields_at = [&](const char* key) {
    std::vector<std::size_t> positions;
    for (const Line& written : part_of(invariant, key)) {
      std::string field = written.get<std::string>();
      std::ranges::replace(field, '_', '-');
      const auto found = std::ranges::find(declared.field_names, field);
      if (found == declared.field_names.end()) reject(kNoInvariantField, name, shown(field));
      positions.push_back(static_cast<std::size_t>(found - declared.field_names.begin()));
    }
    return positions;
  };
  const ForbiddenPair pair{fields_at("both"), fields_at("same"), fields_at("different")};
  const bool compares = !pair.both.empty() || !pair.same.empty() || !pair.different.empty();
  std::string never = user_text(part_of(invariant, "never")).en;
  if (compares != never.empty()) reject(kInvariantForm, name);
  if (compares) {
    never = name + "-violated";
    const Text says =
        lasting_text({{"en", "two nodes violate " + name}, {"es", "dos nodos incumplen " + name}});
    info.pair_properties.push_back({.name = never,
                                    .says = says,
                                    .better = Better::less,
                                    .stamp = stamp_of_fields,
                                    .holds = pair,
                                    .harm = Harm::violation});
  }
  // Python and Elixir write keys with underscores.
  std::string mark =
      user_text(part_of(invariant, invariant.contains("tested_by") ? "tested_by" : "tested-by")).en;
  std::ranges::replace(mark, '_', '-');
  if (!mark.empty() && !has_name(info.marks, mark)) reject(kNoInvariantMark, name, shown(mark));
  info.invariants.push_back({lasting_text(name).en, lasting_text(never).en,
                             lasting_text(part_of(invariant, "says")), "", lasting_text(mark).en});
}

}  // namespace netsplit::programs
