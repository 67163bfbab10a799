// Reads JSON. nlohmann's SAX parser decides what is JSON and decodes the strings; its positions are
// late, so a cursor of our own walks over the same text and says where each token stands.

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/node_names.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/json_source.hpp"
#include "sim/scenario/sentences.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <numeric>
#include <system_error>
#include <utility>

#include "sim/base/parse_number.hpp"
#include "sim/base/read_file.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit {
namespace {

constexpr Text kJsonTooLargeInteger{
    "{} is too large: whole numbers go from -9223372036854775808 to 9223372036854775807",
    "{} es demasiado grande: los enteros van de -9223372036854775808 a 9223372036854775807"};
constexpr Text kJsonTooSmallNumber{"{} is too close to 0", "{} está demasiado cerca de 0"};
constexpr Text kJsonTooManyValues{"the file has more than {} values, which is the limit",
                                  "el archivo tiene más de {} valores, que es el límite"};
constexpr Text kJsonTooDeep{"there are more than {} nested levels", "hay más de {} niveles anidados"};
constexpr Text kJsonDuplicate{"the name {0} is already used on line {1}",
                              "el nombre {0} ya se usa en la línea {1}"};
constexpr Text kFileDatabase{"this is an SQLite database, not JSON",
                             "esto es una base de datos SQLite, no JSON"};
constexpr Text kFileDatabaseHint{"if `batch` wrote it, `compare` shows its results",
                                 "si la escribió `batch`, `compare` muestra sus resultados"};
constexpr Text kFileEmpty{"the file is empty", "el archivo está vacío"};

}  // namespace

/// Builds the tree from the parser's events. A method that returns false ends the reading.
/// The names of the methods are nlohmann's.
class JsonBuilder {
 public:
  /// `shifts` are of repairs that the text has had.
  JsonBuilder(std::string_view text, const std::vector<Shift>& shifts, std::string_view file,
              Problems& problems)
      : file_(file), problems_(problems), end_(text, &shifts), last_(text, &shifts) {}

  bool null() { return take(4) && put(Json{}); }
  bool boolean(bool value) { return take(value ? 4 : 5) && put(Json{value}); }
  bool number_integer(std::int64_t) { return put_number(); }
  bool number_unsigned(std::uint64_t) { return put_number(); }
  bool number_float(double, const std::string&) { return put_number(); }
  bool string(std::string& text) { return take_string() && put(Json{std::move(text)}); }
  bool binary(nlohmann::json::binary_t&) { return false; }

  bool start_object(std::size_t) { return open(Json::object(), '{'); }
  bool end_object() {
    report_repeated(open_.back());
    return close();
  }
  bool start_array(std::size_t) { return open(Json::array(), '['); }
  bool end_array() { return close(); }

  bool key(std::string& name) {
    take_string();
    open_.back().json.members().push_back({std::move(name), last_.place(), {}, false});
    after_ = Stop::After::name;
    return true;
  }

  /// The text is not JSON behind the last token that was taken.
  bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception&) {
    Stop stop{last_, end_, after_, '\0', {}, {}};
    if (!open_.empty()) {
      const Json& json = open_.back().json;
      stop.bracket = json.is_object() ? '{' : '[';
      stop.bracket_place = json.place();
      if (after_ == Stop::After::name) stop.name = json.members().back().key;
    }
    Complaint complaint = explain(stop);
    const bool is_about_value = after_ == Stop::After::value && complaint.place == last_.place();
    const std::string where = after_ == Stop::After::name ? pointer_here()
                              : is_about_value            ? pointer_to_last()
                                                          : pointer();
    error_ = Problem{file_,
                     complaint.place,
                     where,
                     std::move(complaint.message),
                     std::move(complaint.hint),
                     Severity::error,
                     true};
    repair_ = std::move(complaint.repair);
    for (Open& open : open_) {
      if (open.json.is_object()) report_repeated(open);
    }
    return false;
  }

  Json take_root() { return std::move(root_); }
  /// The syntax error that ended the reading, and what was meant there if that is plain.
  const std::optional<Problem>& error() const { return error_; }
  const std::optional<Repair>& repair() const { return repair_; }

 private:
  struct Open {
    Json json;
    /// Its name or number in what surrounds it, for pointers.
    std::string step;
  };

  void complain(Place place, std::string where, UserText message, UserText hint = {}, bool column = false) {
    problems_.add(
        {file_, place, std::move(where), std::move(message), std::move(hint), Severity::error, column});
  }

  /// Steps over the next token, which has so many bytes.
  bool take(std::size_t bytes) {
    end_.skip_separators();
    last_ = end_;
    end_.advance(bytes);
    return true;
  }
  bool take_string() {
    end_.skip_separators();
    INVARIANT(end_.peek() == '"', "the reader's two views of the text differ");
    return take(string_length(end_.rest()));
  }

  bool put_number() {
    end_.skip_separators();
    const std::string_view text = end_.rest().substr(0, number_length(end_.rest()));
    INVARIANT(!text.empty(), "the reader's two views of the text differ");
    take(text.size());
    const bool whole = text.find_first_of(".eE") == std::string_view::npos;
    if (whole && !parse_number<std::int64_t>(text)) {
      complain(last_.place(), pointer_here(), say(kJsonTooLargeInteger, cut_short(text, 40)));
    } else if (!parse_number<double>(text)) {
      complain(last_.place(), pointer_here(), say(kJsonTooSmallNumber, cut_short(text, 40)));
    }
    return put(Json::of_number(std::string(text)));
  }

  /// Puts a finished value where it belongs.
  bool put(Json json) {
    json.set_place(last_.place());
    return count() && attach(std::move(json));
  }
  bool attach(Json json) {
    after_ = Stop::After::value;
    if (open_.empty()) {
      root_ = std::move(json);
    } else if (Json& around = open_.back().json; around.is_object()) {
      around.members().back().value = std::move(json);
    } else {
      around.push(std::move(json));
    }
    return true;
  }

  bool count() {
    if (++values_ <= kMostValues) return true;
    complain(last_.place(), {}, say(kJsonTooManyValues, kMostValues));
    return false;
  }

  bool open(Json json, char bracket) {
    take(1);
    INVARIANT(last_.peek() == bracket, "the reader's two views of the text differ");
    if (open_.size() == Json::kDeepest) {
      // A pointer of so many steps would hide the message.
      complain(last_.place(), {}, say(kJsonTooDeep, Json::kDeepest), {}, true);
      return false;
    }
    json.set_place(last_.place());
    open_.push_back({std::move(json), next_step()});
    after_ = Stop::After::opening;
    return count();
  }

  bool close() {
    take(1);
    Json json = std::move(open_.back().json);
    open_.pop_back();
    return attach(std::move(json));
  }

  /// The step from the innermost open value to the one that is being read.
  std::string next_step() const {
    if (open_.empty()) return {};
    const Json& around = open_.back().json;
    if (around.is_array()) return fmt::format("{}", around.items().size());
    // Longer names would only be cut again where the pointer is shown.
    return around.members().empty() ? std::string() : cut_short(around.members().back().key, 80);
  }
  /// The pointer to the innermost open value; empty when it would not be kept.
  std::string pointer() const {
    std::string result;
    if (problems_.full()) return result;
    for (std::size_t i = 1; i < open_.size(); ++i) result = pointer_to(result, open_[i].step);
    return result;
  }
  std::string pointer_here() const {
    return open_.empty() ? std::string() : pointer_to(pointer(), next_step());
  }

  /// The pointer to the last value of the innermost open one.
  std::string pointer_to_last() const {
    const bool in_array = !open_.empty() && open_.back().json.is_array();
    if (!in_array) return pointer_here();
    return pointer_to(pointer(), fmt::format("{}", open_.back().json.items().size() - 1));
  }

  /// Marks and reports the names of the innermost object that appear again.
  void report_repeated(Open& object) {
    std::vector<JsonMember>& members = object.json.members();
    std::vector<std::size_t> order(members.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::sort(order.begin(), order.end(), [&members](std::size_t a, std::size_t b) {
      const int sign = members[a].key.compare(members[b].key);
      return sign != 0 ? sign < 0 : a < b;
    });
    for (std::size_t first = 0, i = 1; i < order.size(); ++i) {
      JsonMember& member = members[order[i]];
      const JsonMember& original = members[order[first]];
      if (member.key != original.key) {
        first = i;
        continue;
      }
      member.repeated = true;
      if (problems_.full()) {
        problems_.add(Problem{});
        continue;
      }
      const std::string name = cut_short(member.key, 80);
      complain(member.key_place, pointer_to(pointer_of(object), name),
               say(kJsonDuplicate, shown(name), original.key_place.line));
    }
  }
  std::string pointer_of(const Open& object) const {
    std::string result;
    for (std::size_t i = 1; i < open_.size() && &open_[i - 1] != &object; ++i)
      result = pointer_to(result, open_[i].step);
    return result;
  }

  std::string file_;
  Problems& problems_;
  Cursor end_;
  Cursor last_;
  Stop::After after_ = Stop::After::nothing;
  std::vector<Open> open_;
  Json root_;
  std::size_t values_ = 0;
  std::optional<Problem> error_;
  std::optional<Repair> repair_;
};

namespace {

/// Refuses bytes that are plainly no JSON, before they are parsed.
std::expected<std::string, Complaint> text_of_json(std::string_view bytes) {
  if (bytes.size() > kLargestFile)
    return std::unexpected(Complaint{{}, larger_than(kLargestFile).message, {}});
  if (bytes.starts_with("SQLite format 3"))
    return std::unexpected(Complaint{{}, say(kFileDatabase), say(kFileDatabaseHint)});
  auto text = decode_text(bytes);
  if (!text)
    return std::unexpected(Complaint{{text.error().line, 0}, text.error().message, text.error().hint});
  if (trimmed(*text).empty()) return std::unexpected(Complaint{{}, say(kFileEmpty), {}});
  return std::move(*text);
}

void add_complaint(Problems& problems, std::string_view file, Complaint complaint) {
  const bool column = complaint.place.known() && complaint.place.column != 0;
  problems.add({std::string(file),
                complaint.place,
                {},
                std::move(complaint.message),
                std::move(complaint.hint),
                Severity::error,
                column});
}

enum class Syntax { strict, as_people_write };

/// Syntax errors that are looked for in one text, and the size beyond which the first one ends the reading.
constexpr std::size_t kMostRepairs = 50;
constexpr std::size_t kLargestRepaired = std::size_t{1} << 20U;

/// Writes into the text what was meant, and keeps by how much the rest of the line moves.
Shift apply(const Repair& repair, std::string& text) {
  Cursor there(text);
  there.advance(repair.offset);
  const std::uint32_t line = there.place().line;
  const std::string_view removed = std::string_view(text).substr(repair.offset, repair.length);
  const auto before = static_cast<std::int64_t>(column_of(removed, removed.size()));
  text.replace(repair.offset, repair.length, repair.text);
  return {repair.offset + repair.text.size(), line,
          static_cast<std::int64_t>(column_of(repair.text, repair.text.size())) - before};
}

/// Where a syntax error leaves no doubt about what was meant, it is reported and the reading goes on with
/// that.
std::optional<Json> read_text(std::string_view bytes, std::string_view file, Syntax syntax,
                              Problems& problems) {
  auto decoded = text_of_json(bytes);
  if (!decoded) {
    add_complaint(problems, file, std::move(decoded.error()));
    return std::nullopt;
  }
  std::string& text = *decoded;
  if (syntax == Syntax::as_people_write) {
    if (auto strict = without_comments(text)) text = std::move(*strict);
  }
  std::vector<Shift> shifts;
  Place last_error;
  while (true) {
    Problems others;
    JsonBuilder builder(text, shifts, file, others);
    const bool whole = nlohmann::json::sax_parse(text.data(), text.data() + text.size(), &builder);
    if (const auto& error = builder.error()) {
      if (shifts.empty() && syntax == Syntax::as_people_write) {
        if (auto foreign = explain_foreign_file(text)) {
          add_complaint(problems, file, std::move(*foreign));
          return std::nullopt;
        }
      }
      if (error->place == last_error) return std::nullopt;
      last_error = error->place;
      problems.add(*error);
      const auto& repair = builder.repair();
      if (repair && shifts.size() < kMostRepairs && text.size() <= kLargestRepaired &&
          syntax == Syntax::as_people_write) {
        shifts.push_back(apply(*repair, text));
        continue;
      }
    }
    problems.add(others);
    return whole ? std::optional(builder.take_root()) : std::nullopt;
  }
}

void forget_places(Json& json) {
  json.set_place({});
  if (json.is_array()) {
    for (Json& item : json.items()) forget_places(item);
  } else if (json.is_object()) {
    for (JsonMember& member : json.members()) {
      member.key_place = {};
      forget_places(member.value);
    }
  }
}

}  // namespace

std::optional<Json> read_json(std::string_view bytes, std::string_view file_name, Problems& problems) {
  return read_text(bytes, file_name, Syntax::as_people_write, problems);
}

// The library's digits, because reports had them first: one in three thousand has a digit more than it needs.
Json Json::fraction(double value) { return of_number(nlohmann::json(value).dump()); }

Json json_or_text(std::string_view text) {
  Problems problems;
  std::optional<Json> json = read_text(text, "", Syntax::strict, problems);
  if (!json || !problems.empty()) return Json{text};
  forget_places(*json);
  return std::move(*json);
}

Json value_of_setting(std::string_view text) {
  const auto open = text.find('(');
  const auto is_word = [](std::string_view word) {
    return !word.empty() && std::all_of(word.begin(), word.end(), [](char c) {
      return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
    });
  };
  if (open == std::string_view::npos || text.back() != ')' || !is_word(text.substr(0, open)))
    return json_or_text(text);
  Json parameters = Json::object();
  std::string_view inside = text.substr(open + 1, text.size() - open - 2);
  while (!inside.empty()) {
    // A comma inside brackets or quotes belongs to the value.
    std::size_t end = 0;
    int depth = 0;
    bool quoted = false;
    for (; end < inside.size() && (inside[end] != ',' || depth > 0 || quoted); ++end) {
      if (inside[end] == '"') quoted = !quoted;
      if (inside[end] == '(' || inside[end] == '[' || inside[end] == '{') ++depth;
      if (inside[end] == ')' || inside[end] == ']' || inside[end] == '}') --depth;
    }
    const auto part = inside.substr(0, end);
    const auto equals = part.find('=');
    if (equals == std::string_view::npos) return Json(text);
    std::string_view name = part.substr(0, equals);
    while (!name.empty() && name.front() == ' ') name.remove_prefix(1);
    parameters.add(std::string(name), value_of_setting(part.substr(equals + 1)));
    inside.remove_prefix(std::min(end + 1, inside.size()));
  }
  Json choice = Json::object();
  choice.add(std::string(text.substr(0, open)), std::move(parameters));
  return choice;
}

}  // namespace netsplit
