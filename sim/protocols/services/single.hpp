#pragma once
// The service of whoever runs something that must be there once: whether it runs on this node.

#include <string_view>

#include "sim/base/node_set.hpp"
#include "sim/base/text.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"
#include "sim/node/observe.hpp"

namespace netsplit {

/// Indication: the instance starts on this node, or stops.
struct InstanceChanged {
  static constexpr std::string_view name = "instance-changed";
  bool runs = false;
  static void fields(Fields<InstanceChanged>& f) {
    f("runs", &InstanceChanged::runs, {"it runs here now", "ahora se ejecuta aquí"});
  }
};

struct Single {
  static constexpr std::string_view name = "single";
  using Indications = List<InstanceChanged>;
  virtual ~Single() = default;
  virtual bool runs_here() const = 0;
  /// The nodes on which it may run; empty: all.
  virtual NodeSet role() const { return {}; }
  /// Called by the layer above with its role. The singleton uses that role if its own is not set.
  virtual void serve(const NodeSet&) {}
  static void observe(Observed<Single>& o) {
    o.flag("instance", [](const Single& s) { return s.runs_here(); },
           {"the instance runs on this node", "la instancia se ejecuta en este nodo"})
        .spanish("instancia");
  }
};

/// Indication: the instance must stop for a hand-over. This is Pekko's termination message.
struct StopWanted {
  static constexpr std::string_view name = "stop-wanted";
};
/// Request: the layer that has got StopWanted has finished.
struct ReadyToStop {
  static constexpr std::string_view name = "ready-to-stop";
};

/// Lets the layer above finish its work before the instance is handed over.
struct OrderlyStop {
  static constexpr std::string_view name = "orderly-stop";
  using Indications = List<StopWanted>;
  using Requests = List<ReadyToStop>;
  virtual ~OrderlyStop() = default;
  /// From now on, a hand-over waits for ReadyToStop.
  virtual void ask_before_stop() = 0;
};

}  // namespace netsplit
