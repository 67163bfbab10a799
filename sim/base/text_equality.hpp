#pragma once
// Whether two texts read the same. It decides whether a line is shown again, and never what a model does.

#include "sim/base/text.hpp"

namespace netsplit {

inline bool operator==(const UserText& a, const UserText& b) { return a.en == b.en && a.es == b.es; }

}  // namespace netsplit
