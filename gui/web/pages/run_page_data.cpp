// The page of a run: its data as JSON, put into the page's own files.

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <string_view>
#include <tuple>
#include <utility>

#include "gui/model/recording/sides_text.hpp"
#include "gui/model/recording/step_kind.hpp"
#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/pages/page_json.hpp"
#include "gui/web/pages/run_page.hpp"
#include "gui/web/pages/run_page_data.hpp"
#include "sim/base/display.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/report/numbers/chart.hpp"
#include "sim/report/numbers/numbers_text.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/words/drop_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kPartOfMessages{
    "The run has {0} messages; this page has {1} of them, those sent from {2} to {3}.",
    "La ejecución tiene {0} mensajes; esta página contiene {1}, los enviados de {2} a {3}."};
constexpr Text kPartOfLines{
    "The list of what happened has {1} of {0} sentences, those around the first fault.",
    "La lista de lo que pasó tiene {1} de {0} frases, las cercanas al primer fallo."};
constexpr Text kPartOfMarks{"The diagram has {1} of {0} marks, those around the first fault.",
                            "El diagrama tiene {1} de {0} marcas, las cercanas al primer fallo."};
constexpr Text kPartOfAbsences{
    "{1} of {0} missed messages are drawn, those around the first fault.",
    "Se dibujan {1} de {0} mensajes esperados que no llegaron, los cercanos al primer fallo."};
constexpr Text kCutShortText{"The run was too long to record in full: the last part is missing.",
                             "La ejecución era demasiado larga para grabarla entera: falta la última parte."};
constexpr Text kMoreWalls{"Some faulty links are not drawn on the map: there are too many.",
                          "Algunos enlaces con fallos no se dibujan en el mapa: son demasiados."};
constexpr Text kLookAlike{"At times there are more than {0} groups: some of them look alike.",
                          "A veces hay más de {0} grupos: algunos se ven iguales."};
constexpr Text kFailedRun{"The run ended at {0}: an internal check failed ({1}).",
                          "La ejecución terminó a los {0}: falló una comprobación interna ({1})."};
constexpr Text kSampled{"The nodes' beliefs were sampled at {0} {0:moment|moments} of the run.",
                        "Lo que creen los nodos se leyó en {0} {0:momento|momentos} de la ejecución."};
constexpr Text kDelivered{"delivered", "llegó"};
constexpr Text kHeldText{"held by {0}", "quedó en espera por {0}"};
constexpr Text kUnderWayText{"still in transit at the end", "seguía en camino al final"};

using Fate = Flight::Fate;

/// The page has eight colours in eight shapes each.
constexpr std::size_t kGroupsToldApart = 64;

UserText duration_of(SimTime t) { return duration_text(t.time_since_epoch()); }

UserText count_of(std::size_t count) {
  const std::string text = count_text(static_cast<std::int64_t>(count));
  return {text, text};
}

/// It came as far as its target; else it is drawn as lost half-way.
bool at_target(Drop drop) {
  switch (drop) {
    case Drop::node_down:
    case Drop::node_absent:
    case Drop::no_port:
    case Drop::stopped:
    case Drop::crashed:
    case Drop::corrupted:
    case Drop::moved:
    case Drop::unknown_format:
    case Drop::rejected: return true;
    default: return false;
  }
}

class Page {
 public:
  explicit Page(const RunPage& run_page)
      : run_page_(run_page), blueprint_(*run_page.blueprint), out_(blueprint_.scenario.words) {}

  std::string json() {
    out_.open('{');
    out_.key("lang").text(run_page_.options.language == Language::spanish ? "es" : "en");
    out_.key("title").text(run_page_.options.title);
    out_.key("scenario").text(blueprint_.scenario.name);
    out_.key("called").text(blueprint_.scenario.called());
    out_.key("about").text(about_run(blueprint_.scenario));
    out_.key("chosen").text(chosen_text(run_page_.options.alternatives, run_page_.idle));
    out_.key("seed").text(fmt::format("{}", blueprint_.seed));
    out_.key("fingerprint").text(hex_groups(run_page_.fingerprint));
    out_.key("command").text(command_of(run_page_));
    out_.key("from").time(run_page_.from);
    out_.key("until").time(run_page_.until);
    out_.key("earlyAxis").time(axis_end(run_page_.bookmarks, run_page_.until));
    out_.key("opening").time(run_page_.opening);
    out_.key("messagesFrom").time(run_page_.messages_from);
    out_.key("messagesUntil").time(run_page_.messages_until);
    out_.key("beliefs").number(run_page_.has_beliefs ? 1 : 0);
    if (!run_page_.filled_by.empty()) out_.key("filled").text(run_page_.filled_by);
    notes();
    nodes();
    steps();
    states();
    looks();
    run_page_.state_badges.write(out_);
    run_page_.pictures.write(out_);
    sides();
    messages();
    marks();
    expectations();
    chart();
    if (run_page_.diagram) write_diagram(*run_page_.diagram, out_.key("diagram"));
    write_lesson(run_page_, out_);
    out_.key("texts").open('{');
    for (const auto& [name, text] : page_texts()) out_.key(name).literal(say_plain(text));
    out_.close('}').close('}');
    return out_.take();
  }

 private:
  static UserText say_plain(const Text& text) { return {std::string(text.en), std::string(text.es)}; }

  void notes() {
    out_.key("notes").open('[');
    const auto missing = [&](const Text& sentence, const RunPagePart& part) {
      if (!part.is_whole()) out_.text(say(sentence, count_of(part.all), count_of(part.size())));
    };
    if (!run_page_.messages.is_whole())
      out_.text(say(kPartOfMessages, count_of(run_page_.messages.all), count_of(run_page_.messages.size()),
                    duration_of(run_page_.messages_from), duration_of(run_page_.messages_until)));
    missing(kPartOfLines, run_page_.lines_part);
    missing(kPartOfMarks, run_page_.marks_part);
    missing(kPartOfAbsences, run_page_.absences_part);
    if (run_page_.is_cut_short) out_.text(say(kCutShortText));
    if (run_page_.has_more_walls) out_.text(say(kMoreWalls));
    std::size_t groups = 0;
    for (const auto& looks : run_page_.looks)
      for (const RunPageLook& look : looks)
        if (look.view != kNoView) groups = std::max<std::size_t>(groups, look.view + 1);
    if (groups > kGroupsToldApart) out_.text(say(kLookAlike, count_of(kGroupsToldApart)));
    out_.close(']');
    if (const UserText refusal = refusal_text(run_page_.blueprint->scenario); !refusal.empty())
      out_.key("failure").text(refusal);
    else if (run_page_.failure)
      out_.key("failure").text(
          say(kFailedRun, duration_of(run_page_.failure->time), run_page_.failure->what));
    out_.key("sampled").text(say(kSampled, count_of(run_page_.times_looked)));
  }

  void nodes() {
    out_.key("nodes").open('[');
    for (std::uint32_t n = 0; n < blueprint_.scenario.node_count(); ++n)
      out_.open('[')
          .text(blueprint_.node_name(NodeId{n}))
          .number(blueprint_.group_of[n].value)
          .text(both(blueprint_.node_name(NodeId{n})))
          .close(']');
    out_.close(']');
  }

  /// [title, scope, begin, end, nature, whether it was made by hand].
  void steps() {
    out_.key("steps").open('[');
    for (const Band& band : run_page_.bands) {
      if (band.kind != Band::Kind::fault) continue;
      const UserText title = fault_title(band.fault, blueprint_);
      out_.open('[').text(title).text(
          with_sides_in_words(scope_beside(title, fault_scope(band.fault, blueprint_, band.occurrence)),
                              band.fault, blueprint_, band.occurrence));
      out_.time(band.begin).time(band.end);
      out_.number(static_cast<int>(nature_of(band.fault, blueprint_)));
      const bool is_last =
          band.fault.index() + run_page_.options.steps_by_hand >= blueprint_.scenario.timeline.size();
      out_.number(is_last || is_by_hand(band.fault, blueprint_) ? 1 : 0);
      out_.close(']');
    }
    out_.close(']');
  }

  /// Where no lanes are kept, what bands know of nodes.
  void states() {
    out_.key("states").open('[');
    for (const auto& changes : run_page_.states) {
      out_.open('[');
      for (const LaneLog::Change& change : changes) out_.time(change.at).number(static_cast<int>(change.to));
      out_.close(']');
    }
    out_.close(']');
  }

  void looks() {
    out_.key("looks").open('[');
    for (const auto& looks : run_page_.looks) {
      out_.open('[');
      for (const RunPageLook& look : looks) {
        const int status = look.status == NodeStatus::up     ? (look.is_paused ? 3 : 0)
                           : look.status == NodeStatus::down ? 1
                                                             : 2;
        out_.time(look.at).number(status).number(look.view == kNoView ? -1 : std::int64_t{look.view});
      }
      out_.close(']');
    }
    out_.close(']');
  }

  void sides() {
    out_.key("sides").open('[');
    for (const RunPageSides& sides : run_page_.sides) {
      out_.open('[').time(sides.at).open('[');
      // Without walls nobody asks who is on which side.
      if (!sides.walls.empty())
        for (const std::uint32_t side : sides.side_of) out_.number(side);
      out_.close(']').open('[');
      for (const RunPageSides::Wall& wall : sides.walls)
        out_.number(wall.from).number(wall.to).number(static_cast<int>(wall.kind));
      out_.close(']').close(']');
    }
    out_.close(']');
  }

  void messages() {
    std::map<std::tuple<Fate, Drop, FaultId>, std::size_t> places;
    std::vector<std::tuple<Fate, Drop, FaultId>> fates;
    out_.key("messageNames").open('[');
    for (const UserText& name : run_page_.message_names) out_.text(name);
    out_.close(']').key("messages").open('[');
    std::int64_t before = 0;
    for (const Flight& flight : run_page_.flights) {
      const std::tuple<Fate, Drop, FaultId> fate{flight.fate, flight.drop, flight.fault};
      const auto [place, is_new] = places.emplace(fate, fates.size());
      if (is_new) fates.push_back(fate);
      const std::int64_t sent = microseconds(flight.sent);
      out_.number(flight.from.value).number(flight.to.value).number(sent - before);
      out_.number(flight.ended == kForever ? -1 : microseconds(flight.ended) - sent);
      out_.number(static_cast<std::int64_t>(place->second)).number(flight.name);
      before = sent;
    }
    out_.close(']').key("large").open('[');
    for (const std::size_t flight : run_page_.large_flights) out_.number(static_cast<std::int64_t>(flight));
    out_.close(']').key("waiting").open('[');
    for (std::size_t i = 0; i < run_page_.flights.size(); ++i)
      if (const Flight& flight = run_page_.flights[i]; flight.waits_from != kForever)
        out_.number(static_cast<std::int64_t>(i))
            .number(microseconds(flight.waits_from) - microseconds(flight.sent));
    out_.close(']').key("fates").open('[');
    for (const auto& [fate, drop, fault] : fates) {
      const UserText by = fault == kNoFault ? UserText{} : fault_in_sentence(fault, blueprint_);
      const UserText text = fate == Fate::delivered   ? say(kDelivered)
                            : fate == Fate::held      ? say(kHeldText, by)
                            : fate == Fate::under_way ? say(kUnderWayText)
                                                      : drop_text(drop, 1, by);
      const char* kind = fate == Fate::delivered ? "ok"
                         : fate == Fate::held    ? "held"
                         : fate == Fate::dropped ? "lost"
                                                 : "open";
      out_.open('[')
          .text(kind)
          .text(UserText{plain_names(text.en), plain_names(text.es)})
          .number(fate == Fate::dropped && at_target(drop) ? 1 : 0)
          .close(']');
    }
    out_.close(']').key("absences").open('[');
    for (const RunPageAbsence& absence : run_page_.absences)
      out_.time(absence.time).number(absence.node.value).number(absence.other.value);
    out_.close(']');
  }

  void marks() {
    out_.key("marks").open('[');
    for (const RunPageMark& mark : run_page_.marks) out_.time(mark.time).number(mark.node.value);
    out_.close(']');
  }

  void chart() {
    const auto& data = run_page_.lesson.numbers;
    // A page that stops early must not show what comes later.
    if (!data || run_page_.until < kStart + data->length) return;
    out_.key("chart").open('{');
    out_.key("svg").literal({numbers::chart_svg(*data), numbers::chart_svg(*data, {Language::spanish})});
    out_.key("says").literal({numbers::saturation_summary(*data, Language::english),
                              numbers::saturation_summary(*data, Language::spanish)});
    out_.key("dark").open('{');
    for (const numbers::ChartColour& colour : numbers::kChartColours)
      out_.key(colour.light).text(colour.dark);
    out_.close('}').close('}');
  }

  void expectations() {
    out_.key("expected").open('[');
    for (std::size_t i = 0; i < run_page_.expected.size(); ++i) {
      const Standing& standing = run_page_.standings[i];
      const ExpectationLines en = lines_of(run_page_.expected[i], standing, Language::english),
                             es = lines_of(run_page_.expected[i], standing, Language::spanish);
      const bool reached =
          standing.state == Standing::State::held || standing.state == Standing::State::failed;
      out_.open('[').text(UserText{en.title, es.title}).literal(UserText{en.statement, es.statement});
      out_.text(say_plain(verdict_word(standing.state))).text(UserText{en.outcome, es.outcome});
      out_.text(!reached ? "–" : standing.state == Standing::State::held ? "✔" : "✘");
      out_.number(standing.as_stated ? 1 : 0).time(standing.decided.value_or(kForever)).close(']');
    }
    out_.close(']');
  }

  const RunPage& run_page_;
  const Blueprint& blueprint_;
  PageJson out_;
};

/// A page asks nobody for anything; one that runs scenarios has its simulator in itself or beside itself.
constexpr std::string_view kRecordedPolicy =
    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:";
constexpr std::string_view kLivePolicy =
    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; "
    "worker-src blob:; img-src data:";
/// Pages of a folder have nothing inline, so that a strict web server lets them work; from a disk, its files
/// count as nobody's own.
constexpr std::string_view kFolderPolicy =
    "default-src 'none'; style-src 'self' file:; script-src 'self' file: 'wasm-unsafe-eval'; "
    "worker-src 'self' blob:; img-src data:";

bool is_in_folder(const RunPage& run_page) {
  return !run_page.options.course.empty() ||
         (run_page.options.live && !run_page.options.live->address.empty());
}

/// The scenario as the page's simulator reads it.
std::string made_of(const RunPage& run_page) {
  PageJson out;
  out.open('{');
  if (const auto& live = run_page.options.live) {
    out.key("file")
        .text(live->file)
        .key("text")
        .text(live->text)
        .key("variant")
        .text(live->overrides.variant);
    out.key("seed").text(fmt::format("{}", run_page.blueprint->seed)).key("sets").open('[');
    for (const std::string& set : live->overrides.sets) out.text(set);
    out.close(']');
  }
  return out.close('}').take();
}

std::string engine_of(const RunPage& run_page) {
  const auto& live = run_page.options.live;
  if (!live) return {};
  // A type that no browser runs: the page hands it to its worker.
  if (is_in_folder(run_page))
    return fmt::format("<script type=\"text/plain\" id=\"engine\" data-address=\"{}\"></script>",
                       html_escaped(live->address));
  return "<script type=\"text/plain\" id=\"engine\">" + live->script + "</script>";
}

}  // namespace

std::string to_page_data(const RunPage& run_page) { return Page(run_page).json(); }

std::string command_of(const RunPage& run_page) {
  if (!run_page.options.command.empty()) return run_page.options.command;
  Overrides overrides;
  overrides.variant = run_page.blueprint->scenario.variant;
  return replay_line("./netsplit", run_page.blueprint->scenario.file, overrides, run_page.blueprint->seed);
}

std::string to_html(const RunPage& run_page) {
  const std::string own = run_page.options.title.empty()
                              ? run_page.blueprint->scenario.called().in(run_page.options.language)
                              : run_page.options.title;
  const bool in_folder = is_in_folder(run_page);
  return fill_page(
      run_page_markup(),
      {{"lang", run_page.options.language == Language::spanish ? "es" : "en"},
       {"title", html_escaped(own)},
       {"policy", std::string(in_folder               ? kFolderPolicy
                              : run_page.options.live ? kLivePolicy
                                                      : kRecordedPolicy)},
       {"style", in_folder ? fmt::format("<link rel=\"stylesheet\" href=\"{}\">", kStyleFile)
                           : fmt::format("<style>{}</style>", with_paints(run_page_style()))},
       {"data", to_page_data(run_page)},
       {"made", made_of(run_page)},
       {"course", run_page.options.course.empty() ? "null" : run_page.options.course},
       {"home", in_folder ? R"(<a id="home" class="logo" href="index.html" data-label="home"></a>)"
                          : R"(<span class="logo"></span>)"},
       {"engine", engine_of(run_page)},
       {"script", in_folder ? fmt::format("<script src=\"{}\"></script>", kScriptFile)
                            : fmt::format("<script>{}</script>", run_page_script())}});
}

void write_picture(const UserText& svg, const UserText& says, PageJson& out) {
  out.open('{').key("svg").literal(svg).key("says").text(says).key("dark").open('{');
  for (const auto& paint : kPaints)
    out.key(fmt::format("#{:06x}", paint.light)).text(fmt::format("#{:06x}", paint.dark));
  out.close('}').close('}');
}

void write_slides(const pictures::Slides& slides, PageJson& out) {
  write_picture({to_svg(slides, Language::english), to_svg(slides, Language::spanish)}, slides.title, out);
}

void write_diagram(const sequence::Sequence& diagram, PageJson& out) {
  const auto svg = [&](Language language) { return to_svg(slides_of(diagram, language), language); };
  write_picture({svg(Language::english), svg(Language::spanish)}, diagram.title, out);
}

}  // namespace netsplit::gui
