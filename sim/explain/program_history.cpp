#include "sim/explain/program_history.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/say.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/causes/state_paths.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/message_text.hpp"

namespace netsplit {
namespace {

constexpr Text kCrashForgets{"{} crashes, and loses what it has not saved",
                             "{} cae y pierde lo que no ha guardado"};
constexpr Text kSentInVain{"{0} from {1} does not reach {2}: {3}", "{0} de {1} no llega a {2}: {3}"};

struct ProgramHistory {
  bool is_program(LayerId layer) const {
    return std::ranges::count(blueprint.scenario.programs, blueprint.protocols[layer.index()],
                              &LoadedProgram::protocol) > 0;
  }

  /// A node that has restarted may have forgotten a promise, so it matters too.
  void add_crashes() {
    constexpr std::size_t kMostCrashes = 6;
    for (const Trouble& trouble : story.troubles())
      if (trouble.kind == Trouble::Kind::crashed && trouble.begin <= until && crashes.size() < kMostCrashes &&
          (contains(nodes, trouble.node) || trouble.end <= until))
        crashes[trouble.node] = trouble.begin;
    for (const auto& [node, time] : crashes) {
      insert(nodes, node);
      events.push_back({time, say(kCrashForgets, name_in_sentence(node, blueprint))});
    }
  }

  /// Takes a node's last mark of each kind, before and after its last crash.
  void add_marks() {
    constexpr std::size_t kMostMarks = 12;
    std::set<std::tuple<NodeId, LayerId, std::uint8_t, bool>> kinds;
    for (auto mark = story.marks().rbegin(); mark != story.marks().rend() && kinds.size() < kMostMarks;
         ++mark) {
      const bool is_before_crash = crashes.contains(mark->node) && mark->time <= crashes[mark->node];
      if (mark->time <= until && is_program(mark->layer) && contains(nodes, mark->node) &&
          kinds.emplace(mark->node, mark->layer, mark->index, is_before_crash).second)
        events.insert(events.begin(), {mark->time, says_of(*mark, blueprint)});
    }
  }

  /// Takes the last lost message between each two nodes.
  void add_losses() {
    const std::size_t most = events.size() + 4;
    const auto look = [&](const SentMessage& message) {
      if (!is_program(message.layer) || events.size() == most) return false;
      if (message.sent > until || message.fate != SentMessage::Fate::dropped) return true;
      events.push_back(
          {message.sent, say(kSentInVain, one_message(message.port, message.index, blueprint),
                             name_in_sentence(message.from, blueprint),
                             name_in_sentence(message.to, blueprint), fate_of(message, story, blueprint))});
      return false;
    };
    for (PortId port{0}; port.index() < blueprint.wiring->ports.size(); ++port.value)
      for (const NodeId to : nodes)
        for (std::uint32_t from = 0; from < blueprint.scenario.node_count(); ++from)
          story.messages().look_back(NodeId{from}, to, port, look);
  }

  const Story& story;
  const Blueprint& blueprint;
  SimTime until;
  NodeSet nodes;
  std::map<NodeId, SimTime> crashes;
  std::vector<causes::Analysis::Event> events;
};

}  // namespace

std::optional<std::vector<causes::Analysis::Event>> program_history(const Simulation& simulation,
                                                                    const Story& story, std::size_t index,
                                                                    const causes::Analysis& analysis) {
  const Judgement& judgement = simulation.judge().judgements()[index];
  if (judgement.verdict != Verdict::failed || !judgement.witness) return {};
  ProgramHistory history{story, simulation.blueprint(), judgement.witness->time,
                         causes::concerned_in(*judgement.witness)};
  const Expectations& all = *simulation.blueprint().expectations;
  if (history.blueprint.scenario.programs.empty() || (history.nodes.size() < 2 && analysis.gaps.empty()) ||
      std::ranges::none_of(causes::layers_of(all.watches[all.expectations[index].watch].claim),
                           [&](LayerId layer) { return history.is_program(layer); }))
    return {};
  for (const std::uint32_t mark : analysis.marks)
    if (mark < story.marks().size()) insert(history.nodes, story.marks()[mark].node);
  history.add_crashes();
  history.add_marks();
  if (!analysis.gaps.empty()) history.add_losses();
  std::ranges::stable_sort(history.events, {}, &causes::Analysis::Event::time);
  return std::move(history.events);
}

}  // namespace netsplit
