// The calls that one entity waits for, and those that it has yet to answer. Records change them,
// and snapshots keep them. See docs/adr/0097-calls-and-effects.md.
#pragma once

#include "messages/runtime/record.pb.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace touchline::actors {

inline bool is_effect(const OpenCall& call) {
  return call.to().empty();
}

/// The `header::id` under which a handler answers a call later.
std::string id_of(const IncomingCall& call);

/// The name of the timer for a call's timeout.
std::string timeout_timer(uint64_t call);

/// Reverses `timeout_timer`; 0 for any other timer.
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
  uint64_t last_id() const noexcept { return last_id_; }
  bool has_effects() const noexcept { return effects_ > 0; }

private:
  std::map<uint64_t, OpenCall> open_;
  std::map<std::string, IncomingCall> deferred_;
  uint64_t last_id_ = 0;
  size_t effects_ = 0;
};

} // namespace touchline::actors
