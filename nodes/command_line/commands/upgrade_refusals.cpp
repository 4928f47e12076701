#include "nodes/command_line/commands/upgrade_refusals.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/membership/schema.hpp"

#include <fmt/format.h>

#include <utility>

namespace touchline::nodes {

upgrade_refusals find_upgrade_refusals(const cluster::ClusterMap& map, uint64_t open_workflows) {
  upgrade_refusals out;
  if (map.revision() > current_revision())
    out.faults.push_back(fmt::format(
      "The data use revision {}, but this program ends at revision {}. Use a newer version, and "
      "keep every call of .revision() that was released.",
      map.revision(), current_revision()));
  if (map.runtime_revision() > current_runtime_revision)
    out.faults.emplace_back("The data need a newer Touchline release than this program was built "
                            "with. Use a newer version.");
  if (!out.faults.empty())
    return out;
  for (const auto& node : map.node())
    if (!map.cluster().empty() && revision_of_version(node.version()) < map.revision())
      out.faults.push_back(fmt::format(
        "Node {} would be rejected, because it runs version {} and this program declares that "
        "revision {} began with {}. Declare the version that was released.",
        node.id(), node.version(), map.revision(), version_of_revision(map.revision())));
  const auto in_use = cluster::revisions_in_use(map);
  if (open_workflows > 0 && !has_runtime_0_4(in_use))
    out.faults.emplace_back("The open workflows would stop, because the upgrade to Touchline 0.4 "
                            "is not complete. Complete it with the current program first.");
  auto parts = cluster::parts_refused_at(in_use, map.schema());
  for (const auto& part : parts.existing)
    out.faults.push_back(fmt::format(
      "This program would refuse {}, which works now. Give `since` only to additions.", part));
  out.additions = std::move(parts.added);
  return out;
}

} // namespace touchline::nodes
