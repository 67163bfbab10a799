#pragma once
// The scenarios that came with the program, by their names: "arena/3-2".

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

/// The folder of shipped scenarios: of the checkout that NETSPLIT_HOME names, else beside an installed
/// program
/// (../share/netsplit), else where the build of a program of one's own found them. Nothing if there is none.
std::optional<std::string> shipped_scenarios();

/// The file or folder that a word of a command line names, with or without ".json". In this order: a file of
/// that name; a shipped scenario or a folder of them ("arena/3-2"); NAME.json here or in scenarios/; the only
/// shipped scenario whose name ends in the word ("two-halves"). Throws BadInput for a name that several
/// scenarios have, and for an unknown name, with the nearest one. An unknown word that looks like another
/// file is returned as it is.
std::string scenario_path(const std::string& word);

/// The shortest word that scenario_path() turns into this path, for commands that somebody copies:
/// "two-halves", "arena/3-2", or the path itself.
std::string scenario_word(const std::string& path);

/// Whether the word is the short name of one scenario or of several: "two-halves".
bool names_scenario(const std::string& word);

/// The path of an example that is no scenario, as help and docs write it: "docs/examples/members/a.json". Any
/// other word comes back as it is.
std::string example_path(const std::string& word);

/// The names of all of them, in their order. Linear in the files below the folder.
std::vector<std::string> shipped_scenario_names();

/// The name of a scenario's file below the folder `home`: "arena/3-2". Nothing of one that lies elsewhere, or
/// if `home` is empty.
std::optional<std::string> name_below(const std::string& home, const std::string& path);

/// The text of sim/scenario/recipes/NAME.json, or nothing. Made by the build.
std::string_view recipe_text(std::string_view name);

/// Where the build found them; empty in netsplit's own library. Made by the build.
std::string_view scenarios_of_the_build();

}  // namespace netsplit
