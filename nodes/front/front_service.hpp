// What the front answers: the messages of the catalogue under /v1, flows, and what operators' tools
// ask. Knows nothing of sockets.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/operations/cluster_resource.hpp"
#include "nodes/front/events/event_hub.hpp"
#include "nodes/front/accounts/first_account.hpp"
#include "nodes/front/operations/flow_resource.hpp"
#include "nodes/front/front_configuration.hpp"
#include "nodes/front/operations/front_metrics.hpp"
#include "nodes/front/accounts/gatekeeper.hpp"
#include "nodes/front/client/guarded_client.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/api/kept_texts.hpp"
#include "server/routes/league_list.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "server/routes/page_head.hpp"
#include "server/routes/publications.hpp"
#include "server/exports/renderings.hpp"
#include "nodes/front/operations/request_trace.hpp"
#include "nodes/front/api/route_table.hpp"
#include "server/routes/shown_leagues.hpp"
#include "nodes/front/client/worker.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace touchline::front {

/// What a front finds in its process.
struct front_surroundings {
  /// The actor system of the node that it is beside of, if any, whose metrics it gives as well.
  caf::actor_system* node = nullptr;
  /// How commands leave that node: for its own partitions no connection is between, for others they
  /// share the connections of the nodes. Null to go the way of the league. What is read goes that
  /// way always: answers are written out on its threads, and not on those of the node.
  const actors::router* routes = nullptr;
  trace_target traces = {};
  /// Whether nothing moves in that node; empty when there is none.
  std::function<bool()> is_stalled = {};
};

/// Answers requests, each at once or when the league has answered. Thread safe; never blocks.
class front_service {
public:
  /// `league` must outlive it. `key` is the league's, `version` the program's.
  front_service(nodes::league_access& league, const nodes::identity_key& key,
                const front_configuration& config, const std::string& version,
                const front_surroundings& around = {});
  front_service(const front_service&) = delete;
  front_service& operator=(const front_service&) = delete;

  /// Answers what is under way.
  ~front_service();

  void handle(http_request request, reply_function reply);

  /// Where the connections are counted, for the metrics.
  void watch(std::function<server_statistics()> server) { server_ = std::move(server); }

  /// From now on /readyz says that a load balancer must look elsewhere; requests are answered as
  /// before.
  void begin_drain() { draining_ = true; }

  /// The code for the first account while nobody has one; nothing later, or when that cannot be
  /// found out. Waits for the league.
  std::optional<std::string> first_code();

  /// Tells the clients of streams to connect elsewhere.
  void end_streams() { events_->end_all(); }

private:
  struct exchange;
  using shared_exchange = std::shared_ptr<exchange>;

  /// What is served beside the messages of the catalogue.
  struct own_route {
    /// "GET" answers HEAD as well.
    const char* method;
    path_pattern path;
    /// For the metrics.
    const char* operation;
    void (front_service::*handle)(const shared_exchange& x);
  };

  static std::vector<own_route> own_routes(bool has_mail);
  bool handle_own(const shared_exchange& x);

  // -- what operators ask -------------------------------------------------------------------------

  void serve_liveness(const shared_exchange& x);
  void serve_readiness(const shared_exchange& x);
  void serve_metrics(const shared_exchange& x);
  void serve_document(const shared_exchange& x);
  void serve_cluster(const shared_exchange& x);

  // -- what people and programs ask ---------------------------------------------------------------

  void serve_page(const shared_exchange& x);
  void serve_league_page(const shared_exchange& x);
  void serve_start(const shared_exchange& x);
  void serve_page_of(const shared_exchange& x, const page_address& where);
  void serve_embedded_page(const shared_exchange& x);
  void serve_crest(const shared_exchange& x);
  void serve_flow(const shared_exchange& x);
  void serve_league_list(const shared_exchange& x);
  void serve_minutes(const shared_exchange& x);
  void serve_account_list(const shared_exchange& x);
  void serve_first_account(const shared_exchange& x);
  void serve_lost_password(const shared_exchange& x);
  void serve_mail_link(const shared_exchange& x);
  void serve_changes(const shared_exchange& x);
  void serve_history(const shared_exchange& x);
  void serve_events(const shared_exchange& x);
  void open_stream(const shared_exchange& x);
  template <class Message>
  void serve_as(const shared_exchange& x, rendering how);
  void serve_positions(const shared_exchange& x);
  void serve_table_csv(const shared_exchange& x);
  void serve_fixtures_csv(const shared_exchange& x);
  void serve_results_csv(const shared_exchange& x);
  void serve_table_workbook(const shared_exchange& x);
  void serve_fixtures_workbook(const shared_exchange& x);
  template <class Message>
  void serve_csv(const shared_exchange& x,
                 tl::expected<rendering, problem> (*make)(const std::string& locale));
  void serve_calendar(const shared_exchange& x);
  rendering calendar_of(const std::string& team);
  std::map<std::string, std::string> grounds_of(const FixtureList& list, const std::string& team);
  void serve_team_calendar(const shared_exchange& x);
  void find_season(const shared_exchange& x);
  void serve_links(const shared_exchange& x);
  void serve_import(const shared_exchange& x);
  void begin_import(const shared_exchange& x);
  void serve_draft(const shared_exchange& x);
  void begin_draft(const shared_exchange& x);
  void handle_message(const shared_exchange& x);
  std::string caller_of(const exchange& x, const std::optional<std::string>& token);
  bool is_welcome(exchange& x, const std::optional<std::string>& token);
  void authorize(const shared_exchange& x, std::function<void()> then);
  bool link_applies(const exchange& x) const;
  void begin_message(const shared_exchange& x);
  void check_condition(const shared_exchange& x, std::string id);
  void begin_read(const shared_exchange& x);
  void when_shown(const shared_exchange& x, const std::string& address, std::function<void()> then);
  bool is_shown(const Grant& who, const std::string& address);
  static origin origin_of(const exchange& x);
  std::unique_ptr<actors::client> client_for(const origin& by);
  void ask(const shared_exchange& x, std::string id);
  void take_answer(const shared_exchange& x, const answer& reply, int64_t retry_after_ms);
  void finish_message(const shared_exchange& x, const answer& reply, int64_t retry_after_ms);
  static http_response response_of_read(const exchange& x, const packed_text& text,
                                        const answer& reply);
  void finish_read(const shared_exchange& x, const answer& reply);
  void finish_with_stamp(const shared_exchange& x, const answer& reply);
  void begin_credentials(const shared_exchange& x);
  void run_on(worker& who, const shared_exchange& x, std::function<http_response()> job);

  nodes::league_access& league_;
  const nodes::identity_key key_;
  const actors::clock& time_;
  const front_configuration config_;
  const route_table routes_;
  const std::vector<own_route> own_routes_;
  const packed_text openapi_;
  const trace_target traces_;
  front_metrics metrics_;
  rate_limiter limiter_;
  /// For letters about lost passwords.
  rate_limiter letters_;
  std::function<server_statistics()> server_;
  const std::function<bool()> is_stalled_;
  const actors::router* const node_routes_;
  std::atomic<bool> draining_ = false;
  std::unique_ptr<async_client> reads_;
  /// Null where both go the same way.
  std::unique_ptr<async_client> commands_;
  guarded_client guarded_;
  kept_texts texts_;
  gatekeeper gate_;
  flow_resource flows_;
  cluster_resource cluster_;
  league_list leagues_;
  shown_leagues shown_;
  publications published_;
  page_heads heads_;
  std::mutex start_mutex_;
  /// Where the page begins for everybody, as they were told last. Guarded by `start_mutex_`.
  page_address start_;
  first_account first_;
  std::unique_ptr<event_hub> events_;
  std::unique_ptr<worker> flow_reader_;
  std::unique_ptr<worker> password_worker_;
  std::unique_ptr<worker> importer_;
  /// Makes fixture lists from wishes.
  std::unique_ptr<worker> planner_;
};

} // namespace touchline::front
