#include "sim/node/effects.hpp"

namespace netsplit {

causes::Note& Effects::note(causes::Note::Kind kind, std::size_t index, std::uint64_t job,
                            const causes::Which& which) {
  add({.kind = Effect::Kind::note, .a = static_cast<std::int64_t>(notes_.size())});
  notes_.push_back({.kind = kind, .index = static_cast<std::uint8_t>(index), .which = which, .job = job});
  return notes_.back();
}

causes::Note Effects::take_note(const Effect& effect) {
  const auto position = static_cast<std::size_t>(effect.a);
  const causes::Note taken = notes_[position];
  if (position + 1 == notes_.size()) notes_.clear();
  return taken;
}

}  // namespace netsplit
