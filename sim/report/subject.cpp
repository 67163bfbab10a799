#include "sim/report/subject.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/base/parse_number.hpp"

namespace netsplit {

std::string subject_key(const WhySubject& subject) {
  if (const auto* const index = std::get_if<ExpectationIndex>(&subject))
    return fmt::format("expectation:{}", index->value + 1);
  if (const auto* const fault = std::get_if<FaultId>(&subject))
    return fmt::format("fault:{}", fault->index() + 1);
  std::string key;
  if (const auto* const line = std::get_if<MarkLine>(&subject))
    for (const std::uint32_t mark : line->marks)
      key += fmt::format("{}{}", key.empty() ? "marks:" : ",", mark + 1);
  return key;
}

std::optional<WhySubject> read_subject_key(std::string_view key) {
  const std::string_view kind = key.substr(0, key.find(':'));
  std::vector<std::uint32_t> positions;
  for (std::string_view rest = key.substr(kind.size()); !rest.empty();) {
    rest.remove_prefix(1);
    const std::uint32_t number = take_number<std::uint32_t>(rest).value_or(0);
    if (number == 0 || (!rest.empty() && rest.front() != ',')) return {};
    positions.push_back(number - 1);
  }
  if (kind == "marks" && !positions.empty()) return MarkLine{std::move(positions)};
  if (positions.size() != 1) return {};
  if (kind == "expectation") return ExpectationIndex{positions[0]};
  const FaultId fault{static_cast<decltype(FaultId::value)>(positions[0])};
  if (kind == "fault" && fault.index() == positions[0]) return fault;
  return {};
}

}  // namespace netsplit
