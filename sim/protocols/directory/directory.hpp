#pragma once
// A directory: a table from nodes to their addresses, filled by what they register and kept on disk. Who
// knows only the directory's own address finds everybody.

#include <cstdint>
#include <map>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/naming.hpp"

namespace netsplit {

/// Mark: an entry is new, or another one.
struct Entry {
  static constexpr std::string_view name = "entry";
  static constexpr std::string_view spanish = "anota";
  static constexpr Text says{"{node} registers {peer}", "{node} registra a {peer}"};
  static constexpr Text because{"that node now has address {address}",
                                "ese nodo tiene ahora la dirección {address}"};
  NodeId peer = kNobody;
  Address address = 0;
  static void fields(Fields<Entry>& f) {
    f("peer", &Entry::peer, {"the registered node", "el nodo registrado"});
    f("address", &Entry::address, {"the address of the node", "la dirección del nodo"});
  }
};

struct Directory {
  static constexpr std::string_view name = "directory";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms = "DNS, name server";
  static constexpr Text about{"returns the address that a node last registered",
                              "devuelve la última dirección que registró un nodo"};
  static constexpr Guarantee guarantees[] = {
      {"last registration",
       {"A look-up returns the node's latest registration that has arrived. Registrations survive a "
        "crash, but not the loss of the disk.",
        "Una búsqueda devuelve el registro más reciente que ha llegado del nodo. Los registros "
        "sobreviven a una caída, pero no a la pérdida del disco."}}};

  struct Durable {
    std::map<NodeId, Address> entries;
  };
  Durable durable;

  using Serves = List<naming::Port>;
  using Calls = List<naming::Replies>;
  using Marks = List<Entry>;

  void on_message(Context<Directory>& ctx, NodeId from, const naming::Register& registration);
  void on_message(Context<Directory>& ctx, NodeId from, const naming::LookUp& question);

  static void observe(Observed<Directory>& o);
  static void badge(const Directory& self, Badge& b);

 private:
  std::uint64_t asked_ = 0;
};

}  // namespace netsplit
