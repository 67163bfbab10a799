#pragma once
// Readers of the verbs that act on nodes, on the weather and on protocols. verbs.cpp reads those for links.

#include "sim/scenario/verbs.hpp"

namespace netsplit::verb_reading {

std::optional<Verb> read_crash(const StepReading& at);
std::optional<Verb> read_restart(const StepReading& at);
std::optional<Verb> read_split(const StepReading& at);
std::optional<Verb> read_cut(const StepReading& at);
std::optional<Verb> read_heal(const StepReading& at);
std::optional<Verb> read_release(const StepReading& at);
std::optional<Verb> read_degrade(const StepReading& at);
std::optional<Verb> read_leave(const StepReading& at);
std::optional<Verb> read_move(const StepReading& at);
std::optional<Verb> read_resize(const StepReading& at);
std::optional<Verb> read_skew(const StepReading& at);
std::optional<Verb> read_slow(const StepReading& at);
std::optional<Verb> read_churn(const StepReading& at);
std::optional<Verb> read_weather(const StepReading& at);
std::optional<Verb> read_set(const StepReading& at);
std::optional<Verb> read_do(const StepReading& at);

}  // namespace netsplit::verb_reading
