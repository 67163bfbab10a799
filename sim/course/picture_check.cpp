#include "sim/course/picture_check.hpp"

#include <algorithm>
#include <pugixml.hpp>
#include <set>
#include <utility>

#include "sim/base/characters.hpp"
#include "sim/base/say.hpp"

namespace netsplit::course {
namespace {

constexpr Text kImageCutShort{"the file is incomplete. Save or copy it again",
                              "el archivo está incompleto. Guárdelo o cópielo de nuevo"};
constexpr Text kSvgLine{"line {0}: {1}", "línea {0}: {1}"};
constexpr Text kSvgEncoding{"the file is not in UTF-8. Save it as UTF-8",
                            "el archivo no está en UTF-8. Guárdelo como UTF-8"};
constexpr Text kSvgMarkup{"a tag is misspelt or not closed. In a text, write < as &lt;",
                          "hay una etiqueta mal escrita o sin cerrar. En un texto, escriba < como &lt;"};
constexpr Text kSvgRoot{
    "the file must contain one <svg> element and nothing around it. Save only the picture",
    "el archivo debe contener un solo elemento <svg> y nada alrededor. Guarde solo la imagen"};
constexpr Text kSvgSign{
    "{} is not valid XML. Write & as &amp; and < as &lt;, and type other signs directly",
    "{} no es XML válido. Escriba & como &amp; y < como &lt;, y los demás signos tal cual"};
constexpr Text kSvgAttributeTwice{"the attribute {} appears twice. Remove one",
                                  "el atributo {} aparece dos veces. Quite uno"};
constexpr Text kSvgPrefix{"{} has an undeclared prefix. Remove it, or declare it with xmlns",
                          "{} tiene un prefijo sin declarar. Quítelo o declárelo con xmlns"};
constexpr Text kSvgComment{"a comment contains --. Remove it", "un comentario contiene --. Quítelo"};

/// Leaves all text as it is, so that offsets and entities can be checked.
constexpr unsigned kRawXml = pugi::parse_cdata | pugi::parse_comments | pugi::parse_fragment;

/// Checks the rules of XML that pugixml does not enforce.
class StrictXml : public pugi::xml_tree_walker {
 public:
  explicit StrictXml(std::string_view svg) : has_own_entities_(svg.contains("<!ENTITY")) {}

  bool for_each(pugi::xml_node& node) override {
    offset = node.offset_debug();
    if (node.type() == pugi::node_comment) {
      if (std::string_view(node.value()).contains("--")) defect = say(kSvgComment);
      return defect.empty();
    }
    if (node.type() == pugi::node_pcdata) check_text(node.value());
    check_prefix(node, node.name());
    std::set<std::string_view> names;
    for (const pugi::xml_attribute& attribute : node.attributes()) {
      if (!names.insert(attribute.name()).second) defect = say(kSvgAttributeTwice, shown(attribute.name()));
      check_prefix(node, attribute.name());
      check_text(attribute.value());
    }
    if (depth() == 0 && (std::exchange(has_root_, true) || !std::string_view(node.name()).ends_with("svg")))
      defect = say(kSvgRoot);
    return defect.empty();
  }

  UserText defect;
  std::ptrdiff_t offset = 0;

 private:
  void check_text(std::string_view text) {
    constexpr std::string_view kEntities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&apos;"};
    for (auto at = text.find_first_of("&<"); at != std::string_view::npos && defect.empty();
         at = text.find_first_of("&<", at + 1)) {
      const std::string_view word =
          text.substr(at, std::min(text.find_first_of("; \n", at), text.size()) + 1 - at);
      const bool is_entity =
          word.starts_with('&') && word.ends_with(';') &&
          (has_own_entities_ || word.starts_with("&#") || std::ranges::contains(kEntities, word));
      if (!is_entity) defect = say(kSvgSign, shown(word));
    }
  }
  void check_prefix(pugi::xml_node node, std::string_view name) {
    const std::size_t colon = name.find(':');
    if (colon == std::string_view::npos || name.starts_with("xml")) return;
    const std::string declaration = "xmlns:" + std::string(name.substr(0, colon));
    while (!node.empty() && node.attribute(declaration.c_str()).empty()) node = node.parent();
    if (node.empty()) defect = say(kSvgPrefix, shown(name));
  }

  bool has_own_entities_, has_root_ = false;
};

UserText svg_defect(std::string_view svg) {
  const auto at = [svg](std::ptrdiff_t offset, const UserText& defect) {
    return say(kSvgLine, 1 + std::ranges::count(svg.substr(0, static_cast<std::size_t>(offset)), '\n'),
               defect);
  };
  pugi::xml_document document;
  const pugi::xml_parse_result parsed = document.load_buffer(svg.data(), svg.size(), kRawXml);
  for (std::string_view rest = svg; parsed.encoding == pugi::encoding_utf8 && !rest.empty();
       rest.remove_prefix(character_length(rest)))
    if (character_length(rest) == 0) return at(rest.data() - svg.data(), say(kSvgEncoding));
  StrictXml strict(svg);
  if (!document.traverse(strict)) return at(strict.offset, strict.defect);
  if (!parsed) return at(parsed.offset, say(kSvgMarkup));
  return document.document_element().empty() ? at(0, say(kSvgRoot)) : UserText{};
}

}  // namespace

std::string completed_svg(std::string svg) {
  // Browsers refuse blanks before the declaration.
  if (const std::size_t begin = svg.find_first_not_of(" \t\r\n"), end = svg.find("?>");
      end != std::string::npos && begin == svg.find("<?xml"))
    svg = svg.substr(begin, end + 2 - begin) + svg.substr(0, begin) + svg.substr(end + 2);
  pugi::xml_document document;
  document.load_buffer(svg.data(), svg.size(), kRawXml, pugi::encoding_utf8);
  const pugi::xml_node root = document.child("svg");
  if (root.empty()) return svg;
  std::string added;
  if (root.attribute("xmlns").empty()) added += " xmlns=\"http://www.w3.org/2000/svg\"";
  if (root.attribute("xmlns:xlink").empty() && svg.contains("xlink:"))
    added += " xmlns:xlink=\"http://www.w3.org/1999/xlink\"";
  const bool has_font = std::string_view(root.attribute("style").value()).contains("font-size");
  if (root.attribute("font-size").empty() && !has_font) added += " font-size=\"16\"";
  return svg.insert(static_cast<std::size_t>(root.offset_debug()) + std::string_view("svg").size(), added);
}

UserText defect_of(const Picture::Image& image) {
  const std::string& bytes = image.content;
  if (image.media_type == Picture::Image::kSvg) return svg_defect(bytes);
  // A JPEG file has an end marker after the start of its last scan.
  const std::size_t end = image.media_type == "image/png" ? bytes.find("IEND\xAE\x42\x60\x82")
                                                          : bytes.find("\xFF\xD9", bytes.rfind("\xFF\xDA"));
  return end == std::string::npos ? say(kImageCutShort) : UserText{};
}

}  // namespace netsplit::course
