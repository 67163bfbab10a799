#pragma once
// A protocol is a plain struct that says its name, the messages it understands, and what it does when
// something happens. A whole protocol:
//
//   struct Ping { static constexpr std::string_view name = "ping"; };
//   struct PingPort { static constexpr std::string_view name = "ping"; using Messages = List<Ping>; };
//
//   struct Greeter {
//     static constexpr std::string_view name = "greeter";
//     static constexpr Text about{"says hello", "saluda"};
//     using Serves = List<PingPort>;
//     void on_start(Context<Greeter>& ctx) { for (NodeId peer : ctx.peers()) ctx.send(peer, Ping{}); }
//     void on_message(Context<Greeter>& ctx, NodeId from, const Ping&) { … }
//   };
//
// Optional members:
//   Config                 parameters, with fields(); ctx.config() reads them
//   Durable, durable       state that survives a crash
//   Serves, Calls          lists of ports received on, and of others' ports only sent to
//   GivesWay               those of Serves that another protocol of its stack may serve in its place
//   Provides, Uses, MayUse lists of services (a service lists its Requests and Indications)
//   Hears                  indications of others beside those of the used services
//   Indications            indications given beside those of the provided services
//   Timer, timer_names     an enum from 0, and its values' names
//   work_timers            the timers that end work: they do not advance while the node is paused
//   Commands, Marks        lists of structs with name, fields() (and, for marks, says)
//   operations             names of the client operations that it records in the history
//   measures               what it measures again and again (wait, size); ctx.measure() adds a value
//   totals                 what it adds up over all nodes (sold-twice); ctx.add() adds to it
//   holdings               things that nodes hold, one owner each (leases); ctx.hold(), ctx.let_go()
//   observe                what can be seen of it (sim/node/observe.hpp)
//   views                  tables, logs and placements that it shows (sim/node/views.hpp)
//   real_programs          the real programs that it models, separated by commas
//   may_exit               it may end its node by itself, so that a timeline may restart it
//   may_delay_exit         it handles SIGTERM: its on_leave may call ctx.delay_exit()
//   depends_on_name        it treats a node with a new name as a stranger; ctx.name_number(), ctx.address()
//   guarantees, properties what it promises; claims with a name
//   invariants             conditions that every scenario judges; pair_properties compare two nodes
//   answers, answer        formats of the real world in which it answers about itself (sim/node/answer.hpp)
//   advise, reaction       what cannot be right about its parameters; how long it takes to react to a fault
//   refuse                 parameters with which nothing can work, as errors of the scenario
//                          (sim/node/advice.hpp)
//   memory_bytes           what all nodes keep of each other together: more than a machine has is refused
// Handlers: on_start, on_message, on_timer, on_indication, on_request, on_command, on_configured,
// on_leave, in which a node that leaves says goodbye, and on_stop, the last word before a layer below stops
// this one; on_broken of a lane, on_connected, on_ended and on_room of a connection. A lowest layer with
// on_process_ended is a supervisor: it keeps running while the layers above it, the process, hang or are
// dead.

#include "sim/base/check.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/context.hpp"
#include "sim/node/describe.hpp"
#include "sim/node/population_of.hpp"
#include "sim/node/traits.hpp"
