#include "sim/report/bookmark_tables.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/words/text_table.hpp"
#include "sim/words/view_text.hpp"

namespace netsplit {
namespace {

constexpr Text kDoesNotRun{"does not run", "no se ejecuta"};
constexpr Text kRowsBefore{"{} before these", "{} antes de estas"};
constexpr Text kRowsAfter{"and {} more", "y {} más"};
constexpr Text kMoreNodes{"{} {0:node|nodes} more", "{} {0:nodo|nodos} más"};

constexpr std::size_t kNodesShown = 12, kRowsShown = 20, kGap = 4;

/// In both languages what a function says in one.
template <class Words>
UserText in_both(const Words& words) {
  return {words(Language::english), words(Language::spanish)};
}

/// The layer of the node that keeps the table, and where among its views; nothing if it has none.
std::optional<std::pair<LayerId, const ViewInfo*>> find(const TableSpec& spec, NodeId node,
                                                        const Blueprint& blueprint) {
  const GroupWiring& group = blueprint.wiring->groups[blueprint.group_of[node.index()].index()];
  for (std::uint16_t h = 0; h < group.height; ++h) {
    const LayerId layer{static_cast<std::uint16_t>(group.bottom.value + h)};
    if (!spec.layer.empty() && blueprint.wiring->layers[layer.index()].name != spec.layer) continue;
    for (const ViewInfo& view : blueprint.protocols[layer.index()]->views)
      if (view.name == spec.table) return std::pair{layer, &view};
  }
  return {};
}

/// Positions of the wanted columns; those that this table lacks are left out.
std::vector<std::size_t> chosen(const std::vector<std::string>& wanted, const ViewInfo& view) {
  std::vector<std::size_t> positions;
  if (wanted.empty())
    for (std::size_t c = 0; c < view.columns.size(); ++c) positions.push_back(c);
  for (const std::string& name : wanted)
    for (std::size_t c = 0; c < view.columns.size(); ++c)
      if (view.columns[c].name == name) positions.push_back(c);
  return positions;
}

ShownTable shown_table(const TableSpec& spec, NodeId node, LayerId layer, const ViewInfo& view,
                       const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  ShownTable table;
  table.title = blueprint.node_name(node) + " · " + view.name;
  const std::vector<std::size_t> columns = chosen(spec.columns, view);
  for (const std::size_t c : columns)
    table.columns.push_back({view.columns[c].name, view.columns[c].type == ValueType::number});
  const void* const object = simulation.object(node, layer);
  if (object == nullptr) {
    table.notes.push_back(say(kDoesNotRun));
    return table;
  }
  ViewRows rows(view.columns);
  view.read(object, rows);
  const std::size_t kept = std::min(rows.rows().size(), kRowsShown);
  const std::size_t left = rows.rows().size() + rows.left_out() - kept;
  // The end of a log is what is new in it.
  const bool is_log = view.kind == ViewKind::log;
  const std::size_t first = is_log ? rows.rows().size() - kept : 0;
  bool any_reached = false;
  for (std::size_t r = first; r < first + kept; ++r) {
    const ViewRows::Row& row = rows.rows()[r];
    table.rows.emplace_back();
    for (const std::size_t c : columns)
      table.rows.back().push_back(in_both([&](Language l) { return cell_text(row[c], blueprint, l); }));
    table.rows.back().push_back(in_both([&](Language l) {
      const std::string reached = reached_text(view, rows, row, l);
      return reached.empty() ? reached : "✔ " + reached;
    }));
    any_reached = any_reached || !table.rows.back().back().empty();
  }
  if (any_reached) table.columns.push_back({});
  else
    for (std::vector<UserText>& row : table.rows) row.pop_back();
  if (left != 0) table.notes.push_back(say(is_log ? kRowsBefore : kRowsAfter, left));
  for (const ViewReach& reach : rows.reaches())
    table.notes.push_back(in_both([&](Language l) { return reach_text(reach, blueprint, l); }));
  return table;
}

/// Lines of equal width: title, names of columns, rows, notes.
struct Block {
  std::vector<std::pair<std::string, Ink>> lines;
  std::size_t width = 0;

  void add(std::string line, Ink ink) {
    width = std::max(width, display_width(line));
    lines.emplace_back(std::move(line), ink);
  }
};

Block block_of(const ShownTable& table, Language language) {
  TextRows rows(1);
  for (const auto& column : table.columns) rows.front().push_back(column.name);
  for (const auto& row : table.rows) {
    rows.emplace_back();
    for (const UserText& cell : row) rows.back().push_back(cell.in(language));
  }
  const std::vector<std::size_t> widths = column_widths(rows);
  const auto is_left = [&](std::size_t c) { return !table.columns[c].is_number; };
  Block block;
  block.add(table.title, Ink::bold);
  for (std::size_t r = 0; r < rows.size(); ++r)
    block.add(aligned_row(rows[r], widths, is_left), r == 0 ? Ink::dim : Ink::plain);
  for (const UserText& note : table.notes) block.add(note.in(language), Ink::dim);
  return block;
}

void write_beside(TextPage& page, const std::vector<Block>& blocks, std::size_t indent) {
  std::size_t height = 0;
  for (const Block& block : blocks) height = std::max(height, block.lines.size());
  for (std::size_t l = 0; l < height; ++l) {
    page.begin(std::string(indent, ' '));
    for (const Block& block : blocks) {
      const std::string text = l < block.lines.size() ? block.lines[l].first : "";
      page.add(text, l < block.lines.size() ? block.lines[l].second : Ink::plain);
      page.add(std::string(block.width - display_width(text) + kGap, ' '));
    }
    page.end();
  }
}

}  // namespace

ShownMoment show_tables(const Bookmark& bookmark, const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  // What the file says of its own run may be false of another.
  ShownMoment moment{.time = kStart + bookmark.at, .says = {}};
  if (simulation.blueprint().scenario.is_as_written) moment.says = bookmark.words();
  for (const TableSpec& spec : bookmark.tables) {
    std::vector<ShownTable> tables;
    std::size_t more = 0;
    for (const NodeId node : spec.nodes.resolve(blueprint.seed)) {
      const auto found = find(spec, node, blueprint);
      if (!found) continue;
      if (tables.size() == kNodesShown) ++more;
      else tables.push_back(shown_table(spec, node, found->first, *found->second, simulation));
    }
    if (more != 0) tables.back().notes.push_back(say(kMoreNodes, more));
    if (!tables.empty()) moment.tables.push_back(std::move(tables));
  }
  return moment;
}

void write_tables(TextPage& page, const ShownMoment& moment, Language language, std::size_t indent) {
  for (const std::vector<ShownTable>& tables : moment.tables) {
    if (&tables != moment.tables.data()) page.line("");
    std::vector<Block> beside;
    std::size_t width = indent;
    for (const ShownTable& table : tables) {
      Block block = block_of(table, language);
      if (!beside.empty() && width + block.width > kPageWidth) {
        write_beside(page, beside, indent);
        page.line("");
        beside.clear();
        width = indent;
      }
      width += block.width + kGap;
      beside.push_back(std::move(block));
    }
    write_beside(page, beside, indent);
  }
}

}  // namespace netsplit
