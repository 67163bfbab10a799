// Bookmarks and their questions. The claims of a question are read here, not with the run's: a run that asks
// nothing does not look at them.

#include "sim/scenario/parts.hpp"

#include "sim/base/fingerprint.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/check/expectations.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/sentences.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace netsplit {
namespace {

constexpr Text kKindOfBookmarks{"a list of bookmarks", "una lista de marcadores"};
constexpr Text kBookmarkTooLate{"the run ends before {}", "la ejecución acaba antes de {}"};
constexpr Text kKindOfOptions{"a list of options", "una lista de opciones"};
constexpr Text kQuestionTwoAnswers{"a question has one kind of answer, not both {} and {}",
                                   "una pregunta tiene una sola clase de respuesta, no {} y {} a la vez"};
constexpr Text kQuestionNoAnswer{"this question has no answer", "esta pregunta no tiene respuesta"};
constexpr Text kQuestionNoAnswerHint{"add \"options\", \"number\" or \"node\"",
                                     "añada \"options\", \"number\" o \"node\""};
constexpr Text kQuestionMissing{"{} needs a question", "{} necesita una pregunta"};
constexpr Text kQuestionMissingHint{"add \"ask\": \"…\"", "añada \"ask\": \"…\""};
constexpr Text kWithinWithoutNumber{"\"within\" needs \"number\"", "\"within\" necesita \"number\""};
constexpr Text kTooFewOptions{"a question needs at least two options",
                              "una pregunta necesita al menos dos opciones"};
constexpr Text kTooFewOptionsHint{"add another option that could be right",
                                  "añada otra opción que pudiera ser la correcta"};
constexpr Text kNumberIsFlag{"{} is true or false, but the answer must be a number",
                             "{} es verdadero o falso, pero la respuesta debe ser un número"};
constexpr Text kNumberIsFlagHint{"use \"options\" instead", "use \"options\""};
constexpr Text kNodeIsNoFlag{"{} is not true or false for each node",
                             "{} no es verdadero o falso para cada nodo"};
constexpr Text kNodeIsNoFlagHint{"write only the name of a field that is, such as \"up\"",
                                 "escriba solo el nombre de un campo que lo sea, como \"up\""};
constexpr Text kOnlyAtEndHint{"check it at the end of the run: \"at\": \"{}\"",
                              "compruébelo al final de la ejecución: \"at\": \"{}\""};
constexpr Text kIdTwice{"the id {} is used twice", "el id {} se usa dos veces"};
constexpr Text kIdTwiceHint{"give each its own \"id\"", "use un \"id\" distinto en cada caso"};

constexpr std::string_view kAnswers[] = {"options", "number", "node"};
constexpr std::string_view kOfQuestions[] = {"options", "number", "within", "node", "points", "id"};
constexpr std::int64_t kMostQuestionPoints = 1'000'000;

using Source = ExpectationSpec::Source;

/// Stored answers contain these ids, so the hash must never change. The letter keeps a spreadsheet from
/// reading an id as a number.
std::string hashed_id(char letter, std::string content) {
  std::erase(content, ' ');
  return fmt::format("{}-{:08x}", letter, static_cast<std::uint32_t>(hash_name(content)));
}

/// The part of a question that decides its answer.
std::string question_content(const Question& question, Duration asked) {
  if (const auto* number = std::get_if<Question::Number>(&question.answer)) return number->metric.text;
  if (const auto* node = std::get_if<Question::Node>(&question.answer))
    return fmt::format("{}@{}", node->flag.text, asked.count());
  std::set<std::string> options;
  for (const Question::Option& option : std::get<std::vector<Question::Option>>(question.answer))
    options.insert(option.id.derived);
  std::string content;
  for (const std::string& option : options) content += option;
  return content;
}

/// Questions with the same content differ by their time, and then by their order.
void derive_question_ids(std::vector<Bookmark>& bookmarks) {
  std::map<std::string, int> uses, uses_at_time;
  for (Bookmark& bookmark : bookmarks)
    if (auto& question = bookmark.question) {
      question->id.derived = hashed_id('q', question_content(*question, bookmark.at));
      ++uses[question->id.derived];
    }
  for (Bookmark& bookmark : bookmarks)
    if (auto& question = bookmark.question; question && uses[question->id.derived] > 1) {
      const std::string timed = fmt::format("{}@{}", question->id.derived, bookmark.at.count());
      question->id.derived = hashed_id('q', fmt::format("{}#{}", timed, ++uses_at_time[timed]));
    }
}

class BookmarksReader {
 public:
  BookmarksReader(Reading& reading, bool as_written) : reading_(reading), as_written_(as_written) {}

  Bookmark read(const Spot& spot) {
    const ObjectReader object(reading_, spot, keys_of("bookmark"));
    Bookmark bookmark;
    if (const auto at = object.find("at")) bookmark.at = time_within_run(*at);
    if (const auto says = object.find("says")) bookmark.says = reading_.read_user_text(*says);
    if (const auto tables = object.find("tables"))
      bookmark.tables = read_tables(reading_, *tables, as_written_);
    if (object.find("ask")) {
      bookmark.question = question(object);
    } else {
      for (const std::string_view key : kOfQuestions)
        if (const auto value = object.find(key))
          reading_.error_at_key(*value, say(kQuestionMissing, shown(key)), say(kQuestionMissingHint));
    }
    return bookmark;
  }

 private:
  Duration time_within_run(const Spot& at) {
    const Duration time = reading_.read_time(at).value_or(Duration{0});
    if (as_written_ && reading_.scenario.length > Duration{0} && time > reading_.scenario.length)
      reading_.error(at, say(kBookmarkTooLate, shown(at->text())));
    return time;
  }

  std::string written_id(const ObjectReader& object, std::set<std::string>& taken) {
    const auto spot = object.find("id");
    if (!spot) return {};
    std::string id = reading_.read_text(*spot).value_or("");
    if (!id.empty() && !taken.insert(id).second)
      reading_.error(*spot, say(kIdTwice, shown(id)), say(kIdTwiceHint));
    return id;
  }

  Question question(const ObjectReader& object) {
    Question question;
    question.id.written = written_id(object, question_ids_);
    question.text = reading_.read_user_text(*object.find("ask"));
    if (const auto points = object.find("points"))
      question.points = reading_.read_whole(*points, 0, kMostQuestionPoints).value_or(1);
    check_kind(object);
    const auto options = object.find("options"), number = object.find("number"), node = object.find("node");
    const auto within = object.find("within");
    if (within && !number) reading_.error_at_key(*within, say(kWithinWithoutNumber));
    // Each is read, so that all their mistakes are told.
    if (node) question.answer = Question::Node{flag(*node)};
    if (number) {
      const auto off = within ? reading_.read_probability(*within) : std::nullopt;
      question.answer = Question::Number{metric(*number), off.value_or(Probability{0})};
    }
    if (options) question.answer = read_options(*options);
    return question;
  }

  void check_kind(const ObjectReader& object) {
    std::string_view first;
    for (const std::string_view kind : kAnswers) {
      const auto value = object.find(kind);
      if (value && !first.empty())
        reading_.error_at_key(*value, say(kQuestionTwoAnswers, shown(first), shown(kind)));
      if (value && first.empty()) first = kind;
    }
    if (first.empty())
      reading_.error_at_key(*object.find("ask"), say(kQuestionNoAnswer), say(kQuestionNoAnswerHint));
  }

  std::vector<Question::Option> read_options(const Spot& spot) {
    std::vector<Question::Option> options;
    if (!spot->is_array()) return reading_.wrong_kind(spot, kKindOfOptions), options;
    if (spot->items().size() < 2) reading_.error(spot, say(kTooFewOptions), say(kTooFewOptionsHint));
    std::set<std::string> ids;
    std::map<std::string, int> uses;
    for (std::size_t i = 0; i < spot->items().size(); ++i) {
      Question::Option& read = options.emplace_back(option(Spot(spot, i), ids));
      const std::string id = hashed_id('o', fmt::format("{}@{}", read.that.text, read.at.count()));
      // Several wrong options may share a claim that is never true.
      read.id.derived = ++uses[id] == 1 ? id : fmt::format("{}-{}", id, uses[id]);
    }
    return options;
  }

  Question::Option option(const Spot& spot, std::set<std::string>& ids) {
    Question::Option option;
    const ObjectReader object(reading_, spot, keys_of("option"));
    option.id.written = written_id(object, ids);
    if (const auto says = object.find("says")) option.says = reading_.read_user_text(*says);
    const auto claim = object.find("if");
    if (!claim) return option;
    const ObjectReader parts(reading_, *claim, keys_of("if"));
    const auto at = parts.find("at"), that = parts.find("that");
    if (at) option.at = time_within_run(*at);
    if (that) option.that = source(*that);
    if (at && !option.that.text.empty()) check_option(*that, option);
    return option;
  }

  Source source(const Spot& spot) {
    return {reading_.read_text(spot).value_or(""), spot.place(), spot.pointer()};
  }

  // Claims.

  void check_option(const Spot& that, const Question::Option& option) {
    if (!claims_can_be_read()) return;
    const auto wrong_at = [&](Duration end) {
      ExpectationsSetup setup;
      setup.vocabulary = vocabulary_;
      setup.expectations = claims_of({{}, std::vector{option}}, option.at, end);
      setup.all_properties = false;
      auto made = make_expectations(std::move(setup));
      return !made ? std::optional(std::move(made.error().front().error)) : std::nullopt;
    };
    auto wrong = wrong_at(reading_.scenario.length);
    if (!wrong) return;
    if (!wrong_at(option.at))
      wrong->hint = say(kOnlyAtEndHint, to_text(Quantity{Unit::duration, reading_.scenario.length.count()}));
    reading_.error_in_text(that, *wrong);
  }

  Source metric(const Spot& spot) {
    Source read = source(spot);
    if (read.text.empty() || !claims_can_be_read()) return read;
    const auto measure = parse_measure(read.text, *vocabulary_);
    if (!measure) {
      reading_.error_in_text(spot, measure.error());
    } else if (const Operand& operand = measure.value(); operand.type == ValueType::flag) {
      reading_.error_in_text(spot,
                             {operand.offset, say(kNumberIsFlag, operand.text), say(kNumberIsFlagHint)});
    }
    return read;
  }

  Source flag(const Spot& spot) {
    Source read = source(spot);
    if (read.text.empty() || !claims_can_be_read()) return read;
    auto claim = parse_claim(std::string(kTheOneNode) + read.text, *vocabulary_);
    if (!claim) {
      claim.error().offset -= std::min(claim.error().offset, kTheOneNode.size());
      reading_.error_in_text(spot, claim.error());
    } else if (!asks_one_flag(claim.value())) {
      reading_.error(spot, say(kNodeIsNoFlag, shown(read.text)), say(kNodeIsNoFlagHint));
    }
    return read;
  }
  static bool asks_one_flag(const Claim& claim) {
    const auto* nodes = std::get_if<facts::Quantified>(&claim.fact);
    const auto* flag = nodes != nullptr ? std::get_if<facts::IsTrue>(&inner(*nodes).fact) : nullptr;
    return flag != nullptr && std::holds_alternative<operands::ItsField>(flag->flag.source);
  }

  /// Names of nodes and fields are known. A claim of a question has no window, so that faults need not be.
  bool claims_can_be_read() {
    if (vocabulary_) return true;
    if (!as_written_ || !reading_.names_known || !reading_.stacks_known) return false;
    auto vocabulary = std::make_shared<Vocabulary>(node_names(reading_.scenario), reading_.scenario.seed);
    std::uint16_t layer = 0;
    for (const Group& group : reading_.scenario.groups) {
      std::vector<LayerEntry> layers;
      layers.reserve(group.stack.size());
      for (const StackEntry& entry : group.stack)
        layers.push_back({LayerId{layer++}, entry.name, entry.protocol});
      vocabulary->add_group(group.name, {group.first, group.count}, std::move(layers));
    }
    vocabulary_ = std::move(vocabulary);
    return true;
  }

  Reading& reading_;
  bool as_written_;
  std::set<std::string> question_ids_;
  std::shared_ptr<const Vocabulary> vocabulary_;
};

}  // namespace

void read_bookmarks(Reading& reading, const Spot& bookmarks, bool as_written) {
  if (!bookmarks->is_array()) return reading.wrong_kind(bookmarks, kKindOfBookmarks);
  BookmarksReader reader(reading, as_written);
  for (std::size_t i = 0; i < bookmarks->items().size(); ++i)
    reading.scenario.bookmarks.push_back(reader.read(Spot(bookmarks, i)));
  derive_question_ids(reading.scenario.bookmarks);
}

}  // namespace netsplit
