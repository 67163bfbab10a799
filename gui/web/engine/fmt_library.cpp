// The compiled part of fmt. Debian has no build of it for WebAssembly, and with FMT_HEADER_ONLY every unit
// would compile it again.

#include <fmt/format-inl.h>

// fmt/format.h only declares these templates.
namespace fmt::detail {
template char decimal_point_impl<char>(locale_ref);
template thousands_sep_result<char> thousands_sep_impl<char>(locale_ref);
template dragonbox::decimal_fp<double> dragonbox::to_decimal<double>(double) noexcept;
template dragonbox::decimal_fp<float> dragonbox::to_decimal<float>(float) noexcept;
#if FMT_VERSION >= 100000 && FMT_VERSION < 110000
template void vformat_to<char>(buffer<char>&, string_view, format_args, locale_ref);
#endif
}  // namespace fmt::detail
