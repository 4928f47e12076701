// A league's season as the plan that league/scheduling works on, and the way back to its names.
#pragma once

#include "league/scheduling/match_diary.hpp"
#include "messages/league/matches/schedules.hpp"
#include "server/seasons/closures.hpp"
#include "touchline/phrase.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::server {

/// The date "YYYY-MM-DD"; nothing when the text is not one.
std::optional<scheduling::date> plan_date(std::string_view text);

/// Minutes after midnight of "HH:MM"; nothing for an empty text.
scheduling::kick_off plan_time(const std::string& text);

/// "HH:MM", or empty.
std::string kick_off_text(scheduling::kick_off time);

/// Today in a time zone; in UTC when the zone is empty or unknown.
scheduling::date today_in(const std::string& time_zone);

/// A problem for each scheduling rule that names a team which is neither in one of the season's
/// divisions nor among the ids in `known`. A plan leaves such teams out of its constraints.
std::vector<ScheduleProblem> unknown_team_problems(const LeagueSeason& season,
                                                   std::set<std::string> known = {});

/// The plan has the season's divisions, teams and grounds in the same order. A cup shares the
/// divisions' teams, and its own division in the plan has only its guests. When any division is
/// drafted, the cups' dates are closed.
class planned_league {
public:
  /// A division that is drafted.
  struct drafted_division {
    uint32_t meetings = 2;
    /// Other ids by which the calendar's rules may name its teams, by their keys.
    std::map<std::string, std::string> other_ids;
  };

  /// The season's calendar must be valid, with a start and an end. `drafted` is by the place of a
  /// division in the season. `season` must outlive it.
  explicit planned_league(const LeagueSeason& season,
                          const std::map<int, drafted_division>& drafted = {});

  const scheduling::league_plan& plan() const noexcept { return plan_; }

  /// The division or cup, and the fixture, of one of the plan's matches.
  const LeagueSeason::Entry& division_of(scheduling::index match) const {
    return *competitions_[match];
  }
  const Fixture& fixture_of(scheduling::index match) const { return *fixtures_[match]; }

  const TeamRef& team(scheduling::index member) const { return *teams_[member]; }

  /// "Ash v Bay".
  std::string title_of(const scheduling::match& x) const;

  /// The name of a match's pitch; empty for any.
  std::string pitch_of(const scheduling::match& x) const;

  /// The number of a constraint among the calendar's rules, from 1.
  uint32_t rule_number(scheduling::index constraint) const { return rule_numbers_[constraint]; }

  /// The name of the team, ground, referee or division of an obstacle, or its rule in words.
  phrase subject_of(scheduling::obstacle found) const;

  /// Rules that fix a match between teams of different divisions, which the plan leaves out.
  const std::vector<uint32_t>& impossible_rules() const noexcept { return impossible_rules_; }

private:
  void add_calendar();
  std::vector<scheduling::index> add_teams(int place, const drafted_division* drafted);
  void add_matches(const LeagueSeason::Entry& entry, const std::vector<scheduling::index>& members);
  void close_cup_dates();
  void reserve_cup_dates();
  void add_rule(const SchedulingRule& rule, uint32_t number);
  phrase rule_text(scheduling::index constraint) const;

  const LeagueSeason& season_;
  ground_closures closures_;
  scheduling::league_plan plan_;
  std::vector<const TeamRef*> teams_;
  std::vector<const Fixture*> fixtures_;
  std::vector<const LeagueSeason::Entry*> competitions_;
  std::vector<phrase> referee_names_;
  std::vector<uint32_t> rule_numbers_;
  std::vector<uint32_t> impossible_rules_;
  std::map<std::string, scheduling::index> team_by_id_;
  std::map<std::string, scheduling::index> team_by_other_id_;
  std::map<std::string, scheduling::index> ground_by_id_;
  std::map<std::string, scheduling::index> referee_by_account_;
};

} // namespace touchline::server
