#include "sim/clusters/advice/study.hpp"

#include <algorithm>
#include <span>

#include "sim/base/say.hpp"
#include "sim/clusters/case_json.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::advice {
namespace {

constexpr int kStudyFormat = 1;
constexpr Text kStudyDamaged{"its study is damaged, or from a later version of netsplit: {}",
                             "su estudio está dañado o viene de una versión posterior de netsplit: {}"};
constexpr Text kStudyWrongKey{"\"{}\" has a wrong value", "\"{}\" tiene un valor incorrecto"};
constexpr Text kStudyDamagedHint{"repeat the command that wrote the plan",
                                 "repita la orden que escribió el plan"};

Json both_languages(const UserText& text) { return {{"en", text.en}, {"es", text.es}}; }

Json both_languages(const std::vector<UserText>& texts) {
  Json all = Json::array();
  for (const UserText& text : texts) all.push(both_languages(text));
  return all;
}

using clusters::CaseJson;

[[noreturn]] void refuse_study(std::string_view key) {
  throw clusters::BadCase{{}, say(kStudyWrongKey, key)};
}

bool is_set(const CaseJson& object, std::string_view key) { return object.has(key) && object.at(key).flag(); }

double stored_number(const CaseJson& object, std::string_view key) {
  constexpr double kLargest = 4e12;  // Milliseconds up to this fit into a Duration.
  const double value = object.at(key).number();
  if (value < 0 || value > kLargest) refuse_study(key);
  return value;
}

Duration stored_time(const CaseJson& object, std::string_view key) {
  return std::chrono::milliseconds{static_cast<std::int64_t>(stored_number(object, key))};
}

UserText stored_text(const CaseJson& text) { return text_in(&text.json()); }

template <class Enum>
Enum stored_word(const CaseJson& object, std::string_view key, std::span<const std::string_view> words) {
  const auto found = std::ranges::find(words, object.at(key).text());
  if (found == words.end()) refuse_study(key);
  return static_cast<Enum>(found - words.begin());
}

Fault stored_fault(const CaseJson& f) {
  Fault fault{f.at("name").text(),
              stored_text(f.at("title")),
              stored_word<FaultKind>(f, "kind", kFaultKinds),
              stored_number(f, "per-year"),
              f.at("must-survive").flag(),
              stored_word<CutOff>(f, "cuts-off", kCutOffs),
              f.at("own-rate").flag(),
              is_set(f, "transient")};
  // The oldest studies ran restarts in only one placement, so they cannot count.
  fault.is_aside = f.has("aside") ? f.at("aside").flag() : fault.kind == FaultKind::restart;
  if (!f.has("aside")) return fault;
  if (!f.at("demand").text().empty()) fault.demand = stored_word<Demand>(f, "demand", kDemandFlags);
  fault.longest = stored_time(f, "longest-ms");
  fault.role = f.at("role").text();
  if (f.has("needs")) fault.needs = stored_word<Needs>(f, "needs", kNeeds);
  fault.is_clause = is_set(f, "clause");
  fault.is_only_risk = is_set(f, "only-risk");
  for (std::size_t p = 0; p < std::size(kPlaces); ++p)
    if (const std::string key = placed_title_key(p); f.has(key))
      fault.placed_titles[p] = stored_text(f.at(key));
  return fault;
}

void read_stored_goal(const CaseJson& stored, Study& study) {
  for (const CaseJson& item : stored.at("goal").items())
    study.goal[stored_word<Demand>(item, "demand", kDemandFlags)] = stored_time(item, "ms");
  study.restarts = {stored.at("discovery").text(), stored.at("keeps-addresses").flag(),
                    stored.at("assumed-workload").flag()};
  study.lasting_roles = stored.at("lasting-roles").texts();
  if (!stored.has("may-lose-ms")) return;
  study.may_lose = stored_time(stored, "may-lose-ms");
  study.are_arbiters_assumed = stored.at("assumed-arbiters").flag();
  study.arbiters = stored.at("arbiters").texts();
}

/// Throws BadCase.
std::optional<Study> stored_study(const batch::Plan& plan) {
  const CaseJson stored(plan.study);
  if (stored_number(stored, "format") != kStudyFormat) refuse_study("format");
  if (stored.at("trials").items().size() != plan.scenarios.size()) return {};
  Study study;
  study.title = stored_text(stored.at("title"));
  study.system = stored.at("system").text();
  for (const CaseJson& zone : stored.at("zones").items()) study.zones.push_back(zone.at("members").count());
  if (study.zones.empty()) refuse_study("zones");
  study.has_lease = stored.at("lease").flag();
  study.is_lease_in_zone = stored.at("lease-in-zone").flag();
  study.has_own_timeouts = stored.at("own-timeouts").flag();
  study.is_partial = stored.at("partial").flag();
  study.longest_pause = stored_time(stored, "longest-pause-ms");
  study.times = {stored_time(stored, "full-restart-ms"), stored_time(stored, "repair-ms"),
                 is_set(stored, "own-full-restart")};
  for (const CaseJson& text : stored.at("assumed").items()) study.assumed.push_back(stored_text(text));
  if (stored.has("transport")) study.transport = stored_text(stored.at("transport"));
  if (stored.has("product")) study.product = stored.at("product").text();
  if (stored.has("hosts"))
    study.hosts = config::hosts_in(stored.at("hosts").text()).value_or(config::Hosts{});
  if (stored.has("present")) study.present = stored.at("present").texts();
  study.has_sharding = is_set(stored, "sharding");
  if (stored.has("files-are-safe")) study.are_files_safe = stored.at("files-are-safe").flag();
  study.seeds = static_cast<std::size_t>(plan.seeds.count());
  study.not_run = stored.at("not-run").texts();
  if (stored.has("goal")) read_stored_goal(stored, study);
  for (const CaseJson& item : stored.at("faults").items()) study.faults.push_back(stored_fault(item));
  for (const Fault& fault : study.faults)
    if (fault.demand && !study.goal.contains(*fault.demand)) refuse_study("goal");
  for (const CaseJson& t : stored.at("trials").items()) {
    if (t.at("fault").count() >= study.faults.size()) refuse_study("fault");
    study.trials.push_back({FaultIndex{t.at("fault").count()}, t.at("step").text(), stored_number(t, "share"),
                            t.at("members").count(), t.at("hit").count(), t.at("oldest").flag(),
                            t.has("size") ? t.at("size").count() : 0});
  }
  for (const FaultIndex f : study.faults.ids())
    if (!std::ranges::contains(study.trials, f, &Trial::fault)) refuse_study("trials");
  return study;
}

}  // namespace

Json to_json(const Study& study) {
  const auto ms = [](Duration time) { return time / std::chrono::milliseconds{1}; };
  Json zones = Json::array(), faults = Json::array(), trials = Json::array();
  for (const std::size_t members : study.zones) zones.push({{"members", members}});
  for (const Fault& f : study.faults) {
    faults.push({{"name", f.name},
                 {"title", both_languages(f.title)},
                 {"kind", kFaultKinds[static_cast<std::size_t>(f.kind)]},
                 {"per-year", f.per_year},
                 {"must-survive", f.must_survive},
                 {"cuts-off", kCutOffs[static_cast<std::size_t>(f.cuts_off)]},
                 {"own-rate", f.has_own_rate},
                 {"transient", f.is_transient},
                 {"aside", f.is_aside},
                 {"demand", f.demand ? kDemandFlags[static_cast<std::size_t>(*f.demand)] : ""},
                 {"longest-ms", ms(f.longest)},
                 {"role", f.role},
                 {"needs", kNeeds[static_cast<std::size_t>(f.needs)]},
                 {"clause", f.is_clause},
                 {"only-risk", f.is_only_risk}});
    for (std::size_t p = 0; p < std::size(kPlaces); ++p)
      if (!f.placed_titles[p].empty())
        faults.items().back().add(placed_title_key(p), both_languages(f.placed_titles[p]));
  }
  for (const Trial& t : study.trials)
    trials.push({{"fault", t.fault.index()},
                 {"step", t.step},
                 {"share", t.share},
                 {"members", t.members},
                 {"hit", t.hit},
                 {"oldest", t.hits_oldest},
                 {"size", t.size}});
  Json goal = Json::array();
  for (const auto& [demand, time] : study.goal)
    goal.push({{"demand", kDemandFlags[static_cast<std::size_t>(demand)]}, {"ms", ms(time)}});
  Json stored{{"format", kStudyFormat},
              {"title", both_languages(study.title)},
              {"system", study.system},
              {"zones", zones},
              {"lease", study.has_lease},
              {"lease-in-zone", study.is_lease_in_zone},
              {"partial", study.is_partial},
              {"own-timeouts", study.has_own_timeouts},
              {"longest-pause-ms", ms(study.longest_pause)},
              {"full-restart-ms", ms(study.times.full_restart)},
              {"own-full-restart", study.times.is_restart_given},
              {"repair-ms", ms(study.times.repair)},
              {"assumed", both_languages(study.assumed)},
              {"transport", both_languages(study.transport)},
              {"present", study.present},
              {"goal", goal},
              {"discovery", study.restarts.discovery},
              {"keeps-addresses", study.restarts.keeps_addresses},
              {"assumed-workload", study.restarts.is_workload_assumed},
              {"lasting-roles", study.lasting_roles},
              {"not-run", study.not_run},
              {"faults", faults},
              {"trials", trials}};
  if (study.may_lose)
    stored.add("may-lose-ms", ms(*study.may_lose))
        .add("arbiters", study.arbiters)
        .add("assumed-arbiters", study.are_arbiters_assumed);
  if (study.has_sharding) stored.add("sharding", true);
  if (study.are_files_safe) stored.add("files-are-safe", *study.are_files_safe);
  if (!study.hosts.empty()) stored.add("hosts", config::hosts_text(study.hosts));
  if (!study.product.empty()) stored.add("product", study.product);
  return stored;
}

std::optional<Study> study_of(const batch::Plan& plan) try {
  return plan.study.is_null() ? std::nullopt : stored_study(plan);
} catch (const clusters::BadCase& bad) {
  throw BadInput("plan", say(kStudyDamaged, bad.message), say(kStudyDamagedHint));
}

}  // namespace netsplit::advice
