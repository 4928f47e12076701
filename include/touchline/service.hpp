// Entities whose messages a Protobuf `service` declares; see docs/reference/services.md.
//
//   struct counter : entity_for<demo::Counter, demo::Count, demo::Add> {
//     static outcome<demo::Add> decide(const state&, const demo::Add& add) { return record(add); }
//     static void apply(state& count, const event& add);
//   };
//
// There is a `decide` for each message, which may take `const header&` as a third parameter. A read
// whose reply is the state needs none. These handlers are optional:
//
//   static outcome<> decide(const state&, const timer_fired&)
//   static outcome<> decide(const state&, const deadline_passed&)
//   static outcome<> decide(const state&, const replied<M>&)      for each message that it calls
//
// `apply`, `deadline_ms`, `wanted_effect` and `state_revision` are as in touchline/entity.hpp. All
// these functions must be deterministic: no clock, random numbers, I/O or global state.
#pragma once

#include "touchline/application.hpp"
#include "touchline/detail/service_adapter.hpp"
#include "touchline/detail/typed_decision.hpp"
#include "touchline/make.hpp"

#include <string_view>

namespace touchline {

/// The base of an entity type. `Service` is the generated struct that has the service's name.
/// `State` and `Event` are Protobuf messages.
template <class Service, class State, class Event>
struct entity_for : detail::decision_starters<Event> {
  static_assert(detail::generated_service<Service>,
                "The first argument of entity_for is a `service` of the .proto file: "
                "entity_for<Service, State, Event>");

  using touchline_service = Service;
  using state = State;
  using event = Event;

  static constexpr std::string_view kind = Service::kind;

  /// What a handler returns: a refusal, a reply, `{}` to do nothing, or a chain of the methods of
  /// `decision`, such as `record(event).send(message).answer_with(reply)`. If the message's reply
  /// type is the state, the default reply is the state after the events.
  template <class Message = google::protobuf::Empty>
  using outcome = detail::typed_decision<Event, reply_of<Message>>;
};

} // namespace touchline
