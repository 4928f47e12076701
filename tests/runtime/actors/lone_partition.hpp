// What the parts of a partition need in a test: a store in memory, a clock that stands still, and a
// log that commits only when the test says so. No partition or entity runs.
#pragma once

#include "actors/runtime/partitions/commit_queue.hpp"
#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/partitions/waiting_message.hpp"
#include "actors/runtime/runtime.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "messages/runtime/codec.hpp"
#include "storage/streams/memory_store.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include <optional>
#include <string>
#include <vector>

namespace touchline::partition_testing {

class still_clock final : public actors::clock {
public:
  int64_t now_ms() const override { return at_ms; }
  int64_t steady_ms() const override { return at_ms; }

  int64_t at_ms = 100'000;
};

class held_log final : public actors::commit_log {
public:
  storage::submitted submit(uint64_t, storage::write_batch&& batch,
                            storage::commit_token token) override {
    if (response == storage::submitted::queued) {
      tickets.push_back(actors::commit_ticket::ticket(token));
      batches.push_back(std::move(batch));
    }
    return response;
  }
  bool is_shared(uint32_t) const override { return has_replicas; }
  std::string last_error() const override { return "the disk is broken"; }

  storage::submitted response = storage::submitted::queued;
  bool has_replicas = false;
  std::vector<uint64_t> tickets;
  /// Those that are not in the store yet.
  std::vector<storage::write_batch> batches;
};

inline caf::actor_system_config config_with_types() {
  actors::register_message_types();
  return {};
}

inline actors::entity_kinds test_kinds() {
  std::vector<actors::entity_kind> all(3);
  all[0].name = "team";
  all[1].name = "cron-schedule";
  all[2].name = "mailer";
  all[2].has_standing_effect = true;
  return actors::entity_kinds{std::move(all)};
}

inline actors::runtime_options one_partition() {
  actors::runtime_options out;
  out.partitions = 1;
  return out;
}

struct lone_partition {
  lone_partition() { routes.set_uses_archive(true); }

  /// A caller whose answer arrives in `next_answer`.
  actors::outside_caller new_caller() {
    actors::outside_caller out;
    client->send(server, 0);
    server->receive([&](int) { out.promise = server->make_response_promise(); });
    return out;
  }

  /// Answers are delivered on the test's own thread, so there is nothing to wait for.
  std::optional<answer> next_answer() {
    std::optional<answer> out;
    client->receive([&](answer& x) { out = std::move(x); },
                    caf::after(std::chrono::seconds{0}) >> [] {});
    return out;
  }

  /// A message from outside, or from the entity `sender`.
  template <class Message>
  actors::waiting_message message_to(const std::string& address, const Message& body,
                                     const std::string& sender = {}) {
    header head;
    head.to = address;
    head.from = sender;
    head.id = "one";
    head.sequence = sender.empty() ? 0 : 7;
    return {to_caf_message(std::move(head), number_of<Message>, body),
            sender.empty() ? new_caller() : actors::outside_caller{},
            sender.empty(),
            0,
            {}};
  }

  void write(const storage::write_batch& batch) { BOOST_TEST_REQUIRE(!!store.commit({&batch, 1})); }

  void make_durable(uint64_t ticket) { commits.advance({1, ticket, 0, {}}); }

  /// Puts everything that was submitted into the store.
  void apply_all() {
    for (const auto& batch : std::exchange(log.batches, {}))
      if (!batch.empty())
        write(batch);
    commits.advance({1, commits.last(), commits.last(), {}});
  }

  caf::actor_system_config config = config_with_types();
  caf::actor_system system{config};
  caf::scoped_actor client{system};
  caf::scoped_actor server{system};
  actors::runtime_metrics metrics{system, 1};
  storage::memory_store store;
  actors::entity_kinds kinds = test_kinds();
  actors::router routes{1};
  still_clock time;
  actors::runtime_options options = one_partition();
  actors::partition_scope scope{store, kinds, routes, time, options, 0};
  held_log log;
  /// Why the log has stopped, once the queue has reported it.
  std::string stopped;
  actors::commit_queue commits{log, 0, 1, 1, [this](const std::string& why) { stopped = why; }};
};

} // namespace touchline::partition_testing
