// How commands and reads come in from outside: one thread, many commands under way at the same
// time, each under an id of its own, sent again under the same id when a partition was not there.
#pragma once

#include "actors/runtime/message_sender.hpp"
#include "messages/runtime/header.hpp"
#include "messages/runtime/message_type.hpp"
#include "messages/runtime/record.pb.h"
#include "touchline/entity_access.hpp"

#include <caf/scoped_actor.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>

namespace touchline::actors {

/// Bounds of a client.
struct client_options {
  /// Commands under way at the same time; `post` waits for answers beyond it.
  size_t window = 256;
  /// How long a command is tried, in milliseconds, before it is answered with DEADLINE_EXCEEDED.
  int64_t deadline_ms = 30'000;
  /// Pause before a command is sent again, in milliseconds.
  int64_t retry_ms = 20;
};

/// Begins the ids of commands that retry a dead letter; the letter's position and a slash follow.
inline constexpr std::string_view retry_prefix = "retry/";

/// Id of the dead letter that the command `id` to `address` retried; nothing when it is another
/// command.
std::optional<std::string> letter_of_retry(const std::string& address, std::string_view id);

/// Refuses a message of a file that the application has left out of its catalogue.
std::optional<refusal> check_in_catalogue(uint32_t number, const google::protobuf::Message& body);

/// Sends commands and reads. Belongs to one thread.
class client final : public entity_client {
public:
  client(caf::actor_system& system, const router& routes, const clock& time,
         const client_options& options = {});

  /// Records say from now on that this one sent what follows.
  void speak_for(origin who) { by_ = std::move(who); }

  /// Sends message `number` under `id` and returns at once, or when there is room in the window.
  /// `done` is called on the client's own thread, from a later `post`, `ask` or `finish`. See
  /// `header` for `is_linearizable`.
  void post(std::string id, uint32_t number, std::shared_ptr<const google::protobuf::Message> body,
            answer_callback done, bool is_linearizable = false);

  template <class Message>
  void post(std::string id, Message body, answer_callback done) {
    post(std::move(id), number_of<Message>, std::make_shared<const Message>(std::move(body)),
         std::move(done));
  }

  using entity_client::ask;

  tl::expected<std::string, refusal> round_trip(
    std::string id, uint32_t number,
    std::shared_ptr<const google::protobuf::Message> body) override;

  /// Sends a message and waits for its answer, and for nothing else.
  template <class Message>
  answer ask(std::string id, Message body) {
    return *ask_until(std::move(id), std::move(body), [] { return false; });
  }

  /// The same until `gives_up` says so: then there is no answer, and everything is abandoned.
  template <class Message, class Predicate>
  std::optional<answer> ask_until(std::string id, Message body, const Predicate& gives_up) {
    std::optional<answer> result;
    post(std::move(id), std::move(body), [&result](const answer& x) { result = x; });
    while (!result && !gives_up())
      receive_one();
    if (!result)
      abandon();
    return result;
  }

  /// Sends the message of a dead letter again, with the time and the deadline of its flow; a
  /// message that began its flow begins it anew. It takes effect once, whoever sent it first, and
  /// the letter is dropped with it; when it fails or is refused again the letter stays and counts
  /// one more. NOT_FOUND when the letter is gone, CONFLICT when it held secrets or is being retried
  /// by this client.
  void retry(const DeadLetter& letter, answer_callback done);

  /// Waits until everything that was sent is answered.
  void finish();

  /// Waits a moment for an answer, at most client_options::retry_ms.
  void wait() { receive_one(); }

  /// Forgets everything that was sent and is not answered. What became of it is unknown until it is
  /// sent again under the same id.
  void abandon();

  /// Commands under way.
  size_t in_flight() const noexcept { return sender_.under_way(); }

  /// Makes `entity_client::ask` end early, as soon as `failure` returns a refusal.
  void stop_asking_on(std::function<std::optional<refusal>()> failure) {
    failure_ = std::move(failure);
  }

private:
  void make_room();
  /// The flow begins now.
  void stamp(header& head) const;
  void begin(std::string id, sent_message command);
  void receive_one();
  void finish(const sent_message& command, const answer& x);

  caf::scoped_actor self_;
  const clock& time_;
  client_options options_;
  origin by_;
  message_sender sender_;
  std::unordered_set<std::string> ids_;
  int64_t chased_ms_ = 0;
  std::function<std::optional<refusal>()> failure_;
};

} // namespace touchline::actors
