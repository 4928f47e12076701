// The test kit: runs an application on a simulated cluster, in the calling thread. It works with
// any test framework. Link Touchline::testing.
#pragma once

#include "touchline/application.hpp"
#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::testing {

/// The stored string and bytes fields that have no `personal` option, by their full names. Nobody
/// can be erased until there are none. Throws like the constructor of `simulation`.
std::vector<std::string> unclassified_fields(const application& app);

/// How a simulated cluster is set up.
struct simulation_options {
  /// 1, 3 or 5.
  uint32_t nodes = 3;
  /// Whether nodes crash, the network fails, and disks fill up, break or get lost.
  bool faults = true;
};

/// A cluster with a simulated network, disks and clock. The same seed and calls give the same run.
///
/// Every `decide` and `apply` is called several times, to check that it is deterministic.
class simulation {
public:
  /// Starts an empty cluster. A process can run only one application, in any number of simulations.
  /// Throws std::invalid_argument if the application is inconsistent or an option is out of range.
  simulation(const application& app, uint64_t seed, simulation_options options = {});
  simulation(simulation&&) noexcept;
  simulation& operator=(simulation&&) noexcept;
  ~simulation();

  /// Sends a message and runs until it is answered, which can take several simulated seconds. A
  /// command is retried under the same id, so it takes effect exactly once; a refused one never
  /// does. A read first waits as `state` does.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> ask(const Message& message) {
    reply_of<Message> reply;
    if (auto answered = exchange(number_of<Message>, message, reply); !answered)
      return tl::unexpected<refusal>{std::move(answered.error())};
    return reply;
  }

  /// The same for a message in Protobuf text format: `ask<Credit>("wallet: 'ann' cents: 500")`.
  /// Throws std::invalid_argument if the text is not such a message.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> ask(std::string_view text) {
    Message message;
    parse(text, message);
    return ask(message);
  }

  /// Lets simulated time pass: timers fire and faults happen. Idle time is skipped, so the cost
  /// depends on the number of timers that fire. Throws std::invalid_argument unless `time` is
  /// between zero and 1,000 years.
  void run_for(std::chrono::milliseconds time);

  /// The `header::time_ms` of a message that is sent now.
  int64_t now_ms() const;

  /// Ends the faults, lets the cluster settle and returns what is wrong, one sentence each: dead
  /// letters, handlers that are not deterministic, missing replies, reads with effects, and
  /// anything lost or duplicated. Timers that are not due yet do not fire.
  std::vector<std::string> finish();

  /// The state of an entity, rebuilt from its committed records. It first repairs the current
  /// faults and waits until all messages are delivered and all due timers have fired. Throws
  /// std::invalid_argument if the application has no such entity type.
  template <class Entity>
  typename Entity::state state(const std::string& key) {
    typename Entity::state result;
    read_state(Entity::kind, key, result);
    return result;
  }

private:
  struct implementation;

  tl::expected<void, refusal> exchange(uint32_t number, const google::protobuf::Message& message,
                                       google::protobuf::Message& reply);
  static void parse(std::string_view text, google::protobuf::Message& message);
  void read_state(std::string_view kind, const std::string& key, google::protobuf::Message& result);

  std::unique_ptr<implementation> implementation_;
};

} // namespace touchline::testing
