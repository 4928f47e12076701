// Shows what the handler guard finds, as troubles and metrics, and exchanges its suspects with the
// other nodes.
#pragma once

#include "actors/runtime/supervision/handler_guard.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <caf/fwd.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::cluster {

/// For how long a slow handler stays among the troubles after it has ended.
inline constexpr int64_t slow_handler_shown_ms = 60'000;

/// Slow handlers that are shown at a time. The log has all of them.
inline constexpr std::size_t max_shown_handlers = 16;

/// Belongs to the node's actor.
class handler_watch {
public:
  /// Without a guard it finds nothing.
  explicit handler_watch(std::shared_ptr<actors::handler_guard> guard) : guard_{std::move(guard)} {}

  /// To be called at every tick. Returns the calls that are slow now.
  std::vector<actors::slow_call> look(caf::actor_system& system, int64_t steady_ms);

  std::vector<Trouble> troubles(uint32_t node) const;

  /// Whether the node has learnt of a failure since the last call, which its peers should hear.
  bool has_news();

  void introduce(News& news) const;
  void hear(const News& news);

private:
  struct shown_call {
    actors::slow_call call;
    int64_t seen_ms = 0;
  };

  std::shared_ptr<actors::handler_guard> guard_;
  /// By address.
  std::map<std::string, shown_call> shown_;
  uint64_t failures_ = 0;
  uint64_t told_failures_ = 0;
};

} // namespace touchline::cluster
