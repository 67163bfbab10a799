#pragma once
// The setup of a run: the variant of its scenario, what was set, and the seed. Menus, titles and dialogs say
// it from here.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "gui/model/edit/draft.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

struct Setup {
  struct Variant {
    std::string name;
    /// What people read as its name.
    UserText title;
    /// May be empty.
    UserText about;
  };
  /// The variants of the file, in its order, without the base; none once a variant was changed by hand.
  std::vector<Variant> variants;
  /// Empty: the base. Of a scenario that was changed by hand: as it was before.
  std::string variant;
  UserText variant_title;
  /// "split-brain.strategy=keep-oldest"
  std::vector<std::string> sets;
  std::uint64_t seed = 0;
  /// The file has another one.
  bool is_other_seed = false;
  bool is_edited = false;
};

Setup setup_of(const Draft& draft, const Blueprint& blueprint);

/// "variant retry, split-brain.strategy=keep-oldest, seed 7": what is not the base.
std::string setup_text(const Setup& setup, Language language);

/// "strategy=keep-oldest, seed 7": the same without what is the file's own, and without a variant that a list
/// shows. Empty for the scenario as it is written.
std::string changes_text(const Setup& setup, Language language);

/// Settings as one line of a dialog has them, apart at spaces; a space within brackets, quotes or in a text
/// without
/// "=" behind it belongs to its setting: "period=every 5s law=normal(a=1, b=2)" are two.
std::vector<std::string> settings_in(std::string_view line);
std::string line_of_settings(const std::vector<std::string>& settings);

/// The command line's way to the same run: "./netsplit run FILE --seed 7 --variant retry".
std::string run_command(const Draft& draft, const Blueprint& blueprint);

/// Tells what is wrong and what to write instead, without the places in files: for text that was typed into a
/// dialog.
std::string reasons_text(const Problems& problems, Language language);
/// The same for the first error only, in both languages. Empty if there is no error.
UserText first_reason(const Problems& problems);

}  // namespace netsplit::gui
