#include "gui/window/builder/replace_offer.hpp"

#include <QBoxLayout>

#include <algorithm>

#include "gui/model/builder/faults.hpp"
#include "gui/model/edit/action_words.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/window/builder/controls.hpp"

namespace netsplit::gui::builder {

void offer_to_replace(Desk& desk, QWidget& scene) {
  constexpr int kWidest = 620, kMargin = 6;
  const auto blueprint = desk.blueprint();
  if (written_faults(*blueprint).empty()) return;
  auto* bar = new QFrame(&scene);
  bar->setAttribute(Qt::WA_DeleteOnClose);
  bar->setAttribute(Qt::WA_NoMousePropagation);
  bar->setProperty("part", QStringLiteral("box"));
  bar->setStyleSheet(builder_style(desk.theme()));
  QLabel* says = make_label("label");
  QPushButton* replace = make_button("link", QStringLiteral("replace-fault"));
  QPushButton* keep = make_button("tool", QStringLiteral("keep-fault"));
  says->setText(desk.text(deed_words::fault_remains));
  replace->setText(desk.text(deed_words::replace_fault));
  keep->setText(desk.text(deed_words::keep_both));
  auto* line = new QHBoxLayout(bar);
  line->setContentsMargins(2 * kMargin, kMargin, kMargin, kMargin);
  line->addWidget(says, 1);
  for (QPushButton* button : {keep, replace}) {
    button->setAutoDefault(true);
    line->insertWidget(1, button);
    QWidget::setTabOrder(&scene, button);
  }
  QObject::connect(keep, &QPushButton::clicked, bar, &QWidget::close);
  QObject::connect(replace, &QPushButton::clicked, bar, [&desk, blueprint, says] {
    const Problems problems = desk.change([&](Json& tree) { switch_off_written_faults(tree, *blueprint); });
    says->setText(desk.text(first_reason(problems)));
  });
  QObject::connect(&desk, &Desk::changed, bar, [&desk, blueprint, bar] {
    if (desk.blueprint() != blueprint) bar->close();
  });
  const int width = std::min(kWidest, scene.width() - 2 * kMargin);
  bar->show();
  const int height = bar->heightForWidth(width);
  bar->setGeometry((scene.width() - width) / 2, scene.height() - height - kMargin, width, height);
}

}  // namespace netsplit::gui::builder
