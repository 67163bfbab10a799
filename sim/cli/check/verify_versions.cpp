#include "sim/cli/check/verify_versions.hpp"

#include <fmt/ranges.h>

#include "sim/base/say.hpp"
#include "sim/run/changed_results.hpp"
#include "sim/run/version.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kOtherBuildLine{"  run by netsplit {0}, repeated by {1}\n",
                               "  ejecutado por netsplit {0}, repetido por {1}\n"};
constexpr Text kChangesExplain{"  {0:This change explains|These changes explain} the difference:",
                               "  {0:Este cambio explica|Estos cambios explican} la diferencia:"};
constexpr Text kChangesMayExplain{"  {0:This change|These changes} may explain the difference:",
                                  "  {0:Este cambio puede|Estos cambios pueden} explicar la diferencia:"};
constexpr Text kChangesNone{"  No known change affects this scenario.",
                            "  Ningún cambio conocido afecta a este escenario."};
constexpr Text kChangesOfSources{"  One of the two programs was built from changed sources.",
                                 "  Uno de los dos programas se compiló con el código modificado."};
constexpr Text kChangesUndo{"  To get the stored run, add: --set {}",
                            "  Para obtener la ejecución guardada, añada: --set {}"};
constexpr Text kChangesTable{"  All changes: docs/trust/compatibility.md, \"Changed results\"",
                             "  Todos los cambios: docs/trust/compatibility.md, «Changed results»"};

}  // namespace

std::string other_build_line(const FileWriter& writer, Language language) {
  if (writer.version == version() && writer.commit == commit()) return {};
  return format(language, kOtherBuildLine, printable(build_name(writer.version, writer.commit)),
                build_name(version(), commit()));
}

std::string changes_text(const FileWriter& writer, const Scenario& scenario, const SettingsTest& restores,
                         Language language) {
  if (other_build_line(writer, language).empty()) return {};
  const auto possible = changes_since(release_of(writer.version, writer.commit), scenario);
  const auto proven = proven_changes(possible, scenario, restores);
  const auto& named = proven.empty() ? possible : proven;
  TextPage page(false);
  page.line(format(language,
                   named.empty()    ? kChangesNone
                   : proven.empty() ? kChangesMayExplain
                                    : kChangesExplain,
                   named.size()));
  for (const ChangedResult& change : named) page.wrapped(fmt::format("  - {}", change.says.in(language)), 4);
  if (!proven.empty())
    page.line(format(language, kChangesUndo,
                     fmt::format("{}", fmt::join(undoing_settings(proven, scenario), " --set "))));
  else if (is_modified(writer.commit) || is_modified(commit())) page.line(kChangesOfSources.in(language));
  page.line(kChangesTable.in(language));
  return page.text();
}

}  // namespace netsplit::cli
