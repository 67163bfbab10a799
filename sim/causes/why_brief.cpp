// The short form of a chain of reasons, for one sentence of a report.

#include <set>

#include "sim/causes/why.hpp"

namespace netsplit {

std::vector<UserText> main_links(const WhyChain& chain) {
  const std::size_t n = chain.steps.size();
  if (n == 0) return {};
  if (!chain.verdict.empty()) return {chain.verdict};
  const bool last_is_double = !chain.steps.back().brief_cause.empty();
  // Whatever else is left out, who decided is not.
  std::size_t middle = 1;
  while (middle < n && !chain.steps[middle].is_decision) ++middle;
  if (middle == n) middle = n <= 3 ? 1 : last_is_double ? n : n - 2;
  std::vector<UserText> links;
  // A fault that acted, and whom it stopped, began at one time.
  std::set<std::string> told;
  const auto add = [&](const UserText& brief) {
    if (!brief.empty() && told.insert(brief.en).second) links.push_back(brief);
  };
  for (const std::size_t i : {std::size_t{0}, middle, n - 1}) {
    if (i >= n || (i == 0 && !told.empty())) continue;
    add(chain.steps[i].brief);
    add(chain.steps[i].brief_cause);
  }
  return links;
}

UserText brief_of(const WhyChain& chain, const Text& joint) {
  UserText text;
  for (const UserText& link : main_links(chain))
    text = text.empty() ? link
                        : UserText{text.en + std::string(joint.en) + link.en,
                                   text.es + std::string(joint.es) + link.es};
  return text;
}

}  // namespace netsplit
