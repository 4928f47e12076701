// What the parts of a replica need in their tests: real consensus and a store, without actors.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "nodes/cluster/replicas/replica_network.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/streams/memory_store.hpp"
#include "tests/runtime/consensus/small_group.hpp"

#include <boost/test/unit_test.hpp>

#include <set>
#include <string>

namespace touchline::cluster {

/// Three voters of partition 0. Node 1 leads, and all have its first command.
struct replica_surroundings {
  struct set_clock final : actors::clock {
    int64_t now_ms() const override { return ms; }
    int64_t steady_ms() const override { return ms; }
    int64_t ms = 100'000;
  };

  /// Only knows who is connected, because `small_group` carries the messages.
  struct known_nodes final : replica_network {
    void send(uint32_t, consensus::outgoing) override {}
    void ask_content(uint32_t, consensus::server_id, ContentQuery) override {}
    bool connected(uint32_t node) const override { return !away.contains(node); }
    std::set<uint32_t> away;
  };

  static constexpr consensus::server_id id(uint32_t node) {
    return consensus::server_id_of(node, node);
  }

  replica_surroundings() {
    // The others start again with a long election timeout, so that node 1 stands first.
    const auto usual = group.options;
    group.options.election_timeout_ms *= 10;
    group.start(id(2));
    group.start(id(3));
    group.options = usual;
    BOOST_TEST_REQUIRE(group.elect() == id(1));
    commit("first");
  }

  consensus::core& leader() { return group.at(id(1)); }
  consensus::core& follower() { return group.at(id(2)); }

  /// Commits an entry that stores a snapshot at `address`, and lets the followers hear of it.
  void commit(const std::string& address) {
    storage::write_batch batch;
    batch.put_snapshot(address, 1, "state");
    std::string entry;
    add_frame(entry, batch.encode());
    BOOST_TEST_REQUIRE(group.propose(id(1), entry));
    group.pass(uint64_t{3} * group.options.heartbeat_ms);
  }

  void store_now(const storage::write_batch& batch) {
    BOOST_TEST_REQUIRE(store.commit({&batch, 1}).has_value());
  }

  /// A field of the replica; empty if it is not stored.
  std::string field(std::string_view name) const {
    return store.read_replica("0", name).value().value_or("");
  }

  consensus::small_group group{{id(1), id(2), id(3)}};
  storage::memory_store store;
  replica_options options;
  set_clock time;
  known_nodes network;
};

} // namespace touchline::cluster
