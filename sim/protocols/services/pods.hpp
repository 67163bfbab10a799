#pragma once
// The ports of pods, and the service by which a container's work is measured. Terms as in the Kubernetes
// documentation, "Pod Lifecycle".

#include <cstdint>
#include <string_view>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::pods {

enum class State : std::uint8_t {
  off,       ///< no pod runs on this node
  starting,  ///< ordered, and not ready yet
  ready,     ///< gets requests
  unready,   ///< runs, and gets no requests, because its readiness probe fails
  ending,    ///< gets no new requests, and finishes those that it has
};
inline constexpr std::string_view kStates[] = {"off", "starting", "ready", "unready", "ending"};
inline constexpr Text kStatesSaid[] = {{"off", "apagado"},
                                       {"starting", "arrancando"},
                                       {"ready", "listo"},
                                       {"unready", "no listo"},
                                       {"ending", "terminando"}};

/// Run a pod on your node.
struct Create {
  static constexpr std::string_view name = "create-pod";
  static constexpr std::string_view spanish = "una orden de crear un pod|órdenes de crear pods";
  /// It has run since before the simulation begins: it needs no time to start.
  bool runs_already = false;
};

/// End the pod on your node.
struct Delete {
  static constexpr std::string_view name = "delete-pod";
  static constexpr std::string_view spanish = "una orden de terminar un pod|órdenes de terminar pods";
};

/// How much processor time has your container used?
struct AskUse {
  static constexpr std::string_view name = "ask-use";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una pregunta por el uso|preguntas por el uso";
};

struct Port {
  static constexpr std::string_view name = "pod";
  using Messages = List<Create, Delete, AskUse>;
};

/// The state of the sender's pod: when it changes, and again from time to time.
struct PodIs {
  static constexpr std::string_view name = "pod-is";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un aviso de estado de un pod|avisos de estado de pods";
  State state = State::off;
  static void fields(Fields<PodIs>& f) {
    f.word("state", &PodIs::state, kStates, {"its state", "su estado"}).said(kStatesSaid);
  }
};

/// Served by protocols that must know which pods are ready.
struct Watch {
  static constexpr std::string_view name = "pod-watch";
  using Messages = List<PodIs>;
};

/// Counters of a container since it became ready. Two of them make a metric.
struct UseIs {
  static constexpr std::string_view name = "use-is";
  static constexpr std::string_view spanish = "un dato de uso|datos de uso";
  static constexpr std::string_view answers = "ask-use";
  /// Processor time that it has used, and could have used.
  Duration used{0}, available{0};
  /// Requests that it has now.
  std::uint32_t requests = 0;
  /// Requests in its queue while a worker is off the processor. Only a mark reads it.
  std::uint32_t stalled = 0;
  static void fields(Fields<UseIs>& f) {
    f("used", &UseIs::used, {"processor time used", "tiempo de procesador usado"});
    f("available", &UseIs::available, {"processor time available", "tiempo de procesador disponible"});
    f("requests", &UseIs::requests, {"requests in progress", "peticiones en curso"});
  }
};

struct Metrics {
  static constexpr std::string_view name = "pod-metrics";
  using Messages = List<UseIs>;
};

}  // namespace netsplit::pods

namespace netsplit {

/// What a container does at the moment.
struct ContainerWork {
  /// Workers that use a processor, of how many.
  std::uint32_t working = 0, workers = 1;
  /// Requests that it has, waiting or in service.
  std::uint32_t requests = 0;
  /// Requests that wait for a worker.
  std::uint32_t waiting = 0;
};

/// Indication: are you well?
struct Probe {
  static constexpr std::string_view name = "probe";
  std::uint64_t number = 0;
  /// From serving::operation_code(). 0: the probe runs no operation. Only `service` reads it.
  std::uint32_t operation = 0;
};

/// Request: the answer to the probe of that number.
struct ProbeAnswer {
  static constexpr std::string_view name = "probe-answer";
  std::uint64_t number = 0;
  bool is_well = false;
};

/// Provided by the pod around a container. Who works in the container says what it does, and answers probes.
struct Container {
  static constexpr std::string_view name = "container";
  using Indications = List<Probe>;
  using Requests = List<ProbeAnswer>;

  virtual ~Container() = default;
  /// Call it whenever the work changes. `now` is Context::running_time().
  virtual void work_is(LocalTime now, const ContainerWork& work) = 0;
};

}  // namespace netsplit
