#include "actors/runtime/message_sender.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace touchline::actors {

namespace {

/// Worth trying again at once.
bool may_try_again(ErrorCode code, const sent_message& message) {
  // What is made beside the actors has room again in seconds, not at once.
  if (code == OVERLOADED)
    return !catalogue_data::find(message.number)->aside;
  return code == UNAVAILABLE || (code == DISK_FULL && message.waits_for_room);
}

} // namespace

message_sender::message_sender(const router& routes, const clock& time, int64_t retry_ms,
                               post_function post)
  : routes_{routes},
    time_{time},
    retry_ms_{retry_ms},
    post_{std::move(post)} {}

uint64_t message_sender::send(sent_message message) {
  message.head.request = ++last_;
  auto& kept = pending_.emplace(last_, std::move(message)).first->second;
  post(kept);
  return last_;
}

void message_sender::post(sent_message& message) {
  message.sent_to = routes_.find(message.head.to);
  // One that nobody leads is sent when that changes, and so is one whose partition ended.
  message.send_again_ms = message.deadline_ms();
  due_at(message.send_again_ms);
  if (!message.sent_to)
    return;
  message.is_in_doubt |= std::exchange(message.is_out, true);
  post_(message.sent_to, to_caf_message(message.head, message.number, *message.body));
}

void message_sender::due_at(int64_t time_ms) noexcept {
  due_ms_ = std::min(due_ms_, time_ms);
}

std::optional<sent_message> message_sender::take(const answer& x) {
  auto at = pending_.find(x.request);
  if (at == pending_.end())
    return std::nullopt;
  auto& message = at->second;
  auto again_ms = time_.steady_ms() + retry_ms_;
  message.is_out = false;
  message.is_in_doubt |= x.code == UNAVAILABLE;
  if (may_try_again(x.code, message) && (again_ms < message.deadline_ms() || message.is_in_doubt)) {
    message.send_again_ms = std::min(again_ms, message.deadline_ms());
    message.refusal = x.text;
    due_at(message.send_again_ms);
    return std::nullopt;
  }
  return std::move(pending_.extract(at).mapped());
}

std::vector<sent_message> message_sender::chase() {
  auto now = time_.steady_ms();
  auto version = routes_.version();
  if (now < due_ms_ && version == routes_version_)
    return {};
  bool moved = std::exchange(routes_version_, version) != version;
  due_ms_ = std::numeric_limits<int64_t>::max();
  std::vector<sent_message> late;
  for (auto at = pending_.begin(); at != pending_.end();) {
    auto& message = at->second;
    if (now >= message.deadline_ms()) {
      late.push_back(std::move(message));
      at = pending_.erase(at);
      continue;
    }
    if (now >= message.send_again_ms || (moved && routes_.find(message.head.to) != message.sent_to))
      post(message);
    due_at(message.send_again_ms);
    ++at;
  }
  return late;
}

std::vector<sent_message> message_sender::give_up() {
  std::vector<sent_message> all;
  for (auto& [number, message] : std::exchange(pending_, {}))
    all.push_back(std::move(message));
  return all;
}

answer late_answer(const sent_message& message) {
  const auto& info = *catalogue_data::find(message.number);
  const auto is_waiting = message.is_out && message.sent_to;
  auto text = info.name + " to " + message.head.to
              + (is_waiting ? " is still waiting for a reply after " : " was not answered within ")
              + std::to_string(message.patience_ms) + " ms";
  if (info.mode != message_mode::read)
    text += ". The command may or may not have taken effect; retry it with the same id";
  text += '.';
  if (!message.refusal.empty())
    text
      += (is_waiting ? " An earlier attempt failed: " : " The last error was: ") + message.refusal;
  else if (!message.sent_to)
    text += " Its partition has no leader.";
  return {message.head.id, DEADLINE_EXCEEDED, std::move(text), {}, 0, false, message.head.request};
}

} // namespace touchline::actors
