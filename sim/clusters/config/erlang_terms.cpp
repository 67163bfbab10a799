#include "sim/clusters/config/erlang_terms.hpp"

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

constexpr Text kTermUnclosed{"the closing {} for this line is missing",
                             "falta el {} que cierra lo que se abre en esta línea"};
constexpr Text kTermMismatch{"this {} has no matching opening bracket",
                             "este {} no corresponde a ningún signo de apertura"};
constexpr Text kTermsTooLarge{"the settings have more than {} values, or more than {} levels",
                              "los ajustes tienen más de {} valores o más de {} niveles"};

class TermReader {
 public:
  explicit TermReader(const SourceFile& file) : here_{file.path, 1}, rest_(file.text) {}

  /// Reads up to the bracket `closer`, or to the end if it is empty.
  std::vector<Term> terms(std::string_view closer, std::size_t depth) {
    const std::uint32_t opened = here_.line;
    std::vector<Term> all;
    for (skip_gap(); !rest_.empty() && !is_at("]})"); skip_gap()) {
      if (++count_ > kMostAssignments || depth > kDeepestNesting)
        refuse_at(here_, say(kTermsTooLarge, kMostAssignments, kDeepestNesting));
      all.push_back(term(depth));
    }
    if (const std::string_view found = take(1); found != closer) {
      if (found.empty()) refuse_at({here_.file, opened}, say(kTermUnclosed, closer));
      refuse_at(here_, say(kTermMismatch, found));
    }
    return all;
  }

 private:
  bool is_at(std::string_view signs) const { return !rest_.empty() && signs.contains(rest_[0]); }

  std::string_view take(std::size_t bytes) {
    const std::string_view taken = rest_.substr(0, bytes);
    here_.line += static_cast<std::uint32_t>(std::ranges::count(taken, '\n'));
    rest_.remove_prefix(taken.size());
    return taken;
  }

  /// The size of a tag of a template that begins here, and ends in this line. Otherwise 0.
  std::size_t tag_size(std::string_view open, std::string_view close) const {
    constexpr std::size_t kLongestTag = 300;
    if (!rest_.starts_with(open)) return 0;
    const std::string_view near = rest_.substr(0, kLongestTag);
    const std::size_t end = near.find(close, open.size());
    return end < near.find('\n') ? end + close.size() : 0;
  }

  /// Skips blanks, commas, comments, and the statements of a template.
  void skip_gap() {
    while (true) {
      if (is_at(" \t\r\n\f,.")) take(1);
      else if (is_at("%")) take(rest_.find('\n'));
      else if (rest_.starts_with("<%=") || take(tag_size("<%", "%>") + tag_size("{%", "%}")).empty()) return;
    }
  }

  std::size_t placeholder_size() const {
    // "${" is also the character {, and "{{a, b}}" is a tuple.
    if (rest_.size() > 2 && rest_.starts_with("${") && is_letter(rest_[2])) return tag_size("${", "}");
    if (const std::size_t size = tag_size("{{", "}}"); size != 0 && rest_.find_first_of(",{}", 2) == size - 2)
      return size;
    return tag_size("<%=", "%>");
  }

  std::string_view quoted() {
    const std::string_view quote = rest_.substr(0, rest_.starts_with("\"\"\"\n") ? 3 : 1);
    for (std::size_t at = quote.size(); at < rest_.size(); ++at) {
      if (rest_.substr(at).starts_with(quote)) return take(at + quote.size());
      if (rest_[at] == '\\' && quote.size() == 1) ++at;
    }
    refuse_at(here_, say(kTermUnclosed, quote));
  }

  Term term(std::size_t depth) {
    using Kind = Term::Kind;
    struct Brackets {
      std::string_view open, close;
      Kind kind;
    };
    constexpr Brackets kBrackets[] = {
        {"{", "}", Kind::tuple}, {"[", "]", Kind::list}, {"#{", "}", Kind::other}, {"(", ")", Kind::other}};
    const std::uint32_t line = here_.line;
    if (const std::size_t size = placeholder_size()) return {Kind::word, line, take(size)};
    for (const Brackets& pair : kBrackets) {
      if (!rest_.starts_with(pair.open)) continue;
      take(pair.open.size());
      return {pair.kind, line, {}, terms(pair.close, depth + 1)};
    }
    if (is_at("\"")) return {Kind::string, line, quoted()};
    if (is_at("'")) {
      const std::string_view atom = quoted();
      return {Kind::word, line, atom.substr(1, atom.size() - 2)};
    }
    // Any character can follow a dollar sign.
    std::size_t least = is_at("$") ? 2 : 1;
    if (rest_.starts_with("$\\")) least = 3;
    return {Kind::word, line, take(rest_.find_first_of(" \t\r\n,{}[]()'\"%$", least))};
  }

  Origin here_;
  std::string_view rest_;
  std::size_t count_ = 0;
};

}  // namespace

std::vector<Term> read_terms(const SourceFile& file) { return TermReader(file).terms("", 0); }

}  // namespace netsplit::config
