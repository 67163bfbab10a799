#include "sim/report/report_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/report/cost_text.hpp"
#include "sim/report/expectation_table.hpp"
#include "sim/report/fallacy_table.hpp"
#include "sim/report/fault_table.hpp"
#include "sim/report/numbers/numbers_text.hpp"
#include "sim/report/numbers/readings.hpp"
#include "sim/report/report_text_sentences.hpp"
#include "sim/run/version.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {
namespace {

constexpr std::size_t kMostHappenings = 12;
/// A supporting store has elected its first leader by then.
constexpr Duration kStartOfSupport = std::chrono::seconds{10};
/// A line whose events are this far apart also gives the time of the last one.
constexpr Duration kLeastToldSpan = std::chrono::milliseconds{100};

/// Leaves out the start of supporting groups, and their invariants that hold.
RunReport without_support(RunReport report) {
  const auto first_step = std::ranges::find_if(report.happened, &RunReport::Happening::is_fault);
  const SimTime begin = first_step == report.happened.end() ? kForever : first_step->time;
  // Without a step, a later event of the store may be the cause of a failure.
  const SimTime until = std::min(begin, kStart + kStartOfSupport);
  std::erase_if(report.happened, [&](const auto& h) { return h.is_supporting && h.time < until; });
  std::erase_if(report.expected, [](const auto& e) { return e.is_supporting && e.judgement.as_stated; });
  return report;
}

class Page {
 public:
  Page(const RunReport& report, const TextOptions& options)
      : report_(report), options_(options), language_(options.language), out_(options.color) {}

  std::string write() {
    if (options_.quiet) {
      verdict();
    } else {
      head();
      if (options_.lanes) picture();
      if (report_.numbers) numbers::write_numbers(out_, *report_.numbers, language_);
      happened();
      tables();
      if (options_.verbose && report_.readings) numbers::write_samples(out_, *report_.readings, language_);
      write_faults(out_, report_, options_);
      write_traffic(out_, report_, language_, options_.verbose);
      write_expectations(out_, report_, options_);
      foot();
    }
    return options_.ascii ? to_ascii(out_.text()) : out_.text();
  }

 private:
  template <class... A>
  std::string in(const Text& sentence, const A&... arguments) const {
    return format(language_, sentence, arguments...);
  }
  std::string in(const UserText& text) const {
    return options_.color ? unquoted_names(text.in(language_)) : text.in(language_);
  }
  std::string count(std::uint64_t n) const { return count_text(static_cast<std::int64_t>(n)); }
  std::string time(SimTime t) const {
    return seconds_text(t - kStart, language_, moment_decimals(report_.length));
  }

  void verdict() {
    const bool good = report_.as_stated() == report_.expected.size();
    std::string name = in(report_.title);
    if (!report_.variant.empty()) name += " · " + in(report_.variant_title);
    if (report_.ending == RunReport::Ending::out_of_events)
      return out_.line(in(sentence::verdict_broken, name, count(report_.counters.events)), Ink::red);
    const std::string sign = in(good ? sentence::verdict_ok : sentence::verdict_failed);
    out_.line(report_.expected.empty()
                  ? in(sentence::verdict_none, sign, name)
                  : in(sentence::verdict_line, sign, name, report_.as_stated(), report_.expected.size()),
              good ? Ink::green : Ink::red);
  }

  void head() {
    const std::string about = in(report_.about);
    out_.wrapped(about.empty() ? in(report_.title) : in(report_.title) + ": " + about, 0, Ink::bold);
    if (!report_.variant.empty()) {
      const std::string other = in(report_.variant_about);
      out_.wrapped(in(sentence::head_variant, report_.variant_title) + (other.empty() ? "" : ": " + other), 0,
                   Ink::bold);
    }
    if (options_.verbose) groups();
    harm();
    if (!report_.outcome_words.empty()) out_.wrapped(in(sentence::result_outcome, report_.outcome_words), 2);
    result();
    for (const UserText& warning : report_.warnings)
      out_.wrapped(in(sentence::run_warning, in(warning)), 2, Ink::yellow);
    for (const UserText& note : report_.notes) out_.wrapped(in(sentence::note, note), 2);
  }

  /// Who runs what, over which network.
  void groups() {
    for (const auto& group : report_.groups)
      out_.wrapped(fmt::format("  {} {}{}{}", count(group.nodes), group.name, group.stack.empty() ? "" : ": ",
                               fmt::join(group.stack, " > ")),
                   4);
    out_.wrapped("  " + in(sentence::head_network, report_.network, duration_text(report_.length)), 4);
  }

  std::string unexpected_verdicts() const {
    std::vector<std::string> parts;
    const auto add = [&](Verdict verdict, const Text& words) {
      const auto rows = std::ranges::count_if(report_.expected, [&](const auto& e) {
        return !e.judgement.as_stated && e.judgement.verdict == verdict;
      });
      if (rows != 0) parts.push_back(in(words, rows, report_.expected.size()));
    };
    add(Verdict::failed, sentence::result_failed);
    add(Verdict::held, sentence::result_held);
    add(Verdict::not_reached, sentence::result_untested);
    return fmt::format("{}", fmt::join(parts, "; "));
  }

  void harm() {
    std::string harms;
    for (const RunReport::Harm& one : report_.harm) harms += (harms.empty() ? "" : ", ") + in(one.words);
    if (!harms.empty()) out_.wrapped(in(sentence::result_harm, harms), 2, Ink::red);
  }

  /// The result of a run in which each expectation is confirmed.
  std::string confirmed_verdicts() const {
    const auto failing = static_cast<std::size_t>(std::ranges::count_if(
        report_.expected, [](const auto& e) { return e.judgement.verdict == Verdict::failed; }));
    const std::size_t holding = report_.expected.size() - failing;
    if (failing == 0)
      return in(report_.harm.empty() ? sentence::result_all_hold : sentence::result_harm_allowed, holding);
    if (holding == 0) return in(sentence::result_all_fail, failing);
    return in(sentence::result_some_fail, holding, failing);
  }

  void result() {
    const std::size_t failed = report_.expected.size() - report_.as_stated();
    std::string text = confirmed_verdicts();
    // Green below a line of harm would contradict it.
    Ink ink = report_.harm.empty() ? Ink::green : Ink::plain;
    if (report_.ending == RunReport::Ending::out_of_events) {
      text = in(sentence::head_out_of_events, time(report_.ended), count(report_.counters.events));
      ink = Ink::red;
    } else if (report_.ending == RunReport::Ending::interrupted) {
      text = in(sentence::head_interrupted, time(report_.ended));
      ink = Ink::yellow;
    } else if (failed != 0) {
      text = in(sentence::result_unexpected, unexpected_verdicts());
      ink = Ink::red;
    } else if (report_.expected.empty()) {
      text = in(sentence::result_none);
      ink = Ink::plain;
    }
    out_.wrapped(text, 0, ink);
  }

  std::string glyphs(const RunReport::Lane& lane) const {
    using Kind = RunReport::Lane::Kind;
    std::string text;
    for (const char c : lane.cells) {
      switch (c) {
        case '=':
          text += lane.kind == Kind::fault || lane.kind == Kind::group ? "█"
                  : lane.kind == Kind::property                        ? "!"
                                                                       : "═";
          break;
        case '-': text += "─"; break;
        case '.': text += "·"; break;
        case '1': text += options_.ascii ? "1" : "░"; break;
        case '5': text += options_.ascii ? "5" : "▒"; break;
        case '9': text += options_.ascii ? "9" : "▓"; break;
        case 'p': text += " "; break;
        default: text += c;
      }
    }
    return text;
  }

  void picture() {
    const RunReport::Picture& picture = report_.picture;
    std::vector<numbers::BarRow> bars;
    if (report_.numbers) bars = numbers::bar_rows(*report_.numbers, language_, options_.ascii);
    if (picture.lanes.empty() && bars.empty()) return;
    constexpr std::size_t kLeastName = 13, kMostName = 16;
    std::size_t names = kLeastName;
    for (const auto& lane : picture.lanes) names = std::max(names, display_width(in(lane.name)));
    names = std::min(names, kMostName);
    out_.line("");
    out_.line(std::string(names + 2, ' ') + axis(), Ink::dim);
    for (const auto& lane : picture.lanes) {
      const Ink ink = lane.kind == RunReport::Lane::Kind::fault      ? Ink::yellow
                      : lane.kind == RunReport::Lane::Kind::property ? Ink::red
                                                                     : Ink::plain;
      out_.begin(pad_right(shorten(in(lane.name), names), names) + "  ");
      out_.add(pad_right(glyphs(lane), picture.columns), ink);
      out_.add("  " + words_within(lane, kPageWidth - names - 4 - picture.columns));
      out_.end();
    }
    for (const numbers::BarRow& row : bars)
      out_.line(shorten(pad_right(row.name, names + 2) + pad_right(row.bars, picture.columns + 2) + row.scale,
                        kPageWidth));
  }

  std::string words_within(const RunReport::Lane& lane, std::size_t room) const {
    std::string words = in(lane.words);
    for (const UserText& shorter : lane.shorter)
      if (display_width(words) > room) words = in(shorter);
    return shorten(words, room);
  }

  /// "0 s       30 s      60 s": each label begins at its column.
  std::string axis() const {
    const RunReport::Picture& picture = report_.picture;
    std::string text;
    for (Duration tick{0}; tick <= report_.length; tick += picture.tick) {
      std::string label = axis_label(tick, report_.length, language_);
      const std::size_t unit = std::min(label.find_first_not_of("0123456789.,"), label.size());
      text = pad_right(text, static_cast<std::size_t>(tick / picture.column)) + label.insert(unit, " ");
    }
    return text;
  }

  /// Which of the happenings are told, by position. A fault, its end, what decides and the first mark of its
  /// kind are not missed for a crowd of marks before them.
  std::vector<bool> told_happenings() const {
    std::vector<bool> told;
    std::size_t shown = 0, late_faults = 0, late_kinds = 0, late_decisive = 0;
    std::set<std::string> kinds;
    std::set<std::uint32_t> on_paths;
    for (const auto& e : report_.expected) on_paths.insert(e.marks.begin(), e.marks.end());
    const auto is_on_path = [&](const RunReport::Happening& h) {
      return std::ranges::any_of(h.marks, [&](std::uint32_t mark) { return on_paths.contains(mark); });
    };
    // Events before the first fault or cause are routine. A long list shows only one of each kind.
    const auto incident = std::ranges::find_if(events(), [&](const auto& h) {
      return is_on_path(h) || (h.is_fault() && !report_.faults[h.fault.index()].is_command);
    });
    const bool skips_routine =
        !options_.verbose && incident != events().end() && events().size() > kMostHappenings;
    for (const auto& h : events()) {
      const bool is_first = !h.is_fault() && (kinds.insert(h.title.en).second || h.is_spread);
      if (skips_routine && &h < &*incident && !h.is_fault()) {
        told.push_back(is_first);
        shown += is_first ? 1 : 0;
        continue;
      }
      const bool is_told = options_.verbose || is_on_path(h) || shown < kMostHappenings ||
                           (h.is_fault() && late_faults++ < kMostHappenings) ||
                           (is_first && late_kinds++ < kMostHappenings) ||
                           (h.is_decisive && late_decisive++ < kMostHappenings);
      if (is_told && !h.is_fault()) ++shown;
      told.push_back(is_told);
    }
    // To say that some are left out takes a line too.
    constexpr std::ptrdiff_t kWorthALine = 4;
    if (std::count(told.begin(), told.end(), false) < kWorthALine) told.assign(told.size(), true);
    return told;
  }

  const std::vector<RunReport::Happening>& events() const {
    return options_.verbose && !report_.details.empty() ? report_.details : report_.happened;
  }

  void happened() {
    out_.title(in(sentence::happened_title), "");
    const std::vector<bool> told = told_happenings();
    const auto left = static_cast<std::size_t>(std::count(told.begin(), told.end(), false));
    std::size_t harm = 0;
    const auto harm_until = [&](SimTime before) {
      for (; harm < report_.harm.size() && report_.harm[harm].first < before; ++harm)
        if (const std::string says = in(report_.harm[harm].says); !says.empty())
          moment(report_.harm[harm].first, says, true);
    };
    for (std::size_t i = 0; i < told.size(); ++i)
      if (told[i]) time_width_ = std::max(time_width_, display_width(time(events()[i].time)));
    for (std::size_t i = 0; i < told.size(); ++i) {
      if (!told[i]) continue;
      harm_until(events()[i].time);
      happening(events()[i]);
    }
    harm_until(kForever);
    const std::uint64_t overflow = report_.counters.dropped[static_cast<std::size_t>(Drop::queue_full)];
    if (events().empty() && overflow != 0)
      out_.wrapped("  " + in(sentence::happened_overflow, count(overflow)), 2);
    else if (events().empty()) out_.line("  " + in(sentence::happened_nothing), Ink::dim);
    if (left != 0) out_.line("  " + in(sentence::happened_more, left), Ink::dim);
    std::uint64_t uncounted = report_.marks_unkept;
    for (const RunReport::Happening& line : events()) uncounted -= line.marks_unkept;
    if (uncounted != 0) out_.line("  " + in(sentence::happened_unkept, count(uncounted)), Ink::dim);
  }

  void happening(const RunReport::Happening& h) {
    std::string text = in(h.is_fault() ? h.whole : with_reason(h.says, h.because));
    if (h.lasts >= kLeastToldSpan) text += " " + in(sentence::happened_until, time(h.time + h.lasts));
    moment(h.time, text, false, h.is_fault() ? Ink::yellow : Ink::plain);
  }

  /// A line of the story; harm has a mark in front.
  void moment(SimTime t, const std::string& text, bool is_harm, Ink ink = Ink::plain) {
    out_.wrapped((is_harm ? "!" : " ") + pad_left(time(t), time_width_) + "  " + text, time_width_ + 3,
                 is_harm ? Ink::red : ink);
  }

  void tables() {
    if (report_.shown.empty()) return;
    out_.title(in(sentence::shown_title), "");
    for (const ShownMoment& moment : report_.shown) {
      constexpr std::size_t kSays = 12;
      if (&moment != report_.shown.data()) out_.line("");
      out_.wrapped(pad_left(time(moment.time), 10) + "  " + in(moment.says), kSays);
      write_tables(out_, moment, language_, kSays);
    }
  }

  void foot() {
    messages();
    if (options_.verbose) write_fallacies(out_, report_, options_);
    next_steps();
    const std::string scenario = hex_groups(report_.scenario_hash).substr(0, 9);
    const std::string run = in(sentence::foot_run, report_.seed, hex_groups(report_.fingerprint));
    out_.wrapped(run + (options_.verbose ? in(sentence::foot_versions,
                                              build_name(report_.version,
                                                         is_modified(report_.commit) ? report_.commit : ""),
                                              scenario)
                                         : " " + in(sentence::foot_legend)),
                 0);
    if (options_.verbose) command(in(sentence::foot_repeat), report_.replay);
  }

  /// Every message sent or doubled is in one of the sums.
  void messages() {
    const Counters& c = report_.counters;
    const auto dropped = [&](Drop why) { return c.dropped[static_cast<std::size_t>(why)]; };
    const std::uint64_t cut = dropped(Drop::cut), full = dropped(Drop::queue_full),
                        lost = dropped(Drop::loss) + dropped(Drop::degraded),
                        down = dropped(Drop::node_down) + dropped(Drop::crashed),
                        refused = c.refused() + dropped(Drop::rejected);
    std::string line = in(sentence::foot_sent, count(c.sent));
    if (c.duplicated != 0) line += " + " + in(sentence::foot_doubled, count(c.duplicated));
    line += " = " + in(sentence::foot_delivered, count(c.delivered));
    const auto add = [&](const Text& what, std::uint64_t n) {
      if (n != 0) line += " + " + in(what, count(n));
    };
    add(sentence::foot_cut, cut);
    add(sentence::foot_lost, lost);
    add(sentence::foot_queue_full, full);
    add(sentence::foot_down, down);
    add(sentence::foot_refused, refused);
    add(sentence::foot_undelivered, c.dropped_total() - cut - lost - full - down - refused);
    add(sentence::foot_in_transit, c.in_flight());
    out_.line("");
    out_.wrapped(in(sentence::foot_messages, line), 2);
  }

  /// At most two commands, which work when they are copied.
  void next_steps() {
    out_.line("");
    const auto failed = [&](bool as_stated) {
      return std::find_if(report_.expected.begin(), report_.expected.end(), [&](const auto& e) {
        return e.judgement.as_stated == as_stated && !e.see.empty();
      });
    };
    const auto why = failed(report_.all_as_stated());
    if (why != report_.expected.end()) command(in(sentence::next_why, why->number), why->see);
    if (!report_.watch.empty()) command(in(sentence::next_watch), report_.watch);
  }

  /// In one line with what it is for, or below that. A command is never broken: it is there to be copied.
  void command(const std::string& purpose, const std::string& command) {
    // Standard input cannot be read again.
    if (report_.file == "stdin") return;
    const std::size_t width =
        std::max(display_width(in(sentence::next_why, 1)), display_width(in(sentence::next_watch)));
    const std::string whole = command + options_.command_flags,
                      line = pad_right(purpose, width) + "  " + whole;
    if (display_width(line) <= kPageWidth) return out_.line(line, Ink::bold);
    out_.line(purpose, Ink::bold);
    out_.line("  " + whole, Ink::bold);
  }

  const RunReport& report_;
  const TextOptions& options_;
  Language language_;
  TextPage out_;
  /// Of the times in the story: "90.00 s", "2 min 30.00 s".
  std::size_t time_width_ = 8;
};

}  // namespace

std::string claim_text(const RunReport::Expected& expected, Language language) {
  const std::string& window = expected.window.in(language);
  return expected.mode.in(language) + " " + (expected.claim.empty() ? expected.name : expected.claim) +
         (window.empty() ? "" : ", " + window);
}

std::string to_text(const RunReport& report, const TextOptions& options) {
  if (options.verbose || options.quiet) return Page(report, options).write();
  return Page(without_support(report), options).write();
}

}  // namespace netsplit
