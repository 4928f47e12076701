// Not part of the API: how the runtime calls an entity type without knowing its types.
#pragma once

#include "touchline/entity.hpp"

#include <array>
#include <concepts>
#include <functional>
#include <map>
#include <string_view>

namespace touchline {

/// The bytes of a message, the same for the same content: map fields are in the order of their
/// keys. For what is stored or compared.
std::string stable_bytes(const google::protobuf::Message& x);

} // namespace touchline

namespace touchline::actors {

/// A timer that was started with a delay while the clock was in doubt.
struct timer_delay {
  int64_t latest_due_ms = 0;
  int64_t delay_ms = 0;
};

/// A decision with its events as bytes.
struct encoded_decision {
  std::vector<std::string> events;
  std::vector<outgoing_message> messages;
  std::string reply;
  std::optional<refusal> refused;
  bool deferred = false;
  std::vector<deferred_answer> late_answers;
  std::vector<timer_change> timers = {};
  const google::protobuf::Descriptor* reply_type = nullptr;
  bool ends_entity = false;
  /// By index in `timers`.
  std::map<size_t, timer_delay> timer_delays = {};
};

/// The end of a call, with its reply as bytes.
struct call_result {
  /// Of the message that was called.
  uint32_t number = 0;
  std::string tag = {};
  refusal outcome{OK, {}};
  std::string reply = {};

  template <class Message>
  result_of_call<Message> parsed() const {
    if (outcome.code != OK)
      return tl::unexpected<refusal>{outcome};
    reply_of<Message> body;
    if (!body.ParseFromString(reply))
      return refuse(HANDLER_FAILED,
                    "The reply is not a valid " + std::string{body.GetTypeName()} + '.');
    return body;
  }
};

/// The number of the message deadline.passed, whose type is not installed.
inline constexpr uint32_t deadline_passed_number = 48;

/// The content of that message.
deadline_passed to_deadline_passed(const google::protobuf::Message& body);

struct workflow_definition;

/// State that decides and applies.
class entity {
public:
  entity() = default;
  entity(const entity&) = delete;
  entity& operator=(const entity&) = delete;
  virtual ~entity() = default;

  /// Decides about message `number`; changes nothing that can be seen. What it decides is kept
  /// until `apply_decided` or the next call.
  virtual tl::expected<encoded_decision, refusal> decide(const header& head, uint32_t number,
                                                         const google::protobuf::Message& body)
    = 0;

  /// The same for a timer that is due.
  virtual tl::expected<encoded_decision, refusal> fire(const header& head, const timer_fired& timer)
    = 0;

  /// The same for the end of a call.
  virtual tl::expected<encoded_decision, refusal> take_reply(const header& head,
                                                             const call_result& result)
    = 0;

  /// The effect that the state asks for. `key` is the entity's.
  virtual std::optional<standing_effect> wanted_effect(const std::string& /*key*/) const {
    return std::nullopt;
  }

  /// Why this program cannot continue the workflow; empty if it can, or if this is none.
  virtual std::string replay_problem(const std::string& /*address*/) const { return {}; }

  /// Applies the events of the last decision.
  virtual void apply_decided() = 0;

  /// Applies an event from the stream; false when the bytes are not one.
  virtual bool apply(std::string_view event) = 0;

  /// The earliest deadline of the state, in milliseconds since 1970; 0 for none.
  virtual int64_t deadline_ms() const = 0;

  /// The state, as the message that it is.
  virtual const google::protobuf::Message& state_message() const = 0;

  /// An event from the stream, as the message that it is; null when the bytes are not one.
  virtual std::unique_ptr<google::protobuf::Message> event_message(
    std::string_view event) const = 0;

  /// The state as bytes.
  virtual std::string save() const = 0;

  /// Takes the state from bytes; false when they are not one.
  virtual bool load(std::string_view bytes) = 0;
};

/// A kind of entity: how to make one, and what it handles.
struct entity_kind {
  /// The first part of an address.
  std::string name;
  /// Numbers of the messages that it handles.
  std::vector<uint32_t> handles;
  std::function<std::unique_ptr<entity>()> create;
  /// Whether it has named timers: its own, or the timeouts of its calls.
  bool has_timers = false;
  /// Numbers of the reads whose answers may be repeated until the state changes.
  std::vector<uint32_t> cached_reads = {};
  /// If it is set, snapshots are rebuilt when it changes, instead of with every build.
  std::optional<uint32_t> state_revision = {};
  /// Numbers of the messages that it calls with. A workflow may call with any.
  std::vector<uint32_t> calls = {};
  /// It has timers for its calls, but does not handle `timer_fired`.
  bool times_only_calls = false;
  bool has_standing_effect = false;
  /// Null unless it is a workflow.
  std::shared_ptr<const workflow_definition> workflow = {};

  bool can_handle(uint32_t number) const;
};

template <class Entity, class Message>
concept decides_on
  = requires(const typename Entity::state& state, const Message& message, const header& head) {
  { Entity::decide(state, message, head) } -> std::convertible_to<decided<typename Entity::event>>;
};

template <class Entity>
concept has_state_deadline = requires(const typename Entity::state& state) {
  { Entity::deadline_ms(state) } -> std::same_as<int64_t>;
};

/// Only a `decide` that is a template for any message accepts this.
struct any_other_message {};

template <class Entity>
concept has_timers_by_template
  = decides_on<Entity, any_other_message> && decides_on<Entity, timer_fired>;

/// An entity with timers may use the name `deadline_ms` for something else.
template <class Entity>
concept wakes_by_deadline
  = has_state_deadline<Entity> && decides_on<Entity,
                                             deadline_passed> && !has_timers_by_template<Entity>;

template <class Entity>
concept wants_effects = requires(const typename Entity::state& state, const std::string& key) {
  { Entity::wanted_effect(state, key) } -> std::convertible_to<std::optional<standing_effect>>;
};

template <class Entity>
concept names_wanted_effect = requires {
  &Entity::wanted_effect;
};

/// The entity's `calls`. Entities from before Touchline 0.4 may use that name for something else.
template <class Entity>
auto calls_of() {
  if constexpr (requires { message_list{typename Entity::calls{}}; })
    return typename Entity::calls{};
  else
    return message_list<>{};
}

/// An entity of the given type. Besides what touchline/entity.hpp lists, the type may have
///
///   static void add_consequences(const state&, const header&, decision<event>&)
///     adds to each decision what follows from its events; the state is the one before them
///   using cached_reads = message_list<...>
///     reads whose answers do not depend on the header; the last answer is kept for the next reader
template <class Context>
class context_entity final : public entity {
public:
  using state = typename Context::state;
  using event = typename Context::event;

  tl::expected<encoded_decision, refusal> decide(const header& head, uint32_t number,
                                                 const google::protobuf::Message& body) override {
    if constexpr (wakes_by_deadline<Context>)
      if (number == deadline_passed_number) {
        decided_.clear();
        return encode(head, Context::decide(state_, to_deadline_passed(body), head));
      }
    return dispatch(typename Context::messages{}, head, number, body);
  }

  tl::expected<encoded_decision, refusal> fire(const header& head,
                                               const timer_fired& timer) override {
    decided_.clear();
    if constexpr (decides_on<Context, timer_fired>)
      return encode(head, Context::decide(state_, timer, head));
    else
      return refuse(UNSUPPORTED, "This entity does not handle timers.");
  }

  tl::expected<encoded_decision, refusal> take_reply(const header& head,
                                                     const call_result& result) override {
    decided_.clear();
    return dispatch_reply(calls_of<Context>(), head, result);
  }

  std::optional<standing_effect> wanted_effect(const std::string& key) const override {
    if constexpr (wants_effects<Context>)
      return Context::wanted_effect(state_, key);
    else
      return std::nullopt;
  }

  void apply_decided() override {
    for (auto& x : decided_)
      Context::apply(state_, x);
    decided_.clear();
  }

  bool apply(std::string_view bytes) override {
    event x;
    if (!x.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      return false;
    Context::apply(state_, x);
    return true;
  }

  int64_t deadline_ms() const override {
    if constexpr (wakes_by_deadline<Context>) {
      // A negative time cannot be stored, and has passed like any other early time.
      const auto due_ms = Context::deadline_ms(state_);
      return due_ms < 0 ? 1 : due_ms;
    }
    return 0;
  }

  const google::protobuf::Message& state_message() const override { return state_; }

  std::unique_ptr<google::protobuf::Message> event_message(std::string_view bytes) const override {
    auto x = std::make_unique<event>();
    if (!x->ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      return nullptr;
    return x;
  }

  std::string save() const override { return stable_bytes(state_); }

  bool load(std::string_view bytes) override {
    return state_.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
  }

private:
  struct handler {
    uint32_t number;
    decided<event> (*decide)(const state&, const google::protobuf::Message&, const header&);
  };

  template <class Message>
  static decided<event> decide_about(const state& now, const google::protobuf::Message& body,
                                     const header& head) {
    return Context::decide(now, static_cast<const Message&>(body), head);
  }

  template <class... Messages>
  tl::expected<encoded_decision, refusal> dispatch(message_list<Messages...>, const header& head,
                                                   uint32_t number,
                                                   const google::protobuf::Message& body) {
    decided_.clear();
    static constexpr std::array<handler, sizeof...(Messages)> handlers{
      {{number_of<Messages>, decide_about<Messages>}...}};
    for (const auto& x : handlers)
      if (x.number == number)
        return encode(head, x.decide(state_, body, head));
    return refuse(UNSUPPORTED, "This entity does not handle the message.");
  }

  static tl::expected<encoded_decision, refusal> dispatch_reply(message_list<>, const header&,
                                                                const call_result&) {
    return refuse(UNSUPPORTED, "This entity no longer lists the message in its `calls`.");
  }

  template <class Message, class... Others>
  tl::expected<encoded_decision, refusal> dispatch_reply(message_list<Message, Others...>,
                                                         const header& head,
                                                         const call_result& result) {
    if (result.number != number_of<Message>)
      return dispatch_reply(message_list<Others...>{}, head, result);
    const replied<Message> reply{result.tag, result.parsed<Message>()};
    return encode(head, Context::decide(state_, reply, head));
  }

  tl::expected<encoded_decision, refusal> encode(const header& head, decided<event> x) {
    if (!x)
      return tl::unexpected<refusal>{std::move(x.error())};
    if constexpr (requires { Context::add_consequences(state_, head, *x); })
      Context::add_consequences(state_, head, *x);
    encoded_decision result{{},
                            std::move(x->messages),
                            std::move(x->reply),
                            std::move(x->refused),
                            x->deferred,
                            std::move(x->late_answers),
                            std::move(x->timers),
                            x->reply_type,
                            x->ends_entity};
    result.events.reserve(x->events.size());
    for (auto& e : x->events)
      result.events.push_back(stable_bytes(e));
    decided_ = std::move(x->events);
    return result;
  }

  state state_;
  std::vector<event> decided_;
};

template <class Entity>
concept declares_types = requires {
  std::string_view{Entity::kind};
  typename Entity::messages;
  requires std::derived_from<typename Entity::state, google::protobuf::Message>;
  requires std::derived_from<typename Entity::event, google::protobuf::Message>;
};

template <class Entity, class Message>
consteval bool check_handler() {
  constexpr bool is_message = detail::message_traits<Message>::number != 0;
  static_assert(is_message, "`messages` lists a type that is not a catalogue message. Give it a "
                            "(touchline.catalogue) option, and include the generated .hpp file.");
  static_assert(!is_message || decides_on<Entity, Message>,
                "The entity lists this message but has no handler for it. Add: static "
                "decided<event> decide(const state&, const Message&, const header&)");
  return is_message && decides_on<Entity, Message>;
}

template <class Entity, class List>
struct handlers;

template <class Entity, class... Messages>
struct handlers<Entity, message_list<Messages...>> {
  static constexpr bool are_complete = (check_handler<Entity, Messages>() && ...);
  static std::vector<uint32_t> numbers() { return {number_of<Messages>...}; }
};

template <class Entity, class List = decltype(calls_of<Entity>())>
struct reply_handlers;

template <class Entity, class... Messages>
struct reply_handlers<Entity, message_list<Messages...>> {
  static constexpr bool are_complete = (decides_on<Entity, replied<Messages>> && ...);
  static constexpr bool need_timers = sizeof...(Messages) > 0 && !wakes_by_deadline<Entity>;
  static std::vector<uint32_t> numbers() { return {number_of<Messages>...}; }
};

template <class Entity>
std::vector<uint32_t> handled_numbers_of() {
  auto numbers = handlers<Entity, typename Entity::messages>::numbers();
  if constexpr (wakes_by_deadline<Entity>)
    numbers.push_back(deadline_passed_number);
  return numbers;
}

template <class Entity>
consteval bool check_deadline() {
  constexpr bool has_timers = decides_on<Entity, timer_fired>;
  constexpr bool has_handler = decides_on<Entity, deadline_passed>;
  static_assert(!has_timers || !wakes_by_deadline<Entity>,
                "An entity cannot have both timers and `deadline_ms`. Handle either timer_fired "
                "or deadline_passed.");
  static_assert(has_timers || has_handler || !has_state_deadline<Entity>,
                "The entity has `deadline_ms` but no handler for it. Add: static decided<event> "
                "decide(const state&, const deadline_passed&, const header&)");
  constexpr bool lacks_deadline
    = has_handler && !has_state_deadline<Entity> && !decides_on<Entity, any_other_message>;
  static_assert(has_timers || !lacks_deadline,
                "The entity handles deadline_passed but has no deadline. Add: static int64_t "
                "deadline_ms(const state&)");
  return has_timers ? !wakes_by_deadline<Entity>
                    : !lacks_deadline && (has_handler || !has_state_deadline<Entity>);
}

template <class Entity>
std::vector<uint32_t> cached_reads_of() {
  if constexpr (requires { typename Entity::cached_reads; })
    return handlers<Entity, typename Entity::cached_reads>::numbers();
  else
    return {};
}

template <class Entity>
std::optional<uint32_t> state_revision_of() {
  if constexpr (requires { Entity::state_revision; })
    return static_cast<uint32_t>(Entity::state_revision);
  else
    return std::nullopt;
}

/// Declared only, to ask whether a function has these parameters.
template <class State, class Event, class Result>
Result result_with(Result (*)(State, Event));

/// Whether `apply` changes a copy of the state, or returns one.
template <class Entity, class Event, class State = typename Entity::state>
concept applies_to_copy = requires {
  result_with<State, Event>(&Entity::apply);
}
|| requires {
  static_cast<void (*)(State, Event)>(&Entity::apply);
}
|| requires {
  { Entity::apply(std::declval<State&>(), std::declval<Event>()) } -> std::same_as<State>;
  result_with<const State&, Event>(&Entity::apply);
};

/// The kind of an entity type. A mistake in the type gives one error, and nothing that would fail
/// because of it is instantiated.
template <class Entity>
entity_kind kind_of_context() {
  if constexpr (!declares_types<Entity>) {
    static_assert(declares_types<Entity>,
                  "An entity needs `kind`, `state`, `event` and `messages`; `state` and `event` "
                  "are Protobuf messages. See touchline/entity.hpp.");
  } else if constexpr (!requires(typename Entity::state & state, const typename Entity::event& x) {
                         Entity::apply(state, x);
                       }) {
    static_assert(sizeof(Entity) == 0,
                  "The entity has no `apply`. Add: static void apply(state&, const event&)");
  } else if constexpr (applies_to_copy<
                         Entity, const typename Entity::
                                   event&> || applies_to_copy<Entity, typename Entity::event>) {
    static_assert(sizeof(Entity) == 0,
                  "`apply` works on a copy of the state, so its changes would be lost. Take the "
                  "state by reference: static void apply(state&, const event&)");
  } else if constexpr (!reply_handlers<Entity>::are_complete) {
    static_assert(sizeof(Entity) == 0,
                  "The entity lists a message in `calls` but does not handle its reply. Add: "
                  "static decided<event> decide(const state&, const replied<Message>&, const "
                  "header&)");
  } else if constexpr (names_wanted_effect<Entity> && !wants_effects<Entity>) {
    static_assert(sizeof(Entity) == 0,
                  "`wanted_effect` has the wrong form. Declare it as: static "
                  "std::optional<standing_effect> wanted_effect(const state&, const std::string& "
                  "key)");
  } else if constexpr (handlers<Entity, typename Entity::messages>::are_complete
                       && check_deadline<Entity>()) {
    constexpr bool handles_timers = decides_on<Entity, timer_fired>;
    return {std::string{Entity::kind},
            handled_numbers_of<Entity>(),
            [] { return std::make_unique<context_entity<Entity>>(); },
            handles_timers || reply_handlers<Entity>::need_timers,
            cached_reads_of<Entity>(),
            state_revision_of<Entity>(),
            reply_handlers<Entity>::numbers(),
            !handles_timers && reply_handlers<Entity>::need_timers,
            wants_effects<Entity>};
  }
  return {};
}

} // namespace touchline::actors
