#include "sim/cli/describe/listed_scenarios.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/has_words.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/scenario/subjects.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::cli {
namespace {

struct Listed {
  Found found;
  std::vector<std::string> row;
};

Found search_in(const std::string& name, const Json& scenario, const std::string& typed) {
  const UserText title = title_in(scenario, ""), about = text_in(scenario.find("about"));
  // What the name alone implies counts as a part of it: "falacia" for fallacies/1-reliable.
  const std::array texts = {
      name + "; " + subjects_of(name, Json{}), fmt::format("{}; {}", title.en, title.es),
      fmt::format("{}; {}", about.en, about.es), parts_of(scenario), subjects_of(name, scenario)};
  return netsplit::search_in(texts, typed);
}

/// The beginning of a longer word says little if the search is this short: "pid" is not meant by "pide".
constexpr std::size_t kShortSearch = 3;

}  // namespace

Rows scenario_rows(Language language) {
  Rows rows;
  for (const std::string& name : shipped_scenario_names()) {
    Problems ignored;
    const auto json = read_json_file(scenario_path(name), ignored);
    rows.push_back({name, json ? text_in(json->find("about")).in(language) : ""});
  }
  return rows;
}

Rows scenarios_with(const std::string& typed, Language language) {
  std::vector<Listed> all;
  Fit best = Fit::none;
  for (const std::string& name : shipped_scenario_names()) {
    Problems ignored;
    const auto json = read_json_file(scenario_path(name), ignored);
    if (!json) continue;
    const Found found = search_in(name, *json, typed);
    best = std::max(best, found.fit);
    all.push_back({found, {name, text_in(json->find("about")).in(language)}});
  }
  const bool is_short = best == Fit::phrase && typed.size() <= kShortSearch;
  const Fit least = is_short ? Fit::phrase : std::min(best, Fit::begun_phrase);
  std::stable_sort(all.begin(), all.end(),
                   [](const Listed& a, const Listed& b) { return is_better(a.found, b.found); });
  Rows rows;
  for (Listed& listed : all)
    if (listed.found.fit != Fit::none && listed.found.fit >= least) rows.push_back(std::move(listed.row));
  return rows;
}

std::string one_line_each(const Rows& rows, bool& is_cut) {
  constexpr std::size_t kLongestName = 28;
  std::size_t width = 0;
  for (const auto& row : rows)
    if (const std::size_t own = display_width(row[0]); own <= kLongestName) width = std::max(width, own);
  std::string page;
  for (const auto& row : rows) {
    const std::string name = pad_right(row[0], width) + "  ",
                      shown = shorten(row[1], kPageWidth - display_width(name));
    is_cut = is_cut || shown != row[1];
    page += name + shown + "\n";
  }
  return page;
}

}  // namespace netsplit::cli
