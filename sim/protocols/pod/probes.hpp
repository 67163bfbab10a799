#pragma once
// The probes of Kubernetes: the kubelet asks a container again and again whether it is well. Names and
// defaults: Kubernetes documentation, "Configure Liveness, Readiness and Startup Probes".

#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/base/label.hpp"
#include "sim/base/time.hpp"
#include "sim/node/fields.hpp"

namespace netsplit {

struct NoProbe {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"no probe", "sin comprobación"};
};

/// A request of its own that goes the way of all others: it waits in line and takes a worker.
struct HttpGetProbe {
  static constexpr std::string_view name = "http-get";
  static constexpr Text help{"a separate request, which waits in the queue like any other",
                             "una petición aparte, que espera en la cola como las demás"};
  Duration initial_delay{0};
  Duration period = std::chrono::seconds{10};
  Duration timeout = std::chrono::seconds{1};
  std::uint32_t success_threshold = 1;
  std::uint32_t failure_threshold = 3;
  /// If set, a service runs this operation for each probe.
  Label operation{};
  static void fields(Fields<HttpGetProbe>& f);
};

using ProbeSettings = std::variant<NoProbe, HttpGetProbe>;

/// What the answers to one kind of probe amount to.
class ProbeResult {
 public:
  explicit ProbeResult(bool is_well) : is_well_(is_well) {}
  bool is_well() const { return is_well_; }
  /// True if the opinion changes: after so many answers in a row that contradict it.
  bool add(bool went_well, const HttpGetProbe& settings) {
    contrary_ = went_well == is_well_ ? 0 : contrary_ + 1;
    if (contrary_ == 0 || contrary_ < (went_well ? settings.success_threshold : settings.failure_threshold))
      return false;
    is_well_ = went_well;
    contrary_ = 0;
    return true;
  }

 private:
  bool is_well_;
  std::uint32_t contrary_ = 0;
};

}  // namespace netsplit
