#pragma once
// JSON as it may stand within a page's script element: nothing in a text can end the element or the line.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {

/// Whole microseconds since the start: what a double of a browser holds exactly for 285 years. -1 is never.
std::int64_t microseconds(SimTime t);

/// One value, from its beginning to its end; commas come by themselves.
class PageJson {
 public:
  PageJson() = default;
  /// Texts in two languages get these display names. `words` must outlive it.
  explicit PageJson(const DisplayWords& words) : words_(&words) {}

  /// '{' or '['.
  PageJson& open(char bracket);
  PageJson& close(char bracket);
  PageJson& key(std::string_view name);
  PageJson& number(std::int64_t value);
  PageJson& time(SimTime t) { return number(microseconds(t)); }
  PageJson& text(std::string_view value);
  PageJson& text(const std::string& value) { return text(std::string_view(value)); }
  PageJson& text(const char* value) { return text(std::string_view(value)); }
  /// [English, Spanish].
  PageJson& text(const UserText& value);
  /// The same without display names, for claims and the page's own texts.
  PageJson& literal(const UserText& value);
  /// A value that is JSON already, made by another of these.
  PageJson& value(std::string_view json);
  std::string take() { return std::move(text_); }

 private:
  void comma();
  void quote(std::string_view value);
  const DisplayWords* words_ = nullptr;
  std::string text_;
};

/// Numbers pieces of JSON in the order in which they first appear, so that equal ones are written once.
class JsonPieces {
 public:
  std::uint32_t number_of(std::string json);
  /// As an array.
  void write(PageJson& out) const;

 private:
  std::map<std::string, std::uint32_t> numbers_;
};

}  // namespace netsplit::gui
