// Reads the formats of messages, who translates and who protects them.

#include "sim/scenario/parts.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kKindOfTranslations{"a list of pairs of versions: [[1, 2], [2, 1]]",
                                   "una lista de pares de versiones: [[1, 2], [2, 1]]"};
constexpr Text kGatewaySameVersion{"{0} into {0} is not a translation",
                                   "de {0} a {0} no hay nada que traducir"};
constexpr Text kGatewayNothingToDo{"there is nothing to translate: no group has a \"format\"",
                                   "no hay nada que traducir: ningún grupo tiene \"format\""};
constexpr Text kKindOfVersions{"a list of versions: [1, 2]", "una lista de versiones: [1, 2]"};

std::optional<std::uint16_t> read_version(Reading& reading, const Spot& spot) {
  const auto version = reading.read_whole(spot, 1, kMostFormat);
  return version ? std::optional(static_cast<std::uint16_t>(*version)) : std::nullopt;
}

std::optional<std::pair<std::uint16_t, std::uint16_t>> read_translation(Reading& reading, const Spot& spot) {
  if (!spot->is_array() || spot->items().size() != 2)
    return reading.wrong_kind(spot, kKindOfTranslations), std::nullopt;
  const auto from = read_version(reading, Spot(spot, 0)), to = read_version(reading, Spot(spot, 1));
  if (!from || !to) return {};
  if (*from == *to) return reading.error(spot, say(kGatewaySameVersion, *from)), std::nullopt;
  return std::pair{*from, *to};
}

std::optional<Gateway> read_gateway(Reading& reading, const Spot& spot) {
  const ObjectReader object(reading, spot, keys_of("gateway"));
  if (!object) return {};
  Gateway gateway;
  const auto node = object.find("node"), translates = object.find("translates"), takes = object.find("takes");
  const auto known = node ? reading.read_node(*node) : std::nullopt;
  if (takes) gateway.takes = reading.read_law(*takes).value_or(gateway.takes);
  if (translates && (!(*translates)->is_array() || (*translates)->items().empty())) {
    reading.wrong_kind(*translates, kKindOfTranslations);
  } else if (translates) {
    for (std::size_t i = 0; i < (*translates)->items().size(); ++i)
      if (const auto pair = read_translation(reading, Spot(*translates, i)))
        gateway.translates.push_back(*pair);
  }
  const auto& groups = reading.scenario.groups;
  if (std::none_of(groups.begin(), groups.end(), [](const Group& g) { return g.format.has_value(); }))
    reading.error_at_key(spot, say(kGatewayNothingToDo));
  if (!known) return {};
  gateway.node = *known;
  return gateway;
}

}  // namespace

std::optional<Format> read_format(Reading& reading, const Spot& spot) {
  Format format;
  if (spot->is_number()) {
    const auto version = read_version(reading, spot);
    if (!version) return {};
    format.speaks = *version;
  } else {
    const ObjectReader object(reading, spot, keys_of("format"));
    if (!object) return {};
    const auto speaks = object.find("speaks"), reads = object.find("reads");
    if (speaks) format.speaks = read_version(reading, *speaks).value_or(1);
    format.reads = 0;
    if (reads && !(*reads)->is_array()) return reading.wrong_kind(*reads, kKindOfVersions), std::nullopt;
    for (std::size_t i = 0; reads && i < (*reads)->items().size(); ++i)
      format.reads |= std::uint64_t{1} << read_version(reading, Spot(*reads, i)).value_or(0);
    if (!speaks) return {};
  }
  // Whoever writes a version can read it; version 0 stands for what could not be read here.
  format.reads = (format.reads & (spot->is_number() ? 0 : ~std::uint64_t{1})) | std::uint64_t{1}
                                                                                    << format.speaks;
  return format;
}

void read_wire(Reading& reading, const ObjectReader& network) {
  NetworkSpec& spec = reading.scenario.network;
  if (const auto unknown = network.find("unknown-format")) {
    spec.unknown_format = static_cast<UnknownFormat>(
        reading.read_word(*unknown, words_of(KeyKind::unknown_format)).value_or(0));
  }
  if (const auto protection = network.find("protection")) {
    spec.protection =
        static_cast<Protection>(reading.read_word(*protection, words_of(KeyKind::protection)).value_or(0));
  }
  if (const auto gateway = network.find("gateway")) spec.gateway = read_gateway(reading, *gateway);
}

}  // namespace netsplit
