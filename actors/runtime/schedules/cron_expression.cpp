#include "actors/runtime/schedules/cron_expression.hpp"

#include "messages/runtime/text.hpp"

#include <date/tz.h>
#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <sstream>
#include <vector>

namespace touchline::actors {

namespace {

namespace chrono = std::chrono;

/// The date library misses summer time in "slim" zone files, such as conda-forge's, so the standard
/// library is preferred if it has time zones. That throws for a zone that it does not know.
auto zone_period(const date::time_zone& zone, chrono::sys_seconds time) {
#if __cpp_lib_chrono >= 201907L
  return chrono::locate_zone(zone.name())->get_info(time);
#else
  return zone.get_info(time);
#endif
}

struct cron_field {
  std::string_view title;
  size_t lowest;
  size_t highest;
  /// Three letters for each value, from the lowest on.
  std::string_view names = {};
};

constexpr size_t hours_per_day = 24;
constexpr size_t second_sunday = 7;

constexpr std::array<cron_field, 5> cron_fields{
  {{"minute", 0, 59},
   {"hour", 0, 23},
   {"day of the month", 1, 31},
   {"month", 1, 12, "janfebmaraprmayjunjulaugsepoctnovdec"},
   {"day of the week", 0, second_sunday, "sunmontuewedthufrisatsun"}}};

constexpr std::array<std::pair<std::string_view, std::string_view>, 7> cron_shorthands{
  {{"@hourly", "0 * * * *"},
   {"@daily", "0 0 * * *"},
   {"@midnight", "0 0 * * *"},
   {"@weekly", "0 0 * * 0"},
   {"@monthly", "0 0 1 * *"},
   {"@yearly", "0 0 1 1 *"},
   {"@annually", "0 0 1 1 *"}}};

std::vector<std::string> cron_words(std::string text) {
  for (auto& c : text)
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  for (const auto& [name, meaning] : cron_shorthands)
    if (text == name)
      text = meaning;
  std::istringstream in{text};
  std::vector<std::string> words;
  for (std::string word; in >> word;)
    words.push_back(word);
  return words;
}

std::optional<size_t> cron_number(std::string_view text, size_t lowest, size_t highest) {
  size_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size() || value < lowest || value > highest)
    return std::nullopt;
  return value;
}

std::optional<size_t> cron_value(std::string_view text, const cron_field& field, size_t lowest) {
  for (auto value = lowest; !field.names.empty() && value <= field.highest; ++value)
    if (field.names.substr((value - field.lowest) * 3, 3) == text)
      return value;
  return cron_number(text, lowest, field.highest);
}

/// Adds `*`, `a` or `a-b`, each with an optional `/step`. False if the item is none of these.
bool add_cron_item(std::string_view item, const cron_field& field, std::bitset<64>& values) {
  const auto range = item.substr(0, item.find('/'));
  const auto start = range.substr(0, range.find('-'));
  const auto step
    = range == item ? 1 : cron_number(item.substr(range.size() + 1), 1, field.highest);
  const auto first = range == "*" ? field.lowest : cron_value(start, field, field.lowest);
  if (!step || !first)
    return false;
  auto last = range == "*" || range != item ? field.highest : first;
  if (start != range)
    last = cron_value(range.substr(start.size() + 1), field, *first);
  for (auto value = *first; last && value <= *last; value += *step)
    values.set(value);
  return last.has_value();
}

bool add_cron_list(std::string_view list, const cron_field& field, std::bitset<64>& values) {
  for (size_t at = 0; at <= list.size();) {
    const auto item = list.substr(at, list.find(',', at) - at);
    if (!add_cron_item(item, field, values))
      return false;
    at += item.size() + 1;
  }
  return true;
}

/// Every date that exists falls on every day of the week in some year.
bool has_real_date(const std::bitset<64>& months, const std::bitset<64>& days) {
  for (unsigned month = 1; month <= 12; ++month)
    for (unsigned day = 1; day <= 31; ++day)
      if (months[month] && days[day] && (chrono::month{month} / chrono::day{day}).ok())
        return true;
  return false;
}

chrono::sys_seconds start_of_minute(int64_t time_ms) {
  return chrono::sys_seconds{chrono::floor<chrono::minutes>(chrono::milliseconds{time_ms})};
}

int64_t instant_ms(chrono::sys_seconds time) {
  return chrono::milliseconds{time.time_since_epoch()}.count();
}

} // namespace

tl::expected<cron_expression, std::string> cron_expression::parse(std::string_view text,
                                                                  const std::string& time_zone) {
  const auto words = cron_words(std::string{text});
  if (words.size() != cron_fields.size())
    return tl::unexpected{fmt::format(
      R"("{}" is not a cron expression. Give the minute, hour, day of the month, month and day )"
      R"(of the week, as in "0 6 * * mon-fri", or a name such as "@daily".)",
      excerpt(text))};
  cron_expression x;
  const std::array sets{&x.minutes_, &x.hours_, &x.days_, &x.months_, &x.weekdays_};
  for (size_t i = 0; i < sets.size(); ++i)
    if (const auto& field = cron_fields[i]; !add_cron_list(words[i], field, *sets[i]))
      return tl::unexpected{fmt::format(
        R"("{}" is not a valid {}. Use values from {} to {}, as in *, 5, 1-5, */2 or 1,3.)",
        excerpt(words[i]), field.title, field.lowest, field.highest)};
  if (x.weekdays_[second_sunday])
    x.weekdays_.set(0);
  x.takes_either_day_ = !words[2].starts_with('*') && !words[4].starts_with('*');
  if (!x.takes_either_day_ && !has_real_date(x.months_, x.days_))
    return tl::unexpected{
      fmt::format(R"("{}" never matches. Choose a day that the month has.)", excerpt(text))};
  try {
    x.zone_ = time_zone == "UTC" ? nullptr : date::locate_zone(time_zone);
    if (x.zone_)
      zone_period(*x.zone_, {});
  } catch (const std::runtime_error&) {
    return tl::unexpected{fmt::format(R"(The time zone "{}" is not known. Use a name such as )"
                                      R"("Europe/London", and check that tzdata is installed.)",
                                      excerpt(time_zone))};
  }
  return x;
}

bool cron_expression::matches_day(chrono::sys_days day) const {
  const chrono::year_month_day parts{day};
  const auto by_date = days_[unsigned{parts.day()}];
  const auto by_weekday = weekdays_[chrono::weekday{day}.c_encoding()];
  return months_[unsigned{parts.month()}]
         && (takes_either_day_ ? by_date || by_weekday : by_date && by_weekday);
}

chrono::sys_seconds cron_expression::first_match(chrono::sys_seconds from) const {
  for (auto at = chrono::ceil<chrono::minutes>(from);;) {
    const auto day = chrono::floor<chrono::days>(at);
    const auto hour = chrono::floor<chrono::hours>(at);
    if (!matches_day(day))
      at = day + chrono::days{1};
    else if (!hours_[static_cast<size_t>((hour - day).count())])
      at = hour + chrono::hours{1};
    else if (!minutes_[static_cast<size_t>((at - hour).count())])
      at += chrono::minutes{1};
    else
      return at;
  }
}

int64_t cron_expression::next_after(int64_t time_ms) const {
  auto from = start_of_minute(time_ms) + chrono::minutes{1};
  if (!zone_)
    return instant_ms(first_match(from));
  // Each round searches one period in which the zone's offset stays the same.
  for (;;) {
    const auto period = zone_period(*zone_, from);
    auto local = from + period.offset;
    if (hours_.count() < hours_per_day && period.begin > chrono::sys_seconds{}) {
      const auto reached
        = period.begin + zone_period(*zone_, period.begin - chrono::seconds{1}).offset;
      local = from == period.begin ? reached : std::max(local, reached);
    }
    const auto run = std::max(first_match(local) - period.offset, from);
    if (run < period.end || period.end <= from)
      return instant_ms(run);
    from = period.end;
  }
}

/// A binary search, because years of runs can have been missed.
int64_t cron_expression::last_since(int64_t due_ms, int64_t now_ms) const {
  while (next_after(due_ms) <= now_ms) {
    const auto middle_ms = due_ms + ((now_ms - due_ms) / 2);
    if (const auto run_ms = next_after(middle_ms); run_ms <= now_ms)
      due_ms = run_ms;
    else
      now_ms = middle_ms;
  }
  return due_ms;
}

std::string cron_expression::local_text(int64_t time_ms) const {
  auto time = start_of_minute(time_ms);
  if (zone_)
    time += zone_period(*zone_, time).offset;
  return fmt::format("{:%Y-%m-%d %H:%M}", fmt::gmtime(time.time_since_epoch().count()));
}

} // namespace touchline::actors
