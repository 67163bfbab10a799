// Reads prices: bytes between zones, nodes and links by the hour, and processor time for messages.

#include "sim/base/ascii.hpp"
#include "sim/scenario/parts.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kKindOfPrices{"prices: {\"east - west\": \"0.02USD/GB\"}",
                             "precios: {\"east - west\": \"0.02USD/GB\"}"};
constexpr Text kKindOfZonePair{"two zones: \"east - west\" or \"east -> west\"",
                               "dos zonas: \"east - west\" o \"east -> west\""};
constexpr Text kCostUnknownZone{"no group is in the zone {}", "ningún grupo está en la zona {}"};
constexpr Text kCpuByteTooSlow{"a byte can take at most {}", "un byte puede tardar como mucho {}"};
constexpr Text kCpuCostsNothing{"\"per-message\" and \"per-byte\" are both 0",
                                "\"per-message\" y \"per-byte\" son los dos 0"};
constexpr Text kCostSaysNothing{"no price is given", "no se da ningún precio"};
constexpr Text kCostWithoutZones{
    "the price of bytes depends on zones, but no group has a \"zone\"",
    "el precio de los bytes depende de las zonas, pero ningún grupo tiene \"zone\""};
constexpr Text kCostInEuros{"netsplit counts prices in USD only", "netsplit solo cuenta precios en USD"};
constexpr Text kCostInEurosHint{"write a price such as \"0.10USD\"", "escriba un precio como \"0.10USD\""};
constexpr Text kCostTooDear{"an hour can cost at most {}", "una hora puede costar como mucho {}"};

/// Sums of such prices over all nodes of a run still fit.
constexpr Money kDearestHour{1'000'000'000'000};

BytePrice read_price(Reading& reading, const Spot& spot) {
  return BytePrice{reading.read_quantity(spot, Unit::byte_price, false).value_or(0)};
}

/// "east - west", "east -> west". A hyphen of a name has no spaces around it.
std::optional<CostSpec::Traffic> read_zone_pair(std::string_view text) {
  CostSpec::Traffic pair;
  std::size_t at = text.find("->"), length = 2;
  pair.both_ways = at == std::string_view::npos;
  if (pair.both_ways) {
    at = text.find(" - ");
    length = 3;
  }
  if (at == std::string_view::npos) return {};
  pair.from = trimmed(text.substr(0, at));
  pair.to = trimmed(text.substr(at + length));
  if (pair.from.empty() || pair.to.empty()) return {};
  return pair;
}

/// Each once, in the order of the groups.
std::vector<std::string> zones_of(const Scenario& scenario) {
  std::vector<std::string> zones;
  for (const Group& group : scenario.groups)
    if (!group.zone.empty() && std::find(zones.begin(), zones.end(), group.zone) == zones.end())
      zones.push_back(group.zone);
  return zones;
}

void read_traffic(Reading& reading, const Spot& spot, CostSpec& cost) {
  if (spot->is_string()) {
    cost.between = read_price(reading, spot);
    return;
  }
  if (!spot->is_object()) return reading.wrong_kind(spot, kKindOfPrices);
  std::vector<std::string> known = zones_of(reading.scenario);
  // A variant may move the groups out of a zone that has its latencies.
  if (const auto& zones = reading.scenario.network.zones)
    known.insert(known.end(), zones->names.begin(), zones->names.end());
  for (const JsonMember& member : spot->members()) {
    const Spot entry(spot, member);
    const BytePrice price = read_price(reading, entry);
    auto pair = read_zone_pair(entry.key());
    if (!pair) {
      reading.error_at_key(entry,
                           say(Text{"{0}: {1}", "{0}: {1}"}, shown(entry.key()), say(kKindOfZonePair)));
      continue;
    }
    for (const std::string& zone : {pair->from, pair->to})
      if (reading.names_known && std::find(known.begin(), known.end(), zone) == known.end())
        reading.unknown(entry, kCostUnknownZone, zone, known, true);
    pair->price = price;
    cost.traffic.push_back(std::move(*pair));
  }
}

}  // namespace

void read_cpu(Reading& reading, const Spot& spot, Group& group) {
  const ObjectReader object(reading, spot, keys_of("cpu"));
  if (!object) return;
  // A message of the longest kind still takes a time that can be told.
  constexpr Duration kSlowestByte = std::chrono::milliseconds{100};
  const std::size_t errors = reading.errors();
  CpuSpec cpu;
  const auto each = object.find("per-message"), byte = object.find("per-byte");
  if (each) cpu.per_message = reading.read_time(*each).value_or(Duration{0});
  if (byte) cpu.per_byte = reading.read_time(*byte).value_or(Duration{0});
  if (cpu.per_byte > kSlowestByte)
    reading.error(*byte, say(kCpuByteTooSlow, to_text(to_quantity(kSlowestByte))));
  if (reading.errors() != errors) return;
  if (cpu.per_message + cpu.per_byte == Duration{0}) return reading.error(spot, say(kCpuCostsNothing));
  group.cpu = cpu;
}

Money read_hourly_price(Reading& reading, const Spot& spot) {
  if (spot->is_string() && spot->text().find("€") != std::string::npos)
    return reading.error(spot, say(kCostInEuros), say(kCostInEurosHint)), Money{};
  const Money money{reading.read_quantity(spot, Unit::money, false).value_or(0)};
  if (money <= kDearestHour) return money;
  reading.error(spot, say(kCostTooDear, to_text(to_quantity(kDearestHour))));
  return {};
}

void read_cost(Reading& reading, const Spot& spot) {
  const ObjectReader object(reading, spot, keys_of("cost"));
  if (!object) return;
  if (spot->members().empty()) return reading.error(spot, say(kCostSaysNothing));
  CostSpec cost;
  const auto traffic = object.find("traffic"), within = object.find("within");
  if ((traffic || within) && reading.names_known && zones_of(reading.scenario).empty())
    reading.error(traffic ? *traffic : *within, say(kCostWithoutZones));
  if (traffic) read_traffic(reading, *traffic, cost);
  if (within) cost.within = read_price(reading, *within);
  if (const auto price = object.find("node-hour")) cost.node_hour = read_hourly_price(reading, *price);
  if (const auto price = object.find("link-hour")) cost.link_hour = read_hourly_price(reading, *price);
  if (const auto sizes = object.find("sizes")) cost.sizes = read_price_list(reading, *sizes);
  reading.scenario.cost = std::move(cost);
}

}  // namespace netsplit
