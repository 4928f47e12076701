// The few fields of a record that storage needs for its indexes. Everything else in a record is
// opaque here. The field numbers are those of messages/runtime/record.proto.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// Views into the record's bytes. Bytes that are not a record have no facts.
struct record_facts {
  /// The id of the flow that the record belongs to.
  std::string_view flow = {};
  /// The id of the command that it handled; empty for a message between entities.
  std::string_view command = {};
  /// The command is answered by a later record.
  bool is_deferred = false;
  /// The ids of the earlier commands that it answers.
  std::vector<std::string_view> late_commands = {};
  /// It deletes its entity.
  bool ends_entity = false;
  /// Milliseconds since 1970.
  std::int64_t handled_ms = 0;
  /// How much earlier than `handled_ms` it may have been handled.
  std::int64_t ahead_ms = 0;
  /// The number of the message that it handled.
  std::uint32_t message = 0;
  /// When its flow began, in milliseconds since 1970; never negative.
  std::int64_t began_ms = 0;
  /// No other message caused this one.
  bool begins_flow = false;
  bool is_from_entity = false;
  /// The message became a dead letter.
  bool is_set_aside = false;
  /// How much later than `handled_ms` it may have been handled.
  std::int64_t behind_ms = 0;

  /// The time from which its age counts, wherever age has irreversible effects.
  std::int64_t latest_ms() const noexcept { return handled_ms + behind_ms; }

  /// Whether the record handled or answered the command with this id.
  bool has_command(std::string_view id) const noexcept;
};

/// Reads the facts of a record.
record_facts facts_of(std::string_view record);

/// The record without its events, messages and timers: what a tombstone keeps of it.
std::string without_content(std::string_view record);

/// A record that has this one's events and no other field; nothing if the bytes are not a record.
std::optional<std::string> only_events(std::string_view record);

} // namespace touchline::storage
