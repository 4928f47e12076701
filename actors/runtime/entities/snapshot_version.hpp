// Which code wrote a snapshot. Its state is used only by the same code; any other rebuilds the
// state from the events. See docs/adr/0096-snapshot-versions.md.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/record.pb.h"

#include <string>
#include <string_view>

namespace touchline::actors {

/// Sets the application's version, before the first node starts.
void install_program_version(std::string_view version);

/// Leaves the build out of `program_build` from now on, so that a simulation's seed gives the same
/// bytes in every build.
void ignore_program_build();

/// The version and a hash of the linker's build ids, as "1.4.2+364f908dce31".
const std::string& program_build();

/// What this program writes into the snapshots of a kind.
std::string snapshot_version(const entity_kind& kind);

inline bool is_current(const EntitySnapshot& snapshot, const entity_kind& kind) {
  return snapshot.version() == snapshot_version(kind);
}

} // namespace touchline::actors
