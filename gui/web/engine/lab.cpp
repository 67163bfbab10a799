// Runs the stages of a lab in a browser. gui/web/assets/labs/labs.js shows the messages.

#include <emscripten/emscripten.h>

#include <filesystem>

#include "gui/web/pages/run_page_data.hpp"
#include "sim/labs/attempt.hpp"
#include "sim/programs/load.hpp"

EM_JS(void, post_to_page, (const char* json), { postMessage(UTF8ToString(json)); });

namespace netsplit {
namespace {

/// Sends the data of the run page. The feedback is complete without it, so an error only leaves it out.
void post_failing_run(const std::string& scenario, const Json& commands) try {
  gui::Draft draft("lab.json", json_or_text(scenario), {});
  std::vector<std::string> words;
  for (const Json& command : commands.items()) words.push_back(command.text());
  draft.use_programs(programs::start_programs(words, {}));
  Problems problems;
  const auto blueprint = draft.blueprint(problems);
  if (!blueprint) throw BadInput(std::move(problems));
  gui::Player player(blueprint);
  post_to_page(("{\"run\":" + gui::to_page_data(gui::make_run_page(player, {})) + "}").c_str());
} catch (const std::exception&) {
  post_to_page(R"({"run": null})");
}

Json attempt_lab(const std::string& program, std::uint64_t seed, Language language) try {
  // By Phase.
  static constexpr const char* kPhases[] = {"running", "passed", "failed", "running"};
  const labs::Lab lab = labs::read_lab("lab.json");
  const auto tell = [&](const labs::Progress& progress) {
    const Json news{{"phase", kPhases[static_cast<std::size_t>(progress.phase)]},
                    {"line", line_of(progress, lab).in(language)}};
    post_to_page(to_json_text(news).c_str());
  };
  const std::string below = std::filesystem::exists("below.py") ? programs::command_for("below.py") : "";
  const labs::Attempt attempt = labs::attempt(lab, {.program = programs::command_for(program),
                                                    .seed = seed,
                                                    .language = language,
                                                    .tell = tell,
                                                    .below = below});
  Json answer{{"score", attempt.score.in(language)}};
  if (!attempt.feedback) return answer;
  for (const UserText& sentence : attempt.feedback->verdict) answer["verdict"].push(sentence.in(language));
  // After an error of the program, there is neither a diagram nor a run.
  if (!attempt.feedback->diagram.empty()) {
    answer.add("scenario", attempt.feedback->scenario);
    for (const std::string& command : attempt.feedback->commands) answer["commands"].push(command);
  }
  return answer.add("events", attempt.feedback->events)
      .add("allEvents", attempt.feedback->all_events)
      .add("diagram", attempt.feedback->diagram);
} catch (const BadInput& error) {
  // The page shows neither flags nor scenarios, so their places would not help.
  Json answer;
  for (const Problem& problem : error.problems().sorted())
    answer["verdict"].push(problem.message.in(language));
  return answer;
} catch (const std::exception& error) {
  return {{"verdict", Json::array({Json(error.what())})}};
}

}  // namespace
}  // namespace netsplit

/// The current folder has lab.json and its files, the program as program.py, and perhaps a second one as
/// below.py.
extern "C" EMSCRIPTEN_KEEPALIVE void netsplit_lab(unsigned seed, bool is_spanish) {
  using namespace netsplit;
  const Json answer = attempt_lab("program.py", seed, is_spanish ? Language::spanish : Language::english);
  post_to_page(to_json_text(answer).c_str());
  if (const Json* const scenario = answer.find("scenario"))
    post_failing_run(scenario->text(), *answer.find("commands"));
}
