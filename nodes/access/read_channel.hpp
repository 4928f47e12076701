// How what is read of a cluster's stores is asked for.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/cluster/store_query.pb.h"

#include <tl/expected.hpp>

#include <cstdint>

namespace touchline::nodes {

/// The way to the leader of each partition. Thread safe.
class read_channel {
public:
  read_channel() = default;
  read_channel(const read_channel&) = delete;
  read_channel& operator=(const read_channel&) = delete;
  virtual ~read_channel() = default;

  /// Asks the leader of `partition` and waits for the reply, which `answer_query` makes there. One
  /// sentence when there is none within the channel's own deadline.
  virtual tl::expected<StoreReply, refusal> ask(std::uint32_t partition, const StoreQuery& query)
    = 0;
};

} // namespace touchline::nodes
