#pragma once
// Steps of the timeline in words.

#include <cstdint>
#include <optional>
#include <string>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

/// What people read as the step's name: its title, or in a language without one its name. Where that is but
/// the verb's word, it is the verb as a noun: in Spanish "caída", "caída-2".
UserText fault_title(FaultId fault, const Blueprint& blueprint);

/// Whether somebody made it while the run was watched.
bool is_by_hand(FaultId fault, const Blueprint& blueprint);

/// The step as a sentence names it: «cut»; without a name "the split at 10 s", or "the split" where no time
/// is given.
UserText fault_in_sentence(FaultId fault, const Blueprint& blueprint, std::optional<SimTime> begin = {});

/// A moment as expectations write it, "cut" or "cut.end", for people: "«corte»", "el fin de «corte»". Others,
/// such as "20s" and "promote#2", as they are.
UserText moment_in_words(const std::string& moment, const Blueprint& blueprint);

/// Tells what a fault acts on: "{a, b} | {c, d, e}", "a", "a..c, drift 20 ppm". Empty for a step added by
/// hand. Of one that draws other nodes each time, those of that occurrence, counted from 0; with none, how
/// they are drawn.
UserText fault_scope(FaultId fault, const Blueprint& blueprint, std::optional<std::uint32_t> occurrence = {});
/// The same as short as lanes need it: "a b | c d e".
std::string fault_scope_short(FaultId fault, const Blueprint& blueprint,
                              std::optional<std::uint32_t> occurrence = {},
                              Language language = Language::english);

/// The sentence that a command declares: "a writes a1". Fields that it does not show follow in
/// brackets. Empty if the step is no such command or has several nodes.
UserText command_sentence(FaultId fault, const Blueprint& blueprint, std::uint32_t occurrence = 0);

/// What a line of a story says: "«cut» begins: no message passes between {a,b} and {c,d,e}", "«cut» ends".
UserText fault_begins(FaultId fault, const Blueprint& blueprint, std::uint32_t occurrence = 0);
UserText fault_ends(FaultId fault, const Blueprint& blueprint);

/// The scope as it stands beside the title: nothing where that names the same nodes, as "death of c".
std::string scope_beside(const std::string& title, const std::string& scope);
UserText scope_beside(const UserText& title, const UserText& scope);

/// Both in one line: "cut {a, b} | {c, d, e}"; behind a title of several words "slow database · pay".
UserText title_and_scope(FaultId fault, const Blueprint& blueprint);

/// How long one time of it lasts; nothing if it has no `for`, or was added by hand.
std::optional<Duration> fault_lasts(FaultId fault, const Blueprint& blueprint);

}  // namespace netsplit
