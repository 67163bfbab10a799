// What a server tells of itself, at the edges: when it begins to fail or to serve in vain, and when that
// ends.

#include <bit>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/server/server.hpp"

namespace netsplit {
namespace {

using LatelyTurn = resilience::Lately::Turn;

constexpr Text kSetToErr{"it is configured to fail", "está configurado para fallar"};
constexpr Text kDependencyFails{"the dependency fails or answers too late",
                                "la dependencia falla o responde tarde"};
constexpr Text kSlowed{"the work takes longer than usual, and clients wait only {0}",
                       "el trabajo tarda más de lo normal, y los clientes solo esperan {0}"};
constexpr Text kTrialRejected{"trial call {0} was refused or got an error",
                              "la llamada de prueba {0} fue rechazada o recibió un error"};
constexpr Text kUpkeep{
    "{1} requests arrived while it served {0} at its normal speed; {2} of them were retries",
    "llegaron {1} peticiones mientras atendía {0} a su ritmo normal; {2} de ellas eran reintentos"};

}  // namespace

void Server::tell_of_failures(Ctx& ctx, const Worker& done, bool failed) {
  const LatelyTurn turn = failing_.add(failed);
  if (turn == LatelyTurn::ends) ctx.mark(Mended{failed_ - failed_before_});
  if (turn == LatelyTurn::begins) {
    if (done.errs && set_to_err_in_ != kNoEvent) {
      ctx.mark(Failing{}, {.says = say(kSetToErr), .causes = {set_to_err_in_}});
    } else if (silent_ == kNobody) {
      ctx.mark(Failing{}, {.says = say(kDependencyFails), .causes = {dependency_failed_}});
    } else {
      ctx.missing(silent_, silent_since_);
      ctx.mark(Failing{});
    }
  }
  if (!failing_.holds() && !failed) failed_before_ = failed_;
}

void Server::note_failed_trial(Ctx& ctx, const Worker& worker, bool was_answered) {
  if (!std::has_single_bit(++failed_trials_)) return;
  const DependencyStillSkipped mark{failed_trials_, ctx.config().dependency_timeout};
  if (was_answered)
    return ctx.mark(mark, {.says = say(kTrialRejected, failed_trials_), .causes = {ctx.cause()}});
  ctx.missing(worker.dependency, worker.asked_at);
  ctx.mark(mark);
}

void Server::tell_of_wait(Ctx& ctx, const Job& job, bool slowed) {
  if (slowed) retry_load_.note_slow_work();
  if (job.patience == Duration{0}) return;
  const Duration waited = ctx.now() - job.arrived;
  const bool in_vain = waited > job.patience;
  if (in_vain) ++wasted_;
  const LatelyTurn turn = late_.add(in_vain);
  if (turn == LatelyTurn::ends) {
    ctx.mark(InTime{std::exchange(wasted_, 0)});
    metastable_ = false;
  }
  if (turn != LatelyTurn::begins) return;
  const TooLate late{waited, job.patience, static_cast<std::uint32_t>(waiting_.size())};
  if (!slowed) return ctx.mark(late, {.says = {}, .causes = {job.came_in}});
  ctx.mark(late, {.says = say(kSlowed, duration_text(job.patience)), .causes = {ctx.cause()}});
}

void Server::tell_of_retries(Ctx& ctx) {
  const auto round = retry_load_.note_served(late_.holds());
  if (!round || std::exchange(metastable_, true)) return;
  ctx.mark(Metastable{round->served, round->came, round->retries},
           {.says = say(kUpkeep, round->served, round->came, round->retries), .causes = {last_retry_}});
}

}  // namespace netsplit
