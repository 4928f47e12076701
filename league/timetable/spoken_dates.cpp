#include "league/timetable/spoken_dates.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "league/files/file_text.hpp"
#include "league/names/short_year.hpp"
#include "league/timetable/holidays.hpp"

namespace touchline::timetable {

namespace {

using namespace std::string_view_literals;
using std::chrono::day;
using std::chrono::month;
using std::chrono::weekday;
using std::chrono::year;
using std::chrono::year_month_day;

constexpr std::array month_names{"january"sv,   "february"sv, "march"sv,    "april"sv,
                                 "may"sv,       "june"sv,     "july"sv,     "august"sv,
                                 "september"sv, "october"sv,  "november"sv, "december"sv};
constexpr std::array weekday_names{"sunday"sv,   "monday"sv, "tuesday"sv, "wednesday"sv,
                                   "thursday"sv, "friday"sv, "saturday"sv};
constexpr std::array number_names{
  "none"sv,     "one"sv,     "two"sv,     "three"sv,     "four"sv,     "five"sv,     "six"sv,
  "seven"sv,    "eight"sv,   "nine"sv,    "ten"sv,       "eleven"sv,   "twelve"sv,   "thirteen"sv,
  "fourteen"sv, "fifteen"sv, "sixteen"sv, "seventeen"sv, "eighteen"sv, "nineteen"sv, "twenty"sv};

/// The place of a name that `word` is or begins, with three letters or more.
template <std::size_t Count>
std::optional<unsigned> place_of(const std::array<std::string_view, Count>& names,
                                 std::string_view word) {
  for (std::size_t place = 0; place < Count; ++place)
    if (word.size() >= 3 && names[place].starts_with(word))
      return static_cast<unsigned>(place);
  return std::nullopt;
}

std::optional<unsigned> month_of(std::string_view word) {
  if (word.ends_with('.'))
    word.remove_suffix(1);
  return place_of(month_names, word == "sept" ? "sep"sv : word);
}

std::optional<unsigned> weekday_of(std::string_view word) {
  if (word.ends_with('.') || (word.ends_with('s') && word.size() > 5))
    word.remove_suffix(1);
  if (word == "weds")
    word = "wed";
  if (word == "tues")
    word = "tue";
  if (word == "thurs" || word == "thur")
    word = "thu";
  return place_of(weekday_names, word);
}

std::optional<unsigned> digits(std::string_view text) {
  unsigned value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (text.empty() || error != std::errc{} || end != text.data() + text.size())
    return std::nullopt;
  return value;
}

std::vector<std::string> split(std::string_view text, std::string_view separators) {
  const auto pieces = league::pieces_of(text, separators);
  return {pieces.begin(), pieces.end()};
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

/// A day as far as it was written.
struct partial_day {
  std::optional<unsigned> day_of_month;
  std::optional<unsigned> month_place;
  std::optional<int> in_year;
  std::optional<unsigned> on_weekday;
  /// As in "October 3".
  bool month_first = false;
  std::string text;
};

tl::unexpected<std::string> no_day(std::string_view text) {
  return tl::unexpected{"\"" + std::string{text}
                        + "\" is not a valid date. Write it like 5 September 2026 or 2026-09-05"};
}

/// "2026-09-05", "05/09/2026", "5.9.26".
std::optional<partial_day> numeric_day(std::string_view word) {
  const auto parts = split(word, "-/.");
  if (parts.size() < 2 || parts.size() > 3)
    return std::nullopt;
  std::array<unsigned, 3> numbers{};
  for (std::size_t at = 0; at < parts.size(); ++at) {
    const auto number = digits(parts[at]);
    if (!number)
      return std::nullopt;
    numbers[at] = *number;
  }
  partial_day found;
  if (parts[0].size() == 4) {
    if (parts.size() < 3)
      return std::nullopt;
    std::swap(numbers[0], numbers[2]);
  }
  if (numbers[1] < 1 || numbers[1] > 12 || numbers[2] > 9999)
    return std::nullopt;
  found.day_of_month = numbers[0];
  found.month_place = numbers[1] - 1;
  if (parts.size() == 3)
    found.in_year = numbers[2] < 100 ? league::year_of_two_digits(static_cast<int>(numbers[2]))
                                     : static_cast<int>(numbers[2]);
  return found;
}

std::string_view without_ending(std::string_view word) {
  for (const auto ending : {"st"sv, "nd"sv, "rd"sv, "th"sv})
    if (word.ends_with(ending) && word.size() > 2 && word[word.size() - 3] >= '0'
        && word[word.size() - 3] <= '9')
      return word.substr(0, word.size() - 2);
  return word;
}

tl::expected<partial_day, std::string> read_partial(std::string_view text) {
  partial_day found;
  for (auto word : split(text, " ")) {
    if (word.ends_with('.'))
      word.pop_back();
    if (word == "of" || word == "the" || word == "on" || word == "in" || word == "during"
        || word == "over")
      continue;
    const auto number = digits(without_ending(word));
    if (const auto on = weekday_of(word)) {
      found.on_weekday = on;
    } else if (const auto in = month_of(word); in && !found.month_place) {
      found.month_place = in;
      found.month_first = !found.day_of_month;
    } else if (number && *number >= 1000 && *number <= 9999) {
      found.in_year = static_cast<int>(*number);
    } else if (number && !found.day_of_month) {
      found.day_of_month = number;
    } else if (auto whole = numeric_day(word); whole && !found.day_of_month && !found.month_place) {
      whole->on_weekday = found.on_weekday;
      found = *whole;
    } else {
      return no_day(text);
    }
  }
  // A month alone is all its days.
  if (found.day_of_month > 99U || (!found.day_of_month && (!found.month_place || found.on_weekday)))
    return no_day(text);
  found.text = text;
  return found;
}

tl::expected<calendar_day, std::string> complete(const partial_day& given, calendar_day start,
                                                 bool is_last) {
  if (!given.month_place)
    return no_day(given.text);
  const auto in = [&](int wanted) {
    const auto whole = year{wanted} / month{*given.month_place + 1};
    return is_last && !given.day_of_month ? year_month_day{whole / std::chrono::last}
                                          : whole / day{given.day_of_month.value_or(1)};
  };
  auto found = in(given.in_year.value_or(static_cast<int>(year_month_day{start}.year())));
  // The 29th of February may be some years away.
  for (auto later = 0; !given.in_year && later < 8 && (!found.ok() || calendar_day{found} < start);
       ++later)
    found = in(static_cast<int>(found.year()) + 1);
  if (!found.ok() || static_cast<int>(found.year()) < 1900 || static_cast<int>(found.year()) > 9998)
    return tl::unexpected{"\"" + given.text + "\" is not a valid date"};
  const calendar_day result{found};
  if (given.on_weekday && weekday{result} != weekday{*given.on_weekday})
    return tl::unexpected{"\"" + given.text + "\" has the wrong weekday. That date is "
                          + day_text(result)};
  return result;
}

/// A day, or days from one to another, as far as they were written.
struct partial_range {
  partial_day first;
  partial_day last;
  /// "from ", "after ", "until " or "before " where it has one end only.
  std::string_view open;
};

/// What stands between commas. Those in "Saturday, October 10, 2026" part nothing.
std::vector<std::string> listed_days(std::string text, calendar_day start) {
  for (const auto apostrophe : {"'"sv, "\xe2\x80\x99"sv})
    replace_all(text, apostrophe, "");
  for (const auto& [name, days] : holidays_from(start))
    replace_all(text, name, date_text(days.first).append("..").append(date_text(days.last)));
  replace_all(text, " inclusive", "");
  for (auto at = text.find("between "); at != std::string::npos; at = text.find("between ", at + 1))
    if (const auto second = text.find(" and ", at); second != std::string::npos)
      text.replace(second, " and "sv.size(), " to ");
  replace_all(text, "between ", "from ");
  // A month ends with its last day anyway.
  for (const auto end : {"the end of "sv, "end of "sv}) {
    replace_all(text, "to " + std::string{end}, "to ");
    replace_all(text, "until " + std::string{end}, "until ");
  }
  replace_all(text, " and ", ",");
  replace_all(text, " & ", ",");
  std::vector<std::string> found;
  for (const auto& part : split(text, ",;")) {
    const auto words = split(part, " ");
    if (words.empty())
      continue;
    if (!found.empty()
        && (weekday_of(split(found.back(), " ").back()) || digits(words.front()) >= 1000U))
      found.back().append(" ").append(plain(part));
    else
      found.push_back(plain(part));
  }
  return found;
}

tl::expected<partial_range, std::string> read_range(std::string text) {
  std::string_view open;
  for (const auto word :
       {"from "sv, "after "sv, "until "sv, "before "sv, "the weekend of "sv, "weekend of "sv})
    if (text.starts_with(word) && open.empty())
      open = word;
  text.erase(0, open.size());
  for (const auto between : {" - "sv, " until "sv, " till "sv, " through "sv})
    replace_all(text, between, " to ");
  // "19-26 December" and "19/12-9/1" are many days, "5-Sep-2026" and "5-9" are one.
  const auto has_month
    = std::ranges::any_of(split(text, " -"), [](auto& x) { return month_of(x).has_value(); });
  if (has_month && text.find(' ') == std::string::npos)
    replace_all(text, "-", " ");
  else if (std::ranges::count(text, '-') == 1
           && (has_month || text.find_first_of("/.") != std::string::npos))
    replace_all(text, "-", " to ");
  if (open == "from " && text.find(" to ") != std::string::npos)
    open = {};
  // Between the days of a holiday.
  replace_all(text, "..", " to ");
  const auto to = text.find(" to ");
  auto first = read_partial(text.substr(0, to));
  auto last = to == std::string::npos ? first : read_partial(text.substr(text.rfind(" to ") + 4));
  if (!first || !last)
    return tl::unexpected{first ? last.error() : first.error()};
  return partial_range{std::move(*first), std::move(*last), open};
}

/// "5, 12 and 19 September" and "September 5, 12 and 19" name their month once.
void share_months(std::vector<partial_range>& ranges) {
  std::vector<partial_day*> all;
  for (auto& x : ranges)
    all.insert(all.end(), {&x.first, &x.last});
  const auto share = [](const partial_day& from, partial_day& to) {
    if (to.month_place)
      return;
    to.month_place = from.month_place;
    to.month_first = from.month_first;
    to.in_year = to.in_year ? to.in_year : from.in_year;
  };
  for (std::size_t at = 1; at < all.size(); ++at)
    if (all[at - 1]->month_first && all[at - 1]->day_of_month)
      share(*all[at - 1], *all[at]);
  for (auto at = all.size(); at-- > 1;)
    share(*all[at], *all[at - 1]);
}

/// Without years the end decides: days that begin before `start` and reach it are this year's.
tl::expected<day_range, std::string> complete(const partial_range& given, calendar_day start) {
  constexpr std::chrono::days one{1};
  auto from = complete(given.first, start, false);
  const auto to = complete(given.last, given.first.in_year ? from.value_or(start) : start, true);
  if (to)
    from = complete(given.first, *to - 364 * one, false);
  if (!from || !to)
    return tl::unexpected{to ? from.error() : to.error()};
  if (*to < *from)
    return tl::unexpected{day_text(*to) + " is before " + day_text(*from)};
  if (given.open.ends_with("weekend of ")) {
    const auto friday = *from - (weekday{*from} - std::chrono::Friday);
    if (*to > friday + 3 * one)
      return tl::unexpected{day_text(*to) + " is not part of that weekend"};
    return day_range{friday, friday + 3 * one};
  }
  if (given.open == "from " || given.open == "after ")
    return day_range{given.open == "from " ? *from : *to + one, *to + longest_season};
  if (!given.open.empty())
    return day_range{start, given.open == "until " ? *to : *from - one};
  return day_range{*from, *to};
}

/// "half past two" is not supported; "10", "10:30", "10.30", "10:30am" are.
std::optional<std::uint32_t> clock_time(std::string_view text) {
  const auto morning = text.ends_with("am");
  const auto afternoon = text.ends_with("pm");
  if (morning || afternoon)
    text.remove_suffix(2);
  while (text.ends_with(' '))
    text.remove_suffix(1);
  const auto parts = split(text, ":.h");
  if (parts.empty() || parts.size() > 2)
    return std::nullopt;
  auto hour = digits(parts[0]);
  const auto minute = parts.size() == 2 ? digits(parts[1]) : std::optional<unsigned>{0};
  if (!hour || !minute || *hour > 23 || *minute > 59 || ((morning || afternoon) && *hour > 12))
    return std::nullopt;
  if (morning && *hour == 12)
    hour = 0;
  const auto probably_afternoon = !morning && parts[0].size() == 1 && *hour >= 1 && *hour <= 8;
  if ((afternoon && *hour < 12) || (!afternoon && probably_afternoon))
    *hour += 12;
  return *hour * 60 + *minute;
}

} // namespace

std::string plain(std::string_view text) {
  std::string found{text};
  for (const auto dash : {"\xe2\x80\x90"sv, "\xe2\x80\x91"sv, "\xe2\x80\x92"sv, "\xe2\x80\x93"sv,
                          "\xe2\x80\x94"sv, "\xe2\x88\x92"sv})
    replace_all(found, dash, "-");
  replace_all(found, "\xc2\xa0", " ");
  std::string out;
  for (auto letter : found) {
    if (letter == '\t' || letter == '\r' || letter == '\n')
      letter = ' ';
    if (letter >= 'A' && letter <= 'Z')
      letter = static_cast<char>(letter - 'A' + 'a');
    if (letter != ' ' || (!out.empty() && out.back() != ' '))
      out += letter;
  }
  while (out.ends_with(' '))
    out.pop_back();
  return out;
}

std::string date_text(calendar_day on) {
  const year_month_day date{on};
  const auto two
    = [](unsigned number) { return (number < 10 ? "0" : "") + std::to_string(number); };
  return std::to_string(static_cast<int>(date.year())) + '-'
         + two(static_cast<unsigned>(date.month())) + '-' + two(static_cast<unsigned>(date.day()));
}

std::string day_text(calendar_day on) {
  const year_month_day date{on};
  const auto capital = [](std::string_view name) {
    std::string out{name};
    out[0] = static_cast<char>(out[0] - 'a' + 'A');
    return out;
  };
  return capital(weekday_names[weekday{on}.c_encoding()]).substr(0, 3) + ' '
         + std::to_string(static_cast<unsigned>(date.day())) + ' '
         + capital(month_names[static_cast<unsigned>(date.month()) - 1]) + ' '
         + std::to_string(static_cast<int>(date.year()));
}

std::string time_text(std::uint32_t minutes) {
  const auto two
    = [](std::uint32_t number) { return (number < 10 ? "0" : "") + std::to_string(number); };
  return two(minutes / 60) + ':' + two(minutes % 60);
}

std::optional<std::uint32_t> read_number(std::string_view text) {
  if (text == "once" || text == "a" || text == "an")
    return 1;
  if (text == "twice" || text == "both")
    return 2;
  for (std::size_t value = 0; value < number_names.size(); ++value)
    if (text == number_names[value])
      return static_cast<std::uint32_t>(value);
  return digits(text);
}

std::optional<std::uint32_t> read_time(std::string_view text) {
  if (text.ends_with(" o'clock"))
    text.remove_suffix(" o'clock"sv.size());
  if (text == "noon" || text == "midday")
    return 12 * 60;
  if (const auto spoken = read_number(text); spoken && !digits(text))
    return clock_time(std::to_string(*spoken));
  return clock_time(text);
}

tl::expected<std::vector<playing_day>, std::string> read_playing_days(std::string_view text) {
  constexpr std::uint32_t usual = 15 * 60;
  std::vector<playing_day> found;
  std::vector<std::size_t> without_time;
  auto whole = plain(text);
  replace_all(whole, " and ", ",");
  replace_all(whole, " or ", ",");
  for (const auto& item : split(whole, ",;")) {
    auto words = split(item, " ");
    const auto on = words.empty() ? std::nullopt : weekday_of(words.front());
    if (!on)
      return tl::unexpected{
        "\"" + plain(item)
        + "\" is not a weekday with a kick-off time. Write it like Saturday 15:00"};
    words.erase(words.begin());
    if (!words.empty() && words.front() == "at")
      words.erase(words.begin());
    std::string time;
    for (const auto& word : words)
      time += (time.empty() ? "" : " ") + word;
    const auto kick_off = time.empty() ? usual : read_time(time);
    if (!kick_off)
      return tl::unexpected{"\"" + time + "\" is not a valid kick-off time. Write it like 15:00"};
    found.push_back({weekday{*on}, *kick_off});
    if (time.empty())
      without_time.push_back(found.size() - 1);
    else // "Saturday and Sunday 14:00" is one time for both.
      for (const auto place : std::exchange(without_time, {}))
        found[place].kick_off = *kick_off;
  }
  if (found.empty())
    return tl::unexpected{std::string{"the weekday is missing. Write it like Saturday 15:00"}};
  return found;
}

tl::expected<std::vector<day_range>, std::string> read_days(std::string_view text,
                                                            calendar_day start) {
  std::vector<partial_range> parts;
  for (auto& item : listed_days(plain(text), start)) {
    auto range = read_range(std::move(item));
    if (!range)
      return tl::unexpected{range.error()};
    parts.push_back(std::move(*range));
  }
  if (parts.empty())
    return tl::unexpected{std::string{"the date is missing. Write it like 5 September 2026"}};
  share_months(parts);
  std::vector<day_range> found;
  for (const auto& part : parts) {
    const auto range = complete(part, start);
    if (!range)
      return tl::unexpected{range.error()};
    found.push_back(*range);
  }
  return found;
}

} // namespace touchline::timetable
