// The permits of one effect, in the memory of the node that grants them. A rate of N attempts gives
// each key N tokens. A token is free again one period after its attempt has reached the service.
#pragma once

#include "messages/runtime/effects.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace touchline::actors {

class permit_pool {
public:
  /// Counts the permits in `stored`, whose clock all later times follow. Its own permits have the
  /// ids after `last_id`.
  permit_pool(const EffectRateState& stored, uint64_t last_id);

  /// Takes the request's outcomes, and serves its demands. Delays count from `now_ms`.
  EffectPermits grant(const EffectPermitsRequest& request, int64_t now_ms);

  /// Forgets keys that no longer count.
  void expire(int64_t now_ms);

  /// Tokens and keys, which `max_counted_permits` limits.
  size_t size() const noexcept { return tokens_ + keys_.size(); }

private:
  /// By the time when it is free: the id of the permit whose outcome is awaited, or 0.
  using token_list = std::multimap<int64_t, uint64_t>;

  /// A node that has calls left after its last request.
  struct waiting_node {
    std::string node;
    int64_t since_ms = 0;
    int64_t until_ms = 0;
  };

  struct key_state {
    /// Tokens that have been free for long are left out.
    token_list tokens;
    std::vector<waiting_node> waiting;
    /// Until then, an outcome may free a token earlier than `tokens` says.
    int64_t unsettled_until_ms = 0;
    int64_t needed_until_ms = 0;
  };

  struct open_permit {
    key_state* key = nullptr;
    token_list::iterator token;
    int64_t start_ms = 0;
  };

  key_state& state_of(uint64_t key);
  void add_token(key_state& key, int64_t free_ms, uint64_t permit);
  void remove_first_token(key_state& key);
  void settle(const EffectPermitsRequest::Outcome& outcome, int64_t period_ms, int64_t now_ms);
  /// Returns when to ask again.
  int64_t serve(const EffectPermitsRequest& request, const EffectPermitsRequest::Demand& demand,
                int64_t now_ms, EffectPermits& out);

  std::unordered_map<uint64_t, key_state> keys_;
  /// Each key once, with the time to check whether it is still needed.
  std::set<std::pair<int64_t, uint64_t>> expiries_;
  std::unordered_map<uint64_t, open_permit> open_;
  size_t tokens_ = 0;
  int64_t paused_until_ms_;
  uint64_t last_id_;
};

} // namespace touchline::actors
