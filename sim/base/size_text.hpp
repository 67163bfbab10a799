#pragma once
// A number of bytes for people.

#include "sim/base/text.hpp"
#include "sim/base/units.hpp"

namespace netsplit {

/// To three digits, in decimal units: "1.25 MB".
UserText rounded_size(Bytes bytes);

}  // namespace netsplit
