#pragma once
// Parts of C++20 that are missing in the C++ libraries of Debian's emscripten: libc++ 13 (Debian 12), 18
// (Debian 13).
#include <algorithm>
#include <bit>
#include <charconv>
#include <chrono>
#include <compare>
#include <cstdlib>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>
#if defined(_LIBCPP_VERSION) && _LIBCPP_VERSION < 14000
_LIBCPP_BEGIN_NAMESPACE_STD
template <class To, class From>
  requires(sizeof(To) == sizeof(From) && is_trivially_copyable_v<To> && is_trivially_copyable_v<From>)
constexpr To bit_cast(const From& from) noexcept {
  return __builtin_bit_cast(To, from);
}

inline strong_ordering operator<=>(const string& a, const string& b) noexcept { return a.compare(b) <=> 0; }
template <class T, class A>
auto operator<=>(const vector<T, A>& a, const vector<T, A>& b) -> decltype(a[0] <=> b[0]) {
  for (size_t i = 0; i < a.size() && i < b.size(); ++i)
    if (const auto order = a[i] <=> b[i]; order != 0) return order;
  return a.size() <=> b.size();
}
template <class A, class B>
constexpr auto operator<=>(const pair<A, B>& a, const pair<A, B>& b)
    -> common_comparison_category_t<decltype(a.first <=> b.first), decltype(a.second <=> b.second)> {
  if (const auto order = a.first <=> b.first; order != 0) return order;
  return a.second <=> b.second;
}
template <class T, class = enable_if_t<is_floating_point_v<T>>>
constexpr partial_ordering operator<=>(const optional<T>& a, const optional<T>& b) {
  if (a && b) return *a <=> *b;
  return a.has_value() <=> b.has_value();
}
namespace chrono {
template <class Rep, class Period>
constexpr auto operator<=>(const duration<Rep, Period>& a, const duration<Rep, Period>& b) {
  return a.count() <=> b.count();
}
template <class Clock, class Duration>
constexpr auto operator<=>(const time_point<Clock, Duration>& a, const time_point<Clock, Duration>& b) {
  return a.time_since_epoch() <=> b.time_since_epoch();
}
}  // namespace chrono

// The algorithms of std::ranges that pages use. tests/tidy/page_sources_test.cpp checks that none is missing.
namespace ranges {
template <class F, class P>
auto of_part(F& f, P& part) {
  return [&](auto&& item) -> bool { return static_cast<bool>(std::invoke(f, std::invoke(part, item))); };
}
template <class C, class P>
auto by_part(C& order, P& part) {
  return [&](const auto& a, const auto& b) { return order(std::invoke(part, a), std::invoke(part, b)); };
}
template <class R, class F, class P = identity>
auto any_of(R&& r, F f, P part = {}) {
  return std::any_of(std::begin(r), std::end(r), of_part(f, part));
}
template <class R, class F, class P = identity>
auto all_of(R&& r, F f, P part = {}) {
  return std::all_of(std::begin(r), std::end(r), of_part(f, part));
}
template <class R, class F, class P = identity>
auto none_of(R&& r, F f, P part = {}) {
  return std::none_of(std::begin(r), std::end(r), of_part(f, part));
}
template <class R, class F, class P = identity>
auto find_if(R&& r, F f, P part = {}) {
  return std::find_if(std::begin(r), std::end(r), of_part(f, part));
}
template <class R, class F, class P = identity>
auto find_if_not(R&& r, F f, P part = {}) {
  return std::find_if_not(std::begin(r), std::end(r), of_part(f, part));
}
template <class R, class F, class P = identity>
auto count_if(R&& r, F f, P part = {}) {
  return std::count_if(std::begin(r), std::end(r), of_part(f, part));
}
template <class R, class T, class P = identity>
auto find(R&& r, const T& value, P part = {}) {
  return ranges::find_if(r, [&](const auto& item) { return item == value; }, part);
}
template <class R, class T, class P = identity>
auto count(R&& r, const T& value, P part = {}) {
  return ranges::count_if(r, [&](const auto& item) { return item == value; }, part);
}
template <class R, class C = std::less<>, class P = identity>
auto sort(R&& r, C is_less = {}, P part = {}) {
  return std::sort(std::begin(r), std::end(r), by_part(is_less, part));
}
template <class R, class C = std::less<>, class P = identity>
auto stable_sort(R&& r, C is_less = {}, P part = {}) {
  return std::stable_sort(std::begin(r), std::end(r), by_part(is_less, part));
}
template <class R, class C = std::less<>, class P = identity>
auto is_sorted(R&& r, C is_less = {}, P part = {}) {
  return std::is_sorted(std::begin(r), std::end(r), by_part(is_less, part));
}
template <class R, class C = std::less<>, class P = identity>
auto min_element(R&& r, C is_less = {}, P part = {}) {
  return std::min_element(std::begin(r), std::end(r), by_part(is_less, part));
}
template <class R, class C = std::less<>, class P = identity>
auto max_element(R&& r, C is_less = {}, P part = {}) {
  return std::max_element(std::begin(r), std::end(r), by_part(is_less, part));
}
template <class R, class C = std::less<>, class P = identity>
auto minmax_element(R&& r, C is_less = {}, P part = {}) {
  return std::minmax_element(std::begin(r), std::end(r), by_part(is_less, part));
}
template <class R, class C = std::equal_to<>, class P = identity>
auto adjacent_find(R&& r, C is_equal = {}, P part = {}) {
  return std::adjacent_find(std::begin(r), std::end(r), by_part(is_equal, part));
}
template <class R, class C = std::less<>, class P = identity>
auto min(R&& r, C is_less = {}, P part = {}) {
  return *ranges::min_element(r, is_less, part);
}
template <class R, class C = std::less<>, class P = identity>
auto max(R&& r, C is_less = {}, P part = {}) {
  return *ranges::max_element(r, is_less, part);
}
template <class R, class T, class C = std::less<>, class P = identity>
auto lower_bound(R&& r, const T& value, C is_less = {}, P part = {}) {
  return std::partition_point(std::begin(r), std::end(r),
                              [&](const auto& item) { return is_less(std::invoke(part, item), value); });
}
template <class R, class T, class C = std::less<>, class P = identity>
auto upper_bound(R&& r, const T& value, C is_less = {}, P part = {}) {
  return std::partition_point(std::begin(r), std::end(r),
                              [&](const auto& item) { return !is_less(value, std::invoke(part, item)); });
}
template <class R, class... A>
void copy(R&& r, const A&... more) {
  std::copy(std::begin(r), std::end(r), more...);
}
template <class R, class... A>
void copy_if(R&& r, const A&... more) {
  std::copy_if(std::begin(r), std::end(r), more...);
}
template <class R, class... A>
void move(R&& r, const A&... more) {
  std::move(std::begin(r), std::end(r), more...);
}
template <class R, class... A>
void replace(R&& r, const A&... more) {
  std::replace(std::begin(r), std::end(r), more...);
}
template <class R, class... A>
void replace_if(R&& r, const A&... more) {
  std::replace_if(std::begin(r), std::end(r), more...);
}
template <class R, class... A>
void reverse(R&& r, const A&... more) {
  std::reverse(std::begin(r), std::end(r), more...);
}
template <class R, class S, class... A>
auto equal(R&& r, S&& other, const A&... more) {
  return std::equal(std::begin(r), std::end(r), std::begin(other), std::end(other), more...);
}
template <class R, class S, class... A>
auto includes(R&& r, S&& other, const A&... more) {
  return std::includes(std::begin(r), std::end(r), std::begin(other), std::end(other), more...);
}
template <class R, class S, class... A>
auto find_first_of(R&& r, S&& other, const A&... more) {
  return std::find_first_of(std::begin(r), std::end(r), std::begin(other), std::end(other), more...);
}
}  // namespace ranges
_LIBCPP_END_NAMESPACE_STD
#endif

// libc++ has from_chars() for double since version 20: https://github.com/llvm/llvm-project/issues/99940
#if defined(_LIBCPP_VERSION) && _LIBCPP_VERSION < 200000
_LIBCPP_BEGIN_NAMESPACE_STD
/// Gives the nearest double, as musl's strtod() does. Unlike strtod() it takes only the decimal form.
inline from_chars_result from_chars(const char* first, const char* last, double& value) {
  const char* at = first;
  if (at != last && *at == '-') ++at;
  const auto digits = [&] {
    const char* begin = at;
    while (at != last && *at >= '0' && *at <= '9') ++at;
    return at - begin;
  };
  auto count = digits();
  if (at != last && *at == '.') {
    ++at;
    count += digits();
  }
  if (count == 0) return {first, errc::invalid_argument};  // No caller takes "inf" or "nan".
  const bool is_zero =
      string_view(first, static_cast<size_t>(at - first)).find_first_of("123456789") == string_view::npos;
  if (at != last && (*at == 'e' || *at == 'E')) {
    const char* mantissa = at++;
    if (at != last && (*at == '+' || *at == '-')) ++at;
    if (digits() == 0) at = mantissa;
  }
  const double parsed = strtod(string(first, at).c_str(), nullptr);
  constexpr double kMost = numeric_limits<double>::max();
  if (parsed > kMost || parsed < -kMost || (parsed == 0 && !is_zero)) return {at, errc::result_out_of_range};
  value = parsed;
  return {at, errc{}};
}
_LIBCPP_END_NAMESPACE_STD
#endif
