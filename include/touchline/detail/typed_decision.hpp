// The type behind `outcome<Message>` in touchline/service.hpp.
#pragma once

#include "touchline/entity.hpp"

#include <concepts>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

namespace touchline::detail {

/// True of the start of a chain and of `outcome<>`, which therefore fit every message.
template <class Reply>
inline constexpr bool is_without_answer
  = std::is_void_v<Reply> || std::is_same_v<Reply, google::protobuf::Empty>;

/// A decision whose reply can only be a `Reply`, or a refusal. `Reply` is void in a chain of calls
/// that has not come to `answer_with`. The methods are those of `decision` in touchline/entity.hpp.
template <class Event, class Reply>
class [[nodiscard]] typed_decision {
public:
  typed_decision() = default;

  typed_decision(refusal why) : refused_{std::move(why)} {}

  typed_decision(tl::unexpected<refusal> why) : refused_{std::move(why.value())} {}

  /// Only answers.
  template <std::derived_from<google::protobuf::Message> Given>
  typed_decision(const Given& reply) {
    answer_with(reply);
  }

  template <class Given>
  typed_decision(typed_decision<Event, Given> other)
    : decision_{std::move(other.decision_)},
      refused_{std::move(other.refused_)} {
    if constexpr (!is_without_answer<Given>)
      check_reply<Given>();
  }

  typed_decision& record(Event event) & {
    decision_.record(std::move(event));
    return *this;
  }

  template <class Message>
  typed_decision& send(Message message) & {
    decision_.send(std::move(message));
    return *this;
  }

  template <class Message>
  typed_decision& call(Message message, call_options options = {}) & {
    decision_.call(std::move(message), std::move(options));
    return *this;
  }

  typed_decision& start_timer(std::string name, int64_t due_ms) & {
    decision_.start_timer(std::move(name), due_ms);
    return *this;
  }

  typed_decision& start_irreversible_timer(std::string name, int64_t due_ms) & {
    decision_.start_irreversible_timer(std::move(name), due_ms);
    return *this;
  }

  typed_decision& cancel_timer(std::string name) & {
    decision_.cancel_timer(std::move(name));
    return *this;
  }

  typed_decision& delete_entity() & {
    decision_.delete_entity();
    return *this;
  }

  typed_decision& defer() & {
    decision_.defer();
    return *this;
  }

  typed_decision& refuse_with(ErrorCode code, phrase text) & {
    decision_.refuse_with(code, std::move(text));
    return *this;
  }

  typed_decision& refuse_later(std::string command, ErrorCode code, phrase text) & {
    decision_.refuse_later(std::move(command), code, std::move(text));
    return *this;
  }

  /// Passes a refusal on to a command that was deferred.
  typed_decision& refuse_later(std::string command, refusal why) & {
    return refuse_later(std::move(command), why.code, std::move(why.text));
  }

  /// Answers a deferred `Message` with its reply, or with a result that may be a refusal.
  template <class Message = void, class Given = google::protobuf::Empty>
  typed_decision& answer_later(std::string command, const Given& reply = {}) & {
    if constexpr (std::is_void_v<Message>)
      static_assert(sizeof(Given) == 0,
                    "Name the message that was deferred, so that the type of its reply can be "
                    "checked: answer_later<Message>(id, reply)");
    else if constexpr (std::is_same_v<Given, reply_of<Message>>)
      decision_.answer_later(std::move(command), reply);
    else if constexpr (std::is_same_v<Given, result_of_call<Message>>)
      return reply ? answer_later<Message>(std::move(command), *reply)
                   : refuse_later(std::move(command), reply.error());
    else
      static_assert(sizeof(Given) == 0, "The late answer has the wrong type. Use the type after "
                                        "`returns` in the rpc of the message that was deferred.");
    return *this;
  }

  template <class Given>
  typed_decision& answer_with(const Given& reply) & {
    if constexpr (check_reply<Given>())
      decision_.answer_with(reply);
    return *this;
  }

  // The same methods for a chain of calls, which moves the decision along.

  typed_decision record(Event event) && { return std::move(record(std::move(event))); }

  template <class Message>
  typed_decision send(Message message) && {
    return std::move(send(std::move(message)));
  }

  template <class Message>
  typed_decision call(Message message, call_options options = {}) && {
    return std::move(call(std::move(message), std::move(options)));
  }

  typed_decision start_timer(std::string name, int64_t due_ms) && {
    return std::move(start_timer(std::move(name), due_ms));
  }

  typed_decision start_irreversible_timer(std::string name, int64_t due_ms) && {
    return std::move(start_irreversible_timer(std::move(name), due_ms));
  }

  typed_decision cancel_timer(std::string name) && {
    return std::move(cancel_timer(std::move(name)));
  }

  typed_decision delete_entity() && { return std::move(delete_entity()); }

  typed_decision defer() && { return std::move(defer()); }

  typed_decision refuse_with(ErrorCode code, phrase text) && {
    return std::move(refuse_with(code, std::move(text)));
  }

  typed_decision refuse_later(std::string command, ErrorCode code, phrase text) && {
    return std::move(refuse_later(std::move(command), code, std::move(text)));
  }

  typed_decision refuse_later(std::string command, refusal why) && {
    return std::move(refuse_later(std::move(command), std::move(why)));
  }

  template <class Message = void, class Given = google::protobuf::Empty>
  typed_decision answer_later(std::string command, const Given& reply = {}) && {
    return std::move(answer_later<Message>(std::move(command), reply));
  }

  template <class Given>
  auto answer_with(const Given& reply) && {
    typed_decision<Event, std::conditional_t<std::is_void_v<Reply>, Given, Reply>> answered{
      std::move(*this)};
    answered.answer_with(reply);
    return answered;
  }

  /// For the runtime.
  decided<Event> untyped() && {
    if (refused_)
      return tl::unexpected<refusal>{std::move(*refused_)};
    return std::move(decision_);
  }

private:
  template <class, class>
  friend class typed_decision;

  template <class Given>
  static constexpr bool check_reply() {
    static_assert(!std::is_void_v<Reply>, "The reply's type cannot be checked here. Declare the "
                                          "variable or the function's result as outcome<Message>.");
    static_assert(
      std::is_void_v<Reply> || std::is_same_v<Given, Reply>,
      "The reply has the wrong type. Answer with the type after `returns` in the message's rpc.");
    return std::is_same_v<Given, Reply>;
  }

  decision<Event> decision_;
  std::optional<refusal> refused_;
};

/// Static functions that begin a chain of calls.
template <class Event>
class decision_starters {
  using unanswered = typed_decision<Event, void>;

public:
  static unanswered record(Event event) { return unanswered{}.record(std::move(event)); }

  template <class Message>
  static unanswered send(Message message) {
    return unanswered{}.send(std::move(message));
  }

  template <class Message>
  static unanswered call(Message message, call_options options = {}) {
    return unanswered{}.call(std::move(message), std::move(options));
  }

  static unanswered start_timer(std::string name, int64_t due_ms) {
    return unanswered{}.start_timer(std::move(name), due_ms);
  }

  static unanswered start_irreversible_timer(std::string name, int64_t due_ms) {
    return unanswered{}.start_irreversible_timer(std::move(name), due_ms);
  }

  static unanswered cancel_timer(std::string name) {
    return unanswered{}.cancel_timer(std::move(name));
  }

  static unanswered delete_entity() { return unanswered{}.delete_entity(); }

  static unanswered defer() { return unanswered{}.defer(); }

  static unanswered refuse_with(ErrorCode code, phrase text) {
    return unanswered{}.refuse_with(code, std::move(text));
  }

  static unanswered refuse_later(std::string command, ErrorCode code, phrase text) {
    return unanswered{}.refuse_later(std::move(command), code, std::move(text));
  }

  static unanswered refuse_later(std::string command, refusal why) {
    return unanswered{}.refuse_later(std::move(command), std::move(why));
  }

  template <class Message = void, class Given = google::protobuf::Empty>
  static unanswered answer_later(std::string command, const Given& reply = {}) {
    return unanswered{}.template answer_later<Message>(std::move(command), reply);
  }

  template <class Given>
  static typed_decision<Event, Given> answer_with(const Given& reply) {
    return unanswered{}.answer_with(reply);
  }
};

} // namespace touchline::detail
