#include "sim/clusters/review/reviewed_system.hpp"

namespace netsplit::review {

void ReviewedSystem::check_fields(const advice::ClusterRequest&) const {}

advice::Cluster ReviewedSystem::fit_cluster(config::Settings&, advice::ClusterRequest& request) const {
  return advice::read_cluster(request);
}

std::vector<std::string> ReviewedSystem::shown_lines(const config::Parameters& to,
                                                     const config::Settings& from) const {
  return lines(to, from);
}

config::Procedure ReviewedSystem::procedure(const config::Parameters& to,
                                            const config::Settings& from) const {
  return config::procedure_from(config::changes_to(to, from), from);
}

std::optional<advice::Page::Fix> ReviewedSystem::fix_of_one_key(const config::Change&, const std::string&,
                                                                const config::Settings&, Language) const {
  return {};
}

std::string ReviewedSystem::unread_hint(const config::Product&, Language) const { return ""; }

void ReviewedSystem::amend(const Review&, advice::Page&) const {}

const ReviewedSystem& system_of(const config::Product& product) {
  if (product.is_database()) return reviewed_database();
  return product.is_erlang() ? reviewed_erlang() : reviewed_akka();
}

}  // namespace netsplit::review
