#include "sim/base/size_text.hpp"

#include <iterator>

#include "sim/base/display.hpp"

namespace netsplit {

UserText rounded_size(Bytes bytes) {
  constexpr const char* kUnits[] = {" B", " kB", " MB", " GB", " TB"};
  auto size = static_cast<double>(bytes.count);
  std::size_t unit = 0;
  for (; size >= 1000 && unit + 1 < std::size(kUnits); ++unit) size /= 1000;
  return {number_text(size, 3, Language::english) + kUnits[unit],
          number_text(size, 3, Language::spanish) + kUnits[unit]};
}

}  // namespace netsplit
