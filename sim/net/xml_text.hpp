#pragma once
// An XML text, parsed by pugixml within the bounds of graphml.hpp: in the encoding that it declares, with the
// line of each element and of each error.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/net/graphml.hpp"

namespace pugi {
class xml_document;  // NOLINT(readability-identifier-naming)
class xml_node;      // NOLINT(readability-identifier-naming)
}  // namespace pugi

namespace netsplit {

class XmlText {
 public:
  /// Parses; O(bytes).
  explicit XmlText(std::string_view bytes);
  ~XmlText();
  XmlText(const XmlText&) = delete;
  XmlText& operator=(const XmlText&) = delete;

  /// Why it cannot be read: not well-formed, too large, too deep, or with a document type of its own
  /// declarations, whose entities would have to be expanded.
  const std::optional<GraphmlError>& error() const { return error_; }
  /// Requires that there is no error.
  pugi::xml_node root() const;
  /// From 1. Quick when asked for elements in their order.
  std::uint32_t line_of(const pugi::xml_node& element);

 private:
  std::uint32_t line_at(std::size_t offset);
  template <class... A>
  GraphmlError error_at(std::size_t offset, const Text& sentence, const A&... arguments);
  std::optional<GraphmlError> read();
  std::optional<GraphmlError> check_tree();
  GraphmlError wrong_markup(int status, std::size_t offset);
  GraphmlError wrong_end();

  /// In UTF-8. `text_` is a view of it.
  std::string converted_;
  std::string_view text_;
  std::unique_ptr<pugi::xml_document> document_;
  std::optional<GraphmlError> error_;
  std::size_t counted_to_ = 0;
  std::uint32_t line_there_ = 1;
};

}  // namespace netsplit
