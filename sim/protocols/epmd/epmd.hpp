#pragma once
// Erlang's port mapper: the table of the nodes on one host.

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/port_mapping.hpp"

namespace netsplit::port_mapping {

struct Epmd {
  static constexpr std::string_view name = "epmd";
  static constexpr std::string_view real_programs = "Erlang/OTP";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr Text about{
      "Erlang's port mapper: registers the nodes of one host, and finds them for other nodes",
      "el mapeador de puertos de Erlang: registra los nodos de una máquina y los localiza para otros nodos"};
  static constexpr Guarantee guarantees[] = {
      {"unique names",
       {"At most one node of the host is registered under each short name.",
        "En la máquina hay como mucho un nodo registrado con cada nombre corto."}}};

  struct Config {
    static void fields(Fields<Config>&) {}
  };
  using Serves = List<Port>;
  using Calls = List<Replies>;

  void on_message(Context<Epmd>& ctx, NodeId from, const Register& request);
  void on_message(Context<Epmd>& ctx, NodeId from, const Lookup& request) const;
  void on_ended(Context<Epmd>& ctx, NodeId peer, Lane lane, ConnectionEnd why);

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static void observe(Observed<Epmd>& o);
  static void badge(const Epmd& self, Badge& b);

 private:
  NodeSet registered() const;

  /// The short name of each registered node.
  std::map<NodeId, std::string> names_;
};

}  // namespace netsplit::port_mapping
