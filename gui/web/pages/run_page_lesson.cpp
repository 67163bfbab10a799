// The lesson in the data of a page: what happened and why, what was not as it should be, where to stop, and
// the questions that are asked there, with what the page needs to judge an answer by itself.

#include <algorithm>
#include <cmath>
#include <variant>

#include "gui/model/playback/quiz.hpp"
#include "gui/model/playback/quiz_words.hpp"
#include "gui/web/pages/run_page_data.hpp"
#include "sim/base/quantity.hpp"
#include "sim/course/words.hpp"
#include "sim/report/numbers/numbers.hpp"
#include "sim/report/typed_answer.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

void write_lines(const Lesson& lesson, PageJson& out) {
  out.key("happened").open('[');
  for (const Lesson::Line& line : lesson.lines) {
    out.open('[').time(line.time).number(static_cast<int>(tone_of(line, *lesson.blueprint)));
    out.text(line.says).text(line.because).open('[');
    for (const auto& before : line.so_far)
      out.open('[').time(before.until).text(before.says).text(before.because).close(']');
    out.close(']').close(']');
  }
  out.close(']');
}

void write_conditions(const Lesson& lesson, PageJson& out) {
  out.key("conditions").open('[');
  for (const Lesson::Condition& condition : lesson.conditions) {
    out.open('[').text(condition.name).text(condition.says).open('[');
    for (const auto& [begin, end] : condition.spans) out.time(begin).time(end);
    out.close(']').number(condition.is_harm ? 1 : 0).number(condition.has_two_holders ? 1 : 0).close(']');
  }
  out.close(']');
}

void write_table(const ShownTable& shown, PageJson& out) {
  out.open('[').text(both(shown.title)).open('[');
  for (const ShownTable::Column& column : shown.columns)
    out.open('[').text(both(column.name)).number(column.is_number ? 1 : 0).close(']');
  out.close(']').open('[');
  for (const std::vector<UserText>& row : shown.rows) {
    out.open('[');
    for (const UserText& cell : row) out.text(cell);
    out.close(']');
  }
  out.close(']').open('[');
  for (const UserText& note : shown.notes) out.text(note);
  out.close(']').close(']');
}

/// What may be chosen; nothing where a number is typed.
void write_offers(const Question& question, const Blueprint& blueprint, PageJson& out) {
  out.key("offers").open('[');
  if (const auto* options = std::get_if<std::vector<Question::Option>>(&question.answer)) {
    for (const Question::Option& option : *options) out.text(option.says);
  } else if (std::holds_alternative<Question::Node>(question.answer)) {
    const auto& names = blueprint.scenario.node_names;
    for (std::size_t n = 0; n < std::min(names.size(), quiz_words::most_nodes); ++n)
      out.text(UserText{names[n], names[n]});
  }
  out.close(']');
}

/// From where to where a typed number is right, and how much each unit is, in the unit of the truth.
void write_range(const Value& value, const Question::Number& number, PageJson& out) {
  const auto truth = static_cast<double>(value.number);
  // As is_right() has it; whole numbers are given, so that the half that it adds is none here.
  const double off = std::floor(std::abs(truth) * number.within.value + 0.5);
  out.key("least").number(static_cast<std::int64_t>(truth - off));
  out.key("most").number(static_cast<std::int64_t>(truth + off));
  out.key("unit").text(std::string(course::words::bare_unit(value.unit)));
  out.key("units").open('{');
  for (const auto& [word, factor] : answer_units(value.unit)) out.key(word).number(factor);
  out.close('}');
}

/// Each id is a pair: the one to store, and the derived one.
void write_ids(const Question& question, PageJson& out) {
  const auto write = [&out](const QuestionId& id) {
    out.open('[').text(id.text()).text(id.derived).close(']');
  };
  out.key("id");
  write(question.id);
  out.key("offerIds").open('[');
  if (const auto* options = std::get_if<std::vector<Question::Option>>(&question.answer))
    for (const Question::Option& option : *options) write(option.id);
  out.close(']');
}

void write_question(const RunPage& run_page, const Bookmark& bookmark, PageJson& out) {
  const Question& question = *bookmark.question;
  const Blueprint& blueprint = *run_page.blueprint;
  out.open('{').key("asks").text(question.text);
  write_ids(question, out);
  write_offers(question, blueprint, out);
  const KnownAnswer* answer = answer_to(bookmark, *run_page.lesson.blueprint, run_page.lesson.answers);
  if (answer != nullptr && answer->right.empty()) out.key("trouble").text(answer->trouble);
  if (answer != nullptr && !answer->right.empty()) {
    out.key("right").text(answer->right);
    out.key("shown").time(shown_at(question, *answer, kStart + bookmark.at));
    if (answer->option) out.key("offer").number(static_cast<std::int64_t>(*answer->option));
    else if (answer->node != kNobody) out.key("offer").number(std::int64_t{answer->node.value});
    else if (answer->value) write_range(*answer->value, std::get<Question::Number>(question.answer), out);
  }
  out.close('}');
}

void write_result(const Lesson& lesson, PageJson& out) {
  const RunResult& result = lesson.result;
  out.key("result").open('{').key("lead").text(result.lead).key("rest").text(result.rest);
  out.key("others").open('[');
  for (const UserText& fact : result.others) out.text(fact);
  out.close(']')
      .key("isBad")
      .number(result.is_bad ? 1 : 0)
      .key("hasReason")
      .number(result.has_reason() ? 1 : 0);
  out.key("warning").text(warning_line(&lesson));
  out.key("isExpectation").number(result.expectation ? 1 : 0);
  if (lesson.numbers && lesson.numbers->total.not_ok > 0)
    write_track(builder::requests_track(*lesson.numbers), out.key("requests"));
  out.close('}');
}

}  // namespace

void write_track(const builder::Track& track, PageJson& out) {
  out.open('{').key("name").text(track.title).key("bars").open('[');
  for (const builder::Track::Bar& bar : track.bars) {
    out.open('{')
        .key("begin")
        .time(bar.period.begin)
        .key("end")
        .time(bar.period.end)
        .key("says")
        .text(bar.says);
    out.key("tone").text(bar.tone == Paint::none ? "none" : kPaints[static_cast<std::size_t>(bar.tone)].name);
    out.key("step").number(static_cast<std::int32_t>(bar.step.value)).close('}');
  }
  out.close(']').close('}');
}

void write_lesson(const RunPage& run_page, PageJson& out) {
  write_lines(run_page.lesson, out);
  write_conditions(run_page.lesson, out);
  // A page that stops early must not show what comes later.
  if (run_page.options.until.value_or(kForever) >= run_page.blueprint->end())
    write_result(run_page.lesson, out);
  out.key("stops").open('[');
  for (std::size_t b = 0; b < run_page.bookmarks.size(); ++b) {
    const Bookmark& bookmark = run_page.bookmarks[b];
    out.open('{')
        .key("at")
        .time(kStart + bookmark.at)
        .key("says")
        .text(bookmark.says)
        .key("tables")
        .open('[');
    for (const std::vector<ShownTable>& beside : run_page.shown[b].tables)
      for (const ShownTable& shown : beside) write_table(shown, out);
    out.close(']');
    if (bookmark.question) {
      out.key("question");
      write_question(run_page, bookmark, out);
    }
    out.close('}');
  }
  out.close(']');
}

}  // namespace netsplit::gui
