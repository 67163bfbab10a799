#include "sim/labs/standalone.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "sim/course/csv.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/scenario/saved_text.hpp"

namespace netsplit::labs {
namespace {

Json storm_keys(const Stage::Storm& storm) {
  Json keys{{"until", hunt::text_of_time(storm.until)},
            {"scale", hunt::text_of_time(storm.scale)},
            {"repeat-commands", storm.repeats_commands}};
  for (const hunt::StormKind kind : storm.kinds) keys["kinds"].push(name_of_storm(kind));
  return keys;
}

/// Adds the part's scenario to `files`, which begin with the `checks`.
Json standalone_part(const Stage& part, const std::vector<std::string>& checks,
                     std::vector<std::pair<std::string, std::string>>& files) {
  files.emplace_back(fmt::format("stage-{}.json", files.size() + 1), to_json_text(part.tree));
  Json keys{{"runs", part.runs}, {"scenario", files.back().first}};
  if (const auto check = std::ranges::find(checks, part.check); check != checks.end())
    keys.add("check", files[static_cast<std::size_t>(check - checks.begin())].first);
  if (part.storm) keys.add("storm", storm_keys(*part.storm));
  return keys;
}

/// Adds the files beside a check that its lines `from NAME import` and `import NAME` name, and theirs.
void add_imports(const std::filesystem::path& file, std::vector<std::pair<std::string, std::string>>& files) {
  std::istringstream lines(saved_text(file.string(), kLargestLabFile).value_or(""));
  for (std::string line; std::getline(lines, line);) {
    std::string keyword, module;
    if (!(std::istringstream(line) >> keyword >> module) || (keyword != "from" && keyword != "import"))
      continue;
    const std::string name = module + ".py";
    const auto is_added = [&](const auto& added) { return added.first == name; };
    if (module.find_first_of("./") != std::string::npos || std::ranges::any_of(files, is_added)) continue;
    const auto text = saved_text((file.parent_path() / name).string(), kLargestLabFile);
    if (!text) continue;
    files.emplace_back(name, *text);
    add_imports(file.parent_path() / name, files);
  }
}

Json in_two_languages(const UserText& text) { return {{"en", text.en}, {"es", text.es}}; }

}  // namespace

std::vector<std::pair<std::string, std::string>> standalone_files(const Lab& lab) {
  std::vector<std::pair<std::string, std::string>> files;
  const std::vector<std::string> checks = lab.checks();
  files.reserve(checks.size());
  for (const std::string& check : checks)
    files.emplace_back(fmt::format("check-{}.py", files.size() + 1),
                       saved_text(check, kLargestLabFile).value_or(""));
  for (const std::string& check : checks) add_imports(check, files);
  Json whole{{"name", lab.name}, {"title", in_two_languages(lab.title)}};
  if (lab.most_events) whole.add("max-events", *lab.most_events);
  for (const Stage& stage : lab.stages) {
    Json keys = standalone_part(stage, checks, files);
    keys.add("name", stage.name).add("title", in_two_languages(stage.title)).add("points", stage.points);
    if (!stage.below.empty()) keys.add("below", stage.below);
    for (const Stage& one : stage.cases) keys["cases"].push(standalone_part(one, checks, files));
    whole["stages"].push(std::move(keys));
  }
  files.emplace_back("lab.json", to_json_text(whole));
  return files;
}

}  // namespace netsplit::labs
