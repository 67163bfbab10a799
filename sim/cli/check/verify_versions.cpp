#include "sim/cli/check/verify_versions.hpp"

#include "sim/base/say.hpp"
#include "sim/run/version.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kOtherBuildLine{"  run by netsplit {0}, repeated by {1}\n",
                               "  ejecutado por netsplit {0}, repetido por {1}\n"};
constexpr Text kChangesOfSources{"  One of the two programs was built from changed sources.\n",
                                 "  Uno de los dos programas se compiló con el código modificado.\n"};
constexpr Text kSeeChangelog{
    "  The upgrade steps in CHANGELOG.md name the models that have changed.\n",
    "  Los pasos de actualización de CHANGELOG.md indican qué modelos han cambiado.\n"};

}  // namespace

std::string other_build_line(const FileWriter& writer, Language language) {
  if (writer.version == version() && writer.commit == commit()) return {};
  return format(language, kOtherBuildLine, printable(build_name(writer.version, writer.commit)),
                build_name(version(), commit()));
}

std::string changes_line(const FileWriter& writer, Language language) {
  if (other_build_line(writer, language).empty()) return {};
  const bool has_changed_sources = is_modified(writer.commit) || is_modified(commit());
  return std::string(
      (writer.version == version() && has_changed_sources ? kChangesOfSources : kSeeChangelog).in(language));
}

}  // namespace netsplit::cli
