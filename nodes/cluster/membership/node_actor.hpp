// The node itself, as the others see it: greets whoever connects, knows the map and who leads what,
// keeps its replicas in step with the map, answers questions. On the node that leads partition 0 it
// is the controller as well: the only one who changes the map.
#pragma once

#include "nodes/cluster/admin/gateway_relay.hpp"
#include "nodes/cluster/balance/load_history.hpp"
#include "nodes/cluster/health/handler_watch.hpp"
#include "nodes/cluster/health/node_watch.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_watch.hpp"
#include "nodes/cluster/membership/node_messages.hpp"
#include "nodes/cluster/membership/split_watch.hpp"
#include "nodes/cluster/node_environment.hpp"
#include "nodes/cluster/peers/known_peers.hpp"
#include "nodes/cluster/peers/relay.hpp"
#include "nodes/cluster/purge/purge_watch.hpp"

#include <caf/event_based_actor.hpp>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::cluster {

/// The actor of a node. See the head of this file.
class node_actor : public caf::event_based_actor {
public:
  node_actor(caf::actor_config& config, std::shared_ptr<node_environment> environment);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.node"; }

private:
  struct known_peer {
    peer_identity who;
    caf::actor connection;
    uint64_t map_version = 0;
    /// 0 until its gossip arrives.
    uint32_t runtime_revision = 0;
    /// See `News.gateway_build`.
    uint64_t gateway_build = 0;
    /// Whether it belongs to a cluster already, when it is a node.
    bool in_cluster = false;
    int64_t told_ms = 0;
    int64_t since_ms = 0;
    /// It has told its news.
    bool is_known = false;
    /// Of its life; 0 for an older version, which tells none.
    uint64_t mark = 0;
    /// Another connection is the node's: one of the two has to go.
    bool waits = false;
    /// How far its clock is ahead of this node's, when it is, and what a write on its disk takes.
    int64_t ahead_ms = 0;
    uint32_t write_ms = 0;
    std::vector<uint32_t> leaderless = {};
    /// The `relay_actor` of each node that it has called through this one.
    std::map<uint32_t, caf::actor> relays = {};
  };

  struct leadership {
    uint64_t term = 0;
    uint32_t node = 0;
  };

  /// A change of the map that its controller has asked for.
  struct waiting_wish {
    uint64_t version = 0;
    caf::response_promise promise;
    int64_t until_ms = 0;
  };

  /// A replica's progress since this node started.
  struct catch_up {
    /// The leader's commit index.
    uint64_t index = 0;
    int64_t valid_until_ms = 0;
    bool is_asking = false;
    bool is_done = false;
  };

  /// Gossip goes out when something changes, and at this interval in case it was lost.
  static constexpr int64_t news_interval_ms = 1'000;
  /// The timeout of a change of the map, and of a request to another node.
  static constexpr int64_t wish_patience_ms = 10'000;

  void tick();

  // -- node_handshake.cpp -------------------------------------------------------------------------

  std::string why_not(uint32_t protocol, const peer_identity& x) const;
  bool is_of_other_cluster(uint64_t birth) const;
  void note_rejection(const peer_identity& who);
  caf::result<wire_welcome> greet(const wire_hello& x);
  std::string host_of(uint32_t node) const;
  wire_welcome welcome(const wire_hello& x, const std::string& wrong, uint32_t via = 0);
  void peer_came(const peer_up& x);
  void let_in(const caf::actor& connection);
  void settle_rivalries();
  void turn_away(known_peer& peer, const std::string& why);
  void peer_went(const peer_down& x);
  void admit_replicas_of(const known_peer& peer);

  // -- node_gossip.cpp ----------------------------------------------------------------------------

  void take_news(const news_input& x);
  News news_for(const known_peer& peer) const;
  void spread_news(bool everything);
  void tell_gateway_of_peers() const;

  // -- node_links.cpp -----------------------------------------------------------------------------

  void watch_links();
  void show_links();
  std::string why_cut_off() const;
  caf::result<wire_welcome> relay(relay_input& x);

  // -- node_routing.cpp ---------------------------------------------------------------------------

  void learn_leader(uint32_t partition, uint64_t term, uint32_t node);
  void route(uint32_t partition);
  refusal no_leader(uint32_t partition) const;
  void refuse(const caf::message& content);
  bool is_led(uint32_t partition) const;
  bool is_led_by_peer(uint32_t partition) const;

  // -- node_catch_up.cpp --------------------------------------------------------------------------

  std::string check_readiness();
  void measure_catch_up(uint32_t partition);

  // -- node_bootstrap.cpp -------------------------------------------------------------------------

  void log_waiting(const std::string& what);
  bool are_all_others_empty();
  void found_cluster();
  void finish_founding();
  void join();
  void end_when_removed();

  // -- node_map.cpp -------------------------------------------------------------------------------

  void read_map();
  void take_map(ClusterMap map);
  bool can_read_schema(const ClusterMap& map);
  void act_by_map();
  void connect_to(std::vector<node_address> others);

  // -- node_controller.cpp ------------------------------------------------------------------------

  bool is_controller() const;
  caf::result<Reply> to_controller(const Request& x);
  bool is_gone(uint32_t node, uint32_t incarnation) const;
  bool is_changing_map() const;
  caf::result<Reply> change_map(tl::expected<ClusterMap, refusal> next);
  void keep_schema();
  void answer_wishes(bool gives_up = false);

  // -- node_replicas.cpp --------------------------------------------------------------------------

  void start_stored_replicas();
  void start_replica(uint32_t partition);
  void replica_said(const replica_news& x);
  void show(const replica_news& x);
  void stand_apart();
  void dissolve_superfluous();

  // -- node_pins.cpp ------------------------------------------------------------------------------

  place_replicas placement_of(uint32_t partition) const;
  pin_obstacles find_pin_obstacles() const;
  void watch_pins();

  // -- node_balance.cpp ---------------------------------------------------------------------------

  LoadReport report_load() const;
  void balance_load();
  void note_load_moves();

  // -- node_queries.cpp ---------------------------------------------------------------------------

  bool is_for_desk(const serve_request& x) const;
  caf::result<Reply> serve(const serve_request& x);
  caf::result<Reply> serve_partition(const PartitionQuery& x);
  caf::result<Reply> serve_status();
  caf::result<Reply> serve_activity(const Request& question);

  // -- node_health.cpp ----------------------------------------------------------------------------

  void watch();
  void publish_problems(const seen_cluster& seen);
  void watch_handlers();
  void watch_purge();
  bool awaits_membership() const;
  void yield_leadership(bool yields);
  bool has_successor(uint32_t partition) const;
  caf::result<uint32_t> drain();

  int64_t now_ms() const { return environment_->time->steady_ms(); }

  std::shared_ptr<node_environment> environment_;
  /// Serves operators.
  caf::actor desk_;
  /// Serves live events and checks connections' rights, so that these never wait for an operator.
  caf::actor gateway_desk_;
  /// Read the store for others; see store_reader.
  caf::actor reader_;
  caf::actor background_reader_;
  gateway_relay gateways_{this, environment_};
  directory_watch directory_;
  known_peers former_peers_;
  split_watch split_;
  purge_watch purge_;
  std::vector<known_peer> peers_;
  link_map links_{environment_->self.id()};
  relay_calls relay_calls_{this};
  /// Since when this node has had no connection to the leader of each partition.
  leader_watch routed_{environment_->partitions};
  std::vector<leadership> leaders_;
  std::map<uint32_t, replica_news> replica_states_;
  /// By partition. Entries are never erased, because pending requests refer to them.
  std::map<uint32_t, catch_up> catch_ups_;
  bool has_caught_up_ = false;
  ClusterMap map_;
  /// As the replicas were last told.
  pin_obstacles pin_obstacles_;
  load_history loads_;
  uint64_t load_moves_ = 0;
  /// A cluster that is being born: its first rows are on their way to the disk.
  struct founding {
    ClusterMap map;
    /// How often the writer had failed before.
    uint64_t failed_before = 0;
  };
  std::optional<founding> founding_;
  uint64_t proposed_version_ = 0;
  uint64_t proposed_term_ = 0;
  int64_t proposed_ms_ = 0;
  std::vector<waiting_wish> wishes_;
  uint8_t generation_ = 0;
  bool leaders_changed_ = false;
  int64_t next_join_ms_ = 0;
  int64_t asked_members_ms_ = 0;
  int64_t told_waiting_ms_ = 0;
  node_watch watch_;
  handler_watch handlers_;
  /// When the peers were told that a handler has crashed this process; 0 if none has.
  int64_t told_crash_ms_ = 0;
  /// The last version of the map whose schema this node, as the controller, found up to date.
  uint64_t schema_kept_version_ = 0;
  int64_t watched_ms_ = 0;
  /// Leadership is not for this node: its disk is slow, or it ends.
  bool yields_ = false;
  bool ends_ = false;
};

} // namespace touchline::cluster
