// What would have left a sandbox.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>

namespace touchline::sandbox {

/// Older effects are forgotten.
inline constexpr size_t max_listed_effects = 10'000;

/// The rest of an email is cut off.
inline constexpr size_t max_email_characters = 8'000;

struct listed_effect {
  /// From 1.
  uint64_t number = 0;
  /// Of the latest attempt.
  int64_t time_ms = 0;
  /// "email", "webhook", "connection" or "backup".
  std::string kind;
  std::string to;
  std::string subject = {};
  std::string text = {};
  uint64_t count = 1;
};

class effect_list {
public:
  void add_email(int64_t time_ms, std::string_view bytes);

  /// Attempts of the same kind and destination share one entry, because they are retried for ever.
  void add_attempt(int64_t time_ms, const std::string& kind, const std::string& to);

  const std::deque<listed_effect>& all() const noexcept { return all_; }

private:
  void add(listed_effect x);

  std::deque<listed_effect> all_;
};

} // namespace touchline::sandbox
