#include "league/timetable/recurring_days.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "league/files/file_text.hpp"
#include "league/timetable/spoken_dates.hpp"

namespace touchline::timetable {

namespace {

constexpr int last_place = -1;

bool is_any_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::count(words, word) > 0;
}

std::optional<int> place_named(std::string_view word) {
  constexpr auto places = std::to_array<std::string_view>(
    {"first", "1st", "second", "2nd", "third", "3rd", "fourth", "4th"});
  if (is_any_of(word, {"last", "final"}))
    return last_place;
  const auto* found = std::ranges::find(places, word);
  return found == places.end() ? std::nullopt
                               : std::optional{static_cast<int>(found - places.begin()) / 2 + 1};
}

struct recurrence {
  std::vector<std::chrono::weekday> weekdays;
  std::vector<int> places; ///< in the month; all of them when there are none
  std::string within;      ///< days as read_days() takes them; the whole season when empty

  bool has(calendar_day on) const {
    using namespace std::chrono;
    const year_month_day date{on};
    const auto place = static_cast<int>(static_cast<unsigned>(date.day()) + 6) / 7;
    const auto is_last = year_month_day{on + weeks{1}}.month() != date.month();
    return std::ranges::count(weekdays, weekday{on}) > 0
           && (places.empty() || std::ranges::count(places, place) > 0
               || (is_last && std::ranges::count(places, last_place) > 0));
  }
};

std::optional<recurrence> read_recurrence(const std::string& text) {
  recurrence found;
  for (const auto word : league::pieces_of(text, " ,")) {
    if (is_any_of(word, {"the", "every", "all", "and", "or"}))
      continue;
    if (const auto place = place_named(word); place && found.weekdays.empty()) {
      found.places.push_back(*place);
    } else if (const auto day = read_playing_days(word)) {
      found.weekdays.push_back(day->front().weekday);
    } else {
      const auto rest = text.substr(static_cast<std::size_t>(word.data() - text.data()));
      if (is_any_of(word, {"from", "until", "after", "before", "between"}))
        found.within = rest;
      else if (!is_any_of(word, {"in", "of", "during"}))
        return std::nullopt;
      else if (!rest.ends_with(" month"))
        found.within = rest.substr(word.size());
      break;
    }
  }
  return found.weekdays.empty() ? std::nullopt : std::optional{found};
}

} // namespace

tl::expected<std::vector<day_range>, std::string> read_recurring_days(std::string_view text,
                                                                      calendar_day start) {
  const auto recurring = read_recurrence(plain(text));
  if (!recurring)
    return read_days(text, start);
  auto within = recurring->within.empty() ? std::vector<day_range>{{start, start + longest_season}}
                                          : read_days(recurring->within, start);
  if (!within)
    return within;
  std::vector<day_range> found;
  for (auto on = start; on <= start + longest_season; on += std::chrono::days{1})
    if (recurring->has(on)
        && std::ranges::any_of(*within, [on](auto& x) { return x.contains(on); }))
      found.push_back({on, on});
  if (found.empty())
    return tl::unexpected{"\"" + plain(text) + "\" does not match any date in the season"};
  return found;
}

std::optional<std::vector<int>> read_rounds(std::string_view text) {
  const auto spoken = plain(text);
  const auto has_numbers = spoken.find("round") != std::string::npos;
  auto has_unit = false;
  std::vector<int> found;
  for (const auto word : league::pieces_of(spoken, " ,")) {
    constexpr int most_rounds = 999;
    const auto number = has_numbers ? league::whole_number(word) : std::nullopt;
    const auto place = word == "opening" ? 1 : number ? number : place_named(word);
    if (is_any_of(word, {"round", "rounds", "day", "matchday", "weekend"}))
      has_unit = true;
    else if (place && *place != 0 && *place <= most_rounds)
      found.push_back(*place);
    else if (!is_any_of(word, {"the", "of", "season", "and", "or"}))
      return std::nullopt;
  }
  // "The first 3 rounds" are not the first and the third.
  const auto is_count
    = spoken.ends_with(" rounds") && std::ranges::any_of(spoken, league::is_digit);
  return has_unit && !found.empty() && !is_count ? std::optional{found} : std::nullopt;
}

} // namespace touchline::timetable
