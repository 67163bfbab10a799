#include "tests/support/layers.hpp"

#include <algorithm>

#include "tests/support/sources.hpp"

namespace netsplit::tests {
namespace {

constexpr std::string_view kSim = "sim/";

std::string_view without_sim(std::string_view path) {
  return path.starts_with(kSim) ? path.substr(kSim.size()) : path;
}

/// The words between backquotes in a cell of a table.
std::vector<std::string> codes_in(std::string_view cell) {
  std::vector<std::string> codes;
  for (std::size_t open = cell.find('`'); open != std::string_view::npos; open = cell.find('`', open)) {
    const std::size_t close = cell.find('`', open + 1);
    if (close == std::string_view::npos) break;
    codes.emplace_back(cell.substr(open + 1, close - open - 1));
    open = close + 1;
  }
  return codes;
}

std::vector<Layer> read_layers() {
  const auto pages = files_in({"docs/developing/architecture.md"}, {".md"});
  std::vector<Layer> rows;
  bool in_table = false;
  for (const std::string_view line : lines_of(pages.at(0).text)) {
    if (line.starts_with("| folder | holds | may include")) in_table = true;
    if (in_table && !line.starts_with("|")) break;
    if (!in_table || !line.starts_with("| `")) continue;
    const std::size_t last = line.rfind('|', line.size() - 2), middle = line.find('|', 1);
    rows.push_back({std::string(without_sim(codes_in(line).at(0))),
                    std::string(line.substr(middle + 2, last - middle - 3)), codes_in(line.substr(last))});
  }
  return rows;
}

}  // namespace

bool Layer::may_include(std::string_view path) const {
  path = without_sim(path);
  const Layer* const owner = layer_with(path);
  return std::any_of(lower.begin(), lower.end(), [&](const std::string& allowed) {
    if (layer_with(allowed) != owner) return false;
    return path == allowed || (path.starts_with(allowed) && path[allowed.size()] == '/');
  });
}

const std::vector<Layer>& layers() {
  static const std::vector<Layer> rows = read_layers();
  return rows;
}

const Layer* layer_with(std::string_view path) {
  path = without_sim(path);
  while (find_layer(path) == nullptr && path.find('/') != std::string_view::npos)
    path = path.substr(0, path.rfind('/'));
  return find_layer(path);
}

const Layer* find_layer(std::string_view name) {
  const auto found =
      std::find_if(layers().begin(), layers().end(), [&](const Layer& l) { return l.name == name; });
  return found == layers().end() ? nullptr : &*found;
}

}  // namespace netsplit::tests
