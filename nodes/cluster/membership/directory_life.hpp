// Whether a node's data directory is the one that the others know. A directory that comes back from
// an old image of its disk lacks what it had acknowledged, and a copy that is in use beside it
// acknowledges other things; neither may vote. Each start therefore has a number and a mark, nodes
// tell each other the newest that they know, and a directory that has not been through that start
// is another one. See docs/adr/0045-lives-of-data-directories.md.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Earlier starts that a directory remembers. Whoever last heard of it before these takes its word.
inline constexpr int remembered_lives = 64;

/// Whether the directory of `life` has been through `known` and has what it had then, or an
/// operator has accepted since then that it has less. Another incarnation is another directory:
/// there is nothing to compare.
bool continues(const Life& life, const Life& known);

/// The last life that began. Its mark is 0 if none has.
tl::expected<Life, refusal> stored_life(const storage::store& store);

/// Begins the next life of the directory of `node`, and stores it. `accepted_ms` is not 0 when an
/// operator accepts what it has.
tl::expected<Life, refusal> begin_life(storage::store& store, const Node& node, uint64_t mark,
                                       uint64_t accepted_ms);

/// The newest lives of all nodes that one has heard of.
class known_lives {
public:
  /// What was stored before; unreadable rows count for nothing.
  explicit known_lives(const storage::store& store);

  /// Takes a life that continues what is known, with what it says of its logs; false when it is
  /// known already, or does not.
  bool learn(const Life& life);

  /// Whether more is known than `put_into` has put anywhere.
  bool has_unstored() const { return has_unstored_; }

  /// Whether `life` continues what is known of its node.
  bool is_continued_by(const Life& life) const;

  void put_into(storage::write_batch& batch);

  const std::vector<Life>& all() const { return lives_; }

private:
  std::vector<Life> lives_;
  bool has_unstored_ = false;
};

} // namespace touchline::cluster
