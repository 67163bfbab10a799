#include "gui/builder/system_panel.hpp"

#include <QGridLayout>
#include <QTimer>
#include <QToolButton>

#include <utility>

#include "gui/builder/controls.hpp"
#include "gui/icon_painter.hpp"
#include "gui/model/builder/expectations.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kPanelSystem{"System", "Sistema"};
constexpr Text kPanelNodes{"Nodes", "Nodos"};
constexpr Text kPanelZones{"Zones", "Zonas"};
constexpr Text kPanelZonesOf{"Zones of {}", "Zonas de {}"};
constexpr Text kPanelDelay{"Network delay", "Retardo de red"};
constexpr Text kPanelGroups{"Groups and protocols", "Grupos y protocolos"};
constexpr Text kPanelGroup{"Group {}", "Grupo {}"};
constexpr Text kPanelProtocol{"Protocol", "Protocolo"};
constexpr Text kPanelAddProtocol{"Add a protocol…", "Añadir un protocolo…"};
constexpr Text kPanelDropProtocol{"Remove this protocol", "Quitar este protocolo"};
constexpr Text kPanelAddGroup{"Add a group that runs…", "Añadir un grupo con…"};
constexpr Text kPanelDropGroup{"Remove this group", "Quitar este grupo"};
constexpr Text kPanelNetwork{"Network", "Red"};
constexpr Text kPanelRun{"Name and length", "Nombre y duración"};
constexpr Text kPanelExpectations{"Expectations", "Expectativas"};
constexpr std::chrono::milliseconds kPanelScrollDelay{30};
constexpr int kPanelWidth = 264, kPanelTileColumns = 3;

}  // namespace

SystemPanel::SystemPanel(Workbench& bench)
    : bench_(bench), heading_(make_label("heading")), form_(new Form(bench.desk())) {
  auto* inside = new QWidget;
  for (QWidget* ground : std::initializer_list<QWidget*>{this, inside})
    ground->setProperty("part", QStringLiteral("panel"));
  inside->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  auto* column = new QVBoxLayout(inside);
  column->setContentsMargins(18, 14, 18, 8);
  column->setSpacing(10);
  auto* grid = new QGridLayout;
  grid->setSpacing(6);
  column->addWidget(heading_);
  column->addLayout(grid);
  column->addWidget(form_);
  column->addStretch(1);
  for (const Recipe& recipe : recipes()) {
    auto* tile = new QToolButton;
    tile->setObjectName(QString::fromStdString(fmt::format("recipe:{}", recipe.name)));
    tile->setProperty("part", QStringLiteral("tile"));
    tile->setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
    tile->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    tile->setIconSize({22, 22});
    tile->setCheckable(true);
    grid->addWidget(tile, grid->count() / kPanelTileColumns, grid->count() % kPanelTileColumns);
    connect(tile, &QToolButton::clicked, this, [this, &recipe] { bench_.use_recipe(recipe); });
    tiles_.push_back(tile);
  }
  setWidget(inside);
  setWidgetResizable(true);
  setFixedWidth(kPanelWidth);
  setFocusPolicy(Qt::NoFocus);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  connect(&bench, &Workbench::edited, this, &SystemPanel::refresh);
}

void SystemPanel::refresh() {
  const Desk& desk = bench_.desk();
  const Json& tree = bench_.tree();
  const Scenario& scenario = bench_.blueprint()->scenario;
  heading_->setText(desk.text(kPanelSystem));
  for (std::size_t i = 0; i < tiles_.size(); ++i) {
    const Recipe& recipe = recipes()[i];
    tiles_[i]->setText(desk.text(recipe.title));
    tiles_[i]->setChecked(scenario.name == recipe.scenario);
    tiles_[i]->setIcon(
        icon_of(recipe.icon, desk.theme().colour(tiles_[i]->isChecked() ? Paint::accent : Paint::dim)));
  }
  const std::vector<Tier> tiers = tiers_of(tree, scenario);
  const Tier main = main_tier(tree, scenario);
  for (const Tier& tier : tiers)
    add_count(&tier == &tiers.front() ? "nodes" : tier.name + ":nodes",
              tiers.size() == 1 ? say(kPanelNodes) : both(tier.name), tier, &TierSize::nodes);
  add_count("zones", tiers.size() == 1 ? say(kPanelZones) : say(kPanelZonesOf, main.name), main,
            &TierSize::zones);
  std::vector<Field> network = network_fields(tree);
  network.front().label = say(kPanelDelay);
  add_fields("network.", {network.front()});
  network.erase(network.begin());
  add_main_choice();
  if (add_section("groups", say(kPanelGroups))) add_groups(tiers);
  if (add_section("network", say(kPanelNetwork))) add_fields("network.", network);
  if (add_section("expectations", say(kPanelExpectations), fmt::format("{}", scenario.expectations.size())))
    add_expectations();
  if (add_section("run", say(kPanelRun))) add_fields("run.", run_fields(tree));
  form_->show_rows(std::exchange(rows_, {}));
}

void SystemPanel::add_edit(FormRow row, const Write& write) {
  row.take = [this, write, is_check = row.kind == FormRow::Kind::check](const std::string& value) {
    UserText reason = bench_.edit([&](Json& tree) { write(tree, value); });
    // The user has removed this expectation, and needs no notice of it.
    if (is_check) bench_.tell({});
    return reason;
  };
  rows_.push_back(std::move(row));
}

void SystemPanel::add_fields(const std::string& prefix, const std::vector<Field>& fields) {
  for (const Field& field : fields) add_edit(row_of(prefix + field.name, field), field.write);
}

bool SystemPanel::add_section(const std::string& id, const UserText& title, const std::string& summary) {
  const auto toggle = [this, id](const std::string&) {
    if (open_.erase(id) == 0) open_.insert(id);
    refresh();
    // The new rows have no place until the layout has run.
    if (open_.contains(id))
      QTimer::singleShot(kPanelScrollDelay, this, [this, id] {
        if (auto* head = form_->findChild<QWidget*>(QString::fromStdString("section:" + id)))
          ensureWidgetVisible(head, 0, height() / 2);
      });
    return UserText{};
  };
  rows_.push_back({FormRow::Kind::section,
                   "section:" + id,
                   title,
                   open_.contains(id) ? "open" : "",
                   toggle,
                   {},
                   {},
                   summary});
  return open_.contains(id);
}

void SystemPanel::add_count(const std::string& id, const UserText& label, const Tier& tier,
                            std::size_t TierSize::* part) {
  const TierSize present{tier.nodes.size(), tier.groups.size()};
  add_edit({FormRow::Kind::count, id, label, fmt::format("{}", present.*part)},
           [this, tier, present, part](Json& tree, const std::string& text) {
             TierSize size = present;
             size.*part = typed_count(
                 text, part == &TierSize::zones ? present.nodes : std::max(kMostTierNodes, present.nodes));
             resize_tier(tree, *bench_.blueprint(), tier, size);
           });
}

void SystemPanel::add_main_choice() {
  const auto choice = main_choice(bench_.tree(), bench_.blueprint()->scenario);
  if (!choice) return;
  rows_.push_back({FormRow::Kind::heading, "main", both(choice->layer.entry().name)});
  std::vector<Field> fields = parameter_fields(bench_.tree(), bench_.blueprint(), *choice);
  add_fields("main.", {fields.front()});
  rows_.push_back({FormRow::Kind::note, "main:help", fields.front().help});
  fields.erase(fields.begin());
  for (const auto& [position, value] : choice->layer.entry().parameters)
    if (std::holds_alternative<std::int64_t>(value) && position != choice->field)
      fields.push_back(
          parameter_fields(bench_.tree(), bench_.blueprint(), {choice->layer, position}).front());
  std::erase_if(fields, [](const Field& field) { return !field.is_main; });
  add_fields("main.", fields);
}

void SystemPanel::add_groups(const std::vector<Tier>& tiers) {
  const std::vector<std::string> protocols = registry_with(bench_.blueprint()->scenario.programs).names();
  const auto before = bench_.blueprint();
  for (const Tier& tier : tiers) {
    rows_.push_back({FormRow::Kind::heading, tier.name + ":heading", say(kPanelGroup, tier.name)});
    if (tiers.size() > 1) add_count(tier.name + ":zones", say(kPanelZones), tier, &TierSize::zones);
    add_fields(tier.name + ":", {host_field(bench_.tree(), tier)});
    for (std::size_t position = 0; position < tier.stack.size(); ++position) add_layer_rows({tier, position});
    add_edit({FormRow::Kind::menu, tier.name + ":add", say(kPanelAddProtocol), {}, {}, protocols},
             [before, tier](Json& tree, const std::string& name) { add_layer(tree, *before, tier, name); });
    if (tiers.size() > 1)
      add_edit({FormRow::Kind::button, tier.name + ":remove", say(kPanelDropGroup)},
               [before, tier](Json& tree, const std::string&) { remove_tier(tree, *before, tier); });
  }
  add_edit({FormRow::Kind::menu, "add-group", say(kPanelAddGroup), {}, {}, protocols},
           [before](Json& tree, const std::string& name) { add_tier(tree, *before, name); });
}

void SystemPanel::add_layer_rows(const Layer& layer) {
  const std::string id = fmt::format("{}/{}", layer.tier.name, layer.position);
  if (!add_section(id, both(layer.entry().name))) return;
  const ProtocolInfo& protocol = *layer.entry().protocol;
  const auto before = bench_.blueprint();
  rows_.push_back(
      {FormRow::Kind::note, id + ":about", {std::string(protocol.about.en), std::string(protocol.about.es)}});
  if (const auto others = substitutes_of(protocol, bench_.blueprint()->scenario); others.size() > 1)
    add_edit(
        {FormRow::Kind::list, id + ":protocol", say(kPanelProtocol), protocol.name, {}, others},
        [before, layer](Json& tree, const std::string& name) { replace_layer(tree, *before, layer, name); });
  for (std::size_t position = 0; position < protocol.parameters.size(); ++position)
    for (const Field& field : parameter_fields(bench_.tree(), before, {layer, position})) {
      add_fields(id + ".", {field});
      rows_.push_back({FormRow::Kind::note, rows_.back().id + ":help", field.help});
    }
  add_edit({FormRow::Kind::button, id + ":remove", say(kPanelDropProtocol)},
           [before, layer](Json& tree, const std::string&) { replace_layer(tree, *before, layer, {}); });
}

void SystemPanel::add_expectations() {
  std::size_t number = 0;
  for (const OfferedExpectation& offered : offered_expectations(bench_.tree(), *bench_.blueprint()))
    add_edit({FormRow::Kind::check, fmt::format("expect:{}", ++number), offered.says,
              offered.position ? "on" : ""},
             [this, offered](Json& tree, const std::string&) {
               toggle_expectation(tree, *bench_.blueprint(), offered);
             });
}

}  // namespace netsplit::gui::builder
