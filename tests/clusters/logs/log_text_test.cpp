// A log gives the same lines in each encoding, wherever its blocks end and whatever has damaged one line.

#include "sim/clusters/logs/log_text.hpp"

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"

namespace log_text_test {

using namespace netsplit;

constexpr std::size_t kLines = 20;
constexpr std::string_view kLine = "año 😀 €\n";
constexpr std::u16string_view kUnits = u"año 😀 €\n";

enum class Saved : std::uint8_t { utf8, little_endian, big_endian };

std::string saved_units(std::u16string_view units, Saved how) {
  std::string bytes;
  for (const char16_t unit : units) {
    const char low = static_cast<char>(unit & 0xFFU), high = static_cast<char>(unit >> 8U);
    bytes += how == Saved::little_endian ? std::string{low, high} : std::string{high, low};
  }
  return bytes;
}

std::string saved_line(Saved how) {
  return how == Saved::utf8 ? std::string(kLine) : saved_units(kUnits, how);
}

std::string saved_log(Saved how) {
  std::string bytes = how == Saved::utf8 ? "\uFEFF" : saved_units(u"\uFEFF", how);
  for (std::size_t line = 0; line < kLines; ++line) bytes += saved_line(how);
  return bytes;
}

struct Read {
  std::size_t whole_lines = 0;
  std::uint32_t bad_line = 0;
};

Read read_in_blocks(std::string_view bytes, std::mt19937& random) {
  const auto take = [&](std::size_t most) {
    const std::string_view block = bytes.substr(0, most);
    bytes.remove_prefix(block.size());
    return block;
  };
  const logs::Blocks rest = [&] { return take(1 + random() % 30); };
  logs::LogText log(take(4 + random() % 30), rest);
  std::string text;
  for (std::string_view block = log.next(); !block.empty(); block = log.next()) text += block;
  Read read{.bad_line = log.bad_line()};
  for (std::string_view lines = text; !lines.empty();)
    if (take_line(lines) == kLine.substr(0, kLine.size() - 1)) ++read.whole_lines;
  return read;
}

TEST_CASE("a log keeps all other lines if one has a stray byte or lacks its last byte") {
  for (unsigned seed = 1; seed <= 300; ++seed) {
    INFO("seed " << seed);
    std::mt19937 random(seed);
    const auto how = static_cast<Saved>(seed % 3);
    std::string bytes = saved_log(how);
    const Read clean = read_in_blocks(bytes, random);
    CHECK(clean.whole_lines == kLines);
    CHECK(clean.bad_line == 0);
    const Read cut = read_in_blocks(std::string_view(bytes).substr(0, bytes.size() - 1), random);
    CHECK(cut.whole_lines + (cut.bad_line == kLines ? 1 : 0) == kLines);

    const std::size_t line = random() % kLines, size = saved_line(how).size();
    bytes.insert(bytes.size() - (kLines - line) * size + random() % (size - 2), 1, '\xF1');
    const Read stray = read_in_blocks(bytes, random);
    CHECK(stray.whole_lines == kLines - 1);
    CHECK(stray.bad_line == line + 1);
  }
}

TEST_CASE("lines in ASCII after lines in UTF-16 are reported, whatever their length") {
  for (const char* appended : {"even\r\n", "odd\r\n", "odd\r\nodd\r\n"}) {
    const std::string bytes = saved_log(Saved::little_endian) + appended;
    std::mt19937 random(bytes.size());
    CHECK(read_in_blocks(bytes, random).bad_line == kLines + 1);
    const auto text = decode_text(bytes);
    REQUIRE_FALSE(text);
    CHECK(text.error().line == kLines + 1);
  }
}

}  // namespace log_text_test
