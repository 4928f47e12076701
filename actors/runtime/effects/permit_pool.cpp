#include "actors/runtime/effects/permit_pool.hpp"

#include "actors/runtime/effects/rate_limits.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// A node that is this late with its next request no longer counts as waiting.
constexpr int64_t waiting_node_timeout_ms = 2'000;

/// How often a node asks while it cannot be told when a token will be free.
int64_t permit_poll_ms(int64_t period_ms) {
  return std::clamp<int64_t>(period_ms / 20, 10, 1'000);
}

/// How long a free token is kept for the node with the oldest call. A node that is slow or dead
/// therefore wastes only a small part of the rate.
int64_t token_reserve_ms(int64_t period_ms) {
  return std::min<int64_t>(period_ms / 20, 10'000);
}

} // namespace

permit_pool::permit_pool(const EffectRateState& stored, uint64_t last_id)
  : paused_until_ms_{stored.paused_until_ms()},
    last_id_{last_id} {
  for (const auto& uses : stored.uses())
    for (int i = 0; i < uses.keys_size(); ++i)
      for (uint32_t n = 0; n < uses.counts(i); ++n)
        add_token(state_of(uses.keys(i)), uses.until_ms(), 0);
}

permit_pool::key_state& permit_pool::state_of(uint64_t key) {
  const auto [at, is_new] = keys_.try_emplace(key);
  if (is_new)
    expiries_.emplace(0, key);
  return at->second;
}

void permit_pool::add_token(key_state& key, int64_t free_ms, uint64_t permit) {
  const auto token = key.tokens.emplace(free_ms, permit);
  ++tokens_;
  key.needed_until_ms = std::max(key.needed_until_ms, free_ms);
  if (permit != 0)
    open_[permit] = {&key, token};
}

void permit_pool::remove_first_token(key_state& key) {
  open_.erase(key.tokens.begin()->second);
  key.tokens.erase(key.tokens.begin());
  --tokens_;
}

void permit_pool::expire(int64_t now_ms) {
  while (!expiries_.empty() && expiries_.begin()->first < now_ms) {
    const auto hash = expiries_.extract(expiries_.begin()).value().second;
    auto& key = keys_.at(hash);
    if (key.needed_until_ms >= now_ms) {
      expiries_.emplace(key.needed_until_ms, hash);
      continue;
    }
    while (!key.tokens.empty())
      remove_first_token(key);
    keys_.erase(hash);
  }
}

EffectPermits permit_pool::grant(const EffectPermitsRequest& request, int64_t now_ms) {
  expire(now_ms);
  for (const auto& outcome : request.outcomes())
    settle(outcome, request.period_ms(), now_ms);
  EffectPermits out;
  for (const auto& demand : request.demands())
    out.add_again_ms(serve(request, demand, now_ms, out));
  return out;
}

void permit_pool::settle(const EffectPermitsRequest::Outcome& outcome, int64_t period_ms,
                         int64_t now_ms) {
  const auto open = open_.extract(outcome.permit());
  if (!open)
    return;
  const auto& [key, token, start_ms] = open.mapped();
  const auto ago_ms = std::clamp<int64_t>(outcome.ago_ms(), 0, padded_period_ms(period_ms));
  auto moved = key->tokens.extract(token);
  moved.key() = outcome.is_unused()
                  ? std::max(start_ms, now_ms)
                  : std::min(moved.key(), now_ms - ago_ms + padded_period_ms(period_ms));
  moved.mapped() = 0;
  key->tokens.insert(std::move(moved));
}

int64_t permit_pool::serve(const EffectPermitsRequest& request,
                           const EffectPermitsRequest::Demand& demand, int64_t now_ms,
                           EffectPermits& out) {
  const auto period_ms = request.period_ms();
  const auto poll_ms = permit_poll_ms(period_ms);
  const auto ask_for = [&](int64_t free_ms) {
    return std::clamp(free_ms - permit_horizon_ms - now_ms, poll_ms,
                      std::max(poll_ms, period_ms / 4));
  };
  if (size() >= max_counted_permits && !keys_.contains(demand.key()))
    return std::max(poll_ms, period_ms / 20);
  auto& key = state_of(demand.key());
  while (!key.tokens.empty() && key.tokens.begin()->first + token_reserve_ms(period_ms) < now_ms)
    remove_first_token(key);
  std::erase_if(key.waiting, [&](const waiting_node& x) {
    return x.node == request.node() || x.until_ms < now_ms;
  });
  auto rival_since_ms = INT64_MAX;
  for (const auto& x : key.waiting)
    rival_since_ms = std::min(rival_since_ms, x.since_ms);

  const auto lifetime_ms = permit_lifetime_ms(period_ms, request.valid_ms());
  int64_t again_ms = 0;
  auto call = demand.since_ms().begin();
  for (; call != demand.since_ms().end() && std::cmp_less(out.permits_size(), request.limit());
       ++call) {
    const auto is_used_up = key.tokens.size() >= request.attempts()
                            || (size() >= max_counted_permits && !key.tokens.empty());
    const auto start_ms
      = std::max({now_ms, paused_until_ms_, is_used_up ? key.tokens.begin()->first : 0});
    // After a failover or a lower rate, there can be more tokens than the rate allows.
    if (start_ms > now_ms + permit_horizon_ms || key.tokens.size() > request.attempts()
        || (is_used_up && *call > rival_since_ms)) {
      again_ms = now_ms < key.unsettled_until_ms ? poll_ms : ask_for(start_ms);
      break;
    }
    if (is_used_up)
      remove_first_token(key);
    add_token(key, now_ms + lifetime_ms, ++last_id_);
    open_[last_id_].start_ms = start_ms;
    key.unsettled_until_ms = std::max(key.unsettled_until_ms, now_ms + lifetime_ms - period_ms);
    auto& permit = *out.add_permits();
    permit.set_id(last_id_);
    permit.set_key(demand.key());
    permit.set_delay_ms(start_ms - now_ms);
  }
  if (call != demand.since_ms().end()) {
    const auto until_ms = now_ms + again_ms + waiting_node_timeout_ms;
    key.waiting.push_back({request.node(), *call, until_ms});
    key.needed_until_ms = std::max(key.needed_until_ms, until_ms);
  }
  return again_ms;
}

} // namespace touchline::actors
