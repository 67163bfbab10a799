#include "sim/net/gml.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <pugixml.hpp>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/net/graph_builder.hpp"

namespace netsplit {
namespace {

constexpr Text kGmlNoKey{"a key is expected here, not {}", "aquí se espera una clave, no {}"};
constexpr Text kGmlNoValue{"the key {} has no value", "la clave {} no tiene valor"};
constexpr Text kGmlOpenList{"nothing closes the list that begins here with {} [",
                            "nada cierra la lista que empieza aquí con {} ["};
constexpr Text kGmlOpenText{"nothing closes the quotation mark behind {}",
                            "nada cierra las comillas que siguen a {}"};
constexpr Text kGmlClosesNothing{"this ] closes nothing", "este ] no cierra nada"};
constexpr Text kGmlTooDeep{"lists are nested more than {} deep", "hay listas anidadas a más de {} niveles"};
constexpr Text kGmlTooMany{"too large: more than {} keys", "demasiado grande: más de {} claves"};
constexpr Text kGmlSeveral{"there is more than one graph in it", "contiene más de un grafo"};
constexpr Text kGmlMissing{"{0} has no {1}", "{0} no tiene {1}"};
constexpr Text kGmlDirected{"directed is 0 or 1, not {}", "directed es 0 o 1, no {}"};

constexpr std::string_view kGmlNode = "node [ ]";
constexpr std::string_view kGmlEdge = "edge [ ]";

/// HTML's names of U+00A0 to U+00FF, which GML uses for ISO 8859-1.
constexpr std::string_view kLatin1Names[] = {
    "nbsp",   "iexcl",  "cent",   "pound",  "curren", "yen",    "brvbar", "sect",   "uml",    "copy",
    "ordf",   "laquo",  "not",    "shy",    "reg",    "macr",   "deg",    "plusmn", "sup2",   "sup3",
    "acute",  "micro",  "para",   "middot", "cedil",  "sup1",   "ordm",   "raquo",  "frac14", "frac12",
    "frac34", "iquest", "Agrave", "Aacute", "Acirc",  "Atilde", "Auml",   "Aring",  "AElig",  "Ccedil",
    "Egrave", "Eacute", "Ecirc",  "Euml",   "Igrave", "Iacute", "Icirc",  "Iuml",   "ETH",    "Ntilde",
    "Ograve", "Oacute", "Ocirc",  "Otilde", "Ouml",   "times",  "Oslash", "Ugrave", "Uacute", "Ucirc",
    "Uuml",   "Yacute", "THORN",  "szlig",  "agrave", "aacute", "acirc",  "atilde", "auml",   "aring",
    "aelig",  "ccedil", "egrave", "eacute", "ecirc",  "euml",   "igrave", "iacute", "icirc",  "iuml",
    "eth",    "ntilde", "ograve", "oacute", "ocirc",  "otilde", "ouml",   "divide", "oslash", "ugrave",
    "uacute", "ucirc",  "uuml",   "yacute", "thorn",  "yuml"};

bool is_gml_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }

/// The character that `&NAME;` is; nothing if it is none.
std::optional<std::uint32_t> character_called(std::string_view name) {
  if (name.substr(0, 1) == "#") {
    const bool is_hex = name.substr(1, 1) == "x";
    name.remove_prefix(is_hex ? 2 : 1);
    const std::uint32_t code = parse_number<std::uint32_t>(name, is_hex ? 16 : 10).value_or(0);
    const bool is_character = code > 0 && code < 0x110000 && (code < 0xd800 || code > 0xdfff);
    if (!is_character) return {};
    return code;
  }
  constexpr std::pair<std::string_view, char> kMarkup[] = {
      {"quot", '"'}, {"amp", '&'}, {"lt", '<'}, {"gt", '>'}, {"apos", '\''}};
  for (const auto& [called, character] : kMarkup)
    if (called == name) return character;
  const auto* const latin = std::find(std::begin(kLatin1Names), std::end(kLatin1Names), name);
  if (latin == std::end(kLatin1Names)) return {};
  return 0xa0 + static_cast<std::uint32_t>(latin - std::begin(kLatin1Names));
}

/// A text between quotation marks, without its escapes.
std::string unescaped(std::string_view written) {
  const std::wstring wide = pugi::as_wide(std::string(written));
  std::wstring text;
  for (std::size_t at = 0; at < wide.size(); ++at) {
    constexpr std::size_t kLongestName = 10;
    const std::size_t end = wide[at] == L'&' ? wide.substr(at, kLongestName).find(L';') : std::wstring::npos;
    const auto character = end == std::wstring::npos
                               ? std::nullopt
                               : character_called(pugi::as_utf8(wide.substr(at + 1, end - 1)));
    text += character ? static_cast<wchar_t>(*character) : wide[at];
    if (character) at += end;
  }
  return pugi::as_utf8(text);
}

class GmlReader {
 public:
  explicit GmlReader(std::string_view text) : rest_(text) {}

  GraphmlGraph read() {
    bool has_graph = false;
    while (const auto key = next_key()) {
      if (*key != "graph" || !begins_list()) {
        pass_over(*key);
        continue;
      }
      if (std::exchange(has_graph, true)) stop_reading(line_, kGmlSeveral);
      read_list("graph", [this](const std::string& inner) { read_part(inner); });
    }
    if (!rest_.empty()) stop_reading(line_, kGmlClosesNothing);
    return build();
  }

 private:
  /// Blanks and comments. A comment goes to the end of its line.
  void skip_blanks() {
    while (!rest_.empty() && (is_gml_blank(rest_[0]) || rest_[0] == '#'))
      take(rest_[0] == '#' ? std::min(rest_.find('\n'), rest_.size()) : 1);
  }
  std::string_view take(std::size_t bytes) {
    const std::string_view taken = rest_.substr(0, bytes);
    line_ += static_cast<std::uint32_t>(std::count(taken.begin(), taken.end(), '\n'));
    rest_.remove_prefix(taken.size());
    return taken;
  }
  std::string_view take_word() { return take(std::min(rest_.find_first_of(" \t\r\n[]\""), rest_.size())); }

  /// Nothing at the end of a list or of the file.
  std::optional<std::string> next_key() {
    skip_blanks();
    if (rest_.empty() || rest_[0] == ']') return {};
    if (++keys_ > kMostGraphmlParts) stop_reading(line_, kGmlTooMany, kMostGraphmlParts);
    if (!is_letter(rest_[0])) {
      const std::string_view found = rest_.substr(0, std::min(rest_.find('\n'), rest_.size()));
      stop_reading(line_, kGmlNoKey, shown_in_graph(found));
    }
    return std::string(take_word());
  }
  bool begins_list() {
    skip_blanks();
    return !rest_.empty() && rest_[0] == '[';
  }

  /// Calls use(key) for each key in the list that begins here. `use` reads the value.
  template <class Use>
  void read_list(std::string_view name, Use use) {
    const std::uint32_t begin = line_;
    if (++depth_ > kMostGraphmlDepth) stop_reading(line_, kGmlTooDeep, kMostGraphmlDepth);
    take(1);
    while (const auto key = next_key()) use(*key);
    if (rest_.empty()) stop_reading(begin, kGmlOpenList, shown_in_graph(name));
    take(1);
    --depth_;
  }
  std::string read_value(std::string_view key) {
    skip_blanks();
    if (rest_.empty() || rest_[0] == ']') stop_reading(line_, kGmlNoValue, shown_in_graph(key));
    if (rest_[0] != '"') return std::string(take_word());
    const std::size_t end = rest_.find('"', 1);
    if (end == std::string_view::npos) stop_reading(line_, kGmlOpenText, shown_in_graph(key));
    const std::string_view text = take(end + 1);
    return in_one_line(unescaped(text.substr(1, text.size() - 2)));
  }
  void pass_over(std::string_view key) {
    if (begins_list()) read_list(key, [this](const std::string& inner) { pass_over(inner); });
    else read_value(key);
  }

  void read_part(const std::string& key) {
    const bool is_node = key == "node";
    if (!begins_list()) graph_values_[key] = read_value(key);
    else if (is_node || key == "edge") (is_node ? nodes_ : edges_).push_back(read_element(key));
    else pass_over(key);
  }
  GraphElement read_element(const std::string& name) {
    GraphElement element;
    element.line = line_;
    read_list(name, [&](const std::string& key) {
      if (!begins_list()) element.values[key] = read_value(key);
      else if (key == "LabelGraphics") element.drawn = read_element(key).values["text"];
      else pass_over(key);
    });
    return element;
  }

  static std::string needed(const GraphElement& element, const char* key, std::string_view written) {
    const auto value = element.values.find(key);
    if (value == element.values.end()) stop_reading(element.line, kGmlMissing, written, key);
    return checked_text(value->second, key, written, element.line);
  }

  /// A node of yEd in a group names it as its `gid`.
  GraphmlGraph build() {
    GraphBuilder builder({kGmlNode, kGmlEdge});
    std::set<std::string> node_keys, edge_keys, groups;
    for (const GraphElement& node : nodes_) {
      for (const auto& [key, value] : node.values)
        if (node_keys.insert(key).second) builder.know_node_key(key);
      if (const auto group = node.values.find("gid"); group != node.values.end())
        groups.insert(group->second);
    }
    for (const GraphElement& edge : edges_)
      for (const auto& [key, value] : edge.values)
        if (edge_keys.insert(key).second) builder.know_edge_key(key);
    for (const GraphElement& node : nodes_) {
      const std::string id = needed(node, "id", kGmlNode);
      const auto is_group = node.values.find("isGroup");
      if (is_group != node.values.end() && is_group->second == "1" && groups.count(id) != 0)
        builder.add_frame(id, node.line);
      else builder.add_node(id, node);
    }
    const bool directed = is_directed();
    for (const GraphElement& edge : edges_)
      builder.add_edge(needed(edge, "source", kGmlEdge), needed(edge, "target", kGmlEdge), directed, edge);
    return builder.finish(graph_values_);
  }
  bool is_directed() const {
    const auto found = graph_values_.find("directed");
    if (found == graph_values_.end() || found->second == "0") return false;
    if (found->second != "1") stop_reading(0, kGmlDirected, shown_in_graph(found->second));
    return true;
  }

  std::string_view rest_;
  std::uint32_t line_ = 1;
  std::size_t depth_ = 0, keys_ = 0;
  std::vector<GraphElement> nodes_, edges_;
  std::map<std::string, std::string> graph_values_;
};

}  // namespace

std::string gml_of(std::string_view text) {
  const std::size_t begin = text.find_first_not_of(" \t\r\n");
  if (begin == std::string_view::npos || text[begin] == '<' || text[begin] == '{') return {};
  std::string utf8 = decode_text(text).value_or("");
  const std::size_t first = utf8.find_first_not_of(" \t\r\n");
  const bool is_text = first != std::string::npos;
  if (!is_text || !(is_letter(utf8[first]) || utf8[first] == '#')) return {};
  constexpr std::string_view kGraph = "graph";
  for (std::size_t at = utf8.find(kGraph); at != std::string::npos; at = utf8.find(kGraph, at + 1)) {
    const std::size_t bracket = utf8.find_first_not_of(" \t\r\n", at + kGraph.size());
    const bool begins_word = at == 0 || is_gml_blank(utf8[at - 1]);
    if (begins_word && bracket != std::string::npos && utf8[bracket] == '[') return utf8;
  }
  return {};
}

GraphmlGraph read_gml(std::string_view text) { return GmlReader(text).read(); }

}  // namespace netsplit
