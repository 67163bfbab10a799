// What led to the lines of "What happened", as data for programs.

#include <map>
#include <optional>

#include "sim/report/report.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"
#include "sim/words/message_text.hpp"

namespace netsplit {
namespace {

const char* reason_word(Reason::Kind kind) {
  switch (kind) {
    case Reason::Kind::unknown: return "";
    case Reason::Kind::mark: return "mark";
    case Reason::Kind::absence: return "missing";
    case Reason::Kind::message: return "message";
    case Reason::Kind::fault: return "fault";
    case Reason::Kind::start: return "start";
    case Reason::Kind::timer: return "timer";
  }
  return "";
}

}  // namespace

void add_reasons(std::vector<RunReport::Happening>& happened, const Simulation& simulation,
                 const Story& story) {
  const Blueprint& blueprint = simulation.blueprint();
  std::map<std::uint32_t, std::size_t> line_of_mark;
  for (std::size_t line = 0; line < happened.size(); ++line)
    for (const std::uint32_t mark : happened[line].marks) line_of_mark.emplace(mark, line);
  for (RunReport::Happening& h : happened) {
    if (h.marks.empty()) continue;
    const ToldMark& mark = story.marks()[h.marks.front()];
    const Reason& reason = mark.reason;
    h.reason.kind = reason_word(reason.kind);
    for (const FaultId fault : mark.faults) h.reason.faults.push_back(fault_name(fault, blueprint));
    if (reason.absence) {
      h.reason.from = blueprint.node_name(reason.absence->silent);
      h.reason.lost = reason.absence->count;
      if (reason.absence->count != 0)
        h.reason.message = name_of_message(reason.absence->port, reason.absence->index, blueprint);
    } else if (reason.message) {
      h.reason.from = blueprint.node_name(reason.message->from);
      h.reason.message = name_of_message(reason.message->port, reason.message->index, blueprint);
    }
    if (const auto line = line_of_mark.find(reason.mark); line != line_of_mark.end())
      h.reason.line = line->second;
  }
}

}  // namespace netsplit
