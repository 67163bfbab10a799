#include "sim/cli/describe/alternatives.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "sim/cli/describe/field_words.hpp"

namespace netsplit::cli {
namespace {

/// `"split-brain": {"strategy": "keep-majority"}`
std::string example_of(const ProtocolInfo& p, const FieldInfo& field, const ChoiceInfo& choice) {
  std::string needs;
  for (const FieldInfo& inside : choice.fields)
    if (inside.required) needs += fmt::format("{}\"{}\": …", needs.empty() ? "" : ", ", inside.name);
  return fmt::format(R"("{}": {{"{}": {}}})", p.name, field.name,
                     needs.empty() ? fmt::format("\"{}\"", choice.name)
                                   : fmt::format(R"({{"{}": {{{}}}}})", choice.name, needs));
}

}  // namespace

FieldValue with_defaults(const ProtocolInfo& p, std::size_t field, std::size_t alternative) {
  const auto value = std::make_shared<const ChosenValue>(
      ChosenValue{alternative, {}, p.parameters[field].choices[alternative].setter});
  return p.parameters[field].get(p.make({1, p.name, NodeId{0}, 1, {{field, value}}})->config(0));
}

std::string alternatives_page(const Registry& registry, const std::string& name, Language language,
                              std::vector<std::string_view>& known) {
  struct Alternative {
    std::string help, examples, parameters;
  };
  std::vector<Alternative> found;
  for (const auto& protocol : registry.all())
    for (std::size_t f = 0; f < protocol->parameters.size(); ++f) {
      const FieldInfo& field = protocol->parameters[f];
      for (std::size_t c = 0; c < field.choices.size(); ++c) {
        const ChoiceInfo& choice = field.choices[c];
        known.push_back(choice.name);
        if (choice.name != name) continue;
        const std::string help(choice.help.in(language));
        // Several protocols may share one.
        auto same = std::find_if(found.begin(), found.end(), [&](const auto& a) { return a.help == help; });
        if (same == found.end())
          same = found.insert(
              same,
              Alternative{help, "", alternative_table(choice, with_defaults(*protocol, f, c), language)});
        same->examples += fmt::format("  {}\n", example_of(*protocol, field, choice));
      }
    }
  std::string page;
  for (const Alternative& a : found)
    page += fmt::format("{}{}: {}\n\n{}", page.empty() ? "" : "\n", name, a.help, a.examples) +
            (a.parameters.empty()
                 ? ""
                 : fmt::format("\n{}\n{}", sentence::describe_parameters.in(language), a.parameters));
  return page;
}

}  // namespace netsplit::cli
