// The route that tells what followed from a command.
#include "nodes/front/routes/built_in_routes.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "nodes/front/operations/flow_resource.hpp"
#include "text/json_schema.hpp"

namespace touchline::front {

namespace json_schema {

using namespace touchline::json_schema;

namespace {

json flow_schema() {
  json step{{"message", text()}, {"to", text()}, {"dead_letter", text()}};
  auto open = step;
  open["workflow"] = flag("The message was handled, but the workflow that it began is still open.");
  return object_of(
    {{"id", text()},
     {"message", text("The name of the message that started the flow.")},
     {"state", {{"type", "string"}, {"enum", {"completed", "running", "overdue"}}}},
     {"began_ms", number()},
     {"ended_ms", number()},
     {"deadline_ms", number()},
     {"handled", number()},
     {"parts", list_of(text("A flow ID."))},
     {"waits_for", list_of(object_of(std::move(open), {"workflow"}))},
     {"lost", list_of(object_of(step))},
     {"steps", list_of(object_of({{"message", text()},
                                  {"at", text()},
                                  {"from", text()},
                                  {"cause", number("The index of the step that caused this one.")},
                                  {"handled_ms", number()},
                                  {"node", text("The node that handled the message.")},
                                  {"dead_letter", text()}}))}});
}

} // namespace

} // namespace json_schema

namespace {

/// Whether an account may know what happened at an entity.
bool shows_steps(gateway_hooks& hooks, const Grant& who, const std::string& address) {
  const auto kind = kind_of(address);
  if (kind == "identity") {
    auto account = address.substr(address.find('/') + 1);
    return account == who.account() || policy().sees_all(who, tenant_of_account(account));
  }
  // Without its workflow's steps, a flow would seem to have ended while it waits for one.
  const auto* type = actors::installed_kinds().find(kind);
  return policy().has_live_events(kind) || (type && type->workflow) ? hooks.may_follow(who, address)
                                                                    : policy().sees_all(who, {});
}

} // namespace

void add_flow_routes(route_list& routes, gateway& services, gateway_hooks& hooks) {
  auto get = [&services, &hooks](const exchange& x) {
    const auto id = x.path.field("id");
    if (x.path.malformed || id.size() > max_command_id_bytes) {
      constexpr unsigned bad_request = 400;
      return response_of(problem{bad_request, INVALID_ARGUMENT, "This is not a valid flow ID."});
    }
    return flow_response(
      services.access, id, services.time.now_ms(),
      [&](const std::string& address) { return shows_steps(hooks, *x.holder, address); });
  };
  routes.add({"GET", "/v1/flows/{id}", "flow.get", permission::signed_in,
              on_queue(services.pools.flow_reads, std::move(get)),
              route_description{.summary = "Get the state and steps of a flow",
                                .parameters
                                = {{"id", "path", "The ID of the command that started the flow"}},
                                .response = {"Flow", json_schema::flow_schema()}}});
}

} // namespace touchline::front
