// A browser cannot fork, so Workers runs its tasks one after the other.

#include "sim/run/process/workers.hpp"

namespace netsplit {

struct Workers::Board {
  std::uint64_t end = 0;
};
struct Workers::Child {};

Workers::Workers(std::uint64_t first, std::uint64_t end, unsigned /*jobs*/, Work work)
    : work_(std::move(work)), board_(new Board{end}), through_(first) {}
Workers::~Workers() { delete board_; }

bool Workers::collect(std::vector<Done>& done) {
  if (!is_wanted(next())) return false;
  done.push_back({next(), work_(next(), *this), {}});
  through_.add(next());
  return true;
}

void Workers::stop_at(std::uint64_t number) { board_->end = std::min(board_->end, number); }
bool Workers::is_wanted(std::uint64_t number) const { return number < board_->end; }
std::uint64_t Workers::next() const { return through_.next(); }

std::optional<Workers::Done> apart(const std::function<std::string()>& work, const std::function<bool()>&) {
  return Workers::Done{0, work(), {}};
}

// No task here ends with a mishap, because a crash ends the whole worker.
bool is_of_machine(Mishap::Kind) { std::abort(); }
RunFailure failure_of(const Mishap&) { std::abort(); }

}  // namespace netsplit
