#include "nodes/tenants/restored_state.hpp"

#include "actors/runtime/effects/effect_control.hpp"
#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/effects/rate_entity.hpp"
#include "actors/runtime/effects/rate_limits.hpp"
#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "actors/runtime/time/deadline_table.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/erasure/stored_tenant.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/subscriptions/stored_feed.hpp"
#include "nodes/tenants/tenant_writer.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

using amendment_list = tl::expected<std::vector<restore_amendment>, std::string>;

/// Only the cluster's record is announced, because every feed has it.
amendment_list amendments_of_feeds(const storage::store& from, const restore_circumstances& how) {
  const auto prefix = feed_address({});
  const auto addresses = addresses_with(from, prefix);
  const auto last_base = read_position_base(from);
  if (!addresses || !last_base)
    return tl::unexpected{addresses ? last_base.error().text + '.' : addresses.error()};
  std::set feeds{feed_key({})};
  for (const auto& address : *addresses)
    feeds.insert(address.substr(prefix.size()));
  std::vector<restore_amendment> out;
  for (const auto& feed : feeds) {
    auto end = read_feed_end(from, feed);
    if (!end)
      return tl::unexpected{end.error().text + '.'};
    const auto tenant = tenant_of_feed(feed);
    Replacement change;
    change.set_position_base(next_position_base(*last_base, how.now_ms));
    end->positions.add_restore(end->length, change.position_base());
    change.mutable_spans()->Add(end->positions.spans().begin(), end->positions.spans().end());
    change.set_is_silent(!tenant.empty() || !how.replaced.empty());
    out.push_back({actors::replacements_address(tenant), {change.SerializeAsString()}});
  }
  return out;
}

/// An acknowledgement can survive although the feed's records that it refers to are lost. Its
/// subscription would then pass over new events.
amendment_list amendments_of_subscriptions(const storage::store& from) {
  const auto prefix = std::string{actors::subscription_list::kind} + '/';
  const auto addresses = addresses_with(from, prefix);
  if (!addresses)
    return tl::unexpected{addresses.error()};
  std::vector<restore_amendment> out;
  for (const auto& address : *addresses) {
    const auto all = read_state_of<Subscriptions>(from, address);
    const auto end = read_feed_end(from, address.substr(prefix.size()));
    if (!all || !end)
      return tl::unexpected{all ? end.error().text + '.' : all.error()};
    auto& events = out.emplace_back(restore_amendment{address, {}}).events;
    for (const auto& x : all->subscriptions()) {
      if (std::max(x.position(), x.history_end()) <= end->length)
        continue;
      SubscriptionEvent change;
      change.set_name(x.name());
      change.mutable_moved()->set_position(std::min(x.position(), end->length));
      change.mutable_moved()->set_history_end(std::min(x.history_end(), end->length));
      events.push_back(change.SerializeAsString());
    }
  }
  return out;
}

/// Effects without pending calls are paused too, because a restored timer or message can make a
/// call that the old cluster has already made.
amendment_list amendments_of_effects(const storage::store& from) {
  const std::string address{actors::effect_control_address};
  const auto last = from.last_position(address);
  if (!last)
    return tl::unexpected{last.error().text + '.'};
  auto pauses = *last == 0 ? PausedEffects{} : read_state_of<PausedEffects>(from, address);
  if (!pauses)
    return tl::unexpected{pauses.error()};
  std::vector<std::string> names;
  for (const auto& effect : actors::installed_effects()) {
    if (effect.options.is_safe_to_repeat
        || extension<tenant_rules>().holds_only_pending_calls(effect.number))
      continue;
    auto& all = *pauses->mutable_paused();
    const auto known = std::find_if(
      all.begin(), all.end(), [&effect](const auto& x) { return x.number() == effect.number; });
    auto& entry = known == all.end() ? *all.Add() : *known;
    entry.set_number(effect.number);
    entry.set_by_restore(true);
    names.push_back(catalogue_data::find(effect.number)->name);
  }
  if (names.empty())
    return {};
  auto note = fmt::format("These effects are paused, because the old cluster may already have run "
                          "their calls: {}. Start the server, review the calls with `effects` in "
                          "the shell, and then enter `effects resume`.",
                          fmt::join(names, ", "));
  return std::vector{restore_amendment{address, {pauses->SerializeAsString()}, std::move(note)}};
}

/// The old cluster may have used up each rate just before it stopped.
amendment_list amendments_of_rates() {
  std::vector<restore_amendment> out;
  for (const auto& effect : actors::installed_effects()) {
    if (effect.options.rate.attempts == 0)
      continue;
    EffectRateChange change;
    change.set_pause_ms(actors::rate_takeover_ms(effect.options.rate.period.count()));
    out.push_back(
      {actors::rate_address(effect.number),
       {change.SerializeAsString()},
       fmt::format("Calls of {} wait for {} s after the start, because the old cluster "
                   "may have used up its rate.",
                   catalogue_data::find(effect.number)->name, change.pause_ms() / 1'000)});
  }
  return out;
}

tl::expected<entity_rebuild, std::string> replay_restored(const storage::store& from,
                                                          const std::string& address) {
  auto entity = entity_rebuild::begin(address);
  const auto stored = from.read_tombstone(address);
  if (!entity || !stored)
    return tl::unexpected{entity ? stored.error().text + '.' : entity.error()};
  const auto& tombstone = *stored;
  auto added = tombstone ? entity->add_tombstone(*tombstone) : tl::expected<void, std::string>{};
  const auto read = read_whole_stream(from, address, [&](uint64_t, std::string_view bytes) {
    Record record;
    record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    storage::write_batch commands;
    added = added.and_then([&] { return entity->add(record, commands); });
    return added.has_value();
  });
  if (!read || !added)
    return tl::unexpected{read ? added.error() : read.error().text + '.'};
  return entity;
}

Record record_of_restore(const entity_rebuild& entity, int64_t now_ms) {
  return record_of_load(entity.position() + 1, "restore", now_ms);
}

tl::expected<void, std::string> append_restored(storage::store& to, entity_rebuild& entity,
                                                const Record& record) {
  storage::write_batch batch;
  return entity.add(record, batch).and_then([&] {
    batch.append(entity.address(), record.position(), record.SerializeAsString());
    entity.put_into(batch);
    return to.commit({&batch, 1}).map_error([](const auto& why) { return why.text + '.'; });
  });
}

tl::expected<void, std::string> append_amendment(storage::store& to,
                                                 const restore_amendment& change, int64_t now_ms) {
  auto entity = replay_restored(to, change.address);
  if (!entity)
    return tl::unexpected{std::move(entity.error())};
  if (entity->is_deleted())
    return {};
  auto record = record_of_restore(*entity, now_ms);
  record.mutable_event()->Add(change.events.begin(), change.events.end());
  return append_restored(to, *entity, record);
}

/// By the effect's name.
using held_calls = std::map<std::string, uint64_t>;

/// Records the entity's pending calls again, marked as a load would mark them.
tl::expected<void, std::string> hold_calls_of(storage::store& in, const std::string& address,
                                              int64_t now_ms, held_calls& held) {
  auto entity = replay_restored(in, address);
  if (!entity)
    return tl::unexpected{std::move(entity.error())};
  auto record = record_of_restore(*entity, now_ms);
  for (const auto& [id, call] : entity->calls().open()) {
    const auto effect = call.request().number();
    if (!actors::is_effect(call) || !extension<tenant_rules>().holds_only_pending_calls(effect))
      continue;
    auto& marked = *record.mutable_calls()->add_opened() = call;
    marked.set_is_loaded(true);
    ++held[catalogue_data::find(effect)->name];
  }
  if (!record.has_calls())
    return {};
  return append_restored(in, *entity, record);
}

/// Returns a note for the operator, or an empty string if no call was pending.
tl::expected<std::string, std::string> hold_pending_calls(storage::store& in, int64_t now_ms) {
  constexpr size_t page_size = 1'024;
  held_calls held;
  for (std::string after;;) {
    const auto page = in.deadlines(after, page_size);
    if (!page)
      return tl::unexpected{page.error().text + '.'};
    if (page->empty())
      break;
    for (const auto& x : *page)
      if (actors::stored_deadline::decode(x.deadline_ms).has_effects)
        if (auto done = hold_calls_of(in, x.address, now_ms, held); !done)
          return tl::unexpected{std::move(done.error())};
    after = page->back().address;
  }
  if (held.empty())
    return {};
  std::vector<std::string> counts;
  for (const auto& [name, count] : held)
    counts.push_back(counted(count, "pending call") + " of " + name);
  return fmt::format(
    "Held {}, because the old cluster may already have run them. Start the server, "
    "review them with `effects` in the shell, and enter `effects retry` to run "
    "them.",
    fmt::join(counts, " and "));
}

} // namespace

tl::expected<std::vector<std::string>, std::string> amend_restored_state(
  storage::store& restored, const restore_circumstances& how, const revocation_source& later) {
  std::vector<std::string> notes;
  for (const auto& list : {amendments_of_feeds(restored, how),
                           amendments_of_subscriptions(restored), amendments_of_effects(restored),
                           amendments_of_rates(), amendments_of_tokens(restored, later),
                           extension<tenant_rules>().amendments(restored, how)}) {
    if (!list)
      return tl::unexpected{list.error()};
    for (const auto& change : *list) {
      if (!change.note.empty())
        notes.push_back(change.note);
      if (change.events.empty())
        continue;
      if (auto done = append_amendment(restored, change, how.now_ms); !done)
        return tl::unexpected{std::move(done.error())};
    }
  }
  auto held = how.is_from_backup ? hold_pending_calls(restored, how.now_ms) : std::string{};
  if (!held)
    return tl::unexpected{std::move(held.error())};
  if (!held->empty())
    notes.push_back(std::move(*held));
  return notes;
}

} // namespace touchline::nodes
