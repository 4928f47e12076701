// Which match of a division each match of a file is. Declared in update_draft.hpp.
#include "actors/league/calendar.hpp"
#include "actors/league/season_rules.hpp"
#include "server/imports/divisions/update_draft.hpp"

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <map>
#include <utility>

namespace touchline::server {

namespace {

using league::season_match;
using team_pair = std::pair<std::string, std::string>;

/// Two teams do not meet twice at one ground within so many days.
constexpr int64_t same_weekend = 3;

/// From the nearest of the days that a fixture has or had.
int64_t days_apart(const season_match& match, const Fixture& x) {
  auto least = std::numeric_limits<int64_t>::max();
  const auto day = actors::parse_date(match.date.to_string());
  for (auto& text : {x.date(), x.postponed_from(), x.listed_slot().date()})
    if (const auto other = actors::parse_date(text); day && other)
      least = std::min<int64_t>(
        least, std::abs((std::chrono::sys_days{*day} - std::chrono::sys_days{*other}).count()));
  return least;
}

class fixture_matcher {
public:
  fixture_matcher(const league::season_file& file, std::span<const Fixture> fixtures)
    : file_{file},
      fixtures_{fixtures},
      found_(file.matches.size()) {
    for (size_t i = 0; i < fixtures.size(); ++i)
      if (const auto& x = fixtures[i]; is_league_match(x) && x.state() != REMOVED) {
        free_[{x.home(), x.away()}].push_back(i);
        ++met_[std::minmax(x.home(), x.away())];
      }
    for (auto& x : file.matches)
      if (x.date) {
        const auto day = x.date.to_string();
        first_day_ = first_day_.empty() ? day : std::min(first_day_, day);
        last_day_ = std::max(last_day_, day);
      }
  }

  /// The surest signs first.
  std::vector<std::optional<size_t>> match(const SeasonRules& rules) {
    const auto is_divided = rules.has_split() && !rules.groups().empty();
    meetings_ = usual_meetings(rules);
    take(hosts::same, [](auto& match, auto& x) {
      return !match.time.empty() && match.time == x.time() && days_apart(match, x) == 0;
    });
    take(hosts::same, [](auto& match, auto& x) {
      return match.date ? days_apart(match, x) == 0 : x.date().empty();
    });
    take(hosts::other,
         [](auto& match, auto& x) { return x.reversed() && days_apart(match, x) == 0; });
    take(hosts::other,
         [](auto& match, auto& x) { return x.has_score() && x.date() == match.date.to_string(); });
    const auto is_near = [](const season_match& match, const Fixture& x) {
      return days_apart(match, x) <= same_weekend
             || (match.round_number && match.round == x.round());
    };
    take(hosts::same, is_near);
    take(hosts::other, [&](auto& match, auto& x) { return x.reversed() && is_near(match, x); });
    // A file that spans the day of a played match, and does not have it there, has it elsewhere.
    take(hosts::same, [this](auto& match, auto& x) {
      return match.counts() && x.has_score() && x.date() >= first_day_ && x.date() <= last_day_;
    });
    take(hosts::same, [](auto&, auto& x) { return !x.has_score(); });
    take(hosts::other, [&](auto& match, auto& x) {
      return !x.has_score() && (days_apart(match, x) == 0 || (is_divided && x.revision() == 0));
    });
    take(hosts::other, [](auto&, auto& x) { return x.reversed() && !x.has_score(); });
    // While the two have meetings left, a match on another day is one of those.
    take(hosts::same, [&](auto&, auto& x) { return meetings_ <= 2 || !has_meetings_left(x); });
    return std::move(found_);
  }

private:
  enum class hosts : uint8_t { same, other };

  bool has_meetings_left(const Fixture& x) {
    return met_[std::minmax(x.home(), x.away())] < meetings_;
  }

  /// Whether the teams played twice on one day. A correction changes the kick-off or the score, but
  /// hardly both.
  bool is_second_of_day(const season_match& match, const Fixture& x) {
    if (meetings_ <= 2 || !match.full_time || !x.has_score() || match.time.empty()
        || x.time().empty() || match.time == x.time() || match.date.to_string() != x.date())
      return false;
    return has_meetings_left(x)
           && (std::cmp_not_equal(match.full_time->home, x.score().home())
               || std::cmp_not_equal(match.full_time->away, x.score().away()));
  }

  /// Gives each match that has none the nearest free fixture that fits.
  template <class Test>
  void take(hosts at, const Test& fits) {
    for (size_t i = 0; i < found_.size(); ++i) {
      if (found_[i])
        continue;
      const auto& match = file_.matches[i];
      team_pair teams{file_.teams[match.home].key, file_.teams[match.away].key};
      if (at == hosts::other)
        std::swap(teams.first, teams.second);
      auto& places = free_[teams];
      auto& best = found_[i];
      for (const auto place : places)
        if (fits(match, fixtures_[place]) && !is_second_of_day(match, fixtures_[place])
            && (!best || days_apart(match, fixtures_[place]) < days_apart(match, fixtures_[*best])))
          best = place;
      if (best)
        std::erase(places, *best);
    }
  }

  const league::season_file& file_;
  std::span<const Fixture> fixtures_;
  std::vector<std::optional<size_t>> found_;
  std::map<team_pair, std::vector<size_t>> free_;
  std::map<team_pair, uint32_t> met_;
  uint32_t meetings_ = 2;
  std::string first_day_;
  std::string last_day_;
};

} // namespace

std::vector<std::optional<size_t>> match_fixtures(const league::season_file& file,
                                                  std::span<const Fixture> fixtures,
                                                  const SeasonRules& rules) {
  return fixture_matcher{file, fixtures}.match(rules);
}

std::vector<std::string> missing_matches(std::span<const Fixture> fixtures,
                                         const FixtureList& season) {
  const auto& rules = season.rules();
  if (rules.points_per_game() || rules.ending() != PLAYED_OUT || !rules.groups().empty())
    return {};
  std::map<team_pair, uint32_t> hosted;
  for (auto& x : fixtures)
    if (is_league_match(x) && x.state() != REMOVED)
      ++hosted[{x.home(), x.away()}];
  std::vector<std::string> out;
  constexpr size_t few = 5;
  for (auto& home : season.teams())
    for (auto& away : season.teams()) {
      if (&home == &away || actors::is_expelled(rules, home.team())
          || actors::is_expelled(rules, away.team()))
        continue;
      auto& here = hosted[{home.team(), away.team()}];
      const auto there = hosted[{away.team(), home.team()}];
      for (; here + there < usual_meetings(rules) && 2 * here < usual_meetings(rules); ++here) {
        out.push_back(home.name() + " v " + away.name());
        if (out.size() > few || out.size() * few > fixtures.size())
          return {};
      }
    }
  return out;
}

} // namespace touchline::server
