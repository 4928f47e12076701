// Rebuilds the state of an entity from what is stored, a few records at a time: nobody who serves
// others is kept from it by a long stream.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "actors/runtime/time/timer_table.hpp"
#include "messages/runtime/error.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Why an entity has no records: it was deleted, or it never existed.
std::string no_entity_text(const storage::store& from, const std::string& address);

/// The code that a replay runs, and its guard.
struct replay_host {
  const actors::entity_kinds* kinds = &actors::installed_kinds();
  std::shared_ptr<actors::handler_guard> guard = actors::handler_guard::of_process();
  /// See `handler_call`.
  bool is_replica_read = false;
};

/// One entity on its way to a position. `from` outlives it.
class state_replay {
public:
  /// To find the state as it was after record `until` (0 for the last one): begins with the newest
  /// snapshot, or with nothing when that is outdated or of a later record. NOT_FOUND for an unknown
  /// kind.
  static tl::expected<std::unique_ptr<state_replay>, refusal> begin(const storage::store& from,
                                                                    std::string address,
                                                                    uint64_t until = 0,
                                                                    replay_host host = {});

  /// Applies the next records; true when there are no more to apply. DAMAGED when they are not
  /// those of such an entity, NOT_FOUND when the stream ends before `until`, HANDLER_FAILED when
  /// `apply` fails. Without `until`, it can be called again when the stream has grown.
  tl::expected<bool, refusal> step();

  /// Takes all remaining steps.
  tl::expected<void, refusal> finish();

  const actors::entity& state() const noexcept { return *entity_; }
  /// For answering reads, which must not change it.
  actors::entity& state() noexcept { return *entity_; }
  /// The timers that are running, the earliest first.
  std::vector<Timer> timers() const;
  /// Of the last record that was applied; 0 for none.
  uint64_t position() const noexcept { return position_; }
  /// When that record was handled; nothing if the state is still that of the snapshot.
  std::optional<int64_t> handled_ms() const noexcept { return handled_ms_; }
  /// The last applied record that erased a person or deleted the entity; 0 for none. If it was
  /// written after the replay began, the state may hold erased data, so begin again.
  uint64_t last_erasure() const noexcept { return last_erasure_; }
  const std::string& address() const noexcept { return address_; }

private:
  state_replay(const storage::store& from, std::string address, uint64_t until,
               const actors::entity_kind& kind, replay_host host);

  const storage::store& from_;
  std::string address_;
  uint64_t until_;
  const actors::entity_kind& kind_;
  std::unique_ptr<actors::entity> entity_;
  actors::timer_table timers_;
  uint64_t position_ = 0;
  std::optional<int64_t> handled_ms_;
  uint64_t last_erasure_ = 0;
  replay_host host_;
};

} // namespace touchline::nodes
