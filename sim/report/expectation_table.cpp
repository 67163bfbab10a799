#include "sim/report/expectation_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/report/report_text_sentences.hpp"
#include "sim/words/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kRowTitle{"Expectations: {0} of {1} as expected",
                         "Expectativas: {0} de {1} según lo previsto"};
constexpr Text kRowTitleWithIntended{
    "Expectations: {0} {0:holds|hold}, {1} {1:fails|fail} on purpose",
    "Expectativas: {0} se {0:cumple|cumplen} y {1} no; todo según lo previsto"};
constexpr Text kRowPoints{", {0} of {1} {1:point|points}", ", {0} de {1} {1:punto|puntos}"};
constexpr Text kRowMeasured{"measured", "medido"};
constexpr Text kRowLost{"{} lost", "{} {0:perdida|perdidas}"};
constexpr Text kRowIntended{"fails", "falla"};
constexpr Text kRowsIntended{"Meant to fail in this scenario:",
                             "El escenario prevé que no se cumpla lo siguiente:"};
constexpr Text kRowNone{"The scenario has no expectations.", "El escenario no tiene expectativas."};
constexpr Text kRowTitleOfNone{"Expectations", "Expectativas"};
constexpr Text kRowOk{"ok", "bien"}, kRowFailed{"FAILED", "FALLA"};
constexpr Text kRowHeldUnmeant{"holds, but was meant to fail: “{}”", "se cumple, y no debía cumplirse: «{}»"};
constexpr Text kRowWhy{"Reason: {}", "Motivo: {}"};
constexpr Text kRowHint{"Hint: {}", "Pista: {}"};

class ExpectationTable {
 public:
  ExpectationTable(TextPage& page, const RunReport& report, const TextOptions& options)
      : page_(page), report_(report), options_(options), language_(options.language) {
    for (const auto& e : report.expected) sign_width_ = std::max(sign_width_, display_width(sign_of(e)));
  }

  void write() {
    const std::size_t all = report_.expected.size();
    const auto intended = static_cast<std::size_t>(
        std::count_if(report_.expected.begin(), report_.expected.end(), is_intended));
    std::string title = intended != 0 && report_.as_stated() == all
                            ? in(kRowTitleWithIntended, all - intended, intended)
                            : in(kRowTitle, report_.as_stated(), all);
    if (options_.verbose && report_.points_of() != 0)
      title += in(kRowPoints, report_.points(), report_.points_of());
    const auto is_measured = [](const RunReport::Expected& e) { return e.is_amount && !e.measured.empty(); };
    page_.title(title, std::any_of(report_.expected.begin(), report_.expected.end(), is_measured)
                           ? in(kRowMeasured)
                           : "");
    for (const auto& e : report_.expected)
      if (!is_intended(e)) row(e);
    if (intended != 0) page_.line("  " + in(kRowsIntended));
    for (const auto& e : report_.expected)
      if (is_intended(e)) row(e);
  }

 private:
  template <class... A>
  std::string in(const Text& sentence, const A&... arguments) const {
    return format(language_, sentence, arguments...);
  }
  std::string in(const UserText& text) const {
    return options_.color ? unquoted_names(text.in(language_)) : text.in(language_);
  }

  std::string sign_of(const RunReport::Expected& e) const {
    if (e.judgement.verdict == Verdict::not_reached) return in(sentence::verdict_untested);
    if (is_intended(e)) return in(kRowIntended);
    return in(e.judgement.as_stated ? kRowOk : kRowFailed);
  }

  /// It failed, as the scenario states.
  static bool is_intended(const RunReport::Expected& e) {
    return e.judgement.verdict == Verdict::failed && e.judgement.as_stated;
  }

  static bool has_own_name(const RunReport::Expected& e) {
    return !e.name.empty() && !e.claim.empty() && e.name != e.claim;
  }

  /// What its author calls it; without a sentence its name or claim.
  std::string stated(const RunReport::Expected& e) const {
    const std::string says = !e.says.empty()   ? in(e.says)
                             : has_own_name(e) ? e.name
                                               : claim_text(e, language_);
    return !e.meant_to_fail.empty() && e.judgement.verdict == Verdict::held ? in(kRowHeldUnmeant, says)
                                                                            : says;
  }

  std::string measured_of(const RunReport::Expected& e) const {
    if (!e.is_amount) return {};
    const bool counts_lost_writes =
        !e.measured.empty() && e.role == MetricRole::lost_writes && e.judgement.verdict == Verdict::failed;
    return counts_lost_writes ? in(kRowLost, e.measured) : in(e.measured);
  }

  void row(const RunReport::Expected& e) {
    const Judgement& j = e.judgement;
    page_.begin("  ");
    page_.add(pad_right(sign_of(e), sign_width_), j.as_stated ? Ink::green : Ink::red);
    page_.add(fmt::format("{:>3}  ", e.number));
    const std::size_t column = page_.width();
    const std::string measured = measured_of(e);
    const std::size_t room = kPageWidth - column - (measured.empty() ? 0 : 2 + display_width(measured));
    const std::vector<std::string> lines = lines_within(stated(e), room);
    // What was measured stands beside the last line.
    for (std::size_t i = 0; i + 1 < lines.size(); ++i) {
      page_.add(lines[i]);
      page_.end();
      page_.begin(std::string(column, ' '));
    }
    page_.add(pad_right(lines.back(), room));
    if (!measured.empty()) page_.add("  " + measured);
    page_.end();
    details(e, column);
  }

  void details(const RunReport::Expected& e, std::size_t column) {
    const Judgement& j = e.judgement;
    const auto line = [&](const std::string& text, Ink ink = Ink::plain) {
      page_.wrapped(std::string(column, ' ') + text, column, ink);
    };
    if (options_.verbose && (!e.says.empty() || has_own_name(e))) line(claim_text(e, language_), Ink::dim);
    if (options_.verbose && j.of != 0) line(fmt::format("{}/{}", j.points, j.of), Ink::dim);
    if (!e.first.empty() && (options_.verbose || !e.is_explained))
      line(in(e.late.empty() ? e.first : e.late));
    for (const std::string& told : drawn(e.operations, language_))
      page_.line(std::string(column, ' ') + told, Ink::dim);
    if (e.is_explained) line(in(e.meant_to_fail));
    else if (!e.why.empty()) line(in(kRowWhy, in(e.why)));
    if (!e.further_causes.empty()) line(in(e.further_causes));
    for (const UserText& note : e.notes) line(in(sentence::note, note), Ink::yellow);
    if (!j.as_stated && !e.hint.empty()) line(in(kRowHint, in(e.hint)));
  }

  TextPage& page_;
  const RunReport& report_;
  const TextOptions& options_;
  Language language_;
  std::size_t sign_width_ = 0;
};

}  // namespace

void write_expectations(TextPage& page, const RunReport& report, const TextOptions& options) {
  if (!report.expected.empty()) return ExpectationTable(page, report, options).write();
  page.title(kRowTitleOfNone.in(options.language), "");
  page.line("  " + std::string(kRowNone.in(options.language)), Ink::dim);
}

}  // namespace netsplit
