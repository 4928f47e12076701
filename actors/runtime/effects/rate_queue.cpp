#include "actors/runtime/effects/rate_queue.hpp"

#include "actors/runtime/effects/rate_limits.hpp"

#include <algorithm>
#include <ranges>

namespace touchline::actors {

namespace {

constexpr int64_t permit_request_interval_ms = 10;
constexpr int64_t permit_request_retry_ms = 100;

/// Short, because a new leader waits for the permits that it cannot know.
constexpr int64_t min_permit_validity_ms = 3 * permit_horizon_ms;

/// The attempts that ended quickly within this time show how many more a node can start soon.
constexpr int64_t throughput_window_ms = 2 * permit_horizon_ms;

} // namespace

rate_queue::rate_queue(const effect_options& options)
  : attempts_{options.rate.attempts},
    period_ms_{options.rate.period.count()},
    max_credit_ms_{max_arrival_overrun_ms * std::min(attempts_, options.concurrency)},
    credit_ms_{max_credit_ms_},
    valid_ms_{min_permit_validity_ms} {}

// -- calls ----------------------------------------------------------------------------------------

void rate_queue::add(uint64_t key, place at, pending_effect& call) {
  auto& x = lanes_[key];
  x.calls.emplace(at, &call);
  if (!x.sleeps_until_ms)
    make_due(key, x);
}

void rate_queue::remove(uint64_t key, place at) {
  auto& x = lanes_.at(key);
  x.calls.erase(at);
  if (!x.calls.empty())
    return;
  unschedule(key, x);
  lanes_.erase(key);
}

void rate_queue::unschedule(uint64_t key, lane& x) {
  if (const auto at = std::exchange(x.due_at, {}))
    due_.erase({*at, key});
  if (const auto until_ms = std::exchange(x.sleeps_until_ms, {}))
    sleeping_.erase({*until_ms, key});
}

void rate_queue::make_due(uint64_t key, lane& x) {
  unschedule(key, x);
  x.due_at = x.calls.begin()->first;
  due_.emplace(x.calls.begin()->first, key);
}

// -- permits --------------------------------------------------------------------------------------

size_t rate_queue::permits_of(uint64_t key) const {
  const auto at = permits_by_key_.find(key);
  return at == permits_by_key_.end() ? 0 : at->second;
}

rate_queue::permit rate_queue::take_first_permit() {
  const auto first = permits_.extract(permits_.begin()).mapped();
  if (--permits_by_key_.at(first.key) == 0)
    permits_by_key_.erase(first.key);
  return first;
}

void rate_queue::give_up_useless_permits(int64_t now_ms) {
  while (!permits_.empty()) {
    const auto& first = permits_.begin()->second;
    const auto at = lanes_.find(first.key);
    if (at != lanes_.end() && now_ms < first.expires_ms)
      return;
    if (at != lanes_.end())
      make_due(at->first, at->second);
    outcomes_.push_back({take_first_permit().id, {}});
  }
}

pending_effect* rate_queue::next_call(int64_t now_ms) {
  give_up_useless_permits(now_ms);
  if (permits_.empty() || permits_.begin()->first > now_ms)
    return nullptr;
  return lanes_.at(permits_.begin()->second.key).calls.begin()->second;
}

/// An attempt has certainly arrived when it ends. Waiting for that would waste the rate of a slow
/// service, so attempts wait only as long as their allowance and the credit last.
void rate_queue::begin_attempt(uint64_t attempt, int64_t now_ms) {
  const auto overrun_ms = std::min(credit_ms_, max_arrival_overrun_ms);
  credit_ms_ -= overrun_ms;
  spent_[attempt]
    = {take_first_permit().id, now_ms, now_ms + arrival_allowance_ms(period_ms_) + overrun_ms};
}

void rate_queue::end_attempt(uint64_t attempt, int64_t now_ms) {
  const auto spent = spent_.extract(attempt);
  if (!spent)
    return;
  settle(spent.mapped(), now_ms);
  if (now_ms - spent.mapped().started_ms >= permit_horizon_ms)
    return;
  quick_ends_ms_.push_back(now_ms);
  while (quick_ends_ms_.size() > max_calls_per_permit_request
         || quick_ends_ms_.front() < now_ms - throughput_window_ms)
    quick_ends_ms_.pop_front();
}

void rate_queue::settle(const spent_permit& spent, int64_t now_ms) {
  const auto arrived_ms = std::min(now_ms, spent.arrived_by_ms);
  credit_ms_ = std::min(max_credit_ms_, credit_ms_ + spent.arrived_by_ms - arrived_ms);
  outcomes_.push_back({spent.id, arrived_ms});
}

// -- requests -------------------------------------------------------------------------------------

size_t rate_queue::room(size_t threads, int64_t now_ms) const {
  const auto recent = static_cast<size_t>(
    quick_ends_ms_.end() - std::ranges::lower_bound(quick_ends_ms_, now_ms - throughput_window_ms));
  const auto usable = std::min(threads + recent, max_calls_per_permit_request);
  return usable - std::min(usable, permits_.size());
}

void rate_queue::add_demands(size_t limit, EffectPermitsRequest& out) {
  // One more call than can be served tells the leader how old the next one is.
  const auto per_key = std::min<size_t>(limit, attempts_) + 1;
  for (size_t listed = 0; !due_.empty() && listed < max_calls_per_permit_request
                          && requested_keys_.size() < max_keys_per_permit_request;) {
    const auto key = due_.begin()->second;
    auto& x = lanes_.at(key);
    unschedule(key, x);
    if (x.calls.size() <= permits_of(key))
      continue;
    auto& demand = *out.add_demands();
    demand.set_key(key);
    for (const auto& [at, call] :
         x.calls | std::views::drop(permits_of(key)) | std::views::take(per_key))
      demand.add_since_ms(at.first);
    listed += static_cast<size_t>(demand.since_ms_size());
    requested_keys_.push_back(key);
  }
}

std::optional<EffectPermitsRequest> rate_queue::begin_request(size_t threads, int64_t now_ms) {
  if (requested_ms_ || now_ms < next_request_ms_)
    return std::nullopt;
  give_up_useless_permits(now_ms);
  std::erase_if(spent_, [&](const auto& x) {
    const auto has_arrived = x.second.arrived_by_ms <= now_ms;
    if (has_arrived)
      settle(x.second, now_ms);
    return has_arrived;
  });
  while (!sleeping_.empty() && sleeping_.begin()->first <= now_ms) {
    const auto key = sleeping_.begin()->second;
    make_due(key, lanes_.at(key));
  }
  EffectPermitsRequest out;
  const auto limit = room(threads, now_ms);
  if (limit > 0)
    add_demands(limit, out);
  if (out.demands().empty() && outcomes_.empty())
    return std::nullopt;
  for (const auto& [id, arrived_ms] : std::exchange(outcomes_, {})) {
    auto& x = *out.add_outcomes();
    x.set_permit(id);
    x.set_is_unused(!arrived_ms);
    x.set_ago_ms(now_ms - arrived_ms.value_or(now_ms));
  }
  out.set_attempts(attempts_);
  out.set_period_ms(period_ms_);
  out.set_valid_ms(valid_ms_);
  out.set_limit(static_cast<uint32_t>(limit));
  requested_ms_ = now_ms;
  next_request_ms_ = now_ms + permit_request_interval_ms;
  return out;
}

void rate_queue::end_request(const EffectPermits* reply, int64_t now_ms) {
  const auto requested_ms = std::exchange(requested_ms_, {});
  if (!requested_ms)
    return;
  const auto keys = std::exchange(requested_keys_, {});
  if (!reply || std::cmp_not_equal(reply->again_ms_size(), keys.size())) {
    next_request_ms_ = now_ms + permit_request_retry_ms;
    for (const auto key : keys)
      if (const auto at = lanes_.find(key); at != lanes_.end())
        make_due(key, at->second);
    return;
  }
  for (const auto& x : reply->permits()) {
    permits_.emplace(now_ms + x.delay_ms(), permit{x.id(), x.key(), *requested_ms + valid_ms_});
    ++permits_by_key_[x.key()];
  }
  // A reply that waits for the disk is slower than others, so the validity falls only gradually.
  valid_ms_ = std::clamp(
    std::max(min_permit_validity_ms + 2 * (now_ms - *requested_ms), valid_ms_ - valid_ms_ / 8),
    min_permit_validity_ms, max_permit_validity_ms);
  for (const auto& [key, again_ms] : std::views::zip(keys, reply->again_ms())) {
    const auto at = lanes_.find(key);
    if (at == lanes_.end())
      continue;
    auto& x = at->second;
    unschedule(key, x);
    if (x.calls.size() <= permits_of(key))
      continue;
    x.sleeps_until_ms = now_ms + again_ms;
    sleeping_.emplace(now_ms + again_ms, key);
  }
}

std::optional<int64_t> rate_queue::next_ms(size_t threads, int64_t now_ms) const {
  auto request_ms = outcomes_.empty() ? INT64_MAX : now_ms;
  for (const auto& [attempt, spent] : spent_)
    request_ms = std::min(request_ms, spent.arrived_by_ms);
  if (const auto has_room = room(threads, now_ms) > 0; has_room && !due_.empty())
    request_ms = now_ms;
  else if (has_room && !sleeping_.empty())
    request_ms = std::min(request_ms, sleeping_.begin()->first);
  if (!permits_.empty())
    request_ms = std::min(request_ms, permits_.begin()->second.expires_ms);
  auto next = requested_ms_ ? INT64_MAX : std::max(request_ms, next_request_ms_);
  if (!permits_.empty() && threads > 0)
    next = std::min(next, permits_.begin()->first);
  return next == INT64_MAX ? std::nullopt : std::optional{next};
}

void rate_queue::reset() {
  permits_.clear();
  permits_by_key_.clear();
  spent_.clear();
  outcomes_.clear();
  quick_ends_ms_.clear();
  requested_ms_.reset();
  requested_keys_.clear();
  next_request_ms_ = 0;
  credit_ms_ = max_credit_ms_;
  for (auto& [key, x] : lanes_)
    make_due(key, x);
}

} // namespace touchline::actors
