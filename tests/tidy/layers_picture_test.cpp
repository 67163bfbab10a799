// docs/images/architecture.svg is drawn from the table of layers beside it.

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/layers.hpp"
#include "tests/support/sources.hpp"

namespace {

using namespace netsplit::tests;

constexpr int kWidth = 860, kMargin = 20, kGap = 12, kBox = 52;

/// How many layers lie below it, one upon the other.
std::size_t floor_of(const Layer& layer) {
  std::size_t floor = 0;
  for (const std::string& lower : layer.lower)
    if (const Layer* below = layer_with(lower); below != nullptr)
      floor = std::max(floor, floor_of(*below) + 1);
  return floor;
}

/// Picks from "links and their transmitters, topologies, …" as many as a box of that width has room for.
std::string_view first_of(std::string_view holds, int width) {
  const auto most = static_cast<std::size_t>(width / 6);
  std::size_t end = holds.find_first_of(",:;(");
  while (end < most && holds.size() > most) {
    const std::size_t next = holds.find_first_of(",:;(", end + 1);
    if (std::min(next, holds.size()) > most) break;
    end = next;
  }
  std::string_view first = holds.substr(0, holds.size() > most ? end : holds.size());
  if (first.ends_with(' ')) first.remove_suffix(1);
  return first;
}

std::string_view colour_of(const Layer& layer) {
  const std::vector<std::string_view> authors = {"base", "node", "protocols"};
  return std::find(authors.begin(), authors.end(), layer.name) != authors.end() ? "#fef3c7" : "#dbeafe";
}

std::string draw(const std::vector<Layer>& table) {
  std::map<std::size_t, std::vector<const Layer*>, std::greater<>> floors;
  for (const Layer& layer : table) floors[floor_of(layer)].push_back(&layer);
  std::string boxes;
  int y = kMargin;
  for (const auto& [floor, layers] : floors) {
    const int count = static_cast<int>(layers.size());
    const int width = (kWidth - 2 * kMargin - (count - 1) * kGap) / count;
    for (int i = 0; i < count; ++i) {
      const Layer& layer = *layers[static_cast<std::size_t>(i)];
      const int x = kMargin + i * (width + kGap), middle = x + width / 2;
      boxes += fmt::format(
          "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"6\" fill=\"{}\" stroke=\"#64748b\"/>\n"
          "<text x=\"{}\" y=\"{}\" font-size=\"16\">{}</text>\n<text x=\"{}\" y=\"{}\" font-size=\"12\">{}</text>\n",
          x, y, width, kBox, colour_of(layer), middle, y + 22, layer.name, middle, y + 40,
          first_of(layer.holds, width));
    }
    y += kBox + kGap;
  }
  return fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0} {1}\" font-family=\"sans-serif\" "
      "text-anchor=\"middle\" fill=\"#0f172a\">\n<title>The layers of netsplit</title>\n"
      "<rect width=\"{0}\" height=\"{1}\" fill=\"#ffffff\"/>\n{2}"
      "<text x=\"{3}\" y=\"{4}\" font-size=\"13\">A layer includes some of what lies below it, and nothing beside or "
      "above it. Yellow: what the author of a protocol sees.</text>\n</svg>\n",
      kWidth, y + 24, boxes, kWidth / 2, y + 8);
}

}  // namespace

TEST_CASE("the picture of the layers is that of their table") {
  const std::string drawn = draw(layers());
  const auto pictures = files_in({"docs/images/architecture.svg"}, {".svg"});
  REQUIRE(pictures.size() == 1);
  const auto path = std::filesystem::temp_directory_path() / "netsplit-architecture.svg";
  if (pictures[0].text != drawn) std::ofstream(path) << drawn;
  INFO("drawn anew in " << path << "; copy it to docs/images/architecture.svg");
  CHECK(pictures[0].text == drawn);
}
