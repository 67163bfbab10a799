#include "sim/clusters/config/product.hpp"

#include <algorithm>
#include <charconv>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::config {
namespace {

constexpr Text kNoProduct{"{} is not a known product", "{} no es un producto conocido"};
constexpr Text kNoProductHint{
    "write pekko, akka, akka.net, otp or rabbitmq. A version may follow: akka-2.5, akka.net-1.4.51, otp-24",
    "escriba pekko, akka, akka.net, otp o rabbitmq. Puede añadir la versión: akka-2.5, akka.net-1.4.51, otp-24"};

/// By Family.
constexpr std::string_view kFamilies[] = {"pekko", "akka", "akka.net", "otp", "rabbitmq"};

}  // namespace

std::string_view Product::resolver_class() const {
  if (family == Family::akka_net) return "Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster";
  return family == Family::akka ? "akka.cluster.sbr.SplitBrainResolverProvider"
                                : "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider";
}

std::string Product::name() const {
  std::string text(kFamilies[static_cast<std::size_t>(family)]);
  for (std::size_t i = 0; i < version.size() && version[i] != kLatest; ++i)
    text += fmt::format("{}{}", i == 0 ? '-' : '.', version[i]);
  return text;
}

Product read_product(std::string_view text) {
  const std::size_t end = std::min(text.find_first_of("- "), text.size());
  const std::string name = lower_case(text.substr(0, end));
  const auto* const known = std::ranges::find(kFamilies, name == "erlang" ? "otp" : name);
  Product product;
  const char *at = std::to_address(text.begin()) + end, *last = std::to_address(text.end());
  for (int& part : product.version)
    if (last - at > 1) at = std::from_chars(at + 1, last, part).ptr;
  if (known == std::end(kFamilies) || at != last)
    throw BadInput("--product", say(kNoProduct, shown(text)), say(kNoProductHint));
  product.family = static_cast<Family>(known - std::begin(kFamilies));
  return product;
}

}  // namespace netsplit::config
