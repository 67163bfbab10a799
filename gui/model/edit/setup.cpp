#include "gui/model/edit/setup.hpp"

#include "sim/base/say.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/scenario/problem_text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kVariant{"variant {}", "variante {}"};
constexpr Text kSeed{"seed {}", "semilla {}"};

}  // namespace

Setup setup_of(const Draft& draft, const Blueprint& blueprint) {
  Setup setup;
  if (!draft.has_tree()) return setup;
  setup.seed = blueprint.seed;
  setup.is_other_seed = blueprint.seed != blueprint.scenario.seed;
  setup.is_edited = draft.is_edited() && draft.is_other_run();
  const Overrides overrides = draft.made_with();
  setup.variant = overrides.variant;
  setup.sets = overrides.sets;
  setup.variant_title = draft.variant_title();
  for (const VariantSpec& variant : blueprint.scenario.variants)
    setup.variants.push_back({variant.name, variant.title, variant.about});
  return setup;
}

static std::string text_of(const Setup& setup, bool with_variant, bool with_seed, Language language) {
  std::string text;
  const auto add = [&](const std::string& part) { text += (text.empty() ? "" : ", ") + part; };
  if (with_variant && !setup.variant.empty())
    add(format(language, kVariant, printable(setup.variant_title.in(language))));
  for (const std::string& set : setup.sets) add(printable(set));
  if (with_seed) add(format(language, kSeed, setup.seed));
  return text;
}

std::string setup_text(const Setup& setup, Language language) { return text_of(setup, true, true, language); }

std::string changes_text(const Setup& setup, Language language) {
  return text_of(setup, setup.variants.empty(), setup.is_other_seed, language);
}

std::vector<std::string> settings_in(std::string_view line) {
  std::vector<std::string> settings;
  std::string word;
  int depth = 0;
  bool is_quoted = false;
  const auto end_word = [&] {
    if (word.empty()) return;
    if (settings.empty() || word.find('=') != std::string::npos) settings.push_back(word);
    else settings.back() += " " + word;
    word.clear();
  };
  for (const char c : line) {
    if (c == '"') is_quoted = !is_quoted;
    else if (!is_quoted && (c == '(' || c == '[' || c == '{')) ++depth;
    else if (!is_quoted && depth > 0 && (c == ')' || c == ']' || c == '}')) --depth;
    if (c == ' ' && depth == 0 && !is_quoted) end_word();
    else word += c;
  }
  end_word();
  return settings;
}

std::string line_of_settings(const std::vector<std::string>& settings) {
  std::string line;
  for (const std::string& setting : settings) line += (line.empty() ? "" : " ") + setting;
  return line;
}

std::string run_command(const Draft& draft, const Blueprint& blueprint) {
  const Setup setup = setup_of(draft, blueprint);
  Overrides overrides;
  overrides.variant = setup.variant;
  overrides.sets = setup.sets;
  return replay_line("./netsplit", draft.path(), overrides, setup.seed) + program_flags(draft.programs());
}

UserText first_reason(const Problems& problems) {
  for (const Problem& problem : problems.sorted())
    if (problem.severity == Severity::error)
      return {reason_text(problem, Language::english), reason_text(problem, Language::spanish)};
  return {};
}

std::string reasons_text(const Problems& problems, Language language) {
  std::string text;
  for (const Problem& problem : problems.sorted()) {
    if (problem.severity != Severity::error) continue;
    if (!text.empty()) text += "\n";
    text += reason_text(problem, language);
  }
  return text;
}

}  // namespace netsplit::gui
