#include "nodes/shell/gateway_names.hpp"

#include "nodes/application/installed_application.hpp"
#include "touchline/view.hpp"

#include <set>

namespace touchline::shell {

tl::expected<cluster::Reply, refusal> find_gateways(nodes::cluster_access& access) {
  cluster::Request request;
  request.mutable_admin()->set_gateways(true);
  return access.ask(request);
}

std::vector<std::string> gateway_addresses(nodes::cluster_access& access) {
  std::vector<std::string> out;
  if (const auto found = find_gateways(access))
    for (const auto& x : found->admin().gateways().gateway())
      out.push_back(x.actor().address());
  return out;
}

std::vector<std::string> view_names() {
  std::set<std::string> names;
  for (const auto& source : nodes::installed_application().views)
    names.emplace(source->of.name);
  return {names.begin(), names.end()};
}

} // namespace touchline::shell
