#include "sim/scenario/language.hpp"

#include "sim/base/invariant.hpp"
#include "sim/scenario/language_bookmarks.hpp"
#include "sim/scenario/language_zones.hpp"

#include <algorithm>
#include <array>

namespace netsplit {
namespace language_tables {

using K = KeyKind;

constexpr KeyInfo kTitle{"title", K::user_text, {"display name", "nombre que se muestra"}};

constexpr std::array kFormat = {
    KeyInfo{"speaks", KeyKind::count, {"the version that they write", "la versión que escriben"}, true},
    KeyInfo{
        "reads", KeyKind::versions, {"other versions that they can read", "otras versiones que pueden leer"}},
};

constexpr std::array kGateway = {
    KeyInfo{"node", KeyKind::node, {"the node that translates", "el nodo que traduce"}, true},
    KeyInfo{"translates",
            KeyKind::translations,
            {"source and target versions; the first suitable pair is used",
             "versiones de origen y destino; se usa el primer par que sirva"},
            true},
    KeyInfo{"takes",
            KeyKind::delay,
            {"time to translate a message, one at a time; default: 0s",
             "tiempo para traducir un mensaje, de uno en uno; por defecto: 0s"}},
};

constexpr std::array kComparison = {
    KeyInfo{"base",
            K::user_text,
            {"the label of the row without a variant; default: base",
             "el rótulo de la fila sin variante; por defecto: base"}},
    KeyInfo{
        "seeds", K::count, {"the number of seeds; default: 100", "el número de semillas; por defecto: 100"}},
    KeyInfo{"columns",
            K::headings,
            {"the columns of the table, each with its heading",
             "las columnas de la tabla, cada una con su encabezado"}},
    KeyInfo{"constraints",
            K::texts,
            {"the names of the expectations that every row should meet; default: all",
             "los nombres de las expectativas que debe cumplir cada fila; por defecto: todas"}},
};

constexpr std::array kScenario = {
    KeyInfo{"$schema",
            K::any,
            {"location of the JSON Schema, for editors; netsplit ignores it",
             "ubicación del JSON Schema, para el editor; netsplit la ignora"}},
    KeyInfo{"written-by",
            K::text,
            {"added by hunt and replay, which replace a file only while nobody has edited it",
             "lo añaden hunt y replay, que solo sustituyen un archivo si nadie lo ha editado"}},
    KeyInfo{"name",
            K::text,
            {"name of the scenario; default: the file's name",
             "nombre del escenario; por defecto: el del archivo"}},
    kTitle,
    KeyInfo{"about", K::user_text, {"description of the scenario", "descripción del escenario"}}.also(
        "description"),
    KeyInfo{"sources", K::texts, {"sources of the facts", "fuentes de los datos"}},
    KeyInfo{"seed", K::count, {"random seed; default: 1", "semilla aleatoria; por defecto: 1"}},
    KeyInfo{"length", K::time, {"how long a run lasts", "cuánto dura una ejecución"}, true}.also(
        "duration, time, run-for, duración"),
    KeyInfo{"settle",
            K::flag,
            {"the run continues after length until the protocols' timeouts have acted",
             "la ejecución sigue después de length hasta que han vencido los plazos de los protocolos"}},
    KeyInfo{"measure-from",
            K::time,
            {"metrics ignore everything before this time",
             "las métricas ignoran todo lo anterior a este instante"}},
    KeyInfo{"on-purpose",
            K::texts,
            {"the mistakes that the scenario shows on purpose",
             "los errores que el escenario muestra a propósito"}},
    KeyInfo{"ties", K::ties, {"order of simultaneous events", "orden de los eventos simultáneos"}},
    KeyInfo{"params",
            K::params,
            {"parameters of the file; \"$name\" refers to one",
             "parámetros del archivo; se usan con \"$nombre\""}}
        .also("parameters, variables"),
    KeyInfo{"nodes", K::groups, {"groups of identical nodes", "grupos de nodos iguales"}, true}.also(
        "groups, hosts, nodos"),
    KeyInfo{"network", K::network, {"the network between the nodes", "la red que une los nodos"}},
    KeyInfo{"cost",
            K::cost,
            {"what traffic, nodes and links cost", "lo que cuestan el tráfico, los nodos y los enlaces"}},
    KeyInfo{"timeline", K::timeline, {"what happens, step by step", "lo que ocurre, paso a paso"}}.also(
        "faults, events, steps, failures, fallos"),
    KeyInfo{"expect", K::expectations, {"the expectations to check", "las expectativas que se comprueban"}}
        .also("expectations, assert, assertions, checks, invariants, expectativas"),
    KeyInfo{"sample", K::sample, {"values recorded periodically", "valores registrados periódicamente"}},
    KeyInfo{"bookmarks",
            K::bookmarks,
            {"moments to stop at when presenting the run",
             "momentos en los que detenerse al presentar la ejecución"}},
    KeyInfo{"words",
            K::words,
            {"display names of nodes, parameters and data in lessons",
             "nombres que se muestran en las lecciones para nodos, parámetros y datos"}},
    KeyInfo{"headline",
            K::user_text,
            {"a short question for the scenario's card", "una pregunta breve para la tarjeta del escenario"}},
    KeyInfo{"subject",
            K::texts,
            {"the protocols and messages that the scene shows; default: all",
             "los protocolos y los mensajes que muestra la escena; por defecto: todos"}},
    KeyInfo{"diagram",
            K::diagram,
            {"makes the scene a diagram to scale, for at most four nodes",
             "convierte la escena en un diagrama a escala, para cuatro nodos como máximo"}},
    KeyInfo{"variants", K::variants, {"variations of this scenario", "variaciones de este escenario"}},
    KeyInfo{
        "compare",
        K::comparison,
        {"makes batch and compare run the base and all variants, with these defaults",
         "hace que batch y compare ejecuten la base y todas las variantes, con estos valores por defecto"}},
};

constexpr std::array kGroup = {
    KeyInfo{"names",
            K::names,
            {"names of the nodes; default without count: the group's name",
             "nombres de los nodos; por defecto, si no hay count: el del grupo"}}
        .also("nodes, members"),
    KeyInfo{"count", K::count, {"how many nodes: member1, member2 …", "cuántos nodos: member1, member2 …"}}
        .also("replicas, instances, number"),
    KeyInfo{"stack",
            K::stack,
            {"the protocols of each node, bottom first; [] for a plain router",
             "los protocolos de cada nodo, de abajo arriba; [] para un simple enrutador"},
            true}
        .also("protocols, protocol, layers, runs, protocolos"),
    KeyInfo{"near",
            K::node,
            {"a split that does not name these nodes puts them on that node's side",
             "una partición que no nombra estos nodos los deja en el lado de ese nodo"}},
    KeyInfo{"system",
            K::name,
            {"separates two clusters of one protocol: only nodes of the same system are peers",
             "separa dos clústeres de un mismo protocolo: solo son pares los nodos del mismo sistema"}},
    KeyInfo{"zone",
            K::name,
            {"their zone: \"zone east\" is a node set", "su zona: \"zone east\" es un conjunto de nodos"}}
        .also("region, datacenter, data-centre, dc, az, site, rack, zona"),
    KeyInfo{
        "roles",
        K::roles,
        {"their tags: \"role api\" is a node set", "sus etiquetas: \"role api\" es un conjunto de nodos"}},
    KeyInfo{"host",
            K::names,
            {"their machine, or several assigned round-robin: \"host h1\" is a node set",
             "su máquina, o varias asignadas por turnos: \"host h1\" es un conjunto de nodos"}}
        .also("machine"),
    KeyInfo{"clock", K::clock, {"drift and offset of their clocks", "deriva y desfase de sus relojes"}},
    KeyInfo{
        "format",
        K::format,
        {"version of their message format; default: 1", "versión de su formato de mensajes; por defecto: 1"}},
    KeyInfo{"cpu", K::cpu, {"processor time for messages", "tiempo de procesador para los mensajes"}},
    KeyInfo{"size",
            K::text,
            {"their size, from the price list in cost; default: one core",
             "su tamaño, de la lista de precios de cost; por defecto: un núcleo"}},
    KeyInfo{"serial",
            K::proportion,
            {"share of their work that only one core can do; default: 0",
             "parte de su trabajo que solo puede hacer un núcleo; por defecto: 0"}},
    KeyInfo{"crosstalk",
            K::proportion,
            {"extra work for each ordered pair of cores; default: 0",
             "trabajo adicional por cada par ordenado de núcleos; por defecto: 0"}},
    KeyInfo{"absent",
            K::flag,
            {"the nodes are absent until a join step adds them",
             "los nodos están ausentes hasta que los añade un paso join"}},
};

constexpr std::array kClock = {
    KeyInfo{"drift",
            K::drift,
            {"rate at which the clock gains time; negative: it loses time",
             "ritmo al que se adelanta el reloj; negativo: se atrasa"}},
    KeyInfo{"offset",
            K::offset,
            {"how far the wall clock is ahead at the start",
             "cuánto va adelantado el reloj de pared al empezar"}},
};

constexpr std::array kLinkValues = {
    KeyInfo{"bandwidth",
            K::bandwidth,
            {"transmission speed in each direction; default: unlimited",
             "velocidad de transmisión en cada sentido; por defecto: sin límite"}}
        .also("capacity, speed, rate, throughput"),
    KeyInfo{
        "buffer",
        K::bytes,
        {"queue limit in bytes, including the packet being sent; excess packets are dropped",
         "límite de la cola en bytes, incluido el paquete que se envía; los paquetes que no caben se descartan"}},
    KeyInfo{"buffer-packets",
            K::count,
            {"queue limit in packets, including the packet being sent",
             "límite de la cola en paquetes, incluido el que se envía"}}
        .also("queue, queue-size, queue-length"),
    KeyInfo{
        "bursts", K::bursts, {"burst losses, in addition to loss", "pérdidas en ráfagas, además de loss"}},
    KeyInfo{"jitter", K::delay, {"added to each delay", "se suma a cada retardo"}},
    KeyInfo{"reorder",
            K::reorder,
            {"delays some messages, so that later ones overtake them",
             "retrasa algunos mensajes, de modo que otros posteriores los adelantan"}},
    KeyInfo{"corrupt",
            K::proportion,
            {"chance that a message arrives damaged and is dropped",
             "probabilidad de que un mensaje llegue dañado y se descarte"}},
    KeyInfo{
        "mtu",
        K::bytes,
        {"largest packet, in bytes; a larger message is dropped. Minimum: 18, the packet header",
         "tamaño máximo de paquete, en bytes; un mensaje mayor se descarta. Mínimo: 18, la cabecera del paquete"}},
};

/// Concatenates `own`, the keys that every link has, and `rest`.
template <std::size_t N, std::size_t M>
constexpr auto with_link_values(const std::array<KeyInfo, N>& own, const std::array<KeyInfo, M>& rest) {
  std::array<KeyInfo, N + kLinkValues.size() + M> all{};
  std::size_t at = 0;
  for (const KeyInfo& key : own) all[at++] = key;
  for (const KeyInfo& key : kLinkValues) all[at++] = key;
  for (const KeyInfo& key : rest) all[at++] = key;
  return all;
}

constexpr auto kNetwork = with_link_values(
    std::array{
        KeyInfo{"delay",
                K::delay,
                {"time in transit, drawn for each message; default: 1ms",
                 "tiempo en tránsito, sorteado para cada mensaje; por defecto: 1ms"}}
            .also(kDelaySynonyms),
        KeyInfo{"loss",
                K::proportion,
                {"chance that a message is lost", "probabilidad de que un mensaje se pierda"}}
            .also(kLossSynonyms),
        KeyInfo{"duplicate",
                K::proportion,
                {"chance that a message arrives twice", "probabilidad de que un mensaje llegue dos veces"}},
    },
    std::array{
        KeyInfo{"zones",
                K::zones,
                {"delays between the groups' zones; links overrides them",
                 "retardos entre las zonas de los grupos; links tiene prioridad"}},
        KeyInfo{"links",
                K::link_rules,
                {"settings for specific links; later entries override earlier ones",
                 "ajustes de enlaces concretos; prevalece la última entrada"}},
        KeyInfo{"topology",
                K::topology,
                {"which nodes are linked; default: every pair",
                 "qué nodos están enlazados; por defecto: todos con todos"}},
        KeyInfo{"shortest",
                K::shortest,
                {"routing metric: total delay (default) or number of hops",
                 "métrica de las rutas: el retardo total (por defecto) o el número de saltos"}},
        KeyInfo{"convergence",
                K::time,
                {"time until routes adapt to a change; default: 1s",
                 "tiempo que tardan las rutas en adaptarse a un cambio; por defecto: 1s"}},
        KeyInfo{"streams", K::streams, {"settings of lanes", "ajustes de los carriles"}},
        KeyInfo{"unknown-format",
                K::unknown_format,
                {"what happens to a message in a version that its target cannot read; default: refuse",
                 "qué pasa con un mensaje cuya versión no puede leer el destino; por defecto: refuse"}},
        KeyInfo{"gateway",
                K::gateway,
                {"the node that translates messages that their target cannot read",
                 "el nodo que traduce los mensajes que su destino no puede leer"}},
        KeyInfo{"protection",
                K::protection,
                {"how messages are protected against an intruder; default: none",
                 "cómo se protegen los mensajes frente a un intruso; por defecto: none"}},
    });

constexpr std::array kStreams = {
    KeyInfo{"fragment",
            K::bytes,
            {"largest fragment of a message; default: 64KiB",
             "tamaño máximo de un fragmento de mensaje; por defecto: 64KiB"}},
    KeyInfo{"window",
            K::bytes,
            {"bytes that a lane may have in its link's queue; default: 256KiB",
             "bytes que un carril puede tener en la cola de su enlace; por defecto: 256KiB"}},
    KeyInfo{"interleave",
            K::flag,
            {"interleaves the fragments of a lane's messages",
             "intercala los fragmentos de los mensajes de un carril"}},
    KeyInfo{
        "buffer",
        K::bytes,
        {"unacknowledged bytes that a lane may hold before its sender must wait; default: 1MiB",
         "bytes sin confirmar que admite un carril antes de que el emisor deba esperar; por defecto: 1MiB"}},
    KeyInfo{"give-up",
            K::time,
            {"a lane breaks after this long without an acknowledgement; default: 5min",
             "un carril se rompe tras este tiempo sin confirmaciones; por defecto: 5min"}},
    KeyInfo{"congestion",
            K::congestion,
            {"TCP's congestion control; none is an ideal TCP that never slows down; default: reno",
             "control de congestión de TCP; none es un TCP ideal que nunca frena; por defecto: reno"},
            false,
            "congestion-control, tcp"},
    KeyInfo{"receive-window",
            K::bytes,
            {"with reno, the most bytes that a lane sends per round trip; default: 3MiB",
             "con reno, máximo de bytes que un carril envía en cada ida y vuelta; por defecto: 3MiB"},
            false,
            "rwnd"},
};

constexpr std::array kTopology = {
    KeyInfo{"grid", K::family, {"rows and columns", "filas y columnas"}},
    KeyInfo{"tree", K::family, {"the first node is the root", "el primer nodo es la raíz"}},
    KeyInfo{"erdos-renyi", K::family, {"each pair is linked at random", "cada par se enlaza al azar"}},
    KeyInfo{"watts-strogatz", K::family, {"a small-world graph", "un grafo de mundo pequeño"}},
    KeyInfo{"barabasi-albert", K::family, {"few nodes with many links", "pocos nodos con muchos enlaces"}},
    KeyInfo{"links", K::texts, {"a list: `[\"a - b\", \"b - c..d\"]`", "lista: `[\"a - b\", \"b - c..d\"]`"}},
    KeyInfo{
        "graphml",
        K::text,
        {"a GraphML or GML file, beside the scenario; its `delay`, `bandwidth` and `loss` become link rules",
         "un archivo GraphML o GML junto al escenario; sus `delay`, `bandwidth` y `loss` son reglas de enlace"}},
};

constexpr std::array kGrid = {
    KeyInfo{"width", K::count, {"columns", "columnas"}, true},
    KeyInfo{"height", K::count, {"rows", "filas"}, true},
    KeyInfo{"wraps", K::flag, {"the ends of rows and columns are linked", "los extremos están enlazados"}},
};
constexpr std::array kTree = {
    KeyInfo{"branching", K::count, {"children per node; default: 2", "hijos por nodo; por defecto: 2"}},
};
constexpr std::array kErdosRenyi = {
    KeyInfo{"probability",
            K::proportion,
            {"chance that two nodes are linked", "probabilidad de que dos nodos estén enlazados"},
            true},
};
constexpr std::array kWattsStrogatz = {
    KeyInfo{"neighbours",
            K::count,
            {"neighbours of each node on the ring, an even number; default: 4",
             "vecinos de cada nodo en el anillo, un número par; por defecto: 4"}},
    KeyInfo{"rewire",
            K::proportion,
            {"chance that a link is rewired; default: 10%",
             "probabilidad de reconectar un enlace a otro nodo; por defecto: 10%"}},
};
constexpr std::array kBarabasiAlbert = {
    KeyInfo{"links",
            K::count,
            {"links added with each new node; default: 2",
             "enlaces que se añaden con cada nodo nuevo; por defecto: 2"}},
};

constexpr auto kLinkRule = with_link_values(
    std::array{
        KeyInfo{"delay", K::delay, {"time in transit on these links", "tiempo en tránsito por estos enlaces"}}
            .also(kDelaySynonyms),
        KeyInfo{"loss",
                K::proportion,
                {"chance that these links lose a message",
                 "probabilidad de que estos enlaces pierdan un mensaje"}}
            .also(kLossSynonyms),
        KeyInfo{"duplicate",
                K::proportion,
                {"chance that these links duplicate a message",
                 "probabilidad de que estos enlaces dupliquen un mensaje"}},
    },
    std::array<KeyInfo, 0>{});

constexpr std::array kBursts = {
    KeyInfo{"to-bad",
            K::proportion,
            {"chance per packet of going from the good state to the bad state",
             "probabilidad, por paquete, de pasar del estado bueno al malo"},
            true},
    KeyInfo{"to-good",
            K::proportion,
            {"chance per packet of going from the bad state to the good state",
             "probabilidad, por paquete, de pasar del estado malo al bueno"},
            true},
    KeyInfo{"loss-good",
            K::proportion,
            {"chance of a loss in the good state; default: 0",
             "probabilidad de pérdida en el estado bueno; por defecto: 0"}},
    KeyInfo{"loss-bad",
            K::proportion,
            {"chance of a loss in the bad state; default: 100%",
             "probabilidad de pérdida en el estado malo; por defecto: 100%"}},
};

constexpr std::array kReorder = {
    KeyInfo{"chance",
            K::proportion,
            {"chance that a message is held back", "probabilidad de que un mensaje se retrase"},
            true},
    KeyInfo{"by", K::delay, {"the extra delay; default: 1ms", "el retardo adicional; por defecto: 1ms"}},
};

constexpr std::array kStep = {
    KeyInfo{"name",
            K::name,
            {"its name, for heal, after and expectations", "su nombre, para heal, after y las expectativas"}}
        .also("id, label"),
    kTitle,
    KeyInfo{"at",
            K::delay,
            {"start of the step: a time or a distribution", "inicio del paso: un tiempo o una distribución"}}
        .also("time, start, when"),
    KeyInfo{
        "after",
        K::moment,
        {"trigger of the step: the start of a fault (cut), its end (cut.end) or a mark (promote, promote#2)",
         "qué dispara el paso: el inicio de un fallo (cut), su fin (cut.end) o una marca (promote, promote#2)"}},
    KeyInfo{"delay",
            K::delay,
            {"wait after the trigger: a time or a distribution",
             "espera desde el momento de after: un tiempo o una distribución"}},
    KeyInfo{"for", K::time, {"the step is undone after this time", "el paso se deshace tras este tiempo"}}
        .also("duration, length, lasts, duración"),
    KeyInfo{"every", K::time, {"the step repeats at this interval", "el paso se repite con este intervalo"}}
        .also("interval, period"),
    KeyInfo{"times", K::count, {"how many times in all", "cuántas veces en total"}}.also("repeat, count"),
    KeyInfo{
        "draw",
        K::draws,
        {"when nodes such as any 2 of member are drawn: at each repetition (default) or once",
         "cuándo se sortean nodos como any 2 of member: en cada repetición (por defecto) o una sola vez"}},
    KeyInfo{"chance",
            K::proportion,
            {"chance that the step happens; drawn once per run",
             "probabilidad de que el paso ocurra; se sortea una vez por ejecución"}}
        .also("probability"),
    KeyInfo{"unless",
            K::faults,
            {"skips the step if one of these earlier steps happens",
             "omite el paso si uno de estos sale en su sorteo (chance); deben ir antes en el archivo"}},
};

constexpr std::array kExpectation = {
    KeyInfo{"name", K::text, {"its name, for variants", "su nombre, para las variantes"}},
    KeyInfo{"says", K::user_text, {"the expectation in plain words", "la expectativa en lenguaje natural"}}
        .also("description, about"),
    KeyInfo{"always", K::claim, {"true at each moment of the window", "cierto en cada momento de la ventana"}}
        .also("invariant"),
    KeyInfo{"never", K::claim, {"true at no moment of the window", "cierto en ningún momento de la ventana"}},
    KeyInfo{"eventually",
            K::claim,
            {"true at some moment of the window", "cierto en algún momento de la ventana"}},
    KeyInfo{"finally", K::claim, {"true at the end", "cierto al final"}},
    KeyInfo{
        "at", K::time, {"true at that time; requires \"that\"", "cierto en ese instante; necesita \"that\""}},
    KeyInfo{"that", K::claim, {"the condition to check then", "la condición que se comprueba entonces"}}.also(
        "condition"),
    KeyInfo{"from", K::moment, {"where the window begins", "dónde empieza la ventana"}},
    KeyInfo{"until", K::moment, {"where the window ends", "dónde acaba la ventana"}},
    KeyInfo{"by", K::time, {"the window ends at that time", "la ventana acaba en ese instante"}}.also(
        "deadline, before"),
    KeyInfo{
        "within",
        K::time,
        {"length of the window, counted from \"after\"", "duración de la ventana, contada desde \"after\""}},
    KeyInfo{"after",
            K::moment,
            {"the moment after which the window begins", "el momento tras el que empieza la ventana"}},
    KeyInfo{"despite",
            K::faults,
            {"faults that must have had an effect; default: all",
             "fallos que deben haber tenido efecto; por defecto: todos"}},
    KeyInfo{"points", K::count, {"value in points; default: 1", "valor en puntos; por defecto: 1"}},
    KeyInfo{"hint", K::user_text, {"a hint in case it is not met", "una pista por si no se cumple"}},
    KeyInfo{"fails",
            K::user_text,
            {"the reason why the expectation is meant to fail",
             "la razón por la que está previsto que la expectativa falle"}},
};

constexpr std::array kSample = {
    KeyInfo{"every", K::time, {"the sampling interval", "el intervalo de muestreo"}, true},
    KeyInfo{"of", K::claims, {"the values: metrics and fields", "los valores: métricas y campos"}, true},
};

constexpr std::array kDiagram = {
    KeyInfo{
        "from", K::time, {"the start of its axis; default: 0s", "el principio de su eje; por defecto: 0s"}},
    KeyInfo{"until",
            K::time,
            {"the end of its axis; default: the end of the run",
             "el final de su eje; por defecto: el de la ejecución"}},
    KeyInfo{"delays",
            K::flag,
            {"each label has its message's delay", "cada etiqueta indica el retardo de su mensaje"}},
};

constexpr std::array kVariant = {
    kTitle,
    KeyInfo{"about", K::user_text, {"description of the variant", "descripción de la variante"}},
    KeyInfo{"set", K::settings, {"params and parameters to change", "params y parámetros que se cambian"}},
    KeyInfo{"holds", K::texts, {"expectations that hold here", "expectativas que aquí se cumplen"}},
    KeyInfo{"fails", K::verdicts, {"expectations that fail here", "expectativas que aquí fallan"}},
};

constexpr std::array kObjects = {
    ObjectInfo{"scenario", {"the file", "el archivo"}, kScenario},
    ObjectInfo{"group", {"an entry of nodes", "una entrada de nodes"}, kGroup},
    ObjectInfo{"clock", {"clock of a group", "clock de un grupo"}, kClock},
    ObjectInfo{
        "format",
        {"format versions that a group writes and reads", "versiones de formato que escribe y lee un grupo"},
        kFormat},
    ObjectInfo{"cpu", {"cpu of a group", "cpu de un grupo"}, kCpu},
    ObjectInfo{"network", {"the network", "la red"}, kNetwork},
    ObjectInfo{"zones", {"delays between zones", "retardos entre zonas"}, kZones},
    ObjectInfo{"cost", {"prices", "precios"}, kCost},
    ObjectInfo{"size", {"an entry of sizes", "una entrada de sizes"}, kSize},
    ObjectInfo{"link rule", {"an entry of links", "una entrada de links"}, kLinkRule},
    ObjectInfo{
        "bursts", {"losses in bursts (Gilbert-Elliott)", "pérdidas en ráfagas (Gilbert-Elliott)"}, kBursts},
    ObjectInfo{
        "streams", {"lanes: reliable, ordered streams", "carriles: flujos fiables y ordenados"}, kStreams},
    ObjectInfo{"reorder", {"messages out of order", "mensajes desordenados"}, kReorder},
    ObjectInfo{"gateway", {"the node that translates formats", "el nodo que traduce formatos"}, kGateway},
    ObjectInfo{"topology", {"a topology with parameters", "una topología con parámetros"}, kTopology},
    ObjectInfo{"grid", {"a grid", "una rejilla"}, kGrid},
    ObjectInfo{"tree", {"a tree", "un árbol"}, kTree},
    ObjectInfo{"erdos-renyi", {"a random graph", "un grafo aleatorio"}, kErdosRenyi},
    ObjectInfo{"watts-strogatz", {"a small-world graph", "un grafo de mundo pequeño"}, kWattsStrogatz},
    ObjectInfo{"barabasi-albert", {"a scale-free graph", "un grafo libre de escala"}, kBarabasiAlbert},
    ObjectInfo{"step",
               {"a step of the timeline: a moment, one verb and its details",
                "un paso de la línea de tiempo: un momento, un verbo y sus detalles"},
               kStep},
    ObjectInfo{"expectation",
               {"an expectation: one mode, a window and more", "una expectativa: un modo, una ventana y más"},
               kExpectation},
    ObjectInfo{"sample", {"what is sampled", "lo que se muestrea"}, kSample},
    ObjectInfo{"diagram", {"a diagram to scale", "un diagrama a escala"}, kDiagram},
    ObjectInfo{"bookmark", {"an entry of bookmarks", "una entrada de bookmarks"}, kBookmark},
    ObjectInfo{"table", {"a table to show", "una tabla que mostrar"}, kTable},
    ObjectInfo{"option", {"an answer to choose", "una respuesta que elegir"}, kOption},
    ObjectInfo{"if", {"when an option is right", "cuándo es correcta una opción"}, kOptionClaim},
    ObjectInfo{
        "compare", {"defaults of a comparison", "valores por defecto de una comparación"}, kComparison},
    ObjectInfo{"variant", {"an entry of variants", "una entrada de variants"}, kVariant},
};

}  // namespace language_tables

std::span<const KeyInfo> link_keys() { return language_tables::kLinkValues; }

std::span<const ObjectInfo> object_infos() { return language_tables::kObjects; }

std::span<const KeyInfo> keys_of(std::string_view object) {
  const auto found = std::find_if(language_tables::kObjects.begin(), language_tables::kObjects.end(),
                                  [&](const ObjectInfo& info) { return info.name == object; });
  INVARIANT(found != language_tables::kObjects.end(), object);
  return found->keys;
}

}  // namespace netsplit
