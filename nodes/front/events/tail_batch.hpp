// The records of one poll of the logs, as the event streams share them.
#pragma once

#include "nodes/access/league_event.hpp"
#include "nodes/front/events/entity_view.hpp"
#include "nodes/front/events/event_cursor.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

/// The rules for the entity at an address. May block.
using shown_callback = std::function<entity_view(const std::string& address)>;

/// A record is decoded, and its entity's rules are looked up, only when a stream asks for it.
class tail_batch {
public:
  struct record {
    const cluster::TailRecord* stored = nullptr;
    /// Its place in its log entry.
    uint32_t number = 0;
    /// What a client has seen once it has this record.
    log_place behind = {};
    /// See keys_of_record.
    std::vector<std::string_view> keys = {};
    bool is_decoded = false;
    /// As everybody may see it.
    std::optional<nodes::league_event> event = {};
    /// Some accounts see more than `event`.
    bool is_filtered = false;
  };

  /// `answer` has the records after `start`. `shown` must outlive the batch.
  tail_batch(const event_cursor& start, cluster::TailBatch answer, const shown_callback& shown);

  /// A record as an account sees it; null if it may not, or if there is no event. Valid until the
  /// next call.
  const nodes::league_event* shown_to(const Grant& who, record& x);

  uint64_t lost_entries() const { return answer_->lost_entries(); }

  event_cursor from;
  event_cursor to;
  std::vector<record> records;
  /// The number of records decoded so far.
  uint64_t decoded = 0;

private:
  std::unique_ptr<const cluster::TailBatch> answer_;
  const shown_callback& shown_;
  std::map<std::string_view, entity_view> rules_;
  std::optional<nodes::league_event> last_shown_;
};

} // namespace touchline::front
