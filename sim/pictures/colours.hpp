#pragma once
// The colours of the window and the pages, for light and dark. Text has a contrast of at least 5:1.

#include <cstdint>
#include <string_view>

namespace netsplit {

/// `harm` is for faults and losses, `wait` for what needs attention, and the sides for the parts of a split.
/// A soft tone is a ground for text in its strong tone. `none` draws nothing.
enum class Paint : std::uint8_t {
  canvas,
  surface,
  sunken,
  border,
  line,
  text,
  dim,
  accent,
  accent_soft,
  harm,
  harm_soft,
  wait,
  wait_soft,
  side1,
  side1_soft,
  side2,
  side2_soft,
  side3,
  side3_soft,
  wait_fill,
  none
};

struct PaintColours {
  /// Pages have the CSS variable "--paint-NAME".
  std::string_view name;
  /// 0xRRGGBB.
  std::uint32_t light = 0, dark = 0;
};

/// By Paint.
inline constexpr PaintColours kPaints[] = {
    {"canvas", 0xf4f6fa, 0x0f141d},      {"surface", 0xffffff, 0x1a2130},
    {"sunken", 0xeaeef5, 0x252e40},      {"border", 0xd8dee9, 0x344056},
    {"line", 0x7c889d, 0x7a88a1},        {"text", 0x151c2c, 0xedf1f8},
    {"dim", 0x566176, 0xa5b1c6},         {"accent", 0x2653d9, 0x8caeff},
    {"accent-soft", 0xe6edfe, 0x202f54}, {"harm", 0xbf2a24, 0xff9289},
    {"harm-soft", 0xfdecea, 0x3c2024},   {"wait", 0x7a5200, 0xf4cd70},
    {"wait-soft", 0xfce9b6, 0x403416},   {"side1", 0x7040be, 0xc5a8fa},
    {"side1-soft", 0xeee8fa, 0x292243},  {"side2", 0x096e69, 0x68d6cb},
    {"side2-soft", 0xdff1ef, 0x133335},  {"side3", 0x1b5e98, 0x86c3f5},
    {"side3-soft", 0xdfecf8, 0x162d44},  {"wait-fill", 0xd9930d, 0xd9930d},
};

}  // namespace netsplit
