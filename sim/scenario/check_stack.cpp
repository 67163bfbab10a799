// Whether the protocols of a stack fit together.

#include "sim/scenario/parts.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <tuple>

namespace netsplit {
namespace {

constexpr Text kStackProviderAbove{"{0} needs the service {1} below it, but {2} is above it",
                                   "{0} necesita debajo el servicio {1}, pero {2} está encima"};
constexpr Text kStackProviderAboveHint{"a stack is listed from the bottom up: put {0} before {1}",
                                       "una pila se escribe de abajo arriba: ponga {0} antes que {1}"};
constexpr Text kStackNoProvider{"{0} needs the service {1} below it, but no protocol there provides it",
                                "{0} necesita debajo el servicio {1}, pero ningún protocolo lo ofrece ahí"};
constexpr Text kStackNobodyProvides{"no protocol provides {}", "ningún protocolo ofrece {}"};
constexpr Text kWholeStack{"a complete stack is [{}]", "una pila completa es [{}]"};
constexpr Text kStackProviders{"{0}. Each of these provides the service: {1}",
                               "{0}. Cualquiera de estos ofrece el servicio: {1}"};
constexpr Text kStackNameTwice{"{} is in this stack twice", "{} está dos veces en esta pila"};
constexpr Text kStackNameTwiceHint{"give one of them another name: {{\"{0}\": {{\"as\": \"{1}-2\"}}}}",
                                   "dele otro nombre a uno: {{\"{0}\": {{\"as\": \"{1}-2\"}}}}"};
constexpr Text kStackPortTwice{"{0} and {1} both use the port {2}", "{0} y {1} usan los dos el puerto {2}"};
constexpr Text kStackPortTwiceHint{"only one protocol of a stack can receive the messages for a port",
                                   "solo un protocolo de la pila puede recibir los mensajes de un puerto"};

bool provides(const ProtocolInfo& protocol, std::string_view service) {
  return std::any_of(protocol.provides.begin(), protocol.provides.end(),
                     [&](const ServiceInfo& s) { return s.name == service; });
}

using Stack = std::vector<const ProtocolInfo*>;

/// Returns a provider that the file has, or else the user's usual one, or the one with the service's name, or
/// the first.
const ProtocolInfo* provider_for(const ProtocolInfo& user, std::string_view service, const Stack& written,
                                 const Registry& registry) {
  Stack providers;
  for (const auto& other : registry.all())
    if (other.get() != &user && provides(*other, service)) providers.push_back(other.get());
  if (providers.empty()) return nullptr;
  std::ranges::stable_sort(providers, {}, [&](const ProtocolInfo* other) {
    return std::tuple(std::ranges::count(written, other) == 0, other->name != user.usual_provider,
                      other->name != service, other->required_uses);
  });
  return providers.front();
}

/// Returns the group's protocols in a valid order, with all that they need below them.
std::string whole_stack(const Group& group, const Registry& registry) {
  Stack written, begun, placed;
  for (const StackEntry& entry : group.stack) written.push_back(entry.protocol.get());
  std::vector<std::string> names;
  const auto place = [&](const auto& self, const ProtocolInfo* protocol) -> void {
    if (protocol == nullptr || std::ranges::count(begun, protocol) > 0) return;
    begun.push_back(protocol);
    for (std::size_t use = 0; use < protocol->required_uses; ++use) {
      const std::string& service = protocol->uses[use].name;
      if (std::ranges::none_of(placed, [&](const ProtocolInfo* below) { return provides(*below, service); }))
        self(self, provider_for(*protocol, service, written, registry));
    }
    placed.push_back(protocol);
    names.push_back(shown(protocol->name));
  };
  for (const ProtocolInfo* protocol : written) place(place, protocol);
  return fmt::format("{}", fmt::join(names, ", "));
}

void report_no_provider(Reading& reading, const Spot& entry, const StackEntry& layer,
                        const std::string& service, const Group& group, std::size_t height) {
  for (std::size_t above = height; above < group.stack.size(); ++above) {
    const StackEntry& other = group.stack[above];
    if (above == height || !provides(*other.protocol, service)) continue;
    return reading.error(entry, say(kStackProviderAbove, layer.name, service, other.name),
                         say(kStackProviderAboveHint, other.name, layer.name));
  }
  std::vector<std::string> candidates;
  for (const auto& protocol : reading.registry.all()) {
    if (protocol != layer.protocol && provides(*protocol, service))
      candidates.push_back(shown(protocol->name));
  }
  UserText hint = candidates.empty() ? say(kStackNobodyProvides, service)
                                     : say(kWholeStack, whole_stack(group, reading.registry));
  if (candidates.size() > 1)
    hint = say(kStackProviders, hint, fmt::format("{}", fmt::join(candidates, ", ")));
  reading.error(entry, say(kStackNoProvider, layer.name, service), hint);
}

void check_services(Reading& reading, const Spot& stack, const Group& group) {
  for (std::size_t height = 0; height < group.stack.size(); ++height) {
    const StackEntry& layer = group.stack[height];
    const auto below = group.stack.begin() + static_cast<std::ptrdiff_t>(height);
    for (std::size_t use = 0; use < layer.protocol->required_uses; ++use) {
      const std::string& service = layer.protocol->uses[use].name;
      const bool there = std::any_of(group.stack.begin(), below,
                                     [&](const StackEntry& e) { return provides(*e.protocol, service); });
      if (there) continue;
      const Spot entry(stack, height);
      report_no_provider(reading, entry, layer, service, group, height);
    }
  }
}

void check_names(Reading& reading, const Spot& stack, const Group& group) {
  for (std::size_t height = 0; height < group.stack.size(); ++height) {
    const StackEntry& layer = group.stack[height];
    const bool twice =
        std::any_of(group.stack.begin(), group.stack.begin() + static_cast<std::ptrdiff_t>(height),
                    [&](const StackEntry& e) { return e.name == layer.name; });
    if (!twice) continue;
    const Spot entry(stack, height);
    reading.error(entry, say(kStackNameTwice, shown(layer.name)),
                  say(kStackNameTwiceHint, layer.protocol->name, layer.name));
  }
}

void check_ports(Reading& reading, const Spot& stack, const Group& group) {
  struct Served {
    const PortInfo* port;
    std::string layer;
  };
  std::vector<Served> served;
  for (std::size_t height = 0; height < group.stack.size(); ++height) {
    const StackEntry& layer = group.stack[height];
    for (const PortInfo& port : layer.protocol->serves) {
      const auto other = std::find_if(served.begin(), served.end(),
                                      [&](const Served& s) { return s.port->name == port.name; });
      if (other == served.end()) {
        served.push_back({&port, layer.name});
        continue;
      }
      if (other->layer == layer.name) continue;  // the name is the nearer fault
      if (other->port->gives_way != port.gives_way) {
        if (port.gives_way) continue;
        *other = {&port, layer.name};
        continue;
      }
      const Spot entry(stack, height);
      reading.error(entry, say(kStackPortTwice, layer.name, other->layer, port.name),
                    say(kStackPortTwiceHint));
    }
  }
}

}  // namespace

void check_stack(Reading& reading, const Spot& stack, const Group& group) {
  check_names(reading, stack, group);
  check_services(reading, stack, group);
  check_ports(reading, stack, group);
}

}  // namespace netsplit
