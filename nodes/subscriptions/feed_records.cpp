#include "nodes/subscriptions/feed_records.hpp"

#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/time/clock.hpp"
#include "storage/streams/record_facts.hpp"

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

namespace touchline::nodes {

namespace {

/// Read ahead for one entity.
constexpr size_t feed_read_ahead_bytes = size_t{64} << 10;

constexpr int64_t feed_record_timeout_ms = 1'000;

/// Long enough for a leader that has been replaced to find that out.
constexpr std::chrono::seconds lost_record_pause{2};

} // namespace

feed_records::feed_records(league_access& access, std::span<const feed_entry> page)
  : access_{access} {
  for (const auto& x : page) {
    auto& own = entities_[x.address];
    own.last = std::max(own.last, x.position);
  }
}

tl::expected<std::string, refusal> feed_records::take(const feed_entry& entry) {
  auto& own = entities_.at(entry.address);
  auto found = fetch(entry, own);
  // A single server writes committed records to its store a little later.
  if (found == false && access_.wait_until_readable(feed_record_timeout_ms))
    found = fetch(entry, own);
  if (found == false
      && is_due_or_misdated(entry.added_ms + lost_record_ms, actors::system_clock().now_ms(),
                            lost_record_ms)) {
    std::this_thread::sleep_for(lost_record_pause);
    found = fetch(entry, own);
    if (found == false) {
      own.gone_until = own.last;
      found = true;
    }
  }
  if (!found)
    return tl::unexpected{actors::to_refusal(found.error())};
  if (!*found)
    return refuse(UNAVAILABLE, "The next event cannot be read yet. Try again in a few seconds.");
  auto record = own.records.extract(entry.position);
  return record ? std::move(record.mapped()) : std::string{};
}

tl::expected<bool, refusal> feed_records::is_undone_deletion(const feed_entry& entry,
                                                             const std::string& record) const {
  Record parsed;
  if (!storage::facts_of(record).ends_entity || !parsed.ParseFromString(record))
    return false;
  if (parsed.cause().id().starts_with(actors::replacement_id_prefix))
    return true;
  const auto next = access_.store().read_record(entry.address, entry.position + 1);
  if (!next)
    return tl::unexpected{actors::to_refusal(next.error())};
  const auto& bytes = *next;
  return bytes && parsed.ParseFromString(*bytes) && !actors::is_placeholder(parsed);
}

/// Whether the record is in `own` now, or is known to be gone.
storage::result<bool> feed_records::fetch(const feed_entry& entry, entity_records& own) const {
  const auto is_known
    = [&] { return entry.position <= own.gone_until || own.records.contains(entry.position); };
  if (is_known())
    return true;
  const auto read = access_.store().read_stream(
    entry.address, entry.position, {own.last - entry.position + 1, feed_read_ahead_bytes},
    [&own](uint64_t position, std::string_view bytes) {
      own.records.emplace(position, bytes);
      return true;
    });
  if (!read)
    return tl::unexpected{read.error()};
  if (is_known())
    return true;
  auto deleted = access_.store().read_tombstone(entry.address);
  if (!deleted)
    return tl::unexpected{std::move(deleted.error())};
  if (auto& tombstone = *deleted) {
    own.gone_until = tombstone->position;
    own.records.emplace(tombstone->position, std::move(tombstone->bytes));
  }
  return is_known();
}

} // namespace touchline::nodes
