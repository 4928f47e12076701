// The gateways and views that the shell lists and completes.
#pragma once

#include "nodes/access/connect_access.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <string>
#include <vector>

namespace touchline::shell {

tl::expected<cluster::Reply, refusal> find_gateways(nodes::cluster_access& access);
std::vector<std::string> gateway_addresses(nodes::cluster_access& access);
std::vector<std::string> view_names();

} // namespace touchline::shell
