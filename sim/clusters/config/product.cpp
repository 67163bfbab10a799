#include "sim/clusters/config/product.hpp"

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::config {
namespace {

constexpr Text kNoProduct{"{} is not a known product", "{} no es un producto conocido"};
constexpr Text kNoProductHint{
    "write pekko, akka, akka.net, otp, rabbitmq, patroni, repmgr, redis or valkey. A version may follow: akka-2.5, otp-24, patroni-3.0",
    "escriba pekko, akka, akka.net, otp, rabbitmq, patroni, repmgr, redis o valkey. Puede añadir la versión: akka-2.5, otp-24, patroni-3.0"};

constexpr std::string_view kValkey = "valkey";
/// By Family.
constexpr std::string_view kFamilies[] = {"pekko",    "akka",    "akka.net", "otp",
                                          "rabbitmq", "patroni", "repmgr",   "redis"};

}  // namespace

std::string_view Product::resolver_class() const {
  if (family == Family::akka_net) return "Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster";
  return family == Family::akka ? "akka.cluster.sbr.SplitBrainResolverProvider"
                                : "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider";
}

std::string Product::name() const {
  std::string text(is_valkey ? kValkey : kFamilies[static_cast<std::size_t>(family)]);
  for (std::size_t i = 0; i < version.size() && version[i] != kLatest; ++i)
    text += fmt::format("{}{}", i == 0 ? '-' : '.', version[i]);
  return text;
}

Product read_product(std::string_view text) {
  const std::size_t end = std::min(text.find_first_of("- "), text.size());
  std::string name = lower_case(text.substr(0, end));
  Product product{.is_valkey = name == kValkey};
  if (product.is_valkey) name = "redis";
  const auto* const known = std::ranges::find(kFamilies, name == "erlang" ? "otp" : name);
  std::string_view rest = std::string_view(text).substr(end);
  for (int& part : product.version) {
    if (rest.size() < 2) break;
    rest.remove_prefix(1);
    part = take_number<int>(rest).value_or(part);
  }
  if (known == std::end(kFamilies) || !rest.empty())
    throw BadInput("--product", say(kNoProduct, shown(text)), say(kNoProductHint));
  product.family = static_cast<Family>(known - std::begin(kFamilies));
  return product;
}

}  // namespace netsplit::config
