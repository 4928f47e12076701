#include "server/alerts/alert_book.hpp"

#include <algorithm>
#include <iomanip>
#include <sstream>

namespace touchline::operator_alerts {

namespace {

void fire(alert& x) {
  if (x.stage == alert_stage::resolved)
    x.recurrences = std::min(x.recurrences + 1, max_recurrences);
  x.stage = alert_stage::firing;
  // If its end was never reported, the operator still knows of the problem.
  x.news = x.news == alert_news::ended ? alert_news::none : alert_news::began;
  x.present_ms = 0;
  x.reminders = 0;
}

} // namespace

alert* alert_book::find_or_add(const problem_key& key) {
  if (alerts_.size() >= max_alerts && !alerts_.contains(key)) {
    const auto closed = std::ranges::find_if(alerts_, [](const auto& x) {
      return x.second.stage == alert_stage::resolved && x.second.news == alert_news::none;
    });
    if (closed == alerts_.end())
      return nullptr;
    alerts_.erase(closed);
  }
  return &alerts_[key];
}

void alert_book::observe(const problem_texts& found, int64_t elapsed_ms, bool is_complete) {
  for (const auto& [key, details] : found)
    if (auto* x = find_or_add(key)) {
      x->details = details;
      note_present(*x, elapsed_ms);
    }
  if (!is_complete)
    return;
  for (auto at = alerts_.begin(); at != alerts_.end();)
    at = !found.contains(at->first) && note_absent(at->second, elapsed_ms) ? alerts_.erase(at)
                                                                           : std::next(at);
}

void alert_book::note_present(alert& x, int64_t elapsed_ms) const {
  x.absent_ms = 0;
  x.present_ms += elapsed_ms;
  if (x.stage != alert_stage::firing) {
    if (x.present_ms >= delay_ms_)
      fire(x);
  } else if (x.news == alert_news::none && x.present_ms >= reminder_ms_
             && x.reminders < max_reminders) {
    x.news = alert_news::reminder;
    ++x.reminders;
  }
}

bool alert_book::note_absent(alert& x, int64_t elapsed_ms) const {
  x.absent_ms += elapsed_ms;
  const auto quiet_ms = delays_until_resolved * delay_ms_ * (int64_t{1} << x.recurrences);
  if (x.absent_ms < quiet_ms)
    return false;
  x.present_ms = 0;
  if (x.stage == alert_stage::firing) {
    x.stage = alert_stage::resolved;
    x.news = x.news == alert_news::began ? alert_news::missed : alert_news::ended;
  }
  return x.stage == alert_stage::pending
         || (x.news == alert_news::none && x.absent_ms >= quiet_ms + recurrence_ms);
}

void alert_book::raise(const problem_key& key, const std::string& details) {
  auto* x = find_or_add(key);
  if (!x)
    return;
  x->details = details;
  x->absent_ms = 0;
  if (x->stage != alert_stage::firing)
    fire(*x);
}

size_t alert_book::unsent() const {
  return static_cast<size_t>(std::ranges::count_if(
    alerts_, [](const auto& x) { return x.second.news != alert_news::none; }));
}

void alert_book::mark_sent() {
  for (auto& [key, x] : alerts_) {
    x.news = alert_news::none;
    // Every email lists all open problems, so they share their next reminder.
    if (x.stage == alert_stage::firing)
      x.present_ms = 0;
  }
}

std::string alert_book::save() const {
  std::ostringstream out;
  for (const auto& [key, x] : alerts_)
    out << key.kind << ' ' << key.peer << ' ' << std::quoted(key.subject) << ' '
        << static_cast<unsigned>(x.stage) << ' ' << static_cast<unsigned>(x.news) << ' '
        << x.present_ms / 1'000 << ' ' << x.reminders << ' ' << x.recurrences << '\n';
  return out.str();
}

// `absent_ms` starts again, because a new process needs time to find a problem again.
void alert_book::load(const std::string& saved) {
  std::istringstream in{saved};
  while (alerts_.size() < max_alerts) {
    problem_key key;
    alert x;
    unsigned stage = 0;
    unsigned news = 0;
    uint32_t present_s = 0;
    in >> key.kind >> key.peer >> std::quoted(key.subject) >> stage >> news >> present_s
      >> x.reminders >> x.recurrences;
    if (!in || stage > static_cast<unsigned>(alert_stage::resolved)
        || news > static_cast<unsigned>(alert_news::ended) || x.recurrences > max_recurrences)
      return;
    x.stage = static_cast<alert_stage>(stage);
    x.news = static_cast<alert_news>(news);
    x.present_ms = int64_t{present_s} * 1'000;
    alerts_.emplace(std::move(key), std::move(x));
  }
}

} // namespace touchline::operator_alerts
