// "Why?" in the window, of the situations that operators have reported in public
// (docs/reference/incidents.md): what each of them would have to read, in both languages.

#include <algorithm>
#include <string>
#include <vector>

#include "gui/model/playback/lesson.hpp"
#include "gui/model/playback/player.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/run/library.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace field_answers_test {
namespace {

using namespace netsplit;
using namespace netsplit::gui;

struct Answer {
  const char* scenario;
  std::size_t expectation;
  /// In the reasons, and in what would have been without each fault.
  const char *en, *es;
  const char *otherwise_en, *otherwise_es;
};

constexpr Answer kAnswers[] = {
    {"another-half-each-time", 1, "dropped by «nemesis»", "se descartaron por «némesis»",
     "Tested: without «nemesis», the expectation fails: count(suspect) is 0.",
     "Comprobado: sin «némesis», la expectativa no se cumple: count(suspect) vale 0."},
    {"broken-replication", 1, "the confirmation of replicas (1 needed, 0 connected)",
     "(necesarias: 1; conectadas: 0)", "Tested: without «line between both»,",
     "Comprobado: sin «línea entre ambos»,"},
    {"busy-goodbye", 1, "another node has removed it from its cluster",
     "otro nodo lo ha eliminado de su clúster", "Tested: without «goodbye», the expectation fails.",
     "Comprobado: sin «despedida», la expectativa no se cumple."},
    {"cable-pulled", 1, "three gets no ack from two", "three no recibe respuesta de two",
     "Tested: without «cable unplugged», the expectation fails.",
     "Comprobado: sin «cable desenchufado», la expectativa no se cumple."},
    {"clock-jumps", 1, "its wall clock has jumped", "su reloj de pared ha saltado",
     "Tested: without «clock set»,", "Comprobado: sin «cambio de hora»,"},
    {"everybody-at-once", 1, "p99(cpu.wait) is 3.94 s", "p99(cpu.wait) = 3,94 s", "", ""},
    {"fast-errors", 1, "is set to answer with errors", "está configurado para responder con errores",
     "Tested: without «misconfigured»,", "Comprobado: sin «mal configurado»,"},
    {"health-cascade", 1, "2 health checks in a row timed out, although the server still sends replies",
     "2 comprobaciones seguidas no tuvieron respuesta a tiempo", "Tested: without «p1 dies»,",
     "Comprobado: sin «muere p1»,"},
    {"long-pause", 2, "a was paused because of «stall»", "debido al fallo «parón»",
     "Tested: without «stall»,", "Comprobado: sin «parón»,"},
    {"missed-beats", 2, "unreachable for 10 s", "lleva 10 s inalcanzable", "Tested: without «blip»,",
     "Comprobado: sin «fallo breve»,"},
    {"new-port", 2, "nobody downs the old c", "nadie da de baja al c anterior", "Tested: without «restart»,",
     "Comprobado: sin «reinicio»,"},
    {"nobody-downs", 1, "until it is downed", "hasta que se le da de baja", "", ""},
    {"one-after-the-other", 1, "had reported others as unreachable themselves: c",
     "habían dado a su vez a otros por inalcanzables: «c»",
     "Tested: if any one of «first crash» and «second crash» is left out,", "«primera caída»"},
    {"one-back-one-gone", 1, "while another member is unreachable", "mientras otro miembro no responda",
     "Tested: if any one of «power cut at b» and «power cut at c» is left out,", "«apagón en c»"},
    {"one-hangs", 1, "s1, which is paused («s1 hangs»)", "que está en pausa («s1 colgado»)",
     "Tested: without «s1 hangs»,", "Comprobado: sin «s1 colgado»,"},
    {"one-line-of-three", 1, "held by «line dc1–dc2»", "quedaron en espera por «línea dc1–dc2»",
     "Tested: without «line dc1–dc2»,", "Comprobado: sin «línea dc1–dc2»,"},
    {"one-mistake-before-a-cut", 1, "had reported others as unreachable themselves: a",
     "habían dado a su vez a otros por inalcanzables: «a»",
     "Tested: if any one of «impatience», «hiccup» and «cut» is left out,", "«fallo breve»"},
    {"one-watcher", 1, "watch promotes b to replace a", "«watch» promueve a «b» en lugar de «a»",
     "Tested: without «cut», the expectation fails.",
     "Comprobado: sin «corte», la expectativa no se cumple."},
    {"only-replica", 1, "b is down («replica down»)", "está caído («réplica caída»)",
     "Tested: without «replica down»,", "Comprobado: sin «réplica caída»,"},
    {"restart-in-order", 2, "b leaves the cluster", "«b» deja el clúster",
     "Tested: if any one of the command at 30 s and the command at 100 s is left out,",
     "la orden a los 30 s"},
    {"retry-storm", 1, "Retries are 70", "Los reintentos son el 70", "Tested: without «slow database»,",
     "Comprobado: sin «base de datos lenta»,"},
    {"two-layers-retry", 1, "is set to answer with errors", "está configurado para responder con errores", "",
     ""},
    {"two-leave-at-once", 2, "no-instance.seconds is 10.02 s", "no-instance.seconds = 10,02 s",
     "Tested: if any one of «first goodbye» and «second goodbye» is left out,", "«segunda salida»"},
    {"witness-gone", 1, "c suspects b", "sospecha de «b»",
     "Tested: if any one of «b stands still» and «c dies» is left out,", "«muere c»"},
};

std::string all_of(const Explanation& why, Language language) {
  std::string text;
  for (const ExplanationLine& line : why.lines) text += plain_names(line.text.in(language)) + "\n";
  return text;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

TEST_CASE("the window tells each operator why, in both languages", "[slow]") {
  const Registry registry = make_registry();
  for (const Answer& wanted : kAnswers) {
    Problems problems;
    const auto blueprint =
        ScenarioFile(netsplit::tests::source_dir() + "/scenarios/field/" + wanted.scenario + ".json")
            .blueprint(registry, {}, {}, problems);
    REQUIRE(blueprint);
    Player player(blueprint);
    player.record();
    const auto explainer = lesson_explainer(blueprint);
    explainer->work(ExpectationIndex{wanted.expectation - 1});
    const ShownExplanation why = explain_verdict(*explainer, player.recording(), wanted.expectation - 1);
    const std::string en = all_of(why, Language::english), es = all_of(why, Language::spanish);
    INFO(wanted.scenario << "\n" << en << es);
    CHECK(has(en, wanted.en));
    CHECK(has(es, wanted.es));
    CHECK(has(en, wanted.otherwise_en));
    CHECK(has(es, wanted.otherwise_es));
    // Who goes because it was told that it had been removed does not go because of whom it suspects itself.
    for (const ExplanationLine& line : why.lines) {
      if (line.is_highlighted && has(en, "another node has removed it"))
        CHECK_FALSE(has(plain_names(line.text.en), "h suspects"));
      CHECK_FALSE(line.text.en.empty());
      CHECK_FALSE(line.text.es.empty());
    }
  }
}

}  // namespace
}  // namespace field_answers_test
