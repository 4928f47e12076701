#include "actors/league/fixture_manager/fixture_manager.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/promotion_places.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;
using fixtures = google::protobuf::RepeatedPtrField<Fixture>;

// -- fixture lists --------------------------------------------------------------------------------

std::optional<phrase> check_teams(const team_refs& teams) {
  if (teams.size() < static_cast<int>(league::min_league_teams)
      || teams.size() > static_cast<int>(league::max_teams))
    return phrase("season.team-count",
                  "A division needs 2 to {most} teams, but this one has {count}.",
                  {{"most", league::max_teams}, {"count", teams.size()}});
  return check_team_list(teams);
}

std::optional<phrase> check_fixture(const Fixture& x, const team_refs& teams) {
  if (x.home() == x.away())
    return phrase("match.listed-against-itself",
                  "Match {number} has {team} as both the home team and the away team.",
                  {{"number", x.number()}, {"team", excerpt(team_name_in(teams, x.home()))}});
  for (auto& team : {x.home(), x.away()})
    if (!index_of_team(teams, team))
      return phrase("match.listed-unknown-team",
                    "Match {number} includes the team \"{team}\", which is not in this division.",
                    {{"number", x.number()}, {"team", excerpt(team)}});
  if (!parse_date(x.date()))
    return phrase("match.listed-invalid-date",
                  "The date of match {number}, \"{text}\", is not valid. Write it as YYYY-MM-DD.",
                  {{"number", x.number()}, {"text", excerpt(x.date())}});
  if (x.has_score())
    return phrase(
      "match.listed-with-score",
      "Match {number} has a score. Leave it out, and enter the result with result.create.",
      {{"number", x.number()}});
  if (x.play_off())
    return phrase("match.listed-play-off",
                  "Match {number} is a play-off. Leave it out: play-offs are added automatically "
                  "when the league matches are over.",
                  {{"number", x.number()}});
  if (std::max({x.stage(), x.tie(), x.group(), x.leg()}) > 0)
    return "Only a cup's matches have `stage`, `tie`, `group` and `leg`. Leave them out.";
  if (x.decider())
    return phrase("match.listed-decider", "Match {number} is a decider. Add it with fixture.add.",
                  {{"number", x.number()}});
  if (x.state() != SCHEDULED)
    return phrase("match.listed-not-scheduled",
                  "Match {number} is {state}, but a fixture list can contain only scheduled "
                  "matches. Change it afterwards with fixture.update or result.create.",
                  {{"number", x.number()}, {"state", FixtureState_Name(x.state())}});
  if (auto wrong = check_venue(slot_of(x)))
    return wrong;
  return check_decision(x.reason(), {});
}

/// Who has met so often already that a match more cannot be meant.
class meeting_count {
public:
  explicit meeting_count(uint32_t meetings) : meetings_{meetings} {}

  /// What is wrong with one more match of these two, if anything.
  std::optional<phrase> add(const Fixture& x, const team_refs& teams) {
    auto at_home = ++hosted_[{x.home(), x.away()}];
    auto all = at_home + hosted_[{x.away(), x.home()}];
    if (meetings_ <= 2 && (at_home > 1 || (meetings_ == 1 && all > 1)))
      return listed_twice(teams, x);
    if (all > league::max_meetings)
      return phrase("match.too-many-meetings",
                    "{home} and {away} play each other more than {most} times, which is the limit.",
                    {{"home", team_name_in(teams, x.home())},
                     {"away", team_name_in(teams, x.away())},
                     {"most", league::max_meetings}});
    return std::nullopt;
  }

private:
  uint32_t meetings_;
  std::map<std::pair<std::string, std::string>, uint32_t> hosted_;
};

std::optional<phrase> check_given_fixtures(const FixtureListGenerate& message) {
  meeting_count met{message.rules().meetings()};
  uint32_t number = 0;
  for (auto& x : message.fixtures()) {
    if (x.number() != ++number)
      return phrase("match.listed-out-of-order",
                    "Matches must be numbered in order from 1, but match {position} in the list "
                    "has the number {number}.",
                    {{"position", number}, {"number", x.number()}});
    if (auto wrong = check_fixture(x, message.teams()))
      return wrong;
    if (auto wrong = met.add(x, message.teams()))
      return wrong;
  }
  return std::nullopt;
}

/// Who numbers none leaves it to the league.
void number_fixtures(fixtures& list) {
  if (std::ranges::any_of(list, [](auto& x) { return x.number() != 0; }))
    return;
  uint32_t number = 0;
  for (auto& x : list)
    x.set_number(++number);
}

/// A match of a group's list, whose teams are those of the group.
struct group_match {
  league::fixture match;
  const Group* group;
};

/// The matches of all groups, round by round. Without groups all teams are one.
tl::expected<std::vector<group_match>, phrase> matches_of(
  const FixtureListGenerate& message, const google::protobuf::RepeatedPtrField<Group>& groups,
  std::chrono::year_month_day start, std::chrono::year_month_day end) {
  std::vector<group_match> result;
  for (auto& group : groups) {
    auto list
      = league::generate_fixture_list({static_cast<uint32_t>(group.teams_size()), message.seed(),
                                       start, end, usual_meetings(message.rules())});
    if (!list)
      return tl::unexpected{list.error()};
    for (auto& x : *list)
      result.push_back({x, &group});
  }
  std::ranges::stable_sort(result, {}, [](auto& x) { return x.match.round; });
  return result;
}

tl::expected<fixtures, phrase> generate(const FixtureListGenerate& message) {
  auto start = parse_date(message.start());
  auto end = parse_date(message.end());
  if (!start || !end)
    return tl::unexpected{phrase("season.invalid-dates",
                                 "The season needs a start date and an end date, written as "
                                 "YYYY-MM-DD. \"{text}\" is not a valid date.",
                                 {{"text", excerpt(start ? message.end() : message.start())}})};
  auto groups = message.rules().groups();
  if (groups.empty())
    for (auto& all = *groups.Add(); auto& x : message.teams())
      all.add_teams(x.team());
  auto list = matches_of(message, groups, *start, *end);
  if (!list)
    return tl::unexpected{list.error()};
  fixtures result;
  for (auto& [match, group] : *list) {
    auto& fixture = *result.Add();
    fixture.set_number(static_cast<uint32_t>(result.size()));
    fixture.set_round("Round " + std::to_string(match.round));
    fixture.set_date(to_text(match.date));
    fixture.set_home(group->teams(match.home));
    fixture.set_away(group->teams(match.away));
  }
  return result;
}

std::optional<phrase> check_season(const FixtureListGenerate& message) {
  for (auto& wrong : {check_key(field_names::division_key, message.league()),
                      check_key(field_names::season_key, message.season()),
                      check_name(field_names::division_name, message.league_name()),
                      check_teams(message.teams())})
    if (wrong)
      return wrong;
  if (auto wrong = check_format(message.rules(), message.teams()))
    return wrong;
  return check_given_fixtures(message);
}

/// The rules with what follows from the list, or from the season that exists, when they do not say
/// it. Regulations change with the years.
void complete_rules(const state& now, const fixtures& list, SeasonRules& rules) {
  if (rules.start_year() != 0)
    return;
  if (season_exists(now))
    return rules.set_start_year(now.rules().start_year());
  if (auto first = parse_date(std::ranges::min_element(list, {}, &Fixture::date)->date()))
    rules.set_start_year(static_cast<int>(first->year()));
}

/// How many teams the final table has: none that was expelled, and on points per game only those
/// that play.
uint64_t ranked_teams(const FixtureListGenerate& message, const fixtures& list) {
  const auto& rules = message.rules();
  std::set<std::string> ranked;
  for (auto& x : list)
    if (!is_struck(rules, x))
      ranked.insert({x.home(), x.away()});
  if (!rules.points_per_game())
    for (auto& x : message.teams())
      if (!is_expelled(rules, x.team()))
        ranked.insert(x.team());
  return ranked.size();
}

// -- the end of a season --------------------------------------------------------------------------

/// Whether the results that count, and this one, are all that the league matches or the round of
/// the play-offs have.
bool is_last_result(const state& now, const Fixture& fixture) {
  if (!fixture.play_off())
    return !fixture.decider() && now.results() + 1 == now.needed();
  return std::ranges::all_of(now.fixtures(), [&](auto& x) {
    return !x.play_off() || x.number() == fixture.number()
           || now.counted(static_cast<int>(x.number()) - 1);
  });
}

/// Who goes down as the season ended: those whom its message names, or the last ones of one that
/// names nobody.
std::vector<std::string> going_down(const state& now, const SponsorDistribute& message) {
  if (!message.relegated().empty())
    return {message.relegated().begin(), message.relegated().end()};
  auto count = static_cast<int>(
    std::min(now.rules().relegated(), static_cast<uint32_t>(message.teams_size())));
  return {message.teams().end() - count, message.teams().end()};
}

/// TeamRelegate out of the league, or TeamPromote back into it.
template <class Message>
Message move_of(const SponsorDistribute& end, const std::string& team) {
  Message result;
  result.set_league(end.league());
  result.set_season(end.season());
  result.set_team(team);
  auto place = std::ranges::find(end.teams(), team) - end.teams().begin();
  result.set_position(static_cast<uint32_t>(place) + 1);
  return result;
}

/// Keeps the deciders, and `count` each of the latest results and the earliest scheduled matches.
void keep_nearest_matches(fixtures& all, uint32_t count) {
  const auto kick_off = [](const Fixture* x) {
    return std::tuple{x->date().empty(), x->date(), x->time(), x->number()};
  };
  std::vector<const Fixture*> by_date;
  for (const auto& x : all)
    by_date.push_back(&x);
  std::ranges::sort(by_date, {}, kick_off);
  std::set<uint32_t> kept;
  const auto keep = [&kept, count](const auto& matches, bool (*is_wanted)(const Fixture&)) {
    const auto most = kept.size() + count;
    for (const auto* x : matches)
      if (kept.size() < most && is_wanted(*x))
        kept.insert(x->number());
  };
  keep(by_date, is_scheduled);
  std::ranges::reverse(by_date);
  keep(by_date, is_played);
  const auto is_left_out
    = [&kept](const Fixture& x) { return !x.decider() && !kept.contains(x.number()); };
  all.erase(std::remove_if(all.begin(), all.end(), is_left_out), all.end());
}

} // namespace

std::optional<phrase> check_team_list(const team_refs& teams) {
  std::set<std::string> keys;
  std::set<std::string> names;
  for (auto& x : teams) {
    if (auto wrong = check_key(field_names::team_key, x.team()))
      return wrong;
    if (auto wrong = check_name(field_names::team_name, x.name()))
      return wrong;
    if (!keys.insert(x.team()).second || !names.insert(x.name()).second)
      return team_listed_twice(x.name());
  }
  return std::nullopt;
}

std::optional<phrase> check_format(const SeasonRules& rules, const team_refs& teams) {
  if (rules.cup())
    return "The rules cannot turn a division into a cup. Create a cup with cup.create.";
  if (auto known = to_league_rules(rules, teams); !known)
    return known.error();
  if (rules.meetings() > league::max_meetings)
    return phrase("rules.meetings", "Teams can play each other 1 to {most} times, not {count}.",
                  {{"most", league::max_meetings}, {"count", rules.meetings()}});
  if (constexpr uint32_t whole = 100; rules.results_stand_from() > whole)
    return phrase("rules.results-stand-from",
                  "The share of matches after which a withdrawn team's results stand must be 1 to "
                  "100 per cent, not {percent}.",
                  {{"percent", rules.results_stand_from()}});
  if (!rules.adjustments().empty() || !rules.withdrawn().empty() || !rules.mergers().empty()
      || !rules.moved().empty() || rules.ending() != PLAYED_OUT)
    return "The rules cannot include decisions made during the season. Use table.adjust, "
           "team.withdraw, team.move, team.merge or season.close instead.";
  if (rules.has_split() && !rules.groups().empty())
    return phrase("rules.groups-and-split",
                  "A division can have either groups or a split, but not both.");
  if (auto wrong = check_split(rules, static_cast<size_t>(teams.size())))
    return wrong;
  return check_time_zone(rules.time_zone());
}

std::optional<phrase> check_promotion(const FixtureListGenerate& message, const fixtures& list) {
  const auto& rules = message.rules();
  if (!is_play_off_size(rules.play_offs()))
    return phrase("rules.play-off-size",
                  "Play-offs must have 2, 4 or 8 teams, not {count}. Use 0 for no play-offs.",
                  {{"count", rules.play_offs()}});
  if (!rules.pyramid().empty() && rules.pyramid() != pyramid_of(message.league()))
    return phrase("rules.other-league",
                  "The division {division, division} belongs to the league {league, league}, but "
                  "rules.pyramid is \"{given}\".",
                  {{"division", message.league()},
                   {"league", pyramid_of(message.league())},
                   {"given", excerpt(rules.pyramid())}});
  if (rules.promoted() == 0 && rules.play_offs() == 0 && rules.pyramid().empty())
    return std::nullopt;
  auto ranked = ranked_teams(message, list);
  const auto tables
    = rules.has_split() ? 1u : std::max(static_cast<uint32_t>(rules.groups_size()), 1u);
  if (uint64_t{tables} * (uint64_t{rules.promoted()} + rules.relegated()) + rules.play_offs()
      > ranked)
    return phrase(
      "rules.too-few-teams",
      "The final table has {teams, plural, one {# team} other {# teams}}, which is too few to have "
      "{promoted} promoted, {playoffs} in the play-offs and {relegated} relegated.",
      {{"teams", ranked},
       {"promoted", rules.promoted()},
       {"playoffs", rules.play_offs()},
       {"relegated", rules.relegated()}});
  auto last = parse_date(std::ranges::max_element(list, {}, &Fixture::date)->date());
  return last ? check_last_day(rules.play_offs(), *last) : std::nullopt;
}

decided<event> fixture_manager::decide(const state& now, const FixtureListGenerate& asked,
                                       const header& head) {
  if (asked.create_only() && season_exists(now))
    return refuse(ALREADY_EXISTS, season_already_exists(now));
  if (auto wrong = check_is_division(now))
    return tl::unexpected{*wrong};
  auto message = asked;
  if (message.rules().rule_set().empty())
    message.mutable_rules()->set_rule_set("standard");
  if (!head.allows(2) && message.rules().rule_set() == "standard")
    return tl::unexpected{needs_finished_upgrade("the standard rules")};
  number_fixtures(*message.mutable_fixtures());
  if (auto wrong = check_season(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  tl::expected<fixtures, phrase> list = message.fixtures();
  for (auto& x : *list) {
    x.clear_revision();
    x.clear_former_score();
    x.clear_postponed_from();
    x.clear_abandoned_on();
    x.clear_listed();
    x.clear_listed_slot();
    x.clear_reversed();
    x.clear_warnings();
    clear_cause(x);
  }
  if (list->empty())
    list = generate(message);
  if (!list)
    return refuse(INVALID_ARGUMENT, list.error());
  if (auto wrong = check_promotion(message, *list))
    return refuse(INVALID_ARGUMENT, *wrong);
  complete_rules(now, *list, *message.mutable_rules());
  if (season_exists(now))
    return update_list(now, message, *list);
  event fact;
  auto& generated = *fact.mutable_generated();
  generated.set_league(message.league());
  generated.set_season(message.season());
  generated.set_league_name(message.league_name());
  *generated.mutable_teams() = message.teams();
  for (auto& x : *generated.mutable_teams())
    x.clear_revision();
  *generated.mutable_fixtures() = std::move(*list);
  *generated.mutable_rules() = message.rules();
  // On points per game the league has said that the list is all that is played.
  generated.set_meetings(message.rules().points_per_game() ? 0 : usual_meetings(message.rules()));
  state opened;
  apply(opened, fact);
  decision<event> result;
  for (int i = 0; i < opened.teams_size(); ++i)
    result.send(list_of_team(opened, i));
  result.answer_with(
    changes_of(opened.fixtures_size(),
               phrase("season.list-created",
                      "The fixture list has {count, plural, one {# match} other {# matches}}.",
                      {{"count", opened.fixtures_size()}})));
  return std::move(result.record(std::move(fact)));
}

decided<event> fixture_manager::decide(const state& now, const FixtureListGet& message,
                                       const header&) {
  if (!season_exists(now))
    return refuse(NOT_FOUND, no_such_season(message.league(), message.season()));
  FixtureList reply;
  reply.set_league(now.league());
  reply.set_league_name(now.league_name());
  reply.set_season(now.season());
  *reply.mutable_teams() = now.teams();
  for (auto& x : now.fixtures())
    if (x.state() != REMOVED) {
      auto& told = *reply.add_fixtures() = as_told(x);
      // Nobody plays a team that was expelled.
      if (is_struck(now.rules(), x) && !x.has_score())
        told.set_state(VOID);
    }
  if (message.nearest() > 0)
    keep_nearest_matches(*reply.mutable_fixtures(), message.nearest());
  *reply.mutable_rules() = now.rules();
  reply.mutable_rules()->set_time_zone(std::string{season_time_zone(now)});
  *reply.mutable_requests() = now.requests();
  reply.set_complete(now.completed());
  if (now.rules().cup())
    reply.set_next_season(now.division().shared_play_off().next_season());
  else if (now.completed())
    reply.set_next_season(now.next_season());
  if (now.has_cup())
    *reply.mutable_cup() = now.cup();
  if (auto marks = promotion_marks(now))
    *reply.mutable_promotion() = std::move(*marks);
  return decision<event>{}.answer_with(reply);
}

decided<event> fixture_manager::decide(const state&, const InfoFixtureCompleted& message,
                                       const header&) {
  LeagueTableUpdateResults update;
  update.set_league(message.league());
  update.set_season(message.season());
  *update.mutable_fixture() = message.fixture();
  return decision<event>{}.send(std::move(update));
}

decided<event> fixture_manager::decide(const state& now, const LeagueTableUpdateResults& message,
                                       const header&) {
  auto number = message.fixture().number();
  // The season was removed since.
  if (now.removals() > 0 && !season_exists(now))
    return decision<event>{};
  if (number < 1 || number > static_cast<uint32_t>(now.fixtures_size()))
    return refuse(NOT_FOUND, no_such_match(message.season(), number));
  const auto& fixture = now.fixtures(static_cast<int>(number) - 1);
  LeagueTableUpdateStats update;
  update.set_league(message.league());
  update.set_season(message.season());
  *update.mutable_fixture() = message.fixture();
  decision<event> result;
  result.send(std::move(update));
  // The result may have been taken back since.
  if (!fixture.has_score() || now.counted(static_cast<int>(number) - 1))
    return result;
  event fact;
  fact.set_counted(number);
  result.record(std::move(fact));
  // It counts when the team is back.
  if (is_struck(now.rules(), fixture))
    return result;
  if (!now.completed() && !now.rules().cup() && is_last_result(now, fixture))
    return conclude(now, std::move(result));
  return result;
}

decided<event> fixture_manager::decide(const state& now, const SponsorDistribute& message,
                                       const header&) {
  decision<event> result;
  // What was said of an earlier end comes late, or the season was removed since.
  if (!season_exists(now) || message.correction() < now.corrections()
      || (now.closed() && message.correction() <= now.closed_as_of()))
    return result;
  if (!now.closed()) {
    event fact;
    fact.set_closed(true);
    result.record(std::move(fact));
  }
  if (!relegates_by_itself(now))
    return result;
  const auto down = going_down(now, message);
  for (auto& team : now.went_down())
    if (std::ranges::find(down, team) == down.end()) {
      auto back = move_of<TeamPromote>(message, team);
      back.set_to_league(message.league());
      back.set_may_be_unknown(true);
      result.send(std::move(back));
    }
  for (auto& team : down)
    if (std::ranges::find(now.went_down(), team) == now.went_down().end())
      result.send(move_of<TeamRelegate>(message, team));
  if (down.empty() && now.went_down().empty())
    return result;
  event fact;
  *fact.mutable_relegated()->mutable_teams() = {down.begin(), down.end()};
  fact.mutable_relegated()->set_as_of(message.correction());
  return std::move(result.record(std::move(fact)));
}

decided<event> fixture_manager::decide(const state& now, const InfoTeamUpdated& message,
                                       const header&) {
  auto index = index_of_team(now.teams(), message.team());
  decision<event> result;
  if (!index || now.teams(*index).revision() > message.revision())
    return result;
  auto same_name = now.teams(*index).name() == message.name();
  if (same_name && now.teams(*index).revision() == message.revision())
    return result;
  event fact;
  fact.mutable_renamed()->set_team(message.team());
  fact.mutable_renamed()->set_name(message.name());
  fact.mutable_renamed()->set_revision(message.revision());
  if (!same_name)
    result.send(name_for_table(now, fact.renamed()));
  result.record(std::move(fact));
  return result;
}

void fixture_manager::apply(state& now, const event& fact) {
  apply_fact(now, fact);
}

} // namespace touchline::actors
