// Decides when the operator is emailed about a problem. It has no clock and does no I/O.
#pragma once

#include "server/shared/settings/mail_settings.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

namespace touchline::operator_alerts {

/// Problems that one server tracks. Further ones wait until one of them has ended.
inline constexpr size_t max_alerts = 64;

/// Reminders about one occurrence of a problem.
inline constexpr uint32_t max_reminders = 7;

/// A problem has ended once it has been absent for this many times `mail.alerts.delay`. The wait
/// doubles whenever the problem returns within `recurrence_ms`, at most `max_recurrences` times.
inline constexpr int64_t delays_until_resolved = 5;
inline constexpr int64_t recurrence_ms = 86'400'000;
inline constexpr uint32_t max_recurrences = 6;

/// Identifies a problem while its details change. It is saved, so it never holds personal data.
struct problem_key {
  std::string kind;
  /// The other node that it is about, or 0.
  uint32_t peer = 0;
  /// The name of a job or an error code, or empty.
  std::string subject = {};

  friend auto operator<=>(const problem_key&, const problem_key&) = default;
};

/// Problems with their details.
using problem_texts = std::map<problem_key, std::string>;

enum class alert_stage : uint8_t { pending, firing, resolved };

/// What the next email must say about a problem. `missed`: it ended before an email was delivered.
enum class alert_news : uint8_t { none, began, reminder, missed, ended };

struct alert {
  alert_stage stage = alert_stage::pending;
  alert_news news = alert_news::none;
  /// For how long it has been present since it was first seen, or since the last email about it.
  int64_t present_ms = 0;
  int64_t absent_ms = 0;
  uint32_t reminders = 0;
  uint32_t recurrences = 0;
  /// Not saved.
  std::string details = {};
};

using alert_map = std::map<problem_key, alert>;

/// The alerts of one server. All durations are running time, so the time of day does not matter.
class alert_book {
public:
  explicit alert_book(const server::alert_settings& settings)
    : delay_ms_{settings.delay_ms},
      reminder_ms_{settings.reminder_ms} {}

  /// Takes the problems found `elapsed_ms` after the previous call. Unless the list `is_complete`,
  /// a problem that it omits may still exist.
  void observe(const problem_texts& found, int64_t elapsed_ms, bool is_complete);

  /// Reports a problem without the delay.
  void raise(const problem_key& key, const std::string& details);

  const alert_map& all() const noexcept { return alerts_; }

  /// The number of problems that the next email has news of.
  size_t unsent() const;

  /// The mail server has accepted that email.
  void mark_sent();

  /// One line for each problem. `load` stops at a line that it cannot read.
  std::string save() const;
  void load(const std::string& saved);

private:
  alert* find_or_add(const problem_key& key);
  void note_present(alert& x, int64_t elapsed_ms) const;
  /// Returns whether the problem can be forgotten.
  bool note_absent(alert& x, int64_t elapsed_ms) const;

  int64_t delay_ms_;
  int64_t reminder_ms_;
  alert_map alerts_;
};

} // namespace touchline::operator_alerts
