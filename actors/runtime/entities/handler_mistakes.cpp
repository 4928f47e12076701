#include "actors/runtime/entities/handler_mistakes.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/queries.hpp"

#include <spdlog/spdlog.h>

namespace touchline::actors {

std::optional<std::string> find_answer_mistake(const header& head, uint32_t number,
                                               const encoded_decision& decided) {
  const auto& info = *catalogue_data::find(number);
  if (info.mode == message_mode::read
      && (!decided.events.empty() || !decided.messages.empty() || !decided.timers.empty()
          || !decided.late_answers.empty() || decided.ends_entity || decided.deferred))
    return fmt::format("The handler of {} records an event or has another effect, which is "
                       "dropped because the message's mode is READ. Make it SYNCHRONOUS.",
                       info.name);
  const auto is_answered
    = decided.reply_type || !decided.reply.empty() || decided.deferred || decided.refused;
  if (!is_answered && info.reply_descriptor && !info.aside
      && (head.call != 0 || (head.from_outside() && info.mode != message_mode::asynchronous)))
    return fmt::format("The handler of {} gives no reply, although the message's `reply` is {}. "
                       "Call `answer_with` or `defer`.",
                       info.name, info.reply);
  return std::nullopt;
}

std::optional<std::string> find_lost_message(uint32_t number, const encoded_decision& decided) {
  for (const auto& message : decided.messages) {
    const auto& info = *catalogue_data::find(message.number);
    if (!message.call && is_query(info))
      return fmt::format("The handler of {} sends the query {}, which only clients can send. Call "
                         "a read of an entity instead.",
                         catalogue_data::find(number)->name, info.name);
    if (!message.call && !info.receivers.empty()
        && catalogue_data::addresses_of(info, *message.body).empty())
      return fmt::format("The handler of {} sends {}, which reaches no receiver because a field "
                         "of the key {} is empty. Fill in the field, or do not send the message.",
                         catalogue_data::find(number)->name, info.name,
                         info.receivers.front().key_template);
  }
  return std::nullopt;
}

std::optional<std::string> find_standing_mistake(const std::optional<standing_effect>& wanted) {
  const auto* info = wanted ? catalogue_data::find(wanted->number) : nullptr;
  if (!wanted || (info && info->is_effect))
    return std::nullopt;
  return fmt::format("`wanted_effect` returns {0}, which is not an effect of the application. Give "
                     "it `mode: EFFECT`, and register it with .effect<{0}>(...).",
                     wanted->body->GetDescriptor()->name());
}

void mistake_log::warn(const std::string& address, const std::string& mistake) {
  const auto now = std::chrono::steady_clock::now();
  {
    const std::lock_guard lock{mutex_};
    const auto [last, is_new] = logged_.try_emplace(mistake, now);
    if (!is_new && now - last->second < std::chrono::minutes{1})
      return;
    last->second = now;
  }
  spdlog::warn("{}: {}", address, mistake);
}

} // namespace touchline::actors
