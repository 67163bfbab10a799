#pragma once
// Translates between the keys of an application.conf and the parameters that model them.

#include <optional>
#include <string>
#include <string_view>

namespace netsplit {

/// Turns "pekko.cluster.failure-detector.threshold=12" into "phi-accrual.threshold=12", and the same for
/// "akka.". Returns any other setting as it is.
std::string with_parameter_name(std::string_view setting);

/// Returns the key below `pekko.cluster` for "PROTOCOL.PARAMETER", or nothing if Pekko has no such key.
std::optional<std::string> cluster_key_of(std::string_view parameter);

}  // namespace netsplit
