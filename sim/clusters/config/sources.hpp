#pragma once
// Loads the files that the user has named, and takes the settings out of scripts, XML and YAML.

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::config {

/// A text has the path and the line numbers of the file that contains it. Earlier texts override later ones.
struct Sources {
  /// `hocon` begins with the -D flags.
  std::vector<SourceFile> hocon, erlang;
  std::vector<DatabaseFile> databases;
  /// A file that has keys of Akka or Pekko. May be empty.
  std::string akka_file;
  /// Also has the includes and the variables that YAML files define.
  HoconOptions options;
  std::vector<FileNote> files;
  Problems warnings;
  /// Settings of Akka that the files refer to, and that netsplit does not read.
  std::vector<KeyNote> unread;
  /// The files without any settings, and the first of them that is about a database.
  std::vector<std::string> unused;
  std::optional<DatabaseFile> wrapper;
  Manifests manifests;
};

/// Throws BadInput, also for settings of a system that netsplit does not read.
Sources load_sources(const SettingsRequest& request);

}  // namespace netsplit::config
