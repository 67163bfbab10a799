#include "sim/protocols/raft/safety.hpp"

namespace netsplit::raft {

void Evidence::note(const Server& server) {
  const Persistent& state = server.persistent();
  if (state.commit > committed.index) {
    committed = {state.commit, state.log.at(state.commit).digest};
    committed_in = state.term;
  }
  if (!server.is_leader()) return;
  if (terms_led.empty() || terms_led.back() != state.term) insert(terms_led, state.term);
  else if (led.is_missing_in(state.log)) has_rewritten_as_leader = true;
  led = {state.log.last().index, state.log.at(state.log.last().index).digest};
}

bool led_the_same_term(const Evidence& a, const Evidence& b) {
  if (a.terms_led.empty() || b.terms_led.empty()) return false;
  return contains(a.terms_led, b.terms_led.back()) || contains(b.terms_led, a.terms_led.back());
}

bool differ_before_common_entry(const Log& a, const Log& b) {
  Index index = std::min(a.last().index, b.last().index);
  while (a.covers(index) && b.covers(index)) {
    const Entry &of_a = a.at(index), &of_b = b.at(index);
    if (of_a.term == of_b.term) return of_a.digest != of_b.digest;
    const Position bound{std::min(of_a.term, of_b.term), index - 1};
    index = std::min(a.last_within(bound).index, b.last_within(bound).index);
  }
  return false;
}

bool leads_without(const Server& leader, const Evidence& other) {
  return leader.is_leader() && leader.persistent().term > other.committed_in &&
         other.committed.is_missing_in(leader.log());
}

bool committed_otherwise(const Server& server, const Evidence& other) {
  const auto contradicts = [&](const Prefix& prefix) {
    return server.persistent().commit >= prefix.index && prefix.is_missing_in(server.log());
  };
  return contradicts(other.committed) || (other.dropped.index != 0 && contradicts(other.dropped));
}

}  // namespace netsplit::raft
