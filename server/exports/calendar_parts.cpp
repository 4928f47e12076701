#include "server/exports/calendar_parts.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/grounds.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/record.pb.h"
#include "server/shared/reads/optional_reads.hpp"
#include "server/shared/structure/league_structure.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <map>

namespace touchline::server {

namespace {

/// The league that a competition was created in. Empty if it cannot be read.
League described_league(actors::client& client, const std::string& competition) {
  PyramidDescribe describe;
  describe.set_pyramid(std::string{pyramid_of(competition)});
  const auto described = client.ask("calendar/league", describe);
  League league;
  return described.ok() && league.ParseFromString(described.body) ? league : League{};
}

/// Replaces the stadiums of teams by their home grounds, where the league has stored them, and adds
/// the grounds' addresses.
void add_stored_grounds(actors::client& client, const League& league, calendar_part& part) {
  const auto& division = part.list.league();
  GroundList list;
  list.set_pyramid(league.joined_to().empty() ? std::string{pyramid_of(division)}
                                              : league.joined_to());
  const auto listed = client.ask("ground/list", list);
  Grounds grounds;
  if (!listed.ok() || !grounds.ParseFromString(listed.body))
    return;
  for (const auto& ground : grounds.grounds())
    if (!ground.address().empty())
      part.addresses[ground.name()] = ground.address();
  // A match keeps the name that its ground had when it was arranged.
  for (const auto& match : part.list.fixtures())
    for (const auto& ground : grounds.grounds())
      if (match.ground_id() == ground.ground_id() && !ground.address().empty())
        part.addresses.emplace(match.ground(), ground.address());
  for (auto& [team, name] : part.grounds)
    for (const auto& ground : grounds.grounds())
      if (std::ranges::count(ground.teams(), team_id(list.pyramid(), division, team)) > 0)
        name = ground.name();
}

/// Waits for the teams. One that does not answer has no ground for now.
void add_calendar_grounds(league_services& services, const League& league, calendar_part& part,
                          const std::string& team) {
  const auto& list = part.list;
  auto& out = part.grounds;
  for (auto& x : list.fixtures())
    if (x.ground().empty() && (team.empty() || x.home() == team || x.away() == team))
      out[x.home()];
  auto client = services.base.client_for({});
  for (auto& [host, ground] : out) {
    TeamGet get;
    get.set_league(list.league());
    get.set_team(host);
    client->post("ground/" + host, get, [&stadium = ground](const answer& x) {
      if (TeamDetails details; x.ok() && details.ParseFromString(x.body))
        stadium = details.stadium();
    });
  }
  client->finish();
  add_stored_grounds(*client, league, part);
  // A whole competition's calendar can be imported again, and its locations become grounds' names.
  if (team.empty())
    part.addresses.clear();
  const auto rules = services.published.wait_for_league(std::string{pyramid_of(list.league())});
  for (auto* texts : {&out, &part.addresses})
    for (auto& [key, text] : *texts)
      text = rules.knows_struck ? without_struck(text, rules.people) : std::string{};
  std::erase_if(part.addresses, [](const auto& x) { return x.second.empty(); });
}

/// A team that has moved to another division is still listed in its old one.
bool is_entered(const FixtureList& list, const std::string& team) {
  return std::ranges::count(list.teams(), team, &TeamRef::team) > 0
         && std::ranges::count(list.rules().moved(), team) == 0;
}

/// The team's cups, and its division if `own` is a cup. A calendar that lacked one of them would
/// delete its matches from subscribers' calendars, so any failure fails the whole read.
tl::expected<std::vector<calendar_part>, http_problem> other_competitions(front::gateway& runtime,
                                                                          const FixtureList& own,
                                                                          const std::string& team) {
  const auto stored
    = read_stored_league(*runtime.views.reader(), std::string{pyramid_of(own.league())});
  if (!stored)
    return tl::unexpected{problem_of(stored.error())};
  optional_reads reads{runtime.access};
  std::vector<calendar_part> out;
  for (const auto& [key, x] : stored->competitions) {
    if (key == own.league() || !std::ranges::binary_search(x.seasons, own.season())
        || (!own.rules().cup() && actors::lists_key(stored->described, key)))
      continue;
    auto list = reads.of_season<FixtureList, FixtureListGet>(key, own.season());
    if (!is_entered(list, team) || (!own.rules().cup() && !list.rules().cup()))
      continue;
    const auto address
      = std::string{"fixture-manager/"}.append(key).append("/").append(own.season());
    if (const auto written = runtime.access.wait_for(address); !written)
      return tl::unexpected{problem_of(written.error())};
    const auto stamp_ms = last_change_ms(runtime.access.store(), address);
    if (!stamp_ms)
      return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
    out.push_back({std::move(list), *stamp_ms});
  }
  if (const auto& failure = reads.failure())
    return tl::unexpected{problem_of(*failure)};
  return out;
}

} // namespace

std::optional<int64_t> last_change_ms(const storage::store& from, const std::string& address) {
  const auto bytes = from.last_position(address).and_then(
    [&](uint64_t position) { return from.read_record(address, position); });
  Record record;
  if (!bytes || !*bytes || !record.ParseFromString(**bytes))
    return std::nullopt;
  return record.handled_ms();
}

tl::expected<std::vector<calendar_part>, http_problem> read_calendar_parts(
  league_services& services, const Grant& reader, const std::string& team, const FixtureList& list,
  int64_t stamp_ms) {
  std::vector<calendar_part> out{{list, stamp_ms}};
  if (std::ranges::count(list.teams(), team, &TeamRef::team) > 0) {
    auto others = other_competitions(services.base, list, team);
    if (!others)
      return others;
    const auto pyramid = pyramid_of(list.league());
    for (auto& x : *others) {
      const auto address
        = std::string{"fixture-manager/"}.append(x.list.league()).append("/").append(list.season());
      if (!sees_all(reader, pyramid)) {
        const auto rules = services.published.wait_for(address);
        if (rules.is_withheld_from(reader, pyramid))
          continue;
        filter_message(reader, pyramid, rules, x.list);
      }
      out.push_back(std::move(x));
    }
  }
  const auto league = described_league(*services.base.client_for({}), list.league());
  const auto& own_zone = list.rules().time_zone();
  for (auto& x : out) {
    add_calendar_grounds(services, league, x, team);
    // A cup does not follow its league's settings, and may have been created without a time zone.
    if (x.list.rules().time_zone().empty())
      x.list.mutable_rules()->set_time_zone(own_zone.empty() ? league.settings().time_zone()
                                                             : own_zone);
  }
  return out;
}

} // namespace touchline::server
