// Routes with which operators inspect the cluster.
#include "nodes/front/routes/built_in_routes.hpp"

#include "nodes/front/operations/cluster_resource.hpp"
#include "text/json_schema.hpp"

namespace touchline::front {

namespace json_schema {

using namespace touchline::json_schema;

namespace {

json next_page_schema() {
  return or_null("string", "Pass this as `after` to get the next page. Null on the last page.");
}

json with_description(const char* description, json schema) {
  schema["description"] = description;
  return schema;
}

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
  const auto catching_up = flag("True if the node is connected but lacks committed entries.");
  auto warning = object_of({{"zone", text("The zone whose loss would stop partitions.")},
                            {"partitions", list_of(number("A partition number."))},
                            {"text", text("The risk, and what to do about it.")}});
  auto node = object_of({{"node", number()},
                         {"address", text()},
                         {"zone", zone},
                         {"state", text()},
                         {"catching_up", catching_up},
                         {"roles", list_of(text())},
                         {"version", text()},
                         {"uptime_ms", number()},
                         {"load_permille", number()},
                         {"memory_bytes", number()},
                         {"disk_bytes", number()},
                         {"connected", list_of(number())},
                         {"relayed", list_of(number())},
                         {"unhealthy", text("Why the node is unhealthy.")},
                         {"troubles", troubles},
                         {"counters", map_of(number())},
                         {"replicas", list_of(replica_schema())}},
                        {"zone", "catching_up", "unhealthy", "counters"});
  return object_of(
    {{"nodes", list_of(std::move(node))},
     {"known", list_of(number())},
     {"not_reached",
      list_of(object_of(
        {{"node", number()}, {"zone", zone}, {"catching_up", catching_up}, {"troubles", troubles}},
        {"zone", "catching_up"}))},
     {"leader_zone", text("The zone that leaders prefer, if there is one.")},
     {"zone_warnings", list_of(std::move(warning))}},
    {"not_reached", "leader_zone", "zone_warnings"});
}

json object_or_null(const char* description, json object) {
  object["type"] = json::array({"object", "null"});
  return with_description(description, std::move(object));
}

json pin_schema() {
  auto pin = object_of({{"node", number("The node that an operator has chosen as the leader.")},
                        {"state", text("Either held, or a word for why it is yielding.")},
                        {"yielding", flag("True while that node cannot lead.")},
                        {"reason", or_null("string", "Why it is yielding, or null.")}});
  return object_or_null("The partition's pin, or null if it has none.", std::move(pin));
}

json load_move_schema() {
  auto move = object_of(
    {{"time_ms", number("When it was decided, in milliseconds since 1970.")},
     {"moved", text("Either leader or replica.")},
     {"from", number("The ID of the node that was too busy.")},
     {"to", number("The ID of the node that took the work.")},
     {"replaced", or_null("integer", "The node that gave up its replica, or null if none did.")},
     {"from_load", number("The busy node's load, or its records a second if a replica moved.")},
     {"to_load", number("The same for the node that took the work.")},
     {"partition_load", number("The partition's part of from_load.")},
     {"reason", text("Why it moved.")}});
  return object_or_null("The move by load that placed the partition, or null if none did.",
                        std::move(move));
}

json partitions_schema() {
  auto partition
    = object_of({{"partition", number()},
                 {"leader", or_null("integer", "The ID of the leader, or null if there is none.")},
                 {"pin", pin_schema()},
                 {"load_move", load_move_schema()},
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
  return object_of({{"actors", list_of(std::move(actor))},
                    {"next", next_page_schema()},
                    {"unreached", list_of(number())},
                    {"missing_partitions", list_of(number())}});
}

json top_schema() {
  const auto rate = [](const char* description) {
    return json{{"type", "number"}, {"description", description}};
  };
  json figures{
    {"actors", number("The number of actors in memory.")},
    {"messages_per_second", rate("Messages handled, over about the last second.")},
    {"handler_ms_per_second", rate("Milliseconds spent in handlers, per second.")},
    {"mailbox", number("The number of waiting messages.")},
    {"state_bytes", or_null("integer", "The size of the state, or null until it is measured.")},
    {"restarts", number()},
    {"nodes", with_description("The nodes that run the actors.", list_of(number()))},
    {"partitions", with_description("The actors' partitions.", list_of(number()))}};
  auto total = with_description("The sums of all matching actors.", object_of(figures));
  figures["name"] = text("An address, or the name or number of a group.");
  return object_of(
    {{"sort", text("The column that the rows are sorted by.")},
     {"group", text("What a row stands for.")},
     {"rows", with_description("The first rows.", list_of(object_of(std::move(figures))))},
     {"total", std::move(total)},
     {"matching_rows", number("The number of rows without the limit.")},
     {"is_approximate", flag("True if there are so many groups that small sums may be too low.")},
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
    {{"time_ms", number()},
     {"partition", number()},
     {"address", text()},
     {"cause", text()},
     {"has_restarted", flag("Whether the entity has been restarted.")},
     {"snapshot_position", number("The last record in the snapshot that it used, or 0 for none.")},
     {"replayed_records", number("The number of later records that it replayed.")}});
  auto demo = object_of({{"gateway_node", number("The node that answered this request.")}});
  auto node = object_of({{"node", number()},
                         {"failures", number()},
                         {"partitions", list_of(std::move(partition))},
                         {"last_failures", list_of(std::move(failure))}});
  return object_of(
    {{"nodes", list_of(std::move(node))},
     {"unreached", list_of(number())},
     {"demo", with_description("Present only in the demo cluster.", std::move(demo))}},
    {"demo"});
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
  return object_of({{"dead_letters", list_of(std::move(letter))}, {"next", next_page_schema()}});
}

json flows_schema() {
  json lost{{"message", text()}, {"to", text()}, {"dead_letter", text()}};
  auto open = lost;
  for (const auto* name : {"from", "id", "causation"})
    open[name] = text();
  open["deadline_ms"] = number();
  open["unanswered"] = {{"type", "boolean"},
                        {"description", "The command was handled, but its answer has not come."}};
  open["workflow"] = flag("The message was handled, but the workflow that it began is still open.");
  auto flow = object_of(
    {{"id", text()},
     {"flow", text("The name of the flow.")},
     {"parts", list_of(text())},
     {"message", text()},
     {"state", text()},
     {"began_ms", number()},
     {"ended_ms", number()},
     {"deadline_ms", number()},
     {"handled", number()},
     {"waits_for", list_of(object_of(std::move(open), {"dead_letter", "unanswered", "workflow"}))},
     {"lost", list_of(object_of(std::move(lost)))}});
  auto counts = object_of({{"completed", number()},
                           {"running", number()},
                           {"overdue", number()},
                           {"lost_a_step", number()}});
  return object_of({{"counts", map_of(std::move(counts))},
                    {"flows", list_of(std::move(flow))},
                    {"warning", text("Why the counts are not exact.")},
                    {"next", next_page_schema()}},
                   {"warning"});
}

json workflow_steps_schema(const char* description) {
  auto step = object_of(
    {{"number", number("The step's number, from 1.")},
     {"kind", text("One of call, send, sleep, signal, or child for the wait for a child's end.")},
     {"message", text("The message's name. Empty for a sleep.")},
     {"to", text("The receiver's address, if it is an entity.")},
     {"state", text("One of waiting, done, refused, failed, timed-out or passed.")},
     {"began_ms", number("When it started, in milliseconds since 1970.")},
     {"ended_ms", number("When it ended, or 0.")},
     {"error", text("Why the call or the child failed.")},
     {"compensation", flag("Whether the call undoes an earlier step.")}});
  return with_description(description, list_of(std::move(step)));
}

json workflow_stage_fields() {
  return {{"stage", text("One of running, cancelling, compensating, paused, finishing, completed, "
                         "failed or cancelled.")},
          {"problem", text("Why it is paused or compensating, has failed or was cancelled. In the "
                           "list of open workflows, operators also see a failing effect.")},
          {"parent", text("The address of the workflow whose child it is, or empty.")},
          {"reruns", number("How often it has been run again.")}};
}

json entity_state_schema() {
  auto timer = object_of({{"name", text("The timer's name.")},
                          {"due_ms", number("When it is due, in milliseconds since 1970.")}});
  return object_of(
    {{"address", text()},
     {"position", number("The last record that the state includes.")},
     {"node", number()},
     {"partition", number()},
     {"passive", flag()},
     {"state", with_description("The state's fields, except empty ones.", map_of(true))},
     {"timers", with_description("The running timers.", list_of(std::move(timer)))},
     {"workflow", with_description("A workflow's progress.", object_of(workflow_stage_fields()))},
     {"steps", workflow_steps_schema("The steps of a workflow's latest run.")},
     {"steps_error", text("Why a workflow's steps cannot be read.")}},
    {"timers", "workflow", "steps", "steps_error"});
}

json entity_history_schema() {
  auto record
    = object_of({{"position", number("The record's position, from 1.")},
                 {"message", text()},
                 {"from", text()},
                 {"correlation", text("The ID of the flow.")},
                 {"handled_ms", number()},
                 {"events", number("The number of events.")},
                 {"facts", with_description("The events, without secrets.", list_of(map_of(true)))},
                 {"dead_letter", text()}},
                {"facts", "dead_letter"});
  record["additionalProperties"] = true;
  return object_of(
    {{"records", with_description("The records, as the command `history` prints them. A page of "
                                  "large records ends before its limit.",
                                  list_of(std::move(record)))},
     {"first", number("The position of the entity's oldest record.")},
     {"last", number("The position of the entity's newest record.")}});
}

json workflows_schema() {
  auto fields = workflow_stage_fields();
  fields.update({{"address", text()},
                 {"began_ms", number("When it started or last restarted; 0 once it has ended.")},
                 {"ended_ms", number("When it failed or was cancelled, or 0.")},
                 {"steps", number("The number of steps so far; 0 once it has ended.")},
                 {"waiting", number("The number of steps that are waiting.")},
                 {"waits_for", workflow_steps_schema("The first five waiting steps.")}});
  return object_of(
    {{"workflows", with_description("The workflows.", list_of(object_of(std::move(fields))))},
     {"total", number("The number of workflows on all pages.")},
     {"incomplete", flag("Whether damaged or blocked workflows are missing.")},
     {"effects_error", text("Why failing effects may be missing from the problems.")},
     {"next", next_page_schema()}},
    {"effects_error"});
}

json views_schema() {
  auto status = object_of(
    {{"name", text("The view's name.")},
     {"stage", text("One of ready, building, checking, unused or elsewhere.")},
     {"rows", number("The number of rows.")},
     {"entities", number("The number of entities that have been read.")},
     {"pending", number("The number of new or changed entities still to be read.")},
     {"unreadable", number("The number of entities whose rows are missing.")},
     {"problems", with_description("The first ten of them, with reasons.", list_of(text()))},
     {"percent_held", number("The gateway's share of the view. The figures cover only that.")}});
  return object_of({{"views", with_description("The views.", list_of(std::move(status)))}});
}

} // namespace

} // namespace json_schema

namespace {

constexpr route_parameter entity_address{"address", "query",
                                         "The entity's address, as KIND/KEY (required)"};

void add_demo_routes(route_list& routes, gateway& services,
                     const std::shared_ptr<cluster_resource>& resource) {
  const auto add
    = [&](const std::string& name, cluster_resource::question act, route_description description) {
        auto handler = on_queue(services.pools.operator_questions,
                                [resource, act, allowed = description.parameters](
                                  const exchange& x) { return resource->post(x, act, allowed); });
        routes.add({"POST", "/v1/demo/" + name, "demo." + name, permission::operators,
                    std::move(handler), std::move(description)});
      };
  add("fail-actor", &cluster_resource::fail_actor,
      {.summary = "Make an actor fail, so that its supervisor restarts it",
       .parameters = {entity_address}});
  add("kill-node", &cluster_resource::kill_node,
      {.summary = "Kill a node's process, which the demo then starts again",
       .parameters = {{"node", "query", "The node's ID (required)", "integer"}}});
}

} // namespace

void add_cluster_routes(route_list& routes, gateway& services) {
  const auto resource = std::make_shared<cluster_resource>(services);
  const auto add
    = [&](const std::string& name, cluster_resource::question ask, route_description description) {
        auto handler = on_queue(services.pools.operator_questions,
                                [resource, ask, allowed = description.parameters](
                                  const exchange& x) { return resource->get(x, ask, allowed); });
        routes.add({"GET", "/v1/cluster/" + name, "cluster." + name, permission::operators,
                    std::move(handler), std::move(description)});
      };
  const route_parameter pattern{"pattern", "query",
                                "Only addresses that match this pattern, such as KIND/*"};
  const route_parameter after{"after", "query", "The value of `next` from the previous page"};
  const route_parameter limit{"limit", "query", "The maximum number of items, from 1 to 1000",
                              "integer"};
  add("nodes", &cluster_resource::show_nodes,
      {.summary = "List the cluster's nodes, with the status that each reports",
       .response = {"ClusterNodes", json_schema::nodes_schema()}});
  add("partitions", &cluster_resource::show_partitions,
      {.summary = "List the partitions, with their leaders and each replica's progress",
       .response = {"ClusterPartitions", json_schema::partitions_schema()}});
  add(
    "actors", &cluster_resource::show_actors,
    {.summary = "List entities by address, one page at a time",
     .parameters = {pattern,
                    {"active", "query", "Set to true to list only the entities that are in memory"},
                    after,
                    limit},
     .response = {"ClusterActors", json_schema::actors_schema()}});
  add("top", &cluster_resource::show_top,
      {.summary = "Get one sample of the busiest actors; by default, the first 20",
       .parameters
       = {pattern,
          {"sort", "query",
           "One of messages (the default), time, mailbox, size, restarts, node, partition, name or "
           "actors"},
          {"reverse", "query", "Set to true to reverse the order"},
          {"group", "query", "One of actor (the default), kind, tenant, partition or node"},
          {"within", "query", "Only the actors of one kind, tenant, partition or node"},
          {"name", "query", "With `within`, the name or number of that group"},
          limit},
       .response = {"ClusterTop", json_schema::top_schema()}});
  add("supervisors", &cluster_resource::show_supervisors,
      {.summary = "Get restart counts and recent failures",
       .response = {"ClusterSupervisors", json_schema::supervisors_schema()}});
  add("dead-letters", &cluster_resource::show_dead_letters,
      {.summary = "List dead letters, one page at a time",
       .parameters = {after, limit},
       .response = {"ClusterDeadLetters", json_schema::dead_letters_schema()}});
  add("flows", &cluster_resource::show_flows,
      {.summary = "Count flows by state and list them, newest first, one page at a time",
       .parameters
       = {{"state", "query",
           "One of running, completed, overdue or lost. By default, all states except completed."},
          after,
          limit},
       .response = {"ClusterFlows", json_schema::flows_schema()}});
  add("state", &cluster_resource::show_state,
      {.summary = "Get an entity's current or earlier state, without its secrets",
       .parameters
       = {entity_address, {"position", "query", "Get the state after this record", "integer"}},
       .response = {"ClusterState", json_schema::entity_state_schema()}});
  add("history", &cluster_resource::show_history,
      {.summary = "List an entity's records in order; by default, the newest 100",
       .parameters = {entity_address,
                      {"from", "query", "Start at this position", "integer"},
                      {"to", "query", "End at this position", "integer"},
                      limit},
       .response = {"ClusterHistory", json_schema::entity_history_schema()}});
  add("workflows", &cluster_resource::show_workflows,
      {.summary = "List open, failed or cancelled workflows by address, one page at a time",
       .parameters = {{"prefix", "query", "Only addresses that begin with this text"},
                      {"stage", "query",
                       "One of running, cancelling, compensating, paused, finishing, failed or "
                       "cancelled. By default, all open workflows."},
                      after,
                      limit},
       .response = {"ClusterWorkflows", json_schema::workflows_schema()}});
  add("views", &cluster_resource::show_views,
      {.summary = "List this gateway's views and their build progress",
       .response = {"ClusterViews", json_schema::views_schema()}});
  if (services.around.is_demo)
    add_demo_routes(routes, services, resource);
}

} // namespace touchline::front
