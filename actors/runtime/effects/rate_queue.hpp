// The calls of one effect that wait for its rate on one node, and the node's permits. It decides
// what to request, and which call gets a permit. All times are by the executor's clock.
#pragma once

#include "messages/runtime/effects.hpp"
#include "touchline/application.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace touchline::actors {

struct pending_effect;

class rate_queue {
public:
  /// Since when a call has waited, as a date, and a number that keeps arrivals in order.
  using place = std::pair<int64_t, uint64_t>;

  explicit rate_queue(const effect_options& options);

  void add(uint64_t key, place at, pending_effect& call);
  void remove(uint64_t key, place at);

  /// The oldest call of a key whose permit is valid now, or null. Gives up useless permits.
  pending_effect* next_call(int64_t now_ms);

  /// Spends that permit on an attempt.
  void begin_attempt(uint64_t attempt, int64_t now_ms);
  void end_attempt(uint64_t attempt, int64_t now_ms);

  /// The request to send now, if there is one, without its effect and node. `threads` is the
  /// number of attempts that could start.
  std::optional<EffectPermitsRequest> begin_request(size_t threads, int64_t now_ms);

  /// Takes the reply, or null if the request has failed.
  void end_request(const EffectPermits* reply, int64_t now_ms);
  bool is_requesting() const noexcept { return requested_ms_.has_value(); }

  /// When `next_call` or `begin_request` has something to do.
  std::optional<int64_t> next_ms(size_t threads, int64_t now_ms) const;

  /// Forgets permits and times, because the clock has changed.
  void reset();

private:
  /// The waiting calls of one key. It is in `due_` or `sleeping_`, unless it is in the current
  /// request or has a permit for each call.
  struct lane {
    std::map<place, pending_effect*> calls;
    std::optional<place> due_at;
    std::optional<int64_t> sleeps_until_ms;
  };

  struct permit {
    uint64_t id = 0;
    uint64_t key = 0;
    int64_t expires_ms = 0;
  };

  /// A permit whose attempt may not have reached the service yet.
  struct spent_permit {
    uint64_t id = 0;
    int64_t started_ms = 0;
    int64_t arrived_by_ms = 0;
  };

  struct outcome {
    uint64_t id = 0;
    /// Nothing if it was not used.
    std::optional<int64_t> arrived_ms;
  };

  void unschedule(uint64_t key, lane& x);
  void make_due(uint64_t key, lane& x);
  permit take_first_permit();
  void give_up_useless_permits(int64_t now_ms);
  void settle(const spent_permit& spent, int64_t now_ms);
  size_t permits_of(uint64_t key) const;
  /// How many more permits the node can use in time.
  size_t room(size_t threads, int64_t now_ms) const;
  void add_demands(size_t limit, EffectPermitsRequest& out);

  const uint32_t attempts_;
  const int64_t period_ms_;
  const int64_t max_credit_ms_;
  /// What attempts have left of their arrival allowance, which later ones may use.
  int64_t credit_ms_;

  std::unordered_map<uint64_t, lane> lanes_;
  std::set<std::pair<place, uint64_t>> due_;
  std::set<std::pair<int64_t, uint64_t>> sleeping_;

  /// By the time from which they are valid.
  std::multimap<int64_t, permit> permits_;
  std::unordered_map<uint64_t, size_t> permits_by_key_;
  /// By attempt. There are at most `concurrency`.
  std::map<uint64_t, spent_permit> spent_;
  std::vector<outcome> outcomes_;
  /// When quick attempts have recently ended.
  std::deque<int64_t> quick_ends_ms_;

  std::optional<int64_t> requested_ms_;
  std::vector<uint64_t> requested_keys_;
  int64_t next_request_ms_ = 0;
  int64_t valid_ms_;
};

} // namespace touchline::actors
