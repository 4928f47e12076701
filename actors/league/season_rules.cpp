#include "actors/league/season_rules.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/season_phrases.hpp"
#include "league/files/season_match.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <set>
#include <tuple>

namespace touchline::actors {

namespace {

phrase unknown_team(const char* rule, const std::string& team) {
  return phrase(
    "rules.unknown-team",
    "{rule, select, group {A group} deduction {A points deduction} expulsion {An expulsion} other "
    "{A decider}} refers to the team \"{team, team}\", which is not in this division.",
    {{"rule", rule}, {"team", excerpt(team)}});
}

std::string on_day(const std::string& date) {
  return date.empty() ? date : " on " + date;
}

std::string because(const std::string& reason) {
  return reason.empty() ? reason : ": " + reason;
}

std::string points_text(int64_t points) {
  return std::to_string(points) + (points == 1 ? " point" : " points");
}

/// A sentence from a statement without a full stop, and the reason for it, if one was given.
phrase with_reason(const phrase& statement, const std::string& reason) {
  if (reason.empty())
    return phrase("table.note", "{statement}.", {{"statement", statement}});
  return phrase("table.note-with-reason", "{statement}: {reason}.",
                {{"statement", statement}, {"reason", reason}});
}

phrase ending_phrase(Ending how) {
  if (how == ON_POINTS_PER_GAME)
    return phrase("table.ended-on-points-per-game", "The season was decided on points per game");
  if (how == WITHOUT_RESULT)
    return phrase("table.season-void", "The season was declared void and has no champion");
  return phrase("table.ended-early", "The season was ended early, with the table as it stood");
}

phrase withdrawal_phrase(const std::string& team, const std::string& date) {
  if (date.empty())
    return phrase("table.withdrew", "{team} withdrew and their results do not count",
                  {{"team", team}});
  return phrase("table.withdrew-on",
                "{team} withdrew on {date, date} and their results do not count",
                {{"team", team}, {"date", date}});
}

std::string adjustment_text(const Adjustment& x) {
  const auto points = points_text(std::abs(int64_t{x.points()}));
  if (x.cause() == SPLIT_HALVING)
    return points + " lost when points were halved at the split";
  return points + (x.points() < 0 ? " deducted" : " awarded") + on_day(x.date())
         + because(x.reason());
}

/// The deductions and awards of one team, without halving.
void list_adjustments(const SeasonRules& rules, Standing& row) {
  for (auto& x : rules.deductions())
    if (x.team() == row.team() && x.points() > 0) {
      auto& before_season = *row.add_adjustments();
      before_season.set_team(x.team());
      before_season.set_points(-static_cast<int32_t>(x.points()));
    }
  for (auto& x : rules.adjustments())
    if (x.team() == row.team() && x.cause() != SPLIT_HALVING)
      *row.add_adjustments() = x;
}

/// Empty for a team about which nothing was decided since the season began.
std::string note_about(const SeasonRules& rules, const std::string& team) {
  std::string decided;
  for (auto& x : rules.adjustments())
    if (x.team() == team)
      decided += (decided.empty() ? "" : "; ") + adjustment_text(x);
  for (auto& x : rules.withdrawn())
    if (x.team() == team)
      decided
        += (decided.empty() ? "withdrew" : "; withdrew") + on_day(x.date()) + because(x.reason());
  std::string before;
  for (auto& x : rules.deductions())
    if (x.team() == team && !decided.empty())
      before += points_text(x.points()) + " deducted; ";
  return before + decided;
}

/// TieBreak is league::tie_break from 1.
std::optional<phrase> add_tie_breaks(const SeasonRules& rules, league::rules& to) {
  if (rules.tie_breaks().empty())
    return std::nullopt;
  to.tie_breaks.clear();
  to.curtailed_tie_breaks.clear();
  for (auto x : rules.tie_breaks()) {
    auto kind = static_cast<league::tie_break>(x - 1);
    if (x == NOTHING || !TieBreak_IsValid(x))
      return "Unknown tie-break. Use a value such as GOAL_DIFFERENCE, GOALS_FOR, WINS or "
             "HEAD_TO_HEAD_POINTS.";
    if (std::ranges::find(to.tie_breaks, kind) != to.tie_breaks.end())
      return phrase("rules.tie-break-twice", "The tie-break \"{name}\" is listed twice.",
                    {{"name", league::to_string(kind)}});
    to.tie_breaks.push_back(kind);
  }
  return std::nullopt;
}

std::optional<phrase> add_groups(const SeasonRules& rules, const team_refs& teams,
                                 league::rules& to) {
  if (rules.groups().empty())
    return std::nullopt;
  std::set<league::team_index> grouped;
  for (auto& x : rules.groups()) {
    if (auto wrong = check_name(field_names::group_name, x.name()))
      return wrong;
    auto& group = to.groups.emplace_back();
    for (auto& key : x.teams()) {
      auto team = index_of_team(teams, key);
      if (!team)
        return unknown_team("group", key);
      if (!grouped.insert(*team).second)
        return phrase("rules.team-in-two-groups",
                      "{team} are in two groups. Each team must be in exactly one.",
                      {{"team", teams[*team].name()}});
      group.push_back(*team);
    }
  }
  for (auto& x : teams)
    if (!grouped.contains(*index_of_team(teams, x.team())) && !is_expelled(rules, x.team()))
      return phrase("rules.team-without-group",
                    "{team} are not in a group. Each team must be in exactly one.",
                    {{"team", x.name()}});
  to.groups_are_ranked = rules.has_split();
  to.counts_only_within_groups = rules.split().section_results_only();
  return std::nullopt;
}

/// BonusKind is league::bonus_kind from 1.
std::optional<phrase> add_bonuses(const Points& points, league::points_rule& to) {
  if (points.bonuses_size() > max_point_bonuses)
    return phrase("rules.too-many-bonuses", "A season can have at most {most} bonus point rules.",
                  {{"most", max_point_bonuses}});
  for (auto& x : points.bonuses()) {
    if (x.kind() == NO_BONUS || !BonusKind_IsValid(x.kind()))
      return "The kind of a bonus must be GOALS_SCORED, WINNING_MARGIN, NARROW_DEFEAT or "
             "CLEAN_SHEET.";
    if (x.points() < 1 || x.points() > max_match_points)
      return phrase("rules.bonus-points", "A bonus must be worth 1 to {most} points.",
                    {{"most", max_match_points}});
    const auto goals = x.kind() == CLEAN_SHEET ? 1 : x.goals();
    if (goals < 1 || goals > static_cast<uint32_t>(league::max_goals))
      return phrase("rules.bonus-goals",
                    "The number of goals for a bonus must be from 1 to {most}.",
                    {{"most", league::max_goals}});
    to.bonuses.push_back({static_cast<league::bonus_kind>(x.kind() - 1), static_cast<int>(goals),
                          static_cast<int>(x.points())});
  }
  return std::nullopt;
}

std::optional<phrase> add_shoot_out_points(const Points& x, league::points_rule& to) {
  if (x.shootout_win() == 0 && x.shootout_loss() == 0)
    return std::nullopt;
  if (x.shootout_win() <= x.shootout_loss() || x.shootout_win() > x.win()
      || x.shootout_loss() < x.loss())
    return phrase("rules.shoot-out-points",
                  "Winning a shoot-out must be worth more than losing it, and both must lie "
                  "between the points for a defeat and the points for a win.");
  to.shoot_out_win = static_cast<int>(x.shootout_win());
  to.shoot_out_loss = static_cast<int>(x.shootout_loss());
  return std::nullopt;
}

void add_disciplinary_points(const SeasonRules& rules, const team_refs& teams, league::rules& to) {
  constexpr uint32_t beyond_any_season = 1'000'000;
  for (auto& x : rules.fair_play())
    if (auto team = index_of_team(teams, merged_key(rules, x.team()))) {
      to.disciplinary_points.resize(static_cast<size_t>(teams.size()));
      auto& sum = to.disciplinary_points[*team];
      sum = static_cast<int>(
        std::min<uint64_t>(static_cast<uint64_t>(sum) + x.points(), beyond_any_season));
    }
}

std::optional<phrase> check_split_dates(const Split& split) {
  if (split.closed_size() > max_split_closed_dates)
    return phrase("rules.split-closed-dates",
                  "A split can have at most {most} closed dates or periods.",
                  {{"most", max_split_closed_dates}});
  const auto is_wrong = [](const std::string& date) { return !date.empty() && !parse_date(date); };
  if (is_wrong(split.start()) || std::ranges::any_of(split.closed(), [&](const DateRange& x) {
        return !parse_date(x.start()) || is_wrong(x.end());
      }))
    return phrase("rules.split-date",
                  "One of the dates for the split is not valid. Write dates as YYYY-MM-DD.");
  for (const auto& x : split.closed())
    if (auto wrong = check_whole_dates(x))
      return wrong;
  return std::nullopt;
}

/// What a season has in place of its rule set's. One sentence when it cannot be.
std::optional<phrase> add_written_rules(const SeasonRules& rules, const team_refs& teams,
                                        league::rules& to) {
  if (rules.has_points()) {
    const auto& x = rules.points();
    if (x.win() > max_match_points || x.win() <= x.draw() || x.draw() < x.loss())
      return phrase("rules.points",
                    "A win must be worth more than a draw, and at most {most} points. A draw must "
                    "be worth at least as much as a defeat.",
                    {{"most", max_match_points}});
    to.points = {static_cast<int>(x.win()), static_cast<int>(x.draw()), static_cast<int>(x.loss())};
    if (auto wrong = add_shoot_out_points(x, to.points))
      return wrong;
    if (auto wrong = add_bonuses(x, to.points))
      return wrong;
  }
  add_disciplinary_points(rules, teams, to);
  if (auto wrong = add_tie_breaks(rules, to))
    return wrong;
  return add_groups(rules, teams, to);
}

std::vector<std::string> changed_rule_fields(const SeasonRules& before, const SeasonRules& after) {
  std::vector<std::string> result;
  const auto& fields = *SeasonRules::descriptor();
  for (int i = 0; i < fields.field_count(); ++i) {
    google::protobuf::util::MessageDifferencer one_field;
    for (int j = 0; j < fields.field_count(); ++j)
      if (j != i)
        one_field.IgnoreField(fields.field(j));
    if (!one_field.Compare(before, after))
      result.push_back(fields.field(i)->name());
  }
  return result;
}

} // namespace

std::optional<league::team_index> index_of_team(const team_refs& teams, const std::string& team) {
  for (int i = 0; i < teams.size(); ++i)
    if (teams[i].team() == team)
      return static_cast<league::team_index>(i);
  return std::nullopt;
}

const std::string& merged_key(const SeasonRules& rules, const std::string& team) {
  // A club that was made one twice is found in the end: mergers are in their order.
  const auto* key = &team;
  for (auto& x : rules.mergers())
    if (x.duplicate() == *key)
      key = &x.team();
  return *key;
}

std::string changed_rules(const SeasonRules& before, const SeasonRules& after) {
  std::string result;
  for (auto& name : changed_rule_fields(before, after)) {
    std::ranges::replace(name, '_', ' ');
    result += (result.empty() ? "" : ", ") + name;
  }
  return result;
}

std::vector<phrase> changed_rule_names(const SeasonRules& before, const SeasonRules& after) {
  std::vector<phrase> result;
  for (const auto& field : changed_rule_fields(before, after))
    result.push_back(
      phrase("rules.name",
             "{rule, select, rule_set {rule set} deductions {points deductions} points_per_game "
             "{points per game} expelled {expelled teams} seed {seed for drawing lots} relegated "
             "{relegation places} start_year {start year} promoted {promotion places} play_offs "
             "{play-offs} pyramid {league} meetings {how often teams play each other} points "
             "{points} tie_breaks {tie-breaks} time_zone {time zone} groups {groups} split {split} "
             "deciders {deciders} tier {tier} results_stand_from {when a withdrawn team's results "
             "stand} simulation_model {simulation model} other {{rule}}}",
             {{"rule", field}}));
  return result;
}

int group_of(const SeasonRules& rules, const std::string& team) {
  for (int i = 0; i < rules.groups_size(); ++i)
    if (std::ranges::find(rules.groups(i).teams(), team) != rules.groups(i).teams().end())
      return i;
  return -1;
}

tl::expected<league::rules, phrase> to_league_rules(const SeasonRules& rules,
                                                    const team_refs& teams) {
  auto result
    = league::rule_set(rules.rule_set(), static_cast<int>(rules.tier()), rules.start_year());
  if (!result)
    return result;
  for (auto& x : rules.deductions()) {
    auto team = index_of_team(teams, x.team());
    if (!team)
      return tl::unexpected{unknown_team("deduction", x.team())};
    if (x.points() > static_cast<uint32_t>(league::max_deduction))
      return tl::unexpected{phrase("rules.deduction-too-large",
                                   "At most {most} points can be deducted from a team.",
                                   {{"most", league::max_deduction}})};
    result->deductions.push_back({*team, static_cast<int>(x.points())});
  }
  for (auto& x : rules.adjustments())
    if (auto team = index_of_team(teams, x.team()))
      result->deductions.push_back({*team, -x.points(), x.cause() == SPLIT_HALVING});
  for (auto& x : rules.expelled()) {
    auto team = index_of_team(teams, x);
    if (!team)
      return tl::unexpected{unknown_team("expulsion", x)};
    result->expelled.push_back(*team);
  }
  for (auto& x : rules.withdrawn())
    if (auto team = index_of_team(teams, x.team()); team && !x.results_stand())
      result->expelled.push_back(*team);
  for (auto& x : rules.deciders()) {
    auto winner = index_of_team(teams, x.winner());
    auto loser = index_of_team(teams, x.loser());
    if (!winner || !loser)
      return tl::unexpected{unknown_team("decider", winner ? x.loser() : x.winner())};
    result->deciders.push_back({*winner, *loser});
  }
  for (auto& x : rules.moved())
    if (auto team = index_of_team(teams, x))
      result->expelled.push_back(*team);
  for (auto& x : rules.mergers())
    if (auto team = index_of_team(teams, x.duplicate()))
      result->expelled.push_back(*team);
  if (auto wrong = add_written_rules(rules, teams, *result))
    return tl::unexpected{std::move(*wrong)};
  result->points_per_game = rules.points_per_game() || rules.ending() == ON_POINTS_PER_GAME;
  if (rules.meetings() > 0 && result->head_to_head_meetings > 0)
    result->head_to_head_meetings = static_cast<int>(rules.meetings());
  result->lots_seed = rules.seed();
  result->splits_later = awaits_split(rules);
  return result;
}

tl::expected<league::rules, phrase> to_league_rules(
  const SeasonRules& rules, const team_refs& teams,
  const google::protobuf::RepeatedPtrField<Fixture>& fixtures) {
  auto result = to_league_rules(rules, teams);
  if (!result)
    return result;
  for (auto& x : fixtures) {
    if (!x.decider() || !x.has_score())
      continue;
    const auto home = index_of_team(teams, x.home());
    const auto away = index_of_team(teams, x.away());
    if (home && away)
      add_arranged_decider(*home, *away, x.score(), *result);
  }
  return result;
}

void add_arranged_decider(league::team_index home, league::team_index away, const Score& score,
                          league::rules& to) {
  const auto order = std::tuple{score.award() == TO_HOME, score.home(), score.shootout_home()}
                     <=> std::tuple{score.award() == TO_AWAY, score.away(), score.shootout_away()};
  if (score.award() != TO_NOBODY && std::is_neq(order))
    to.arranged_deciders.push_back(std::is_gt(order) ? league::decider{home, away}
                                                     : league::decider{away, home});
}

bool awaits_split(const SeasonRules& rules) {
  return rules.has_split() && rules.groups().empty() && rules.ending() == PLAYED_OUT;
}

bool has_league_shoot_outs(const SeasonRules& rules) {
  return rules.points().shootout_win() > 0;
}

bool uses_fair_play(const SeasonRules& rules) {
  return std::ranges::find(rules.tie_breaks(), FAIR_PLAY) != rules.tie_breaks().end();
}

std::optional<phrase> check_shoot_out(const Fixture& match, const Score& score,
                                      bool league_shoot_outs, const team_refs& teams) {
  const auto is_drawn = score.award() == BY_GOALS && score.home() == score.away();
  if (score.extra_time() && is_league_match(match))
    return extra_time_not_played(match_phrase(teams, match));
  if (!Score::Ruling_IsValid(score.ruling()))
    return "`ruling` must be DISQUALIFIED or LATER_RESULT_STANDS.";
  if (score.ruling() != Score::NO_RULING
      && (match.tie() == 0 || (score.award() != TO_HOME && score.award() != TO_AWAY)))
    return phrase("result.ruling-needs-award",
                  "{match}: a team can be disqualified only when a cup tie is awarded to its "
                  "opponents. Award the tie, or leave out the ruling.",
                  {{"match", match_phrase(teams, match)}});
  if (!has_shoot_out(score)) {
    if (match.decider() && (is_drawn || score.award() == TO_NOBODY))
      return phrase("result.decider-needs-winner",
                    "{match} is a decider and needs a winner. If it was drawn, enter the result of "
                    "the penalty shoot-out.",
                    {{"match", match_phrase(teams, match)}});
    return std::nullopt;
  }
  if (is_league_match(match) && !league_shoot_outs)
    return phrase("result.shoot-out-in-league-match",
                  "{match} is a league match, so it cannot have a penalty shoot-out.",
                  {{"match", match_phrase(teams, match)}});
  if (!is_knockout(match) && !is_drawn)
    return phrase("result.shoot-out-without-draw",
                  "{match} was not drawn, so it cannot have a penalty shoot-out.",
                  {{"match", match_phrase(teams, match)}});
  if (std::max(score.shootout_home(), score.shootout_away())
      > static_cast<uint32_t>(league::max_shoot_out_goals))
    return phrase("result.too-many-penalties",
                  "Enter 0 to {most} penalties for each team in the shoot-out.",
                  {{"most", league::max_shoot_out_goals}});
  if (score.shootout_home() == score.shootout_away())
    return phrase("result.shoot-out-level",
                  "A penalty shoot-out cannot end level at {goals}-{goals}. Check the score.",
                  {{"goals", score.shootout_home()}});
  return std::nullopt;
}

league::result to_league_result(league::team_index home, league::team_index away,
                                const Score& score) {
  auto awarded = score.award() == TO_HOME     ? league::award::home
                 : score.award() == TO_AWAY   ? league::award::away
                 : score.award() == TO_NOBODY ? league::award::nobody
                                              : league::award::by_goals;
  const auto shoot_out = !has_shoot_out(score) ? league::shoot_out_winner::none
                         : score.shootout_home() > score.shootout_away()
                           ? league::shoot_out_winner::home
                           : league::shoot_out_winner::away;
  return {home,    away,     static_cast<uint8_t>(score.home()), static_cast<uint8_t>(score.away()),
          awarded, shoot_out};
}

void add_standings(const std::vector<league::standing>& rows, const team_refs& teams,
                   google::protobuf::RepeatedPtrField<Standing>& out) {
  auto count = [](int x) { return static_cast<uint32_t>(x); };
  for (auto& row : rows) {
    auto& x = *out.Add();
    const auto& team = teams[row.team];
    x.set_position(count(row.position));
    x.set_team(team.team());
    x.set_name(team.name());
    x.set_played(count(row.played));
    x.set_won(count(row.won));
    x.set_drawn(count(row.drawn));
    x.set_lost(count(row.lost));
    x.set_goals_for(count(row.goals_for));
    x.set_goals_against(count(row.goals_against));
    x.set_points(row.points);
    x.set_deducted(count(std::max(row.deducted, 0)));
    x.set_place(count(row.place));
    x.set_shootouts_won(count(row.extras.shoot_outs_won));
    x.set_shootouts_lost(count(row.extras.shoot_outs_lost));
    x.set_bonus_points(count(row.extras.bonus));
    x.set_halved(count(std::max(row.halved, 0)));
    if (row.told_apart_by)
      x.set_decided_by(std::string{league::to_string(*row.told_apart_by)});
  }
}

std::optional<phrase> check_split(const SeasonRules& rules, size_t teams) {
  if (!rules.has_split())
    return std::nullopt;
  const auto& x = rules.split();
  uint64_t divided = 0;
  for (auto size : x.sizes()) {
    if (size < league::min_league_teams)
      return phrase("rules.split-section-too-small",
                    "Each section of a split needs at least 2 teams.");
    divided += size;
  }
  if (x.sizes_size() < 2 || divided != teams)
    return phrase("rules.split-sizes",
                  "A split needs two or more sections that add up to the division's {teams} teams. "
                  "These add up to {sum}.",
                  {{"teams", teams}, {"sum", divided}});
  if (x.meetings() > 2)
    return phrase("rules.split-meetings",
                  "After a split, teams can play each other only once or twice.");
  if (rules.points_per_game())
    return phrase("rules.split-on-points-per-game",
                  "A season that is decided on points per game cannot have a split.");
  if (x.points_halved() && x.section_results_only())
    return phrase("rules.split-two-ways",
                  "A split can halve the points or keep only the results within each section, but "
                  "not both. Choose one.");
  return check_split_dates(x);
}

std::string_view time_zone_of(const SeasonRules& rules) {
  if (!rules.time_zone().empty())
    return rules.time_zone();
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> countries{
    {{"england", "Europe/London"},
     {"spain", "Europe/Madrid"},
     {"italy", "Europe/Rome"},
     {"germany", "Europe/Berlin"},
     {"france", "Europe/Paris"}}};
  for (auto& [country, zone] : countries)
    if (country == rules.rule_set())
      return zone;
  return {};
}

std::optional<phrase> check_time_zone(const std::string& name) {
  constexpr size_t longest = 64;
  auto is_part = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '/'
           || c == '_' || c == '-' || c == '+';
  };
  if (name.empty()
      || (name.size() <= longest && name.front() != '/' && std::ranges::all_of(name, is_part)
          && (name.find('/') != std::string::npos || name == "UTC")))
    return std::nullopt;
  return phrase("rules.invalid-time-zone",
                "\"{text}\" is not a valid time zone. Use a name such as Europe/London, or UTC.",
                {{"text", excerpt(name)}});
}

void add_scoring_rules(const SeasonRules& rules, const league::rules& by, LeagueTable& table) {
  auto& points = *table.mutable_points() = rules.points();
  points.set_win(static_cast<uint32_t>(by.points.win));
  points.set_draw(static_cast<uint32_t>(by.points.draw));
  points.set_loss(static_cast<uint32_t>(by.points.loss));
  for (const auto kind : by.tie_breaks)
    table.add_tie_breaks(static_cast<TieBreak>(static_cast<int>(kind) + 1));
}

void add_notes(const SeasonRules& rules, const team_refs& teams, LeagueTable& table) {
  for (auto& row : *table.mutable_rows()) {
    row.set_note(note_about(rules, row.team()));
    list_adjustments(rules, row);
    if (auto group = group_of(rules, row.team()); group >= 0)
      row.set_group(rules.groups(group).name());
  }
  // Nobody draws lots before the end.
  const auto lots = league::to_string(league::tie_break::drawing_of_lots);
  if (!table.complete())
    for (int i = 1; i < table.rows_size(); ++i)
      if (auto& row = *table.mutable_rows(i); row.decided_by() == lots) {
        row.set_place(table.rows(i - 1).place());
        row.clear_decided_by();
      }
  phrase note;
  if (rules.split().section_results_only() && !rules.groups().empty())
    note = phrase("table.section-results-only",
                  "Only results between teams in the same section count.");
  for (auto& x : rules.withdrawn())
    if (auto team = index_of_team(teams, x.team()); team && !x.results_stand())
      note = followed_by(note,
                         with_reason(withdrawal_phrase(teams[*team].name(), x.date()), x.reason()));
  if (rules.ending() != PLAYED_OUT)
    note = followed_by(note, with_reason(ending_phrase(rules.ending()), rules.ending_reason()));
  table.set_note(note);
  table.set_phrase(note.json());
}

} // namespace touchline::actors
