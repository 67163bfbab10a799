#include "sim/net/xml_text.hpp"

#include <algorithm>
#include <iterator>
#include <pugixml.hpp>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"

namespace netsplit {
namespace {

constexpr Text kXmlNone{"this is neither GraphML nor GML", "esto no es ni GraphML ni GML"};
constexpr Text kGraphmlParts{"too large: more than {} elements and attributes",
                             "demasiado grande: más de {} elementos y atributos"};
constexpr Text kXmlWithHint{"{}; {}", "{}; {}"};
constexpr Text kXmlBad{"not well-formed XML: {}", "no es XML correcto: {}"};
constexpr Text kXmlDeclarations{"a document type with declarations of its own is not read",
                                "no se lee un tipo de documento con declaraciones propias"};
constexpr Text kXmlTooDeep{"elements are nested more than {} deep",
                           "hay elementos anidados a más de {} niveles"};
constexpr Text kXmlEndsMarkup{"the file ends in the middle of a tag or comment",
                              "el archivo termina en medio de una etiqueta o un comentario"};
constexpr Text kXmlTagUnnamed{"not well-formed XML: < without a name", "no es XML correcto: < sin un nombre"};
constexpr Text kXmlAttributes{
    "not well-formed XML: the attributes of <{}> are not written as name=\"value\" with blanks between them",
    "no es XML correcto: los atributos de <{}> no están escritos como nombre=\"valor\" y separados"};
constexpr Text kXmlTagOpen{"not well-formed XML: the tag of <{}> does not end as it should",
                           "no es XML correcto: la etiqueta de <{}> no termina como debe"};
constexpr Text kXmlClosesNothing{"not well-formed XML: </{}> closes nothing",
                                 "no es XML correcto: </{}> no cierra nada"};
constexpr Text kXmlClosesOther{"not well-formed XML: found </{0}>, expected </{1}>",
                               "no es XML correcto: </{0}> está donde debería estar </{1}>"};
constexpr Text kXmlEndsInside{"the file ends inside <{}>", "el archivo termina dentro de <{}>"};

constexpr std::size_t kNowhere = std::string_view::npos;
/// Columns of a name in a sentence.
constexpr std::size_t kShownName = 40;

/// Characters that no XML text has: a sign of another kind of file.
bool is_binary(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 && c != '\t' && c != '\n' && c != '\r';
}

/// The encoding that the mark or the XML declaration names.
Encoding xml_encoding_of(std::string_view bytes) {
  constexpr std::size_t kDeclaration = 200;
  pugi::xml_document beginning;
  const auto named = beginning.load_buffer(bytes.data(), std::min(bytes.size(), kDeclaration)).encoding;
  return named == pugi::encoding_latin1 ? Encoding{"ISO-8859-1"} : marked_encoding(bytes);
}

/// The name in a tag: "node" of `<node id="a">` and of `</node>`.
std::string name_in(std::string_view tag) {
  tag.remove_prefix(tag.substr(0, 2) == "</" ? 2 : 1);
  return shorten(tag.substr(0, tag.find_first_of(" \t\r\n/><=\"'")), kShownName);
}

pugi::xml_node last_element(pugi::xml_node node) {
  node = node.last_child();
  while (node && node.type() != pugi::node_element) node = node.previous_sibling();
  return node;
}

pugi::xml_node last_opened(const pugi::xml_document& document) {
  pugi::xml_node node = document;
  while (const pugi::xml_node inner = last_element(node)) node = inner;
  return node;
}

std::size_t offset_of(const pugi::xml_node& node) { return static_cast<std::size_t>(node.offset_debug()); }

/// Where "&#0;" stands: a text of C would end there.
std::size_t find_zero(std::string_view text) {
  std::size_t at = text.find("&#");
  while (at != kNowhere) {
    const std::size_t end = text.find_first_not_of("x0", at + 2);
    if (end != kNowhere && text[end] == ';') return at;
    at = text.find("&#", at + 2);
  }
  return kNowhere;
}

/// Stops at the first node that is too much.
struct Bounds : pugi::xml_tree_walker {
  bool for_each(pugi::xml_node& node) override {
    at = node;
    if (node.type() != pugi::node_element) return true;
    parts += 1 + static_cast<std::size_t>(std::distance(node.attributes_begin(), node.attributes_end()));
    is_too_deep = static_cast<std::size_t>(depth()) >= kMostGraphmlDepth;
    return !is_too_deep && parts <= kMostGraphmlParts;
  }
  pugi::xml_node at;
  std::size_t parts = 0;
  bool is_too_deep = false;
};

}  // namespace

XmlText::XmlText(std::string_view bytes) : document_(std::make_unique<pugi::xml_document>()) {
  // pugixml converts too, but keeps the text to itself, and lines are counted there.
  auto text = decode_text(bytes, xml_encoding_of(bytes));
  if (!text) {
    error_ = GraphmlError{say(kXmlWithHint, text.error().message, text.error().hint), text.error().line};
    return;
  }
  converted_ = std::move(*text);
  text_ = converted_;
  error_ = read();
}
XmlText::~XmlText() = default;

pugi::xml_node XmlText::root() const { return last_element(*document_); }

std::uint32_t XmlText::line_of(const pugi::xml_node& element) { return line_at(offset_of(element)); }

std::uint32_t XmlText::line_at(std::size_t offset) {
  if (offset < counted_to_) {
    counted_to_ = 0;
    line_there_ = 1;
  }
  const std::string_view between = text_.substr(counted_to_, offset - counted_to_);
  line_there_ += static_cast<std::uint32_t>(std::count(between.begin(), between.end(), '\n'));
  counted_to_ = offset;
  return line_there_;
}

template <class... A>
GraphmlError XmlText::error_at(std::size_t offset, const Text& sentence, const A&... arguments) {
  return {say(sentence, arguments...), line_at(offset)};
}

std::optional<GraphmlError> XmlText::read() {
  if (std::any_of(text_.begin(), text_.end(), is_binary)) return GraphmlError{say(kXmlNone), 0};
  // An element takes 64 bytes of the tree: what is far too large does not get one.
  if (static_cast<std::size_t>(std::count(text_.begin(), text_.end(), '<')) > 4 * kMostGraphmlParts)
    return GraphmlError{say(kGraphmlParts, kMostGraphmlParts), 0};
  constexpr unsigned kHow = pugi::parse_default | pugi::parse_doctype | pugi::parse_fragment;
  const auto result = document_->load_buffer(text_.data(), text_.size(), kHow, pugi::encoding_utf8);
  // The tree has all that comes before an error.
  if (auto problem = check_tree()) return problem;
  if (!result) return wrong_markup(result.status, static_cast<std::size_t>(result.offset));
  if (!root()) return error_at(text_.size(), kXmlNone);
  if (const std::size_t zero = find_zero(text_); zero != kNowhere) return error_at(zero, kXmlBad, "&#0;");
  return std::nullopt;
}

std::optional<GraphmlError> XmlText::check_tree() {
  bool has_root = false;
  for (const pugi::xml_node& node : document_->children()) {
    const std::size_t at = offset_of(node);
    if (node.type() == pugi::node_doctype) {
      if (std::string_view(node.value()).find('[') != kNowhere) return error_at(at, kXmlDeclarations);
    } else if (node.type() != pugi::node_element) {
      return error_at(at, kXmlNone);
    } else if (std::exchange(has_root, true)) {
      return error_at(at, kXmlBad, "<" + shorten(node.name(), kShownName) + ">");
    }
  }
  Bounds bounds;
  document_->traverse(bounds);
  if (bounds.is_too_deep) return error_at(offset_of(bounds.at), kXmlTooDeep, kMostGraphmlDepth);
  if (bounds.parts > kMostGraphmlParts)
    return error_at(offset_of(bounds.at), kGraphmlParts, kMostGraphmlParts);
  return std::nullopt;
}

GraphmlError XmlText::wrong_markup(int status, std::size_t offset) {
  if (status == pugi::status_end_element_mismatch) return wrong_end();
  const bool in_attributes = status == pugi::status_bad_attribute;
  const bool opens = in_attributes || status == pugi::status_bad_start_element;
  const bool is_tag = opens || status == pugi::status_bad_end_element;
  const char* begins = is_tag || status == pugi::status_unrecognized_tag ? "<" : "<!";
  if (status == pugi::status_bad_pi) begins = "<?";
  // A quotation mark that is missing shows only in a later tag.
  const std::size_t at =
      opens ? offset_of(last_opened(*document_)) - 1 : std::min(text_.rfind(begins, offset), text_.size());
  const std::string_view tag = text_.substr(at);
  // Comments and the like have no other fault than that they do not end, once they have begun.
  constexpr std::size_t kLongestEnd = 3;
  const bool is_cut_off = is_tag ? tag.find('>') == kNowhere : offset + kLongestEnd >= text_.size();
  if (is_cut_off) return error_at(at, kXmlEndsMarkup);
  if (!is_tag) return error_at(at, kXmlTagUnnamed);
  return error_at(at, in_attributes ? kXmlAttributes : kXmlTagOpen, name_in(tag));
}

/// Tells which element is open where the tags go wrong. Behind the last element that opened there are closing
/// tags only.
GraphmlError XmlText::wrong_end() {
  std::vector<std::string_view> open;
  std::size_t at = 0;
  for (pugi::xml_node node = last_element(*document_); node; node = last_element(node)) {
    open.emplace_back(node.name());
    at = offset_of(node);
  }
  if (!open.empty()) {
    while (text_[at] != '>')
      at = text_[at] == '"' || text_[at] == '\'' ? text_.find(text_[at], at + 1) + 1 : at + 1;
    if (text_[at - 1] == '/') open.pop_back();
  }
  while ((at = text_.find('<', at)) != kNowhere) {
    const std::string_view tag = text_.substr(at);
    std::string_view end = ">";
    if (tag.substr(0, 4) == "<!--") end = "-->";
    else if (tag.substr(0, 2) == "<!") end = "]]>";
    else if (tag.substr(0, 2) == "<?") end = "?>";
    const std::size_t length = tag.find(end);
    if (length == kNowhere) return error_at(at, kXmlEndsMarkup);
    if (tag.substr(0, 2) == "</") {
      if (open.empty()) return error_at(at, kXmlClosesNothing, name_in(tag));
      if (name_in(tag) != shorten(open.back(), kShownName))
        return error_at(at, kXmlClosesOther, name_in(tag), shorten(open.back(), kShownName));
      open.pop_back();
    }
    at += length;
  }
  return error_at(text_.size(), kXmlEndsInside,
                  open.empty() ? std::string() : shorten(open.back(), kShownName));
}

}  // namespace netsplit
