// Replays what another version has stored, to see whether this program understands all of it and
// arrives at the same states.
#pragma once

#include "actors/runtime/calls/call_table.hpp"
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/records/state_difference.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// An entity whose events give another state than its snapshot has.
struct state_change {
  std::string address;
  /// Of the snapshot.
  uint64_t position = 0;
  field_differences fields;
};

/// What was read, what was not understood, and what would change.
struct reading_check {
  /// Further problems and changes are counted, but not described.
  size_t max_listed = 20;

  uint64_t entities = 0;
  uint64_t records = 0;
  /// Open workflows that were replayed.
  uint64_t workflows = 0;
  /// Entities of which something is not understood, and a clause about each.
  uint64_t unreadable = 0;
  std::vector<std::string> problems = {};

  /// Entities that were compared with a snapshot, and those of them with records after it.
  uint64_t compared = 0;
  uint64_t partly_compared = 0;
  uint64_t changed = 0;
  std::vector<state_change> changes = {};
  /// The number of entities in which each field changes, by "kind: field".
  std::map<std::string, uint64_t> changed_fields = {};
};

/// Checks one entity, from its first record on.
class entity_check {
public:
  /// `snapshot` has the bytes of the stored one, if there is any.
  entity_check(std::string address, const std::optional<storage::snapshot>& snapshot,
               reading_check& out);

  /// False once there is a problem; further records are then ignored.
  bool add_record(uint64_t position, std::string_view bytes);

  /// The entity was deleted, and its stream may go on.
  void add_tombstone();

  /// Adds the result to `out`.
  void finish();

private:
  std::string read_record(uint64_t position, std::string_view bytes);
  std::string compare_with_snapshot();
  /// Whether this program can finish the open calls, and continue a workflow.
  std::string check_open_work();

  const std::string address_;
  const actors::entity_kind* kind_;
  reading_check& out_;
  const std::shared_ptr<actors::handler_guard> guard_ = actors::handler_guard::of_process();
  std::unique_ptr<actors::entity> state_;
  std::optional<EntitySnapshot> snapshot_;
  bool is_compared_ = false;
  bool has_later_records_ = false;
  actors::call_table calls_;
  std::string problem_;
};

/// Checks every entity of a store. What has parts that this program does not know is not
/// understood: a newer one wrote it. Fails with one sentence when the store itself cannot be read.
tl::expected<reading_check, std::string> check_reading(const storage::store& from,
                                                       reading_check out = {});

} // namespace touchline::nodes
