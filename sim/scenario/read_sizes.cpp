// Reads price lists, and the sizes that groups and steps choose from them.

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/scenario/parts.hpp"

namespace netsplit {
namespace {

constexpr Text kKindOfPriceList{"the name of a price list, or an object of sizes",
                                "el nombre de una lista de precios, o un objeto de tamaños"};
constexpr Text kUnknownPriceList{"there is no price list {}", "no existe la lista de precios {}"};
constexpr Text kEmptyPriceList{"the price list has no size", "la lista de precios no tiene ningún tamaño"};
constexpr Text kUnknownSize{"the price list has no size {}", "la lista de precios no tiene el tamaño {}"};
constexpr Text kUnknownSizeHint{
    "choose one of {0}, or write a price list with {1}: \"sizes\": {{{1}: {{\"cores\": 2, \"hour\": \"0.1USD\"}}}}",
    "elija uno de {0}, o escriba una lista de precios con {1}: \"sizes\": {{{1}: {{\"cores\": 2, \"hour\": \"0.1USD\"}}}}"};
constexpr Text kNoPriceList{"the size {} needs a price list", "el tamaño {} necesita una lista de precios"};
constexpr Text kNoPriceListHint{
    "add \"cost\": {{\"sizes\": \"aws-m7i\"}}, or \"cost\": {{\"sizes\": {{{0}: {{\"cores\": 2, \"hour\": \"0.1USD\"}}}}}}",
    "añada \"cost\": {{\"sizes\": \"aws-m7i\"}}, o \"cost\": {{\"sizes\": {{{0}: {{\"cores\": 2, \"hour\": \"0.1USD\"}}}}}}"};

constexpr std::int64_t kMostCores = 1'000'000;

/// On demand, Linux, us-east-1; a core is a vCPU. Source: skypilot-org/skypilot-catalog,
/// catalogs/v8/aws/vms.csv.
std::vector<NodeSize> aws_m7i() {
  constexpr std::int64_t kMicroUsdPerCore = 50'400;
  std::vector<NodeSize> sizes = {{"large", 2}, {"xlarge", 4}};
  for (const std::uint32_t times : {2U, 4U, 8U, 12U, 16U, 24U, 48U})
    sizes.push_back({fmt::format("{}xlarge", times), 4 * times});
  for (NodeSize& size : sizes) size.an_hour = Money{kMicroUsdPerCore * size.cores};
  return sizes;
}

NodeSize read_listed_size(Reading& reading, const Spot& spot) {
  NodeSize size{.name = std::string(spot.key())};
  const ObjectReader object(reading, spot, keys_of("size"));
  if (const auto cores = object.find("cores"))
    size.cores = static_cast<std::uint32_t>(reading.read_whole(*cores, 1, kMostCores).value_or(1));
  if (const auto hour = object.find("hour")) size.an_hour = read_hourly_price(reading, *hour);
  return size;
}

/// The first few names, for a message.
std::string some_size_names(const std::vector<NodeSize>& sizes) {
  constexpr std::size_t kMostNames = 10;
  std::string names;
  for (std::size_t i = 0; i < std::min(sizes.size(), kMostNames); ++i)
    names.append(i == 0 ? "" : ", ").append(shown(sizes[i].name));
  return sizes.size() > kMostNames ? names + " …" : names;
}

}  // namespace

std::vector<NodeSize> read_price_list(Reading& reading, const Spot& spot) {
  std::vector<NodeSize> sizes;
  if (spot->is_string()) {
    const std::string known[] = {"aws-m7i"};
    if (spot->text() != known[0]) reading.unknown(spot, kUnknownPriceList, spot->text(), known);
    return aws_m7i();
  }
  if (!spot->is_object()) return reading.wrong_kind(spot, kKindOfPriceList), sizes;
  if (spot->members().empty()) reading.error(spot, say(kEmptyPriceList));
  for (const JsonMember& member : spot->members())
    sizes.push_back(read_listed_size(reading, Spot(spot, member)));
  return sizes;
}

std::optional<std::size_t> read_size(Reading& reading, const Spot& spot) {
  const auto name = reading.read_text(spot);
  if (!name) return {};
  const auto& cost = reading.scenario.cost;
  if (!cost || cost->sizes.empty())
    return reading.error(spot, say(kNoPriceList, shown(*name)), say(kNoPriceListHint, shown(*name))),
           std::nullopt;
  for (std::size_t i = 0; i < cost->sizes.size(); ++i)
    if (cost->sizes[i].name == *name) return i;
  reading.error(spot, say(kUnknownSize, shown(*name)),
                say(kUnknownSizeHint, some_size_names(cost->sizes), shown(*name)));
  return {};
}

void read_group_sizes(Reading& reading, const Spot& nodes) {
  if (!nodes->is_object()) return;
  for (std::size_t g = 0; g < reading.scenario.groups.size(); ++g) {
    Group& group = reading.scenario.groups[g];
    const Spot spot(nodes, nodes->members()[g]);
    if (!spot->is_object()) continue;
    for (const JsonMember& member : spot->members()) {
      const Spot value(spot, member);
      const auto share = [&] { return reading.read_probability(value).value_or(Probability{0}); };
      if (member.key == "size") group.size = read_size(reading, value);
      else if (member.key == "serial") group.scalability.serial = share();
      else if (member.key == "crosstalk") group.scalability.crosstalk = share();
    }
  }
}

}  // namespace netsplit
