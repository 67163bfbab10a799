// Runs the experiments of many entries in child processes.

#include <bit>
#include <map>

#include "sim/run/process/workers.hpp"
#include "sim/validate/validate.hpp"

namespace netsplit::validation {
namespace {

/// Keeps each bit of the numbers, so the table does not depend on the process.
std::string result_text(const Result& result) {
  const auto bits = [](double number) { return Json(std::bit_cast<std::int64_t>(number)); };
  Json json{{"verdict", static_cast<std::int64_t>(result.verdict)},
            {"replicas", std::int64_t{result.replicas}},
            {"figures", Json::array()}};
  for (std::size_t f = 0; f < result.measured.size(); ++f) {
    const Measurement& one = result.measured[f];
    json["figures"].push(Json::array({bits(one.mean), bits(one.low), bits(one.high),
                                      Json(static_cast<std::int64_t>(result.verdicts[f]))}));
  }
  return to_json_text(json);
}

Result result_in(const std::string& text, const Paper& paper) {
  Problems ignored;
  Json json = read_json(text, "", ignored).value();
  Result result;
  result.paper = &paper;
  result.verdict = static_cast<Verdict>(json["verdict"].integer());
  result.replicas = static_cast<std::uint32_t>(json["replicas"].integer());
  for (const Json& figure : json["figures"].items()) {
    const auto number = [&](std::size_t i) { return std::bit_cast<double>(figure.items()[i].integer()); };
    result.measured.push_back({number(0), number(1), number(2)});
    result.verdicts.push_back(static_cast<Verdict>(figure.items()[3].integer()));
  }
  return result;
}

}  // namespace

void run_experiments(std::span<const Paper* const> papers, unsigned jobs,
                     const std::function<bool(std::size_t)>& go_on,
                     const std::function<void(const Result&)>& take, const LoadedPrograms& programs) {
  const auto run = [&](std::size_t entry, Laboratory laboratory) {
    return run_experiment(*papers[entry], experiment_for(*papers[entry], experiments()), laboratory);
  };
  // An entry that is skipped or crashes gets no text. It is repeated here, where its reason can be reported.
  Workers workers(0, papers.size(), jobs, [&](std::uint64_t entry, const Workers&) -> std::string {
    try {
      const Result result = run(entry, Laboratory([] { return true; }, programs));
      return result.reason.empty() ? result_text(result) : "";
    } catch (...) {
      return "";
    }
  });
  std::map<std::uint64_t, std::string> texts;
  const auto is_wanted = [&] { return go_on(texts.size()); };
  std::size_t next = 0;
  for (bool has_more = true; has_more;) {
    if (!is_wanted()) throw Interrupted{};
    std::vector<Workers::Done> done;
    has_more = workers.collect(done);
    for (Workers::Done& one : done) texts[one.number] = std::move(one.result);
    for (; texts.contains(next); ++next)
      take(texts[next].empty() ? run(next, Laboratory(is_wanted, programs))
                               : result_in(texts[next], *papers[next]));
  }
}

}  // namespace netsplit::validation
