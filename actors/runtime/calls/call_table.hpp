// The calls that one entity waits for, those that it has yet to answer, and those that it had no
// room for. Records change them, and snapshots keep them. See docs/adr/0097-calls-and-effects.md.
#pragma once

#include "messages/runtime/record.pb.h"

#include <cstdint>
#include <map>
#include <ranges>
#include <string>
#include <string_view>

namespace touchline::actors {

inline bool is_effect(const OpenCall& call) {
  return call.to().empty();
}

/// Whether a call to an entity has found its receiver overloaded. It then holds its request and its
/// flow, whose time is when it began to wait.
inline bool has_waited(const OpenCall& call) {
  return !is_effect(call) && call.flow().time_ms() != 0;
}

/// An entry of the waiting list. It is stored like a deferred call, but without a message.
IncomingCall list_entry(const std::string& from, uint64_t call);

/// The `header::id` under which a handler answers a call later.
std::string id_of(const IncomingCall& call);

/// The name of the timer for a call's timeout.
std::string timeout_timer(uint64_t call);

/// The name of the timer that sends a waiting call again. It does not run while the call is on its
/// way, so only one copy of the call exists at a time.
std::string retry_timer(uint64_t call);

/// Reverses `timeout_timer` and `retry_timer`; 0 for any other timer.
uint64_t call_of_timer(std::string_view name);

class call_table {
public:
  void apply(const CallChanges& changes);
  void save(EntitySnapshot& snapshot) const;

  /// Null if the call has ended.
  const OpenCall* find(uint64_t id) const;
  /// By `id_of`. Null if the call was not deferred, or has been answered.
  const IncomingCall* find_deferred(const std::string& id) const;

  const std::map<uint64_t, OpenCall>& open() const noexcept { return open_; }
  const std::map<std::string, IncomingCall>& deferred() const noexcept { return deferred_; }
  /// The calls that found this entity overloaded, oldest first.
  auto waiting_list() const { return std::views::values(waiting_); }
  bool is_listed(const IncomingCall& call) const { return places_.contains(id_of(call)); }
  uint64_t last_id() const noexcept { return last_id_; }
  bool has_effects() const noexcept { return effects_ > 0; }

private:
  std::map<uint64_t, OpenCall> open_;
  std::map<std::string, IncomingCall> deferred_;
  /// By a number that rises with each entry, and those numbers by `id_of`.
  std::map<uint64_t, IncomingCall> waiting_;
  std::map<std::string, uint64_t> places_;
  uint64_t last_id_ = 0;
  size_t effects_ = 0;
};

} // namespace touchline::actors
