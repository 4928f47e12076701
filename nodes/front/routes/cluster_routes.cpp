// Routes with which operators inspect the cluster.
#include "nodes/front/routes/built_in_routes.hpp"

#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/operations/cluster_resource.hpp"

namespace touchline::front {

namespace json_schema {

namespace {

json replica_schema() {
  return object_of({{"partition", number()},
                    {"role", text("The replica's role, such as leader or follower.")},
                    {"term", number()},
                    {"leader", number("The ID of the leader, or 0 if there is none.")},
                    {"first_index", number()},
                    {"last_index", number()},
                    {"commit_index", number()},
                    {"applied_index", number()},
                    {"log_bytes", number()},
                    {"installing", flag()},
                    {"voters", list_of(number())},
                    {"standbys", list_of(number())},
                    {"failure", text()}},
                   {"failure"});
}

json nodes_schema() {
  const auto troubles
    = list_of(object_of({{"kind", text("The kind of problem.")}, {"text", text()}}));
  const auto zone = text("The node's zone, if it names one.");
  auto warning = object_of({{"zone", text("The zone whose loss would stop partitions.")},
                            {"partitions", list_of(number("A partition number."))},
                            {"text", text("The risk, and what to do about it.")}});
  auto node = object_of({{"node", number()},
                         {"address", text()},
                         {"zone", zone},
                         {"state", text()},
                         {"roles", list_of(text())},
                         {"version", text()},
                         {"uptime_ms", number()},
                         {"load_permille", number()},
                         {"memory_bytes", number()},
                         {"disk_bytes", number()},
                         {"connected", list_of(number())},
                         {"unhealthy", text("Why the node is unhealthy.")},
                         {"troubles", troubles},
                         {"counters", map_of(number())},
                         {"replicas", list_of(replica_schema())}},
                        {"zone", "unhealthy", "counters"});
  return object_of(
    {{"nodes", list_of(std::move(node))},
     {"known", list_of(number())},
     {"not_reached",
      list_of(object_of({{"node", number()}, {"zone", zone}, {"troubles", troubles}}, {"zone"}))},
     {"leader_zone", text("The zone that leaders prefer, if there is one.")},
     {"zone_warnings", list_of(std::move(warning))}},
    {"not_reached", "leader_zone", "zone_warnings"});
}

json partitions_schema() {
  auto partition
    = object_of({{"partition", number()},
                 {"leader", or_null("integer", "The ID of the leader, or null if there is none.")},
                 {"lag", number("The replication lag, in log entries.")},
                 {"last_snapshot", number()},
                 {"silent", list_of(number("A node ID."))},
                 {"replicas", map_of(replica_schema())}});
  return object_of({{"partitions", list_of(std::move(partition))}});
}

json actors_schema() {
  auto actor = object_of({{"address", text()},
                          {"kind", text("The kind of entity.")},
                          {"node", number()},
                          {"partition", number()},
                          {"passive", flag()},
                          {"state", text()},
                          {"mailbox", number()},
                          {"handled", number()},
                          {"restarts", number()},
                          {"position", number("The position of the entity's last record.")},
                          {"idle_ms", number()}});
  return object_of(
    {{"actors", list_of(std::move(actor))},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")},
     {"unreached", list_of(number())},
     {"missing_partitions", list_of(number())}});
}

json supervisors_schema() {
  auto kind = object_of({{"kind", text("The kind of entity.")},
                         {"active", number("The number of entities in memory.")},
                         {"restarts", number()}});
  auto partition = object_of({{"partition", number()},
                              {"running", flag("Whether the partition is running.")},
                              {"restarts", number()},
                              {"entity_restarts", number()},
                              {"up_ms", number()},
                              {"kinds", list_of(std::move(kind))}});
  auto failure = object_of(
    {{"time_ms", number()}, {"partition", number()}, {"address", text()}, {"cause", text()}});
  auto node = object_of({{"node", number()},
                         {"failures", number()},
                         {"partitions", list_of(std::move(partition))},
                         {"last_failures", list_of(std::move(failure))}});
  return object_of({{"nodes", list_of(std::move(node))}, {"unreached", list_of(number())}});
}

json dead_letters_schema() {
  auto letter = object_of({{"id", text()},
                           {"to", text()},
                           {"message", text()},
                           {"from", text()},
                           {"command", text()},
                           {"flow", text("The ID of the flow.")},
                           {"deadline_ms", number()},
                           {"error", text()},
                           {"attempts", number()}});
  return object_of(
    {{"dead_letters", list_of(std::move(letter))},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")}});
}

json flows_schema() {
  json lost{{"message", text()}, {"to", text()}, {"dead_letter", text()}};
  auto open = lost;
  for (const auto* name : {"from", "id", "causation"})
    open[name] = text();
  open["deadline_ms"] = number();
  open["unanswered"] = {{"type", "boolean"},
                        {"description", "The command was handled, but its answer has not come."}};
  auto flow
    = object_of({{"id", text()},
                 {"flow", text("The name of the flow.")},
                 {"parts", list_of(text())},
                 {"message", text()},
                 {"state", text()},
                 {"began_ms", number()},
                 {"ended_ms", number()},
                 {"deadline_ms", number()},
                 {"handled", number()},
                 {"waits_for", list_of(object_of(std::move(open), {"dead_letter", "unanswered"}))},
                 {"lost", list_of(object_of(std::move(lost)))}});
  auto counts = object_of({{"completed", number()},
                           {"running", number()},
                           {"overdue", number()},
                           {"lost_a_step", number()}});
  return object_of(
    {{"counts", map_of(std::move(counts))},
     {"flows", list_of(std::move(flow))},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")}});
}

} // namespace

} // namespace json_schema

void add_cluster_routes(route_list& routes, gateway& services) {
  const auto inspect = on_worker(
    services.operator_worker,
    [&services, cluster = std::make_shared<cluster_resource>(services.access)](const exchange& x) {
      return cluster->get(x.request, *gatekeeper::token_of(x.request), services.time.now_ms());
    });
  auto add = [&routes, &inspect](const std::string& name, route_description description) {
    routes.add({"GET", "/v1/cluster/" + name, "cluster." + name, permission::operators, inspect,
                std::move(description)});
  };
  const route_parameter after{"after", "query", "The value of `next` from the previous page"};
  const route_parameter limit{"limit", "query", "The maximum number of items, from 1 to 1000",
                              "integer"};
  add("nodes", {.summary = "List the cluster's nodes, with the status that each reports",
                .response = {"ClusterNodes", json_schema::nodes_schema()}});
  add("partitions",
      {.summary = "List the partitions, with their leaders and each replica's progress",
       .response = {"ClusterPartitions", json_schema::partitions_schema()}});
  add("actors", {.summary = "List entities by address, one page at a time",
                 .parameters
                 = {{"pattern", "query", "Only addresses that match this pattern, such as KIND/*"},
                    {"active", "query", "Set to true to list only the entities that are in memory"},
                    after,
                    limit},
                 .response = {"ClusterActors", json_schema::actors_schema()}});
  add("supervisors", {.summary = "Get restart counts and recent failures",
                      .response = {"ClusterSupervisors", json_schema::supervisors_schema()}});
  add("dead-letters", {.summary = "List dead letters, one page at a time",
                       .parameters = {after, limit},
                       .response = {"ClusterDeadLetters", json_schema::dead_letters_schema()}});
  add("flows",
      {.summary = "Count flows by state and list them, newest first, one page at a time",
       .parameters
       = {{"state", "query",
           "One of running, completed, overdue or lost. By default, all states except completed."},
          after,
          limit},
       .response = {"ClusterFlows", json_schema::flows_schema()}});
}

} // namespace touchline::front
