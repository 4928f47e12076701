// The threads on which a gateway runs jobs that block. See docs/adr/0132-thread-pools.md.
#pragma once

#include "nodes/front/client/thread_pool.hpp"

#include <caf/fwd.hpp>

#include <list>
#include <vector>

namespace touchline::front {

/// Reads of views that a gateway answers for others at the same time.
inline constexpr std::size_t max_slot_read_threads = 32;

/// Owns all pools of a gateway, and their queues. Other parts of the gateway and of the application
/// add their queues before the first request, and must outlive `close`. Thread safe.
struct gateway_pools {
  /// Work that anybody can ask for.
  thread_pool visitors{"visitors"};
  /// Inspection and monitoring.
  thread_pool operators{"operators"};
  /// Work for a tenant's accounts.
  thread_pool tenants{"tenants"};
  /// Sign-ins and passwords.
  thread_pool accounts{"accounts"};
  /// Privacy rules, quotas and other gateways' views, which the jobs of all pools may wait for.
  thread_pool lookups{"lookups"};
  /// Only for `replica_client`.
  thread_pool replicas{"replicas"};
  /// One for each `query_pool`, because a query's function may keep data in its thread or lower the
  /// thread's priority. It is filled by `query_pools`.
  std::list<thread_pool> queries;

  /// For visitors' short reads. Nothing slow belongs here.
  job_queue& short_reads = visitors.add_queue("visitors", max_waiting_short_jobs);

  /// For the shell's reads of views, which a job of `operator_questions` may wait for.
  job_queue& view_reads = operators.add_queue("views");
  /// For operators' questions about the cluster.
  job_queue& operator_questions = operators.add_queue("operators");
  /// Writes operators' actions to the audit log, before their responses are sent.
  job_queue& audit_notes = operators.add_queue("audit", max_waiting_short_jobs);
  /// For requests of /metrics that wait for the caller's rights.
  job_queue& metrics_filters = operators.add_queue("metrics");

  /// Looks up single flows.
  job_queue& flow_reads = tenants.add_queue("flows", max_waiting_short_jobs);
  /// Reads pages of subscriptions' events, so that they delay no other request.
  job_queue& subscription_reads = tenants.add_queue("subscription-reads", max_waiting_short_jobs);
  /// Creates and replays subscriptions and webhooks, which scans the store.
  job_queue& subscription_scans = tenants.add_queue("subscription-scans");
  /// For all other requests about subscriptions and webhooks.
  job_queue& subscription_jobs = tenants.add_queue("subscriptions", max_waiting_short_jobs);

  /// Holds back refused sign-ins, so that `account_jobs` need not wait.
  job_queue& sign_in_delays = accounts.add_queue("sign-in-delays");
  /// For jobs that derive passwords or wait for accounts.
  job_queue& account_jobs = accounts.add_queue("accounts");
  /// Completing the email index takes a while, and must not delay sign-ins with user names.
  job_queue& email_lookups = accounts.add_queue("email-lookups");

  /// Reads views for other gateways. Its jobs wait for no other queue.
  job_queue& slot_reads
    = lookups.add_queue("slot-reads", max_waiting_short_jobs, max_slot_read_threads);

  /// The queue with this name, or null. Those of `lookups` and `replicas` are not for requests.
  job_queue* find_queue(std::string_view name);

  /// The pools other than `queries`.
  std::vector<pool_status> status() const;

  /// The pools in `queries`.
  std::vector<pool_status> query_status() const;

  /// For one thread at a time.
  void show_metrics(caf::actor_system& system) const;

  /// Closes all pools but `lookups` and `replicas`, which their remaining jobs may need.
  void finish_requests();

  /// Runs the jobs that wait, and refuses further ones.
  void close();
};

} // namespace touchline::front
