#include "gui/window/panes/pane.hpp"

#include "gui/window/panes/beliefs_pane.hpp"
#include "gui/window/panes/chart_pane.hpp"
#include "gui/window/panes/compare_pane.hpp"
#include "gui/window/panes/events_pane.hpp"
#include "gui/window/panes/expectations_pane.hpp"
#include "gui/window/panes/inspector_pane.hpp"
#include "gui/window/panes/map_pane.hpp"
#include "gui/window/panes/meters_pane.hpp"
#include "gui/window/panes/outline_pane.hpp"
#include "gui/window/panes/space_time_pane.hpp"
#include "gui/window/panes/story_pane.hpp"
#include "gui/window/panes/strip_pane.hpp"
#include "gui/window/panes/views_pane.hpp"

namespace netsplit::gui {
namespace {

template <class P>
Pane* make_pane(Desk& desk) {
  return new P(desk);
}

}  // namespace

const std::vector<PaneInfo>& all_panes() {
  using Home = PaneInfo::Home;
  static const std::vector<PaneInfo> panes = {
      {"map", {"Network", "Red"}, make_pane<MapPane>, Home::centre},
      {"space-time", {"Space and time", "Espacio y tiempo"}, make_pane<SpaceTimePane>, Home::centre},
      {"expectations", {"Expectations", "Expectativas"}, make_pane<ExpectationsPane>, Home::left},
      {"beliefs", {"Who believes what", "Quién cree qué"}, make_pane<BeliefsPane>, Home::left},
      {"outline", {"Scenario", "Escenario"}, make_pane<OutlinePane>, Home::left},
      {"meters", {"Fallacies", "Falacias"}, make_pane<MetersPane>, Home::left},
      {"story", {"What happened", "Qué pasó"}, make_pane<StoryPane>, Home::right},
      {"inspector", {"Inspector", "Inspector"}, make_pane<InspectorPane>, Home::right},
      {"compare", {"Two runs", "Dos ejecuciones"}, make_pane<ComparePane>, Home::right},
      {"events", {"Events", "Eventos"}, make_pane<EventsPane>, Home::right},
      {"tables", {"Tables", "Tablas"}, make_pane<ViewsPane>, Home::right},
      {"chart", kChartTitle, make_pane<ChartPane>, Home::right},
      {"strip", {"Overview", "Panorama"}, make_pane<StripPane>, Home::bottom},
  };
  return panes;
}

}  // namespace netsplit::gui
