#include "sim/report/subject.hpp"

#include <fmt/format.h>

#include <charconv>
#include <utility>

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
  const char* const last = key.data() + key.size();
  for (const char* separator = key.data() + kind.size(); separator != last;) {
    std::uint32_t number = 0;
    const auto [end, error] = std::from_chars(separator + 1, last, number);
    if (error != std::errc{} || number == 0 || (end != last && *end != ',')) return {};
    positions.push_back(number - 1);
    separator = end;
  }
  if (kind == "marks" && !positions.empty()) return MarkLine{std::move(positions)};
  if (positions.size() != 1) return {};
  if (kind == "expectation") return ExpectationIndex{positions[0]};
  const FaultId fault{static_cast<decltype(FaultId::value)>(positions[0])};
  if (kind == "fault" && fault.index() == positions[0]) return fault;
  return {};
}

}  // namespace netsplit
