#include "sim/clusters/incident/page/page.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kIncidentIn{"Incident in {0} {0:log|logs}", "Incidente en {0} {0:registro|registros}"},
    kTiesHeading{"{0} {0:fault fits|faults fit equally well}",
                 "{0} {0:fallo encaja|fallos encajan igual de bien}"},
    kNoTieHeading{"What remains open", "Qué queda por aclarar"},
    kNothingPasses{"nothing passes", "no llega ningún mensaje"},
    kTheSame{"as with your settings", "como con sus ajustes"},
    kInItsLog{"The log of {} would show this: {}", "El registro de «{}» mostraría esto: {}"},
    kMembersOfSide{"{} has {}", "{} incluye a {}"},
    kOthersAre{"The other members are {}.", "Los demás miembros son {}."},
    kEffort{"{} lines were read, and {} runs were simulated.",
            "Se han leído {} líneas y simulado {} ejecuciones."};

/// Members take the names of their files, if these are shorter and differ.
std::vector<std::string> short_names(const Replay& replay) {
  std::vector<std::string> names = replay.incident.names;
  for (std::size_t e = 0; e < replay.places.size(); ++e) {
    const NodeId node = replay.incident.events[e].node;
    const std::string file = replay.places[e].substr(replay.places[e].rfind('/') + 1);
    const std::size_t ending = file.find(".log");
    if (node != kNobody && ending > 0 && ending < names[node.index()].size())
      names[node.index()] = file.substr(0, ending);
  }
  return std::set(names.begin(), names.end()).size() == names.size() ? names : replay.incident.names;
}

/// The state is the verdict. Without one, the finding is.
void add_verdict(const Replay& replay, const ReplayWording& words, Page& page) {
  const StateText& state = replay.state_text;
  const std::string finding =
      replay.finding == Finding::ties ? words.in(words.ties_heading()) : words.finding();
  const bool has_state = !state.headline.empty();
  page.verdict = {{has_state ? state.headline.in(page.language) : finding, state.is_harm}};
  page.leads = config::texts_in(state.clusters, page.language);
  page.leads.push_back(advice::as_paragraph(config::texts_in(state.notes, page.language)));
  std::vector<std::string> incident = config::texts_in(replay.facts, page.language);
  std::ranges::copy(config::texts_in(replay.outline.harms, page.language), std::back_inserter(incident));
  if (has_state) incident.push_back(finding);
  std::ranges::copy(words.hints(), std::back_inserter(incident));
  const auto sides = words.sides();
  for (const auto& [side, members] : sides)
    incident.push_back(sides.size() == 1 ? words.in(kOthersAre, members)
                                         : advice::as_sentences({words.in(kMembersOfSide, side, members)}));
  page.leads.push_back(advice::as_paragraph(incident));
  page.leads.push_back(words.best_settings());
  page.costs = words.costs();
}

void add_fields(const Replay& replay, const ReplayRequest& request, const ReplayWording& words, Page& page) {
  const Incident& incident = replay.incident;
  if (incident.members.empty()) return;
  std::vector<std::string> files;
  if (request.settings)
    for (const config::FileNote& file : request.settings->files)
      files.push_back(file.path.substr(file.path.rfind('/') + 1));
  page.fields = {
      {words.in({"Settings", "Ajustes"}),
       files.empty() ? words.in({"logs and defaults", "registros y valores por defecto"})
                     : fmt::to_string(fmt::join(files, ", ")),
       files.empty() ? "--config" : "", key_of(Field::config)},
      {words.in({"Members", "Miembros"}), fmt::to_string(incident.members.size()),
       incident.knows_size ? "" : "--nodes", key_of(Field::nodes)},
      {words.in({"Logs", "Registros"}),
       words.in(incident.is_excerpt ? Text{"excerpts", "extractos"} : Text{"complete", "completos"}),
       request.is_excerpt ? "" : "--excerpt", key_of(Field::excerpt)}};
  for (const WhatIfTable& table : replay.what_if)
    if (table.condition == WhatIfTable::Condition::ended)
      page.fields.push_back({words.in({"End of the fault", "Fin del fallo"}), logs::clock_text(table.ended),
                             !request.ended ? "--ended" : "", key_of(Field::ended)});
}

void add_ties(const Replay& replay, const std::vector<std::string>& names, const ReplayWording& words,
              Page& page) {
  const std::vector<Explanation>& all = replay.explanations.all;
  const auto is_one_cut = [](const Hypothesis& one) {
    return one.faults.size() == 1 && one.faults.front().is_cut();
  };
  const auto deciding = replay.explanations.deciding_log;
  if (all.size() == 1 && std::ranges::all_of(all.front().ties, is_one_cut)) {
    const Fault& first = all.front().ties.front().faults.front();
    for (const Hypothesis& one : all.front().ties) {
      const Fault& cut = one.faults.front();
      page.ties.push_back({cut.kind == FaultKind::one_way ? fault_text(cut, names).in(page.language)
                                                          : words.in(kNothingPasses),
                           "", logs::nodes_text(first.these, names).in(page.language),
                           logs::nodes_text(first.those, names).in(page.language),
                           !cut.hits(first.those.front(), first.these.front()),
                           !cut.hits(first.these.front(), first.those.front())});
    }
  } else {
    for (const Explanation& one : all)
      page.ties.push_back(
          {one.text.in(page.language),
           deciding ? words.in(kInItsLog, replay.incident.names[deciding->index()], one.sign) : ""});
  }
  page.about_ties = {words.in(all.empty() ? kNoTieHeading : kTiesHeading, page.ties.size()),
                     words.remarks(true)};
  if (all.size() > 1 && !deciding) page.about_ties.items.push_back(words.deciding_log());
}

advice::Rank worst_rank(const WhatIf& row) {
  return row.endings.empty() ? advice::Rank::unharmed : advice::rank_of(row.endings.rbegin()->first.ending);
}

void add_settings(const Replay& replay, const ReplayWording& words, Page& page) {
  for (const WhatIfTable& table : replay.what_if) {
    page.conditions.push_back(words.condition(table));
    for (std::size_t r = 0; r < table.rows.size(); ++r) {
      const WhatIf& row = table.rows[r];
      if (r == page.rows.size()) page.rows.push_back({words.change(row)});
      const Page::Cell cell = r > 0 && row.endings == table.rows.front().endings
                                  ? Page::Cell{{}, {words.in(kTheSame)}}
                                  : Page::Cell{worst_rank(row), words.endings(row)};
      page.rows[r].cells.push_back(cell);
    }
  }
  page.notes = words.after_tables();
}

}  // namespace

Page page_of(const Replay& replay, const ReplayRequest& request, Language language) {
  const ReplayWording words(replay, language);
  const std::vector<std::string> names = short_names(replay);
  Page page{language, words.in(kIncidentIn, replay.sources.size())};
  if (const double from = replay.incident.period.from; from > 0)
    page.title = (replay.has_dates ? logs::date_text(from) + ", " : "") + logs::clock_text(from) +
                 (replay.is_utc ? " UTC" : "");
  add_verdict(replay, words, page);
  add_fields(replay, request, words, page);
  add_lanes(replay, names, page);
  add_ties(replay, names, words, page);
  add_settings(replay, words, page);
  page.folds = words.differences();
  page.folds.push_back({words.in(kTimelineHeading)});
  for (const TimelineRow& row : replay.timeline)
    page.folds.back().items.push_back(
        fmt::format("{} {} {}", row.time ? logs::clock_text(*row.time) : "", row.text.in(language),
                    row.places.empty() ? words.in(kInferred) : "(" + row.places.front() + ")"));
  page.folds.push_back(words.other_incidents());
  page.folds.push_back({words.in(config::kAssumedHeading), config::texts_in(replay.assumed, language)});
  page.folds.back().items.push_back(words.in(kEffort, replay.lines, replay.runs));
  return page;
}

}  // namespace netsplit::incident
