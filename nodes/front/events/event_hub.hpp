// Live events for any number of clients: one thread reads what the league commits and hands it to
// all streams.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/access/league_event.hpp"
#include "nodes/front/accounts/gatekeeper.hpp"
#include "nodes/front/events/entity_view.hpp"
#include "nodes/front/events/event_cursor.hpp"
#include "nodes/front/events/event_options.hpp"
#include "nodes/front/events/listener_index.hpp"
#include "nodes/front/events/stream_seats.hpp"
#include "nodes/front/events/tail_batch.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <vector>

namespace touchline::front {

/// Records that one look at the league brings at most.
inline constexpr uint32_t records_per_look = 500;

/// Streams that are behind the others and read for themselves, in one round.
inline constexpr size_t catching_up_per_round = 8;

/// All streams are checked for rights, heartbeats and slow or closed clients once in this many
/// polls.
inline constexpr int64_t polls_per_stream_check = 4;

/// What a hub has done. Grows, but for `open`.
struct event_statistics {
  uint64_t open = 0;
  uint64_t events = 0;
  /// Streams that were ended because their clients did not read.
  uint64_t too_slow = 0;
  /// Streams that were refused for want of room.
  uint64_t turned_away = 0;
  /// Looks at the league that failed.
  uint64_t failed_looks = 0;
  /// Records that were decoded, and the times that one was checked for a stream.
  uint64_t decoded = 0;
  uint64_t offered = 0;
  /// Streams that were ended to make room for another share.
  uint64_t displaced = 0;
};

/// On whose behalf a client follows.
struct event_reader {
  Grant holder;
  /// Looks again what the holder may do; empty for who shows no token, whose stream has no end.
  grant_source ask = {};
  /// Takes events by the names of their messages.
  bool takes_names = true;
  /// When all streams are taken, a small share displaces the newest stream of a large one.
  actors::share_key share = {};
};

/// The streams of a front. Thread safe.
class event_hub {
public:
  /// `league` must outlive it, and the server whose streams it writes.
  event_hub(nodes::league_access& league, const event_options& options, shown_callback shown);
  event_hub(const event_hub&) = delete;
  event_hub& operator=(const event_hub&) = delete;

  /// Ends all streams.
  ~event_hub();

  /// The response that goes on with the events that a filter lets through and the reader may see,
  /// from a place on or from now, until his rights end. OVERLOADED when there are too many streams,
  /// or too many of the caller.
  tl::expected<http_response, problem> open(const std::string& caller, event_reader reader,
                                            nodes::event_filter filter,
                                            std::optional<event_cursor> from);

  /// Ends all streams, whose clients go on elsewhere, and opens no more.
  void end_all();

  event_statistics statistics() const;

private:
  class rights;

  /// One client.
  struct listener {
    std::shared_ptr<const stream_seats::seat> place;
    std::shared_ptr<rights> may;
    nodes::event_filter filter;
    /// Its own place, while it is behind or ahead of `live_`. A new one without it starts at the
    /// next poll.
    std::optional<event_cursor> seen;
    std::shared_ptr<response_stream> stream;
    int64_t sent_ms = 0;
    /// Since when much waits and nothing was taken; 0 for not.
    int64_t slow_since_ms = 0;
    /// Then.
    uint64_t taken = 0;
    /// It cannot resume where it asked to, and is told so when it begins.
    bool has_gap = false;
    /// See key_of_filter.
    std::string key = key_of_filter(filter);
    /// Reads from `seen`; null until that is needed.
    std::unique_ptr<cluster::log_follower> logs = nullptr;
    /// Events that are collected, so that they share one write.
    std::string unsent = {};
  };

  void run();
  bool wait_for_listeners();
  void round();
  std::optional<cluster::log_step> poll(cluster::log_follower& logs, const event_cursor& from);
  void restart(uint64_t number);
  void restart_live();
  void read_epoch();
  void restart_outdated();
  void look_for_all();
  std::vector<uint64_t> listeners_for(const tail_batch::record& x) const;
  void deliver_live(tail_batch& what);
  void catch_up();
  bool deliver(listener& to, tail_batch& what);
  void offer(listener& to, tail_batch& what, tail_batch::record& x, const std::string& id);
  void check_streams();
  bool check_stream(listener& x, int64_t now);
  void send(listener& to, std::string_view text);
  void flush(listener& to);
  bool is_full(const listener& x) const;

  nodes::league_access& league_;
  const event_options options_;
  const shown_callback shown_;
  std::shared_ptr<stream_seats> seats_;
  std::atomic<uint64_t> events_ = 0;
  std::atomic<uint64_t> too_slow_ = 0;
  std::atomic<uint64_t> failed_looks_ = 0;
  std::atomic<uint64_t> decoded_ = 0;
  std::atomic<uint64_t> offered_ = 0;
  /// When all streams are checked next, on the steady clock.
  std::atomic<int64_t> next_check_ms_ = 0;

  mutable std::mutex mutex_;
  std::condition_variable came_;
  /// Guarded by `mutex_`.
  std::vector<listener> arrived_;
  bool ending_ = false;

  // The rest is the thread's alone.
  std::map<uint64_t, listener> listeners_;
  uint64_t last_listener_ = 0;
  /// The listeners that are at `live_`. They cost nothing until a record has their key.
  listener_index index_;
  /// The others.
  std::set<uint64_t> unindexed_;
  /// How far those are that are not behind; nothing while there are none.
  std::optional<event_cursor> live_;
  /// Reads from `live_`.
  cluster::log_follower logs_;
  /// See event_cursor::epoch.
  uint64_t epoch_ = 0;
  /// False while the cluster may have been replaced by a restored one.
  bool knows_epoch_ = false;
  uint64_t last_caught_up_ = 0;
  bool goes_on_ = false;
  std::thread thread_;
};

} // namespace touchline::front
