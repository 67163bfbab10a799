// Lays a sequence diagram out on slides.

#include <algorithm>
#include <cmath>
#include <map>

#include "sim/base/display.hpp"
#include "sim/scenario/title.hpp"
#include "sim/sequence/sequence.hpp"
#include "sim/words/text_page.hpp"
#include "sim/words/words.hpp"

namespace netsplit::sequence {
namespace {

using pictures::Align;
using pictures::Box;
using pictures::Depth;
using pictures::kSlide;
using pictures::kSlideMargin;
using pictures::Lettering;
using pictures::Stroke;

constexpr Text kWhatChanges{"What changes", "Qué cambia"},
    kCarriesValue{"carries the value of: {}", "lleva el valor de: {}"},
    kNotToScale{"One row for each event, not to scale. Messages without a row: {}.",
                "Una fila por evento, sin escala. Mensajes sin fila: {}."},
    kRowsLeftOut{"Rows left out: at least {}.", "Filas omitidas: al menos {}."},
    kSlideNumber{"{} · {} of {}", "{} · {} de {}"},
    kNoRows{"No message or mark falls into this period.", "No hay mensajes ni marcas en este intervalo."};
constexpr double kFirstRow = 146, kLastRow = 844, kFirstLine = 216, kLastLine = 900, kNotes = 980,
                 kTwoLines = 34;
constexpr Paint kValueInks[] = {Paint::side1, Paint::side2, Paint::side3},
                kValueGrounds[] = {Paint::side1_soft, Paint::side2_soft, Paint::side3_soft};

class SlideDrawer {
 public:
  SlideDrawer(const Sequence& sequence, std::size_t first, std::size_t end)
      : sequence_(sequence),
        first_(first),
        end_(end),
        pitch_(std::min(
            60.0, (kLastRow - kFirstRow) / static_cast<double>(std::max<std::size_t>(1, end - first)))) {
    constexpr std::size_t kMostIdleLines = 8;
    for (std::size_t r = first; r < end; ++r)
      x_.insert({{sequence.rows[r].node, 0}, {sequence.rows[r].sender, 0}});
    x_.erase(kNobody);
    for (std::uint32_t n = 0; sequence.node_names.size() < kMostIdleLines && n < sequence.node_names.size();
         ++n)
      x_[NodeId{n}] = 0;
    for (const Sequence::HeldValue& value : sequence.values)
      for (const NodeId node : value.nodes)
        if (x_.size() < kMostIdleLines) x_[node] = 0;
    if (!sequence.lifelines.empty()) x_.clear();
    for (const NodeId node : sequence.lifelines) x_[node] = 0;
    order_by_side();
    column_ = (kLastLine - kFirstLine) / std::max(1.0, static_cast<double>(x_.size()) - 1);
    double x = kFirstLine - column_;
    for (const NodeId node : order_) x_[node] = x += column_;
  }

  pictures::Shapes draw(const UserText& remark) {
    shapes_ = pictures::slide_head(sequence_.title, remark);
    for (const auto& [node, x] : x_) draw_lifeline(node, x);
    add(text_shape(say(sequence_.rows.empty() ? kNoRows : kWhatChanges), Box{kNotes, kFirstRow - 42, 560, 28},
                   {18, Paint::dim, true}));
    for (std::size_t r = first_; r < end_; ++r) draw_row(r);
    for (std::size_t r = end_; r < sequence_.rows.size(); ++r)
      if (const std::size_t sent = sequence_.rows[r].sent_in.value_or(end_); sent >= first_ && sent < end_) {
        const Row& row = sequence_.rows[r];
        const double from = x_.at(row.sender),
                     x = from + (x_.contains(row.node) && x_.at(row.node) < from ? -14 : 14);
        const pictures::Path onward{
            {from, y_of(sent)}, {x, y_of(sent) + 10}, {x, y_of(end_) - pitch_ / 2 + 8}};
        add(pictures::path_shape(onward, {Paint::dim, 1.3}));
        add(pictures::arrow_shape(onward, Paint::dim));
      }
    draw_foot();
    std::ranges::stable_sort(shapes_, {}, &pictures::Shape::depth);
    return std::move(shapes_);
  }

 private:
  /// The nodes of each side of the widest split stand together, so that a wall fits between the sides.
  void order_by_side() {
    for (const auto& [node, x] : x_) order_.push_back(node);
    const auto widest =
        std::ranges::max_element(sequence_.rows, {}, [](const Row& row) { return row.apart.size(); });
    if (widest == sequence_.rows.end()) return;
    const auto side_of = [&](NodeId node) {
      NodeId first{0};
      while (widest->apart.contains({first, node})) ++first.value;
      return std::pair{first, node};
    };
    std::ranges::sort(order_, {}, side_of);
  }

  void add(pictures::Shape shape) { shapes_.push_back(std::move(shape)); }
  double y_of(std::size_t row) const {
    return kFirstRow + pitch_ * (static_cast<double>(row - first_) + 0.5);
  }
  Paint ground_of(std::size_t row) const { return (row - first_) % 2 == 0 ? Paint::canvas : Paint::surface; }

  void add_label(const UserText& text, const Box& box, Lettering letters, Paint ground) {
    letters.align = Align::centre;
    add(box_shape(Depth::mark, box, 7, ground));
    add(text_shape(text, Box::around(box.middle(), {box.width - 8, box.height}), letters));
  }
  void add_disc(Point at, Icon icon, Paint ground, Paint ink) {
    add(box_shape(Depth::mark, Box::around(at, {22, 22}), 11, ground));
    add(icon_shape(icon, Box::around(at, icon == Icon::clock ? Point{27, 27} : Point{17, 17}), ink));
  }

  void draw_lifeline(NodeId node, double x) {
    const UserText name = both(sequence_.node_names[node.index()]);
    const Lettering letters{column_ < 100 ? 16.0 : 20.0, Paint::surface, true};
    add(pictures::path_shape({{x, kFirstRow - 10}, {x, y_of(end_) - pitch_ / 2}}, {Paint::border, 3}));
    add_label(name,
              Box::around({x, kFirstRow - 28},
                          {std::min({150.0, column_ - 4, text_width(name, letters) + 32}), 38}),
              letters, Paint::text);
    draw_bars(node, &Row::down, Paint::harm_soft, {Paint::harm, 1, Stroke::dashed});
    for (std::size_t v = 0; v < sequence_.values.size(); ++v)
      if (contains(sequence_.values[v].nodes, node))
        draw_bars(node, &Row::holders, kValueGrounds[v], {kValueInks[v]});
  }

  /// A bar for each series of rows that have the node in that set.
  void draw_bars(NodeId node, NodeSet Row::* set, Paint ground, pictures::Edge edge) {
    for (std::size_t r = first_; r < end_; ++r) {
      const std::size_t begin = r;
      while (r < end_ && contains(sequence_.rows[r].*set, node)) ++r;
      const double top = begin == first_ ? kFirstRow : y_of(begin),
                   bottom = y_of(r) - (r == end_ ? pitch_ / 2 : 0);
      if (r > begin) add(box_shape(Depth::line, {x_.at(node) - 7, top, 14, bottom - top}, 4, ground, edge));
    }
  }

  UserText time_of(const Row& row) const {
    if (row.kind == Row::Kind::gap) return joined(both("+"), " ", row.name);
    const double seconds = std::chrono::duration<double>(row.time - kStart).count();
    UserText text = both(sequence_.rows.back().time - kStart < std::chrono::seconds{2}
                             ? fmt::format("{:.1f} ms", 1000 * seconds)
                             : fmt::format("{:.3f} s", seconds));
    std::replace(text.es.begin(), text.es.end(), '.', ',');
    return text;
  }

  /// A wall stands where no lifeline at its left reaches one at its right. A message that arrives was sent
  /// before the cut.
  std::vector<double> walls_of(const Row& row) const {
    std::vector<double> walls;
    for (auto right = order_.begin(); right != order_.end() && !row.apart.empty(); ++right) {
      const double x = x_.at(*right) - column_ / 2;
      bool is_wall = right != order_.begin() &&
                     !(row.kind == Row::Kind::arrival && (x_.at(row.sender) < x) != (x_.at(row.node) < x));
      for (auto a = order_.begin(); a != right; ++a)
        for (auto b = right; b != order_.end(); ++b)
          is_wall = is_wall && row.apart.contains(std::minmax(*a, *b));
      if (is_wall) walls.push_back(x);
    }
    return walls;
  }

  void draw_row(std::size_t r) {
    const Row& row = sequence_.rows[r];
    const double y = y_of(r);
    const bool is_violation = row.kind == Row::Kind::violation;
    Box band = Box::around({kSlide.middle().x, y}, {kSlide.width - 2 * kSlideMargin + 8, pitch_});
    add(is_violation ? box_shape(Depth::frame, band, 10, Paint::harm_soft, {Paint::harm, 2})
                     : box_shape(Depth::frame, band, 6, ground_of(r)));
    add(text_shape(time_of(row), band.take_left(96),
                   {16, is_violation ? Paint::harm : Paint::dim, false, Align::right}));
    band.take_left(kNotes - band.x);
    band.take_right(6);
    for (const std::size_t step : row.steps) {
      add_label(both(fmt::to_string(step)), Box::around(band.take_left(36).middle(), {24, 24}),
                {16, Paint::surface, true}, Paint::accent);
    }
    const Point at{row.node == kNobody ? 0 : x_.at(row.node), y};
    for (const double x : walls_of(row))
      for (const pictures::Edge edge :
           {pictures::Edge{Paint::harm_soft, 12}, {Paint::harm, 2, Stroke::dashed}})
        add(pictures::path_shape({{x, y - pitch_ / 2}, {x, y + pitch_ / 2}}, edge));
    const bool has_body = row.sender == kNobody || draw_message(r);
    draw_note(row, band, has_body ? UserText{} : row.body);
    switch (row.kind) {
      case Row::Kind::timer: return add_disc(at, Icon::clock, Paint::surface, Paint::text);
      case Row::Kind::crash: return add_disc(at, Icon::off, Paint::harm, Paint::surface);
      case Row::Kind::fault:
        return add(
            pictures::path_shape({{kFirstLine - 60, y}, {kNotes - 16, y}}, {Paint::wait, 2, Stroke::dotted}));
      case Row::Kind::gap: return draw_wave(y);
      case Row::Kind::violation: return draw_values(y);
      case Row::Kind::loss: return;
      default:
        if (row.node != kNobody) add(box_shape(Depth::mark, Box::around(at, {11, 11}), 6, Paint::text));
    }
  }

  /// `body` has the fields of a message whose arrow is too short for them.
  void draw_note(const Row& row, Box room, const UserText& body) {
    constexpr Lettering kTag{16, Paint::accent, true};
    const auto add_tag = [&](const UserText& text, Paint ink, Paint ground) {
      const Box box = room.take_left(0.94 * text_width(text, kTag) + 14);
      add_label(text, Box::around(box.middle(), {box.width, 24}), {16, ink, true}, ground);
      room.take_left(8);
    };
    if (row.kind == Row::Kind::timer) add_tag(row.name, Paint::dim, Paint::sunken);
    const bool is_violation = row.kind == Row::Kind::violation;
    const Lettering letters{is_violation ? 19.0 : 17.0,
                            is_violation                   ? Paint::harm
                            : row.kind == Row::Kind::fault ? Paint::wait
                            : row.kind >= Row::Kind::loss  ? Paint::dim
                                                           : Paint::text,
                            is_violation};
    if (const double excess = text_width(row.note, letters) / room.width;
        excess > 1.1 && pitch_ >= kTwoLines) {
      const std::string& note = row.note.in(Language::english);
      const std::string first = lines_within(note, display_width(note) * 11 / 20).front();
      room = Box::around(room.middle(), {room.width, kTwoLines});
      add(text_shape(both(first), room.take_top(kTwoLines / 2), letters));
      return add(
          text_shape(both(note.substr(std::min(note.size(), note.find_first_not_of(' ', first.size())))),
                     room, letters));
    }
    if (!row.note.empty())
      add(text_shape(row.note, room.take_left(text_width(row.note, letters) + 6), letters));
    for (std::size_t c = 0; c < std::min<std::size_t>(2, row.changes.size()); ++c)
      if (0.7 * text_width(row.changes[c], kTag) + 14 <= room.width)
        add_tag(row.changes[c], Paint::accent, Paint::accent_soft);
    if (!body.empty() && 0.85 * pictures::text_width(body, {16}) <= room.width)
      add(text_shape(body, room, {16, Paint::dim}));
  }

  /// It runs down beside the sender's line, outside of the messages that it overtakes, and crosses in its own
  /// row. Returns whether the label has the message's fields.
  bool draw_message(std::size_t r) {
    const Row& row = sequence_.rows[r];
    const bool is_lost = row.kind == Row::Kind::loss;
    const double from = x_.at(row.sender), y = y_of(r), way = x_.at(row.node) > from ? 1 : -1;
    double to = x_.at(row.node) - way * (is_lost ? std::min(40.0, column_ / 4) : 8);
    for (const double wall : walls_of(row))
      if ((wall - from) * way > 0 && (to - wall) * way > 0) to = wall;
    const Paint ink = is_lost ? Paint::harm : row.value ? kValueInks[*row.value] : Paint::dim;
    pictures::Path path{{from, y}};
    if (row.sent_in) {
      double aside = 20;
      for (std::size_t later = r + 1; later < end_; ++later)
        if (const Row& other = sequence_.rows[later];
            other.sender == row.sender && other.sent_in.value_or(r) < r)
          aside += 7;
      const double x = from + (row.sender == row.node ? 1 : way) * std::min(aside, column_ / 3);
      if (*row.sent_in < first_) path = {{x, kFirstRow}, {x, y}};
      else path = {{from, y_of(*row.sent_in)}, {x, y_of(*row.sent_in) + 14}, {x, y}};
    }
    const double begin = path.back().x;
    path.push_back({to, y});
    add(path_shape(path, pictures::Edge{ink, is_lost ? 1.3 : 2, is_lost ? Stroke::dashed : Stroke::solid}));
    if (is_lost) add_disc({to, y}, Icon::cross, Paint::harm, Paint::surface);
    else add(pictures::arrow_shape(path, ink));
    return draw_message_label(r, std::min(begin, to) + 14, std::max(begin, to) - 14, ink);
  }

  /// The label interrupts the arrow. A name that is longer than the arrow rests on top of it.
  bool draw_message_label(std::size_t r, double left, double right, Paint ink) {
    const Row& row = sequence_.rows[r];
    Lettering bold{17, ink == Paint::dim ? Paint::text : ink, true, Align::centre};
    const Lettering plain{16, ink};
    const bool is_inside = text_width(row.name, bold) <= right - left;
    if (!is_inside) bold.size = 16;
    const double name = text_width(row.name, bold), whole = name + text_width(row.body, plain) + 6;
    const bool has_body = is_inside && 0.9 * whole <= right - left;
    const double rise = is_inside ? 0 : std::min(13.0, pitch_ - 17);
    Box box = Box::around({(left + right) / 2, y_of(r) - rise},
                          {has_body ? std::min(whole, right - left) : name, bold.size});
    // In a low row, it keeps clear of the cross.
    if (!is_inside && row.kind == Row::Kind::loss)
      box.x = x_.at(row.sender) < x_.at(row.node) ? right - name : left;
    add(box_shape(Depth::fill, box, 0, ground_of(r)));
    add(text_shape(row.name, box.take_left(name), bold));
    box.take_left(6);
    if (has_body && !row.body.empty()) add(text_shape(row.body, box, plain));
    return has_body;
  }

  void draw_wave(double y) {
    pictures::Path wave;
    for (int x = 156; x < kNotes - 16; x += 8)
      wave.push_back({static_cast<double>(x), y + (wave.size() % 2 == 0 ? 3 : -3)});
    add(pictures::path_shape(wave, {Paint::line}));
  }

  void draw_values(double y) {
    constexpr Lettering kLetters{17, Paint::surface, true};
    for (std::size_t v = 0; v < sequence_.values.size(); ++v)
      for (const NodeId node : sequence_.values[v].nodes)
        if (const UserText& text = sequence_.values[v].text; x_.contains(node))
          add_label(text,
                    Box::around({x_.at(node), y},
                                {std::min({150.0, column_ - 4, text_width(text, kLetters) + 20}), 23}),
                    kLetters, kValueInks[v]);
  }

  void draw_foot() {
    Box room{kSlideMargin, kLastRow + 14, kSlide.width - 2 * kSlideMargin, 28};
    for (std::size_t v = 0; v < sequence_.values.size(); ++v) {
      if (std::ranges::none_of(sequence_.rows, [&](const Row& row) { return row.value == v; })) continue;
      const UserText text = joined(both("→"), " ", say(kCarriesValue, sequence_.values[v].text));
      add(text_shape(text, room.take_left(std::min(300.0, pictures::text_width(text, {16}) + 16)),
                     {16, kValueInks[v]}));
    }
    add(text_shape(
        joined(say(kNotToScale, sequence_.hidden_messages), " ",
               sequence_.rows_left_out == 0 ? UserText{} : say(kRowsLeftOut, sequence_.rows_left_out)),
        room, {16, Paint::dim, false, Align::right}));
  }

  const Sequence& sequence_;
  std::size_t first_, end_;
  double pitch_, column_ = 0;
  std::map<NodeId, double> x_;
  /// The keys of `x_`, from left to right.
  std::vector<NodeId> order_;
  pictures::Shapes shapes_;
};

}  // namespace

pictures::Slides slides_of(Sequence sequence, Language language) {
  const auto shown = [&](const std::string& text) {
    return with_display_words(text, sequence.words, language);
  };
  // A layout has room for the longer language.
  for (Row& row : sequence.rows)
    for (UserText* text : {&row.name, &row.body, &row.note}) *text = both(shown(text->in(language)));
  for (std::string& name : sequence.node_names) name = shown(name);
  sequence.title = both(shown(sequence.title.in(language)));
  const std::size_t rows = sequence.rows.size(),
                    count = std::max<std::size_t>(1, (rows + kRowsOfSlide - 1) / kRowsOfSlide);
  pictures::Slides slides{sequence.title};
  for (std::size_t page = 0; page < count; ++page)
    slides.pages.push_back(
        SlideDrawer(sequence, rows * page / count, rows * (page + 1) / count)
            .draw(count == 1 ? sequence.run : say(kSlideNumber, sequence.run, page + 1, count)));
  return slides;
}

}  // namespace netsplit::sequence
