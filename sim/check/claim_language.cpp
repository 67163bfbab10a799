#include "sim/check/claim_language.hpp"

namespace netsplit {
namespace {

constexpr ClaimForm kFacts[] = {
    {{"a.primary", ""},
     {"a flag by itself: true while it is on", "un indicador por sí solo: cierto mientras está activo"}},
    {{"a.epoch >= 3", ""},
     {"a comparison, with == != < <= > or >=; only numbers have an order",
      "una comparación, con == != < <= > o >=; solo los números tienen orden"}},
    {{"request.not-ok < 5% of request.invoked", ""},
     {"a comparison with a share of another number; unknown while that number is 0",
      "una comparación con una proporción de otro número; queda indeterminada mientras ese número sea 0"}},
    {{"a in c.suspects", ""},
     {"the left set is not empty, and all its nodes are in the right set",
      "el conjunto izquierdo no está vacío y todos sus nodos están en el derecho"}},
    {{"not …, … and …, … or …", ""},
     {"precedence: not, and, or; parentheses override it",
      "se aplican en este orden; los paréntesis lo cambian"}},
};

constexpr ClaimForm kCounts[] = {
    {{"all of NODES: CONDITION", "all of NODOS: CONDICIÓN"},
     {"true of every node; a field without a node name refers to each node in turn",
      "se cumple en todos los nodos; un campo sin nombre de nodo se refiere a cada uno de ellos"}},
    {{"some of NODES: CONDITION", "some of NODOS: CONDICIÓN"},
     {"true of at least one", "se cumple en al menos uno"}},
    {{"none of NODES: CONDITION", "none of NODOS: CONDICIÓN"},
     {"true of no node", "no se cumple en ninguno"}},
    {{"at least 2 of NODES: CONDITION", "at least 2 of NODOS: CONDICIÓN"},
     {"true of 2 or more", "se cumple en 2 o más"}},
    {{"at most 2 of NODES: CONDITION", "at most 2 of NODOS: CONDICIÓN"},
     {"true of 2 or fewer", "se cumple en 2 o menos"}},
    {{"exactly 2 of NODES: CONDITION", "exactly 2 of NODOS: CONDICIÓN"},
     {"true of 2, no more and no fewer", "se cumple en 2, ni más ni menos"}},
    {{"at least 70% of NODES: CONDITION", "at least 70% of NODOS: CONDICIÓN"},
     {"true of that share of the nodes or more; also works with at most",
      "se cumple en esa proporción de los nodos o más; también vale con at most"}},
};

constexpr ClaimForm kValues[] = {
    {{"NODE.FIELD", "NODO.CAMPO"},
     {"a field of a node's protocol (list fields); write NODE.PROTOCOL.FIELD if two of its protocols "
      "have that field",
      "un campo de un protocolo del nodo (list fields); escriba NODO.PROTOCOLO.CAMPO si dos de sus "
      "protocolos tienen ese campo"}},
    {{"NODE.up", "NODO.up"}, {"whether the node runs", "si el nodo está en marcha"}},
    {{"METRIC", "MÉTRICA"},
     {"a number or a flag of the whole run, such as messages.dropped (list metrics)",
      "un número o un indicador de toda la ejecución, como messages.dropped (list metrics)"}},
    {{"p99(METRIC)", "p99(MÉTRICA)"},
     {"a statistic of a metric that has many values: min, max, mean, p50, p95 or p99",
      "una estadística de una métrica con muchos valores: min, max, mean, p50, p95 o p99"}},
    {{"p99(METRIC from 20s until 30s)", "p99(MÉTRICA from 20s until 30s)"},
     {"the same for a period; from and until also take a step or its end, and either may be left out",
      "lo mismo para un periodo; from y until también admiten un paso o su fin, y basta con uno de los dos"}},
    {{"p99(METRIC during STEP)", "p99(MÉTRICA during PASO)"},
     {"the same while a step of the timeline lasts", "lo mismo mientras dura un paso de la cronología"}},
    {{"p99(METRIC of NODES)", "p99(MÉTRICA of NODOS)"},
     {"the same for the values of a node or a group; a period may follow",
      "lo mismo para los valores de un nodo o de un grupo; puede seguir un periodo"}},
    {{"count(MARK)", "count(MARCA)"},
     {"how often a mark was set (list marks)", "cuántas veces se puso una marca (list marks)"}},
    {{"count(MARK by NODES)", "count(MARCA by NODOS)"},
     {"how often these nodes set it", "cuántas veces la pusieron esos nodos"}},
    {{"distinct(FIELD of NODES)", "distinct(CAMPO of NODOS)"},
     {"number of different values of the field among the running nodes of the set; 1: they agree",
      "cuántos valores distintos tiene ese campo entre los nodos en marcha de ese conjunto; 1: coinciden"}},
    {{"sum(FIELD of NODES)", "sum(CAMPO of NODOS)"},
     {"the sum of a numeric field over the running nodes of the set",
      "la suma de un campo numérico en los nodos en marcha de ese conjunto"}},
    {{"size(SET)", "size(CONJUNTO)"},
     {"how many nodes are in a set, such as a.members", "cuántos nodos hay en un conjunto, como a.members"}},
    {{"share(PART of WHOLE)", "share(PARTE of TOTAL)"},
     {"the ratio of two numbers: share(request.not-ok of request.invoked)",
      "el cociente de dos números: share(request.not-ok of request.invoked)"}},
    {{"PROPERTY", "PROPIEDAD"},
     {"a flag that a protocol derives from all its nodes, such as two-primaries",
      "un indicador que un protocolo deduce de todos sus nodos, como two-primaries"}},
    {{"PROPERTY.seconds", "PROPIEDAD.seconds"},
     {"total time that it has been true", "cuánto tiempo ha sido cierta, en total"}},
    {{"PROPERTY.after", "PROPIEDAD.after"},
     {"time from the first fault until it first became true",
      "tiempo desde el primer fallo hasta que fue cierta por primera vez"}},
    {{"{a, c..e}", ""},
     {"a set of nodes; {} is the empty set; a set without commas needs no braces: all, c..e, any 2 of member",
      "un conjunto de nodos; {} es el vacío; sin comas no hacen falta llaves: all, c..e, any 2 of member"}},
    {{"350ms, 64KiB, 5%, 3", ""},
     {"a number with its unit; counts have no unit, and 0 needs none",
      "un número con su unidad; los recuentos no llevan unidad, y el 0 no la necesita"}},
};

constexpr ClaimForms kForms[] = {
    {{"What a condition says", "Qué dice una condición"}, kFacts},
    {{"Of how many nodes", "De cuántos nodos"}, kCounts},
    {{"What it reads", "Qué lee"}, kValues},
};

constexpr ExpectationMode kModes[] = {
    {"always",
     R"({"always": "a.primary", "until": "cut"})",
     {"when the window closes, if the condition was true all along",
      "al cerrarse la ventana, si la condición fue cierta en todo momento"},
     {"at the first moment at which it is false", "en el primer momento en que es falsa"}},
    {"never",
     R"({"never": "at least 2 of replica: primary"})",
     {"when the window closes, if the condition was never true",
      "al cerrarse la ventana, si la condición nunca fue cierta"},
     {"at the first moment at which it is true", "en el primer momento en que es cierta"}},
    {"eventually",
     R"({"eventually": "c.primary", "within": "5s", "after": "cut"})",
     {"at the first moment at which the condition is true",
      "en el primer momento en que la condición es cierta"},
     {"when the window closes, if it never was", "al cerrarse la ventana, si nunca lo fue"}},
    {"finally",
     R"({"finally": "writes.acknowledged-lost == 0"})",
     {"at the end of the run, if the condition is true then",
      "al final de la ejecución, si entonces la condición es cierta"},
     {"at the end of the run, if it is false then", "al final de la ejecución, si entonces es falsa"},
     false},
    {"at",
     R"({"at": "60s", "that": "a.primary and c.primary"})",
     {"at that time, if the condition is true after all that happens in that instant",
      "en ese instante, si la condición es cierta después de todo lo que ocurre en él"},
     {"at that time, if it is false then", "en ese instante, si entonces es falsa"},
     false},
};

}  // namespace

std::span<const ClaimForms> claim_forms() { return kForms; }
std::span<const ExpectationMode> expectation_modes() { return kModes; }

}  // namespace netsplit
