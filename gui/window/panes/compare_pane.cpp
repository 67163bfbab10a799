#include "gui/window/panes/compare_pane.hpp"

#include <QEvent>
#include <QGridLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>
#include <QTableWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

#include "gui/window/desk/parting_text.hpp"
#include "gui/window/dialogs/run_dialog.hpp"
#include "gui/window/panes/compared_diagrams.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kRivalOtherAbout{"Another seed, variant or setting of this scenario",
                                "Otra semilla, variante o ajuste de este escenario"};
constexpr Text kRivalParts{"They diverge at {}. Here: {}. There: {}.",
                           "Divergen a los {}. Aquí: {}. Allí: {}."};
constexpr Text kRivalBefore{"Compare with before", "Comparar con antes"};
constexpr Text kRivalBeforeAbout{"Compares this run with the one before your last change",
                                 "Compara esta ejecución con la anterior al último cambio"};
constexpr Text kRivalKeepAbout{
    "Keeps this run and starts a copy beside it, without the timeline steps after the playhead",
    "Conserva esta ejecución y abre al lado una copia sin los pasos de la línea de tiempo "
    "posteriores al instante actual"};
constexpr Text kRivalGo{"Where they differ", "Donde divergen"};
constexpr Text kRivalGoAbout{"Moves the playhead there, and shows it in both diagrams (D)",
                             "Lleva el instante actual allí, y lo muestra en ambos diagramas (D)"};
constexpr Text kRivalDrop{"Close", "Cerrar"};
constexpr Text kRivalMeasure{"measure", "medida"};
constexpr Text kRivalNone{"the other", "la otra"};
constexpr Text kRivalBetter{"the better of the two", "la mejor de las dos"};

}  // namespace

ComparePane::ComparePane(Desk& desk)
    : Pane(desk),
      parting_(new QLabel),
      keep_(new QPushButton(this)),
      other_(new QPushButton(this)),
      before_(new QPushButton(this)),
      go_(new QPushButton(this)),
      drop_(new QPushButton(this)),
      buttons_(new QGridLayout),
      parts_(new QSplitter(Qt::Vertical)),
      diagrams_(new ComparedDiagrams(desk)),
      table_(new QTableWidget) {
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(2, 2, 2, 2);
  all->addLayout(buttons_);
  all->addWidget(parting_);
  // Nothing is squeezed until it cannot be read: what there is no room for is scrolled.
  auto* area = new QScrollArea;
  area->setWidget(parts_);
  area->setWidgetResizable(true);
  area->setFrameShape(QFrame::NoFrame);
  area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  all->addWidget(area, 1);
  // What came of it, and then how.
  parts_->addWidget(table_);
  parts_->addWidget(diagrams_);
  parts_->setStretchFactor(0, 1);
  parts_->setStretchFactor(1, 3);
  parts_->setChildrenCollapsible(false);
  for (QPushButton* button : {keep_, other_, before_, go_, drop_}) {
    // As narrow as its cell, so that the pane can be a narrow dock.
    button->setMinimumWidth(1);
    button->setFocusPolicy(Qt::TabFocus);
    // Space plays and pauses wherever the focus is; Enter presses it.
    button->setAutoDefault(true);
  }
  buttons_->setSpacing(2);
  parting_->setWordWrap(true);
  parting_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
  parting_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  table_->setColumnCount(3);
  table_->verticalHeader()->hide();
  table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
  table_->setFocusPolicy(Qt::TabFocus);
  table_->setWordWrap(false);
  table_->setTextElideMode(Qt::ElideMiddle);
  table_->horizontalHeader()->setMinimumSectionSize(1);
  table_->viewport()->installEventFilter(this);
  connect(keep_, &QPushButton::clicked, this, [this] { this->desk().fork(); });
  connect(other_, &QPushButton::clicked, this, [this] { ask_rival(); });
  connect(before_, &QPushButton::clicked, this, [this] { this->desk().compare_with_before(); });
  connect(drop_, &QPushButton::clicked, this, [this] { this->desk().drop_rival(); });
  connect(go_, &QPushButton::clicked, this, [this] {
    const auto& rival = this->desk().rival();
    if (!rival || !rival->parting) return;
    this->desk().seek(rival->parts_at());
    diagrams_->show_parting();
  });
  fill();
}

void ComparePane::place_buttons() {
  QList<QPushButton*> shown{keep_, other_};
  if (desk().rival()) shown << go_ << drop_;
  else if (desk().has_before()) shown << before_;
  int wide = 0;
  for (QPushButton* button : shown) wide += button->sizeHint().width() + buttons_->spacing();
  const int columns = wide <= width() ? static_cast<int>(shown.size()) : 2;
  for (QPushButton* button : {keep_, other_, before_, go_, drop_}) {
    buttons_->removeWidget(button);
    button->setVisible(shown.contains(button));
  }
  for (int i = 0; i < shown.size(); ++i) buttons_->addWidget(shown[i], i / columns, i % columns);
}

void ComparePane::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  place_buttons();
}

bool ComparePane::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Resize) size_columns();
  return Pane::eventFilter(watched, event);
}

/// Values whole, and names and titles as far as there is room: the longest of them are in tool tips too.
void ComparePane::size_columns() {
  const QHeaderView* header = table_->horizontalHeader();
  const int all = table_->viewport()->width();
  std::array<int, 3> wide{};
  for (int column = 0; column < 3; ++column) {
    int& cells = wide[static_cast<std::size_t>(column)];
    cells = header->fontMetrics().horizontalAdvance(QStringLiteral("mmm"));
    for (int row = 0; row < table_->rowCount(); ++row) {
      const QTableWidgetItem& item = *table_->item(row, column);
      cells = std::max(cells, QFontMetrics(item.font()).horizontalAdvance(item.text()) + 12);
    }
  }
  wide[0] = std::min(wide[0], std::max(all - wide[1] - wide[2], all / 3));
  // The rest of the width goes to the titles of the runs.
  const int left = std::max(0, all - wide[0] - wide[1] - wide[2]);
  for (const int column : {1, 2}) {
    int& own = wide[static_cast<std::size_t>(column)];
    own += std::clamp(header->sectionSizeHint(column) - own, 0, left / 2);
  }
  wide[0] = std::max(wide[0], all - wide[1] - wide[2]);
  for (int column = 0; column < 3; ++column) {
    table_->setColumnWidth(column, wide[static_cast<std::size_t>(column)]);
    QTableWidgetItem* title = table_->horizontalHeaderItem(column);
    if (title == nullptr) continue;
    const int words = wide[static_cast<std::size_t>(column)] - 12;
    title->setText(header->fontMetrics().elidedText(title->toolTip(), Qt::ElideMiddle, words));
  }
}

void ComparePane::ask_rival() {
  if (!desk().blueprint()) return;
  auto* dialog = new RunDialog(desk(), desk().text(kRivalOtherAbout), this);
  dialog->asked = [this](const Overrides& overrides) { return desk().compare_with(overrides); };
  dialog->open();
}

void ComparePane::fill() {
  const Theme& theme = desk().theme();
  const auto& rival = desk().rival();
  const bool is_recorded = desk().recording() != nullptr;
  setFont(theme.font(theme.text_size()));
  keep_->setText(desk().text(sentence::rival_keep));
  keep_->setToolTip(desk().text(kRivalKeepAbout));
  other_->setText(desk().text(sentence::rival_other));
  other_->setToolTip(desk().text(kRivalOtherAbout));
  before_->setText(desk().text(kRivalBefore));
  before_->setToolTip(desk().text(kRivalBeforeAbout));
  go_->setText(desk().text(kRivalGo));
  go_->setToolTip(desk().text(kRivalGoAbout));
  drop_->setText(desk().text(kRivalDrop));
  keep_->setEnabled(is_recorded);
  other_->setEnabled(is_recorded);
  go_->setEnabled(rival && rival->parting);
  place_buttons();
  parting_->setText(rival ? QString::fromStdString(plain_names(parting_text(desk(), {kRivalParts})))
                          : desk().text(sentence::rival_hint));
  parts_->setVisible(rival.has_value());
  fill_table();
}

void ComparePane::fill_table() {
  const Theme& theme = desk().theme();
  const auto& rival = desk().rival();
  table_->setHorizontalHeaderLabels({desk().text(kRivalMeasure), desk().text(sentence::rival_this),
                                     rival ? QString::fromStdString(rival->title) : desk().text(kRivalNone)});
  for (int c = 0; c < 3; ++c)
    table_->horizontalHeaderItem(c)->setToolTip(table_->horizontalHeaderItem(c)->text());
  // In a narrow dock names and values would not stand beside each other in large letters.
  constexpr int kLetters = 26;
  const bool is_narrow = table_->viewport()->width() < kLetters * theme.text_size();
  const int letters = theme.projector && is_narrow ? theme.small_text_size() : theme.text_size();
  table_->horizontalHeader()->setFont(theme.font(letters));
  // Measures are of whole runs.
  const bool is_known = rival && rival->own.recording && rival->other.recording &&
                        !(desk().hides_future() && desk().now() < rival->own.recording->end());
  const auto differing =
      is_known ? deltas(rival->own, rival->other, desk().language()) : std::vector<Delta>();
  table_->setVisible(!differing.empty());
  table_->setRowCount(static_cast<int>(differing.size()));
  for (std::size_t i = 0; i < differing.size(); ++i) {
    const Delta& delta = differing[i];
    const auto cell = [&](int column, const std::string& text, bool best) {
      auto* item =
          new QTableWidgetItem(QString::fromStdString(text) + (best ? QStringLiteral(" ★") : QString()));
      item->setFont(theme.font(letters, best));
      item->setToolTip(best ? desk().text(kRivalBetter) : QString::fromStdString(text));
      table_->setItem(static_cast<int>(i), column, item);
    };
    cell(0, delta.name, false);
    cell(1, delta.first, delta.better > 0);
    cell(2, delta.second, delta.better < 0);
  }
  size_columns();
  table_->resizeRowsToContents();
  constexpr int kLeastRows = 4;
  const int line = theme.text_size() * 2;
  table_->setMinimumHeight(line * (std::min(kLeastRows, table_->rowCount()) + 1));
  diagrams_->updateGeometry();
}

void ComparePane::refresh(Change change) {
  if (change == Change::run || change == Change::look || (change == Change::moment && desk().hides_future()))
    fill();
}

}  // namespace netsplit::gui
