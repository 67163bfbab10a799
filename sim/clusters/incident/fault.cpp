#include "sim/clusters/incident/fault.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

/// By FaultKind. The gaps: 0 these, 1 their number, 2 those.
constexpr Text kFaultSentences[] = {
    {"{0} {1:crashes|crash}", "{1:cae|caen} {0}"},
    {"the {1:process|processes} of {0} {1:ends|end}", "{1:termina el proceso|terminan los procesos} de {0}"},
    {"{0} {1:is|are} cut off from {2}", "{0} {1:pierde|pierden} el contacto con {2}"},
    {"{0} {1:pauses|pause}", "{0} se {1:queda|quedan} en pausa"},
    {"{0} {1:is|are} cut off from {2} only", "{0} {1:pierde|pierden} el contacto solo con {2}"},
    {"messages from {0} to {2} are lost", "se pierden los mensajes de {0} hacia {2}"},
    {"{0} {1:stalls|stall}, as under overload", "{0} se {1:atasca|atascan}, como en una sobrecarga"},
    {"links between {0} and {2} lose packets", "los enlaces entre {0} y {2} pierden paquetes"},
    {"{0} {1:begins|begin} a planned leave", "{0} {1:inicia|inician} una salida prevista"},
    {"the connection between {0} and {2} is reset", "un reset corta la conexión entre {0} y {2}"}};
constexpr Text kRejectsBetween{"a firewall that rejects packets cuts {0} off from {1}",
                               "un cortafuegos que rechaza paquetes aísla a {0} de {1}"},
    kRejectsFrom{"a firewall rejects the packets from {0} to {1}",
                 "un cortafuegos rechaza los paquetes de {0} hacia {1}"};
constexpr Text kAllLossy{"the whole network loses packets", "toda la red pierde paquetes"};
constexpr Text kAnyDirection{"{} (the direction is unknown)", "{} (no se sabe en qué sentido)"};
constexpr Text kAtAbout{"at about {}", "hacia las {}"}, kForSpan{"{} for {}", "{} durante {}"},
    kSeveralTimes{"{} times between {} and {}", "{} veces entre las {} y las {}"},
    kInPeriod{"between {1} and {2}", "entre las {1} y las {2}"},
    kForRange{"{} for {} to {}", "{}, con una duración de entre {} y {}"},
    kForAtLeast{"{} for at least {}", "{} durante al menos {}"},
    kForAtMost{"{} for at most {}", "{} durante {} como mucho"},
    kUnknownLength{"an unknown time", "un tiempo desconocido"},
    kEndUnknown{"{}, with no end in the logs", "{}, sin final en los registros"};

}  // namespace

bool Fault::hits(NodeId from, NodeId to) const {
  return (contains(these, from) && contains(those, to)) ||
         (kind != FaultKind::one_way && contains(these, to) && contains(those, from));
}

bool is_among_first_cuts(const Fault& fault, const Faults& faults) {
  constexpr double kTogether = 2;  // seconds
  return fault.is_cut() && std::ranges::none_of(faults, [&](const Fault& other) {
           return other.spans.front().start < fault.spans.front().start - kTogether;
         });
}

std::vector<NodeSet> many_sides_of(const Faults& faults) {
  Faults cuts;
  NodeSet members;
  for (const Fault& fault : faults)
    if (is_among_first_cuts(fault, faults))
      members = set_union(members, set_union(cuts.emplace_back(fault).these, fault.those));
  std::set<NodeSet> sides;
  std::size_t placed = 0;
  for (const NodeId member : members) {
    NodeSet reached = members;
    std::erase_if(reached, [&](NodeId other) {
      return std::ranges::any_of(
          cuts, [&](const Fault& cut) { return cut.hits(member, other) || cut.hits(other, member); });
    });
    placed += sides.insert(reached).second ? reached.size() : 0;
  }
  if (sides.size() < 3 || placed != members.size()) return {};
  return {sides.begin(), sides.end()};
}

UserText fault_text(const Fault& fault, const std::vector<std::string>& names, bool has_direction,
                    const logs::Sides& sides) {
  if (fault.kind == FaultKind::loss && fault.these == fault.those) return say(kAllLossy);
  const bool is_open = fault.is_cut() && !has_direction;
  const FaultKind kind =
      !is_open ? fault.kind
      : fault.kind == FaultKind::split || fault.these.size() + fault.those.size() == names.size()
          ? FaultKind::split
          : FaultKind::link;
  const UserText text =
      fault.rejects
          ? say(kind == FaultKind::one_way ? kRejectsFrom : kRejectsBetween,
                logs::nodes_text(fault.these, names, sides), logs::nodes_text(fault.those, names, sides))
          : say(kFaultSentences[static_cast<std::size_t>(kind)], logs::nodes_text(fault.these, names, sides),
                logs::grammatical_number(fault.these, sides), logs::nodes_text(fault.those, names, sides));
  return is_open ? say(kAnyDirection, text) : text;
}

UserText spans_text(const Fault& fault) {
  const Span& last = fault.spans.back();
  UserText text = say(kAtAbout, logs::clock_text(last.start));
  if (fault.spans.size() > 1)
    text = say(last.node == kNobody || fault.these.size() == 1 ? kSeveralTimes : kInPeriod,
               fault.spans.size(), logs::clock_text(fault.spans.front().start), logs::clock_text(last.start));
  else if (last.earliest_end && last.latest_end)
    return say(kForRange, text, logs::span_text(std::floor(*last.earliest_end) - std::floor(last.start)),
               logs::span_text(std::floor(*last.latest_end + 1) - std::floor(last.start)));
  else if (last.earliest_end)
    return say(kForAtLeast, text, logs::span_text(std::floor(*last.earliest_end) - std::floor(last.start)));
  else if (last.end && !last.is_end_guessed)
    text = say(kForSpan, text, logs::span_text(*last.end - last.start));
  else if (last.end && fault.is_crash())
    text = say(kForAtMost, text, logs::span_text(*last.end - last.start + 1));
  else if (last.end) text = say(kForSpan, text, kUnknownLength);
  return fault.has_open_end() ? say(kEndUnknown, text) : text;
}

}  // namespace netsplit::incident
