#pragma once
// Runs a scenario with each value of one setting and the seeds 1 to n, and collects the figures of its
// endings. It needs no results file, so a page can use it. It ranks nothing, because one fault cannot justify
// a choice.

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/model/builder/endings.hpp"
#include "gui/model/builder/forms.hpp"
#include "gui/model/edit/draft.hpp"
#include "sim/pictures/slide.hpp"

namespace netsplit::gui::builder {

inline constexpr std::size_t kMostStudyValues = 12, kMostStudySeeds = 1000;

struct StudyColumn {
  /// In the order of the columns.
  enum class Kind : std::uint8_t { harm, failures, main, other };
  std::string name;
  UserText title;
  Kind kind = Kind::other;
  /// Nothing for a share in [0, 1].
  std::optional<Unit> unit{};
  /// By value of the setting: one number for each run that has one.
  std::vector<std::vector<double>> samples{};
};

class SeedStudy {
 public:
  /// Throws BadInput if the scenario refuses a value, or if there are too many values or seeds.
  SeedStudy(const Draft& draft, const Field& setting, std::vector<std::string> values, std::size_t seeds);

  /// Makes a run, and returns its figures as bytes. Requires number < total(). Throws BadInput if the run
  /// cannot finish.
  std::string run(std::size_t number) const;
  /// Adds the figures of run number done(). They may come from an equal study in another worker.
  void take(std::string_view figures);
  std::size_t done() const { return runs_.size(); }
  std::size_t total() const { return values_.size() * seeds_; }
  const std::vector<std::string>& values() const { return values_; }
  const UserText& setting() const { return setting_; }
  /// Covers the seeds that all values have run.
  std::vector<StudyColumn> columns() const;

 private:
  struct Figure {
    /// Without samples.
    StudyColumn column;
    double value = 0;
  };
  static std::vector<Figure> figures_of(const Simulation& run);

  UserText setting_;
  std::vector<std::string> values_;
  std::size_t seeds_;
  std::vector<Draft> drafts_;
  /// Seed by seed, and within a seed by value.
  std::vector<std::vector<Figure>> runs_;
};

// seed_study_chart.cpp

/// "3.39 s ± 0.21 s": the mean and its 95 % interval.
UserText mean_text(const StudyColumn& column, std::size_t row, const SeedStudy& study);
/// Names the lowest and the highest mean, or says that chance can explain their difference.
UserText finding_of(const StudyColumn& column, const SeedStudy& study);
/// A bar for each mean, and a dot for each run.
pictures::Slides chart_of(const StudyColumn& column, const SeedStudy& study);

}  // namespace netsplit::gui::builder
