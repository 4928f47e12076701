#include "league/files/written_day.hpp"

#include "league/file_text.hpp"
#include "league/short_year.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <iterator>
#include <vector>

namespace touchline::league {

namespace {

constexpr int first_known_year = 1850;
constexpr int last_known_year = 2200;
constexpr int minutes_of_day = 24 * 60;

std::optional<calendar_date> day_of(int year, int month, int day) noexcept {
  using namespace std::chrono;
  const year_month_day date{std::chrono::year{year},
                            std::chrono::month{static_cast<unsigned>(std::max(month, 0))},
                            std::chrono::day{static_cast<unsigned>(std::max(day, 0))}};
  if (!date.ok() || year < first_known_year || year > last_known_year)
    return std::nullopt;
  return calendar_date{year, month, day};
}

// -- months ---------------------------------------------------------------------------------------

struct month_name {
  std::string_view beginning;
  int month;
};

// How the months begin in Europe's languages, without accents. The longest that fits a word counts:
// "juillet" is no June, "marraskuu" no March.
constexpr std::array month_names = std::to_array<month_name>(
  {{"jan", 1},     {"ene", 1},   {"gen", 1},    {"ian", 1},  {"sty", 1},  {"led", 1},
   {"tam", 1},     {"oca", 1},   {"янв", 1},    {"feb", 2},  {"fev", 2},  {"lut", 2},
   {"uno", 2},     {"hel", 2},   {"sub", 2},    {"фев", 2},  {"mar", 3},  {"maa", 3},
   {"mrz", 3},     {"maerz", 3}, {"bre", 3},    {"мар", 3},  {"apr", 4},  {"abr", 4},
   {"avr", 4},     {"kwi", 4},   {"dub", 4},    {"huh", 4},  {"nis", 4},  {"апр", 4},
   {"may", 5},     {"mai", 5},   {"mag", 5},    {"mei", 5},  {"maj", 5},  {"kve", 5},
   {"tou", 5},     {"мая", 5},   {"май", 5},    {"jun", 6},  {"giu", 6},  {"juin", 6},
   {"iun", 6},     {"cze", 6},   {"cerven", 6}, {"kes", 6},  {"haz", 6},  {"июн", 6},
   {"jul", 7},     {"lug", 7},   {"juil", 7},   {"iul", 7},  {"lip", 7},  {"cervenec", 7},
   {"hei", 7},     {"tem", 7},   {"июл", 7},    {"aug", 8},  {"ago", 8},  {"aou", 8},
   {"sie", 8},     {"srp", 8},   {"elo", 8},    {"agu", 8},  {"авг", 8},  {"sep", 9},
   {"set", 9},     {"wrz", 9},   {"zar", 9},    {"syy", 9},  {"eyl", 9},  {"сен", 9},
   {"oct", 10},    {"okt", 10},  {"ott", 10},   {"out", 10}, {"paz", 10}, {"rij", 10},
   {"lok", 10},    {"eki", 10},  {"окт", 10},   {"nov", 11}, {"noi", 11}, {"lis", 11},
   {"marras", 11}, {"kas", 11},  {"ноя", 11},   {"dec", 12}, {"dez", 12}, {"dic", 12},
   {"des", 12},    {"gru", 12},  {"pro", 12},   {"jou", 12}, {"ara", 12}, {"дек", 12}});

int month_of_word(std::string_view word) {
  std::string_view best;
  int month = 0;
  for (const auto& name : month_names)
    if (word.starts_with(name.beginning) && name.beginning.size() > best.size()) {
      best = name.beginning;
      month = name.month;
    }
  return month;
}

// -- the parts of a text --------------------------------------------------------------------------

struct date_part {
  int number = 0;
  std::size_t digits = 0; // none in a word
  std::string word;       // lower case, without accents
  char after = '\0';      // what follows it
};

std::vector<date_part> parts_of(std::string_view text) {
  const auto kind_of = [](char c) {
    return is_digit(c)                                                           ? 1
           : std::string_view{" ./-,_'()\n\t"}.find(c) == std::string_view::npos ? 2
                                                                                 : 0;
  };
  std::vector<date_part> parts;
  for (std::size_t i = 0; i < text.size();) {
    const auto kind = kind_of(text[i]);
    const auto begin = i;
    while (i < text.size() && kind_of(text[i]) == kind)
      ++i;
    if (kind == 0)
      continue;
    const auto piece = text.substr(begin, i - begin);
    date_part found;
    found.after = i < text.size() ? text[i] : '\0';
    if (kind == 2) {
      const auto words = name_words(piece);
      found.word = words.empty() ? std::string{} : words.front();
    } else {
      found.digits = piece.size();
      std::from_chars(piece.data(), piece.data() + piece.size(), found.number);
    }
    parts.push_back(std::move(found));
  }
  return parts;
}

int full_year(const date_part& year) {
  return year.digits > 2 ? year.number : year_of_two_digits(year.number);
}

// A day without a year is in the first or the second half of the season.
int year_in_season(int first_year, int month) {
  constexpr int july = 7;
  return month >= july ? first_year : first_year + 1;
}

written_day certain_day(std::optional<calendar_date> day) {
  written_day out;
  out.day_first = out.month_first = day;
  return out;
}

std::optional<written_day> day_with_month_name(const std::vector<date_part>& numbers, int month,
                                               int first_year) {
  if (numbers.size() == 1 && first_year > 0) {
    auto out = certain_day(day_of(year_in_season(first_year, month), month, numbers[0].number));
    out.has_year = false;
    return out;
  }
  if (numbers.size() != 2)
    return std::nullopt;
  const auto year_first = numbers[0].digits > 2;
  return certain_day(
    day_of(full_year(numbers[year_first ? 0 : 1]), month, numbers[year_first ? 1 : 0].number));
}

std::optional<written_day> day_of_numbers(const std::vector<date_part>& numbers, int first_year) {
  if (numbers.size() == 1 && numbers[0].digits == 8)
    return certain_day(
      day_of(numbers[0].number / 10'000, numbers[0].number / 100 % 100, numbers[0].number % 100));
  if (numbers.size() == 3 && numbers[0].digits > 2)
    return certain_day(day_of(numbers[0].number, numbers[1].number, numbers[2].number));
  const auto has_year = numbers.size() == 3;
  if (!has_year && (numbers.size() != 2 || first_year == 0))
    return std::nullopt;
  const auto in_order = [&](int day, int month) {
    return day_of(has_year ? full_year(numbers[2]) : year_in_season(first_year, month), month, day);
  };
  written_day out;
  out.has_year = has_year;
  out.day_first = in_order(numbers[0].number, numbers[1].number);
  // Whoever writes points writes the day first.
  out.month_first
    = numbers[0].after == '.' ? out.day_first : in_order(numbers[1].number, numbers[0].number);
  return out;
}

// -- times ----------------------------------------------------------------------------------------

struct found_time {
  written_time time;
  std::size_t begin = 0;
  std::size_t end = 0;
};

std::optional<int> take_number(std::string_view text, std::size_t& at, std::size_t most) {
  int number = 0;
  const auto begin = at;
  while (at < text.size() && is_digit(text[at]) && at - begin < most)
    number = number * 10 + (text[at++] - '0');
  return at > begin ? std::optional{number} : std::nullopt;
}

void skip_spaces(std::string_view text, std::size_t& at) {
  while (at < text.size() && text[at] == ' ')
    ++at;
}

bool take_word(std::string_view text, std::size_t& at, std::string_view word) {
  for (std::size_t i = 0; i < word.size(); ++i)
    if (at + i >= text.size() || (text[at + i] | 0x20) != word[i])
      return false;
  at += word.size();
  return true;
}

// "Z", "UTC", "GMT", "UTC+3", "+05:30", "-0400".
std::optional<int> take_offset(std::string_view text, std::size_t& at) {
  auto next = at;
  skip_spaces(text, next);
  const auto named
    = take_word(text, next, "utc") || take_word(text, next, "gmt") || take_word(text, next, "z");
  if (next >= text.size() || (text[next] != '+' && text[next] != '-')) {
    if (named)
      at = next;
    return named ? std::optional{0} : std::nullopt;
  }
  const auto sign = text[next++] == '-' ? -1 : 1;
  const auto hours = take_number(text, next, 2);
  if (!hours)
    return std::nullopt;
  if (next < text.size() && text[next] == ':')
    ++next;
  const auto minutes = take_number(text, next, 2).value_or(0);
  at = next;
  return sign * (*hours * 60 + minutes);
}

// A time that begins there: hours, one of the marks, minutes, and what may follow.
std::optional<found_time> time_at(std::string_view text, std::size_t begin,
                                  std::string_view marks) {
  auto at = begin;
  const auto hour = take_number(text, at, 2);
  if (!hour || at >= text.size() || marks.find(text[at]) == std::string_view::npos)
    return std::nullopt;
  ++at;
  const auto minutes_begin = at;
  const auto minute = take_number(text, at, 2);
  if (!minute || at - minutes_begin != 2)
    return std::nullopt;
  if (at < text.size() && (text[at] == ':' || text[at] == '.')) {
    auto after = at + 1;
    if (take_number(text, after, 2)) {
      at = after;
      if (at < text.size() && text[at] == '.')
        take_number(text, ++at, 9);
    }
  }
  found_time out{{*hour, *minute, std::nullopt}, begin, at};
  return out;
}

// Halves of the day, and the zone.
void take_rest(std::string_view text, found_time& found) {
  constexpr int noon = 12;
  auto at = found.end;
  skip_spaces(text, at);
  const auto is_after = take_word(text, at, "pm") || take_word(text, at, "p.m.");
  const auto is_before = !is_after && (take_word(text, at, "am") || take_word(text, at, "a.m."));
  if (is_after || is_before) {
    found.end = at;
    found.time.hour = found.time.hour % noon + (is_after ? noon : 0);
  }
  at = found.end;
  if (const auto offset = take_offset(text, at)) {
    // "10:00-12:00" says how long a match takes. Programs write seconds, or a T before the hour.
    constexpr std::size_t with_seconds = 8;
    const auto is_stamp = (is_digit(text[found.end - 1]) && found.end - found.begin >= with_seconds)
                          || (found.begin > 0 && text[found.begin - 1] == 'T');
    if (is_stamp || !trimmed(text.substr(found.end)).starts_with('-'))
      found.time.offset = offset;
    found.end = at;
  }
}

bool is_time(const written_time& time) {
  return time.hour < 24 && time.minute < 60;
}

std::optional<found_time> find_time(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!is_digit(text[i]) || (i > 0 && is_digit(text[i - 1])))
      continue;
    if (auto found = time_at(text, i, ":")) {
      take_rest(text, *found);
      return is_time(found->time) ? found : std::nullopt;
    }
  }
  return std::nullopt;
}

// A number as a spreadsheet stores it: digits with at most one point or comma.
std::optional<double> plain_number(std::string_view text) {
  std::string digits{text};
  std::replace(digits.begin(), digits.end(), ',', '.');
  if (digits.empty() || !is_digit(digits.front()))
    return std::nullopt;
  double value = 0;
  const auto [end, failed] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  if (failed != std::errc{} || end != digits.data() + digits.size())
    return std::nullopt;
  return value;
}

} // namespace

std::string written_time::to_string() const {
  std::array<char, 40> text{};
  std::snprintf(text.data(), text.size(), "%02d:%02d", hour, minute);
  return text.data();
}

std::optional<calendar_date> written_day::certain() const {
  if (day_first && month_first)
    return *day_first == *month_first ? day_first : std::nullopt;
  return day_first ? day_first : month_first;
}

std::optional<calendar_date> written_day::in(day_order order) const {
  if (order == day_order::unknown)
    return certain();
  return order == day_order::day_first ? day_first : month_first;
}

calendar_date day_of_serial(int days) {
  using namespace std::chrono;
  const year_month_day date{sys_days{1899y / December / 30} + std::chrono::days{days}};
  return {static_cast<int>(date.year()), static_cast<int>(static_cast<unsigned>(date.month())),
          static_cast<int>(static_cast<unsigned>(date.day()))};
}

written_time time_of_part(double part) {
  const auto minutes = static_cast<int>(std::lround(part * minutes_of_day)) % minutes_of_day;
  return {minutes / 60, minutes % 60, std::nullopt};
}

std::optional<written_day> read_written_day(std::string_view text, int first_year) {
  text = trimmed(text);
  // Days since 1899, from 1920 to 2119, where nobody writes a year or a day.
  constexpr double first_serial = 7'306;
  constexpr double last_serial = 80'000;
  if (const auto serial = plain_number(text);
      serial && *serial >= first_serial && *serial < last_serial) {
    auto out = certain_day(day_of_serial(static_cast<int>(*serial)));
    if (*serial != std::floor(*serial))
      out.time = time_of_part(*serial - std::floor(*serial));
    return out;
  }
  const auto time = find_time(text);
  auto parts = parts_of(text.substr(0, time ? time->begin : text.size()));
  if (time)
    std::ranges::move(parts_of(text.substr(time->end)), std::back_inserter(parts));
  std::vector<date_part> numbers;
  int month = 0;
  auto is_numeric = false;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const auto& x = parts[i];
    // The week of the year: "(W33)", "KW 33".
    if ((x.word == "w" && is_digit(x.after)) || x.word == "kw") {
      ++i;
    } else if (x.digits > 0) {
      // "mar 08/09" is a Tuesday, the 8th of September.
      is_numeric = is_numeric
                   || (i + 1 < parts.size() && parts[i + 1].digits > 0 && parts[i + 1].digits < 3
                       && std::string_view{"/.-"}.find(x.after) != std::string_view::npos);
      numbers.push_back(x);
    } else if (const auto named = month_of_word(x.word); named > 0) {
      month = named; // the last one: "mar 5 set" is a Tuesday in September
    }
  }
  auto out = month > 0 && !is_numeric ? day_with_month_name(numbers, month, first_year)
                                      : day_of_numbers(numbers, first_year);
  if (!out || (!out->day_first && !out->month_first))
    return std::nullopt;
  if (time)
    out->time = time->time;
  return out;
}

std::optional<written_time> read_written_time(std::string_view text) {
  text = trimmed(text);
  // "0.30" is half past midnight, "0.625" and "0.75" are parts of a day.
  const auto is_clock = text.size() == 4 && text[2] < '6';
  if (const auto part = plain_number(text); part && *part > 0 && *part < 1 && !is_clock)
    return time_of_part(*part);
  if (auto found = time_at(text, 0, ":.hH")) {
    take_rest(text, *found);
    return is_time(found->time) ? std::optional{found->time} : std::nullopt;
  }
  if (const auto found = find_time(text))
    return found->time;
  // "3 pm", "15 Uhr", "15h", "1500".
  std::size_t at = 0;
  const auto number = take_number(text, at, 4);
  if (!number)
    return std::nullopt;
  found_time out{{*number, 0, std::nullopt}, 0, at};
  if (at > 2)
    out.time = {*number / 100, *number % 100, std::nullopt};
  take_rest(text, out);
  at = out.end;
  skip_spaces(text, at);
  const auto is_named = out.end > 2 || take_word(text, at, "uhr") || take_word(text, at, "h")
                        || take_word(text, at, "o'clock");
  return is_named && is_time(out.time) ? std::optional{out.time} : std::nullopt;
}

} // namespace touchline::league
