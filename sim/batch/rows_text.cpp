#include "sim/batch/rows_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "sim/base/say.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kAll{"all", "todos"};
constexpr Text kAllBut{"all but {}", "todos menos {}"};

/// The labels that are not the same in each row; all of them if all are.
std::vector<std::size_t> telling(const RowLabels& labels) {
  std::vector<std::size_t> telling, every;
  for (std::size_t l = 0; l < labels.front().size(); ++l) {
    every.push_back(l);
    const bool differs = std::any_of(labels.begin(), labels.end(),
                                     [&](const auto& row) { return row[l] != labels.front()[l]; });
    if (differs) telling.push_back(l);
  }
  return telling.empty() ? every : telling;
}

std::string listed(const std::vector<std::size_t>& rows, const RowLabels& labels) {
  const std::vector<std::size_t> shown = telling(labels);
  std::vector<std::string> names;
  for (const std::size_t r : rows) {
    std::string& name = names.emplace_back();
    for (const std::size_t l : shown) name += (name.empty() ? "" : " ") + labels[r][l];
  }
  return fmt::format("{}", fmt::join(names, ", "));
}

/// The rows whose label `l` is among `values`.
std::vector<std::size_t> rows_with(const RowLabels& labels, std::size_t l,
                                   const std::set<std::string>& values) {
  std::vector<std::size_t> rows;
  for (std::size_t r = 0; r < labels.size(); ++r)
    if (values.contains(labels[r][l])) rows.push_back(r);
  return rows;
}

}  // namespace

std::string rows_text(const std::vector<std::size_t>& rows, const RowLabels& labels, Language language) {
  if (rows.size() == labels.size()) return std::string(kAll.in(language));
  for (std::size_t l = 0; l < labels.front().size(); ++l) {
    std::set<std::string> values;
    std::vector<std::string> in_order;
    for (const std::size_t r : rows)
      if (values.insert(labels[r][l]).second) in_order.push_back(labels[r][l]);
    if (in_order.size() < rows.size() && rows_with(labels, l, values) == rows)
      return fmt::format("{}", fmt::join(in_order, ", "));
  }
  if (labels.size() - rows.size() >= rows.size()) return listed(rows, labels);
  std::vector<std::size_t> others;
  for (std::size_t r = 0; r < labels.size(); ++r)
    if (!std::binary_search(rows.begin(), rows.end(), r)) others.push_back(r);
  return format(language, kAllBut, listed(others, labels));
}

RowLabels labels_of(const Table& table) {
  RowLabels labels;
  labels.reserve(table.rows.size());
  for (const TableRow& row : table.rows) labels.push_back(row.labels);
  return labels;
}

}  // namespace netsplit::batch
