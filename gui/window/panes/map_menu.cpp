#include <QContextMenuEvent>
#include <QMenu>
#include <QToolTip>

#include <algorithm>

#include "gui/model/edit/action_words.hpp"
#include "gui/model/edit/draft.hpp"
#include "gui/window/builder/replace_offer.hpp"
#include "gui/window/panes/map_pane.hpp"
#include "sim/base/text.hpp"
#include "sim/hunt/edit/node_text.hpp"
#include "sim/hunt/edit/tree.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kMapCutTo{"Cut the link from {} to", "Cortar el enlace desde «{}» hacia"};
constexpr Text kMapNotDone{"This cannot be done here", "Esto no se puede hacer aquí"};
constexpr Text kMapChooseSeveral{"To cut several nodes off, first draw a line around them",
                                 "Para aislar varios nodos, rodéelos antes con una línea"};

constexpr std::uint32_t kMostInMenu = 40;

}  // namespace

NodeSet MapPane::meant_nodes() const {
  if (!gesture_.chosen.empty()) return gesture_.chosen;
  const NodeId node = desk().selection().node;
  return node.index() < scene_.count() ? NodeSet{node} : NodeSet{};
}

void MapPane::contextMenuEvent(QContextMenuEvent* event) {
  scene();
  if (!scene_.has_moment() || !desk().blueprint()) return;
  NodeSet nodes = meant_nodes();
  QPoint where = event->globalPos();
  if (event->reason() != QContextMenuEvent::Keyboard) {
    const NodeId under = scene_.node_at(event->pos());
    if (under != kNobody && !contains(gesture_.chosen, under)) nodes = {under};
    else if (under == kNobody && gesture_.chosen.empty()) nodes = {};
  } else if (!nodes.empty()) {
    where = mapToGlobal(scene_.at(nodes.front()).toPoint());
  }
  make_menu(nodes)->popup(where);
}

void MapPane::offer_cuts(QPoint above) {
  scene();
  if (!scene_.has_moment() || !desk().blueprint()) return;
  auto* menu = new QMenu(this);
  menu->setObjectName(QStringLiteral("cut-menu"));
  menu->setAttribute(Qt::WA_DeleteOnClose);
  if (gesture_.chosen.empty()) {
    menu->addAction(desk().text(kMapChooseSeveral))->setEnabled(false);
    const Blueprint& blueprint = *desk().blueprint();
    for (std::uint32_t n = 0; n < std::min<std::size_t>(scene_.count(), kMostInMenu); ++n)
      if (const auto step = split_step({NodeId{n}}, desk().now(), blueprint))
        connect(menu->addAction(without_mnemonic(desk().text(cut_off_words(blueprint.node_name(NodeId{n}))))),
                &QAction::triggered, this, [this, step] { do_step(*step); });
  }
  add_cuts(*menu, gesture_.chosen);
  menu->popup(above - QPoint(0, menu->sizeHint().height()));
}

QMenu* MapPane::make_menu(const NodeSet& nodes) {
  auto* menu = new QMenu(this);
  menu->setObjectName(QStringLiteral("map-menu"));
  menu->setAttribute(Qt::WA_DeleteOnClose);
  add_cuts(*menu, nodes);
  if (!nodes.empty()) {
    menu->addSeparator();
    const std::string who = hunt::text_of_nodes(nodes, desk().blueprint()->scenario);
    bool commands = false;
    for (Deed& deed : deeds_for(nodes, scene_.moment(), desk().now())) {
      if (deed.kind == Deed::Kind::command && !std::exchange(commands, true)) menu->addSeparator();
      QAction* action = menu->addAction(without_mnemonic(desk().text(gui::words_of(deed, who))));
      action->setData(QString::fromStdString(to_json_text(deed.step)));
      connect(action, &QAction::triggered, this, [this, step = std::move(deed.step)] { do_step(step); });
    }
  }
  if (menu->isEmpty()) menu->addAction(desk().text(kMapChooseSeveral))->setEnabled(false);
  return menu;
}

void MapPane::add_cuts(QMenu& menu, const NodeSet& nodes) {
  const Blueprint& blueprint = *desk().blueprint();
  const auto add = [&](QMenu& into, const QString& words, const Json& step) {
    QAction* action = into.addAction(without_mnemonic(words));
    action->setData(QString::fromStdString(to_json_text(step)));
    connect(action, &QAction::triggered, this, [this, step] { do_step(step); });
  };
  if (const auto step = split_step(nodes, desk().now(), blueprint))
    add(menu, desk().text(cut_off_words(hunt::text_of_nodes(nodes, blueprint.scenario))), *step);
  if (nodes.size() == 1 && scene_.count() <= kMostInMenu) {
    QMenu* ways =
        menu.addMenu(without_mnemonic(desk().text(kMapCutTo, scene_.name(nodes.front()).toStdString())));
    for (std::uint32_t n = 0; n < scene_.count(); ++n)
      if (NodeId{n} != nodes.front())
        add(*ways, scene_.name(NodeId{n}),
            one_way_cut_step(nodes.front(), NodeId{n}, desk().now(), blueprint));
  }
  if (!scene_.moment().reaches.empty())
    add(menu, desk().text(deed_words::heal), heal_step(desk().now(), blueprint));
}

void MapPane::cut_chosen() {
  if (const auto step = split_step(meant_nodes(), desk().now(), *desk().blueprint())) do_step(*step);
}

void MapPane::do_step(const Json& step) {
  const Problems problems =
      desk().change([&](Json& tree) { add_step(tree, step, desk().blueprint()->scenario); });
  if (!problems.has_errors() && hunt::is_fault(hunt::verb_of(step))) builder::offer_to_replace(desk(), *this);
  // Right after it, so that what it did is seen.
  if (!problems.has_errors()) desk().seek(hand_time(desk().now(), *desk().blueprint()));
  else
    QToolTip::showText(mapToGlobal(rect().center()),
                       desk().text(kMapNotDone) + QLatin1Char('\n') +
                           QString::fromStdString(problems.to_text(desk().language())),
                       this);
}

}  // namespace netsplit::gui
