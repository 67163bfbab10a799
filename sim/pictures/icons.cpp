#include "sim/pictures/icons.hpp"

namespace netsplit {

IconPaths paths_of(Icon icon) {
  switch (icon) {
    case Icon::back: return {"M6 6.5v11", "M17 7l-7.5 5 7.5 5z"};
    case Icon::balancer:
      return {
          "M2.7 12a2.3 2.3 0 1 0 4.6 0a2.3 2.3 0 1 0 -4.6 0M7.5 12H21M9 12c5 0 2-7 8-7h4M9 12c5 0 2 7 8 7h4M19 3l2 2-2 2M19 10l2 2-2 2M19 17l2 2-2 2"};
    case Icon::check: return {"M5 12.5l4.5 4.5L19 7.5"};
    case Icon::client:
      return {
          "M5.8 8a3.2 3.2 0 1 0 6.4 0a3.2 3.2 0 1 0 -6.4 0M3 19.5q0-5.5 6-5.5t6 5.5M16 5.3q4.2 2.7 0 5.5M18 14.5q3 1.2 3 5"};
    case Icon::crash: return {"M13.5 3L5.5 13.5H11l-.5 7.5 8-10.5H13z"};
    case Icon::cut:
      return {
          "M3.4 7a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0M3.4 17a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0M8.3 8.5L21 17.5M8.3 15.5L21 6.5"};
    case Icon::clock: return {"M3 12a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M12 7v5l3.5 2"};
    case Icon::down: return {"M7 10l5 5 5-5"};
    case Icon::drag: return {"M3 12h18M7 8l-4 4 4 4M17 8l4 4-4 4"};
    case Icon::leader: return {"M6 21V4", "M6 4.5h12l-3 4 3 4H6z"};
    case Icon::loss: return {"M3 12h3M10 12h2M16 12h5M18 8.5l3.5 3.5-3.5 3.5"};
    case Icon::machine:
      return {
          "M5 4.5h14a2 2 0 0 1 2 2v8a2 2 0 0 1 -2 2h-14a2 2 0 0 1 -2 -2v-8a2 2 0 0 1 2 -2zM8 20h8M12 17v3"};
    case Icon::member:
      return {"M12 2.8l8 4.6v9.2l-8 4.6-8-4.6V7.4zM9.3 12a2.7 2.7 0 1 0 5.4 0a2.7 2.7 0 1 0 -5.4 0"};
    case Icon::menu: return {"M5 7h14M5 12h14M5 17h14"};
    case Icon::minus: return {"M6 12h12"};
    case Icon::next: return {"M18 6.5v11", "M7 7l7.5 5L7 17z"};
    case Icon::off: return {"M12 3.5v8M7.5 6.5a7.5 7.5 0 1 0 9 0"};
    case Icon::pause: return {"M9 6v12M15 6v12"};
    case Icon::play: return {"", "M8.5 6l10 6-10 6z"};
    case Icon::plus: return {"M12 6v12M6 12h12"};
    case Icon::process: return {"M4 12a8 8 0 1 0 16 0a8 8 0 1 0 -16 0", "M10.5 9.3l4 2.7-4 2.7z"};
    case Icon::registry:
      return {
          "M7 3h10a2 2 0 0 1 2 2v14a2 2 0 0 1 -2 2h-10a2 2 0 0 1 -2 -2v-14a2 2 0 0 1 2 -2zM9 8h6M9 12h6M9 16h3"};
    case Icon::right: return {"M10 7l5 5-5 5"};
    case Icon::runtime:
      return {"M12 3.5l8.5 4.3L12 12 3.5 7.8zM3.5 12l8.5 4.3 8.5-4.3M3.5 16.2l8.5 4.3 8.5-4.3"};
    case Icon::search: return {"M4.5 10.5a6 6 0 1 0 12 0a6 6 0 1 0 -12 0M15 15l5 5"};
    case Icon::service:
      return {
          "M5.5 4h13a2 2 0 0 1 2 2v2.5a2 2 0 0 1 -2 2h-13a2 2 0 0 1 -2 -2v-2.5a2 2 0 0 1 2 -2zM5.5 13.5h13a2 2 0 0 1 2 2v2.5a2 2 0 0 1 -2 2h-13a2 2 0 0 1 -2 -2v-2.5a2 2 0 0 1 2 -2zM7 7.3h.2M7 16.8h.2M13 7.3h4M13 16.8h4"};
    case Icon::crown: return {"", "M5 18L3.5 7.5l5 4L12 5l3.5 6.5 5-4L19 18z"};
    case Icon::slow: return {"M3.5 12a8.5 8.5 0 1 0 17 0a8.5 8.5 0 1 0 -17 0M12 7v5l3.5 2"};
    case Icon::store:
      return {
          "M4.5 6a7.5 2.8 0 1 0 15 0a7.5 2.8 0 1 0 -15 0M4.5 6v12c0 3.8 15 3.8 15 0V6M4.5 12c0 3.8 15 3.8 15 0"};
    case Icon::undo: return {"M8.5 5.5l-4 4 4 4M5 9.5h9c7 0 7 9.5 0 9.5h-3"};
    case Icon::cross: return {"M7 7l10 10M17 7L7 17"};
    case Icon::zone:
      return {
          "M12 21q-7-6.5-7-11a7 7 0 0 1 14 0q0 4.5-7 11zM9.8 10a2.2 2.2 0 1 0 4.4 0a2.2 2.2 0 1 0 -4.4 0"};
  }
  return {};
}

}  // namespace netsplit
