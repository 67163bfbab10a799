#include "gui/web/live/live_cluster.hpp"

#include <boost/algorithm/hex.hpp>
#include <cctype>

#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/advice/search/processes.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/settings_text.hpp"

namespace netsplit::gui {
namespace {

std::string percent_encoded(std::string_view text) {
  std::string encoded;
  for (const char c : text)
    encoded += std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '.' || c == '/'
                   ? std::string(1, c)
                   : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  return encoded;
}

/// It has no verdict, because later runs can change that.
advice::Page page_so_far(const advice::Advice& advice, Language language) {
  constexpr std::size_t kMostColumns = 5;
  constexpr Text kSoFar{"The runs so far", "Las ejecuciones hechas hasta ahora"};
  const advice::Wording words(advice, language);
  std::vector<advice::RowIndex> rows =
      advice.is_review() ? std::vector{advice::kOwnRow} : advice::matrix_columns(advice);
  if (rows.front() != advice.focus) rows.push_back(advice.focus);
  rows.resize(std::min(rows.size(), kMostColumns));
  advice::Page page{.language = language, .main_columns = 1, .matrix = {{words(kSoFar)}}};
  for (const advice::RowIndex row : rows) page.columns.push_back({advice.rows[row].candidate.label, ""});
  for (const advice::FaultIndex f : advice.study.faults.ids()) {
    advice::Page::MatrixRow line{words.title(f)};
    for (const advice::RowIndex row : rows) {
      const advice::Cell& cell = advice.rows[row].cells[f];
      line.cells.push_back(
          {rank_of(cell.ending()), cell.worst ? words.ending(*cell.worst) : "…", words.count(cell)});
    }
    page.matrix.front().rows.push_back(std::move(line));
  }
  return page;
}

/// A scenario with a syntax error has no tree, so its text must show what it is.
bool has_keys_of_scenario(const std::string& path) {
  constexpr std::size_t kLargestScenario = 4'000'000;
  const std::string head = decode_damaged_text(read_file(path, {kLargestScenario}).value_or(""));
  return head.contains("\"nodes\"") && head.contains("\"stack\"");
}

/// The answer for a scenario or a student's sheet, which other pages open. Null for any other file.
Json for_other_page(const std::string& path) {
  Problems ignored;
  const Json tree = read_json_file(path, ignored).value_or(Json());
  if (tree.find("nodes") != nullptr || tree.find("timeline") != nullptr ||
      (tree.is_null() && has_keys_of_scenario(path)))
    return {{"isScenario", true}};
  return tree.find("assignment") != nullptr && tree.find("tasks") != nullptr ? Json{{"isSheet", true}}
                                                                             : Json();
}

}  // namespace

std::string run_address(const std::string& scenario, const Overrides& overrides) {
  std::string address = "run.html#open=" + percent_encoded(scenario);
  if (overrides.seed) address += fmt::format("&seed={}", *overrides.seed);
  for (const std::string& set : overrides.sets) address += "&set=" + percent_encoded(set);
  return address;
}

LiveCluster::LiveCluster(std::function<void(double)> progress)
    : progress_(std::move(progress)), registry_(registry_with({})) {}

Json LiveCluster::answer(Json question) try {
  language_ = question["language"] == Json("es") ? Language::spanish : Language::english;
  const std::string step = question["step"].text();
  if (step == "read") return read(question);
  if (step == "begin") return begin(question["flags"]);
  if (step == "conclude") return conclude();
  advice::Search* const search = inquiry_ ? inquiry_->search() : nullptr;
  if (search == nullptr) return {{"orders", 0}};
  if (step == "next") {
    orders_ = search->next(static_cast<unsigned>(question["workers"].integer()));
    if (question["shows"] != Json(true)) return {{"orders", orders_.size()}, {"html", ""}};
    advice::Page page = page_so_far(search->advice(), language_);
    if (const auto& first = search->first_advice(); first && inquiry_->has_early_verdict())
      page.verdict = {{first_verdict(*first, language_)}};
    return {{"orders", orders_.size()}, {"html", to_html(page)}};
  }
  const auto order = static_cast<std::size_t>(question["order"].integer());
  if (step == "try") {
    const advice::RunResult result = search->run(orders_.at(order));
    return {{"result", boost::algorithm::hex(advice::result_bytes(result))}, {"runs", result.simulations}};
  }
  take(order, boost::algorithm::unhex(question["result"].text()));
  return Json::object();
} catch (const BadInput& error) {
  return {{"refusal", warnings_.to_text(language_) + error.problems().to_text(language_)}};
}

Json LiveCluster::read(Json& question) {
  Json answer = Json::object();
  if (const Json* const list = question.find("paths")) {
    std::vector<std::string> paths;
    for (const Json& path : list->items()) paths.push_back(path.text() == "-" ? "./-" : path.text());
    if (Json other = paths.size() == 1 ? for_other_page(paths.front()) : Json(); !other.is_null())
      return other;
    input_ = inquiry::read_input(inquiry::job_for(paths), paths, {.paths = {}, .names = form_names()});
  } else if (const Json* const values = question.find("values")) {
    input_ = {inquiry::Job::review, config::settings_from_values(*values)};
  } else {
    system_ = advice::system_called(question["system"].text(), form_names());
  }
  warnings_ = input_.warnings();
  if (input_.settings && input_.job == inquiry::Job::review) {
    // A link would lose the key that is not modelled.
    config::require_supported(*input_.settings);
    answer.add("values", config::modelled_values(*input_.settings));
  }
  fields_ = cluster_fields(input_, system_);
  for (const ClusterField& one : fields_)
    answer["fields"].push({{"flag", key_of(one.field)},
                           {"label", Json::array({one.label.en, one.label.es})},
                           {"value", one.value},
                           {"isSwitch", one.is_switch}});
  return answer;
}

Json LiveCluster::begin(Json& flags) {
  advice::TypedFields typed;
  for (const ClusterField& one : fields_)
    if (const Json& text = flags[std::string(key_of(one.field))]; text.is_string())
      typed.emplace_back(one.field, text.text());
  if (input_.job == inquiry::Job::compare) typed.emplace_back(config::Field::system, system_);
  const inquiry::Request request = read_request(input_.job, typed, form_names(fields_));
  if (lacks_size(input_, request)) return {{"asks", kAskMembers.in(language_)}};
  const auto go_on = [this](std::uint64_t runs) {
    if (progress_) progress_(static_cast<double>(runs));
    return true;
  };
  const auto warn = [this](const Problems& more) { warnings_.add(more); };
  inquiry_.emplace(input_, request, registry_, inquiry::Means{.go_on = go_on, .warn = warn});
  return Json::object();
}

void LiveCluster::take(std::size_t order, const std::string& result) {
  const advice::RunResult taken = advice::result_in(result, orders_.at(order));
  if (!taken.has_finished()) throw BadInput("", say(advice::kUnfinishedRuns));
  inquiry_.value().search()->take(order, taken);
}

Json LiveCluster::conclude() {
  inquiry::Inquiry& asked = inquiry_.value();
  asked.finish();
  Json runs = Json::array(), assumed = Json::object();
  for (const inquiry::ShownRun& run : asked.runs(language_))
    if (run.scenario.empty()) runs.push({{"says", run.says}, {"text", to_pretty_json(run.tree)}});
    else if (!run.has_cell)
      runs.push({{"says", run.says}, {"address", run_address(run.scenario, run.overrides)}});
  for (const auto& [field, value] : asked.assumed_values(language_))
    assumed.add(std::string(key_of(field)), format(language_, kAssumedInField, value));
  return {{"html", asked.html({.language = language_, .form = fields_in(fields_), .link_to = run_address})},
          {"file", asked.html({language_})},
          {"warnings", warnings_.to_text(language_)},
          {"runs", runs},
          {"assumed", assumed}};
}

}  // namespace netsplit::gui
