// The test kit: runs an application on a simulated cluster, in the calling thread. It works with
// any test framework. Link Touchline::testing.
#pragma once

#include "touchline/application.hpp"
#include "touchline/effect.hpp"
#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline::testing {

/// The stored string and bytes fields that have no `personal` option, by their full names. Nobody
/// can be erased until there are none. Throws like the constructor of `simulation`.
std::vector<std::string> unclassified_fields(const application& app);

/// How a simulated cluster is set up.
struct simulation_options {
  /// 1, 3 or 5.
  uint32_t nodes = 3;
  /// Whether nodes crash, the network fails, and disks fill up, break or get lost. Attempts of
  /// effects are then also slow, fail, lose their results and are repeated.
  bool faults = true;
};

/// A count without an end.
inline constexpr uint32_t always = UINT32_MAX;

/// How a faked effect behaves. Failures are counted for each call, across all nodes.
struct fake_options {
  /// An attempt runs the function at once, and returns its result after this time. If the effect's
  /// timeout is shorter, the result is lost.
  std::chrono::milliseconds delay{0};
  /// So many attempts fail without running the function.
  uint32_t failures_before = 0;
  /// So many further attempts run the function, and then fail.
  uint32_t failures_after = 0;
  /// Each attempt runs the function so many more times, at most 1,000. The last result counts.
  uint32_t repeats = 0;
  /// Whether a simulation with faults adds random ones to this effect.
  bool faults = true;
};

/// A message that `simulation::send` has sent.
template <class Message>
struct sent {
  uint64_t number = 0;
};

/// A moment at which a node can be crashed.
enum class crash_point : uint8_t {
  /// Each of the following three.
  any,
  /// An entity has decided, and the decision is lost.
  before_commit,
  /// The decision is durable, but its answer, messages and effects have not left the node.
  after_commit,
  /// An effect's function has run, and its result is lost.
  after_effect,
};

/// Which steps crash their node. A step that is repeated after a crash does not count again.
struct crash_plan {
  crash_point at = crash_point::any;
  /// An address or a kind: the entity that decides, or that called the effect. Empty for all.
  std::string entity = {};
  /// As `number_of<Message>`: the message or the reply that is handled, or the effect. 0 for all.
  uint32_t message = 0;
  /// So many matching points pass first.
  uint32_t skip = 0;
  /// How many crash after that. It can be `always`.
  uint32_t times = 1;
};

/// How far a workflow has got.
enum class workflow_stage : uint8_t {
  not_started,
  running,
  compensating,
  completed,
  failed,
  cancelled,
  expired,
};

/// What the runtime knows about a workflow.
struct workflow_progress {
  workflow_stage stage = workflow_stage::not_started;
  /// Why it needs an operator; empty if it does not.
  std::string paused = {};
  /// Why it failed or was cancelled.
  std::string failure = {};
  /// It has been cancelled, but is still `running` while it waits for open calls or children.
  bool is_cancelling = false;
};

/// A message that could not be handled.
struct dead_letter {
  std::string id;
  /// The receiver's address.
  std::string to;
  /// The message's name in the catalogue.
  std::string message;
  std::string error;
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

  /// Sends a message like `ask`, but returns at once. It travels while other functions let time
  /// pass. Any number can be under way, and they arrive in any order.
  template <class Message>
  sent<Message> send(const Message& message) {
    return {begin_request(number_of<Message>, message)};
  }

  /// The same for a message in Protobuf text format.
  template <class Message>
  sent<Message> send(std::string_view text) {
    Message message;
    parse(text, message);
    return send(message);
  }

  /// Runs until the message is answered, like `ask`. It can be called again for the same answer.
  template <class Message>
  tl::expected<reply_of<Message>, refusal> wait(sent<Message> request) {
    reply_of<Message> reply;
    if (auto answered = end_request(request.number, reply); !answered)
      return tl::unexpected<refusal>{std::move(answered.error())};
    return reply;
  }

  /// Whether the answer has arrived. No time passes.
  template <class Message>
  bool is_answered(sent<Message> request) const {
    return has_answer(request.number);
  }

  /// Repairs the current faults, and waits for all messages, due timers and due attempts of
  /// effects. It does not wait for a fake's `delay`, or for a retry that the fake has asked for.
  /// Calls that wait for a rate get ten simulated seconds; use `run_for` for a longer queue.
  void settle();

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

  // -- effects ------------------------------------------------------------------------------------

  /// Runs `function` in place of an effect, from now on. It has the effect's signature, and must
  /// not use the simulation, except for `now_ms`. An effect without a fake never runs: its calls
  /// are refused, and `finish` reports it. Throws std::invalid_argument if there is no such effect.
  template <class Message, class Function>
  void fake(Function function, const fake_options& options = {}) {
    set_fake(number_of<Message>, detail::erase_effect_type<Message>(std::move(function)), options);
  }

  /// Gives a setting another value than its default, on all nodes. Throws std::invalid_argument if
  /// the application has not declared it.
  void setting(const std::string& name, std::string value);

  /// Pauses an effect as an operator does, and waits until all nodes know.
  template <class Message>
  void pause_effect() {
    set_paused(number_of<Message>, true);
  }

  /// Ends the pause.
  template <class Message>
  void resume_effect() {
    set_paused(number_of<Message>, false);
  }

  // -- workflows ----------------------------------------------------------------------------------

  /// The status of the workflow at an address such as "booking/b1". It first settles. Throws
  /// std::invalid_argument if that is not the address of a workflow with this status type.
  template <class Status>
  Status status(const std::string& address) {
    Status result;
    read_status(address, result);
    return result;
  }

  /// A workflow's stage, and why it is paused. It settles and throws like `status`.
  workflow_progress progress(const std::string& address);

  /// Cancels a workflow as an operator does.
  tl::expected<void, refusal> cancel(const std::string& address);

  /// Runs a failed or cancelled workflow again as an operator does: from its start, or from a step,
  /// counted from 1, keeping the results of earlier ones. If any compensation has run, a later step
  /// is refused unless `despite_compensations` is set.
  tl::expected<void, refusal> rerun(const std::string& address, uint32_t step = 0,
                                    bool despite_compensations = false);

  /// Settles and removes all entities from memory, so that workflows are replayed when next used.
  void unload();

  // -- crashes and diagnosis ----------------------------------------------------------------------

  /// Crashes and restarts nodes at the chosen steps, from now on. It replaces the previous plan,
  /// and also works without `faults`. `crash({.times = always})` crashes between every two steps.
  void crash(crash_plan plan);

  /// How many crashes the current plan has caused.
  uint32_t crashes() const;

  /// Settles and lists the dead letters. A paused workflow has one for "entity.resume".
  std::vector<dead_letter> dead_letters();

  /// Delivers a dead letter again. It is removed if it is handled.
  tl::expected<void, refusal> retry(const dead_letter& letter);

  /// The latest requests, decisions, attempts and crashes, one per line with its simulated time.
  /// With `containing`, such as an address, only the lines that contain that text.
  std::string trace(std::string_view containing = {}) const;

private:
  struct implementation;

  tl::expected<void, refusal> exchange(uint32_t number, const google::protobuf::Message& message,
                                       google::protobuf::Message& reply);
  static void parse(std::string_view text, google::protobuf::Message& message);
  void read_state(std::string_view kind, const std::string& key, google::protobuf::Message& result);
  uint64_t begin_request(uint32_t number, const google::protobuf::Message& message);
  tl::expected<void, refusal> end_request(uint64_t request, google::protobuf::Message& reply);
  bool has_answer(uint64_t request) const;
  void set_fake(uint32_t number, detail::effect_definition::function function,
                const fake_options& options);
  void set_paused(uint32_t number, bool is_paused);
  void read_status(const std::string& address, google::protobuf::Message& result);

  std::unique_ptr<implementation> implementation_;
};

} // namespace touchline::testing
