// How the keys of Erlang's kernel are changed on running nodes of Erlang, Elixir and RabbitMQ. Sources:
// - Erlang: the manuals of kernel and of net_kernel:set_net_ticktime.
// - Elixir: "mix release". RabbitMQ: "Net Tick Time".

#include <array>

#include "sim/clusters/config/procedure_keys.hpp"

namespace netsplit::config::declared {
namespace {

/// The parts of the steps that differ between the three kinds of node.
struct NodeShell {
  /// The texts of the first step with a command, in each method. They say where it is typed.
  Text lists_nodes, asks_node;
  /// They put the new tick time into the files, and the former one.
  Text saves, restores;
  std::string_view nodes, tick_time, set_new, set_former, lagging_nodes, kernel_key;
};

constexpr Text kRestoreFlag{
    "Put -kernel net_ticktime {4} back into vm.args, or restore the file that you changed.",
    "Vuelva a poner -kernel net_ticktime {4} en vm.args, o restaure el archivo que cambió."};

constexpr NodeShell kErlangShell{
    .lists_nodes =
        {"Open a remote shell with erl -remsh. It must list all other nodes. Nodes with different tick times disconnect each other, so a rolling restart fails.",
         "Abra una consola remota con erl -remsh. Debe listar todos los demás nodos. Los nodos con distinto net_ticktime se desconectan entre sí, así que un reinicio gradual falla."},
    .asks_node = {"Ask the node in a remote shell.", "Consulte al nodo en una consola remota."},
    .saves =
        {"Before any node restarts, write -kernel net_ticktime {2} into its vm.args, or change the file that sets the key.",
         "Antes de que se reinicie ningún nodo, escriba -kernel net_ticktime {2} en su vm.args, o cambie el archivo que define la clave."},
    .restores = kRestoreFlag,
    .nodes = "nodes(connected).",
    .tick_time = "net_kernel:get_net_ticktime().",
    .set_new = "rpc:multicall([node() | nodes(connected)], net_kernel, set_net_ticktime, [{2}]).",
    .set_former = "rpc:multicall([node() | nodes(connected)], net_kernel, set_net_ticktime, [{4}]).",
    .lagging_nodes =
        "[N || N <- [node() | nodes(connected)], rpc:call(N, net_kernel, get_net_ticktime, []) =/= {2}].",
    .kernel_key = "application:get_env(kernel, {1}, undefined)."};

constexpr NodeShell kElixirShell{
    .lists_nodes =
        {"Open IEx with the command remote of your release, or with iex --remsh. It must list all other nodes. Nodes with different tick times disconnect each other, so a rolling restart fails.",
         "Abra IEx con la orden remote de su release, o con iex --remsh. Debe listar todos los demás nodos. Los nodos con distinto net_ticktime se desconectan entre sí, así que un reinicio gradual falla."},
    .asks_node = {"Ask the node in a remote IEx.", "Consulte al nodo en un IEx remoto."},
    .saves =
        {"Before any node restarts, write -kernel net_ticktime {2} into the vm.args of its release, and into rel/vm.args.eex for later releases. Without a release, pass that flag with --erl. If an .exs file has the key, remove it there.",
         "Antes de que se reinicie ningún nodo, escriba -kernel net_ticktime {2} en el vm.args de su release, y en rel/vm.args.eex para las siguientes. Sin release, pase esa opción con --erl. Si un archivo .exs tiene la clave, quítela de él."},
    .restores = {"Put -kernel net_ticktime {4} into vm.args and rel/vm.args.eex.",
                 "Ponga -kernel net_ticktime {4} en vm.args y en rel/vm.args.eex."},
    .nodes = "Node.list(:connected)",
    .tick_time = ":net_kernel.get_net_ticktime()",
    .set_new = ":rpc.multicall([node() | Node.list(:connected)], :net_kernel, :set_net_ticktime, [{2}])",
    .set_former = ":rpc.multicall([node() | Node.list(:connected)], :net_kernel, :set_net_ticktime, [{4}])",
    .lagging_nodes =
        "for n <- [node() | Node.list(:connected)], :rpc.call(n, :net_kernel, :get_net_ticktime, []) != {2}, do: n",
    .kernel_key = "Application.get_env(:kernel, :{1}, :undefined)"};

// Each call of rabbitmqctl is a hidden node of its own, so these commands leave hidden nodes out.
constexpr NodeShell kRabbitShell{
    .lists_nodes =
        {"This must list all other nodes. Nodes with different tick times disconnect each other, so a rolling restart fails.",
         "Esto debe listar todos los demás nodos. Los nodos con distinto net_ticktime se desconectan entre sí, así que un reinicio gradual falla."},
    .asks_node = {"Ask the node.", "Consulte al nodo."},
    .saves =
        {"Before any node restarts, write net_ticktime = {2} into its rabbitmq.conf. If advanced.config or a flag of the VM sets the key, change it there.",
         "Antes de que se reinicie ningún nodo, escriba net_ticktime = {2} en su rabbitmq.conf. Si la clave está en advanced.config o en una opción de la VM, cámbiela ahí."},
    .restores = {"Put net_ticktime = {4} back into rabbitmq.conf, or restore the file that you changed.",
                 "Vuelva a poner net_ticktime = {4} en rabbitmq.conf, o restaure el archivo que cambió."},
    .nodes = "rabbitmqctl eval 'nodes().'",
    .tick_time = "rabbitmqctl eval 'net_kernel:get_net_ticktime().'",
    .set_new = "rabbitmqctl eval 'rpc:multicall(net_kernel, set_net_ticktime, [{2}]).'",
    .set_former = "rabbitmqctl eval 'rpc:multicall(net_kernel, set_net_ticktime, [{4}]).'",
    .lagging_nodes =
        "rabbitmqctl eval '[N || N <- [node() | nodes()], rpc:call(N, net_kernel, get_net_ticktime, []) =/= {2}].'",
    .kernel_key = "rabbitmqctl eval 'application:get_env(kernel, {1}, undefined).'"};

constexpr std::array<StepForm, 8> tick_time_steps(const NodeShell& shell) {
  return {
      {{kCondition, kOneNode, shell.lists_nodes, shell.nodes},
       {kBackup, kOneNode, {"Note the present value.", "Anote el valor actual."}, shell.tick_time},
       {kChange,
        kOneNode,
        {"Change all nodes in one call. They keep their connections.",
         "Cambie todos los nodos en una sola llamada. Conservan sus conexiones."},
        shell.set_new,
        "change_initiated"},
       {kChange, kEachServer, shell.saves},
       {kCheck,
        kOneNode,
        {"Wait for 60 s. Then list the nodes that still have another tick time.",
         "Espere 60 s. Después liste los nodos que aún tengan otro net_ticktime."},
        shell.lagging_nodes,
        "[]"},
       {kUndo,
        kOneNode,
        {"Set the former value. A node refuses that within 60 s of the change.",
         "Ponga el valor anterior. Los nodos lo rechazan durante los 60 s que siguen al cambio."},
        shell.set_former,
        "change_initiated",
        has_former},
       {kUndo, kEachServer, shell.restores, "", "", has_former},
       {kUndo,
        kOneNode,
        {"Repeat these steps with the noted value. A node refuses that within 60 s of the change.",
         "Repita estos pasos con el valor anotado. Los nodos lo rechazan durante los 60 s que siguen al cambio."},
        "",
        "",
        lacks_former}}};
}

constexpr std::array<StepForm, 4> removal_steps(const NodeShell& shell) {
  return {
      {{kBackup, kEachServer, {"Keep a copy of the present file.", "Guarde una copia del archivo actual."}},
       {kChange,
        kEachServer,
        {"Remove {1} from the file, and restart one node at a time.",
         "Quite {1} del archivo y reinicie los nodos de uno en uno."}},
       {kCheck, kEachServer, shell.asks_node, shell.kernel_key, "undefined"},
       {kUndo,
        kEachServer,
        {"Put the copy back, and restart one node at a time.",
         "Restaure la copia y reinicie los nodos de uno en uno."}}}};
}

constexpr StepForm kOfAutoConnect[] = {
    {kCondition,
     kCluster,
     {"Without dist_auto_connect, the sides of a partition reconnect by themselves. Your application must be able to merge them.",
      "Sin dist_auto_connect, los lados de una partición se reconectan solos. Su aplicación debe ser capaz de fusionarlos."}}};

constexpr auto kErlangTicks = tick_time_steps(kErlangShell), kElixirTicks = tick_time_steps(kElixirShell),
               kRabbitTicks = tick_time_steps(kRabbitShell);
constexpr auto kErlangRemoval = removal_steps(kErlangShell), kElixirRemoval = removal_steps(kElixirShell),
               kRabbitRemoval = removal_steps(kRabbitShell);
constexpr Method kByErlangCall{Rollout::live, kErlangTicks}, kByElixirCall{Rollout::live, kElixirTicks},
    kByRabbitCall{Rollout::live, kRabbitTicks}, kByErlangRollout{Rollout::rolling_restart, kErlangRemoval},
    kByElixirRollout{Rollout::rolling_restart, kElixirRemoval},
    kByRabbitRollout{Rollout::rolling_restart, kRabbitRemoval};

bool runs_rabbitmq(const Change&, const Settings& files) { return files.product.family == Family::rabbitmq; }
bool runs_elixir(const Change&, const Settings& files) { return files.is_elixir; }

constexpr KeySteps kErlangSteps[] = {
    {Family::erlang, "net_ticktime", "", &kByRabbitCall, {}, {}, runs_rabbitmq},
    {Family::erlang, "net_ticktime", "", &kByElixirCall, {}, {}, runs_elixir},
    {Family::erlang, "net_ticktime", "", &kByErlangCall},
    {Family::erlang, "dist_auto_connect", "always", &kByRabbitRollout, kOfAutoConnect, {}, runs_rabbitmq},
    {Family::erlang, "dist_auto_connect", "always", &kByElixirRollout, kOfAutoConnect, {}, runs_elixir},
    {Family::erlang, "dist_auto_connect", "always", &kByErlangRollout, kOfAutoConnect}};

}  // namespace

std::span<const KeySteps> erlang_steps() { return kErlangSteps; }

}  // namespace netsplit::config::declared
