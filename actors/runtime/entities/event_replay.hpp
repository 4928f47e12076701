// Applies stored events to an entity, wherever a state is rebuilt.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"

#include <memory>
#include <span>
#include <string>
#include <vector>

namespace touchline::actors {

/// Records that are applied at a time, before other work has its turn.
inline constexpr std::size_t replay_step_records = 512;

struct record_page {
  std::vector<Record> records;
  bool at_end = true;
};

/// The records of a stream from `first` on, or from its tombstone on. They are copied, because
/// `apply` must not run inside a read of the store.
tl::expected<record_page, refusal> read_record_page(const storage::store& from,
                                                    const std::string& address, uint64_t first,
                                                    std::size_t max_records = replay_step_records);

/// Applies the records' events to `state`, which a record that ends the entity replaces by an empty
/// one. `guard` may be null. After a failure, which names the record, `state` must not be used.
tl::expected<void, refusal> apply_records(const entity_kind& kind, std::unique_ptr<entity>& state,
                                          std::span<const Record> records, handler_guard* guard,
                                          handler_call& call);

} // namespace touchline::actors
