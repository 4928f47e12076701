#include "nodes/front/operations/cluster_resource.hpp"

#include "actors/runtime/client.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/access/operator_report.hpp"
#include "nodes/access/top_report.hpp"
#include "nodes/cluster/admin/gateway_link.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/records/flow_json.hpp"
#include "nodes/reports/cluster_reports.hpp"
#include "nodes/reports/dead_letter_reports.hpp"
#include "nodes/reports/flow_reports.hpp"
#include "nodes/reports/history_report.hpp"
#include "nodes/reports/state_report.hpp"
#include "nodes/reports/view_reports.hpp"
#include "nodes/reports/workflow_reports.hpp"
#include "storage/limits.hpp"
#include "text/percent_encoding.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>

namespace touchline::front {

using nlohmann::json;

namespace {

constexpr uint64_t max_operator_rows = 1'000;
/// How the audit log names the gateway.
constexpr const char* audited_gateway = "front";

tl::unexpected<problem> wrong_question(ErrorCode code, phrase detail, std::string field = {}) {
  return tl::unexpected{wrong(code, std::move(detail), std::move(field))};
}

tl::unexpected<problem> no_cluster() {
  return wrong_question(
    NOT_FOUND, phrase("http.no-cluster",
                      "This server runs as a single node, so there is no cluster to inspect."));
}

tl::expected<uint64_t, problem> operator_number(const std::string& name, const std::string& text) {
  uint64_t out = 0;
  const auto* end = text.data() + text.size();
  const auto [stop, failed] = std::from_chars(text.data(), end, out);
  const auto is_positive = failed == std::errc{} && stop == end && out > 0;
  if (name == "limit" && (!is_positive || out > max_operator_rows))
    return wrong_question(INVALID_ARGUMENT, "The limit must be a number from 1 to 1000.", name);
  if (!is_positive)
    return wrong_question(INVALID_ARGUMENT, '`' + name + "` must be a whole number above 0.", name);
  return out;
}

tl::expected<operator_request, problem> operator_request_of(
  const exchange& x, std::span<const route_parameter> allowed) {
  const auto given = query_parameters(x.request.query);
  if (!given) {
    auto why = wrong_question(INVALID_ARGUMENT, "The URL's query string cannot be decoded.");
    constexpr unsigned bad_request = 400;
    why.value().status = bad_request;
    return why;
  }
  operator_request out{*x.holder, *gatekeeper::token_of(x.request)};
  for (const auto& [name, value] : *given) {
    const auto known = std::ranges::find(allowed, name, &route_parameter::name);
    if (known == allowed.end())
      return wrong_question(INVALID_ARGUMENT, "Unknown parameter " + excerpt(name) + '.',
                            excerpt(name));
    if (std::string_view{known->type} != "integer" || value.empty())
      out.texts.emplace(name, value);
    else if (const auto number = operator_number(name, value))
      out.numbers.emplace(name, *number);
    else
      return tl::unexpected{number.error()};
  }
  return out;
}

tl::expected<std::string, problem> inspected_address(const operator_request& how) {
  auto address = how.text("address");
  if (address.empty() || address.size() > storage::max_address_bytes
      || address.find('\0') != std::string::npos || !count_code_points(address))
    return wrong_question(INVALID_ARGUMENT, "Give an entity's address as KIND/KEY.", "address");
  // The cluster map holds the key that signs tokens.
  if (cluster::is_for_nodes(address))
    return wrong_question(FORBIDDEN, "Only nodes can read the cluster map.");
  return address;
}

/// The value that `parse` finds in a parameter, or the first one if the parameter is absent.
template <class Enum>
tl::expected<Enum, problem> top_choice(const operator_request& how, const std::string& name,
                                       tl::expected<Enum, std::string> (*parse)(std::string_view)) {
  const auto given = how.text(name);
  if (given.empty())
    return Enum{};
  const auto parsed = parse(given);
  if (!parsed)
    return wrong_question(INVALID_ARGUMENT, parsed.error(), name);
  return *parsed;
}

tl::expected<cluster::TopQuery, problem> top_query_of(const operator_request& how) {
  const auto sort = top_choice(how, "sort", nodes::parse_top_column);
  if (!sort)
    return tl::unexpected{sort.error()};
  const auto grouping = top_choice(how, "group", nodes::parse_top_grouping);
  if (!grouping)
    return tl::unexpected{grouping.error()};
  const auto within = top_choice(how, "within", nodes::parse_top_grouping);
  if (!within)
    return tl::unexpected{within.error()};
  if (*within == cluster::TopQuery::BY_ACTOR && !how.text("name").empty())
    return wrong_question(
      INVALID_ARGUMENT, "With `name`, set `within` to kind, tenant, partition or node.", "within");
  const auto reverse = how.text("reverse");
  if (!reverse.empty() && reverse != "true" && reverse != "false")
    return wrong_question(INVALID_ARGUMENT, "`reverse` must be true or false.", "reverse");
  cluster::TopQuery query;
  query.set_pattern(how.text("pattern"));
  query.set_sort(*sort);
  query.set_is_reversed(reverse == "true");
  query.set_grouping(*grouping);
  query.set_within(*within);
  query.set_within_name(how.text("name"));
  query.set_limit(static_cast<uint32_t>(how.number("limit").value_or(0)));
  return query;
}

bool may_act(const Grant& caller) {
  return cluster::authority_of(caller).may_act();
}

tl::expected<EffectsReport, std::string> read_pending_calls(gateway& services,
                                                            const EffectsList& page) {
  actors::client client{services.access.system(),
                        services.access.routes(),
                        services.time,
                        {.deadline_ms = workflow_list_timeout_ms}};
  const auto reply = client.ask("workflows/calls", page);
  if (!reply.ok())
    return tl::unexpected{reply.text.text()};
  EffectsReport out;
  if (!out.ParseFromString(reply.body))
    return tl::unexpected{std::string{"The list of pending calls could not be decoded."}};
  return out;
}

cluster_resource::result data_of_report(reports::report_result found) {
  if (found)
    return std::move(found->data);
  if (found.error().code == STORAGE_FAILED)
    return wrong_question(UNAVAILABLE, records_unavailable());
  return tl::unexpected{problem_of(found.error())};
}

} // namespace

std::string operator_request::text(const std::string& name) const {
  const auto at = texts.find(name);
  return at == texts.end() ? std::string{} : at->second;
}

std::optional<uint64_t> operator_request::number(const std::string& name) const {
  const auto at = numbers.find(name);
  return at == numbers.end() ? std::nullopt : std::optional{at->second};
}

uint32_t operator_request::limit() const {
  return static_cast<uint32_t>(number("limit").value_or(reports::default_rows));
}

cluster_resource::cluster_resource(gateway& services)
  : services_{services},
    cluster_{dynamic_cast<nodes::cluster_access*>(&services.access)} {}

http_response cluster_resource::get(const exchange& x, question ask,
                                    std::span<const route_parameter> allowed) {
  const auto how = operator_request_of(x, allowed);
  if (!how)
    return response_of(how.error());
  const auto respond = [&] {
    const auto body = (this->*ask)(*how);
    return body ? json_response(*body) : response_of(body.error());
  };
  // The right to see one entity depends on the caller, so those answers are never shared.
  // The progress of views needs no other node.
  if (how->texts.contains("address") || ask == &cluster_resource::show_views)
    return respond();
  const auto now_ms = services_.time.steady_ms();
  // Operators see more than those who may only look.
  const auto key
    = (may_act(how->caller) ? "act " : "look ") + x.request.path + '?' + x.request.query;
  auto* known = known_.find(key);
  if (!known || now_ms >= known->until_ms)
    known = &known_.put(key, {respond(), now_ms + cluster_memory_ms});
  return known->response;
}

http_response cluster_resource::post(const exchange& x, question act,
                                     std::span<const route_parameter> allowed) {
  const auto body
    = operator_request_of(x, allowed).and_then([this, act](const operator_request& how) {
        return (this->*act)(how);
      });
  return body ? json_response(*body) : response_of(body.error());
}

tl::expected<nodes::cluster_questions, problem> cluster_resource::questions(
  const std::string& token) const {
  if (!cluster_)
    return no_cluster();
  nodes::cluster_questions out{*cluster_, audited_gateway};
  out.ask_with(token);
  return out;
}

/// The lists of nodes and of partitions share these answers.
tl::expected<std::vector<cluster::NodeStatus>, problem> cluster_resource::statuses() {
  if (!cluster_)
    return no_cluster();
  if (const auto now_ms = services_.time.steady_ms(); now_ms >= statuses_until_ms_) {
    statuses_ = nodes::read_statuses(*cluster_);
    statuses_until_ms_ = now_ms + cluster_memory_ms;
  }
  if (statuses_.empty())
    return wrong_question(
      UNAVAILABLE, phrase("http.no-node-responds", "None of the cluster's nodes is responding."));
  return statuses_;
}

cluster_resource::result cluster_resource::show_nodes(const operator_request&) {
  return statuses().map(
    [this](const auto& found) { return reports::nodes_report(*cluster_, found).data; });
}

cluster_resource::result cluster_resource::show_partitions(const operator_request&) {
  return statuses().map([this](const auto& found) {
    auto replicas = nodes::replicas_of(found);
    // The page also shows a partition that has no reachable replica.
    for (uint32_t i = 0; i < cluster_->routes().partitions(); ++i)
      replicas.try_emplace(i);
    return json{{"partitions", reports::partitions_report(*cluster_, std::move(replicas)).data}};
  });
}

cluster_resource::result cluster_resource::show_actors(const operator_request& how) {
  cluster::ActorsQuery query;
  query.set_pattern(how.text("pattern"));
  query.set_after(how.text("after"));
  query.set_limit(how.limit());
  query.set_active_only(how.text("active") == "true");
  return questions(how.token).and_then([&query](nodes::cluster_questions ask) {
    return ask.actors(query).map(nodes::actors_json).map_error([](const refusal& why) {
      return problem_of(why);
    });
  });
}

cluster_resource::result cluster_resource::show_top(const operator_request& how) {
  const auto query = top_query_of(how);
  if (!query)
    return tl::unexpected{query.error()};
  return questions(how.token).and_then([&query](nodes::cluster_questions ask) {
    return ask.top(*query)
      .map([&query](const auto& sample) { return nodes::top_json(*query, sample); })
      .map_error([](const refusal& why) { return problem_of(why); });
  });
}

cluster_resource::result cluster_resource::show_supervisors(const operator_request& how) {
  auto out = questions(how.token).and_then([](nodes::cluster_questions ask) {
    return ask.supervisors().map(nodes::supervisors_json).map_error([](const refusal& why) {
      return problem_of(why);
    });
  });
  if (const auto& around = services_.around; out && around.is_demo && around.link)
    (*out)["demo"] = {{"gateway_node", around.link->node()}};
  return out;
}

cluster_resource::result cluster_resource::show_dead_letters(const operator_request& how) {
  return data_of_report(reports::dead_letters_report({nodes::background_store_of(services_.access)},
                                                     how.text("after"), how.limit()));
}

cluster_resource::result cluster_resource::show_flows(const operator_request& how) {
  const auto what = reports::flow_request_of(how.text("state"), how.limit(), how.text("after"));
  if (!what)
    return wrong_question(INVALID_ARGUMENT,
                          "`after` must be the value of `next` from the previous page.", "after");
  // The report would also lay out its tables.
  const auto now_ms = services_.time.now_ms();
  const auto views = services_.views.reader({.timeout_ms = workflow_list_timeout_ms});
  const auto page
    = nodes::list_flows(nodes::background_store_of(services_.access), *what, now_ms, views.get());
  if (!page)
    return data_of_report(reports::read_failure(page.error()));
  return nodes::flows_json(*page, now_ms);
}

cluster_resource::result cluster_resource::show_state(const operator_request& how) {
  const auto address = inspected_address(how);
  if (!address)
    return tl::unexpected{address.error()};
  cluster::Credential who;
  who.set_claimed(audited_gateway);
  who.set_token(how.token);
  return data_of_report(
    reports::state_report(services_.access, who, *address, how.number("position").value_or(0)));
}

cluster_resource::result cluster_resource::show_history(const operator_request& how) {
  const auto address = inspected_address(how);
  if (!address)
    return tl::unexpected{address.error()};
  // The gateway reads the store with its own rights, so it applies the nodes' rule itself.
  if (cluster::is_for_operators(*address))
    if (const auto why
        = cluster::check_authority(cluster::authority_of(how.caller), cluster::need::act))
      return tl::unexpected{problem_of(*why)};
  if (const auto written = services_.access.wait_for_all(); !written)
    return tl::unexpected{problem_of(written.error())};
  return data_of_report(
    reports::history_report({nodes::background_store_of(services_.access)},
                            {*address, how.number("from"), how.number("to").value_or(UINT64_MAX),
                             how.limit(), max_history_page_bytes}));
}

cluster_resource::result cluster_resource::show_workflows(const operator_request& how) {
  const reports::workflow_filter filter{.stage = how.text("stage")};
  if (!filter.is_empty() && !filter.wants_ended()
      && !std::ranges::contains(nodes::open_workflow_stages, filter.stage))
    return wrong_question(INVALID_ARGUMENT,
                          "`stage` must be running, cancelling, compensating, paused, finishing, "
                          "failed or cancelled.",
                          "stage");
  const auto views = services_.views.reader({.timeout_ms = workflow_list_timeout_ms});
  reports::call_source calls;
  // An effect's error can hold private data, so only operators may list pending calls.
  if (may_act(how.caller))
    calls = [this](const EffectsList& page) { return read_pending_calls(services_, page); };
  return data_of_report(reports::workflows_report(*views, how.text("prefix"), how.text("after"),
                                                  how.limit(), calls, filter));
}

cluster_resource::result cluster_resource::show_views(const operator_request&) {
  return reports::views_report(services_.views.status()).data;
}

cluster_resource::result cluster_resource::inject_fault(const operator_request& how,
                                                        const cluster::FaultOrder& order) const {
  return questions(how.token).and_then([&order](nodes::cluster_questions ask) {
    return ask.inject_fault(order)
      .map([](const auto&) { return json::object(); })
      .map_error([](const refusal& why) { return problem_of(why); });
  });
}

cluster_resource::result cluster_resource::fail_actor(const operator_request& how) {
  const auto address = inspected_address(how);
  if (!address)
    return tl::unexpected{address.error()};
  cluster::FaultOrder order;
  order.set_address(*address);
  return inject_fault(how, order);
}

cluster_resource::result cluster_resource::kill_node(const operator_request& how) {
  const auto node = how.number("node");
  if (!node || *node > UINT32_MAX)
    return wrong_question(INVALID_ARGUMENT, "Give the ID of one of the cluster's nodes.", "node");
  cluster::FaultOrder order;
  order.set_node(static_cast<uint32_t>(*node));
  return inject_fault(how, order);
}

} // namespace touchline::front
