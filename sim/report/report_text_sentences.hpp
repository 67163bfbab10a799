#pragma once
// The texts of report_text.cpp and fault_table.cpp, in English and Spanish.

#include "sim/base/text.hpp"

namespace netsplit::sentence {

inline constexpr Text verdict_broken{"FAILED  {0}: stopped after {1} {1:event|events}",
                                     "FALLA  {0}: detenido tras {1} {1:evento|eventos}"};
inline constexpr Text verdict_ok{"ok", "bien"}, verdict_failed{"FAILED", "FALLA"};
inline constexpr Text verdict_none{"{0}  {1}: no expectations", "{0}  {1}: sin expectativas"};
inline constexpr Text verdict_line{"{0}  {1}: {2} of {3} as expected",
                                   "{0}  {1}: {2} de {3} según lo previsto"};
inline constexpr Text head_variant{"Variant {}", "Variante {}"};
inline constexpr Text head_network{"network: {0}; length: {1}", "red: {0}; duración: {1}"};
inline constexpr Text head_interrupted{"Result: interrupted at {}. This is the report so far.",
                                       "Resultado: interrumpido a los {}. Este es el informe hasta ahí."};
inline constexpr Text head_out_of_events{
    "Result: stopped at {0}, after {1} {1:event|events}. To continue, set a higher --max-events.",
    "Resultado: detenido a los {0}, tras {1} {1:evento|eventos}. Para seguir, aumente --max-events."};
inline constexpr Text result_all_hold{
    "Result: {0:the expectation holds|all expectations hold}.",
    "Resultado: {0:se cumple la expectativa|se cumplen todas las expectativas}."};
inline constexpr Text result_harm_allowed{
    "Result: {0:the expectation holds|all expectations hold}. {0:It does not forbid|None of them forbids} this harm.",
    "Resultado: {0:se cumple la expectativa|se cumplen todas las expectativas}. {0:Esta no|Ninguna} prohíbe estos daños."};
inline constexpr Text result_some_fail{
    "Result: {0} {0:expectation holds|expectations hold}, and {1} {1:fails|fail} as the scenario predicts.",
    "Resultado: se {0:cumple|cumplen} {0} {0:expectativa|expectativas} y {1:falla|fallan} {1}, como prevé el escenario."};
inline constexpr Text result_all_fail{
    "Result: {0:the expectation fails|all expectations fail}, as the scenario predicts.",
    "Resultado: {0:falla la expectativa|fallan todas las expectativas}, como prevé el escenario."};
inline constexpr Text result_unexpected{"Result: NOT as expected: {}.", "Resultado: NO es el previsto: {}."};
inline constexpr Text verdict_untested{"UNTESTED", "SIN PROBAR"};
inline constexpr Text result_failed{"{0} of {1} {1:expectation|expectations} failed",
                                    "{0:falló|fallaron} {0} de {1} {1:expectativa|expectativas}"};
inline constexpr Text result_untested{
    "{0} of {1} {1:expectation|expectations} {0:was|were} not tested",
    "{0:quedó|quedaron} sin probar {0} de {1} {1:expectativa|expectativas}"};
inline constexpr Text result_held{
    "{0} of {1} {1:expectation|expectations} {0:was|were} meant to fail, but held",
    "{0} de {1} {1:expectativa|expectativas} {0:debía|debían} fallar, pero se {0:cumplió|cumplieron}"};
inline constexpr Text result_none{"Result: the scenario has no expectations.",
                                  "Resultado: el escenario no tiene expectativas."};
inline constexpr Text result_outcome{"Outcome: {}.", "Desenlace: {}."};
inline constexpr Text result_harm{"Harm: {}.", "Daños: {}."};
inline constexpr Text happened_title{"What happened", "Qué pasó"};
inline constexpr Text shown_title{"At the marked times", "En los momentos señalados"};
inline constexpr Text happened_nothing{"No node recorded anything.", "Ningún nodo registró nada."};
inline constexpr Text happened_overflow{
    "Links dropped {0} {0:message|messages}, because their queues were full.",
    "Los enlaces descartaron {0} {0:mensaje|mensajes} por tener la cola llena."};
inline constexpr Text happened_until{"(the last at {})", "(el último, a los {})"};
inline constexpr Text happened_unkept{"{} further {0:mark|marks} {0:was|were} not kept",
                                      "no se {0:guardó otra marca|guardaron otras {0} marcas}"};
inline constexpr Text fault_title{"Faults", "Fallos"};
inline constexpr Text fault_began{"from", "desde"};
inline constexpr Text fault_ended{"to", "hasta"};
inline constexpr Text fault_column_cut{"dropped", "descartados"};
inline constexpr Text fault_column_delayed{"delayed", "retrasados"};
inline constexpr Text fault_column_doubled{"duplicated", "duplicados"};
inline constexpr Text fault_column_held{"held", "retenidos"};
inline constexpr Text fault_column_parked{"waiting", "en espera"};
inline constexpr Text fault_column_overheard{"overheard", "escuchados"};
inline constexpr Text fault_column_tampered{"forged", "falsos"};
inline constexpr Text fault_column_reset{"resets", "resets"};
inline constexpr Text fault_column_refused{"refusals", "rechazos"};
inline constexpr Text fault_column_failed{"requests not ok", "sin éxito"};
inline constexpr Text fault_column_late{"slow requests", "peticiones lentas"};
inline constexpr Text fault_column_late_too{"slow", "lentas"};
inline constexpr Text fault_note_parked{
    "waiting: messages and timers that waited for a paused node",
    "en espera: mensajes y temporizadores que esperaron a un nodo en pausa"};
inline constexpr Text fault_note_late{
    "slow: more than twice the time that the request takes without the fault",
    "lentas: peticiones de clientes que tardaron más del doble que sin el fallo"};
inline constexpr Text fault_state_changed{"nodes affected", "nodos afectados"};
inline constexpr Text fault_touched_nothing{"had no effect", "no tuvo efecto"};
inline constexpr Text foot_messages{"Messages: {}", "Mensajes: {}"};
inline constexpr Text foot_sent{"{} sent", "{} {0:enviado|enviados}"};
inline constexpr Text foot_doubled{"{} {0:duplicate|duplicates}", "{} {0:duplicado|duplicados}"};
inline constexpr Text foot_delivered{"{} delivered", "{} {0:entregado|entregados}"};
inline constexpr Text foot_lost{"{} lost", "{} {0:perdido|perdidos}"};
inline constexpr Text foot_cut{"{} cut", "{} {0:cortado|cortados}"};
inline constexpr Text foot_queue_full{"{} dropped by full queues",
                                      "{} {0:descartado|descartados} por colas llenas"};
inline constexpr Text foot_down{"{} to nodes that were down", "{} a nodos caídos"};
inline constexpr Text foot_refused{"{} refused", "{} {0:rechazado|rechazados}"};
inline constexpr Text foot_undelivered{"{} undeliverable", "{} sin entregar"};
inline constexpr Text foot_in_transit{"{} in transit", "{} en camino"};
inline constexpr Text next_why{"Explain expectation {}:", "Explicar la expectativa {}:"};
inline constexpr Text next_watch{"Watch it in a window:", "Verlo en una ventana:"};
inline constexpr Text foot_run{"Seed {0}, fingerprint {1}", "Semilla {0}, huella {1}"};
inline constexpr Text foot_legend{"(what the signs mean: --legend)", "(leyenda del informe: --legend)"};
inline constexpr Text foot_versions{", netsplit {0}, scenario {1}", ", netsplit {0}, escenario {1}"};
inline constexpr Text foot_repeat{"Repeat this run:", "Repetir la ejecución:"};

}  // namespace netsplit::sentence
