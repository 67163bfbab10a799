#include "sim/explain/parse_question.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/why.hpp"
#include "sim/check/expectations.hpp"
#include "sim/check/parser.hpp"
#include "sim/explain/parse_trace_line.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/report/report_text.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/title.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/sentences.hpp"

namespace netsplit::pasted {
namespace {

constexpr Text kWhyNobody{"{} is neither a fault of the timeline nor an expectation",
                          "{} no es ni un fallo de la línea de tiempo ni una expectativa"};
constexpr Text kWhyNothing{"no event, fault or expectation of this run matches {}",
                           "ningún evento, fallo ni expectativa de esta ejecución coincide con {}"};
constexpr Text kWhySeveral{"{0} may be any of the expectations {1}: give the number",
                           "{0} puede ser cualquiera de las expectativas {1}: dé el número"};
constexpr Text kWhySeveralFaults{"{0} may be any of the faults {1}: give the name",
                                 "{0} puede ser cualquiera de los fallos {1}: dé el nombre"};
constexpr Text kRunNoExpectation{"there is no expectation {0}; the scenario has {1}",
                                 "no existe la expectativa {0}; el escenario tiene {1}"};

constexpr Text kWhyTooFew{"{0} happened {1} {1:time|times} in this run",
                          "{0} ocurrió {1} {1:vez|veces} en esta ejecución"};

constexpr std::string_view kScissors = "✂";

/// The number behind a verdict, as in a report's "ok  4  a and b shut down"; empty if there is none.
std::string number_behind_sign(std::string_view line) {
  for (const std::string_view sign :
       {"ok ", "fails ", "falla ", "FAILED ", "UNTESTED ", "bien ", "FALLA ", "SIN PROBAR ", "✘ ", "✔ "}) {
    if (!line.starts_with(sign)) continue;
    line.remove_prefix(sign.size());
    return std::string(line.substr(0, std::min(line.find_first_not_of("0123456789"), line.size())));
  }
  return {};
}

/// The faults of a whole line of a report: "30.00 s «cut» begins: no message passes between {a} and {b}".
/// Other lines name faults in their reasons, so the fault must come first. With scissors, as older reports
/// have them, its name anywhere is enough. If several match, the longest counts.
std::vector<FaultId> faults_within(const std::string& bare_line, const Blueprint& blueprint, bool by_name) {
  std::vector<FaultId> found;
  std::size_t longest = 1;
  for (const Step& step : blueprint.scenario.timeline) {
    const UserText begins = fault_begins(step.id, blueprint), ends = fault_ends(step.id, blueprint);
    const UserText called = by_name ? title_and_scope(step.id, blueprint) : begins,
                   title = by_name ? fault_title(step.id, blueprint) : ends;
    // "«cut» begins" is enough without what follows the colon.
    const auto head = [](const std::string& line) { return line.substr(0, line.find(": ")); };
    // `run -v` lists each crash of a churn behind the fault's name and a colon.
    const UserText named = fault_in_sentence(step.id, blueprint);
    for (const std::string& text : {called.en, called.es, title.en, title.es, head(begins.en),
                                    head(begins.es), named.en + ":", named.es + ":"}) {
      const std::string name = bare(text);
      const bool matches = by_name ? bare_line.contains(name)
                                   : bare_line.starts_with(name) || behind_time(bare_line).starts_with(name);
      if (name.size() < longest || !matches) continue;
      if (name.size() > longest) found.clear();
      longest = name.size();
      if (found.empty() || found.back() != step.id) found.push_back(step.id);
    }
  }
  return found;
}

/// Whether the text begins with the time at which the fault is to happen.
bool begins_with_time_of(const std::string& bare_text, const Step& step, Duration length) {
  const auto* const at = std::get_if<Constant>(&step.moment.at);
  if (step.moment.kind != Moment::Kind::at || at == nullptr) return false;
  return begins_with_time(bare_text, kStart + at->value, length);
}

/// The fault of that name, or that a report calls so, with or without what it acts on; kNoFault if there is
/// none. Of several with one title, the time before it says which is meant; otherwise throws BadInput.
FaultId fault_named(const std::string& name, const Blueprint& blueprint) {
  const std::vector<Step>& timeline = blueprint.scenario.timeline;
  for (const Step& step : timeline)
    if (step.name == name) return step.id;
  const std::string wanted = bare(name);
  if (wanted.empty()) return kNoFault;
  for (const Step& step : timeline)
    if (bare(step.name) == wanted) return step.id;
  std::vector<FaultId> found;
  for (const Step& step : timeline) {
    const UserText title = fault_title(step.id, blueprint), whole = title_and_scope(step.id, blueprint);
    for (const std::string& called : {title.en, title.es, whole.en, whole.es})
      if (bare(called) == wanted && (found.empty() || found.back() != step.id)) found.push_back(step.id);
  }
  if (found.empty()) found = faults_within(wanted, blueprint, name.contains(kScissors));
  if (found.size() > 1) {
    std::vector<FaultId> at_that_time;
    for (const FaultId fault : found)
      if (begins_with_time_of(wanted, timeline[fault.index()], blueprint.scenario.length))
        at_that_time.push_back(fault);
    if (at_that_time.size() == 1) return at_that_time.front();
    std::vector<std::string> names;
    names.reserve(found.size());
    for (const FaultId fault : found) names.push_back(timeline[fault.index()].name);
    throw BadInput("why", say(kWhySeveralFaults, shown(name), fmt::format("{}", fmt::join(names, ", "))));
  }
  return found.empty() ? kNoFault : found.front();
}

/// As somebody may copy it from a screen, which breaks lines.
std::string on_one_line(std::string_view text) {
  std::string line;
  for (const char c : text) {
    const bool is_blank = c == ' ' || c == '\n' || c == '\t' || c == '\r';
    if (!is_blank) line += c;
    else if (!line.empty() && line.back() != ' ') line += ' ';
  }
  if (line.ends_with(' ')) line.pop_back();
  return line;
}

/// All that the file and a report call an expectation, in both languages.
std::vector<std::string> expectation_names(const RunReport::Expected& row) {
  std::vector<std::string> names{row.name, row.claim};
  for (const Language language : {Language::english, Language::spanish}) {
    const std::string& says = row.says.in(language);
    names.push_back(says);
    if (!says.empty())
      names.push_back(fmt::format("{} ({})", says, netsplit::sentence::expect_meant.in(language)));
    names.push_back(fmt::format("{} {}", row.mode.in(language), row.claim));
    names.push_back(claim_text(row, language));
  }
  std::erase(names, "");
  return names;
}

/// Throws BadInput if the scenario has no expectation with that number.
std::size_t expectation_number(const std::string& digits, const Blueprint& blueprint) {
  const std::size_t number = parse_number<std::size_t>(digits).value_or(0);
  const std::size_t stated = blueprint.scenario.expectations.size();
  if (number == 0 || number > stated)
    throw BadInput(
        "why", say(kRunNoExpectation, digits.empty() || digits.size() > 9 ? shown(digits) : digits, stated));
  return number;
}

/// By its number, its name, or what a report says of it.
std::optional<std::size_t> expectation_called(const std::string& text, const Blueprint& blueprint) {
  if (text.find_first_not_of("0123456789") == std::string::npos) return expectation_number(text, blueprint);
  const std::string wanted = on_one_line(text);
  if (const std::string number = number_behind_sign(wanted); !number.empty())
    return expectation_number(number, blueprint);
  std::vector<std::size_t> found;
  for (const RunReport::Expected& row : stated_expectations(blueprint)) {
    const std::vector<std::string> names = expectation_names(row);
    const auto is_wanted = [&](const std::string& name) { return bare(name) == bare(wanted); };
    if (std::any_of(names.begin(), names.end(), is_wanted)) found.push_back(row.number);
  }
  if (found.size() == 1) return found.front();
  if (found.size() > 1)
    throw BadInput("why", say(kWhySeveral, shown(text), fmt::format("{}", fmt::join(found, ", "))));
  return std::nullopt;
}

/// A mark as `after` in a scenario names it: "promote", "promote#2". Throws BadInput if several protocols
/// have marks of that name.
std::optional<WindowMoment> mark_called(const std::string& text, const Blueprint& blueprint) {
  const Vocabulary& vocabulary = *blueprint.expectations->vocabulary;
  auto moment = parse_moment(text, vocabulary);
  // Where marks are called so, the name alone does not tell which one is meant.
  const std::string name = text.substr(0, text.find('#'));
  const auto is_called_so = [&](const MarkEntry& mark) { return mark.name == name; };
  if (!moment && std::any_of(vocabulary.marks().begin(), vocabulary.marks().end(), is_called_so))
    throw BadInput("why", moment.error().message, moment.error().hint);
  if (!moment || moment->kind != WindowMoment::Kind::mark) return std::nullopt;
  return *moment;
}

/// The position of that mark in the story. Throws BadInput if there were fewer.
std::uint32_t position_of(const WindowMoment& wanted, const std::string& text, const Story& story) {
  std::uint32_t occurrence = 0;
  for (std::uint32_t i = 0; i < story.marks().size(); ++i) {
    const MarkRef mark{story.marks()[i].layer, story.marks()[i].index};
    if (!std::ranges::contains(wanted.marks, mark)) continue;
    if (++occurrence == wanted.occurrence) return i;
  }
  throw BadInput("why", say(kWhyTooFew, shown(text.substr(0, text.find('#'))), occurrence));
}

/// How a text must relate to a line.
enum class Match : std::uint8_t {
  begins,     ///< it begins with the line, and with the line's time if it has a time
  contains,   ///< it contains the line
  beginning,  ///< it is the beginning of the line, with or without a time
};

/// Collects the lines that match a text. The longest ones count, and among these those at the text's time.
class LineSearch {
 public:
  LineSearch(const std::string& text, Duration length, Match match)
      : wanted_(bare(text)), length_(length), match_(match) {}

  void look_at(const UserText& says, SimTime time, std::uint32_t mark) {
    for (const Language language : {Language::english, Language::spanish}) {
      const std::string line = bare(says.in(language));
      if (line.empty() || line.size() < longest_ || !matches(line, time)) continue;
      if (line.size() > longest_ && match_ != Match::beginning) {
        found_.clear();
        at_that_time_.clear();
        longest_ = line.size();
      }
      if (found_.empty() || found_.back() != mark) found_.push_back(mark);
      if (begins_with_time(wanted_, time, length_)) at_that_time_.push_back(mark);
    }
  }
  bool is_empty() const { return found_.empty(); }
  /// Requires that it is not empty.
  MarkLine result(const Story& story) const {
    if (!at_that_time_.empty()) return {{at_that_time_.front()}};
    MarkLine asked{{found_.front()}};
    for (const std::uint32_t mark : found_)
      if (mark != found_.front()) asked.also_at.push_back(story.marks()[mark].time);
    return asked;
  }

 private:
  bool matches(const std::string& line, SimTime time) const {
    const std::string_view rest = behind_time(wanted_);
    switch (match_) {
      case Match::begins:
        return wanted_.starts_with(line) ||
               (rest.starts_with(line) && begins_with_time(wanted_, time, length_));
      case Match::contains: return wanted_.contains(line);
      case Match::beginning: break;
    }
    return (!wanted_.empty() && line.starts_with(wanted_)) || (!rest.empty() && line.starts_with(rest));
  }

  std::string wanted_;
  Duration length_;
  Match match_;
  std::size_t longest_ = 0;
  std::vector<std::uint32_t> found_, at_that_time_;
};

/// The lines of a report, and the sentences of single marks.
class MarkLines {
 public:
  MarkLines(const Simulation& simulation, const Story& story)
      : blueprint_(simulation.blueprint()),
        story_(story),
        happened_(make_happenings(simulation, story)),
        harms_(batch::harm_in(simulation, story)) {}

  std::optional<MarkLine> in_report(const std::string& text, Match match) const {
    LineSearch lines(text, blueprint_.scenario.length, match);
    for (const RunReport::Happening& line : happened_)
      if (!line.is_fault()) lines.look_at(line.says, line.time, line.marks.front());
    for (const RunReport::Harm& harm : harms_)
      if (harm.subject) lines.look_at(harm.says, harm.first, harm.subject->marks.front());
    if (lines.is_empty()) return {};
    MarkLine asked = lines.result(story_);
    for (const RunReport::Happening& line : happened_)
      if (!line.is_fault() && line.marks.front() == asked.marks.front()) asked.marks = line.marks;
    return asked;
  }

  /// A line of the report may join several marks: "d suspects a" is a part of "c and d suspect a".
  std::optional<MarkLine> of_one_mark(const std::string& text, Match match) const {
    LineSearch lines(text, blueprint_.scenario.length, match);
    for (std::uint32_t i = 0; i < story_.marks().size(); ++i)
      lines.look_at(says_of(story_.marks()[i], blueprint_), story_.marks()[i].time, i);
    return lines.is_empty() ? std::nullopt : std::optional(lines.result(story_));
  }

 private:
  const Blueprint& blueprint_;
  const Story& story_;
  std::vector<RunReport::Happening> happened_;
  std::vector<RunReport::Harm> harms_;
};

/// The part of a chain that ends with the step that `why` prints as this line.
std::optional<WhyChain> chain_up_to(const std::string& bare_line, const WhyChain& chain, Duration length) {
  const std::string_view rest = behind_time(bare_line);
  for (auto step = chain.steps.begin(); step != chain.steps.end(); ++step) {
    const auto is_in = [&](Language language) {
      const std::string line = bare(step->event.in(language));
      return !line.empty() && (rest.empty() ? bare_line : rest).starts_with(line);
    };
    if ((is_in(Language::english) || is_in(Language::spanish)) &&
        (rest.empty() || begins_with_time(bare_line, step->time, length)))
      return WhyChain{.steps = {step, chain.steps.end()}};
  }
  for (const WhyChain& other : chain.also)
    if (auto found = chain_up_to(bare_line, other, length)) return found;
  return {};
}

/// Finds a line that only `why` prints, such as "a was down because of «crash»".
std::optional<WhyChain> step_called(const std::string& text, const Simulation& simulation,
                                    const Story& story) {
  const Blueprint& blueprint = simulation.blueprint();
  const std::string wanted = bare(text);
  const auto within = [&](const WhyChain& chain) {
    return chain_up_to(wanted, chain, blueprint.scenario.length);
  };
  for (const Trouble& trouble : story.troubles())
    if (within(why_trouble(simulation, story, trouble)))
      return why_stopped(simulation, story, trouble, trouble.begin);
  for (std::size_t i = 0; simulation.judge().is_finished() && i < blueprint.scenario.expectations.size();
       ++i) {
    const causes::Analysis analysis = causes::analyse(simulation, story, i);
    for (const WhyChain& chain : {analysis.chain, analysis.chain_of_reason})
      if (auto found = within(chain)) return found;
  }
  for (std::uint32_t i = 0; i < story.marks().size(); ++i)
    if (auto found = within(why_mark(simulation, story, i))) return found;
  return {};
}

/// Says that nothing is called so, and what is.
[[noreturn]] void refuse(const std::string& text, const Blueprint& blueprint) {
  std::vector<std::string> known;
  for (const RunReport::Expected& row : stated_expectations(blueprint))
    for (std::string& name : expectation_names(row)) known.push_back(std::move(name));
  std::vector<Called> faults;
  faults.reserve(blueprint.scenario.timeline.size());
  for (const Step& step : blueprint.scenario.timeline)
    faults.push_back({step.name, fault_title(step.id, blueprint)});
  const std::string wanted = on_one_line(text);
  const auto near = nearest(wanted, std::span<const std::string>(known));
  throw BadInput(
      "why", say(!wanted.contains(' ') ? kWhyNobody : kWhyNothing, shown(text)),
      near ? say(sentence::read_did_you_mean, shown(*near, near->size())) : names_to_choose(wanted, faults));
}

/// Reads "1.4": an expectation, and a line of its answer. Nothing if a step or an expectation has that name.
std::optional<std::pair<ExpectationIndex, std::size_t>> numbered_line(const std::string& text,
                                                                      const Blueprint& blueprint) {
  const std::size_t dot = text.find('.');
  const auto line = dot == std::string::npos ? std::nullopt : parse_number<std::size_t>(text.substr(dot + 1));
  if (!line || !parse_number<std::size_t>(text.substr(0, dot)) ||
      std::ranges::contains(blueprint.scenario.timeline, text, &Step::name) ||
      std::ranges::contains(blueprint.scenario.expectations, text, &ExpectationSpec::name))
    return {};
  return std::pair(ExpectationIndex{expectation_number(text.substr(0, dot), blueprint) - 1}, *line);
}

/// A subject that needs no run: a fault, an expectation or a key. Throws BadInput for an unknown word.
std::optional<WhySubject> stated_subject(const std::string& text, const Blueprint& blueprint) {
  auto keyed = read_subject_key(text);
  const auto has_that_name = [&](const Step& step) { return step.name == text; };
  if (keyed && std::ranges::none_of(blueprint.scenario.timeline, has_that_name)) return keyed;
  if (const FaultId fault = fault_named(text, blueprint); fault != kNoFault) return fault;
  const auto number = expectation_called(text, blueprint);
  // What happened is told in sentences: a word that was mistyped need not wait for the run.
  if (!number && !on_one_line(text).contains(' ') && !mark_called(text, blueprint)) refuse(text, blueprint);
  if (number) return ExpectationIndex{*number - 1};
  return {};
}

/// Finds a mark by its name or its line. For another line that `why` prints, returns the events up to it.
WhySubject subject_in_run(const std::string& text, const Simulation& simulation, const Story& story,
                          const RecordTrail* trail) {
  if (const auto mark = mark_called(text, simulation.blueprint()))
    return MarkLine{{position_of(*mark, text, story)}};
  const MarkLines lines(simulation, story);
  // A reason may contain the sentence of another mark, so the beginning of the text comes first.
  if (auto line = lines.in_report(text, Match::begins)) return *line;
  if (auto line = lines.of_one_mark(text, Match::begins)) return *line;
  if (trail != nullptr && trail->found() != nullptr) return trail->chain();
  if (auto chain = step_called(text, simulation, story)) return *chain;
  if (auto line = lines.in_report(text, Match::contains)) return *line;
  if (auto line = lines.of_one_mark(text, Match::contains)) return *line;
  // "c becomes primary" is enough for "c becomes primary with 3 writes".
  if (auto line = lines.of_one_mark(text, Match::beginning)) return *line;
  if (auto line = lines.in_report(text, Match::beginning)) return *line;
  refuse(text, simulation.blueprint());
}

}  // namespace
}  // namespace netsplit::pasted

namespace netsplit {

SubjectSearch::SubjectSearch(std::string text, Explainer& explainer)
    : text_(pasted::without_step_number(std::move(text))), explainer_(explainer) {
  const auto blueprint = explainer.simulation().shared_blueprint(), plain = with_plain_names(blueprint);
  const bool is_of_trace = pasted::is_trace_line(text_);
  if (const auto line = pasted::numbered_line(text_, *plain)) {
    known_ = line->first;
    line_ = line->second;
  } else if (!is_of_trace) {
    known_ = pasted::stated_subject(text_, *plain);
  }
  if (known_) return;
  RecordTest matches =
      is_of_trace ? pasted::record_in_trace(text_, plain) : pasted::record_in_sentence(text_, blueprint);
  if (matches)
    explainer.observe(trail_.emplace(explainer.simulation(), explainer.story(), std::move(matches)));
}

bool SubjectSearch::awaits_record() const {
  return pasted::is_trace_line(text_) && trail_->found() == nullptr;
}

WhySubject SubjectSearch::result() const {
  if (known_) return *known_;
  if (!pasted::is_trace_line(text_))
    return pasted::subject_in_run(text_, explainer_.simulation(), explainer_.story(),
                                  trail_ ? &*trail_ : nullptr);
  if (awaits_record()) pasted::refuse_trace_line();
  const WhySubject subject = subject_of_record(*trail_->found(), explainer_.story());
  return std::holds_alternative<Record>(subject) ? trail_->chain() : subject;
}

WhySubject SubjectSearch::line_of(const Explanation& answer) const {
  constexpr Text kNoSuchLine{"there is no line {0}; there are {1}", "no existe la línea {0}; hay {1}"};
  if (line_ == 0 || line_ > answer.steps.size())
    throw BadInput("why", say(kNoSuchLine, *line_, answer.steps.size()));
  return answer.steps[*line_ - 1].subject;
}

WhySubject subject_of_record(const Record& record, const Story& story) {
  if (record.kind == RecordKind::fault_begins || record.kind == RecordKind::fault_ends) return record.fault;
  if (record.kind != RecordKind::mark) return record;
  const std::uint32_t mark = story.position_of(MarkId{record.about});
  if (mark == SentMessage::kNoMark) return record;
  return MarkLine{{mark}};
}

}  // namespace netsplit
