#pragma once
// Paces the requests of a client.

#include "sim/base/law.hpp"
#include "sim/base/time.hpp"
#include "sim/base/units.hpp"

namespace netsplit {

enum class Pauses : bool { exponential, equal };

/// Arms `timer` for the next request at this rate. Exponential pauses make a Poisson process, and draw one
/// random number. Does nothing at a rate of 0.
template <class Ctx, class Timer>
void arm_arrival(Ctx& ctx, Timer timer, Rate rate, Pauses pauses = Pauses::exponential) {
  const Duration mean = rate.mean_interval;
  if (mean == Duration::max()) return;
  if (pauses == Pauses::equal) return ctx.arm(timer, mean);
  ctx.arm(timer, draw(Exponential{mean, Duration{0}}, ctx.random().unit()));
}

}  // namespace netsplit
