#include "sim/report/cost_text.hpp"

#include <algorithm>
#include <iterator>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kFootTransportNone{"7 transport ✔", "7 transporte ✔"};
constexpr Text kFootTransport{"7 transport {0} {1}", "7 transporte {0} {1}"};
constexpr Text kFootTransportPriced{"7 transport {0} {1} for {2}", "7 transporte {0} {1} por {2}"};
constexpr Text kTrafficTitle{"Traffic", "Tráfico"};
constexpr Text kTrafficBytes{"bytes", "bytes"};
constexpr Text kTrafficCost{"cost", "coste"};
constexpr Text kTrafficNowhere{"(no zone)", "(sin zona)"};
constexpr Text kTrafficTotal{"nodes {0} · links {1} · traffic {2} · total {3}",
                             "nodos {0} · enlaces {1} · tráfico {2} · total {3}"};

constexpr std::size_t kMostRows = 12;

}  // namespace

std::string bytes_text(std::uint64_t bytes, Language language) {
  constexpr std::string_view kUnits[] = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
  std::size_t unit = 0;
  std::uint64_t size = 1;
  while (unit + 1 < std::size(kUnits) && bytes / size >= 1000) {
    size *= 1000;
    ++unit;
  }
  return number_text(static_cast<double>(bytes) / static_cast<double>(size), 3, language) + " " +
         std::string(kUnits[unit]);
}

std::string transport_meter(const RunReport& report, Language language) {
  if (report.bytes == 0) return format(language, kFootTransportNone);
  const std::string bytes = bytes_text(report.bytes, language);
  if (!report.bill) return format(language, kFootTransport, "✔", bytes);
  const Money paid = sum(report.bill->traffic, report.bill->links);
  return format(language, kFootTransportPriced, paid > Money{} ? "✘" : "✔", bytes,
                money_text(paid, language));
}

void write_traffic(TextPage& page, const RunReport& report, Language language, bool all) {
  const auto in = [&](const Text& sentence) { return std::string(sentence.in(language)); };
  if (report.traffic.empty() && !report.bill) return;
  page.line("");
  if (!report.traffic.empty()) {
    Table table;
    std::vector<std::string> header{in(kTrafficTitle), in(kTrafficBytes)};
    if (report.bill) header.push_back(in(kTrafficCost));
    header.emplace_back();
    table.add(header, Ink::plain);
    const std::size_t shown = all ? report.traffic.size() : std::min(kMostRows, report.traffic.size());
    const auto zone = [&](const std::string& name) { return name.empty() ? in(kTrafficNowhere) : name; };
    for (std::size_t i = 0; i < shown; ++i) {
      const RunReport::Traffic& row = report.traffic[i];
      std::vector<std::string> cells{"  " + zone(row.from) + " > " + zone(row.to),
                                     bytes_text(static_cast<std::uint64_t>(row.bytes.count), language)};
      if (report.bill) cells.push_back(money_text(row.cost, language));
      cells.emplace_back();
      table.add(cells, Ink::plain);
    }
    table.write(page);
    if (shown < report.traffic.size())
      page.line("   " + format(language, sentence::happened_more, report.traffic.size() - shown), Ink::dim);
  }
  if (!report.bill) return;
  const Bill& bill = *report.bill;
  page.line("  " + format(language, kTrafficTotal, money_text(bill.nodes, language),
                          money_text(bill.links, language), money_text(bill.traffic, language),
                          money_text(bill.total(), language)));
}

std::vector<RunReport::Traffic> make_traffic(const Simulation& simulation) {
  std::vector<RunReport::Traffic> rows;
  const Zones* zones = simulation.network().zones();
  if (zones == nullptr) return rows;
  const auto& cost = simulation.blueprint().scenario.cost;
  const auto name = [&](std::size_t zone) {
    return zone < zones->count() ? zones->name(zone) : std::string();
  };
  for (std::size_t from = 0; from <= zones->count(); ++from)
    for (std::size_t to = 0; to <= zones->count(); ++to) {
      const Bytes bytes{simulation.network().bytes_between(from, to)};
      if (bytes.count == 0) continue;
      const bool priced = cost && from < zones->count() && to < zones->count();
      const Money money = priced ? price_of(bytes, price_between(*cost, name(from), name(to))) : Money{};
      rows.push_back({name(from), name(to), bytes, money});
    }
  std::stable_sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.bytes > b.bytes; });
  return rows;
}

}  // namespace netsplit
