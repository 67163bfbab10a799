#pragma once
// What tells of a retry storm at who retries: when retries outnumber first requests, and when they are few
// again.

#include <cstdint>
#include <string_view>

#include "sim/base/because.hpp"
#include "sim/base/say.hpp"
#include "sim/node/fields.hpp"
#include "sim/protocols/resilience/lately.hpp"
#include "sim/protocols/resilience/retry_budget.hpp"

namespace netsplit::serving {

/// Mark: of the last 64 requests that a node sent, 40 were retries.
struct RetryStorm {
  static constexpr std::string_view name = "retry-storm";
  static constexpr std::string_view spanish = "reintentos";
  static constexpr std::string_view comes_of = "too-late";
  static constexpr std::string_view withholds = "not target.queue";
  static constexpr std::string_view settings = "retry-budget";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} sends more retries than first requests",
                             "{node} envía más reintentos que peticiones nuevas"};
  static constexpr Text because{"{target} does not answer in time", "{target} no responde a tiempo"};
  NodeId target;
  static void fields(Fields<RetryStorm>& f) {
    f("target", &RetryStorm::target,
      {"the target of the last failed request", "el destino de la última petición fallida"});
  }
};

/// Mark: of the last 64 requests at most 8 were retries.
struct RetriesFade {
  static constexpr std::string_view name = "retries-fade";
  static constexpr std::string_view spanish = "menos reintentos";
  static constexpr std::string_view ends = "retry-storm";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} sends few retries again", "{node} vuelve a enviar pocos reintentos"};
  static constexpr Text because{"meanwhile there were {retries} retries",
                                "entretanto hubo {retries} reintentos"};
  std::uint64_t retries = 0;
  static void fields(Fields<RetriesFade>& f) {
    f("retries", &RetriesFade::retries,
      {"retries since they outnumbered first requests",
       "reintentos desde que superaron a las peticiones nuevas"});
  }
};

/// Mark: a node retries requests that were retries already: each layer multiplies those of the one before.
struct StackedRetries {
  static constexpr std::string_view name = "stacked-retries";
  static constexpr std::string_view spanish = "reintentos dobles";
  static constexpr std::string_view settings = "retries, retry-budget";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} retries requests that {client} retries too",
                             "{node} reintenta peticiones que {client} también reintenta"};
  NodeId client;
  static void fields(Fields<StackedRetries>& f) {
    f("client", &StackedRetries::client,
      {"the client that also retries them", "el cliente que también las reintenta"});
  }
};

/// Mark: the budget forbids a retry, after 64 new requests without such a case.
struct BudgetSpent {
  static constexpr std::string_view name = "retry-budget-spent";
  static constexpr std::string_view spanish = "sin presupuesto";
  static constexpr std::string_view withholds = "node.retried";
  static constexpr std::string_view settings = "retry-budget.reserve";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not retry a failed request",
                             "{node} no reintenta una petición fallida"};
  static constexpr Text because{"{nodes:its retry budget is|their retry budgets are} used up",
                                "{nodes:ha|han} agotado su presupuesto de reintentos"};
};

/// Why a request did not go well, as far as who sent it knows.
struct Failure {
  NodeId target = kNobody;
  LocalTime sent{};
  /// The last thing that came from the target since then, if any did.
  EventId heard = kNoEvent;
  bool is_error = false;
};

/// Marks what came of a failure, with the reason that is known.
template <class Ctx, class M>
void tell(Ctx& ctx, const M& mark, const Failure& failure) {
  constexpr Text kErrors{"requests are refused or end in an error",
                         "las peticiones se rechazan o acaban en error"};
  constexpr Text kTooLate{"answers come too late", "las respuestas llegan tarde"};
  if (failure.heard != kNoEvent)
    return ctx.mark(mark, {.says = say(failure.is_error ? kErrors : kTooLate), .causes = {failure.heard}});
  ctx.missing(failure.target, failure.sent);
  // A dead process sends no message, but its host refuses the connection.
  if (failure.is_error) ctx.mark(mark, {.says = say(kErrors)});
  else ctx.mark(mark);
}

/// Tells when retries outnumber first requests. A value. `Storm` and `Fade` have the fields of RetryStorm and
/// RetriesFade.
template <class Storm, class Fade>
class BasicRetryWatch {
 public:
  /// A request is sent. `last`: why it, or an earlier one, is a retry.
  template <class Ctx>
  void send(Ctx& ctx, bool again, const Failure& last) {
    using Turn = resilience::Lately::Turn;
    if (again) ++retries_;
    const Turn turn = storm_.add(again);
    if (turn == Turn::begins) {
      begun_ = ctx.cause();
      tell(ctx, Storm{last.target}, last);
    }
    if (turn == Turn::ends) ctx.mark(Fade{retries_});
    if (!storm_.holds()) retries_ = 0;
  }

  /// Where the retry storm began that goes on now; kNoEvent if there is none.
  EventId storm() const { return storm_.holds() ? begun_ : kNoEvent; }

 private:
  resilience::Lately storm_{40, 8};
  EventId begun_ = kNoEvent;
  std::uint64_t retries_ = 0;
};
using RetryWatch = BasicRetryWatch<RetryStorm, RetriesFade>;

/// A retry budget that marks when it begins to forbid retries. A value.
class MarkedBudget {
 public:
  /// Call it for each new request.
  void earn(const resilience::BudgetSettings& settings, LocalTime now) {
    budget_.earn(settings, now);
    refusals_.add(false);
  }
  /// Takes a retry. Returns false if none is left.
  template <class Ctx>
  bool spend(Ctx& ctx, const resilience::BudgetSettings& settings) {
    if (budget_.spend(settings, ctx.now())) return true;
    if (refusals_.add(true) == resilience::Lately::Turn::begins) ctx.mark(BudgetSpent{});
    return false;
  }

 private:
  resilience::RetryBudget budget_;
  resilience::Lately refusals_{1, 0};
};

}  // namespace netsplit::serving
