#include "gui/window/panes/space_time_words.hpp"

#include <QFontMetricsF>

#include <algorithm>

#include "gui/model/recording/words.hpp"
#include "gui/window/look/elided.hpp"
#include "sim/base/display.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/text.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kMessageUnnamed{"message", "mensaje"};
constexpr Text kMessageLine{"{}: {} → {}", "{}: {} → {}"};
constexpr Text kMessageTimes{"left at {}, took {}", "salió a los {}, tardó {}"};
constexpr Text kMessageLost{"left at {}; at {}: {}", "salió a los {}; a los {}: {}"};
constexpr Text kMessageHeld{"left at {}, held since {}", "salió a los {}, en espera desde los {}"};
constexpr Text kMessageUnderWay{"left at {}, in transit when the recording ends",
                                "salió a los {}, en camino cuando acaba el registro"};
constexpr Text kFaultFrom{"{} from {} on", "{} desde {}"};
constexpr Text kFaultFromTo{"{} from {} to {}", "{} de {} a {}"};
constexpr Text kMarkAt{"{} at {}", "{} a los {}"};
constexpr Text kNothingCame{"{} notices at {} that nothing came from {}",
                            "{} advierte a los {} que no llegó nada de {}"};
constexpr Text kTimerWentOff{"{}: timer {} at {}", "{}: temporizador {} a los {}"};
constexpr Text kTooDenseOnDark{
    "{} messages: brighter means more, up to {} per column; ticks below: lost. Zoom in to see each",
    "{} mensajes: más claro es más, hasta {} por columna; trazos debajo: perdidos. Amplíe para ver cada uno"};
constexpr Text kTooDense{
    "{} messages: darker means more, up to {} per column; ticks below: lost. Zoom in to see each",
    "{} mensajes: más oscuro es más, hasta {} por columna; trazos debajo: perdidos. Amplíe para ver cada uno"};

}  // namespace

QString describe_flight(const Flight& flight, const Recording& recording, const Desk& desk) {
  const Blueprint& blueprint = *recording.blueprint;
  const auto time = [&](SimTime t) { return desk.time_text(t).toStdString(); };
  std::string name = recording.message_name(flight.name, desk.language());
  if (name.empty()) name = desk.text(kMessageUnnamed).toStdString();
  QString words =
      desk.text(kMessageLine, name, blueprint.node_name(flight.from), blueprint.node_name(flight.to));
  words += QLatin1Char('\n');
  switch (flight.fate) {
    case Flight::Fate::delivered:
      return words + desk.text(kMessageTimes, time(flight.sent),
                               duration_text(flight.ended - flight.sent, desk.language()));
    case Flight::Fate::dropped:
      return words + desk.text(kMessageLost, time(flight.sent), time(flight.ended),
                               loss_text(recording, flight.drop, flight.fault, desk.language()));
    case Flight::Fate::held: return words + desk.text(kMessageHeld, time(flight.sent), time(flight.ended));
    case Flight::Fate::under_way: return words + desk.text(kMessageUnderWay, time(flight.sent));
  }
  return words;
}

QString describe_fault(const Band& band, const Recording& recording, const Desk& desk) {
  std::string what = fault_title(band.fault, *recording.blueprint).in(desk.language());
  const std::string scope = scope_beside(
      what, fault_scope_short(band.fault, *recording.blueprint, band.occurrence, desk.language()));
  if (!scope.empty()) what += " · " + scope;
  const std::string begin = desk.time_text(band.begin).toStdString();
  if (band.end == kForever) return desk.text(kFaultFrom, what, begin);
  return desk.text(kFaultFromTo, what, begin, desk.time_text(band.end).toStdString());
}

QString describe_hit(const Diagram::Hit& hit, const Diagram& diagram, const Recording& recording,
                     const Desk& desk) {
  using Kind = Diagram::Hit::Kind;
  const Blueprint& blueprint = *recording.blueprint;
  if (hit.kind == Kind::fault)
    return describe_fault(recording.bands[diagram.faults[hit.position].band], recording, desk);
  if (hit.kind == Kind::arrow)
    return describe_flight(recording.flights[diagram.arrows[hit.position].flight], recording, desk);
  if (hit.entry == kNone) return {};
  const Entry& entry = recording.entries[hit.entry];
  const std::string when = desk.time_text(entry.record.time).toStdString();
  const std::string& who = blueprint.node_name(entry.record.node);
  switch (hit.kind) {
    case Kind::mark:
      return desk.text(kMarkAt, plain_names(recording.sentences[entry.detail].in(desk.language())), when);
    case Kind::absence: return desk.text(kNothingCame, who, when, blueprint.node_name(entry.record.other));
    case Kind::timer:
      return desk.text(kTimerWentOff, who, BlueprintNames(recording.blueprint).subject(entry.record), when);
    default: return {};
  }
}

void draw_legend(QPainter& painter, const Theme& theme, const Diagram& diagram, const Recording& recording,
                 const Desk& desk, const QRect& axis) {
  const QFont font = theme.font(theme.small_text_size());
  const QFontMetricsF metrics(font);
  painter.setFont(font);
  const double y = metrics.height() + 1;
  // The lower row of the header is free from the last fault's name in it on.
  double left = axis.left();
  for (const Diagram::FaultColumn& f : diagram.faults)
    if (f.row == 1)
      left = std::max(left, axis.left() + f.label_x +
                                metrics.horizontalAdvance(QString::fromStdString(f.label)) * 1.2 + 12);
  double right = axis.right() - 6;
  if (diagram.is_dense && desk.hides_future()) return;
  if (diagram.is_dense) {
    const QString all =
        desk.text(theme.dark ? kTooDenseOnDark : kTooDense,
                  count_text(static_cast<std::int64_t>(diagram.messages)), count_text(diagram.densest));
    const QString words = elided(all, metrics, std::max(0.0, right - left));
    const double wide = metrics.horizontalAdvance(words);
    painter.setPen(theme.dim_text());
    painter.drawText(QRectF(right - wide, y, wide + 2, metrics.height()), Qt::AlignLeft | Qt::AlignVCenter,
                     words);
    return;
  }
  const double dash = 14 * theme.scale();
  for (const std::uint16_t name : diagram.names) {
    QString words = QString::fromStdString(recording.message_name(name, desk.language()));
    if (words.isEmpty()) words = desk.text(kMessageUnnamed);
    const double wide = metrics.horizontalAdvance(words) + dash + 14;
    if (right - wide < left) return;
    right -= wide;
    painter.setPen(QPen(theme.message(name), theme.line_width() * 2));
    painter.drawLine(QPointF(right, y + metrics.height() / 2),
                     QPointF(right + dash, y + metrics.height() / 2));
    painter.setPen(theme.text());
    painter.drawText(QRectF(right + dash + 4, y, wide, metrics.height()), Qt::AlignLeft | Qt::AlignVCenter,
                     words);
  }
}

}  // namespace netsplit::gui
