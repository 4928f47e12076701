// The extension for reads that the catalogue marks `aside`; see actors/runtime/entities/side_reads.hpp.
#pragma once

#include "actors/runtime/entities/side_reads.hpp"
#include "nodes/cluster/whole_store_opener.hpp"

#include <caf/fwd.hpp>

#include <memory>

namespace touchline::nodes {

/// Answers the side reads of one node.
class side_read_worker : public actors::side_reads {
public:
  /// Called before the node stops its entities. Refuses waiting and later reads with UNAVAILABLE.
  virtual void close() = 0;
};

/// An extension of an application. By default a node has no worker and refuses side reads.
class side_read_factory {
public:
  side_read_factory() = default;
  side_read_factory(const side_read_factory&) = delete;
  side_read_factory& operator=(const side_read_factory&) = delete;
  virtual ~side_read_factory() = default;

  /// Called once as each node starts. The actor system outlives the worker.
  virtual std::unique_ptr<side_read_worker> start(caf::actor_system& /*system*/,
                                                  const whole_store_opener& /*open_store*/) const {
    return nullptr;
  }
};

} // namespace touchline::nodes
