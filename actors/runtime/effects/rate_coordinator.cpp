#include "actors/runtime/effects/rate_coordinator.hpp"

#include "actors/runtime/effects/effect_control.hpp"
#include "actors/runtime/effects/rate_entity.hpp"
#include "actors/runtime/effects/rate_limits.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::actors {

namespace {

constexpr int64_t rate_write_timeout_ms = 10'000;
constexpr int64_t rate_claim_retry_ms = 500;

/// When a node asks again while the claim is under way.
constexpr int64_t unclaimed_poll_ms = 50;

/// Replies that wait for a write. Each node has one request at a time, so only repeated requests
/// come near it. One more is refused.
constexpr size_t max_held_permit_replies = 64;

/// Expiries are rounded up to this part of the period, so that a key has few stored entries.
constexpr int64_t stored_steps_per_period = 64;

/// A successor loses the time since the last write.
int64_t rate_progress_interval_ms(int64_t period_ms) {
  return std::max<int64_t>(period_ms / 16, 2'000);
}

} // namespace

bool is_valid_permit_request(const EffectPermitsRequest& x) {
  return x.attempts() > 0 && x.period_ms() > 0 && x.period_ms() <= max_rate_period.count()
         && x.valid_ms() > 0 && x.valid_ms() <= max_permit_validity_ms
         && x.limit() <= max_calls_per_permit_request;
}

rate_coordinator::rate_coordinator(uint32_t effect, int64_t period_ms,
                                   const effect_surroundings& around)
  : effect_{effect},
    around_{around},
    home_{around.node->routes->index_of(rate_address(effect))},
    period_ms_{period_ms} {}

bool rate_coordinator::may_store() const {
  return around_.node->routes->revisions().includes(added_in(*EffectRateClaim::descriptor()));
}

/// A simulation must be repeatable, so it is not random.
uint64_t rate_coordinator::unique_number() {
  const auto& node = *around_.node;
  const auto hash = hex_hash(
    fmt::format("{} {} {} {}", node.node, effect_, node.time->now_ms(), node.time->steady_ms()),
    ++numbers_);
  return std::stoull(hash.substr(0, 15), nullptr, 16);
}

// -- terms ----------------------------------------------------------------------------------------

/// Before `upgrade finish`, another partition stands in while 0.4.0 leads the entity's. Requests
/// reach it only during that time, so after a gap a different node may have granted permits.
void rate_coordinator::check_term() {
  if (term_
      && (!around_.is_running() || around_.node->routes->here(term_->partition) != term_->leader
          || term_->may_store != may_store()
          || (term_->partition != home_
              && now_ms() - term_->requested_ms > period_ms_ / 2 + rate_lease_slack_ms)))
    resign();
}

void rate_coordinator::resign() {
  const auto ended = std::exchange(term_, {});
  if (!ended)
    return;
  for (const auto* replies : {&ended->waiting, &ended->writing})
    for (const auto& x : *replies)
      x.reply(refuse(CONFLICT, "This node no longer grants the effect's permits."));
}

void rate_coordinator::advance() {
  check_term();
  if (!around_.is_running())
    return;
  const auto& routes = *around_.node->routes;
  if (!may_store() && routes.at(home_))
    unfinished_until_ms_
      = term_ && term_->pool
          ? std::max(term_->needed_until_ms, term_->stored_until_ms) - term_->offset_ms
          : around_.now_ms() + rate_takeover_ms(period_ms_);
  // Permits expire only while a leader measures the time, so it does not wait for a request.
  if (!term_ || term_->partition != home_)
    begin_term(home_);
  if (!term_ || !term_->pool)
    return;
  term_->pool->expire(now_ms());
  if (const auto due_ms = next_write_ms(); due_ms && *due_ms <= now_ms())
    write();
}

void rate_coordinator::begin_term(uint32_t partition) {
  const auto& routes = *around_.node->routes;
  auto leader = routes.here(partition);
  if (!leader || around_.now_ms() < next_claim_ms_ || !has_runtime_0_4(routes.revisions()))
    return;
  resign();
  term_ = std::make_shared<term>();
  term_->partition = partition;
  term_->leader = std::move(leader);
  term_->may_store = may_store();
  term_->requested_ms = now_ms();
  const auto claim = std::make_shared<EffectRateClaim>();
  claim->set_effect(std::to_string(effect_));
  claim->set_first_pause_ms(std::max<int64_t>(unfinished_until_ms_ - around_.now_ms(), 0));
  commit({number_of<EffectRateClaim>, claim}, [this](const answer& x) { take_claim(x); });
}

void rate_coordinator::take_claim(const answer& x) {
  EffectRateState stored;
  if (!term_->may_store)
    stored.set_paused_until_ms(rate_takeover_ms(period_ms_));
  else if (!stored.ParseFromString(x.body))
    return resign();
  auto& t = *term_;
  t.epoch = stored.epoch();
  t.offset_ms = stored.now_ms() - around_.now_ms();
  t.written_ms = t.requested_ms = stored.now_ms();
  t.stored_until_ms = std::max(stored.paused_until_ms(),
                               stored.uses().empty() ? 0 : stored.uses().rbegin()->until_ms());
  t.pool.emplace(stored, unique_number());
  const auto* info = catalogue_data::find(effect_);
  if (const auto pause_ms = stored.paused_until_ms() - stored.now_ms();
      info && pause_ms > rate_takeover_ms(max_unstored_period_ms))
    spdlog::warn("calls of the effect {} wait for {} s, because its recent attempts are not known "
                 "and could exceed its rate",
                 info->name, pause_ms / 1'000);
}

void rate_coordinator::commit(const outgoing_message& command, answer_callback done) {
  auto take = [this, sent_in = std::weak_ptr{term_}, done = std::move(done)](const answer& x) {
    // The answer could also have come from the next leader.
    check_term();
    if (!term_ || sent_in.lock() != term_)
      return;
    term_->is_writing = false;
    if (x.ok())
      return done(x);
    resign();
    next_claim_ms_ = around_.now_ms() + rate_claim_retry_ms;
  };
  term_->is_writing = true;
  header head;
  if (term_->may_store) {
    head.to = rate_address(effect_);
    head.id = fmt::format("effect-rate-{:015x}", unique_number());
    return around_.ask(std::move(head), command, rate_write_timeout_ms, std::move(take));
  }
  head.to = address_in_partition(effect_control::kind, term_->partition,
                                 around_.node->routes->partitions());
  head.is_linearizable = true;
  around_.ask(std::move(head),
              {number_of<PausedEffectsGet>, std::make_shared<const PausedEffectsGet>()},
              rate_write_timeout_ms, std::move(take));
}

// -- permits --------------------------------------------------------------------------------------

void rate_coordinator::take_request(const EffectPermitsRequest& request, uint32_t partition,
                                    reply_function reply) {
  period_ms_ = request.period_ms();
  check_term();
  if (around_.is_running()
      && (partition == home_ ? !term_ || term_->partition != home_ : !term_ && !may_store()))
    begin_term(partition);
  if (!term_ || term_->partition != partition || term_->waiting.size() >= max_held_permit_replies)
    return reply(refuse(CONFLICT, "This node cannot grant the effect's permits now."));
  auto& t = *term_;
  const auto now = t.requested_ms = now_ms();
  if (!t.pool) {
    EffectPermits none;
    none.mutable_again_ms()->Resize(request.demands_size(), unclaimed_poll_ms);
    return reply(none);
  }
  auto permits = t.pool->grant(request, now);
  if (permits.permits().empty())
    return reply(permits);
  const auto until_ms = now + permit_lifetime_ms(period_ms_, request.valid_ms());
  if (stores_permits()) {
    const auto step_ms = period_ms_ / stored_steps_per_period;
    auto& counts = t.unstored[(until_ms + step_ms - 1) / step_ms * step_ms];
    for (const auto& x : permits.permits())
      ++counts[x.key()];
  } else {
    t.needed_until_ms = std::max(t.needed_until_ms, until_ms);
  }
  if (!stores_permits() && until_ms <= t.leased_until_ms)
    reply(permits);
  else
    t.waiting.push_back({std::move(permits), now, std::move(reply)});
}

std::optional<int64_t> rate_coordinator::next_write_ms() const {
  const auto& t = *term_;
  if (t.is_writing)
    return std::nullopt;
  if (!t.waiting.empty()
      || (t.needed_until_ms != 0
          && t.needed_until_ms > t.leased_until_ms - rate_lease_slack_ms / 4))
    return t.written_ms;
  if (t.may_store && t.stored_until_ms > t.written_ms)
    return std::min(t.stored_until_ms, t.written_ms + rate_progress_interval_ms(period_ms_));
  return std::nullopt;
}

std::optional<int64_t> rate_coordinator::next_ms() const {
  if (!term_ || !term_->pool)
    return std::nullopt;
  return next_write_ms().transform([this](int64_t x) { return x - term_->offset_ms; });
}

void rate_coordinator::write() {
  auto& t = *term_;
  const auto now = t.written_ms = now_ms();
  auto lease_ms = t.leased_until_ms;
  if (!t.may_store)
    lease_ms
      = std::max(now + rate_takeover_ms(period_ms_), t.needed_until_ms + rate_lease_slack_ms);
  else if (t.needed_until_ms != 0)
    lease_ms = std::max(lease_ms, t.needed_until_ms + rate_lease_slack_ms);
  const auto update = std::make_shared<EffectRateUpdate>();
  update->set_effect(std::to_string(effect_));
  auto& change = *update->mutable_change();
  change.set_epoch(t.epoch);
  change.set_now_ms(now);
  change.set_pause_ms(std::max<int64_t>(lease_ms - now, 0));
  if (t.may_store)
    t.stored_until_ms = std::max(t.stored_until_ms, lease_ms);
  for (const auto& [until_ms, counts] : std::exchange(t.unstored, {})) {
    auto& uses = *change.add_uses();
    uses.set_until_ms(until_ms);
    t.stored_until_ms = std::max(t.stored_until_ms, until_ms);
    for (const auto& [key, count] : counts) {
      uses.add_keys(key);
      uses.add_counts(count);
    }
  }
  t.writing = std::exchange(t.waiting, {});
  commit({number_of<EffectRateUpdate>, update}, [this, lease_ms](const answer&) {
    term_->leased_until_ms = lease_ms;
    for (auto& [permits, granted_ms, reply] : std::exchange(term_->writing, {})) {
      for (auto& x : *permits.mutable_permits())
        x.set_delay_ms(std::max<int64_t>(granted_ms + x.delay_ms() - now_ms(), 0));
      reply(permits);
    }
  });
}

} // namespace touchline::actors
