#include "gui/window/start/ways_in.hpp"

#include <QBoxLayout>
#include <QPainter>
#include <QResizeEvent>

#include <algorithm>
#include <utility>

#include "gui/window/start/way_pictures.hpp"
#include "sim/course/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kWaysMotto{"Break a distributed system, and see why it broke.",
                          "Rompa un sistema distribuido y descubra por qué falla."};
constexpr Text kWaysCourse{"Take the course", "Siga el curso"};
constexpr Text kWaysCourseAbout{"Predict, watch, understand.", "Prediga, observe y comprenda."};
constexpr Text kWaysBuild{"Build your own", "Construya su sistema"};
constexpr Text kWaysBuildAbout{
    "Pick a system and draw a fault. Drag it, and the result changes at once.",
    "Elija un sistema y dibuje un fallo. Al arrastrarlo, el resultado cambia al instante."};
constexpr Text kWaysNew{"New scenario", "Nuevo escenario"};
constexpr Text kWaysCopy{"Copy an example", "Copiar un ejemplo"};
constexpr Text kWaysCluster{"Check my cluster", "Compruebe su clúster"};
constexpr Text kWaysClusterAbout{
    "Describe your Akka or Pekko cluster, or drop its settings or its logs here.",
    "Describa su clúster de Akka o Pekko, o arrastre aquí sus ajustes o registros."};
constexpr Text kWaysLeftWork{"A window left unsaved work. Begin a new scenario to restore it.",
                             "Quedó trabajo sin guardar. Empiece un escenario nuevo para recuperarlo."};
constexpr Text kWaysDescribe{"Describe my cluster", "Describir mi clúster"};
constexpr Text kWaysResults{"Open results…", "Abrir resultados…"};
constexpr Text kWaysWatch{"Or watch one fail", "O vea cómo fallan"};

constexpr std::pair<Text, const char*> kWaysTopics[] = {
    {{"Scaling", "Escalado"}, "scaling/monolith"},
    {{"Fallacies", "Falacias"}, "fallacies/1-reliable"},
    {{"Network splits", "Particiones de red"}, "netsplits/bridge"},
    {{"Replication", "Replicación"}, "replication/last-orders"},
    {{"Actors", "Actores"}, "actors/supervision"},
    {{"Erlang", "Erlang"}, "beam/middle"},
    {{"Real incidents", "Incidentes reales"}, "incidents/"}};

/// Unit: pixels.
constexpr int kWaysGap = 20, kWaysPictureHeight = 136, kWaysCardRim = 7, kWaysCardIndent = 15;

class WayPicture final : public QWidget {
 public:
  explicit WayPicture(std::function<void(QPainter&, const QRectF&)> paint) : paint_(std::move(paint)) {
    setFixedHeight(kWaysPictureHeight);
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paint_(painter, rect());
  }

 private:
  std::function<void(QPainter&, const QRectF&)> paint_;
};

}  // namespace

WaysIn::WaysIn(Desk& desk)
    : Pane(desk),
      progress_(label(kWaysCourseAbout, 15, false)),
      watch_(label(kWaysWatch, 20, true)),
      go_on_(button(course::words::start, ButtonKind::primary, &WaysIn::next_lesson_asked)) {
  const auto lesson = [this](QPainter& painter, const QRectF& box) {
    paint_course_way(painter, box, this->desk(), course_);
  };
  const auto fault = [&desk](QPainter& painter, const QRectF& box) { paint_builder_way(painter, box, desk); };
  const auto outcomes = [&desk](QPainter& painter, const QRectF& box) {
    paint_cluster_way(painter, box, desk);
  };
  const bool has_left_work = !Rescue(rescue_folder()).left_of(std::string(kUntitled)).empty();
  auto* cards = new QHBoxLayout;
  cards->addWidget(
      card(lesson, kWaysCourse, progress_,
           {go_on_, button(course::words::all_lessons, ButtonKind::link, &WaysIn::lessons_asked)}),
      1);
  cards->addWidget(card(fault, kWaysBuild, label(has_left_work ? kWaysLeftWork : kWaysBuildAbout, 15, false),
                        {button(kWaysNew, ButtonKind::plain, &WaysIn::new_scenario_asked),
                         button(kWaysCopy, ButtonKind::link, &WaysIn::copy_example_asked)}),
                   1);
  cards->addWidget(card(outcomes, kWaysCluster, label(kWaysClusterAbout, 15, false),
                        {button(kWaysDescribe, ButtonKind::plain, &WaysIn::describe_cluster_asked),
                         button(kWaysResults, ButtonKind::link, &WaysIn::results_asked)}),
                   1);
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(0, 6, 0, 0);
  all->setSpacing(kWaysGap);
  all->addWidget(label(kWaysMotto, 30, true));
  all->addLayout(cards);
  all->addLayout(topics());
  refresh(Change::look);
}

QLabel* WaysIn::label(const Text& text, int size, bool is_bold) {
  QLabel* made = plain_label();
  captions_.push_back({made, text, size, is_bold});
  return made;
}

QPushButton* WaysIn::button(const Text& text, ButtonKind kind, void (WaysIn::*signal)()) {
  QPushButton* made = styled_button(kind);
  made->setMinimumHeight(36);
  captions_.push_back({made, text, 14, true});
  if (signal == &WaysIn::new_scenario_asked) made->setObjectName(QStringLiteral("new-scenario"));
  connect(made, &QPushButton::clicked, this, signal);
  return made;
}

QWidget* WaysIn::card(Picture picture, const Text& title, QLabel* about,
                      const std::vector<QPushButton*>& buttons) {
  auto* row = new QHBoxLayout;
  for (QPushButton* one : buttons) row->addWidget(one);
  row->addStretch();
  button_rows_.push_back(row);
  auto* words = new QVBoxLayout;
  words->setContentsMargins(kWaysCardIndent, 8, kWaysCardIndent, 8);
  words->addWidget(label(title, 22, true));
  about->setAlignment(Qt::AlignTop);
  words->addWidget(about, 1);
  words->addSpacing(6);
  words->addLayout(row);
  auto* frame = new QFrame;
  frame->setObjectName(QStringLiteral("card"));
  frame->setMinimumWidth(1);
  auto* column = new QVBoxLayout(frame);
  column->setContentsMargins(kWaysCardRim, kWaysCardRim, kWaysCardRim, kWaysCardRim);
  column->addWidget(new WayPicture(std::move(picture)));
  column->addLayout(words);
  return frame;
}

QBoxLayout* WaysIn::topics() {
  auto* row = new QHBoxLayout;
  row->setSpacing(0);
  watch_->setWordWrap(false);
  row->addWidget(watch_);
  row->addSpacing(kWaysGap);
  for (const auto& [title, name] : kWaysTopics) {
    QPushButton* topic = topics_.emplace_back(styled_button(ButtonKind::quiet));
    captions_.push_back({topic, title, 14, true});
    connect(topic, &QPushButton::clicked, this,
            [this, name = name] { Q_EMIT topic_asked(QString::fromUtf8(name)); });
    row->addWidget(topic);
  }
  row->addStretch();
  return row;
}

void WaysIn::set_course(CourseCard card) {
  course_ = std::move(card);
  refresh(Change::look);
}

void WaysIn::refresh(Change change) {
  if (change != Change::look) return;
  const Theme& theme = desk().theme();
  for (const Caption& caption : captions_) {
    caption.widget->setFont(theme.font(caption.size + (theme.projector ? 4 : 0), caption.is_bold));
    caption.widget->setProperty("text", desk().text(caption.text));
    if (auto* words = qobject_cast<QLabel*>(caption.widget))
      set_ink(words, caption.is_bold ? theme.text() : theme.dim_text());
  }
  if (!course_.about.empty())
    progress_->setText(progress_->text() + QLatin1Char('\n') + desk().text(course_.about));
  if (!course_.warning.empty())
    progress_->setText(progress_->text() + QStringLiteral("\n⚠ ") + desk().text(course_.warning));
  go_on_->setText(desk().text(course_.go_on));
  go_on_->setAccessibleDescription(desk().text(course_.title));
  go_on_->setVisible(!course_.go_on.empty());
  const int in_card = (width() - 2 * kWaysGap) / 3 - 2 * (kWaysCardRim + kWaysCardIndent + 1);
  const bool fit_in_row = std::ranges::all_of(button_rows_, [&](const QBoxLayout* row) {
    return row->itemAt(0)->sizeHint().width() + row->spacing() + row->itemAt(1)->sizeHint().width() <=
           in_card;
  });
  for (QBoxLayout* row : button_rows_)
    row->setDirection(fit_in_row ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  int right = watch_->sizeHint().width() + kWaysGap;
  for (QPushButton* topic : topics_) {
    right += topic->sizeHint().width();
    topic->setVisible(right <= width());
  }
  update();
}

void WaysIn::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  if (event->size().width() != event->oldSize().width()) refresh(Change::look);
}

}  // namespace netsplit::gui
