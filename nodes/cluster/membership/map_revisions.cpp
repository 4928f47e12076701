#include "nodes/cluster/membership/map_revisions.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/cluster/membership/schema.hpp"
#include "nodes/telemetry/program_version.hpp"

#include <algorithm>

namespace touchline::cluster {

namespace {

/// The revision that the map's fields `messages` and `upgraded` stand for: the application's first
/// with runtime revision 2, which introduced them.
uint32_t revision_of_legacy_fields() {
  return first_revision_with({first_revision, 2});
}

/// The last revision that a standalone directory gets without `upgrade finish`.
uint32_t last_automatic_revision(const ClusterMap& map) {
  const auto first_of_library = first_revision_with({first_revision, touchline_0_3});
  if (map.node().empty() || map.node(0).runtime_revision() != 0)
    return first_of_library;
  // A release before 0.5.0 ran here last. It waited only for revisions that name `touchline_0_4`.
  const auto first_awaited = first_revision_with({first_revision, touchline_0_4});
  return std::max(first_of_library,
                  std::min(revision_of_version(map.node(0).version()), first_awaited - 1));
}

} // namespace

void describe_program(Node& node) {
  node.set_version(nodes::program_version());
  node.set_messages(catalogue_data::messages().back().number);
  node.set_runtime_revision(current_runtime_revision);
}

uint32_t runtime_revision_of(const News& gossip) {
  // Release 0.4.0 names no runtime revision, but it is the first that sends a trusted time.
  return std::max(gossip.runtime_revision(),
                  gossip.trusted_ms() != 0 ? touchline_0_4 : first_revision);
}

void use_revisions_of(ClusterMap& map, const Node& node) {
  map.set_revision(std::max(map.revision(), revision_of_version(node.version())));
  map.set_runtime_revision(std::max(map.runtime_revision(), node.runtime_revision()));
  map.set_messages(node.messages());
}

uint32_t required_revision(const ClusterMap& map) {
  return std::max(map.revision(), map.upgraded() ? revision_of_legacy_fields() : first_revision);
}

uint32_t finished_revision(const ClusterMap& map) {
  auto revision
    = std::max(map.revision(), map.messages() > 0 ? revision_of_legacy_fields() : first_revision);
  for (const auto& node : map.node())
    revision = std::min(revision, revision_of_version(node.version()));
  return revision;
}

uint32_t standalone_revision(const ClusterMap& map) {
  return std::min(
    std::max({finished_revision(map), map.standalone_revision(), last_automatic_revision(map)}),
    current_revision());
}

revision_pair revisions_in_use(const ClusterMap& map) {
  auto out
    = declared_revisions(map.cluster().empty() ? standalone_revision(map) : finished_revision(map));
  out.runtime = std::max(out.runtime, map.runtime_revision());
  if (!has_runtime_0_4(out))
    out.runtime = std::max(out.runtime, runtime_revision_of_schema(map.schema()));
  return out;
}

bool has_archive(uint32_t revision) {
  return declared_revisions(revision).runtime >= touchline_0_3;
}

std::optional<std::string> features_awaiting_upgrade(revision_pair in_use) {
  if (in_use.application < current_revision())
    return "features of version " + version_of_revision(in_use.application + 1);
  if (in_use.runtime < current_runtime_revision)
    return "features of the new Touchline release";
  return std::nullopt;
}

} // namespace touchline::cluster
