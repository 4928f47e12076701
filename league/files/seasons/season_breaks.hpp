// What the dates of a competition's matches say about its seasons.
#pragma once

#include "league/files/season_label.hpp"
#include "league/files/season_source.hpp"

#include <span>
#include <vector>

namespace touchline::league {

/// A season that runs across New Year starts in this month or later.
inline constexpr int first_autumn_month = 7;

/// The first and last date of some matches. Both are empty if no match has a date.
struct date_range {
  calendar_date first;
  calendar_date last;
};

/// Ignores byes, and the odd date that is so far from the others that its year must be mistyped.
date_range range_of_dates(std::span<const named_match> matches);

/// The season of matches in that range.
/// @param crosses_new_year whether the season is known to, even if these matches do not
season_label label_of_range(const date_range& range, bool crosses_new_year);

/// The season of each match if the matches belong to several, or else nothing. A match without a
/// credible date has an empty label.
std::vector<season_label> split_at_breaks(std::span<const named_match> matches,
                                          bool crosses_new_year);

} // namespace touchline::league
