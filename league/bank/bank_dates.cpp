#include "league/bank/bank_dates.hpp"

#include "league/bank/bank_cells.hpp"
#include "league/bank/bank_rows.hpp"
#include "league/files/dates/calendar_days.hpp"
#include "league/files/dates/written_day.hpp"
#include "league/files/file_text.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <utility>

namespace touchline::league::bank {

namespace {

using date_readings = std::map<day_order, std::vector<std::string>>;

// A spreadsheet program that expects the other order swaps day and month where it can, and leaves
// the remaining dates as text. Returns the first date that may have been swapped.
std::optional<std::size_t> swapped_date(const std::vector<written_day>& days) {
  std::optional<std::size_t> converted;
  auto has_text = false;
  for (std::size_t i = 0; i < days.size(); ++i) {
    const auto& x = days[i];
    if (!x.day_first || !x.month_first)
      has_text = true;
    else if (x.day_first != x.month_first || x.day_first->day > 12)
      return std::nullopt;
    else if (!converted && x.day_first->day != x.day_first->month)
      converted = i;
  }
  return has_text ? converted : std::nullopt;
}

void drop_implausible(date_readings& readings, const written_day& first, const std::string& today) {
  if (first.usual == day_order::day_first && readings.contains(day_order::day_first))
    readings.erase(day_order::month_first);
  const auto now = read_date(today).value_or(written_day{}).year_first;
  if (!now || readings.size() < 2)
    return;
  const auto in_days = [&now](int days) {
    return to_calendar_date(to_days(*now) + std::chrono::days{days}).to_string();
  };
  // Banks date some payments ahead, to the next working day.
  const auto is_future = [&](const auto& x) { return std::ranges::max(x.second) > in_days(7); };
  // 05/09/26 is hardly in 2005.
  if (const auto found = readings.find(day_order::year_first);
      found != readings.end()
      && std::ranges::min(found->second)
           < std::min(in_days(-730), std::ranges::min(readings.begin()->second)))
    readings.erase(found);
  if (!std::ranges::all_of(readings, is_future))
    std::erase_if(readings, is_future);
}

} // namespace

outcome<std::vector<std::string>> read_dates(std::span<const table_row> rows, std::size_t column,
                                             const bank_options& options) {
  std::vector<written_day> days;
  for (const auto& row : rows)
    days.push_back(*read_date(row.at(column)));
  const auto inconsistent = [&](std::size_t i, bank_problem::question asks) {
    return refusal(phrase("bank.mixed-dates",
                          "The day and month of {text} on line {line} may have been swapped. Check "
                          "the date order, or download the statement again.",
                          {{"text", in_quotes(rows[i].at(column))}, {"line", rows[i].number}}),
                   asks);
  };
  if (const auto swapped = swapped_date(days))
    return inconsistent(*swapped, bank_problem::question::none);
  date_readings readings;
  std::size_t furthest = 0;
  for (const auto& [name, order] : {std::pair{"dmy", day_order::day_first},
                                    {"mdy", day_order::month_first},
                                    {"ymd", day_order::year_first}}) {
    if (!options.date_order.empty() && options.date_order != name)
      continue;
    std::vector<std::string> dates;
    while (dates.size() < days.size() && days[dates.size()].in(order))
      dates.push_back(days[dates.size()].in(order)->to_string());
    furthest = std::max(furthest, dates.size());
    if (dates.size() == days.size())
      readings[order] = std::move(dates);
  }
  if (readings.empty())
    return inconsistent(furthest, options.date_order.empty() ? bank_problem::question::none
                                                             : bank_problem::question::date_order);
  drop_implausible(readings, days.front(), options.today);
  const auto& [order, dates] = *readings.begin();
  for (std::size_t i = 0; i < dates.size(); ++i) {
    // The mistyped 31/02/26 would be valid with the year first.
    if (order == day_order::year_first && options.date_order.empty() && !days[i].day_first)
      return refusal(invalid_date(rows[i], column), bank_problem::question::date_order);
    for (const auto& other : readings)
      if (other.second[i] != dates[i])
        return refusal(phrase("bank.ambiguous-date",
                              "{text} on line {line} could be {first, date} or {second, date}. "
                              "Choose the date order.",
                              {{"text", in_quotes(rows[i].at(column))},
                               {"line", rows[i].number},
                               {"first", dates[i]},
                               {"second", other.second[i]}}),
                       bank_problem::question::date_order);
  }
  return dates;
}

} // namespace touchline::league::bank
