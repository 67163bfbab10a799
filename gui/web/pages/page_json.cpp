#include "gui/web/pages/page_json.hpp"
#include "sim/base/escape.hpp"

#include <fmt/format.h>

namespace netsplit::gui {

std::int64_t microseconds(SimTime t) { return t == kForever ? -1 : t.time_since_epoch().count() / 1000; }

void PageJson::comma() {
  if (text_.empty()) return;
  const char last = text_.back();
  if (last != '{' && last != '[' && last != ':') text_ += ',';
}

PageJson& PageJson::open(char bracket) {
  comma();
  text_ += bracket;
  return *this;
}

PageJson& PageJson::close(char bracket) {
  text_ += bracket;
  return *this;
}

PageJson& PageJson::key(std::string_view name) {
  comma();
  quote(name);
  text_ += ':';
  return *this;
}

PageJson& PageJson::number(std::int64_t value) {
  comma();
  text_ += fmt::format_int(value).c_str();
  return *this;
}

PageJson& PageJson::value(std::string_view json) {
  comma();
  text_ += json;
  return *this;
}

PageJson& PageJson::text(std::string_view value) {
  comma();
  quote(value);
  return *this;
}

PageJson& PageJson::text(const UserText& value) {
  if (words_ == nullptr) return literal(value);
  open('[');
  for (const Language language : {Language::english, Language::spanish})
    text(with_display_words(value.in(language), *words_, language));
  return close(']');
}

PageJson& PageJson::literal(const UserText& value) {
  return open('[').text(value.in(Language::english)).text(value.in(Language::spanish)).close(']');
}

void PageJson::quote(std::string_view value) { add_quoted(text_, value, JsonPlace::script); }

std::uint32_t JsonPieces::number_of(std::string json) {
  return numbers_.try_emplace(std::move(json), static_cast<std::uint32_t>(numbers_.size())).first->second;
}

void JsonPieces::write(PageJson& out) const {
  std::vector<std::string_view> in_order(numbers_.size());
  for (const auto& [json, number] : numbers_) in_order[number] = json;
  out.open('[');
  for (const std::string_view json : in_order) out.value(json);
  out.close(']');
}

}  // namespace netsplit::gui
