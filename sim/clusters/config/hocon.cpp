// Resolves the assignments of HOCON files: merges, substitutions and concatenations.

#include "sim/clusters/config/hocon.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

constexpr Text kExpandsTooFar{
    "the substitutions here are nested too deeply, or their result is too large",
    "las sustituciones están demasiado anidadas, o su resultado es demasiado grande"};
constexpr Text kMixedKinds{"a text, a list and an object cannot be joined with each other",
                           "no se pueden unir entre sí textos, listas y objetos"};

/// A unit of work is one comparison of paths, or one byte of a text.
constexpr std::size_t kMostWork = 60'000'000, kWorkOfValue = 100, kLongestChain = 300;

using Kind = Hocon::Kind;

void merge_earlier(Hocon& value, Hocon earlier) {
  if (value.hides_earlier) return;
  if (value.kind == Kind::absent) {
    earlier.optional.merge(value.optional);
    if (earlier.origin.line == 0) earlier.origin = value.origin;
    value = std::move(earlier);
    return;
  }
  value.missing.merge(earlier.missing);
  value.hides_earlier = earlier.hides_earlier && earlier.kind != Kind::unresolved;
  for (auto& [key, member] : earlier.members) merge_earlier(value.members[key], std::move(member));
}

/// Returns the object that has the value at this path.
Hocon nested(std::string_view path, Hocon value) {
  if (path.empty()) return value;
  const std::size_t end = path.find(kKeyEnd);
  Hocon object{Kind::object, value.origin};
  object.members.emplace(path.substr(0, end), nested(path.substr(end + 1), std::move(value)));
  return object;
}

class HoconResolver {
 public:
  HoconResolver(std::vector<Assignment> rows, const HoconOptions& options)
      : rows_(std::move(rows)), options_(options) {}

  Hocon root() { return look_up("", rows_.size()); }

 private:
  /// An assignment, and the path below it that is wanted.
  using Request = std::pair<std::size_t, std::string>;

  /// Returns the value that the first `count` assignments give to a path.
  Hocon look_up(const std::string& path, std::size_t count) {
    Hocon value;
    work_ += count;
    for (std::size_t r = count; r-- > 0 && !value.hides_earlier;) {
      const std::string& own = rows_[r].path;
      const std::size_t common = std::min(own.size(), path.size());
      if (own.compare(0, common, path, 0, common) != 0 || (path.empty() && own[0] == kUnnamed)) continue;
      const Request request{r, path.substr(common)};
      // A cycle looks back at the earlier value.
      if (std::ranges::contains(open_, request)) continue;
      open_.push_back(request);
      const std::string_view below = std::string_view(own).substr(common);
      const std::size_t levels = 1 + static_cast<std::size_t>(std::ranges::count(below, kKeyEnd));
      work_ += kWorkOfValue * levels;
      depth_ += levels;
      merge_earlier(value, nested(below, concatenate(rows_[r].value, request)));
      depth_ -= levels;
      open_.pop_back();
    }
    return value;
  }

  Hocon concatenate(const std::vector<Piece>& pieces, const Request& request) {
    const Origin& origin = rows_[request.first].origin;
    if (work_ > kMostWork || depth_ > kLongestChain) refuse_at(origin, say(kExpandsTooFar));
    if (pieces.size() == 1) return evaluate(pieces.front(), request);
    Hocon whole{.origin = origin};
    std::string gap;
    for (const Piece& piece : pieces) {
      if (piece.kind == Piece::Kind::space) {
        gap += piece.text;
        continue;
      }
      // Typesafe Config ignores a word behind a list, such as a semicolon.
      if (whole.kind == Kind::list && piece.kind == Piece::Kind::word) continue;
      Hocon next = evaluate(piece, request);
      if ((next.kind == Kind::text || next.kind == Kind::null) && request.second.empty())
        next.text.insert(0, std::exchange(gap, ""));
      if (request.second.empty() && (whole.kind != Kind::object || next.kind != Kind::object)) {
        append(whole, std::move(next));
      } else {
        merge_earlier(next, std::move(whole));
        whole = std::move(next);
      }
    }
    if (whole.kind == Kind::text && request.second.empty()) whole.text += gap;
    return whole;
  }

  static void append(Hocon& whole, Hocon next) {
    if (whole.kind == Kind::absent) return merge_earlier(whole, std::move(next));
    whole.missing.merge(next.missing);
    whole.optional.merge(next.optional);
    if (next.kind == Kind::unresolved) whole.kind = Kind::unresolved;
    if (next.kind == Kind::absent || whole.kind == Kind::unresolved) return;
    for (Kind* kind : {&whole.kind, &next.kind})
      if (*kind == Kind::null) *kind = Kind::text;
    if (next.kind != whole.kind) refuse_at(whole.origin, say(kMixedKinds));
    whole.text += next.text;
    std::ranges::move(next.items, std::back_inserter(whole.items));
  }

  Hocon evaluate(const Piece& piece, const Request& request) {
    work_ += kWorkOfValue + piece.text.size();
    if (piece.kind >= Piece::Kind::required) return substitute(piece, request);
    Hocon value{.origin = rows_[request.first].origin,
                .hides_earlier = piece.kind != Piece::Kind::empty_object};
    if (!request.second.empty()) return value;
    if (piece.kind == Piece::Kind::empty_object) value.kind = Kind::object;
    else if (piece.kind == Piece::Kind::list) value.kind = Kind::list;
    else value.kind = piece.kind == Piece::Kind::word && piece.text == "null" ? Kind::null : Kind::text;
    value.text = piece.text;
    ++depth_;
    for (const std::vector<Piece>& pieces : piece.items) {
      Hocon item = concatenate(pieces, request);
      value.missing.insert(item.missing.begin(), item.missing.end());
      if (item.kind == Kind::unresolved) value.kind = Kind::unresolved;
      if (item.kind != Kind::absent) value.items.push_back(std::move(item));
    }
    --depth_;
    return value;
  }

  Hocon substitute(const Piece& piece, const Request& request) {
    const Assignment& row = rows_[request.first];
    const auto at = [&](const std::string& target) {
      const bool contains_itself = row.path.size() > target.size() && row.path.starts_with(target);
      return contains_itself ? Hocon{}
                             : look_up(target + request.second,
                                       target.starts_with(row.path) ? row.earlier : rows_.size());
    };
    Hocon value = at(piece.scope + piece.text);
    if (value.kind == Kind::absent && !piece.scope.empty()) value = at(piece.text);
    value.origin = row.origin;
    // An object merges here, whatever it has replaced at its own place.
    if (value.kind == Kind::object && request.second.empty()) value.hides_earlier = false;
    if (value.kind != Kind::absent || !request.second.empty()) return value;
    std::string name = piece.text.substr(0, piece.text.size() - 1);
    std::ranges::replace(name, kKeyEnd, '.');
    if (const auto given = options_.variables.find(name); given != options_.variables.end()) {
      work_ += given->second.size();
      return {.kind = Kind::text, .origin = row.origin, .text = given->second, .hides_earlier = true};
    }
    value.hides_earlier = piece.kind == Piece::Kind::required;
    if (value.hides_earlier) value.kind = Kind::unresolved;
    (value.hides_earlier ? value.missing : value.optional).insert(name);
    return value;
  }

  std::vector<Assignment> rows_;
  const HoconOptions& options_;
  std::vector<Request> open_;
  std::size_t work_ = 0, depth_ = 0;
};

}  // namespace

const Hocon* Hocon::find(std::string_view path) const {
  const std::size_t dot = path.find('.');
  const auto member = members.find(path.substr(0, dot));
  if (member == members.end()) return nullptr;
  return dot == std::string_view::npos ? &member->second : member->second.find(path.substr(dot + 1));
}

Hocon read_hocon(const std::vector<SourceFile>& files, const HoconOptions& options, Problems& warnings) {
  return HoconResolver(parse_hocon(files, options, warnings), options).root();
}

std::optional<Duration> hocon_duration(std::string_view text) {
  constexpr std::pair<std::string_view, double> kUnits[] = {
      {" ns nano nanos nanosecond nanoseconds ", 1},
      {" us micro micros microsecond microseconds ", 1e3},
      {"  ms milli millis millisecond milliseconds ", 1e6},
      {" s second seconds ", 1e9},
      {" m minute minutes ", 60e9},
      {" h hour hours ", 3600e9},
      {" d day days ", 86'400e9}};
  constexpr double kCentury = 3.15e18;  // nanoseconds
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  const double number = take_number<double>(text).value_or(-1);
  std::string unit(text);
  std::erase_if(unit, [](char c) { return c == ' ' || c == '\t'; });
  for (const auto& [names, factor] : kUnits)
    if (names.contains(" " + unit + " ") && number >= 0 && number * factor < kCentury)
      return Duration{std::llround(number * factor)};
  return {};
}

std::optional<bool> hocon_boolean(std::string_view text) {
  if (text == "true" || text == "yes" || text == "on") return true;
  if (text == "false" || text == "no" || text == "off") return false;
  return {};
}

}  // namespace netsplit::config
