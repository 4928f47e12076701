// Fetches the records that a page of a feed refers to, with one read for each run of an entity.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/subscriptions/stored_feed.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>

namespace touchline::nodes {

/// A record that is still missing this long after the feed took it was lost in a restore.
inline constexpr int64_t lost_record_ms = 60'000;

/// Belongs to one thread.
class feed_records {
public:
  /// `access` must outlive it. `page` has the entries that may be asked for.
  feed_records(league_access& access, std::span<const feed_entry> page);

  /// An entry's record. It is empty if its entity has been deleted, or a restore has lost it. For
  /// the record that deleted an entity, it is the tombstone. Fails if it cannot be read yet.
  tl::expected<std::string, refusal> take(const feed_entry& entry);

  /// Whether an entry's record deleted an entity that a load brings back, or has brought back.
  tl::expected<bool, refusal> is_undone_deletion(const feed_entry& entry,
                                                 const std::string& record) const;

private:
  struct entity_records {
    /// The last position that the page has.
    uint64_t last = 0;
    /// Everything up to here is known to be gone, unless it is in `records`.
    uint64_t gone_until = 0;
    std::map<uint64_t, std::string> records = {};
  };

  storage::result<bool> fetch(const feed_entry& entry, entity_records& own) const;

  league_access& access_;
  std::map<std::string, entity_records> entities_;
};

} // namespace touchline::nodes
