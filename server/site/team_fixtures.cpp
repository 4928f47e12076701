#include "server/site/team_fixtures.hpp"

#include "actors/league/match_copies.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/competitions/cup_links.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "server/exports/calendar_parts.hpp"
#include "server/shared/gateway/link_keys.hpp"
#include "server/shared/gateway/moved_teams.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace touchline::server {

namespace {

/// The account has the team's key, or "OLD/KEY" for a team of a joined league.
team_place team_of_link(const AccountDetails& link) {
  const auto& id = link.teams(0);
  const auto slash = id.find('/');
  if (slash == std::string::npos)
    return {std::string{tenant_of_account(link.account())}, id};
  return {id.substr(0, slash), id.substr(slash + 1)};
}

Grant grant_of_maker(const AccountDetails& maker) {
  Grant out;
  out.set_account(maker.account());
  out.set_role(maker.role());
  *out.mutable_teams() = maker.teams();
  return out;
}

/// The fields of a competition that a link may show.
FixtureList shared_list_of(const FixtureList& list, const std::string& team,
                           const PeopleRules& people) {
  FixtureList out;
  out.set_league(list.league());
  out.set_league_name(list.league_name());
  out.set_season(list.season());
  out.mutable_rules()->set_time_zone(list.rules().time_zone());
  out.mutable_rules()->set_cup(list.rules().cup());
  if (const auto& format = list.cup().format(); format.has_tournament())
    out.mutable_cup()->mutable_format()->mutable_tournament()->set_match_minutes(
      format.tournament().match_minutes());
  for (const auto& entered : list.teams()) {
    auto& copy = *out.add_teams();
    copy.set_team(entered.team());
    copy.set_name(entered.name());
  }
  for (const auto& match : list.fixtures()) {
    if (match.home() != team && match.away() != team)
      continue;
    auto& copy = *out.add_fixtures() = actors::match_for_link(list.rules(), match);
    copy.set_ground(without_struck(match.ground(), people));
  }
  return out;
}

/// Empty if the team has no season. A guest has only those of its cups.
FixtureList current_list_of(optional_reads& reads, const TeamDetails& team) {
  if (!team.season().empty())
    return reads.of_season<FixtureList, FixtureListGet>(team.league(), team.season());
  EnteredCupList question;
  question.set_league(team.league());
  const auto all = reads.read<EnteredCups>(question);
  for (auto cup = all.cups().rbegin(); cup != all.cups().rend(); ++cup)
    if (std::ranges::count(cup->teams(), team.team()) > 0)
      return reads.of_season<FixtureList, FixtureListGet>(cup->league(), cup->season());
  return {};
}

std::string league_name_of(optional_reads& reads, const std::string& pyramid) {
  auto league = reads.of_league<League, PyramidDescribe>(pyramid);
  if (!league.joined_to().empty())
    league = reads.of_league<League, PyramidDescribe>(league.joined_to());
  return league.settings().name();
}

tl::expected<std::vector<calendar_part>, http_problem> read_unfiltered_parts(
  league_services& services, const std::string& team, const FixtureList& list) {
  if (list.teams().empty())
    return {};
  const auto address = "fixture-manager/" + list.league() + '/' + list.season();
  if (const auto written = services.base.access.wait_for(address); !written)
    return tl::unexpected{problem_of(written.error())};
  const auto stamp_ms = last_change_ms(services.base.access.store(), address);
  if (!stamp_ms)
    return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
  Grant server;
  server.set_role(OPERATOR);
  return read_calendar_parts(services, server, team, list, *stamp_ms);
}

http_problem shared_team_left() {
  return problem_of(NOT_FOUND,
                    phrase("route.link-team-left",
                           "This team no longer plays in the league. Ask the club for its "
                           "fixtures."));
}

void add_shared_match(const calendar_part& part, const Fixture& match, const std::string& team,
                      TeamFixtures& out) {
  const auto& list = part.list;
  auto& x = *out.add_matches() = actors::to_link_match(match);
  x.set_competition(list.league_name());
  x.set_cup(list.rules().cup());
  x.set_home_name(team_name_in(list.teams(), match.home()));
  x.set_away_name(team_name_in(list.teams(), match.away()));
  x.set_at_home(match.home() == team);
  x.set_ground(ground_of(match, part));
  if (const auto address = part.addresses.find(x.ground()); address != part.addresses.end())
    x.set_address(address->second);
}

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void check_team_link(league_services& services, const std::string& key,
                     const shared_team_callback& done) {
  const auto with_link = [&services, done](const tl::expected<checked_link, http_problem>& found) {
    if (!found || found->link.teams().empty())
      return done(tl::unexpected{found ? revoked_link() : found.error()});
    const auto with_maker
      = [done, place = team_of_link(found->link)](const tl::expected<Grant, http_problem>& maker) {
          if (maker)
            return done(shared_team{*maker, place});
          // The refusal would name the maker.
          const bool is_final = maker.error().code == FORBIDDEN;
          done(tl::unexpected{is_final ? revoked_link()
                                       : problem_of(UNAVAILABLE, records_unavailable())});
        };
    extend_grant(services.rules, grant_of_maker(found->maker), with_maker);
  };
  check_link(services, key, link_scope::team, with_link);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

tl::expected<shared_fixtures, http_problem> read_shared_fixtures(league_services& services,
                                                                 const Grant& maker,
                                                                 const team_place& place) {
  optional_reads reads{services.base.access};
  auto team = reads.read<TeamDetails>(team_request(place.pyramid, place.team));
  bool may_share = may_share_team(maker, place);
  for (int moves = 0; const auto moved = moved_team(team, moves); ++moves) {
    may_share = may_share
                || may_share_team(maker, {std::string{pyramid_of(moved->league())}, moved->team()});
    team = reads.read<TeamDetails>(*moved);
  }
  const std::string pyramid{pyramid_of(team.league())};
  const bool plays = !team.team().empty() && !team.relegated();
  const auto list = plays ? current_list_of(reads, team) : FixtureList{};
  shared_fixtures out{team.team(), team.name(), plays ? league_name_of(reads, pyramid) : "", {}};
  if (const auto& failure = reads.failure())
    return tl::unexpected{problem_of(*failure)};
  if (!may_share)
    return tl::unexpected{revoked_link()};
  if (!plays)
    return tl::unexpected{shared_team_left()};
  const auto rules = services.published.wait_for("team/" + pyramid + '/' + team.team());
  if (rules.is_assumed)
    return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
  if (rules.is_removed)
    return tl::unexpected{shared_team_left()};
  auto parts = read_unfiltered_parts(services, team.team(), list);
  if (!parts)
    return tl::unexpected{parts.error()};
  out.parts = std::move(*parts);
  for (auto& part : out.parts)
    part.list = shared_list_of(part.list, team.team(), rules.people);
  return out;
}

TeamFixtures list_shared_fixtures(const shared_fixtures& from) {
  TeamFixtures out;
  out.set_name(from.name);
  out.set_league_name(from.league_name);
  if (!from.parts.empty()) {
    out.set_season(from.parts.front().list.season());
    out.set_time_zone(from.parts.front().list.rules().time_zone());
  }
  for (const auto& part : from.parts)
    for (const auto& match : part.list.fixtures())
      if (match.state() != REMOVED)
        add_shared_match(part, match, from.team, out);
  std::ranges::sort(*out.mutable_matches(), {}, [](const TeamFixtures::Match& x) {
    const auto& date = x.date().empty() ? x.postponed_from() : x.date();
    return std::tuple{date.empty(), date, x.time(), x.competition(), x.round(), x.home_name()};
  });
  return out;
}

} // namespace touchline::server
