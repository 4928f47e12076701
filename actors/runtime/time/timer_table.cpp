#include "actors/runtime/time/timer_table.hpp"

#include "actors/runtime/calls/call_table.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

void timer_table::apply(const Record& record) {
  used_ms_ = std::max(used_ms_, record.used_deadline_ms());
  for (const auto& timer : record.timer())
    if (timer.due_ms() == 0)
      timers_.erase(timer.name());
    else
      timers_[timer.name()] = timer;
}

void timer_table::load(const EntitySnapshot& snapshot) {
  used_ms_ = snapshot.used_deadline_ms();
  for (const auto& timer : snapshot.timer())
    timers_[timer.name()] = timer;
}

void timer_table::save(EntitySnapshot& snapshot) const {
  snapshot.set_used_deadline_ms(used_ms_);
  for (const auto& [name, timer] : timers_)
    *snapshot.add_timer() = timer;
}

timer_table::by_name::const_iterator timer_table::earliest() const {
  return std::ranges::min_element(timers_, {}, [](const auto& x) { return x.second.due_ms(); });
}

int64_t timer_table::deadline_ms() const {
  return timers_.empty() ? 0 : std::max(earliest()->second.due_ms(), used_ms_ + 1);
}

std::optional<std::string> timer_table::due_at(int64_t time_ms) const {
  const auto next = earliest();
  if (next == timers_.end() || next->second.due_ms() > time_ms)
    return std::nullopt;
  return next->first;
}

std::optional<int64_t> timer_table::postponement(const std::string& name, int64_t now_ms) const {
  const auto at = timers_.find(name);
  if (at == timers_.end()
      || is_due_or_misdated(at->second.latest_due_ms(), now_ms, at->second.delay_ms()))
    return std::nullopt;
  return at->second.latest_due_ms();
}

std::optional<refusal> timer_table::check(std::span<const timer_change> changes,
                                          const std::optional<std::string>& fired) const {
  if (changes.empty())
    return std::nullopt;
  std::map<std::string_view, bool> is_running;
  if (fired)
    is_running[*fired] = false;
  for (const auto& change : changes) {
    if (change.name.size() > max_timer_name_bytes || !count_code_points(change.name))
      return refusal{TOO_LARGE, "A timer's name must be UTF-8 of at most "
                                  + std::to_string(max_timer_name_bytes) + " bytes."};
    is_running[change.name] = change.due_ms != 0;
  }
  auto count = timers_.size();
  for (const auto& [name, runs] : is_running)
    count = count + (runs ? 1 : 0) - timers_.count(std::string{name});
  // Calls have a limit of their own.
  for (auto at = timers_.begin(); count > max_timers && at != timers_.end(); ++at)
    count -= call_of_timer(at->first) != 0 && at->first != fired ? 1U : 0U;
  if (count <= max_timers)
    return std::nullopt;
  return refusal{TOO_LARGE, "An entity can have at most " + std::to_string(max_timers)
                              + " timers. Wait until some have fired, or cancel some."};
}

} // namespace touchline::actors
