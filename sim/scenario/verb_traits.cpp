// Reads the declarations and the common fields of any verb.

#include <algorithm>
#include <utility>
#include <variant>

#include "sim/base/invariant.hpp"
#include "sim/scenario/verbs.hpp"

namespace netsplit {
namespace {

template <std::size_t... Index>
std::vector<Verb> one_of_each(std::index_sequence<Index...>) {
  return {Verb(std::in_place_index<Index>)...};
}

}  // namespace

const VerbTraits& traits_of(const Verb& verb) {
  return std::visit([](const auto& of) -> const VerbTraits& { return of.traits; }, verb);
}

VerbEffect effect_of(const Verb& verb) {
  return std::visit([](const auto& of) { return of.effect; }, verb);
}

bool rejects_packets(const Verb& verb) {
  return std::visit(
      [](const auto& of) {
        if constexpr (requires { of.rejects; }) return of.rejects;
        else return false;
      },
      verb);
}

bool renames_nodes(const Verb& verb) {
  return std::visit(
      [](const auto& of) {
        if constexpr (requires { of.renames; }) return of.renames;
        else return false;
      },
      verb);
}

std::string_view word_of(const Verb& verb) { return traits_of(verb).word; }

std::span<const Verb> blank_verbs() {
  static const std::vector<Verb> blanks = one_of_each(std::make_index_sequence<std::variant_size_v<Verb>>());
  return blanks;
}

const Verb& blank_verb(std::string_view word) {
  const auto all = blank_verbs();
  const auto found =
      std::find_if(all.begin(), all.end(), [&](const Verb& verb) { return word_of(verb) == word; });
  INVARIANT(found != all.end(), "the word is that of a verb");
  return *found;
}

bool has_effect(std::string_view word, VerbEffect effect) {
  return find_verb(word) != nullptr && effect_of(blank_verb(word)) == effect;
}

bool has_own_key(const Verb& verb, std::string_view key) {
  return std::ranges::any_of(find_verb(word_of(verb))->details,
                             [&](const KeyInfo& own) { return own.word == key; });
}

const Pairs* pairs_of(const Verb& verb) {
  return std::visit(
      [](const auto& of) -> const Pairs* {
        if constexpr (requires { of.pairs; }) return &of.pairs;
        else return nullptr;
      },
      verb);
}

const NodeSelection& nodes_of(const Verb& verb) {
  const NodeSelection* const nodes = std::visit(
      [](const auto& of) -> const NodeSelection* {
        if constexpr (requires { of.nodes; }) return &of.nodes;
        else return nullptr;
      },
      verb);
  INVARIANT(nodes != nullptr, "a verb that acts on nodes names them in `nodes`");
  return *nodes;
}

}  // namespace netsplit
