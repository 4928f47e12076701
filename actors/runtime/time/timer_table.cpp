#include "actors/runtime/time/timer_table.hpp"

#include "actors/runtime/calls/call_table.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

constexpr int64_t irreversible_mark = int64_t{1} << 62U;

} // namespace

void mark_irreversible(Timer& timer) {
  timer.set_delay_ms(delay_of(timer) + irreversible_mark);
}

/// A delay can be negative.
bool is_irreversible(const Timer& timer) {
  return timer.delay_ms() > irreversible_mark / 2;
}

int64_t delay_of(const Timer& timer) {
  return timer.delay_ms() - (is_irreversible(timer) ? irreversible_mark : 0);
}

int64_t plausible_due_ms(const Timer& timer) {
  return is_irreversible(timer) ? 0 : std::max(timer.due_ms(), timer.latest_due_ms());
}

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

const Timer* timer_table::find(const std::string& name) const {
  const auto at = timers_.find(name);
  return at == timers_.end() ? nullptr : &at->second;
}

/// A used deadline that is much later may come from a wrong clock, and must not be waited for.
int64_t timer_table::deadline_ms() const {
  if (timers_.empty())
    return 0;
  const auto due_ms = earliest()->second.due_ms();
  return is_future_dated(used_ms_, due_ms) ? due_ms : std::max(due_ms, used_ms_ + 1);
}

std::optional<std::string> timer_table::due_at(int64_t time_ms, int64_t earliest_ms) const {
  const Timer* first = nullptr;
  for (const auto& [name, timer] : timers_) {
    const auto plausible_ms = plausible_due_ms(timer);
    const auto is_due = timer.due_ms() <= std::min(time_ms, earliest_ms)
                        || (plausible_ms != 0 && plausible_ms <= time_ms);
    if (is_due && (!first || timer.due_ms() < first->due_ms()))
      first = &timer;
  }
  return first ? std::optional{first->name()} : std::nullopt;
}

std::pair<int64_t, int64_t> timer_table::next_times() const {
  int64_t first_ms = 0;
  for (const auto& [name, timer] : timers_)
    if (const auto due_ms = plausible_due_ms(timer); due_ms != 0)
      first_ms = first_ms == 0 ? due_ms : std::min(first_ms, due_ms);
  return {first_ms, timers_.empty() ? 0 : earliest()->second.due_ms()};
}

std::optional<int64_t> timer_table::postponement(const std::string& name, int64_t now_ms) const {
  const auto at = timers_.find(name);
  if (at == timers_.end()
      || is_due_or_misdated(at->second.latest_due_ms(), now_ms, delay_of(at->second)))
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
