#include "sim/node/withheld.hpp"

#include <algorithm>

#include "sim/base/comma_list.hpp"

namespace netsplit {

std::optional<std::vector<Withheld>> read_withheld(const MarkInfo& mark) {
  constexpr std::string_view kNot = "not ";
  std::vector<Withheld> all;
  for (std::string_view entry : split_at_commas(mark.withholds)) {
    if (entry.empty()) continue;
    Withheld one{.is_end = entry.starts_with(kNot)};
    if (one.is_end) entry.remove_prefix(kNot.size());
    if (const std::size_t dot = entry.find('.'); dot != std::string_view::npos) {
      const std::string_view where = entry.substr(0, dot);
      const auto field = std::ranges::find(mark.fields, where, &FieldInfo::name);
      if (where == "node") one.at = Withheld::At::node;
      else if (where == "peers") one.at = Withheld::At::peers;
      else if (where == "others") one.at = Withheld::At::others;
      else if (field != mark.fields.end() && field->type == FieldType::node) one.at = Withheld::At::field;
      else return {};
      one.field = static_cast<std::size_t>(field - mark.fields.begin());
      entry.remove_prefix(dot + 1);
    }
    one.state = entry;
    all.push_back(std::move(one));
  }
  return all;
}

bool is_exclusive_role(const ProtocolInfo& protocol, std::string_view state) {
  for (const MarkInfo& mark : protocol.marks)
    for (const Withheld& one : read_withheld(mark).value_or(std::vector<Withheld>{}))
      if (one.at == Withheld::At::others && one.state == state) return true;
  return false;
}

}  // namespace netsplit
