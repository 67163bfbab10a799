#include "sim/clusters/advice/study.hpp"

#include <algorithm>
#include <span>

#include "sim/base/say.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::advice {
namespace {

constexpr int kStudyFormat = 1;
constexpr Text kStudyDamaged{
    "\"{}\" of its study is missing, wrong, or from a later version of netsplit",
    "\"{}\" de su estudio falta, es incorrecto o viene de una versión posterior de netsplit"};
constexpr Text kStudyDamagedHint{"repeat the command that wrote the plan",
                                 "repita la orden que escribió el plan"};

Json both_languages(const UserText& text) { return {{"en", text.en}, {"es", text.es}}; }

Json both_languages(const std::vector<UserText>& texts) {
  Json all = Json::array();
  for (const UserText& text : texts) all.push(both_languages(text));
  return all;
}

[[noreturn]] void refuse_study(std::string_view key) {
  throw BadInput("plan", say(kStudyDamaged, key), say(kStudyDamagedHint));
}

/// Reads the members of an object that netsplit wrote. Throws BadInput if one is not as it was written.
class StoredObject {
 public:
  explicit StoredObject(const Json& object) : object_(object) {}

  bool has(std::string_view key) const { return object_.find(key) != nullptr; }
  bool flag(std::string_view key) const { return member(key, JsonKind::boolean).boolean(); }
  const std::string& word(std::string_view key) const { return member(key, JsonKind::string).text(); }
  const std::vector<Json>& list(std::string_view key) const { return member(key, JsonKind::array).items(); }
  UserText text(std::string_view key) const { return text_in(&member(key, JsonKind::object)); }
  double number(std::string_view key) const {
    const double value = member(key, JsonKind::number).number();
    if (value < 0 || value > 4e12) refuse_study(key);
    return value;
  }
  std::size_t count(std::string_view key) const { return static_cast<std::size_t>(number(key)); }
  Duration time(std::string_view key) const {
    return std::chrono::milliseconds{static_cast<std::int64_t>(number(key))};
  }
  template <class Enum>
  Enum one_of(std::string_view key, std::span<const std::string_view> words) const {
    const auto found = std::ranges::find(words, word(key));
    if (found == words.end()) refuse_study(key);
    return static_cast<Enum>(found - words.begin());
  }

 private:
  const Json& member(std::string_view key, JsonKind kind) const {
    const Json* const value = object_.find(key);
    if (value == nullptr || value->kind() != kind) refuse_study(key);
    return *value;
  }

  const Json& object_;
};

Fault stored_fault(const StoredObject& f) {
  Fault fault{f.word("name"),
              f.text("title"),
              f.one_of<FaultKind>("kind", kFaultKinds),
              f.number("per-year"),
              f.flag("must-survive"),
              f.one_of<CutOff>("cuts-off", kCutOffs),
              f.flag("own-rate"),
              f.has("transient") && f.flag("transient")};
  // Release 0.2.0 ran restarts in only one placement, so they cannot count.
  fault.is_aside = f.has("aside") ? f.flag("aside") : fault.kind == FaultKind::restart;
  if (!f.has("aside")) return fault;
  if (!f.word("demand").empty()) fault.demand = f.one_of<Demand>("demand", kDemandFlags);
  fault.longest = f.time("longest-ms");
  fault.role = f.word("role");
  if (f.has("needs")) fault.needs = f.one_of<Needs>("needs", kNeeds);
  fault.is_clause = f.has("clause") && f.flag("clause");
  fault.is_only_risk = f.has("only-risk") && f.flag("only-risk");
  for (std::size_t p = 0; p < std::size(kPlaces); ++p)
    if (const std::string key = placed_title_key(p); f.has(key)) fault.placed_titles[p] = f.text(key);
  return fault;
}

void read_stored_goal(const StoredObject& stored, Study& study) {
  for (const Json& item : stored.list("goal"))
    study.goal[StoredObject(item).one_of<Demand>("demand", kDemandFlags)] = StoredObject(item).time("ms");
  study.restarts = {stored.word("discovery"), stored.flag("keeps-addresses"),
                    stored.flag("assumed-workload")};
  for (const Json& role : stored.list("lasting-roles")) study.lasting_roles.push_back(text_in(&role).en);
  if (!stored.has("may-lose-ms")) return;
  study.may_lose = stored.time("may-lose-ms");
  study.are_arbiters_assumed = stored.flag("assumed-arbiters");
  for (const Json& zone : stored.list("arbiters")) study.arbiters.push_back(text_in(&zone).en);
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
  if (!study.hosts.empty()) stored.add("hosts", config::hosts_text(study.hosts));
  if (!study.product.empty()) stored.add("product", study.product);
  return stored;
}

std::optional<Study> study_of(const batch::Plan& plan) {
  if (plan.study.is_null()) return {};
  const StoredObject stored(plan.study);
  if (stored.number("format") != kStudyFormat) refuse_study("format");
  if (stored.list("trials").size() != plan.scenarios.size()) return {};
  Study study;
  study.title = stored.text("title");
  study.system = stored.word("system");
  for (const Json& zone : stored.list("zones")) study.zones.push_back(StoredObject(zone).count("members"));
  if (study.zones.empty()) refuse_study("zones");
  study.has_lease = stored.flag("lease");
  study.is_lease_in_zone = stored.flag("lease-in-zone");
  study.has_own_timeouts = stored.flag("own-timeouts");
  study.is_partial = stored.flag("partial");
  study.longest_pause = stored.time("longest-pause-ms");
  study.times = {stored.time("full-restart-ms"), stored.time("repair-ms"),
                 stored.has("own-full-restart") && stored.flag("own-full-restart")};
  for (const Json& text : stored.list("assumed")) study.assumed.push_back(text_in(&text));
  if (stored.has("transport")) study.transport = stored.text("transport");
  if (stored.has("product")) study.product = stored.word("product");
  if (stored.has("hosts")) study.hosts = config::hosts_in(stored.word("hosts")).value_or(config::Hosts{});
  if (stored.has("present"))
    for (const Json& set : stored.list("present")) study.present.push_back(text_in(&set).en);
  for (const Json& text : stored.list("not-run")) study.not_run.push_back(text_in(&text).en);
  if (stored.has("goal")) read_stored_goal(stored, study);
  for (const Json& item : stored.list("faults")) study.faults.push_back(stored_fault(StoredObject(item)));
  for (const Fault& fault : study.faults)
    if (fault.demand && !study.goal.contains(*fault.demand)) refuse_study("goal");
  for (const Json& item : stored.list("trials")) {
    const StoredObject t(item);
    if (t.count("fault") >= study.faults.size()) refuse_study("fault");
    study.trials.push_back({FaultIndex{t.count("fault")}, t.word("step"), t.number("share"),
                            t.count("members"), t.count("hit"), t.flag("oldest"),
                            t.has("size") ? t.count("size") : 0});
  }
  for (const FaultIndex f : study.faults.ids())
    if (std::ranges::count(study.trials, f, &Trial::fault) == 0) refuse_study("trials");
  return study;
}

}  // namespace netsplit::advice
