#pragma once
// Reads the texts of expectations: claims, measures of a sample, and the moments of windows. Every name is
// looked up and every type checked at once, and what is wrong is said at its character.
//
//   claim  = fact { (and | or) fact }        `and` binds tighter; not fact; parentheses
//   fact   = count of NODES: claim           as far as the text or the parenthesis goes
//          | value op value | value in value | flag
//   count  = all | none | some | (at least | at most | exactly) INT
//   value  = NODE.field | field | metric | stat(metric) | count(MARK [by NODES]) | INT | QUANTITY | {nodes} |
//   WORD

#include <cstdint>
#include <expected>
#include <string_view>
#include <vector>

#include "sim/base/node_names.hpp"
#include "sim/base/time.hpp"
#include "sim/check/claim.hpp"
#include "sim/check/vocabulary.hpp"

namespace netsplit {

/// The byte where it begins, what is wrong, and what to write; column_of() makes a column of the byte.
using ClaimError = TextError;

/// `home`: the instance that declares the claim. The claim then means only its nodes, and its own fields,
/// marks and metrics come first.
/// Any bytes may come in.
std::expected<Claim, ClaimError> parse_claim(std::string_view text, const Vocabulary& vocabulary,
                                             const ProtocolInstance* home = nullptr);

/// A number or a flag by itself, for `sample`: `messages.sent`, `p99(register.latency)`, `count(promote)`,
/// `a.up`.
std::expected<Operand, ClaimError> parse_measure(std::string_view text, const Vocabulary& vocabulary);

/// `20s` · `cut` · `cut.end` · `promote` · `promote#2`
std::expected<WindowMoment, ClaimError> parse_moment(std::string_view text, const Vocabulary& vocabulary);

}  // namespace netsplit
