#pragma once
// A course of two lessons, for the tests of its pages.

#include <string>

#include "tests/cli/program.hpp"

namespace netsplit::tests {

/// The first lesson has a try with the run of the second lesson, and a try with a run of its own.
inline std::string small_course() {
  return R"json({"name": "small", "title": "A small course", "claims": "claims.json", "chapters": [
  {"title": "Silence", "lessons": [
    {"name": "cut", "title": {"en": "The cut", "es": "El corte"}, "scenario": "small", "claims": [1],
     "before": {"en": "A cable breaks.", "es": "Un cable se rompe."}, "after": "Heartbeats </script> stop.",
     "takeaway": "Silence is <b>not</b> death.",
     "try": [{"says": "Wait longer.", "variant": "patient"}, {"says": "Wait less.", "set": {"timeout": "2s"}}],
     "exercise": {"tune": "Notice the cut.", "expect": ["noticed"],
                  "settings": [{"name": "timeout", "values": ["15s", "3s"]}]}}]},
  {"title": "Waiting", "lessons": [
    {"name": "patience", "title": {"en": "Patience", "es": "Paciencia"}, "scenario": "small", "variant": "patient",
     "builds-on": ["cut"],
     "exercise": {"mystery": "Find the fault.", "watch": [{"of": "count(suspect)"}],
                  "set": {"/timeline": [{"at": "20s", "crash": "b"}], "/expect": [], "/bookmarks": [], "/variants": {}}}}]}]})json";
}

/// The first lesson has a picture and a summary.
inline std::string pictured_course() {
  return R"json({"name": "pictured", "lessons": [
    {"name": "first", "scenario": "small",
     "picture": {"file": "square.svg", "says": "A red square.", "words": {"colour": "red"}},
     "summary": {"file": "square.svg", "says": "A blue square.", "words": {"colour": "blue"}}},
    {"name": "second", "scenario": "small"}]})json";
}

/// Writes the course with its scenario, claims and teacher's notes. Returns the path of course.json.
inline std::string write_small_course(const Folder& folder, const std::string& text = small_course()) {
  folder.file("small/small.json", replaced(small_scenario(), "\"variants\"", R"json("bookmarks": [
    {"at": "11s", "ask": "Will b suspect a?", "options": [
      {"says": "yes", "if": {"at": "19s", "that": "count(suspect by b) == 1"}},
      {"says": "no", "if": {"at": "19s", "that": "count(suspect by b) == 0"}}]},
    {"at": "12s", "ask": "How many suspicions will there be?", "number": "count(suspect)"}],
  "variants")json"));
  folder.file("small/claims.json", R"json({"claims": [
    {"number": 1, "says": "Timeouts find failures.", "verdict": "with-conditions", "note": "Cuts look the same."}]})json");
  folder.file("small/square.svg", R"(<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40">
    <rect width="40" height="40" fill="{colour}"/></svg>)");
  folder.file("small/teacher.json",
              R"json({"lessons": {"cut": {"misconceptions": "For teachers only."}}})json");
  return folder.file("small/course.json", text);
}

}  // namespace netsplit::tests
