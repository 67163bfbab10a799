// Passes the operations that handlers record to the judge and the observers.

#include "sim/base/operation_value.hpp"
#include "sim/run/calls.hpp"

namespace netsplit {

void Calls::apply_history(RunState& run, const Effect& e, NodeId node, LayerId layer) {
  ++run.counters.operations;
  const void* const carried = e.body == kNoBody ? nullptr : run.bodies.body(e.body);
  const OperationRecord operation{.id = e.about.operation(),
                                  .outcome = e.index,
                                  .operation = static_cast<std::uint8_t>(e.slot),
                                  .layer = layer,
                                  .node = node,
                                  .time = run.scheduler.now(),
                                  .key = e.a,
                                  .value = e.b,
                                  .event = run.current,
                                  .heard_sent = run.heard_sent,
                                  .carried = static_cast<const OperationValue*>(carried)};
  if (run.is_watched())
    run.tell({.kind = RecordKind::operation,
              .index = e.index,
              .layer = layer,
              .event = run.current,
              .node = node,
              .a = e.a,
              .b = e.b,
              .about = operation.id.value,
              .body = &operation});
  run.judge.on_operation(operation);
  if (e.body != kNoBody) run.bodies.release(e.body);
}

void Calls::apply_copies(RunState& run, const Effect& e, NodeId node, LayerId layer) {
  const Operation* const lost = run.judge.on_copies(e.about.operation(), static_cast<std::int32_t>(e.a));
  if (lost == nullptr) return;
  apply_history(run,
                {.kind = Effect::Kind::history,
                 .index = static_cast<std::uint8_t>(Outcome::discard),
                 .slot = lost->operation,
                 .a = lost->key,
                 .b = lost->argument,
                 .about = e.about},
                node, layer);
}

}  // namespace netsplit
