// What the match desk of a season hears of it, and what it asks for. Seasons without a desk have
// none of this.
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/cups/cup_schedule.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/match_copies.hpp"
#include "actors/league/scorers.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

bool is_same(const google::protobuf::Message& a, const google::protobuf::Message& b) {
  return a.SerializeAsString() == b.SerializeAsString();
}

bool has_same_requests(const state& before, const state& after) {
  if (before.requests_size() != after.requests_size())
    return false;
  for (int i = 0; i < after.requests_size(); ++i)
    if (!is_same(before.requests(i), after.requests(i)))
      return false;
  return true;
}

DeskNews no_season(const std::string& league, const std::string& season) {
  DeskNews result;
  result.set_league(league);
  result.set_season(season);
  result.set_code(NOT_FOUND);
  result.set_text(no_such_season(league, season));
  return result;
}

RoundNames round_names(const state& now) {
  RoundNames rounds;
  if (now.rules().cup()) {
    const auto cup = parts_of_cup(now);
    const auto model = model_of_cup(cup);
    for (size_t i = 0; std::cmp_less(i, now.cup().format().rounds_size()); ++i)
      rounds.add_names(name_of_round(cup, model, i));
    return rounds;
  }
  std::set<std::string_view> seen;
  for (const auto& x : now.fixtures())
    if (!x.round().empty() && seen.insert(x.round()).second)
      rounds.add_names(x.round());
  return rounds;
}

bool may_have_other_rounds(const state& before, const state& after) {
  if (after.rules().cup())
    return before.teams_size() != after.teams_size()
           || !is_same(before.cup().format(), after.cup().format());
  return !std::ranges::equal(before.fixtures(), after.fixtures(), {}, &Fixture::round,
                             &Fixture::round);
}

bool says_anything(const DeskNews& x) {
  return x.code() != OK || !x.fixtures().empty() || !x.requests().empty()
         || !x.next_season().empty() || x.has_shootouts() || x.has_fair_play()
         || !x.tie_rules().empty() || x.has_rounds() || x.has_handover() || x.has_departed();
}

/// All news has the time zone, so that a desk from an earlier release learns it too.
void add_calendar(const state& before, const state& after, DeskNews& news) {
  news.set_time_zone(std::string{season_time_zone(after)});
  if (!season_exists(before) || may_have_other_rounds(before, after))
    *news.mutable_rounds() = round_names(after);
}

DepartedTeams departed_teams_of(const SeasonRules& rules) {
  DepartedTeams departed;
  // A team that leaves a cup goes on playing in its division.
  if (rules.cup())
    return departed;
  for (const auto& x : rules.withdrawn()) {
    auto& left = *departed.add_left();
    left.set_team(x.team());
    left.set_date(x.date());
  }
  for (const auto& team : rules.expelled())
    departed.add_left()->set_team(team);
  *departed.mutable_mergers() = rules.mergers();
  return departed;
}

/// What the desk needs to know so that suspensions follow their players.
void add_team_changes(const state& before, const state& after, DeskNews& news) {
  if (auto departed = departed_teams_of(after.rules());
      !season_exists(before) || !is_same(departed, departed_teams_of(before.rules())))
    *news.mutable_departed() = std::move(departed);
  if (season_exists(before) && before.next_season() == after.next_season())
    return;
  news.mutable_handover()->set_next_season(after.next_season());
  if (news.has_succession())
    *news.mutable_handover()->mutable_succession() = news.succession();
}

DeskNews news_between(const state& before, const state& after, const header& head) {
  if (!season_exists(after))
    return no_season(before.league(), before.season());
  DeskNews result;
  result.set_league(after.league());
  result.set_season(after.season());
  for (int i = 0; i < after.fixtures_size(); ++i)
    if (auto match = match_for_desk(after.rules(), after.fixtures(i), head);
        i >= before.fixtures_size()
        || !is_same(match, match_for_desk(before.rules(), before.fixtures(i), head)))
      *result.add_fixtures() = std::move(match);
  if (has_league_shoot_outs(before.rules()) != has_league_shoot_outs(after.rules()))
    result.set_shootouts(has_league_shoot_outs(after.rules()));
  if (uses_fair_play(before.rules()) != uses_fair_play(after.rules()))
    result.set_fair_play(uses_fair_play(after.rules()));
  const auto& rounds = after.cup().format().rounds();
  if (!std::ranges::equal(before.cup().format().rounds(), rounds, is_same, &CupRound::rules,
                          &CupRound::rules))
    for (const auto& round : rounds)
      *result.add_tie_rules() = round.rules();
  if (!has_same_requests(before, after))
    *result.mutable_requests() = after.requests();
  if (before.next_season() != after.next_season())
    result.set_next_season(after.next_season());
  if (!result.next_season().empty() && after.division().has_succession())
    *result.mutable_succession() = after.division().succession();
  if (head.allows(4))
    add_calendar(before, after, result);
  if (head.allows(5))
    add_team_changes(before, after, result);
  return result;
}

/// The news of an ordinary result, without a look at the season's other matches.
DeskNews news_of_result(const state& before, const event& fact, const header& head) {
  auto match = before.fixtures(static_cast<int>(fact.result().fixture()) - 1);
  apply_result(fact.result().score(), match);
  DeskNews result;
  result.set_league(before.league());
  result.set_season(before.season());
  *result.add_fixtures() = match_for_desk(before.rules(), match, head);
  if (head.allows(4))
    result.set_time_zone(std::string{season_time_zone(before)});
  return result;
}

DeskNews with_ruling(DeskNews news, const decision<event>& made) {
  if (const auto& ruling = ruling_in(made.events); ruling.id() != 0 && !news.fixtures().empty())
    (*news.mutable_ruling() = ruling).clear_matches();
  return news;
}

void announce_play_offs(const state& before, decision<event>& made) {
  for (const auto& fact : made.events)
    for (const auto& match : fact.play_off_round().fixtures())
      made.send(change_of(before, match));
}

/// Tells the treasury of new mergers, and of those that were undone.
void announce_mergers(const state& before, decision<event>& made) {
  const auto* after = &before.rules();
  for (const auto& x : made.events)
    if (x.has_ruled() || x.has_rules_replaced())
      after = x.has_ruled() ? &x.ruled() : &x.rules_replaced();
  const auto announce = [&](const Merger& merger, const SeasonRules& other, const std::string& to) {
    if (std::ranges::count(other.mergers(), merger.duplicate(), &Merger::duplicate) > 0)
      return;
    MoneyMerge message;
    message.set_pyramid(std::string{pyramid_of(before.league())});
    message.set_duplicate(merger.duplicate());
    message.set_team(to);
    made.send(std::move(message));
  };
  for (const auto& merger : after->mergers())
    announce(merger, before.rules(), merger.team());
  for (const auto& merger : before.rules().mergers())
    announce(merger, *after, {});
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const DeskFollow& message,
                                       const header& head) {
  decision<event> result;
  if (!season_exists(now))
    return std::move(result.send(no_season(message.league(), message.season())));
  result.send(news_between({}, now, head));
  if (now.followed())
    return result;
  event fact;
  fact.set_followed(true);
  return std::move(result.record(std::move(fact)));
}

decided<event> fixture_manager::decide(const state& now, const ResultSettle& message,
                                       const header& head) {
  auto fixture = fixture_of_any_state(now, message.number());
  if (!fixture || (*fixture)->revision() != message.revision())
    return decision<event>{};
  ResultCreate result;
  result.set_league(message.league());
  result.set_season(message.season());
  result.set_number(message.number());
  *result.mutable_score() = message.score();
  *result.mutable_goals() = message.goals();
  auto made = decide(now, result, head);
  if (made)
    return made;
  DeskNews refused;
  refused.set_league(message.league());
  refused.set_season(message.season());
  refused.set_number(message.number());
  refused.set_code(static_cast<uint32_t>(made.error().code));
  refused.set_text(made.error().text);
  if (head.allows(3))
    refused.set_phrase(made.error().text.json());
  return decision<event>{}.send(std::move(refused));
}

decided<event> fixture_manager::decide(const state& now, const ScorersSettle& message,
                                       const header& head) {
  const auto found = fixture_of_any_state(now, message.number());
  if (!found || !(*found)->has_score() || !is_same_score((*found)->score(), message.score())
      || check_scorers(**found, message.score(), message.goals()))
    return decision<event>{};
  ScorersUpdate update;
  update.set_league(message.league());
  update.set_season(message.season());
  *update.mutable_fixture() = match_for_desk(now.rules(), **found, head);
  *update.mutable_teams() = message.teams();
  *update.mutable_goals() = message.goals();
  return decision<event>{}.send(std::move(update));
}

void fixture_manager::add_consequences(const state& before, const header& head,
                                       decision<event>& made) {
  number_ruling(before, head, made);
  if (head.allows(2))
    announce_play_offs(before, made);
  if (head.allows(4))
    announce_mergers(before, made);
  if (before.alerts())
    note_for_alerts(before, head, made);
  if (!before.followed() || std::ranges::all_of(made.events, &event::has_counted))
    return;
  if (made.events.size() == 1 && made.events.front().has_result()) {
    made.send(with_ruling(news_of_result(before, made.events.front(), head), made));
    return;
  }
  auto after = before;
  for (auto& fact : made.events)
    apply(after, fact);
  auto news = news_between(before, after, head);
  if (says_anything(news) || (head.allows(4) && news.time_zone() != season_time_zone(before)))
    made.send(with_ruling(std::move(news), made));
}

} // namespace touchline::actors
