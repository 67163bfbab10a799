#pragma once
// Looks up what a name in a claim means where it stands: a field, a metric, nodes, marks. The inside of the
// parser.

#include <cstddef>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/claim.hpp"
#include "sim/check/parser.hpp"
#include "sim/check/vocabulary.hpp"

namespace netsplit {

/// A name and where it stands.
struct NameUse {
  std::string_view text;
  std::size_t offset = 0;
};

class NameLookup {
 public:
  NameLookup(const Vocabulary& vocabulary, const ProtocolInstance* home)
      : vocabulary_(vocabulary), home_(home) {}

  /// The instance whose declaration the text is. May be null.
  const ProtocolInstance* home() const { return home_; }

  /// A field, a metric, a node or a group. `its`: the nodes of the quantifier around, or null.
  std::expected<Operand, ClaimError> value(NameUse name, const NodeRanges* its) const;
  /// A metric that has statistics.
  std::expected<std::size_t, ClaimError> distribution(NameUse name) const;
  /// All marks of that name, of layers of one name.
  std::expected<std::vector<MarkRef>, ClaimError> marks(NameUse name) const;
  bool is_mark(std::string_view name) const;

 private:
  struct Hit {
    const LayerEntry* layer = nullptr;
    FieldRef field;
    ValueType type = ValueType::flag;
    Unit unit = Unit::none;
  };
  /// Where a group's stack has the field, top first.
  std::vector<Hit> fields(const GroupEntry& group, std::string_view name) const;
  /// The groups that have nodes among `its`.
  std::vector<const GroupEntry*> groups_of(const NodeRanges& its) const;
  /// Empty if no group of these has it.
  std::expected<std::vector<Operand>, ClaimError> its_field(NameUse name, const NodeRanges& its) const;
  std::expected<std::vector<Operand>, ClaimError> node_field(NameUse name) const;
  std::size_t metric(std::string_view name) const;
  ClaimError ambiguous(NameUse name, const std::vector<Hit>& hits, std::string_view prefix) const;
  ClaimError unknown(NameUse name, const NodeRanges* its) const;
  /// Lists the fields of these nodes, if any, and the metrics.
  UserText names_hint(const NodeRanges* its) const;
  ClaimError unknown_field(NameUse name, NodeId node, std::string_view field) const;
  std::vector<std::string> field_names(const GroupEntry& group) const;

  const Vocabulary& vocabulary_;
  const ProtocolInstance* home_;
};

/// "a flag", "a duration", "a plain number" …
Text type_name(ValueType type, Unit unit);
/// In double quotes, printable, cut to 40 characters.
std::string in_quotes(std::string_view text);

}  // namespace netsplit
