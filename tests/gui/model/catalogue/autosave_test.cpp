// What a window leaves behind that breaks off with unsaved edits.

#include "gui/model/catalogue/autosave.hpp"

#include <filesystem>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

namespace rescue_test {

using namespace netsplit;
using namespace netsplit::gui;
using netsplit::tests::Folder;

Draft saved_draft(const std::string& path) {
  Problems problems;
  Draft draft(path, {}, problems);
  REQUIRE(draft.has_tree());
  return draft;
}

void shorten(Json& tree) { tree.add("length", "7s"); }

}  // namespace rescue_test

using namespace rescue_test;

TEST_CASE("unsaved edits are on the disk while they run, and stay there if the window breaks off") {
  const Folder folder;
  const std::string file = folder.file("small.json", netsplit::tests::small_scenario());
  Draft draft = saved_draft(file);
  auto broken_off = std::make_unique<Rescue>(folder / "state");
  broken_off->keep(draft);
  CHECK_FALSE(std::filesystem::exists(folder / "state"));
  draft.edit(rescue_test::shorten);
  broken_off->keep(draft);
  // A process that is gone runs no destructors.
  static const Rescue* const gone = broken_off.release();
  REQUIRE(gone != nullptr);

  Rescue next(folder / "state");
  const std::string left = next.left_of(file);
  REQUIRE_FALSE(left.empty());
  CHECK(saved_draft(left).tree().find("length")->text() == "7s");
  next.keep(draft);
  CHECK(next.left_of(file) == left);
  CHECK(next.left_of(folder / "other.json").empty());
}

TEST_CASE("an orderly end leaves no copy, nor does saving") {
  const Folder folder;
  const std::string file = folder.file("small.json", netsplit::tests::small_scenario());
  Draft draft = saved_draft(file);
  draft.edit(rescue_test::shorten);
  {
    Rescue rescue(folder / "state");
    rescue.keep(draft);
    CHECK_FALSE(std::filesystem::is_empty(folder / "state"));
    draft.save(file);
    rescue.keep(draft);
    CHECK(std::filesystem::is_empty(folder / "state"));
    draft.edit(rescue_test::shorten);
    rescue.keep(draft);
  }
  CHECK(std::filesystem::is_empty(folder / "state"));
}
