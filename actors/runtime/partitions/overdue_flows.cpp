#include "actors/runtime/partitions/overdue_flows.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/log_context.hpp"

#include <spdlog/spdlog.h>

#include <ranges>
#include <utility>

namespace touchline::actors {

void log_overdue_flows(const std::vector<overdue_flow>& late) {
  for (const auto& x : late | std::views::take(max_overdue_lines)) {
    const auto* message = catalogue_data::find(x.number);
    const log_context flow{x.correlation};
    spdlog::warn("flow {} is overdue: waiting for {} to {}{}", x.correlation,
                 message ? message->name : "a message", x.to,
                 x.dead_letter.empty() ? "" : ", dead letter " + x.dead_letter);
  }
  if (late.size() > max_overdue_lines)
    spdlog::warn("{} more flows are overdue; `touchline flows --state overdue` lists them",
                 late.size() - max_overdue_lines);
}

void letter_deadlines::add(overdue_flow waits, int64_t deadline_ms) {
  if (deadline_ms == 0)
    return;
  auto id = waits.dead_letter;
  letters_[std::move(id)] = {std::move(waits), deadline_ms};
}

std::vector<overdue_flow> letter_deadlines::take_newly_overdue(int64_t now_ms) {
  std::vector<overdue_flow> result;
  for (auto at = letters_.begin(); at != letters_.end();) {
    if (at->second.deadline_ms >= now_ms) {
      ++at;
      continue;
    }
    result.push_back(std::move(at->second.waits));
    at = letters_.erase(at);
  }
  return result;
}

bool reported_flows::note(const std::string& correlation) {
  std::lock_guard guard{mutex_};
  if (reported_.size() >= max_reported_flows)
    reported_.clear();
  return reported_.insert(correlation).second;
}

} // namespace touchline::actors
