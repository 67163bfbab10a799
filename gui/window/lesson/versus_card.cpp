#include "gui/window/lesson/versus_card.hpp"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QVBoxLayout>

#include <algorithm>

#include "gui/model/edit/declared_params.hpp"
#include "gui/window/desk/parting_text.hpp"
#include "gui/window/lesson/sides.hpp"
#include "gui/window/look/markup.hpp"
#include "gui/window/sentences.hpp"

namespace netsplit::gui {
namespace {

constexpr PartingWords kPartInClass{
    {"At {0} they diverge. Left: {1}. Right: {2}.", "A los {0} divergen. Izquierda: {1}. Derecha: {2}."},
    {"At {0} they diverge. Left only: {1}.", "A los {0} divergen. Solo a la izquierda: {1}."},
    {"At {0} they diverge. Right only: {1}.", "A los {0} divergen. Solo a la derecha: {1}."}};
constexpr Text kSameEnd{"Both end the same way.", "Las dos acaban igual."};
constexpr Text kExpected{"Expected: {}", "Se espera: {}"};
/// Below them both networks still have room.
constexpr std::size_t kMostCardLines = 4, kMostProjectedLines = 3;
constexpr Text kAsWritten{"the original scenario", "el escenario original"};

}  // namespace

VersusCard::VersusCard(Desk& desk) : Pane(desk), own_(new QLabel), other_(new QLabel), parting_(new QLabel) {
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(10, 4, 10, 0);
  all->setSpacing(2);
  auto* titles = new QHBoxLayout;
  for (QLabel* title : {own_, other_}) titles->addWidget(title, 1);
  all->addLayout(titles);
  auto* grid = new QGridLayout;
  grid->setHorizontalSpacing(24);
  grid->setVerticalSpacing(0);
  for (int row = 0; row < static_cast<int>(kMostCardLines); ++row) {
    const Line& line = lines_.emplace_back(Line{new QLabel, new QLabel, new QLabel});
    grid->addWidget(line.own, row, 0, Qt::AlignLeft | Qt::AlignTop);
    grid->addWidget(line.claim, row, 1);
    grid->addWidget(line.other, row, 2, Qt::AlignLeft | Qt::AlignTop);
  }
  grid->setColumnStretch(1, 1);
  all->addLayout(grid);
  all->addWidget(parting_);
  std::vector<QLabel*> wrapped{own_, other_, parting_};
  for (const Line& line : lines_) wrapped.push_back(line.claim);
  for (QLabel* label : wrapped) {
    label->setWordWrap(true);
    label->setTextFormat(Qt::RichText);
    label->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
  }
  fill();
}

QString VersusCard::title_of(Which run) const {
  const Blueprint &own_run = *desk().in_sight(run).blueprint,
                  &other_run = *desk().in_sight(run == Which::own ? Which::rival : Which::own).blueprint;
  const Scenario& own = own_run.scenario;
  if (own.variant == other_run.scenario.variant) {
    const auto others = alternative_params(desk().draft(), other_run);
    for (const DeclaredParam& param : alternative_params(desk().draft(), own_run)) {
      const auto same = std::ranges::find(others, param.name, &DeclaredParam::name);
      if (same != others.end() && same->chosen.value != param.chosen.value)
        return QStringLiteral("%1 — %2").arg(QString::fromStdString(param.chosen.value),
                                             desk().text(param.chosen.help).remove(QLatin1Char('`')));
    }
    return run == Which::own ? desk().text(sentence::rival_this)
                             : QString::fromStdString(desk().rival()->title);
  }
  for (const VariantSpec& variant : own.variants)
    if (variant.name == own.variant && !variant.about.empty()) return desk().text(variant.about);
  return own.variant.empty() ? desk().text(kAsWritten) : desk().text(own.variant_called());
}

int VersusCard::letters() const {
  const Theme& theme = desk().theme();
  return theme.projector ? theme.text_size() : theme.text_size() * 5 / 4;
}

void VersusCard::fill_lines(const std::vector<Delta>& judged, const QString& sentence) {
  const Theme& theme = desk().theme();
  const int size = letters() * 5 / 4;
  bool says_expected = false;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const Line& line = lines_[i];
    const bool is_judged = i < judged.size();
    for (QLabel* side : {line.own, line.other}) side->setVisible(is_judged);
    line.claim->setVisible(is_judged || (i == 0 && !sentence.isEmpty()));
    line.claim->setFont(theme.font(size, true));
    if (!is_judged) {
      line.claim->setText(sentence.toHtmlEscaped());
      continue;
    }
    const Delta& delta = judged[i];
    const QString name = QString::fromStdString(delta.name);
    // Said once for all that follow.
    const bool begins = delta.is_verdict && !says_expected;
    says_expected = says_expected || delta.is_verdict;
    line.claim->setText((begins ? desk().text(kExpected, delta.name) : name).toHtmlEscaped());
    const auto show = [&](QLabel* side, const std::string& words, int better) {
      const QString sign = !delta.is_verdict || better == 0 ? QString()
                           : better > 0                     ? QStringLiteral("✔ ")
                                                            : QStringLiteral("✘ ");
      QPalette palette = side->palette();
      palette.setColor(QPalette::WindowText, better == 0  ? theme.text()
                                             : better > 0 ? theme.good()
                                                          : theme.bad());
      side->setPalette(palette);
      side->setFont(theme.font(size, true));
      side->setText(sign + QString::fromStdString(words));
    };
    show(line.own, delta.first, delta.better);
    show(line.other, delta.second, -delta.better);
  }
}

void VersusCard::fill() {
  const auto& rival = desk().rival();
  setVisible(rival.has_value());
  if (!rival) return;
  const QFont font = desk().theme().font(letters());
  parting_->setFont(font);
  const std::string parting = parting_text(desk(), kPartInClass);
  parting_->setText(markup_of(UserText{parting, parting}, desk()));
  const bool is_made = rival->own.recording && rival->other.recording;
  for (const Which run : {Which::own, Which::rival}) {
    QLabel* title = run == Which::own ? own_ : other_;
    title->setFont(font);
    title->setVisible(is_made);
    if (is_made) title->setText((sign_of_side(run) + QLatin1Char(' ') + title_of(run)).toHtmlEscaped());
  }
  // What they come to lies ahead.
  const bool is_known = is_made && !(desk().hides_future() && desk().now() < rival->own.recording->end());
  if (!is_known) return fill_lines({}, {});
  const std::vector<Delta> judged = judging(deltas(rival->own, rival->other, desk().language()),
                                            desk().theme().projector ? kMostProjectedLines : kMostCardLines);
  fill_lines(judged, judged.empty() && rival->parting ? desk().text(kSameEnd) : QString());
}

void VersusCard::refresh(Change change) {
  if (change == Change::run || change == Change::look || (change == Change::moment && desk().hides_future()))
    fill();
}

}  // namespace netsplit::gui
