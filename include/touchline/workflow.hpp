// Workflows: coroutines that survive restarts, failover and upgrades.
//
//   task<> book(workflow_for<Hold>& w, Hold hold) { ... co_await w.call(...); ... }
//   app.workflow<book>();
//
// `Hold` starts a workflow. Of the other messages with the same receiver, reads return its status,
// and the rest are signals. The function is run again from its start whenever the workflow is
// loaded, with the recorded results, so it must be deterministic like `decide`. Its destructors run
// whenever the workflow is unloaded. See docs/developer/workflows.md.
#pragma once

#include "touchline/detail/coroutine_parameters.hpp"
#include "touchline/task.hpp"
#include "touchline/workflow_handles.hpp"

#include <algorithm>
#include <chrono>
#include <concepts>
#include <stdexcept>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace touchline {

/// A workflow that takes more steps, or whose journal grows larger, is paused. Use `restart`.
inline constexpr size_t max_workflow_steps = 10'000;
inline constexpr size_t max_workflow_journal_bytes = size_t{4} << 20;

/// Signals that a workflow has not taken yet. At either limit, more are refused with OVERLOADED.
inline constexpr size_t max_waiting_signals = 1'000;
inline constexpr size_t max_waiting_signal_bytes = size_t{1} << 20;

/// What every workflow can do. `Status` is the reply of its reads. New code takes a `workflow_for`.
template <class Status = google::protobuf::Empty>
class workflow {
public:
  /// For the runtime.
  explicit workflow(actors::workflow_context& runtime) : context_{runtime} {}

  // -- steps --------------------------------------------------------------------------------------

  /// Calls an entity, another workflow or an effect. See `call_options` for the timeout.
  template <class Message>
  task<result_of_call<Message>> call(Message message,
                                     std::optional<std::chrono::milliseconds> timeout = {}) {
    return detail::task_of_call<Message>(context_.call(outgoing(std::move(message)), timeout));
  }

  /// Sends a message or runs an effect, without waiting for its result.
  template <class Message>
  void send(Message message) {
    context_.send(outgoing(std::move(message)));
  }

  /// After an outage, an overdue sleep ends at once.
  task<> sleep(std::chrono::milliseconds time) { return end_of(context_.wait(0, time)); }

  /// A sleep before a step that cannot be undone. After an outage it waits until the clock is
  /// trusted. It can replace `sleep` in running workflows.
  task<> irreversible_sleep(std::chrono::milliseconds time) {
    return end_of(context_.wait_irreversibly(time));
  }

  /// Takes the oldest signal of this type, which may have arrived earlier.
  template <class Message>
  task<received<Message>> signal(std::chrono::milliseconds timeout = no_timeout) {
    return detail::polled_task<received<Message>>(
      [&runtime = context_,
       step = context_.wait(number_of<Message>, timeout)]() -> std::optional<received<Message>> {
        if (auto request = runtime.take_signal(number_of<Message>))
          return received<Message>{std::move(*request)};
        return *step ? std::optional{received<Message>{}} : std::nullopt;
      });
  }

  // -- several tasks ------------------------------------------------------------------------------

  /// The results of all tasks, as a tuple.
  template <class... T>
  auto all(const task<T>&... tasks) {
    using values = std::tuple<detail::task_value<T>...>;
    return detail::polled_task<values>([tasks...]() -> std::optional<values> {
      size_t ended = 0;
      ((ended += tasks.state()->poll() ? 1U : 0U), ...);
      if (ended < sizeof...(T))
        return std::nullopt;
      return values{*tasks.state()->value...};
    });
  }

  /// The results of all tasks, in the order of the tasks.
  template <class T>
  auto all(std::vector<task<T>> tasks) {
    using values = std::vector<detail::task_value<T>>;
    return detail::polled_task<values>([each = std::move(tasks)]() -> std::optional<values> {
      if (std::ranges::count_if(each, [](const auto& x) { return !x.state()->poll(); }) > 0)
        return std::nullopt;
      values results;
      for (const auto& x : each)
        results.push_back(*x.state()->value);
      return results;
    });
  }

  /// The result of the first task that ends, as a variant with that task's index. If several have
  /// already ended, the leftmost wins. The others go on, but a losing `signal` takes nothing.
  template <class... T>
  auto any(const task<T>&... tasks) {
    return first_of(std::index_sequence_for<T...>{}, tasks...);
  }

  /// The same as a pair of index and result. Throws if there are no tasks.
  template <class T>
  auto any(std::vector<task<T>> tasks) {
    using winner = std::pair<size_t, detail::task_value<T>>;
    if (tasks.empty())
      throw std::logic_error{"`any` would wait for ever, because it has no tasks."};
    return detail::polled_task<winner>([each = std::move(tasks)]() -> std::optional<winner> {
      for (size_t i = 0; i < each.size(); ++i)
        if (each[i].state()->poll())
          return winner{i, *each[i].state()->value};
      return std::nullopt;
    });
  }

  // -- answering and ending -----------------------------------------------------------------------

  /// What reads return. It is stored whenever the workflow waits or ends.
  Status& status() { return static_cast<Status&>(context_.status()); }

  /// Answers the message that started the workflow, which is otherwise answered at the end.
  void answer(const google::protobuf::Message& reply) { context_.answer(0, {OK, {}}, &reply); }

  /// Adds a call that undoes a step. If the workflow fails or is cancelled, these are made one at a
  /// time, the last one first.
  template <class Message>
  void compensate(Message message) {
    context_.compensate(outgoing(std::move(message)));
  }

  /// Sets how a failure or cancellation changes the status. The function cannot capture anything,
  /// because the coroutine may have ended by then.
  void on_failure(void (*update)(Status&, const refusal&)) {
    context_.on_failure([update, &now = status()](const refusal& why) { update(now, why); });
  }

  /// The point of no return: drops the compensations, and refuses cancellation until a restart.
  void commit() { context_.commit(); }

  /// Ends the workflow: `co_return w.fail(...)`. Whoever waits for an answer gets the refusal, and
  /// the compensations run. Before the first step, this only refuses the start and stores nothing.
  void fail(refusal why) { context_.fail(std::move(why)); }
  void fail(ErrorCode code, phrase text) { fail(refusal{code, std::move(text)}); }

  /// Starts the function again with an empty journal: `co_return w.restart(...)`. The status, the
  /// deadline and signals that were not taken are kept. Compensations are dropped.
  template <class Message>
  void restart(Message start) {
    context_.restart(outgoing(std::move(start)));
  }

  // -- surroundings -------------------------------------------------------------------------------

  /// Whether this workflow takes the steps that the application's `revision` added. It is false if
  /// the workflow first passed such a check's place before the upgrade to it was finished.
  bool since(uint32_t revision) { return context_.since(revision); }

  /// "b1" of "booking/b1".
  std::string key() const { return context_.key(); }

  /// The account that started the workflow; empty if nobody was signed in.
  const std::string& account() const { return context_.account(); }

  /// When the workflow last woke up, in milliseconds since 1970. A replay gets the same value.
  int64_t now_ms() const { return context_.now_ms(); }

protected:
  template <class Message>
  static outgoing_message outgoing(Message message) {
    return {number_of<Message>, std::make_shared<const Message>(std::move(message))};
  }

  actors::workflow_context& context() const noexcept { return context_; }

private:
  static task<> end_of(actors::step_result sleep) {
    return detail::polled_task<void>(
      [step = std::move(sleep)] { return *step ? std::optional{std::monostate{}} : std::nullopt; });
  }

  template <size_t... Index, class... T>
  static auto first_of(std::index_sequence<Index...>, const task<T>&... tasks) {
    using winner = std::variant<detail::task_value<T>...>;
    return detail::polled_task<winner>([tasks...] {
      std::optional<winner> first;
      const auto offer = [&first](auto index, auto& state) {
        if (!first && state.poll() && state.value)
          first.emplace(index, *state.value);
      };
      (offer(std::in_place_index<Index>, *tasks.state()), ...);
      return first;
    });
  }

  actors::workflow_context& context_;
};

/// The workflow that the message `Start` begins. Its status is the reply of `Start` by default.
///
/// After a failure or a cancellation, it waits for open calls and children only for
/// `workflow_options::cancel_timeout`. A call may have taken effect even if it is then abandoned,
/// so add its compensation before it.
template <class Start, class Status = reply_of<Start>>
class workflow_for : public workflow<Status> {
public:
  using workflow<Status>::workflow;
  using workflow<Status>::all;
  using workflow<Status>::any;

  /// Like `call`, but the result is the reply, and a refusal fails the workflow.
  template <std::derived_from<google::protobuf::Message> Message>
  task<reply_of<Message>> require(Message message,
                                  std::optional<std::chrono::milliseconds> timeout = {}) {
    return value_of(this->call(std::move(message), timeout));
  }

  /// The same for a call that has begun, a child, or a coroutine of your own.
  template <class T>
  task<T> require(const task<tl::expected<T, refusal>>& step) {
    return value_of(step);
  }

  template <class T, class Site = decltype([] {})>
  auto require(task<tl::expected<T, refusal>>&& step) {
    return detail::from_temporaries<Site>(value_of(std::move(step)));
  }

  /// These are `workflow::all` and `workflow::any`, for tasks that are made in the same expression.
  template <class... Tasks, class Site = decltype([] {})>
    requires detail::has_temporary<Tasks...>
  auto all(Tasks&&... tasks) {
    return detail::from_temporaries<Site>(all(std::as_const(tasks)...));
  }

  template <class... Tasks, class Site = decltype([] {})>
    requires detail::has_temporary<Tasks...>
  auto any(Tasks&&... tasks) {
    return detail::from_temporaries<Site>(any(std::as_const(tasks)...));
  }

  // -- children -----------------------------------------------------------------------------------

  /// Starts the workflow that `message` begins, as a child. It is cancelled if this workflow fails,
  /// is cancelled or passes its deadline, and goes on if this workflow completes.
  template <class Message>
  child_workflow<Message> start(Message message) {
    return child_workflow<Message>{
      this->context().start_child(this->outgoing(std::move(message)), false)};
  }

  /// Starts a child that goes on whatever happens to this workflow, which does not wait for it
  /// either, unless it is awaited.
  template <class Message>
  child_workflow<Message> start_detached(Message message) {
    return child_workflow<Message>{
      this->context().start_child(this->outgoing(std::move(message)), true)};
  }

  template <class Message>
  auto all(const std::vector<child_workflow<Message>>& children) {
    return workflow<Status>::all(
      std::vector<task<result_of_call<Message>>>(children.begin(), children.end()));
  }

  template <class Message>
  auto any(const std::vector<child_workflow<Message>>& children) {
    return workflow<Status>::any(
      std::vector<task<result_of_call<Message>>>(children.begin(), children.end()));
  }

  // -- answering and ending -----------------------------------------------------------------------

  /// Answers the message that started the workflow, which is otherwise answered at the end.
  template <class Reply = reply_of<Start>>
  void answer(const Reply& reply = {}) {
    static_assert(std::same_as<Reply, reply_of<Start>>,
                  "The workflow answers with another type than the reply of its first message. "
                  "Change one of them.");
    workflow<Status>::answer(reply);
  }

  /// Like `workflow::compensate`. With the result, the compensation can be run early or withdrawn.
  template <class Message>
  compensation_handle<Message> compensate(Message message) {
    auto undo = this->outgoing(std::move(message));
    const auto number = this->context().compensate(undo);
    return {number, std::move(undo)};
  }

  /// Like `workflow::restart`.
  void restart(Start message) { workflow<Status>::restart(std::move(message)); }

  // -- ids and random numbers ---------------------------------------------------------------------
  // They depend only on the application's name, the workflow's address and the place among its
  // steps. A replay, a restore and a rerun get the same values, and others can predict them.

  /// A UUID of version 4, in lower case.
  std::string uuid() {
    const auto high = this->context().random_bits();
    return detail::uuid_of(high, this->context().random_bits());
  }

  /// A number from 0 up to, but not including, 1.
  double random() { return static_cast<double>(this->context().random_bits() >> 11U) * 0x1p-53; }

  /// A whole number from `low` to `high`, including both. Throws if `high` is less than `low`.
  template <std::integral Number>
  Number random(Number low, std::type_identity_t<Number> high) {
    if (high < low)
      throw std::logic_error{"The upper limit of `random` is less than the lower one."};
    const auto first = static_cast<uint64_t>(low);
    return static_cast<Number>(
      first + detail::random_up_to(this->context(), static_cast<uint64_t>(high) - first));
  }

private:
  template <class T>
  task<T> value_of(task<tl::expected<T, refusal>> step) {
    auto result = co_await step;
    if (!result) {
      this->fail(std::move(result.error()));
      co_await detail::endless_task();
    }
    if constexpr (!std::is_void_v<T>)
      co_return std::move(*result);
  }
};

namespace detail {

template <class Start, class Status>
inline constexpr bool checks_parameters<workflow_for<Start, Status>> = true;

template <class Status, class Handle, class Start>
actors::entity_kind kind_of_function(task<> (*function)(Handle&, Start), std::string name,
                                     const workflow_options& options) {
  const auto begin = [function](actors::workflow_context& runtime, const std::string& bytes) {
    Start start;
    start.ParseFromString(bytes);
    const auto handle = std::make_shared<Handle>(runtime);
    return actors::started_workflow{handle, function(*handle, std::move(start)).state()};
  };
  return actors::kind_of_workflow({std::move(name), number_of<Start>, Start::descriptor(),
                                   &Status::default_instance(), options, begin,
                                   std::same_as<Handle, workflow_for<Start, Status>>});
}

template <class Function>
struct workflow_adapter {
  static actors::entity_kind kind(Function, const std::string&, const workflow_options&) {
    static_assert(sizeof(Function) == 0,
                  "A workflow must take its message by value, because it outlives the call. "
                  "Declare it as: task<> name(workflow_for<Message>& w, Message start)");
    return {};
  }
};

template <class Status, std::derived_from<google::protobuf::Message> Start>
struct workflow_adapter<task<> (*)(workflow<Status>&, Start)> {
  static actors::entity_kind kind(task<> (*function)(workflow<Status>&, Start), std::string name,
                                  const workflow_options& options) {
    return kind_of_function<Status>(function, std::move(name), options);
  }
};

template <class Status, std::derived_from<google::protobuf::Message> Start>
struct workflow_adapter<task<> (*)(workflow_for<Start, Status>&, Start)> {
  static actors::entity_kind kind(task<> (*function)(workflow_for<Start, Status>&, Start),
                                  std::string name, workflow_options options) {
    options.cancel_timeout = options.cancel_timeout.value_or(default_cancel_timeout);
    return kind_of_function<Status>(function, std::move(name), options);
  }
};

} // namespace detail

} // namespace touchline
