#include "sim/clusters/config/layout.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/comma_list.hpp"
#include "sim/base/parse_number.hpp"

namespace netsplit::config {

Host total_of(const Hosts& hosts) {
  Host total;
  for (const Host& host : hosts) total = {total.servers + host.servers, total.arbiters + host.arbiters};
  return total;
}

std::string hosts_text(const Hosts& hosts) {
  const bool has_arbiters = total_of(hosts).arbiters > 0;
  std::string text;
  for (const Host& host : hosts) {
    text += fmt::format("{}{}", text.empty() ? "" : ",", host.servers);
    if (has_arbiters) text += fmt::format("+{}", host.arbiters);
  }
  return text;
}

std::optional<Hosts> hosts_in(std::string_view text) {
  constexpr std::size_t kMostProcesses = 99;
  Hosts hosts;
  for (const std::string_view part : split_at_commas(text)) {
    const std::size_t plus = part.find('+');
    const auto servers = parse_number<std::size_t>(part.substr(0, plus)),
               arbiters =
                   parse_number<std::size_t>(plus == std::string_view::npos ? "0" : part.substr(plus + 1));
    if (!servers || !arbiters || std::max(*servers, *arbiters) > kMostProcesses || *servers + *arbiters == 0)
      return {};
    hosts.push_back({*servers, *arbiters});
  }
  return hosts;
}

}  // namespace netsplit::config
