#include "sim/report/numbers/numbers_text.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit::numbers {
namespace {

constexpr Text kRequestHeads[] = {{"Requests sent", "Peticiones"},
                                  {"from", "desde"},
                                  {"sent/s", "env./s"},
                                  {"ok/s", "bien/s"},
                                  {"not ok", "fallan"},
                                  {"median", "mediana"},
                                  {"p99", "p99"},
                                  {"busiest", "más uso"}};
constexpr Text kLinkHeads[] = {{"Links", "Enlaces"},   {"from", "desde"},        {"offered", "ofrecido"},
                               {"carried", "cursado"}, {"dropped", "descartes"}, {"busiest", "más uso"}};
constexpr Text kResourceHeads[] = {{"Resources", "Recursos"},    {"from", "desde"},
                                   {"arrivals/s", "llegadas/s"}, {"mean queue", "cola media"},
                                   {"refused", "rechazos"},      {"busiest", "más uso"}};
constexpr Text kBarsOk{"ok a second", "éxitos/s"}, kBarsUpTo{"up to {}", "hasta {}"};
constexpr Text kBarsInUse{"in use", "en uso"};
constexpr Text kUseSaturated{"Saturated", "Saturación"}, kUseBusiest{"Busiest", "Mayor uso"};
constexpr Text kUseFrom{"from {}", "a partir de los {}"}, kUseUntil{"until {}", "hasta los {}"};
constexpr Text kUseSetting{"{} is {}", "{} vale {}"}, kUseShare{"{} in use", "en uso al {}"};
constexpr Text kUseRates{"is offered {} and carries {}", "recibe {} y transmite {}"};
constexpr Text kUseQueue{"up to {0} {0:waits|wait} for {1}", "hasta {0} {0:espera|esperan} {1}"};
constexpr Text kUseWaiting{"up to {0} {0:waits|wait}", "hasta {0} en cola"};
constexpr Text kUsePackets{"up to {0} {0:packet waits|packets wait}",
                           "hasta {0} {0:paquete|paquetes} en cola"};
constexpr Text kUseRefused{"refuses {} of {}", "rechaza {} de {}"},
    kUseDropped{"drops {} of {}", "descarta {} de {}"};
constexpr Text kUseAlike{"{0} more of its group {0:is|are} saturated",
                         "se {0:satura|saturan} {0} más de su grupo"};
constexpr Text kUseMore{"… {} more (--json)", "… {} más (--json)"};
constexpr Text kRequestsOpen{"{0} {0:request was|requests were} still open at the end.",
                             "Al final {0:quedaba|quedaban} {0} {0:petición|peticiones} sin terminar."};
constexpr Text kUsePartial{
    "The run is too large to measure all resources, so a busier one may be missing.",
    "La ejecución es demasiado grande para medir todos los recursos: puede faltar alguno con más uso."};

/// A resource is saturated from this utilisation on, or if it refuses work.
constexpr double kSaturatedShare = 0.9;

struct Saturation {
  const UsedResource* resource = nullptr;
  std::size_t period = 0;
  /// Further saturated members of its family.
  std::size_t alike = 0;
};

/// For each period in turn, the busiest saturated member of each family.
std::vector<Saturation> saturations(const Numbers& numbers) {
  std::vector<Saturation> all;
  for (std::size_t period = 0; period < numbers.periods.size(); ++period) {
    std::map<std::size_t, std::size_t> position_of;
    for (const UsedResource& used : numbers.resources) {
      const Use& use = used.periods[period];
      if (use.refusals == 0 && mean_over(use.busy, numbers.periods[period].length) < kSaturatedShare)
        continue;
      const auto [position, is_new] = position_of.try_emplace(used.family, all.size());
      if (is_new) all.push_back({&used, period});
      Saturation& family = all[position->second];
      family.alike += is_new ? 0 : 1;
      if (use.busy > family.resource->periods[period].busy) family.resource = &used;
    }
  }
  return all;
}

/// The busiest resource in its busiest period; none if nothing was in use.
std::vector<Saturation> highest_use(const Numbers& numbers) {
  if (numbers.resources.empty() || numbers.resources.front().peak <= 0) return {};
  const UsedResource& used = numbers.resources.front();
  const auto share = [&](std::size_t i) {
    return mean_over(used.periods[i].busy, numbers.periods[i].length);
  };
  std::size_t best = 0;
  for (std::size_t i = 1; i < used.periods.size(); ++i)
    if (share(i) > share(best)) best = i;
  return {{&used, best}};
}

/// A negative value leaves its column blank. Only 0 gets the lowest bar.
std::string bars_of(const std::vector<double>& values, double top, bool ascii) {
  constexpr std::array kBars{"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  std::string bars;
  for (const double value : values) {
    if (value >= static_cast<double>(kNoAnswer.count())) {
      bars += "!";
      continue;
    }
    const auto level =
        static_cast<std::size_t>(value <= 0 ? 0 : std::clamp(std::lround(7 * value / top), 1L, 7L));
    bars += value < 0 ? " " : ascii ? fmt::to_string(level) : kBars[level];
  }
  return bars;
}

std::vector<double> use_by_column(const Numbers& numbers) {
  std::vector<double> shares;
  Duration from{0};
  for (const Requests& column : numbers.columns) {
    double busy = 0;
    Duration begin{0};
    for (std::size_t i = 0; i < numbers.slices.size(); ++i, begin += numbers.slice) {
      const Duration length = numbers.slices[i].length;
      const Duration shared = std::min(from + column.length, begin + length) - std::max(from, begin);
      if (shared > Duration{0})
        busy +=
            mean_over(numbers.curves.front().slices[i].busy, length) * static_cast<double>(shared.count());
    }
    shares.push_back(mean_over(busy, column.length));
    from += column.length;
  }
  return shares;
}

class Block {
 public:
  Block(const Numbers& numbers, Language language) : numbers_(numbers), language_(language) {}

  void write(TextPage& page) const {
    page.line("");
    write_table(page);
    // A few requests are always in transit.
    if (numbers_.total.open() * 100 > numbers_.total.sent)
      page.wrapped(in(kRequestsOpen, count_text(numbers_.total.open())), 2);
    write_saturations(page);
    if (numbers_.is_partial) page.wrapped(in(kUsePartial), 2, Ink::dim);
  }

  std::string summary() const {
    const std::vector<Saturation> all = saturations(numbers_);
    std::string text;
    const std::vector<Saturation> shown = all.empty() ? highest_use(numbers_) : all;
    for (std::size_t i = 0; i < shown.size(); ++i) {
      const Saturation& one = shown[i];
      if (i > 0 && one.period == shown[i - 1].period) text += ", ";
      else text += (i > 0 ? ". " : "") + heading(all.empty() ? kUseBusiest : kUseSaturated, one.period) + " ";
      text += subject(one) + " " + share(*one.resource, one.period);
    }
    return text.empty() ? text : plain_names(text) + ".";
  }

 private:
  template <class... A>
  std::string in(const Text& sentence, const A&... arguments) const {
    return netsplit::format(language_, sentence, arguments...);
  }
  std::string time(Duration d) const {
    return duration_text(d == kNoAnswer ? d : to_three_digits(d), language_);
  }
  std::string start(std::size_t period) const {
    const Duration from = numbers_.periods[period].from - kStart;
    return from == Duration{0} ? "0 s" : duration_text(from, language_);
  }
  std::string amount(double value) const {
    return value < 0.001 && value > 0 ? in({"<0.001", "<0,001"})
                                      : number_text(value, value < 1 ? 2 : 3, language_);
  }
  std::string bits(double bytes, std::size_t period) const {
    return bit_rate_text(per_second(8 * bytes, numbers_.periods[period].length), language_);
  }
  std::string share(const UsedResource& used, std::size_t period) const {
    const double part = mean_over(used.periods[period].busy, numbers_.periods[period].length);
    return percent_text(part >= 0.995 ? 1 : part, language_);
  }

  bool shows_links() const {
    for (std::size_t i = 0; i < numbers_.periods.size(); ++i)
      if (const UsedResource* used = numbers_.busiest(i); used != nullptr && !used->is_link) return false;
    return !numbers_.resources.empty() && numbers_.resources.front().is_link;
  }

  std::vector<std::string> figures(std::size_t period) const {
    const Requests& r = numbers_.periods[period].requests;
    if (numbers_.total.sent > 0)
      return {amount(per_second(r.sent, r.length)), amount(per_second(r.ok, r.length)), count_text(r.not_ok),
              r.open() == r.sent ? "-" : time(r.median), r.open() == r.sent ? "-" : time(r.p99)};
    const UsedResource* const used = numbers_.busiest(period);
    if (used == nullptr) return {"-", "-", "-"};
    const Use& use = used->periods[period];
    if (shows_links())
      return {bits(use.offered, period), bits(use.carried, period), count_text(use.refusals)};
    return {amount(per_second(use.arrivals, r.length)), amount(mean_over(use.queued, r.length)),
            count_text(use.refusals)};
  }

  TextRows table() const {
    constexpr std::size_t kLongestPlace = 16;
    TextRows rows(1);
    const auto head = [&](const auto& heads) {
      for (const Text& text : heads) rows[0].push_back(in(text));
    };
    if (numbers_.total.sent > 0) head(kRequestHeads);
    else head(shows_links() ? kLinkHeads : kResourceHeads);
    for (std::size_t i = 0; i < numbers_.periods.size(); ++i) {
      std::vector<std::string>& row = rows.emplace_back(figures(i));
      row.insert(row.begin(), {"  " + numbers_.periods[i].title.in(language_), start(i)});
      const UsedResource* const used = numbers_.busiest(i);
      row.push_back(
          used == nullptr ? "-" : shorten(used->place(), kLongestPlace) + " " + pad_left(share(*used, i), 5));
    }
    for (auto& row : rows) {
      if (numbers_.resources.empty()) row.pop_back();
      if (numbers_.periods.size() == 1) row.erase(row.begin() + 1);
    }
    return rows;
  }

  void write_table(TextPage& page) const {
    TextRows rows = table();
    std::vector<std::size_t> widths = column_widths(rows);
    std::size_t others = 0;
    for (std::size_t c = 1; c < widths.size(); ++c) others += widths[c] + kColumnGap;
    widths[0] = std::min(widths[0], kPageWidth - std::min(others, kPageWidth));
    for (auto& row : rows) {
      const Ink ink = &row == rows.data() ? Ink::bold : Ink::plain;
      if (display_width(row[0]) > widths[0]) {
        page.line(shorten(row[0], kPageWidth), ink);
        row[0].clear();
      }
      page.begin("");
      page.add(row[0], ink);
      page.add(shorten(aligned_row(row, widths, [](std::size_t c) { return c == 0; }), kPageWidth)
                   .substr(row[0].size()));
      page.end();
    }
  }

  std::string heading(const Text& word, std::size_t position) const {
    const Period& period = numbers_.periods[position];
    if (period.kind == Phase::Kind::before)
      return in(word) + (numbers_.periods.size() == 1 ? "" : " " + in(kUseUntil, start(1))) + ":";
    const bool is_named = period.kind == Phase::Kind::during || period.spans > 1 || !period.faults.empty();
    return in(word) + " " + (is_named ? period.title.in(language_) : in(kUseFrom, start(position))) + ":";
  }

  std::string subject(const Saturation& one) const {
    const UsedResource& used = *one.resource;
    if (used.is_link) return used.place();
    const std::int32_t capacity = used.periods[one.period].capacity;
    const std::string setting = capacity > 0 ? in(kUseSetting, used.setting, capacity) : used.setting;
    return fmt::format("{} ({})", used.owner.in(language_),
                       used.setting.empty() ? used.says.in(language_) : setting);
  }

  std::string facts(const Saturation& one) const {
    const UsedResource& used = *one.resource;
    const Use& use = used.periods[one.period];
    std::vector<std::string> parts{in(kUseShare, share(used, one.period))};
    if (used.is_link && (numbers_.total.sent > 0 || !shows_links() || numbers_.busiest(one.period) != &used))
      parts.push_back(in(kUseRates, bits(use.offered, one.period), bits(use.carried, one.period)));
    if (use.longest_queue > 0)
      parts.push_back(in(used.is_link           ? kUsePackets
                         : used.setting.empty() ? kUseWaiting
                                                : kUseQueue,
                         count_text(use.longest_queue), used.says));
    if (use.refusals > 0)
      parts.push_back(
          in(used.is_link ? kUseDropped : kUseRefused, count_text(use.refusals), count_text(use.arrivals)));
    if (one.alike > 0) parts.push_back(in(kUseAlike, one.alike));
    return fmt::format("{}: {}", subject(one), fmt::join(parts, "; "));
  }

  void write_saturations(TextPage& page) const {
    constexpr std::size_t kMostSaturations = 5;
    const std::vector<Saturation> all = saturations(numbers_);
    for (std::size_t i = 0; i < std::min(all.size(), kMostSaturations); ++i) {
      if (i == 0 || all[i].period != all[i - 1].period)
        page.wrapped(heading(kUseSaturated, all[i].period), 2, Ink::yellow);
      page.wrapped("  " + facts(all[i]), 4);
    }
    if (all.size() > kMostSaturations)
      page.line("  " + in(kUseMore, all.size() - kMostSaturations), Ink::dim);
    if (!all.empty()) return;
    // The table names only the node, which may have several resources.
    for (const Saturation& one : highest_use(numbers_))
      if (!one.resource->is_link) page.wrapped(heading(kUseBusiest, one.period) + " " + facts(one), 2);
  }

  const Numbers& numbers_;
  Language language_;
};

}  // namespace

std::vector<BarRow> bar_rows(const Numbers& numbers, Language language, bool ascii) {
  if (numbers.columns.empty() || !numbers.has_work()) return {};
  if (numbers.total.sent == 0)
    return {{std::string(kBarsInUse.in(language)), bars_of(use_by_column(numbers), 1, ascii),
             numbers.curves.front().title.in(language)}};
  if (numbers.total.ok == 0) return {};
  std::vector<double> rates, times;
  Duration longest{0};
  for (const Requests& column : numbers.columns) {
    rates.push_back(column.sent == 0 ? -1 : per_second(column.ok, column.length));
    times.push_back(column.open() == column.sent ? -1 : static_cast<double>(column.p99.count()));
    if (column.p99 != kNoAnswer) longest = std::max(longest, column.p99);
  }
  const double most = *std::max_element(rates.begin(), rates.end());
  return {{std::string(kBarsOk.in(language)), bars_of(rates, most, ascii),
           netsplit::format(language, kBarsUpTo, number_text(most, 3, language))},
          {"p99", bars_of(times, static_cast<double>(longest.count()), ascii),
           longest == Duration{0} && std::ranges::contains(numbers.columns, kNoAnswer, &Requests::p99)
               ? duration_text(kNoAnswer, language)
               : netsplit::format(language, kBarsUpTo, duration_text(to_three_digits(longest)))}};
}

void write_numbers(TextPage& page, const Numbers& numbers, Language language) {
  if (numbers.has_work()) Block(numbers, language).write(page);
}

std::string saturation_summary(const Numbers& numbers, Language language) {
  return Block(numbers, language).summary();
}

std::string bit_rate_text(double bits_per_second, Language language) {
  constexpr std::array kPrefixes{"", "k", "M", "G", "T"};
  std::size_t prefix = 0;
  for (; bits_per_second >= 999.5 && prefix + 1 < kPrefixes.size(); ++prefix) bits_per_second /= 1000;
  return fmt::format("{} {}bit/s", number_text(bits_per_second, 3, language), kPrefixes[prefix]);
}

}  // namespace netsplit::numbers
