// Tells a background task on a node which entities of one kind have changed, without a scan.
#pragma once

#include "actors/runtime/runtime.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace touchline::cluster {

/// Follows the logs of the partitions that the node leads. Not thread safe.
class changed_entities {
public:
  /// `runtime` must outlive it.
  changed_entities(actors::runtime& runtime, std::string kind)
    : runtime_{runtime},
      kind_{std::move(kind)} {}

  /// The addresses of the entities that may have changed since the last call. These are all of a
  /// partition's entities when the node has begun to lead it, or when its log has a gap.
  std::set<std::string> take();

private:
  struct followed_log {
    /// A new leadership has a new actor.
    caf::actor leader;
    uint64_t seen = 0;
  };

  bool read_log(uint32_t partition, followed_log& log, std::set<std::string>& out) const;

  actors::runtime& runtime_;
  const std::string kind_;
  std::map<uint32_t, followed_log> logs_;
};

} // namespace touchline::cluster
