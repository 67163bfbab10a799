#pragma once
// The one path from an operator's input to the answer of `review` or `replay`. The command line,
// the window and the browser all take it.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/incident/replay.hpp"
#include "sim/clusters/inquiry/input.hpp"
#include "sim/clusters/review/examination.hpp"

namespace netsplit::inquiry {

using config::Field;

/// What the user says beside the files. A replay reads only its own part, and the other jobs only `cluster`.
struct Request {
  advice::ClusterRequest cluster{};
  incident::ReplayRequest replay{};
  bool is_exhaustive = false;
  /// The keys of the files that the user knows to change no result.
  std::vector<std::string> harmless{};
};

/// Reads the fields of a front end. Throws BadInput.
Request read_request(Job job, const advice::TypedFields& typed, const config::FieldNames& names);

/// Whether neither the request nor a file gives the number of members, although the job needs it.
bool lacks_size(const Input& input, const Request& request);

/// How a front end makes runs.
struct Means {
  /// As in review::ReviewOptions.
  unsigned jobs = 1;
  review::ForEach on_threads{};
  /// It gets the runs so far, and cancels by returning false.
  std::function<bool(std::uint64_t runs)> go_on = [](std::uint64_t) { return true; };
  /// The same for the bytes of the logs.
  std::function<bool(std::uint64_t bytes)> read_on = [](std::uint64_t) { return true; };
  /// It gets the warnings about the logs.
  std::function<void(const Problems&)> warn = [](const Problems&) {};
};

/// A run that shows a risk, or a fault that fits the logs.
struct ShownRun {
  std::string says;
  /// A risk has a name for advice::named_scenario(). A fault has a tree.
  std::string scenario{};
  Overrides overrides{};
  Json tree{};
  /// A cell of the page's matrix leads to it too.
  bool has_cell = false;
};

/// Where a page will be shown.
struct PageUse {
  Language language = Language::english;
  /// It begins the commands.
  std::string program = "./netsplit";
  /// A form above the page has these fields, so the page leaves them out.
  std::vector<Field> form{};
  /// If it is set, the cells are links, and the page has no command.
  std::function<std::string(const std::string& scenario, const Overrides&)> link_to{};
};

class Inquiry {
 public:
  /// Plans the runs. `registry` must outlive the object. Requires a known size. Throws BadInput.
  Inquiry(Input input, Request request, const Registry& registry, Means means,
          const LoadedPrograms& programs = {});
  /// A comparison that the caller has planned, with its study. `prepared` must outlive the object too.
  Inquiry(const batch::Prepared& prepared, advice::Study study, const advice::SearchOptions& options,
          const Registry& registry, Means means);
  // The pending review refers to the options.
  Inquiry(const Inquiry&) = delete;
  Inquiry& operator=(const Inquiry&) = delete;

  /// The caller may make its runs before finish(). Null if there is none.
  advice::Search* search() const { return pending_.search.get(); }
  /// Whether the first advice of search() is the verdict, so that a front end may show it early.
  bool has_early_verdict() const;
  /// Makes the remaining runs. Returns false if the front end has cancelled them. Throws BadInput.
  bool finish();

  // The functions from here on require a finished inquiry.

  /// One for each primary, and for each host whose file differs. Those that are not safe come first, and the
  /// page shows the first. Empty for the other jobs.
  const std::vector<review::Review>& reviews() const { return reviews_; }
  /// Null for the other jobs.
  const incident::Replay* replay() const { return replay_ ? &*replay_ : nullptr; }

  /// A file that opens without a network.
  std::string html(const PageUse& use) const;
  /// The same page for the window.
  Json panels(const PageUse& use) const;
  /// The values that the runs had for the fields that the user has left out.
  std::map<Field, std::string> assumed_values(Language language) const;
  std::vector<ShownRun> runs(Language language) const;

 private:
  void begin_comparison(const LoadedPrograms& programs);
  void begin_review(const LoadedPrograms& programs);
  void finish_reviews();
  void finish_replay();
  advice::Page advice_page(const PageUse& use) const;

  Input input_;
  Request request_;
  const Registry& registry_;
  Means means_;
  review::ReviewOptions options_;
  /// Only for a comparison. It points at `own_plan_`, unless the caller has made the plan.
  const batch::Prepared* prepared_ = nullptr;
  std::optional<batch::Prepared> own_plan_;
  review::PendingReview pending_;
  LoadedPrograms programs_;
  std::vector<review::Review> reviews_;
  std::optional<incident::Replay> replay_;
};

}  // namespace netsplit::inquiry
