#include "sim/report/fallacy_table.hpp"

#include <string>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/report/cost_text.hpp"

namespace netsplit {
namespace {

constexpr Text kFallacyTitle{"The eight fallacies in this run", "Las ocho falacias en esta ejecución"};
constexpr Text kFallacyReliable{"The network is reliable", "La red es fiable"};
constexpr Text kFallacyLost{"{} of the messages were dropped", "se descartó el {} de los mensajes"};
constexpr Text kFallacyLatency{"Latency is zero", "La latencia es cero"};
constexpr Text kFallacyTook{"messages took {0}, the slowest 1 % took {1} or more",
                            "los mensajes tardaron {0}; el 1 % más lento, {1} o más"};
constexpr Text kFallacyTookNothing{"messages took no time", "los mensajes no tardaron nada"};
constexpr Text kFallacyBandwidth{"Bandwidth is infinite", "El ancho de banda es infinito"};
constexpr Text kFallacyUnbounded{"no link has a limit", "ningún enlace tiene límite"};
constexpr Text kFallacyWaited{"messages waited up to {}", "los mensajes esperaron hasta {}"};
constexpr Text kFallacyWaitedOnLane{"messages waited up to {0}, and on a lane up to {1}",
                                    "los mensajes esperaron hasta {0}, y en un carril hasta {1}"};
constexpr Text kFallacySecure{"The network is secure", "La red es segura"};
constexpr Text kFallacyNoIntruder{"no message was overheard or forged",
                                  "ningún mensaje fue escuchado ni falsificado"};
constexpr Text kFallacyIntruded{"messages overheard: {1}; forged and accepted: {0}",
                                "mensajes escuchados: {1}; falsos y aceptados: {0}"};
constexpr Text kFallacyTopology{"The topology never changes", "La topología no cambia"};
constexpr Text kFallacyChanges{"{} {0:change|changes}", "{} {0:cambio|cambios}"};
constexpr Text kFallacyNoChange{"no change", "ningún cambio"};
constexpr Text kFallacyAdministrator{"There is one administrator", "Hay un solo administrador"};
constexpr Text kFallacyAgreed{"nodes of one group always had the same settings",
                              "los nodos de un mismo grupo tuvieron siempre los mismos ajustes"};
constexpr Text kFallacyDisagreed{"settings of one group differed for {}",
                                 "los ajustes de un mismo grupo difirieron durante {}"};
constexpr Text kFallacyTransport{"Transport costs nothing", "El transporte no cuesta nada"};
constexpr Text kFallacySent{"{} sent", "{} enviados"};
constexpr Text kFallacySentFor{"{0} sent for {1}", "{0} enviados por {1}"};
constexpr Text kFallacyHomogeneous{"The network is homogeneous", "La red es homogénea"};
constexpr Text kFallacyUnderstood{"every node could read its messages",
                                  "todos los nodos pudieron leer sus mensajes"};
constexpr Text kFallacyMisread{"messages refused: {0}; misread: {1}",
                               "mensajes rechazados: {0}; mal leídos: {1}"};

}  // namespace

void write_fallacies(TextPage& page, const RunReport& report, const TextOptions& options) {
  const Counters& c = report.counters;
  const auto in = [&](const Text& sentence, const auto&... arguments) {
    return format(options.language, sentence, arguments...);
  };
  const auto time = [](Duration d) { return duration_text(to_three_digits(d)); };
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  std::size_t number = 0;
  const auto row = [&](const Text& fallacy, const std::string& came_of_it) {
    constexpr std::size_t kText = 35;
    page.wrapped(pad_right(fmt::format("  {}  {}", ++number, in(fallacy)), kText) + came_of_it, kText);
  };
  page.title(in(kFallacyTitle), "");
  row(kFallacyReliable, in(kFallacyLost, percent_text(report.dropped_share, options.language)));
  row(kFallacyLatency, report.latency
                           ? in(kFallacyTook, time(report.latency->median), time(report.latency->p99))
                           : in(kFallacyTookNothing));
  row(kFallacyBandwidth,
      !report.longest_wait  ? in(kFallacyUnbounded)
      : report.head_of_line ? in(kFallacyWaitedOnLane, time(*report.longest_wait), time(*report.head_of_line))
                            : in(kFallacyWaited, time(*report.longest_wait)));
  row(kFallacySecure, c.forgeries + c.overheard == 0
                          ? in(kFallacyNoIntruder)
                          : in(kFallacyIntruded, count(c.forgeries), count(c.overheard)));
  row(kFallacyTopology,
      c.topology_changes == 0 ? in(kFallacyNoChange) : in(kFallacyChanges, count(c.topology_changes)));
  row(kFallacyAdministrator, report.disagreement == Duration{0}
                                 ? in(kFallacyAgreed)
                                 : in(kFallacyDisagreed, time(report.disagreement)));
  const std::string bytes = bytes_text(report.bytes, options.language);
  row(kFallacyTransport,
      !report.bill ? in(kFallacySent, bytes)
                   : in(kFallacySentFor, bytes,
                        money_text(sum(report.bill->traffic, report.bill->links), options.language)));
  row(kFallacyHomogeneous, c.refused() + c.misread == 0
                               ? in(kFallacyUnderstood)
                               : in(kFallacyMisread, count(c.refused()), count(c.misread)));
}

}  // namespace netsplit
