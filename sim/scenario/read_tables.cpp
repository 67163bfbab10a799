// The tables that a bookmark shows.

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kKindOfTables{"a list of tables", "una lista de tablas"};
constexpr Text kNoSuchTable{"none of these nodes has a table {}",
                            "ninguno de estos nodos tiene una tabla {}"};
constexpr Text kNoTables{"the protocols of these nodes have no table to show",
                         "los protocolos de estos nodos no tienen ninguna tabla que mostrar"};
constexpr Text kSeveralTables{"{} may be {} or {}", "{} puede ser {} o {}"};
constexpr Text kSeveralTablesHint{"write one of them", "escriba una de ellas"};
constexpr Text kNoSuchColumn{"the table has no column {}", "la tabla no tiene la columna {}"};

/// A table of a stack, and the name of its layer.
struct Kept {
  const std::string* layer;
  const ViewInfo* view;
  std::string name() const { return *layer + "." + view->name; }
  bool is(const TableSpec& spec) const {
    return view->name == spec.table && (spec.layer.empty() || *layer == spec.layer);
  }
};

class TablesReader {
 public:
  TablesReader(Reading& reading, bool as_written) : reading_(reading), as_written_(as_written) {}

  /// Nothing if something is wrong with it.
  std::optional<TableSpec> read(const Spot& spot) {
    const std::size_t errors = reading_.errors();
    const ObjectReader object(reading_, spot, keys_of("table"));
    const auto table = object.find("table"), on = object.find("on"), columns = object.find("columns");
    TableSpec spec;
    if (columns) spec.columns = texts(*columns);
    const auto name = table ? reading_.read_text(*table) : std::nullopt;
    const auto nodes = on ? nodes_of(*on) : std::nullopt;
    if (!name || !nodes || reading_.errors() != errors || !reading_.stacks_known) return {};
    spec.nodes = *nodes;
    const std::size_t dot = name->rfind('.');
    if (dot != std::string::npos) spec.layer = name->substr(0, dot);
    spec.table = dot == std::string::npos ? *name : name->substr(dot + 1);
    if (!find(spec, *table, columns)) return {};
    return spec;
  }

 private:
  std::optional<NodeSelection> nodes_of(const Spot& on) {
    if (as_written_ || !on->is_string()) return reading_.read_nodes(on);
    const auto read = parse_selection(on->text(), reading_.names);
    return !read ? std::nullopt : std::optional(*read);
  }

  std::vector<std::string> texts(const Spot& spot) {
    std::vector<std::string> texts;
    if (!spot->is_array()) return reading_.wrong_kind(spot, sentence::kind_of_texts), texts;
    for (std::size_t i = 0; i < spot->items().size(); ++i)
      if (const auto text = reading_.read_text(Spot(spot, i))) texts.push_back(*text);
    return texts;
  }

  /// Whether some of the nodes has it, and one only in each stack; columns are those of the first.
  bool find(const TableSpec& spec, const Spot& table, const std::optional<Spot>& columns) {
    const NodeRanges reach = spec.nodes.reach();
    std::vector<std::string> known;
    const ViewInfo* found = nullptr;
    for (const Group& group : reading_.scenario.groups) {
      if (ranges_intersection(reach, {group.nodes()}).empty()) continue;
      std::vector<Kept> here;
      for (const StackEntry& entry : group.stack) {
        for (const ViewInfo& view : entry.protocol->views) {
          const Kept kept{&entry.name, &view};
          known.push_back(spec.layer.empty() ? view.name : kept.name());
          if (kept.is(spec)) here.push_back(kept);
        }
      }
      if (here.size() > 1 && as_written_) {
        reading_.error(table, say(kSeveralTables, shown(table->text()), here[0].name(), here[1].name()),
                       say(kSeveralTablesHint));
        return false;
      }
      if (found == nullptr && !here.empty()) found = here.front().view;
    }
    if (!as_written_) return found != nullptr;
    if (found != nullptr) return !columns || has_columns(*found, *columns);
    std::sort(known.begin(), known.end());
    known.erase(std::unique(known.begin(), known.end()), known.end());
    if (known.empty()) reading_.error(table, say(kNoTables));
    else reading_.unknown(table, kNoSuchTable, table->text(), known);
    return false;
  }

  bool has_columns(const ViewInfo& view, const Spot& columns) {
    std::vector<std::string> known;
    known.reserve(view.columns.size());
    for (const ViewColumn& column : view.columns) known.push_back(column.name);
    bool all = true;
    for (std::size_t i = 0; i < columns->items().size(); ++i) {
      const Spot column(columns, i);
      if (std::ranges::contains(known, column->text())) continue;
      reading_.unknown(column, kNoSuchColumn, column->text(), known);
      all = false;
    }
    return all;
  }

  Reading& reading_;
  bool as_written_;
};

}  // namespace

std::vector<TableSpec> read_tables(Reading& reading, const Spot& tables, bool as_written) {
  std::vector<TableSpec> specs;
  if (!tables->is_array()) return reading.wrong_kind(tables, kKindOfTables), specs;
  TablesReader reader(reading, as_written);
  for (std::size_t i = 0; i < tables->items().size(); ++i)
    if (auto spec = reader.read(Spot(tables, i))) specs.push_back(std::move(*spec));
  return specs;
}

}  // namespace netsplit
