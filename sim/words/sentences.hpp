#pragma once
// English and Spanish texts that several files share. A text that only one file uses is defined in that file.
// Placeholders use fmt's syntax.

#include "sim/base/text.hpp"

namespace netsplit::sentence {

inline constexpr Text head_complete{"complete", "completa"};
inline constexpr Text happened_more{"… {} more: --details", "… {} más: --details"};
inline constexpr Text fault_never_began{"never began", "nunca empezó"};
inline constexpr Text fault_ruled_out{"not with this seed", "no con esta semilla"};
inline constexpr Text expect_held_here{"held, but was meant to fail", "se cumplió, y no debía cumplirse"};
inline constexpr Text expect_hint{"hint: {}", "pista: {}"};
inline constexpr Text expect_meant{"meant to fail", "debía fallar"};
inline constexpr Text expect_verdict_failed{"failed", "no se cumplió"};
inline constexpr Text expect_verdict_held{"held", "se cumplió"};
inline constexpr Text expect_verdict_not_reached{"not tested", "sin probar"};
inline constexpr Text because_absence{"{0} from {1} to {2} did not arrive",
                                      "no {3:llegó|llegaron} {0} de {1} a {2}"};
inline constexpr Text sender_absent{"{} was absent", "{} estaba ausente"};
inline constexpr Text sender_crashed{"{} was down", "{} estaba caído"};
inline constexpr Text sender_exited{"{} had shut down", "{} se había apagado"};
inline constexpr Text sender_paused{"{} was paused", "{} estaba en pausa"};
inline constexpr Text sender_silent{"{} sent nothing", "{} no envió nada"};
inline constexpr Text run_warning{"Warning: {}", "Aviso: {}"};
inline constexpr Text note{"Note: {}", "Nota: {}"};
inline constexpr Text why_meanwhile{"No single event decided it. This happened meanwhile:",
                                    "No lo decidió un solo evento. Entretanto pasó esto:"};
inline constexpr Text why_unknown{"{0} at {1}", "{0} a los {1}"};

}  // namespace netsplit::sentence
