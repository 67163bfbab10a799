#include "sim/grading/crew.hpp"

#include "sim/base/encoding.hpp"
#include "sim/run/library.hpp"
#include "sim/run/process/workers.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

Json task_error(const UserText& text) { return Json::object().add("error", packed(text)); }

std::string outcome_text(const std::function<Json()>& work) {
  try {
    return to_json_text(work());
  } catch (const BadInput& error) {
    UserText all;
    for (const Problem& problem : error.problems().sorted())
      if (problem.severity == Severity::error) all = joined(all, "; ", problem.message);
    return to_json_text(task_error(all));
  } catch (...) {
    return to_json_text(task_error(reason_of(locate_exception(nullptr, 0))));
  }
}

Json outcome_json(const Workers::Done& done) {
  if (done.mishap) return task_error(reason_of(failure_of(*done.mishap)));
  Problems problems;
  const auto json = read_json(decode_damaged_text(done.result), "", problems);
  return json ? *json : task_error(problems.sorted().front().message);
}

}  // namespace

std::vector<Json> Crew::map(std::size_t tasks, const std::function<Json(std::size_t)>& work) const {
  std::vector<Json> results(tasks);
  Workers workers(0, tasks, jobs, [&](std::uint64_t task, const Workers&) {
    return outcome_text([&] { return work(task); });
  });
  std::vector<Workers::Done> done;
  while (workers.collect(done))
    if (report) report(done.size(), tasks);
  for (const Workers::Done& one : done) results[one.number] = outcome_json(one);
  return results;
}

std::optional<Json> isolated(const std::function<Json()>& work, const std::function<bool()>& go_on) {
  const auto done = apart([&] { return outcome_text(work); }, go_on);
  if (!done) return {};
  return outcome_json(*done);
}

Json packed(const UserText& text) {
  return Json::array({Json(text.in(Language::english)), Json(text.in(Language::spanish))});
}

UserText unpacked(const Json& text) { return {text.items()[0].text(), text.items()[1].text()}; }

}  // namespace netsplit::grading
