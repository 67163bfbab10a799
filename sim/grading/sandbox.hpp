#pragma once
// Runs a student's files without access to anything else, and within limits.

#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "sim/grading/marking.hpp"
#include "sim/programs/load.hpp"

namespace netsplit::grading {

struct SourceFile {
  /// Relative, and without "..".
  std::string path;
  std::string text;
};

/// The language with this extension, such as ".py". Null if there is none.
const programs::ProgramLanguage* language_of(const std::string& extension);

/// An error of a task as one short line.
UserText short_failure(const Json& error);

/// A temporary folder with the files. It is removed with this object.
class Sandbox {
 public:
  /// `seconds` limits the real time of run(). A process may compute for half of it. The rules must outlive
  /// the sandbox. Throws BadInput or OutputError.
  Sandbox(const std::vector<SourceFile>& files, const ProgramRules& rules, int seconds);
  ~Sandbox();
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;

  /// The shell command that starts one of the files. Requires that language_of() knows its extension.
  std::string command(const std::string& file) const;
  /// Does the work in a child process. If it throws, dies or takes too long, the result is the mark for that.
  std::variant<Json, Mark> run(const std::function<Json()>& work) const;

 private:
  std::string isolation() const;
  std::string without_root() const;

  const ProgramRules& rules_;
  int seconds_;
  std::string folder_;
  bool has_several_files_;
};

}  // namespace netsplit::grading
