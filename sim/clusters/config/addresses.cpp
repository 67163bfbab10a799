#include "sim/clusters/config/addresses.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <set>
#include <span>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"

namespace netsplit::config {
namespace {

enum class AddressKind : std::uint8_t { name, ipv4, ipv6 };

struct NumericAddress {
  AddressKind kind = AddressKind::name;
  /// The highest byte first. A name has only zeros.
  std::array<unsigned char, 16> bytes{};

  std::size_t bits() const { return kind == AddressKind::ipv4 ? 32 : 128; }
  bool bit(std::size_t at) const { return ((unsigned{bytes.at(at / 8)} >> (7 - at % 8)) & 1U) != 0; }
  friend bool operator==(const NumericAddress&, const NumericAddress&) = default;
};

NumericAddress numeric(std::string_view host) {
  const std::string text(host);
  if (NumericAddress four{AddressKind::ipv4}; inet_pton(AF_INET, text.c_str(), four.bytes.data()) == 1)
    return four;
  if (NumericAddress six{AddressKind::ipv6}; inet_pton(AF_INET6, text.c_str(), six.bytes.data()) == 1)
    return six;
  return {};
}

class HostGrouper {
 public:
  void add(std::span<const Address> addresses, std::size_t Host::* count) {
    constexpr std::size_t kMostAddresses = 100;
    std::set<std::pair<std::size_t, std::string>> seen;
    for (const Address& address : addresses.first(std::min(addresses.size(), kMostAddresses))) {
      if (!shows_host(address.host)) {
        has_hidden_host_ = true;
        continue;
      }
      const std::size_t position = position_of(address.host);
      if (!seen.emplace(position, address.port).second) continue;
      kinds_.insert(numeric(address.host).kind);
      const bool is_second = ++(layout_.hosts[position].*count) == 2;
      if (is_second || layout_.origin.file.empty()) layout_.origin = address.origin;
    }
  }

  Layout layout() {
    const Host total = total_of(layout_.hosts);
    layout_.is_comparable =
        kinds_.size() == 1 && !has_hidden_host_ && total.servers > 0 && total.arbiters > 0;
    return layout_;
  }

 private:
  std::size_t position_of(const std::string& host) {
    for (std::size_t h = 0; h < names_.size(); ++h)
      if (is_same_host(names_[h], host)) return h;
    names_.push_back(host);
    layout_.hosts.emplace_back();
    return names_.size() - 1;
  }

  Layout layout_;
  /// By Layout::hosts.
  std::vector<std::string> names_;
  std::set<AddressKind> kinds_;
  bool has_hidden_host_ = false;
};

}  // namespace

Address address_in(std::string_view text, const Origin& origin) {
  constexpr std::string_view kAfterScheme = "://";
  if (const std::size_t at = text.find(kAfterScheme); at != std::string_view::npos)
    text.remove_prefix(at + kAfterScheme.size());
  text.remove_prefix(text.rfind('@') + 1);
  text = text.substr(0, text.find('/'));
  const std::size_t colon = text.rfind(':');
  const bool has_port =
      colon != std::string_view::npos && (text.find(':') == colon || text.substr(0, colon).ends_with(']'));
  std::string host = lower_case(has_port ? text.substr(0, colon) : text);
  std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
  return {host, std::string(has_port ? text.substr(colon + 1) : ""), origin};
}

bool is_loopback(std::string_view host) {
  return host.starts_with("127.") || host.starts_with("localhost") || numeric(host) == numeric("::1");
}

bool shows_host(std::string_view host) {
  const NumericAddress address = numeric(host);
  if (is_loopback(host) || host.empty() || host.starts_with("__")) return false;
  if (address.kind != AddressKind::name) return address.bytes != NumericAddress{}.bytes;
  return std::ranges::all_of(
      host, [](char c) { return is_letter(c) || is_digit(c) || c == '.' || c == '-' || c == '_'; });
}

bool is_same_host(std::string_view one, std::string_view other) {
  const NumericAddress first = numeric(one), second = numeric(other);
  if (first.kind != AddressKind::name || second.kind != AddressKind::name) return first == second;
  if (one.size() > other.size()) std::swap(one, other);
  return other.starts_with(one) && (other.size() == one.size() || other[one.size()] == '.');
}

bool has_host(std::string_view network, std::string_view host) {
  const std::size_t slash = network.find('/');
  if (slash == std::string_view::npos) return is_same_host(network, host);
  const NumericAddress base = numeric(network.substr(0, slash)), address = numeric(host);
  const auto length = parse_number<std::size_t>(network.substr(slash + 1));
  if (base.kind == AddressKind::name || base.kind != address.kind || !length || *length > base.bits())
    return false;
  for (std::size_t at = 0; at < *length; ++at)
    if (base.bit(at) != address.bit(at)) return false;
  return true;
}

Layout layout_of(const std::vector<Address>& servers, const std::vector<Address>& arbiters) {
  HostGrouper grouper;
  grouper.add(servers, &Host::servers);
  grouper.add(arbiters, &Host::arbiters);
  return grouper.layout();
}

}  // namespace netsplit::config
