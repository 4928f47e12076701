#include "league/files/checks/continued_season.hpp"

#include "league/files/season_label.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace touchline::league {

namespace {

/// Amateur leagues in cold countries pause from October to April.
constexpr int longest_winter_break = 190;

/// Days between two rounds, with a break for international matches.
constexpr int longest_usual_pause = 21;

/// A fixture this many days after a list's last date is a further match, not a rearranged one.
constexpr int latest_rearrangement = 30;

/// So many equal results on other dates are no coincidence.
constexpr std::size_t fewest_repeated_results = 6;

using dated_teams = std::tuple<calendar_date, std::string_view, std::string_view>;

std::set<dated_teams> dated_matches(const std::vector<plain_match>& matches) {
  std::set<dated_teams> out;
  for (const auto& x : matches)
    if (x.date)
      out.emplace(x.date, x.home, x.away);
  return out;
}

/// The number of matches that both have on the same date, or 0 if those are only a few of them.
std::size_t shared_matches(const std::set<dated_teams>& file, const stored_season& season) {
  const auto stored = dated_matches(season.matches);
  const auto shared = static_cast<std::size_t>(
    std::ranges::count_if(file, [&stored](const auto& x) { return stored.contains(x); }));
  return 2 * shared >= std::min(file.size(), stored.size()) ? shared : 0;
}

/// Whether most of the file's teams are the season's, and most of its matches are still to come.
bool has_room_for(const std::vector<plain_match>& file, const stored_season& season) {
  std::set<std::string_view> teams;
  std::map<std::pair<std::string_view, std::string_view>, std::size_t> listed;
  auto played = listed;
  for (const auto& x : season.matches) {
    teams.insert({x.home, x.away});
    listed[{x.home, x.away}] += x.is_off ? 0 : 1;
    played[{x.home, x.away}] += x.result ? 1U : 0U;
  }
  const auto last = span_of(season.matches).last;
  std::size_t known_teams = 0;
  std::size_t fitting = 0;
  for (const auto& x : file) {
    known_teams += teams.count(x.home) + teams.count(x.away);
    auto& met
      = !x.result && x.date && days_from(last, x.date) > latest_rearrangement ? listed : played;
    const auto hosted = met[{x.home, x.away}];
    if (season.meetings == 0
        || (2 * hosted < season.meetings && hosted + met[{x.away, x.home}] < season.meetings))
      ++fitting;
  }
  return known_teams >= file.size() && 2 * fitting > file.size();
}

bool follows_on(const std::vector<plain_match>& file, const stored_season& season) {
  const auto own = span_of(file);
  const auto stored = span_of(season.matches);
  if (season.is_complete || !own.first || !stored.first)
    return false;
  // A season that was interrupted may last a whole year.
  const auto is_next_round = own.first > stored.last && own.gap_to(stored) <= longest_usual_pause
                             && days_from(own.first, own.last) < longest_winter_break;
  return (is_next_round
          || (own.days_with(stored) < nearly_a_year && own.gap_to(stored) <= longest_winter_break))
         && has_room_for(file, season);
}

} // namespace

bool has_open_fixtures(const std::vector<plain_match>& file, const stored_season& season) {
  std::set<dated_teams> open;
  for (const auto& x : season.matches)
    for (const auto& date :
         {calendar_date{}, x.date, calendar_date{x.date.year - 1, x.date.month, x.date.day}})
      if (!x.result)
        open.emplace(date, x.home, x.away);
  const auto found = std::ranges::count_if(file, [&open](auto& x) {
    return (x.date || x.result) && open.contains({x.date, x.home, x.away});
  });
  return !season.is_complete && file.size() < season.matches.size() && found > 0
         && 2 * found >= std::ssize(file);
}

const stored_season* continued_season(const std::vector<plain_match>& file, std::string_view label,
                                      bool is_label_certain,
                                      std::span<const stored_season> seasons) {
  const auto dated = dated_matches(file);
  const auto own = parse_season_label(label);
  const stored_season* best = nullptr;
  std::pair<std::size_t, bool> best_fit;
  for (const auto& x : seasons) {
    const std::pair fit{shared_matches(dated, x), x.key == label};
    const auto may_follow
      = !is_label_certain || (own && own->start_year == span_of(x.matches).first.year);
    if ((fit.first > 0 || (may_follow && follows_on(file, x)))
        && (best == nullptr || fit > best_fit)) {
      best = &x;
      best_fit = fit;
    }
  }
  for (const auto& x : seasons)
    if (best == nullptr && !is_label_certain && has_open_fixtures(file, x))
      best = &x;
  return best;
}

const stored_season* repeated_season(const std::vector<plain_match>& file,
                                     std::span<const stored_season> seasons) {
  for (const auto& season : seasons) {
    std::map<std::tuple<std::string_view, std::string_view, int, int>, std::set<calendar_date>>
      stored;
    for (const auto& x : season.matches)
      if (x.result)
        stored[{x.home, x.away, x.result->home, x.result->away}].insert(x.date);
    std::size_t results = 0;
    std::size_t repeated = 0;
    std::size_t on_same_date = 0;
    for (const auto& x : file) {
      if (!x.result)
        continue;
      ++results;
      if (const auto at = stored.find({x.home, x.away, x.result->home, x.result->away});
          at != stored.end()) {
        ++repeated;
        on_same_date += x.date ? at->second.count(x.date) : 0;
      }
    }
    // Either side may have results that the other lacks, but about one in ten agrees by chance.
    const auto is_most = [&](std::size_t count) { return 4 * count > 3 * results; };
    if (2 * on_same_date > std::min(results, stored.size())
        || (repeated >= fewest_repeated_results && is_most(repeated)))
      return &season;
  }
  return nullptr;
}

} // namespace touchline::league
