#include "actors/runtime/client.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/trace_context.hpp"
#include "touchline/signing.hpp"

#include <caf/after.hpp>

#include <algorithm>
#include <vector>

namespace touchline::actors {

namespace {

/// The same for all who retry a letter as it is now, and another one for each letter and for each
/// time that it failed: position, attempts, and a hash of the whole id, which may be too long.
std::string retry_id(const DeadLetter& letter) {
  DeadLetter named;
  named.set_id(letter.id());
  return std::string{retry_prefix} + letter.id().substr(letter.id().rfind('@') + 1) + '/'
         + std::to_string(letter.attempts()) + '/' + std::to_string(content_hash(0, named));
}

} // namespace

std::optional<refusal> check_in_catalogue(uint32_t number, const google::protobuf::Message& body) {
  if (const auto* info = catalogue_data::find(number);
      info && info->descriptor == body.GetDescriptor())
    return std::nullopt;
  return refusal{INVALID_ARGUMENT, std::string{body.GetTypeName()}
                                     + " is not in the application's catalogue. Add its file to "
                                       "touchline_catalogue()."};
}

client::client(caf::actor_system& system, const router& routes, const clock& time,
               const client_options& options)
  : self_{system},
    time_{time},
    options_{options},
    sender_{routes, time, options.retry_ms, [this](const caf::actor& to, caf::message content) {
              caf::actor_cast<caf::abstract_actor*>(to)->enqueue(
                caf::make_mailbox_element(caf::actor_cast<caf::strong_actor_ptr>(self_.ptr()),
                                          caf::make_message_id(), {}, std::move(content)),
                nullptr);
            }} {}

void client::make_room() {
  while (sender_.under_way() >= options_.window)
    receive_one();
}

void client::post(std::string id, uint32_t number,
                  std::shared_ptr<const google::protobuf::Message> body, answer_callback done,
                  bool is_linearizable) {
  make_room();
  auto to = catalogue_data::first_address_of(*catalogue_data::find(number), *body);
  if (!to)
    return done({id, to.error().code, to.error().text, {}, 0, false});
  if (ids_.contains(id))
    return done({id,
                 INVALID_ARGUMENT,
                 "A command with the id \"" + id + "\" is already in progress.",
                 {},
                 0,
                 false});
  sent_message x;
  x.number = number;
  x.body = std::move(body);
  x.head.to = std::move(*to);
  x.head.correlation = id;
  x.head.by = by_;
  x.head.is_linearizable = is_linearizable;
  stamp(x.head);
  x.done = std::move(done);
  begin(std::move(id), std::move(x));
}

tl::expected<std::string, refusal> client::round_trip(
  std::string id, uint32_t number, std::shared_ptr<const google::protobuf::Message> body) {
  if (auto unknown = check_in_catalogue(number, *body))
    return tl::unexpected{std::move(*unknown)};
  constexpr size_t id_bytes = 16;
  std::optional<answer> result;
  post(id.empty() ? random_hex(id_bytes) : std::move(id), number, std::move(body),
       [&result](const answer& x) { result = x; });
  while (!result) {
    receive_one();
    if (auto why = result || !failure_ ? std::nullopt : failure_()) {
      abandon();
      return tl::unexpected{std::move(*why)};
    }
  }
  if (!result->ok())
    return tl::unexpected{refusal{result->code, result->text}};
  return std::move(result->body);
}

void client::retry(const DeadLetter& letter, answer_callback done) {
  make_room();
  auto refuse_retry = [&](ErrorCode code, const std::string& why) {
    done({letter.id(), code, "The dead letter " + letter.id() + why, {}, 0, false});
  };
  auto cause = to_header(letter.cause(), letter.to());
  sent_message x;
  x.number = letter.cause().message();
  x.body = parse_message(x.number, letter.body());
  auto id = retry_id(letter);
  if (letter.redacted())
    return refuse_retry(
      CONFLICT,
      " contained secrets, which are not stored. Its sender must send the message again.");
  if (!x.body)
    return refuse_retry(DAMAGED, " cannot be read.");
  if (ids_.contains(id))
    return refuse_retry(CONFLICT, " is already being retried.");
  x.head = cause;
  x.head.from.clear();
  x.head.sequence = 0;
  x.head.causation = cause.message_id();
  x.head.traceparent = traceparent_after(cause.traceparent, x.head.causation, letter.to());
  x.head.dead_letter = letter.id();
  if (cause.causation.empty())
    stamp(x.head);
  x.done = std::move(done);
  begin(std::move(id), std::move(x));
}

std::optional<std::string> letter_of_retry(const std::string& address, std::string_view id) {
  if (!id.starts_with(retry_prefix))
    return std::nullopt;
  id.remove_prefix(retry_prefix.size());
  return address + '@' + std::string{id.substr(0, id.find('/'))};
}

void client::stamp(header& head) const {
  head.time_ms = time_.now_ms();
  head.deadline_ms = head.time_ms + options_.deadline_ms;
}

void client::begin(std::string id, sent_message command) {
  command.head.id = std::move(id);
  command.since_ms = time_.steady_ms();
  command.patience_ms = options_.deadline_ms;
  ids_.insert(command.head.id);
  sender_.send(std::move(command));
}

void client::finish() {
  while (sender_.under_way() > 0)
    receive_one();
}

void client::abandon() {
  sender_.give_up();
  ids_.clear();
}

void client::finish(const sent_message& command, const answer& x) {
  ids_.erase(command.head.id);
  command.done(x);
}

void client::receive_one() {
  self_->receive(
    [this](const answer& x) {
      if (auto command = sender_.take(x))
        finish(*command, x);
    },
    caf::after(std::chrono::milliseconds{options_.retry_ms}) >> [] {});
  auto now = time_.steady_ms();
  if (now - chased_ms_ < options_.retry_ms)
    return;
  chased_ms_ = now;
  for (auto& late : sender_.chase())
    finish(late, late_answer(late));
}

} // namespace touchline::actors
