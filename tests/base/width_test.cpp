// The width of characters on a terminal, compared with utf8proc.

#include <utf8proc.h>

#include <array>
#include <string>

#include "sim/base/display.hpp"
#include "tests/support/catch.hpp"

namespace width_test {

TEST_CASE("a letter or a symbol takes two columns exactly if it does in utf8proc") {
  CHECK(netsplit::display_width("⚡ñ漢") == 5);
  std::string others;
  for (utf8proc_int32_t code = 0x20; code <= 0xffff; ++code) {
    const utf8proc_category_t category = utf8proc_category(code);
    const bool is_letter = category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO;
    const bool is_emoji = category == UTF8PROC_CATEGORY_SO && code >= 0x2680 && code <= 0x27bf;
    // Later versions of Unicode have widened the monograms and digrams.
    if ((!is_letter && !is_emoji) || (code >= 0x268a && code <= 0x268f)) continue;
    std::array<utf8proc_uint8_t, 4> bytes{};
    const utf8proc_ssize_t size = utf8proc_encode_char(code, bytes.data());
    const std::string text(bytes.begin(), bytes.begin() + size);
    if ((netsplit::display_width(text) == 2) != (utf8proc_charwidth(code) == 2)) others += text;
  }
  INFO(others);
  CHECK(others.empty());
}

}  // namespace width_test
