#include "gui/model/playback/bookmarks.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "gui/model/edit/draft.hpp"
#include "sim/base/quantity.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {
namespace {

/// The time of an entry of the file; nothing if it is none.
std::optional<SimTime> time_of(const Json& entry) {
  const Json* at = entry.find("at");
  if (at == nullptr || !at->is_string()) return {};
  const auto time = parse_quantity(at->text(), {.wanted = Unit::duration, .allow_negative = false});
  return time ? std::optional(SimTime{duration_of(*time)}) : std::nullopt;
}

Json& list_of(Json& tree) {
  if (Json* list = tree.find("bookmarks"); list != nullptr && list->is_array()) return *list;
  tree.add("bookmarks", Json::array());
  return *tree.find("bookmarks");
}

Json* find(Json& list, SimTime t, std::size_t nth) {
  for (Json& entry : list.items())
    if (time_of(entry) == t && nth-- == 0) return &entry;
  return nullptr;
}

Json& insert(Json& list, SimTime t) {
  Json entry = Json::object();
  entry.add("at", time_in_file(t));
  auto& items = list.items();
  const auto place = std::find_if(items.begin(), items.end(), [&](const Json& e) { return time_of(e) > t; });
  return *items.insert(place, std::move(entry));
}

void erase(Json& object, std::string_view key) {
  auto& members = object.members();
  members.erase(
      std::remove_if(members.begin(), members.end(), [&](const JsonMember& m) { return m.key == key; }),
      members.end());
}

std::string_view key_of(Language language) { return language == Language::spanish ? "es" : "en"; }

/// Replaces one language's words; null if nothing is left.
Json said(const Json* before, const std::string& words, Language language) {
  const Language other = language == Language::spanish ? Language::english : Language::spanish;
  const Json* kept = before != nullptr && before->is_object() ? before->find(key_of(other)) : nullptr;
  if (kept == nullptr || !kept->is_string()) return words.empty() ? Json() : Json(words);
  if (words.empty()) return *kept;
  Json both = Json::object();
  both.add("en", language == Language::english ? Json(words) : *kept);
  both.add("es", language == Language::english ? *kept : Json(words));
  return both;
}

/// The old option that has the same words or claim; null if there is none.
const Json* earlier_option(const Json* options, const WrittenQuestion::Option& option, Language language) {
  if (options == nullptr || !options->is_array()) return nullptr;
  for (const Json& old : options->items()) {
    const Json* claim = old.at("/if/that");
    if (text_in(old.find("says")).in(language) == option.says ||
        (claim != nullptr && *claim == Json(option.claim)))
      return &old;
  }
  return nullptr;
}

}  // namespace

std::vector<Bookmark> bookmarks_of(const Scenario& scenario) {
  std::vector<Bookmark> bookmarks = scenario.bookmarks;
  std::stable_sort(bookmarks.begin(), bookmarks.end(),
                   [](const Bookmark& a, const Bookmark& b) { return a.at < b.at; });
  return bookmarks;
}

std::size_t count_reached(const std::vector<Bookmark>& bookmarks, SimTime t, std::size_t nth) {
  const auto before = [](const Bookmark& bookmark, SimTime time) { return kStart + bookmark.at < time; };
  const auto first = std::lower_bound(bookmarks.begin(), bookmarks.end(), t, before);
  const auto after = std::lower_bound(first, bookmarks.end(), t + Duration{1}, before);
  return static_cast<std::size_t>(first - bookmarks.begin()) +
         std::min(static_cast<std::size_t>(after - first), nth + 1);
}

const Bookmark* bookmark_at(const std::vector<Bookmark>& bookmarks, SimTime t, std::size_t nth) {
  const std::size_t reached = count_reached(bookmarks, t, nth);
  return reached > 0 && kStart + bookmarks[reached - 1].at == t ? &bookmarks[reached - 1] : nullptr;
}

const Bookmark* next_bookmark(const std::vector<Bookmark>& bookmarks, SimTime from, int by, std::size_t nth) {
  std::size_t reached = count_reached(bookmarks, from, nth);
  if (by > 0) return reached < bookmarks.size() ? &bookmarks[reached] : nullptr;
  if (bookmark_at(bookmarks, from, nth) != nullptr) --reached;
  return reached > 0 ? &bookmarks[reached - 1] : nullptr;
}

std::size_t nth_of(const std::vector<Bookmark>& bookmarks, const Bookmark& bookmark) {
  const Bookmark* first = &bookmark;
  while (first != bookmarks.data() && (first - 1)->at == bookmark.at) --first;
  return static_cast<std::size_t>(&bookmark - first);
}

void toggle_bookmark(Json& tree, SimTime t, std::size_t nth) {
  Json& list = list_of(tree);
  if (const Json* entry = find(list, t, nth))
    list.items().erase(list.items().begin() + (entry - list.items().data()));
  else insert(list, t);
  if (list.items().empty()) erase(tree, "bookmarks");
}

void note_bookmark(Json& tree, SimTime t, const std::string& says, Language language, std::size_t nth) {
  Json& list = list_of(tree);
  Json* entry = find(list, t, nth);
  if (entry == nullptr) entry = &insert(list, t);
  Json note = said(entry->find("says"), says, language);
  erase(*entry, "says");
  if (!note.is_null()) entry->add("says", std::move(note));
}

void ask_at_bookmark(Json& tree, SimTime t, const WrittenQuestion& question, Language language,
                     std::size_t nth) {
  Json& list = list_of(tree);
  Json* entry = find(list, t, nth);
  if (entry == nullptr) entry = &insert(list, t);
  const Json before = *entry;
  const auto words = [language](const Json* old, const std::string& text) {
    if (old != nullptr && text_in(old).in(language) == text) return *old;
    // Unlike a note, it names its language, so that a translation can be added.
    Json languages = old != nullptr && old->is_object() ? *old : Json::object();
    return languages.add(std::string(key_of(language)), text);
  };
  for (const std::string_view key : {"options", "number", "within", "node"}) erase(*entry, key);
  entry->add("ask", words(before.find("ask"), question.text));
  if (question.kind == WrittenQuestion::Kind::node) entry->add("node", question.claim);
  if (question.kind == WrittenQuestion::Kind::number) entry->add("number", question.claim);
  if (question.kind == WrittenQuestion::Kind::number && !question.within.empty())
    entry->add("within", question.within);
  if (question.kind != WrittenQuestion::Kind::options) return;
  Json options = Json::array();
  std::set<std::string> kept;
  for (const WrittenQuestion::Option& option : question.options) {
    const Json* old = earlier_option(before.find("options"), option, language);
    Json item{{"says", words(old == nullptr ? nullptr : old->find("says"), option.says)},
              {"if", Json{{"at", time_in_file(option.at)}, {"that", option.claim}}}};
    if (old != nullptr && old->find("id") != nullptr && kept.insert(to_json_text(*old->find("id"))).second)
      item.add("id", *old->find("id"));
    options.push(std::move(item));
  }
  entry->add("options", std::move(options));
}

}  // namespace netsplit::gui
