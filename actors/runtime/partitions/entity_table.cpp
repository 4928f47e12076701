#include "actors/runtime/partitions/entity_table.hpp"

#include "messages/runtime/address_pattern.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/log_context.hpp"
#include "messages/runtime/operations.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>

namespace touchline::actors {

namespace {

/// Entities that one `load_query` makes measure their states. The most recently active come first,
/// and later queries reach the others.
constexpr size_t max_measured_at_once = 4'096;

} // namespace

entity_table::entity_table(const runtime_options& options, const clock& time,
                           runtime_metrics& metrics)
  : options_{options},
    time_{time},
    metrics_{metrics},
    restarts_{options.entities},
    started_ms_{time.steady_ms()},
    interval_{started_ms_} {}

entity_slot* entity_table::find(uint64_t id) {
  const auto at = slots_.find(id);
  return at == slots_.end() ? nullptr : &at->second;
}

entity_slot* entity_table::find(uint64_t id, uint64_t incarnation) {
  auto* x = find(id);
  return x && x->incarnation == incarnation ? x : nullptr;
}

entity_slot* entity_table::find(const std::string& address) {
  const auto at = by_address_.find(address);
  return at == by_address_.end() ? nullptr : find(at->second);
}

entity_slot& entity_table::add(const std::string& address, const entity_kind& kind,
                               bool must_rebuild) {
  const auto id = next_slot_++;
  auto& x = slots_[id];
  x.id = id;
  x.address = address;
  x.kind = &kind;
  x.must_rebuild = must_rebuild;
  x.age = ages_.insert(ages_.end(), id);
  by_address_.emplace(address, id);
  metrics_.activations->inc();
  metrics_.active_entities->inc();
  touch(x);
  return x;
}

void entity_table::remove(entity_slot& x) {
  end_wake(x);
  by_address_.erase(x.address);
  ages_.erase(x.age);
  metrics_.active_entities->dec();
  slots_.erase(x.id);
}

void entity_table::clear() {
  metrics_.active_entities->dec(static_cast<int64_t>(slots_.size()));
  slots_.clear();
  by_address_.clear();
  ages_.clear();
  waiting_ = woken_ = 0;
}

void entity_table::begin_incarnation(entity_slot& x) {
  x.state = slot_state::running;
  x.incarnation = next_incarnation_++;
  x.is_rebuilding = std::exchange(x.must_rebuild, false) || x.is_rebuilding;
  x.ended_by = forced_end::none;
  x.has_stale_size = true;
}

// -- messages -------------------------------------------------------------------------------------

void entity_table::enqueue(entity_slot& x, waiting_message&& message) {
  ++waiting_;
  x.waiting.push_back(std::move(message));
}

waiting_message entity_table::finish_message(entity_slot& x, const entity_outcome& outcome) {
  auto message = std::move(x.waiting.front());
  x.waiting.pop_front();
  --waiting_;
  ++handled_;
  x.failures_in_a_row = 0;
  ++x.handled;
  // Nodes read the list of operators for every question, including those of `top`.
  if (number_of_message(message.content) != number_of<AuditGet>) {
    x.load.add(interval_, outcome.handler_time);
    load_.add(outcome.handler_time);
  }
  x.has_stale_size = x.has_stale_size || outcome.kind == outcome_kind::recorded;
  x.position = std::max(x.position, outcome.position);
  touch(x);
  if (outcome.is_deleted)
    expire(x);
  if (outcome.kind != outcome_kind::recorded && x.unapplied == 0)
    end_wake(x);
  return message;
}

void entity_table::note_woken(entity_slot& x) {
  if (!x.waiting.empty() && !std::exchange(x.is_woken, true))
    ++woken_;
}

void entity_table::end_wake(entity_slot& x) {
  if (std::exchange(x.is_woken, false))
    --woken_;
}

std::deque<waiting_message> entity_table::take_messages(entity_slot& x) {
  waiting_ -= x.waiting.size();
  return std::exchange(x.waiting, {});
}

void entity_table::refuse_all(const refusal& why) {
  for (auto& [id, x] : slots_)
    for (auto& message : x.waiting)
      if (message.from_outside)
        message.from.refuse(message.head().id, why);
}

// -- leaving memory -------------------------------------------------------------------------------

void entity_table::touch(entity_slot& x) {
  x.last_active_ms = time_.steady_ms();
  ages_.splice(ages_.end(), ages_, x.age);
}

void entity_table::expire(entity_slot& x) {
  x.last_active_ms -= options_.idle_ms;
  ages_.splice(ages_.begin(), ages_, x.age);
}

eviction_plan entity_table::plan_evictions() {
  eviction_plan plan;
  const auto now = time_.steady_ms();
  auto excess = slots_.size() - std::min<size_t>(slots_.size(), options_.max_active_entities);
  for (const auto id : ages_) {
    auto& x = slots_.at(id);
    if (excess == 0 && now - x.last_active_ms < options_.idle_ms)
      break;
    if (x.is_idle())
      plan.leaving.push_back(&x);
    if ((x.is_idle() || x.state == slot_state::passivating) && excess > 0)
      --excess;
  }
  plan.is_over_limit = excess > 0;
  return plan;
}

// -- failures -------------------------------------------------------------------------------------

void entity_table::note_failure(entity_slot& x, const entity_failed& failure) {
  std::optional<log_context> flow;
  if (failure.code == HANDLER_FAILED && !x.waiting.empty()) {
    auto& blamed = x.waiting.front();
    flow.emplace(blamed.head());
    ++blamed.attempts;
    blamed.is_hopeless = failure.is_final;
    blamed.error = failure.text;
  }
  if (x.ended_by != forced_end::restart)
    ++x.failures_in_a_row;
  ++x.restarts;
  metrics_.entity_restarts->inc();
  spdlog::warn("{} failed and will be restarted: {}", x.address, failure.text);
  x.state = slot_state::waiting_for_commits;
}

std::optional<int64_t> entity_table::back_off(entity_slot& x) {
  const auto delay = restarts_.note_failure(time_.steady_ms(), x.failures_in_a_row);
  if (delay)
    x.state = slot_state::backing_off;
  return delay;
}

// -- for operators --------------------------------------------------------------------------------

entity_row entity_table::row_of(const entity_slot& x) const {
  constexpr std::array states{"running", "passivating", "waiting-for-commits", "backing-off",
                              "rebuilding"};
  return {
    x.address,
    states[static_cast<size_t>(x.is_rebuilding && x.actor ? slot_state::rebuilding : x.state)],
    static_cast<uint32_t>(x.waiting.size()),
    x.handled,
    x.restarts,
    x.position,
    time_.steady_ms() - x.last_active_ms};
}

entity_rows entity_table::rows(const entity_rows_query& query) const {
  entity_rows out;
  if (!query.address.empty()) {
    if (const auto at = by_address_.find(query.address); at != by_address_.end())
      out.rows.push_back(row_of(slots_.at(at->second)));
    return out;
  }
  std::vector<const entity_slot*> found;
  for (const auto& [id, x] : slots_)
    if (x.address > query.after && fits_pattern(query.pattern, x.address))
      found.push_back(&x);
  const auto count = std::min(found.size(), query.limit);
  std::ranges::partial_sort(found, found.begin() + static_cast<std::ptrdiff_t>(count), {},
                            [](const entity_slot* x) -> const std::string& { return x->address; });
  for (size_t i = 0; i < count; ++i)
    out.rows.push_back(row_of(*found[i]));
  return out;
}

load_rows entity_table::loads(const load_query& query, std::vector<caf::actor>& to_measure) {
  load_rows out;
  const auto clock_offset_ms = time_.now_ms() - time_.steady_ms();
  for (auto id = ages_.rbegin(); id != ages_.rend(); ++id) {
    auto& x = slots_.at(*id);
    if (!fits_pattern(query.pattern, x.address))
      continue;
    const auto rates = x.load.rates(interval_);
    out.rows.push_back({x.address, rates.messages_per_second, rates.handler_ms_per_second,
                        static_cast<uint32_t>(x.waiting.size()), x.restarts, x.state_bytes,
                        (x.last_active_ms + clock_offset_ms) / 1'000});
    // Once in an interval, however many people watch.
    if (x.has_stale_size && x.measured_in != interval_.number() && x.state == slot_state::running
        && to_measure.size() < max_measured_at_once) {
      x.has_stale_size = false;
      x.measured_in = interval_.number();
      to_measure.push_back(x.actor);
    }
  }
  return out;
}

census entity_table::take_census() const {
  census out;
  for (const auto& [id, x] : slots_)
    ++out.active[x.kind->name];
  out.up_ms = time_.steady_ms() - started_ms_;
  return out;
}

} // namespace touchline::actors
