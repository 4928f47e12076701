// Not part of the API: presents an `entity_for` to the runtime as an entity of the long form.
#pragma once

#include "touchline/application.hpp"
#include "touchline/detail/entity_adapter.hpp"
#include "touchline/detail/typed_decision.hpp"

#include <type_traits>
#include <utility>

namespace touchline::detail {

template <class Service>
concept generated_service = requires {
  typename Service::all_messages;
};

/// The parameters of a static `decide`.
template <class Entity, class... Arguments>
concept decides_with = requires(const Arguments&... arguments) {
  Entity::decide(arguments...);
};

template <class Entity, class Message, class State = typename Entity::state>
inline constexpr bool has_handler
  = decides_with<Entity, State, Message, header> || decides_with<Entity, State, Message>;

template <class Entity, class... Arguments>
concept decides_loosely_with = requires(Entity& entity, Arguments&... arguments) {
  entity.decide(arguments...);
};

/// Also true of a handler with a mistake in its declaration, which must not be ignored: a read
/// would then skip the handler's checks.
template <class Entity, class Message, class State = typename Entity::state>
inline constexpr bool mentions_handler
  = std::disjunction_v<std::bool_constant<decides_loosely_with<Entity, State, Message, header>>,
                       std::bool_constant<decides_loosely_with<Entity, State, Message>>,
                       std::bool_constant<decides_loosely_with<Entity, Message, State, header>>,
                       std::bool_constant<decides_loosely_with<Entity, Message, State>>,
                       std::bool_constant<decides_loosely_with<Entity, State, header, Message>>,
                       std::bool_constant<decides_loosely_with<Entity, Message, header>>,
                       std::bool_constant<decides_loosely_with<Entity, Message>>>;

template <class Entity, class Message>
auto run_handler(const typename Entity::state& state, const Message& message, const header& head) {
  if constexpr (decides_with<Entity, typename Entity::state, Message, header>)
    return Entity::decide(state, message, head);
  else
    return Entity::decide(state, message);
}

template <class Result, class Event, class Reply>
inline constexpr bool is_outcome = false;

template <class Event, class Given, class Reply>
inline constexpr bool is_outcome<typed_decision<Event, Given>, Event,
                                 Reply> = std::is_same_v<Given, Reply> || is_without_answer<Given>;

template <class Message, class List>
inline constexpr bool is_listed = false;

template <class Message, class... Messages>
inline constexpr bool
  is_listed<Message, message_list<Messages...>> = (std::is_same_v<Message, Messages> || ...);

template <class Entity, class Message>
inline constexpr bool replies_with_state
  = std::is_same_v<reply_of<Message>, typename Entity::state>;

/// Reports at most one mistake.
template <class Entity, class Message>
consteval bool check_service_handler() {
  using service = typename Entity::touchline_service;
  if constexpr (has_handler<Entity, Message>) {
    using result = decltype(run_handler<Entity>(std::declval<typename Entity::state>(),
                                                std::declval<Message>(), std::declval<header>()));
    constexpr bool fits = is_outcome<result, typename Entity::event, reply_of<Message>>;
    static_assert(fits, "The handler has the wrong result type. Return outcome<Message> for the "
                        "message that it takes, or outcome<> for a timer or the result of a call.");
    return fits;
  } else if constexpr (mentions_handler<Entity, Message>) {
    static_assert(sizeof(Message) == 0, "The handler has the wrong form. Declare it as: static "
                                        "outcome<Message> decide(const state&, const Message&)");
    return false;
  } else {
    constexpr bool is_optional
      = !is_listed<
          Message,
          typename service::
            messages> || (is_listed<Message, typename service::reads> && replies_with_state<Entity, Message>);
    static_assert(is_optional,
                  "The entity has no handler for a message of its service. Add: static "
                  "outcome<Message> decide(const state&, const Message&)");
    return is_optional;
  }
}

/// The messages for whose results the entity has a handler.
template <class Entity, class... Messages>
struct called_messages {
  using list = message_list<Messages...>;

  /// Only declared, to filter a list with a fold expression.
  template <class Next>
  std::conditional_t<mentions_handler<Entity, replied<Next>>,
                     called_messages<Entity, Messages..., Next>, called_messages>
  operator+(Next*) const;
};

template <class Entity, class... All>
auto calls_among(message_list<All...>) {
  return typename decltype((called_messages<Entity>{} + ... + static_cast<All*>(nullptr)))::list{};
}

template <class Entity>
struct long_form : Entity {
  using state = typename Entity::state;
  using event = typename Entity::event;
  using messages = typename Entity::touchline_service::messages;
  using calls = decltype(calls_among<Entity>(typename Entity::touchline_service::all_messages{}));

  template <class Message>
  static constexpr bool handles
    = is_listed<
        Message,
        messages> || (has_handler<Entity, Message> && !std::is_same_v<Message, actors::any_other_message>);

  template <class Message, std::enable_if_t<handles<Message>, int> = 0>
  static decided<event> decide(const state& current, const Message& message, const header& head) {
    decided<event> result;
    if constexpr (has_handler<Entity, Message>)
      result = run_handler<Entity>(current, message, head).untyped();
    if constexpr (replies_with_state<Entity, Message> && is_listed<Message, messages>)
      if (result && !result->reply_type && !result->deferred && !result->refused)
        answer_with_state(*result, current);
    return result;
  }

private:
  static void answer_with_state(decision<event>& made, const state& current) {
    if (made.events.empty()) {
      made.answer_with(current);
      return;
    }
    auto next = current;
    for (const auto& x : made.events)
      Entity::apply(next, x);
    made.answer_with(next);
  }
};

template <class Entity, class... Messages, class... Calls>
consteval bool check_service_handlers(message_list<Messages...>, message_list<Calls...>) {
  constexpr bool lacks_deadline_handler
    = actors::has_state_deadline<
        Entity> && !mentions_handler<Entity, deadline_passed> && !mentions_handler<Entity, timer_fired>;
  static_assert(!lacks_deadline_handler,
                "The entity has `deadline_ms` but no handler for it. Add: static outcome<> "
                "decide(const state&, const deadline_passed&)");
  return !lacks_deadline_handler && (check_service_handler<Entity, Messages>() && ...)
         && (check_service_handler<Entity, replied<Calls>>() && ...)
         && check_service_handler<Entity, timer_fired>()
         && check_service_handler<Entity, deadline_passed>();
}

template <class Entity>
struct service_adapter {
  static actors::entity_kind kind() {
    if constexpr (std::is_final_v<Entity>)
      static_assert(sizeof(Entity) == 0, "An entity_for cannot be `final`. Remove that word.");
    else if constexpr (check_service_handlers<Entity>(typename long_form<Entity>::messages{},
                                                      typename long_form<Entity>::calls{}))
      return actors::kind_of_context<long_form<Entity>>();
    return {};
  }
};

} // namespace touchline::detail
