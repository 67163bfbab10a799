#include "sim/clusters/advice/erlang_faults.hpp"

#include "sim/base/display.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"

namespace netsplit::advice {
namespace {

constexpr ErlangFault kErlangFaults[] = {
    {"crash",
     {"a host crashes", "cae una máquina"},
     {"nobody notices", "nadie lo nota"},
     R"([{"name": "fault", "at": "2min", "crash": "n1"}])",
     R"({"eventually": "n1 in n2.lost", "after": "fault"})"},
    {"pause",
     {"a node pauses for {}", "un nodo se detiene {}"},
     {"the node is disconnected", "el nodo queda desconectado"},
     R"([{"name": "fault", "at": "2min", "pause": "n1", "for": "$pause"}])",
     R"({"never": "count(nodedown) > 0"})"},
    {"brief-cut",
     {"a node is cut off for {}", "un nodo queda aislado {}"},
     {"the node is disconnected", "el nodo queda desconectado"},
     R"([{"name": "fault", "at": "2min", "split": "n1 | rest", "for": "$pause"}])",
     R"({"never": "count(nodedown) > 0"})"},
    {"link",
     {"two nodes lose their link", "dos nodos pierden su enlace"},
     {"healthy connections close too", "se cierran también conexiones sanas"},
     R"([{"name": "fault", "at": "2min", "cut": "n1 - n2"}])",
     R"({"never": "count(expel) > 0"})"},
    {"heal",
     {"a node sends a message after a long partition", "un nodo envía un mensaje tras una partición larga"},
     {"the node stays disconnected", "el nodo sigue desconectado"},
     R"([{"name": "fault", "at": "2min", "split": "n1 | rest", "for": "10min"},
         {"at": "14min", "do": "beam.ping", "on": "n1", "to": "n2"}])",
     R"({"finally": "n2 in n1.connected"})"}};

}  // namespace

std::span<const ErlangFault> erlang_faults() { return kErlangFaults; }

Json erlang_scenario(const ErlangFault& fault, std::size_t nodes, Duration longest_pause) {
  const UserText about = say(fault.title, duration_text(longest_pause));
  const Json beam{{"beam", {{"sync-nodes-optional", "vm"}}}};
  Json scenario{
      {"name", fault.name},
      {"about", {{"en", about.en}, {"es", about.es}}},
      {"length", "15min"},
      {"settle", true},
      {"nodes", {{"vm", {{"names", fmt::format("n1..n{}", nodes)}, {"stack", Json::array({beam})}}}}},
      {"network", {{"delay", "1ms"}}},
      {"timeline", json_or_text(fault.timeline)},
      {"expect", Json::array({json_or_text(fault.expectation)})}};
  if (fault.timeline.find("$pause") != std::string_view::npos)
    scenario["params"]["pause"] = to_text(to_quantity(longest_pause));
  return scenario;
}

}  // namespace netsplit::advice
