#pragma once
// The builder's tools, and the handles of a fault on its timeline. The window and the pages share them.

#include <cstdint>
#include <string_view>

#include "gui/model/builder/faults.hpp"
#include "sim/pictures/icons.hpp"

namespace netsplit::gui::builder {

/// The tool whose click opens settings. Its lines cut the network, as those of "split" do.
inline constexpr std::string_view kSelectTool = "select";

struct BuildTool {
  std::string_view verb;
  Icon icon;
  Text title;
};
inline constexpr BuildTool kBuildTools[] = {{kSelectTool, Icon::menu, {"Settings", "Ajustes"}},
                                            {"split", Icon::cut, {"Cut", "Cortar"}},
                                            {"crash", Icon::crash, {"Crash", "Caída"}},
                                            {"pause", Icon::pause, {"Pause", "Pausa"}},
                                            {"slow", Icon::slow, {"Slow down", "Ralentizar"}},
                                            {"degrade", Icon::loss, {"Lose messages", "Pérdidas"}}};
/// The other verbs that need nothing but nodes.
inline constexpr std::string_view kBuildMoreVerbs[] = {"cut",     "reset", "hold", "skew",    "move", "churn",
                                                       "weather", "leave", "join", "restart", "heal"};

/// The verb "cut" needs another name, because the tool Cut is the verb "split".
UserText more_tool_title(std::string_view verb);

inline constexpr Text kReplacesFault{"This replaces the earlier fault.", "Este fallo sustituye al anterior."};

/// A drawn fault replaces the others, unless the user then keeps both.
bool replaces_faults(std::string_view verb, const Blueprint& blueprint);
/// A fault that replaces others takes the length of the `selected` one, or else of the first.
Period drawn_period(std::string_view verb, FaultId selected, SimTime playhead, const Blueprint& blueprint);

inline constexpr Text kHandleKeys{
    "Arrows move the fault · Shift and arrows resize it · Enter edits it · Delete removes it",
    "Flechas: mover el fallo · Mayús y flechas: duración · Intro: editar · Supr: quitar"};

enum class Grip : std::uint8_t { begin, body, end };
/// The step of a handle: one second, or less in a short run.
Duration grain_of(const Blueprint& blueprint);
/// Rounds to the grain. An end that reaches the end of the run becomes kForever.
Period moved(Period period, Grip grip, Duration by, const Blueprint& blueprint);

}  // namespace netsplit::gui::builder
