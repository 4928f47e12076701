// Decisions that are almost certainly not what their author meant.
#pragma once

#include "actors/runtime/entities/entity.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace touchline::actors {

/// A sentence about a missing reply, or about a read that changes something; nothing if the
/// decision on message `number` has neither mistake.
std::optional<std::string> find_answer_mistake(const header& head, uint32_t number,
                                               const encoded_decision& decided);

/// A sentence about the first message of the decision that has no receiver because a key is empty.
std::optional<std::string> find_lost_message(uint32_t number, const encoded_decision& decided);

/// A sentence about a standing effect whose message is not an effect, and so would never run.
std::optional<std::string> find_standing_mistake(const std::optional<standing_effect>& wanted);

/// Logs each mistake at most once a minute. There are as many as the catalogue has handlers.
/// Thread safe.
class mistake_log {
public:
  void warn(const std::string& address, const std::string& mistake);

private:
  std::mutex mutex_;
  std::map<std::string, std::chrono::steady_clock::time_point> logged_;
};

} // namespace touchline::actors
