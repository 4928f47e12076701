#include "league/files/stray_dates.hpp"

#include "league/season_label.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::league {

namespace {

/// Days without a match: about a summer break.
constexpr int long_pause = 75;

/// Dates without a long pause between them.
struct date_run {
  date_span span{};
  std::size_t count = 0;
};

/// Whether `count` of `all` dates are at most one in `share`, or just a handful.
bool are_few_dates(std::size_t count, std::size_t all, std::size_t share) {
  return 2 * count < all && count <= std::max<std::size_t>(3, all / share);
}

} // namespace

usual_dates find_usual_dates(std::vector<calendar_date> dates) {
  constexpr std::size_t tenth = 10;
  constexpr std::size_t fifth = 5;
  std::ranges::sort(dates);
  std::vector<date_run> runs;
  for (const auto& date : dates) {
    if (runs.empty() || days_from(runs.back().span.last, date) >= long_pause)
      runs.emplace_back();
    runs.back().span.add(date);
    ++runs.back().count;
  }
  if (runs.empty())
    return {};
  const auto largest = std::ranges::max_element(runs, {}, &date_run::count)->span;
  std::ranges::stable_sort(runs, {}, [&](const date_run& x) { return x.span.gap_to(largest); });
  usual_dates out{largest};
  std::size_t far_away = 0;
  for (const auto& [span, count] : runs) {
    const auto is_far = span.gap_to(out.span) >= half_a_year;
    if (span.days_with(out.span) < nearly_a_year
        || (!is_far && !are_few_dates(count, dates.size(), tenth))) {
      out.span.add(span.first);
      out.span.add(span.last);
    } else if (is_far) {
      far_away += count;
    }
  }
  out.has_wrong_years = far_away > 0 && are_few_dates(far_away, dates.size(), fifth);
  return out;
}

bool fits_season_key(const calendar_date& date, std::string_view key, const date_span& all) {
  constexpr int earliest_month = 5;
  constexpr int month_after_latest = 10;
  const auto label = parse_season_label(key);
  if (!label)
    return true;
  const auto year = label->start_year;
  if (label->text == std::to_string(year))
    return all.first.year <= year && year <= all.last.year && std::abs(date.year - year) <= 1;
  return date >= calendar_date{year, earliest_month, 1}
         && date < calendar_date{year + 1, month_after_latest, 1};
}

} // namespace touchline::league
