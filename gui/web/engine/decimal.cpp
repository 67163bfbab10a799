// Reads a double, which std::from_chars() of emscripten's libc++ 19 cannot:
// https://github.com/llvm/llvm-project/issues/99940

#include <cmath>
#include <cstdlib>
#include <string>
#include <string_view>

#include "sim/base/parse_number.hpp"

namespace netsplit {

// musl's strtod() gives the nearest double too. It also takes other forms, so it gets only the decimal part.
std::from_chars_result decimal_from_chars(const char* first, const char* last, double& value) {
  const char* at = first;
  if (at != last && *at == '-') ++at;
  const auto digits = [&] {
    const char* const begin = at;
    while (at != last && *at >= '0' && *at <= '9') ++at;
    return at - begin;
  };
  auto count = digits();
  if (at != last && *at == '.') {
    ++at;
    count += digits();
  }
  if (count == 0) return {first, std::errc::invalid_argument};  // No caller takes "inf" or "nan".
  const bool is_zero = std::string_view(first, at).find_first_of("123456789") == std::string_view::npos;
  if (at != last && (*at == 'e' || *at == 'E')) {
    const char* const mantissa = at++;
    if (at != last && (*at == '+' || *at == '-')) ++at;
    if (digits() == 0) at = mantissa;
  }
  const double parsed = std::strtod(std::string(first, at).c_str(), nullptr);
  if (std::isinf(parsed) || (parsed == 0 && !is_zero)) return {at, std::errc::result_out_of_range};
  value = parsed;
  return {at, std::errc{}};
}

}  // namespace netsplit
