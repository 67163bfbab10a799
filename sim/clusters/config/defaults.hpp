#pragma once
// The defaults of the parameters that model an operator's settings. They come from the registry, so a reader
// of settings cannot disagree with a protocol.

#include <string_view>

namespace netsplit::config {

/// Returns the default of "PROTOCOL.PARAMETER", or of "PROTOCOL.PARAMETER.ALTERNATIVE.FIELD". Its form is
/// "30s", "100ms", "1024B", "8", "true" or a word. Empty for an unknown or required parameter, and for one of
/// another type. The result lives as long as the program. O(log of the number of parameters).
std::string_view default_of(std::string_view parameter);

/// The same for a time, in seconds. 0 if the parameter has no such default.
double default_seconds(std::string_view parameter);
/// The same for a plain number.
double default_number(std::string_view parameter);

}  // namespace netsplit::config
