// Applies stored events to an entity, wherever a state is rebuilt.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace touchline::actors {

/// Records that are applied at a time, before other work has its turn.
inline constexpr std::size_t replay_step_records = 512;

/// For `load_snapshot`.
inline constexpr uint64_t any_snapshot_position = UINT64_MAX;

struct loaded_snapshot {
  /// Without its state.
  EntitySnapshot snapshot;
  std::size_t stored_bytes = 0;
  /// If false, the state must be rebuilt from the first record.
  bool is_used = false;
};

/// Loads an entity's snapshot into the empty `state`, unless other code wrote it or it is of a
/// record after `max_position`. Returns nothing if there is no snapshot.
tl::expected<std::optional<loaded_snapshot>, refusal> load_snapshot(
  const storage::store& from, const std::string& address, const entity_kind& kind, entity& state,
  uint64_t max_position = any_snapshot_position);

struct record_page {
  std::vector<Record> records;
  bool at_end = true;
};

/// The records of a stream from `first` on, or from its tombstone on. They are copied, because
/// `apply` must not run inside a read of the store.
tl::expected<record_page, refusal> read_record_page(const storage::store& from,
                                                    const std::string& address, uint64_t first,
                                                    std::size_t max_records = replay_step_records);

/// Calls `apply` for each of `count` records under the guard, which may be null, until it returns
/// false. It must only compute, because it runs in a child process first if the entity is suspect
/// or blocked.
tl::expected<void, refusal> replay_guarded(handler_guard* guard, handler_call& call,
                                           std::size_t count,
                                           const std::function<uint64_t(std::size_t)>& position_of,
                                           const std::function<bool(std::size_t)>& apply);

/// Applies the records' events to `state`, which a record that ends the entity replaces by an empty
/// one. `guard` may be null. After a failure, which names the record, `state` must not be used.
tl::expected<void, refusal> apply_records(const entity_kind& kind, std::unique_ptr<entity>& state,
                                          std::span<const Record> records, handler_guard* guard,
                                          handler_call& call);

} // namespace touchline::actors
