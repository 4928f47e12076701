#include "actors/runtime/effects/rate_entity.hpp"

#include "actors/runtime/effects/rate_limits.hpp"

#include <algorithm>
#include <map>
#include <stdexcept>

namespace touchline::actors {

namespace {

void merge_rate_uses(const EffectRateUses& added, EffectRateUses& into) {
  if (added.keys_size() != added.counts_size())
    throw std::out_of_range{"The event does not have a count for each key."};
  std::map<uint64_t, uint32_t> counts;
  for (int i = 0; i < added.keys_size(); ++i)
    counts[added.keys(i)] += added.counts(i);
  for (int i = 0; i < into.keys_size() && !counts.empty(); ++i)
    if (const auto known = counts.extract(into.keys(i)))
      into.set_counts(i, into.counts(i) + known.mapped());
  for (const auto& [key, count] : counts) {
    into.add_keys(key);
    into.add_counts(count);
  }
}

/// Adds an entry if there is none.
EffectRateUses& rate_uses_until(int64_t until_ms, EffectRateState& stored) {
  auto& all = *stored.mutable_uses();
  auto at = static_cast<int>(
    std::ranges::lower_bound(stored.uses(), until_ms, {}, &EffectRateUses::until_ms)
    - stored.uses().begin());
  if (at == all.size() || all[at].until_ms() != until_ms) {
    all.Add()->set_until_ms(until_ms);
    std::rotate(all.pointer_begin() + at, all.pointer_end() - 1, all.pointer_end());
  }
  return all[at];
}

/// Removes expired permits, and replaces those beyond the limit with a pause for all keys.
void trim_rate_uses(EffectRateState& stored) {
  size_t size = 0;
  for (const auto& x : stored.uses())
    size += static_cast<size_t>(x.keys_size());
  int removed = 0;
  for (const auto& x : stored.uses()) {
    if (x.until_ms() > stored.now_ms() && size <= max_stored_permits)
      break;
    stored.set_paused_until_ms(std::max(stored.paused_until_ms(), x.until_ms()));
    size -= static_cast<size_t>(x.keys_size());
    ++removed;
  }
  stored.mutable_uses()->DeleteSubrange(0, removed);
}

} // namespace

decided<EffectRateChange> rate_entity::decide(state stored, const EffectRateClaim& claim,
                                              const header&) {
  event change;
  change.set_epoch(stored.epoch() + 1);
  change.set_pause_ms(stored.epoch() == 0 ? claim.first_pause_ms() : 0);
  apply(stored, change);
  return decision<event>{}.record(change).answer_with(stored);
}

decided<EffectRateChange> rate_entity::decide(const state& stored, const EffectRateUpdate& update,
                                              const header&) {
  if (update.change().epoch() != stored.epoch())
    return refuse(CONFLICT, "Another node grants this effect's permits now.");
  return decision<event>{}.record(update.change());
}

decided<EffectRateChange> rate_entity::decide(const state&, const EffectPermitsRequest&,
                                              const header&) {
  return refuse(UNSUPPORTED, "Only a leader grants permits, and only to the cluster's nodes.");
}

void rate_entity::apply(state& stored, const event& change) {
  stored.set_epoch(std::max(stored.epoch(), change.epoch()));
  stored.set_now_ms(std::max(stored.now_ms(), change.now_ms()));
  stored.set_paused_until_ms(
    std::max(stored.paused_until_ms(), stored.now_ms() + change.pause_ms()));
  for (const auto& x : change.uses())
    merge_rate_uses(x, rate_uses_until(x.until_ms(), stored));
  trim_rate_uses(stored);
}

std::string rate_address(uint32_t effect) {
  return std::string{rate_entity::kind} + '/' + std::to_string(effect);
}

} // namespace touchline::actors
