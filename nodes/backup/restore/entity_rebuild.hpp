// Derives from the records of an entity what a store keeps of it besides them.
#pragma once

#include "actors/runtime/calls/call_table.hpp"
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "actors/runtime/time/timer_table.hpp"
#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <string>

namespace touchline::nodes {

/// One entity, from its first record on.
class entity_rebuild {
public:
  /// One sentence when this program has no such kind of entity.
  static tl::expected<entity_rebuild, std::string> begin(std::string address);

  /// Takes the next record, and puts the commands that it answers into `to`. One sentence when it
  /// has an event that this program does not know.
  tl::expected<void, std::string> add(const Record& x, storage::write_batch& to);

  /// Forgets everything: the entity is deleted, and its stream may continue after the tombstone.
  /// Fails if the tombstone is damaged.
  tl::expected<void, std::string> add_tombstone(const storage::tombstone& x);

  /// Its state and its deadline, as of the last record.
  void put_into(storage::write_batch& to) const;

  const std::string& address() const noexcept { return address_; }
  std::uint64_t position() const noexcept { return position_; }
  const google::protobuf::Message& state() const { return entity_->state_message(); }
  const actors::call_table& calls() const noexcept { return calls_; }

  /// The number of records after its last tombstone.
  std::uint64_t records() const noexcept { return position_ - tombstone_position_; }

  /// Whether it has a tombstone and no later record, or its last record ends it.
  bool is_deleted() const noexcept { return is_deleted_; }

  /// Messages that were sent to it up to this time were meant for a deleted entity, and are never
  /// delivered. 0 if it was never deleted.
  std::int64_t dropped_until_ms() const noexcept {
    return is_deleted_ ? std::numeric_limits<std::int64_t>::max() : dropped_until_ms_;
  }

  /// The number of the last message that it handled of each sender, and that it sent to each
  /// receiver.
  const std::map<std::string, std::uint64_t>& handled() const noexcept { return handled_; }
  const std::map<std::string, std::uint64_t>& sent() const noexcept { return sent_; }

private:
  entity_rebuild() = default;

  std::string address_;
  std::shared_ptr<actors::handler_guard> guard_ = actors::handler_guard::of_process();
  const actors::entity_kind* kind_ = nullptr;
  std::unique_ptr<actors::entity> entity_;
  actors::timer_table timers_;
  actors::call_table calls_;
  std::uint64_t position_ = 0;
  std::uint64_t tombstone_position_ = 0;
  bool is_deleted_ = false;
  std::int64_t dropped_until_ms_ = 0;
  std::map<std::string, std::uint64_t> handled_;
  std::map<std::string, std::uint64_t> sent_;
};

/// The number of a message: the position of its record, and its place in there.
constexpr std::uint64_t sequence_of(std::uint64_t position, int place) {
  return position << 16U | static_cast<std::uint64_t>(place);
}

/// The position of the record that sent a message.
constexpr std::uint64_t sending_position(std::uint64_t sequence) {
  return sequence >> 16U;
}

} // namespace touchline::nodes
