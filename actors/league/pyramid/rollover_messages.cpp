#include "actors/league/pyramid/rollover_messages.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/next_teams.hpp"
#include "actors/league/season_phrases.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <chrono>
#include <set>

namespace touchline::actors {

namespace {

/// The same weekday a year later; empty if there is no such date.
std::string year_after(const std::string& date) {
  const auto day = parse_date(date);
  if (!day)
    return {};
  constexpr std::chrono::days year{364};
  constexpr std::chrono::days week{7};
  constexpr std::chrono::days half_a_week{4};
  std::chrono::year_month_day same{day->year() + std::chrono::years{1}, day->month(), day->day()};
  // 29 February.
  if (!same.ok())
    same = same.year() / same.month() / std::chrono::last;
  auto next = std::chrono::sys_days{*day} + year;
  if (std::chrono::sys_days{same} - next >= half_a_week)
    next += week;
  return static_cast<int>(std::chrono::year_month_day{next}.year()) > max_year ? std::string{}
                                                                               : to_text(next);
}

uint32_t tier_in_input(const rollover_input& input, const std::string& key) {
  const auto at = std::ranges::find(input.divisions, key,
                                    [](const rollover_division& x) { return x.division.league(); });
  return at == input.divisions.end() ? 0 : at->division.tier();
}

std::optional<refusal> check_given_lists(const RolloverPlan& plan,
                                         const RolloverConfirm& confirmation) {
  std::set<std::string> seen;
  for (const auto& given : confirmation.fixtures()) {
    const auto entry
      = std::ranges::find(plan.divisions(), given.league(), &RolloverPlan::Entry::league);
    if (entry == plan.divisions().end() || (entry->teams().empty() && !given.fixtures().empty()))
      return refusal{INVALID_ARGUMENT, phrase("rollover.fixtures-for-unknown",
                                              "There are fixtures for \"{division, division}\", "
                                              "which is not one of next season's divisions.",
                                              {{"division", excerpt(given.league())}})};
    if (given.meetings() > league::max_meetings)
      return refusal{INVALID_ARGUMENT,
                     phrase("rollover.too-many-meetings", "Teams can meet at most {limit} times.",
                            {{"limit", league::max_meetings}})};
    if (!seen.insert(given.league()).second)
      return refusal{INVALID_ARGUMENT, phrase("rollover.two-fixture-lists",
                                              "There are two fixture lists for {division}.",
                                              {{"division", entry->name()}})};
  }
  return std::nullopt;
}

FixtureListGenerate list_for(const RolloverPlan::Entry& entry, const SeasonOutcome& model,
                             const RolloverConfirm& confirmation) {
  FixtureListGenerate list;
  list.set_league(entry.league());
  list.set_league_name(entry.name());
  for (const auto& x : entry.teams()) {
    auto& team = *list.add_teams();
    team.set_team(x.team());
    team.set_name(x.name());
  }
  *list.mutable_rules() = entry.rules();
  const auto& drafts = confirmation.fixtures();
  const auto given = std::ranges::find(drafts, entry.league(), &DivisionFixtures::league);
  if (given != drafts.end() && given->meetings() > 0)
    list.mutable_rules()->set_meetings(given->meetings());
  if (given != drafts.end() && !given->fixtures().empty()) {
    *list.mutable_fixtures() = given->fixtures();
    return list;
  }
  list.set_start(confirmation.start().empty() ? year_after(model.start()) : confirmation.start());
  list.set_end(confirmation.end().empty() ? year_after(model.end()) : confirmation.end());
  if (const auto day = parse_date(list.start())) {
    const auto year = static_cast<int>(day->year());
    list.mutable_rules()->set_start_year(year);
    list.set_seed(confirmation.seed() != 0 ? confirmation.seed() : static_cast<uint64_t>(year));
  }
  return list;
}

} // namespace

std::vector<registration_move> registration_moves(const rollover_input& input,
                                                  const RolloverPlan& plan) {
  const auto& pyramid = input.league.pyramid();
  const registered_teams registered{input.facts};
  std::vector<registration_move> moves;
  // A team that was typed into two divisions has one registration.
  std::set<std::string> playing;
  for (const auto& entry : plan.divisions())
    for (const auto& team : entry.teams()) {
      const auto is_new = team.from_league().empty();
      if ((!is_new && pyramid_of(team.from_league()) != pyramid)
          || !playing.insert(team.team()).second)
        continue;
      // An undescribed division has relegated its last teams out of the league already, and a
      // removed season leaves teams where its rollover put them.
      const auto* known = registered.find(pyramid, team.team());
      const auto& from = known ? known->league() : team.from_league();
      if (!from.empty() && (from != entry.league() || (known && known->former())))
        moves.push_back({team.team(), from, entry.league(), team.position(),
                         tier_in_input(input, entry.from_league()) > tier_in_input(input, from)});
    }
  for (const auto& team : plan.leaving()) {
    if (pyramid_of(team.from_league()) == pyramid && playing.contains(team.from_team()))
      continue;
    const auto* known = registered.find(team.from_league(), team.from_team());
    moves.push_back(
      {team.from_team(), known ? known->league() : team.from_league(), {}, team.position(), true});
  }
  return moves;
}

tl::expected<std::vector<FixtureListGenerate>, refusal> fixture_lists(
  const rollover_input& input, const RolloverPlan& plan, const RolloverConfirm& confirmation,
  const header& head) {
  if (auto wrong = check_given_lists(plan, confirmation))
    return tl::unexpected{*wrong};
  std::vector<FixtureListGenerate> lists;
  for (size_t i = 0; i < input.divisions.size(); ++i) {
    const auto& entry = plan.divisions(static_cast<int>(i));
    if (entry.teams().empty())
      continue;
    auto list = list_for(entry, model_for(input, i).outcome.summary(), confirmation);
    list.set_season(plan.next_season());
    if (const auto possible = fixture_manager::decide({}, list, head); !possible)
      return refuse(possible.error().code,
                    league_phrases::in_division(entry.name(), possible.error().text));
    lists.push_back(std::move(list));
  }
  return lists;
}

Changes rollover_summary(const RolloverPlan& plan) {
  std::vector<phrase> divisions;
  for (const auto& x : plan.divisions())
    if (!x.teams().empty())
      divisions.push_back(phrase("rollover.division-size", "{division} with {teams} teams",
                                 {{"division", x.name()}, {"teams", x.teams_size()}}));
  const auto playing = divisions.size();
  constexpr size_t max_named_divisions = 32;
  auto text = phrase(
    "rollover.started", "The {season} season has started: {divisions}.",
    {{"season", plan.next_season()},
     {"divisions", league_phrases::short_list(std::move(divisions), max_named_divisions)}});
  std::vector<std::string> gone;
  for (const auto& x : plan.leaving())
    gone.push_back(x.name());
  if (!gone.empty())
    text = followed_by(text, phrase("rollover.teams-left", "{teams, list} have left the league.",
                                    {{"teams", league_phrases::short_list(gone)}}));
  Changes reply;
  reply.set_changed(static_cast<uint32_t>(playing));
  reply.set_text(text);
  reply.set_phrase(text.json());
  return reply;
}

} // namespace touchline::actors
