#include "sim/clusters/inquiry/inquiry.hpp"

#include <algorithm>

#include "sim/base/comma_list.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/incident/page/page.hpp"

namespace netsplit::inquiry {
namespace {

/// Unwinds a job that its front end has cancelled.
struct Cancelled : std::exception {};

review::ReviewOptions options_for(const Means& means, bool is_exhaustive) {
  const auto progress = [go_on = means.go_on](std::uint64_t runs) {
    if (!go_on(runs)) throw Cancelled{};
  };
  return {means.jobs, means.on_threads, progress, is_exhaustive};
}

std::vector<std::string> keys_in(std::string_view list) {
  const std::vector<std::string_view> parts = split_at_commas(list);
  return {parts.begin(), parts.end()};
}

/// A review of another size than the manifests' says nothing about their cluster.
void doubt_size(config::Settings& settings, const advice::ClusterRequest& request) {
  constexpr Text kOtherSize{"the manifest has {} replicas, but the runs have another size",
                            "el manifiesto tiene {} réplicas, pero las ejecuciones tienen otro tamaño"};
  constexpr Text kScaled{
      "an autoscaler changes the number of members. Review its least and its greatest size",
      "un autoscaler cambia el número de miembros. Revise su tamaño mínimo y el máximo"};
  constexpr Text kSeveralSizes{
      "the files have workloads of different sizes. Name only the manifest of the members",
      "los archivos tienen cargas de trabajo de distintos tamaños. Indique solo el manifiesto de los miembros"};
  const config::Manifests& manifests = settings.manifests;
  if (manifests.autoscaler) settings.add_doubtful("maxReplicas", *manifests.autoscaler, say(kScaled));
  else if (manifests.replicas.size() > 1 && manifests.size_line)
    settings.add_doubtful("replicas", *manifests.size_line, say(kSeveralSizes));
  else if (manifests.size() && manifests.size_line && request.nodes &&
           (request.nodes->least > *manifests.size() || request.nodes->most < *manifests.size()))
    settings.add_doubtful("replicas", *manifests.size_line, say(kOtherSize, *manifests.size()));
}

template <class Page>
Page without_form(Page page, const PageUse& use) {
  std::erase_if(page.fields, [&](const clusters::ReportField& field) {
    return std::ranges::contains(use.form, field.key, config::key_of);
  });
  return page;
}

}  // namespace

Request read_request(Job job, const advice::TypedFields& typed, const config::FieldNames& names) {
  Request request{{names}, {names}};
  for (const auto& [field, text] : typed)
    if (job == Job::replay) request.replay.set(field, text);
    else if (field == Field::exhaustive) request.is_exhaustive = true;
    else if (field == Field::harmless) std::ranges::copy(keys_in(text), std::back_inserter(request.harmless));
    else request.cluster.set(field, text);
  request.cluster.derive_size();
  return request;
}

bool lacks_size(const Input& input, const Request& request) {
  // Settings that netsplit does not model are refused for any size.
  const auto& settings = input.settings;
  const bool is_settled =
      settings && (settings->servers || settings->manifests.size() || settings->unsupported);
  return input.job != Job::replay && !is_settled && !request.cluster.nodes && request.cluster.members.empty();
}

Inquiry::Inquiry(Input input, Request request, const Registry& registry, Means means,
                 const LoadedPrograms& programs)
    : input_(std::move(input)),
      request_(std::move(request)),
      registry_(registry),
      means_(std::move(means)),
      options_(options_for(means_, request_.is_exhaustive)) {
  INVARIANT(!lacks_size(input_, request_), "the front end has asked for the number of members");
  if (input_.job == Job::compare) begin_comparison(programs);
  else if (input_.job == Job::review) begin_review(programs);
  else request_.replay.settings = input_.settings;
}

Inquiry::Inquiry(const batch::Prepared& prepared, advice::Study study, const advice::SearchOptions& options,
                 const Registry& registry, Means means)
    : registry_(registry),
      means_(std::move(means)),
      options_(options_for(means_, false)),
      prepared_(&prepared),
      pending_{std::make_shared<advice::Search>(std::move(study), prepared, registry, options), {}} {}

void Inquiry::begin_comparison(const LoadedPrograms& programs) {
  advice::Cluster cluster = advice::read_cluster(request_.cluster);
  cluster.programs = programs;
  batch::Plan plan;
  const advice::Campaign campaign = advice::campaign_for(request_.cluster, cluster, {});
  advice::Study study = advice::add_study(campaign, {}, plan);
  Problems problems;
  own_plan_ = batch::prepare(std::move(plan), registry_, problems);
  if (!own_plan_) throw BadInput(std::move(problems));
  prepared_ = &*own_plan_;
  pending_.search =
      std::make_shared<advice::Search>(std::move(study), *prepared_, registry_, advice::SearchOptions{});
}

void Inquiry::begin_review(const LoadedPrograms& programs) {
  config::Settings& settings = input_.settings.value();
  const auto admit = [&](config::Settings& one) {
    config::require_supported(one);
    doubt_size(one, request_.cluster);
    one.declare_harmless(request_.harmless);
    config::require_includes(one, request_.cluster.names);
  };
  admit(settings);
  std::ranges::for_each(settings.others, admit);
  programs_ = programs;
  pending_ = review::begin_review(settings, request_.cluster, programs, registry_, options_);
}

bool Inquiry::has_early_verdict() const {
  const auto& settings = input_.settings;
  return !settings || (settings->unread.empty() && settings->defects.empty() && settings->others.empty());
}

void Inquiry::finish_reviews() {
  std::vector<review::Review> all{pending_.finish()};
  std::uint64_t earlier = all.front().runs;
  review::ReviewOptions options = options_;
  options.progress = [&](std::uint64_t runs) { options_.progress(earlier + runs); };
  for (const config::Settings& other : input_.settings.value().others) {
    all.push_back(review::begin_review(other, request_.cluster, programs_, registry_, options).finish());
    earlier += all.back().runs;
  }
  std::ranges::stable_sort(
      all, {}, [](const review::Review& one) { return std::pair(one.is_safe(), !one.has_unsafe_fault()); });
  reviews_ = std::move(all);
}

void Inquiry::finish_replay() {
  Problems warnings;
  logs::Logs lines = logs::read_logs(input_.logs.logs, warnings, [&](std::uint64_t bytes) {
    if (!means_.read_on(bytes)) throw Cancelled{};
  });
  means_.warn(warnings);
  incident::check_logs(lines, input_.logs, request_.replay);
  incident::Runner runner(registry_, options_.progress);
  const auto compare = [&](const config::Settings& from, const config::Parameters& to, std::size_t members) {
    review::ReviewOptions options = options_;
    options.progress = [&](std::uint64_t runs) { options_.progress(runner.runs() + runs); };
    return review::compare_settings(from, to, members, registry_, options);
  };
  replay_ = incident::replay(std::move(lines), request_.replay, runner, compare);
}

bool Inquiry::finish() try {
  if (input_.job == Job::compare) review::finish_search(*pending_.search, options_);
  if (input_.job == Job::review && reviews_.empty()) finish_reviews();
  if (input_.job == Job::replay && !replay_) finish_replay();
  return true;
} catch (const Cancelled&) {
  return false;
}

advice::Page Inquiry::advice_page(const PageUse& use) const {
  INVARIANT(!reviews_.empty() || prepared_ != nullptr, "the inquiry has finished, and is no replay");
  advice::Page page = !reviews_.empty()
                          ? page_of(reviews_.front(), use.program, use.language)
                          : page_of(pending_.search->advice(), *prepared_, use.program, use.language);
  for (std::size_t r = 1; r < reviews_.size(); ++r) {
    std::string& verdict = page.leads.emplace_back();
    for (const advice::Page::Span& span : page_of(reviews_[r], use.program, use.language).verdict)
      verdict += span.text;
  }
  if (!use.link_to) return page;
  page.watch.clear();
  for (advice::Page::MatrixGroup& group : page.matrix)
    for (advice::Page::MatrixRow& row : group.rows)
      for (advice::Page::MatrixCell& cell : row.cells)
        if (!cell.scenario.empty()) cell.link = use.link_to(cell.scenario, cell.overrides);
  return page;
}

std::string Inquiry::html(const PageUse& use) const {
  return replay_ ? to_html(without_form(page_of(*replay_, request_.replay, use.language), use))
                 : to_html(without_form(advice_page(use), use));
}

Json Inquiry::panels(const PageUse& use) const {
  return replay_ ? to_json(without_form(page_of(*replay_, request_.replay, use.language), use))
                 : to_json(without_form(advice_page(use), use));
}

std::map<Field, std::string> Inquiry::assumed_values(Language language) const {
  std::map<Field, std::string> values;
  for (const clusters::ReportField& shown :
       replay_ ? page_of(*replay_, request_.replay, language).fields : advice_page({language}).fields)
    if (const auto field = config::field_with_key(shown.key); field && !request_.cluster.has(*field))
      values[*field] = shown.value;
  return values;
}

std::vector<ShownRun> Inquiry::runs(Language language) const {
  std::vector<ShownRun> all;
  if (replay_) {
    for (const incident::Explanation& one : replay_->explanations.all)
      all.push_back({.says = one.text.in(language), .tree = one.scenario});
    return all;
  }
  if (!reviews_.empty()) {
    for (const review::Risk& risk : reviews_.front().risks)
      all.push_back({risk.says.in(language), risk.scenario, risk.overrides, {}, !risk.is_hunted});
    return all;
  }
  const advice::Page page = advice_page({language});
  for (const advice::Page::MatrixGroup& group : page.matrix)
    for (const advice::Page::MatrixRow& row : group.rows)
      if (const advice::Page::MatrixCell& own = row.cells.front(); own.rank >= advice::Rank::degraded)
        all.push_back({row.title + ": " + own.ending, own.scenario, own.overrides, {}, true});
  return all;
}

}  // namespace netsplit::inquiry
