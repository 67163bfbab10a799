#pragma once
// Values of papers and closed forms, read from a file: a list of entries of id, parameters, metric, value and
// tolerance. The shipped one is sim/validate/papers.json, and a copy of it is in the program.

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/scenario/json.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::validation {

/// One number that was published, and between which a measured one must lie.
struct Figure {
  /// Its name: its part of the metric's text, or its key in an object.
  std::string name;
  double value = 0;
  double least = 0, most = 0;
};

struct Argument {
  std::string name;
  /// What is neither a number nor a text stays as it is written: a list, say.
  std::variant<double, std::string, Json> value;
  /// Where it stands, for errors.
  Place place;
  std::string pointer;
};

/// An entry: what somebody measured or derived, and for which parameters.
struct Paper {
  std::string id;
  /// In words: what must be built to measure the same.
  std::string model;
  std::vector<Argument> parameters;
  std::string metric;
  std::vector<Figure> figures;
  /// The figures are shares of outcomes, by the outcome's name: a distribution.
  bool is_distribution = false;
  /// Who published it, how they know it ("measured in the paper"), and where it stands ("table 3, row k=1").
  std::string source, kind, where;
  std::string file;
  Place place;
  std::string pointer;
  /// What is wrong in the entry; nothing can be run for one that has any.
  Problems problems;

  const Argument* find(std::string_view name) const;
  /// Requires that there is such a parameter of that type.
  double number(std::string_view name) const;
  std::int64_t integer(std::string_view name) const;
  const std::string& text(std::string_view name) const;
  const std::vector<Json>& list(std::string_view name) const;
  /// Whether the id begins with these words: "phi" of "phi-1.0-0.1-8", not of "phil-1".
  bool is_of(std::string_view family) const;
};

/// Reads a list of entries. What is wrong in one is kept with it, and the others can be used. Adds to
/// `problems` if this is no such list, and all that is wrong if that is so of every entry. `reading` is what
/// read_json() found wrong with a text that it could read all the same: that too is kept with its entry, but
/// for whole numbers beyond 64 signed bits, which a parameter may be.
std::vector<Paper> read_papers(const Json& root, const std::string& file, Problems& problems,
                               const Problems& reading = {});

/// The shipped entries as JSON, compiled in: the program finds them wherever it is called from.
std::string_view shipped_papers();

}  // namespace netsplit::validation
