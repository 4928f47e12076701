// Answers /v1/cluster/… with the data of the reports that the shell prints.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "nodes/access/cluster_questions.hpp"
#include "nodes/front/dispatch/gateway.hpp"

#include <cstdint>
#include <map>
#include <span>
#include <string>

namespace touchline::front {

/// How long a shared answer is cached, so that several open pages ask the cluster once.
inline constexpr int64_t cluster_memory_ms = 500;
/// The stored size of the records on one page of an entity's history.
inline constexpr size_t max_history_page_bytes = size_t{1} << 20;
/// Other operators' requests wait while the list of workflows waits for its view or the effects.
inline constexpr int64_t workflow_list_timeout_ms = 2'000;

/// The caller and the checked parameters of a request.
struct operator_request {
  const Grant& caller;
  std::string token;
  std::map<std::string, std::string> texts = {};
  std::map<std::string, uint64_t> numbers = {};

  /// Empty if it was not given.
  std::string text(const std::string& name) const;
  std::optional<uint64_t> number(const std::string& name) const;
  uint32_t limit() const;
};

/// Belongs to one thread, and blocks.
class cluster_resource {
public:
  using result = tl::expected<nlohmann::json, problem>;
  using question = result (cluster_resource::*)(const operator_request&);

  explicit cluster_resource(gateway& services);

  /// Answers a caller who may inspect the cluster.
  http_response get(const exchange& x, question ask, std::span<const route_parameter> allowed);

  /// The same for a request that changes something, so its answer is never cached.
  http_response post(const exchange& x, question act, std::span<const route_parameter> allowed);

  result show_nodes(const operator_request& how);
  result show_partitions(const operator_request& how);
  result show_actors(const operator_request& how);
  result show_top(const operator_request& how);
  result show_supervisors(const operator_request& how);
  result show_dead_letters(const operator_request& how);
  result show_flows(const operator_request& how);
  result show_state(const operator_request& how);
  result show_history(const operator_request& how);
  result show_workflows(const operator_request& how);
  result show_views(const operator_request& how);

  /// Only the demo's nodes accept these.
  result fail_actor(const operator_request& how);
  result kill_node(const operator_request& how);

private:
  struct remembered {
    http_response response;
    int64_t until_ms = 0;
  };

  tl::expected<nodes::cluster_questions, problem> questions(const std::string& token) const;
  tl::expected<std::vector<cluster::NodeStatus>, problem> statuses();
  result inject_fault(const operator_request& how, const cluster::FaultOrder& order) const;

  gateway& services_;
  /// Null if the gateway has a node of its own.
  nodes::cluster_access* cluster_;
  std::vector<cluster::NodeStatus> statuses_;
  int64_t statuses_until_ms_ = 0;
  actors::recent_table<remembered> known_{64};
};

} // namespace touchline::front
