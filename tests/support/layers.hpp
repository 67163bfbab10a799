#pragma once
// The table of layers in docs/developing/architecture.md, as the tests read it.

#include <string>
#include <string_view>
#include <vector>

namespace netsplit::tests {

/// A row: `sim/net`, what it holds, and what it may include besides itself.
struct Layer {
  std::string name;                ///< The folder without sim/: "net", "gui".
  std::string holds;               ///< "links and their transmitters, topologies, …"
  std::vector<std::string> lower;  ///< Folders ("base") and single headers ("node/registry.hpp") below sim/.

  /// Whether its files may have #include "`path`", which belongs to another layer.
  bool may_include(std::string_view path) const;
};

/// The rows in the page's order, from the ground up. Read once.
const std::vector<Layer>& layers();
/// Null: the table has no such folder.
const Layer* find_layer(std::string_view name);
/// The innermost layer that contains this file or folder. Null if there is none.
const Layer* layer_with(std::string_view path);

}  // namespace netsplit::tests
