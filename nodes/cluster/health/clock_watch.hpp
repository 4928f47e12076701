// Connects a node's clock to its data directory, its peers and its operator.
#pragma once

#include "actors/runtime/time/node_clock.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace touchline::storage {
class store;
class writer;
} // namespace touchline::storage

namespace touchline::cluster {

class News;

/// How often the clock's state is saved.
inline constexpr int64_t clock_save_interval_ms = 60'000;

/// A data directory without that state gets its time from the last records of this many entities.
inline constexpr size_t max_dating_entities = 10'000;

/// The node's actor alone uses it. Its clock and `confirm` are for everybody.
class clock_watch {
public:
  /// Reads the saved state, and saves it if there is none. Nobody else may write to `store` yet.
  /// `source` outlives it.
  clock_watch(const actors::clock& source, storage::store& store,
              const actors::runtime_options& options);

  const actors::clock& time() const noexcept { return clock_; }

  /// Adds this node's time to its gossip.
  void introduce(News& gossip) const;

  /// Takes a peer's time, and returns how far its machine's clock is ahead of this machine's.
  int64_t hear(uint32_t node, const News& gossip, size_t nodes);

  /// Called at every tick, with the size of the cluster.
  void look(size_t nodes, storage::writer& writer);

  /// Ends the node's doubt at the next `look`. False if its time is not `time_ms`.
  bool confirm(int64_t time_ms) { return clock_.confirm(time_ms); }

  /// By how much the clock may be wrong; 0 while it is trusted.
  int64_t doubt_ms() const;

  /// What an operator needs to know about the clock of `node`, which is this one. Empty while it is
  /// trusted.
  std::string trouble(uint32_t node) const;

private:
  /// The state that the store has, or will soon have.
  std::optional<actors::clock_state> saved_;
  actors::node_clock clock_;
};

} // namespace touchline::cluster
