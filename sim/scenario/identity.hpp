#pragma once
// What makes a scenario the same one: what its runs do and what it expects. Texts for people may be edited.

#include <cstdint>
#include <span>

#include "sim/scenario/json.hpp"

namespace netsplit {

struct Overrides;
struct Scenario;
struct Step;

/// Hash of what an effective tree does: all but the seed, texts for people, and params and variants, whose
/// effects are in it. Spaces, and how numbers are written, do not count; the order of names does. `timeline`:
/// its steps as they were read.
std::uint64_t scenario_hash(const Json& effective, std::span<const Step> timeline);

/// A scenario file without its texts for people: titles, `about`, `sources`, `bookmarks`, and of expectations
/// `says` and `hint`. Of a `fails` it keeps that it is there.
Json without_texts(const Json& root);

/// Whether a stored report or table means this scenario by that hash. The oldest hashes also cover `about`,
/// `sources`, `hint` and `fails`. `scenario` was read from `root` with `overrides`.
bool is_hash_of(std::uint64_t hash, const Json& root, const Overrides& overrides, const Scenario& scenario);

}  // namespace netsplit
