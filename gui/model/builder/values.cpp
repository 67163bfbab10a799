#include "gui/model/builder/values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/comma_list.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit::gui::builder {
namespace {

template <class Tree>
Tree* through_param(Tree& tree, Tree* value) {
  if (value == nullptr || !value->is_string() || !value->text().starts_with('$')) return value;
  Tree* params = tree.find("params");
  Tree* param = params == nullptr ? nullptr : params->find(value->text().substr(1));
  return param == nullptr ? value : param;
}

template <class Tree>
Tree* child_at(Tree& parent, const std::string& key) {
  if (!parent.is_array()) return parent.find(key);
  const std::size_t position = parse_number<std::size_t>(key).value_or(parent.items().size());
  return position < parent.items().size() ? &parent.items()[position] : nullptr;
}

}  // namespace

Path below(Path path, std::string key) {
  path.push_back(std::move(key));
  return path;
}

const Json* value_at(const Json& tree, const Path& path) {
  const Json* at = &tree;
  for (const std::string& key : path)
    if (at != nullptr) at = through_param(tree, child_at(*at, key));
  return at;
}

void put_value(Json& tree, const Path& path, Json value) {
  if (value.is_null() && value_at(tree, path) == nullptr) return;
  Json* at = &tree;
  for (const std::string& key : path) {
    if (value.is_null() && &key == &path.back()) return hunt::drop(*at, key);
    if (child_at(*at, key) == nullptr) {
      if (!at->is_object()) *at = Json::object();
      at->add(key, Json());
    }
    at = through_param(tree, child_at(*at, key));
  }
  *at = std::move(value);
}

std::string word_in(const Json* value) {
  if (value == nullptr) return {};
  if (value->is_string()) return value->text();
  return value->is_object() && value->members().size() == 1 ? value->members().front().key : "";
}

std::string field_text(const Json* value) {
  if (value == nullptr) return {};
  if (value->is_string()) return value->text();
  const std::string word = word_in(value);
  if (word.empty()) return to_json_text(*value);
  const Json& inner = value->members().front().value;
  std::string inside;
  const auto add = [&](const std::string& part) { inside += (inside.empty() ? "" : ", ") + part; };
  if (inner.is_array())
    for (const Json& item : inner.items()) add(field_text(&item));
  if (inner.is_object())
    for (const JsonMember& member : inner.members()) add(member.key + "=" + field_text(&member.value));
  const std::string text = fmt::format("{}({})", word, inside);
  return typed_value(text) == *value ? text : to_json_text(*value);
}

Json typed_value(const std::string& text) {
  if (text.empty()) return {};
  Json value = value_of_setting(text);
  const std::size_t open = text.find('(');
  if (!value.is_string() || open == std::string::npos || text.back() != ')') return value;
  std::string inside = text.substr(open + 1, text.size() - open - 2);
  std::erase(inside, ' ');
  Json items = Json::array();
  for (const std::string_view item : split_at_commas(inside)) items.push(item);
  return Json::object().add(text.substr(0, open), std::move(items));
}

std::string stepped(std::string_view text, int by) {
  std::string_view rest = text;
  const auto number = take_number<std::uint32_t>(rest);
  const std::string unit(rest);
  if (!number || unit.find_first_of("., ") != std::string::npos) return {};
  // Steps of 1 up to 10, of 5 up to 100, of 50 up to 1000, and so on.
  const std::int64_t from = std::max<std::int64_t>(0, std::int64_t{*number} - (by < 0 ? 1 : 0));
  std::int64_t step = 1;
  for (std::int64_t limit = 10; limit <= from; limit *= 10) step = limit / 2;
  return fmt::format("{}{}", (from / step + (by < 0 ? 0 : 1)) * step, unit);
}

}  // namespace netsplit::gui::builder
