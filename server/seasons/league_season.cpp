#include "server/seasons/league_season.hpp"

#include "actors/league/league_values.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/clubs.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/season_presence.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/grounds.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/referees.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "server/seasons/clashes.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "server/shared/reads/undescribed_divisions.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

tl::expected<League, refusal> read_description(optional_reads& reads, const std::string& pyramid) {
  if (auto wrong = check_key(field_names::league_key, pyramid))
    return tl::unexpected{refusal{INVALID_ARGUMENT, *wrong}};
  auto key = pyramid;
  auto out = reads.of_league<League, PyramidDescribe>(key);
  if (!out.joined_to().empty()) {
    key = out.joined_to();
    out = reads.of_league<League, PyramidDescribe>(key);
  }
  out.set_pyramid(key);
  return out;
}

tl::expected<League, refusal> with_undescribed(entity_access& access, optional_reads& reads,
                                               League out, const std::vector<std::string>* only) {
  const auto added = add_undescribed_divisions(access, reads, out, only);
  if (const auto& failure = reads.failure())
    return tl::unexpected{*failure};
  if (!added)
    return tl::unexpected{added.error()};
  return out;
}

LeagueSeason::Entry read_entry(optional_reads& reads, const Division& division,
                               const std::string& season) {
  LeagueSeason::Entry out;
  *out.mutable_division() = division;
  auto& list = *out.mutable_list();
  // Seasons from before a division was joined are stored under its old key.
  std::vector<std::string> keys{division.league()};
  keys.insert(keys.end(), division.former_keys().begin(), division.former_keys().end());
  for (const auto& key : keys) {
    list = reads.of_season<FixtureList, FixtureListGet>(key, season);
    if (!holds_season(list))
      continue;
    out.mutable_division()->set_league(key);
    out.mutable_division()->set_cup(list.rules().cup());
    const auto desk = reads.of_season<Desk, DeskGet>(key, season);
    *out.mutable_referees() = desk.appointments();
    *out.mutable_closed() = desk.closed();
    *out.mutable_declined() = desk.declined();
    return out;
  }
  if (division.cup())
    return out;
  TeamList question;
  question.set_league(division.league());
  *list.mutable_teams() = reads.read<Teams>(question).teams();
  list.set_league(division.league());
  list.set_league_name(division.name());
  return out;
}

/// The ground that most of a team's home matches name; empty if most name none.
std::string usual_ground_name(const FixtureList& list, const std::string& team) {
  std::map<std::string, int> matches{{"", 0}};
  for (const auto& x : list.fixtures())
    if (x.home() == team)
      ++matches[x.ground()];
  return std::ranges::max_element(matches, {}, [](const auto& x) { return x.second; })->first;
}

/// The grounds of a season. Those that teams and matches only name are added to its list.
class ground_index {
public:
  explicit ground_index(LeagueSeason& season) : season_{season} {
    for (auto& ground : *season.mutable_grounds()) {
      by_name_[actors::comparable_name(ground.name())] = &ground;
      by_id_[ground.ground_id()] = &ground;
      for (const auto& team : ground.teams())
        by_team_[team] = &ground;
    }
  }

  void add_grounds_of(const FixtureList& list) {
    for (const auto& match : list.fixtures())
      if (!match.ground().empty() && !by_id_.contains(match.ground_id()))
        named(match.ground());
  }

  const Ground* of_team(const std::string& id) const {
    const auto at = by_team_.find(id);
    return at == by_team_.end() ? nullptr : at->second;
  }

  Ground& named(const std::string& name) {
    auto& known = by_name_[actors::comparable_name(name)];
    if (known)
      return *known;
    // A ground that was renamed keeps the key of its first name.
    auto& with_key = by_id_[league::team_key(name)];
    if (!with_key) {
      with_key = season_.add_grounds();
      with_key->set_ground_id(league::team_key(name));
      with_key->set_name(name);
    }
    known = with_key;
    return *known;
  }

private:
  LeagueSeason& season_;
  std::map<std::string, Ground*> by_name_;
  std::map<std::string, Ground*> by_id_;
  std::map<std::string, const Ground*> by_team_;
};

/// The ground that lists a team, else the one that most of its matches name, else its stadium.
const Ground* read_home_ground(optional_reads& reads, ground_index& grounds,
                               const std::string& pyramid, const FixtureList& list,
                               const std::string& team) {
  const auto id = team_id(pyramid, list.league(), team);
  if (const auto* listed = grounds.of_team(id))
    return listed;
  // The grounds that a cup's matches name are often neutral.
  auto name = list.rules().cup() ? std::string{} : usual_ground_name(list, team);
  if (name.empty()) {
    TeamGet question;
    question.set_league(list.league());
    question.set_team(team);
    name = reads.read<TeamDetails>(question).stadium();
  }
  if (name.empty())
    return nullptr;
  auto& ground = grounds.named(name);
  if (ground.revision() == 0)
    ground.add_teams(id);
  return &ground;
}

void add_entry(optional_reads& reads, ground_index& grounds, LeagueSeason::Entry entry,
               LeagueSeason& season) {
  if (entry.division().cup())
    share_home_grounds(season, entry);
  for (const auto& team : entry.list().teams())
    if (!entry.home_grounds().contains(team.team()))
      if (const auto* home
          = read_home_ground(reads, grounds, season.league().pyramid(), entry.list(), team.team()))
        (*entry.mutable_home_grounds())[team.team()] = home->ground_id();
  grounds.add_grounds_of(entry.list());
  *season.add_divisions() = std::move(entry);
}

/// The divisions, then the cups that have this season, under the names that they have in it. The
/// league keeps only those cups.
std::vector<LeagueSeason::Entry> read_entries(optional_reads& reads,
                                              const std::optional<league_part>& part,
                                              LeagueSeason& season) {
  const auto is_wanted = [&part](const Division& x) {
    return !part || std::ranges::any_of(part->keys, [&x](const std::string& key) {
      return actors::has_key(x, key);
    });
  };
  std::vector<LeagueSeason::Entry> entries;
  for (const auto& division : season.league().divisions())
    if (is_wanted(division))
      entries.push_back(read_entry(reads, division, season.season()));
  google::protobuf::RepeatedPtrField<Division> cups;
  cups.Swap(season.mutable_league()->mutable_cups());
  for (const auto& cup : cups) {
    auto entry = is_wanted(cup) ? read_entry(reads, cup, season.season()) : LeagueSeason::Entry{};
    if (!holds_season(entry.list()))
      continue;
    entry.mutable_division()->set_name(entry.list().league_name());
    if (entry.division().cup())
      *season.mutable_league()->add_cups() = entry.division();
    entries.push_back(std::move(entry));
  }
  return entries;
}

/// Only those that the entries' teams and matches use.
void add_used_clubs_and_grounds(optional_reads& reads,
                                const std::vector<LeagueSeason::Entry>& entries,
                                const season_focus& focus, LeagueSeason& season) {
  const auto& pyramid = season.league().pyramid();
  std::vector<const FixtureList*> lists;
  ClubList question;
  for (const auto& x : entries) {
    lists.push_back(&x.list());
    for (const auto& team : x.list().teams())
      question.add_teams(team_id(pyramid, x.list().league(), team.team()));
  }
  *season.mutable_grounds() = read_used_grounds(reads, pyramid, lists, focus).grounds();
  if (!question.teams().empty())
    *season.mutable_clubs() = reads.of_league<Clubs>(pyramid, std::move(question)).clubs();
}

/// A referee's dates are stored in the league of their account, which may have joined this one.
void add_availability(optional_reads& reads, LeagueSeason& season) {
  std::set<std::string> tenants{season.league().pyramid()};
  for (const auto& division : season.league().divisions()) {
    tenants.emplace(pyramid_of(division.league()));
    for (const auto& key : division.former_keys())
      tenants.emplace(pyramid_of(key));
  }
  for (const auto& tenant : tenants)
    season.mutable_availability()->MergeFrom(
      reads.of_league<Availabilities, AvailabilityList>(tenant).referees());
}

} // namespace

LeagueSeason::Entry& division_in(LeagueSeason& season, const std::string& division) {
  for (auto& x : *season.mutable_divisions())
    if (x.division().league() == division)
      return x;
  auto& added = *season.add_divisions();
  added.mutable_division()->set_league(division);
  added.mutable_division()->set_name(division);
  return added;
}

uint32_t put_previewed(LeagueSeason& season, const std::string& division, const Fixture& match) {
  auto& all = *division_in(season, division).mutable_list()->mutable_fixtures();
  if (const auto at = std::ranges::find(all, match.number(), &Fixture::number); at != all.end()) {
    *at = match;
    return match.number();
  }
  const auto next = all.empty() ? 1 : all.rbegin()->number() + 1;
  const auto number = match.number() == 0 ? next : match.number();
  // A match that comes back with its team has its old number.
  const auto place = std::ranges::lower_bound(all, number, {}, &Fixture::number) - all.begin();
  (*all.Add() = match).set_number(number);
  std::rotate(all.pointer_begin() + place, all.pointer_end() - 1, all.pointer_end());
  return number;
}

void share_home_grounds(const LeagueSeason& season, LeagueSeason::Entry& cup) {
  for (const auto& other : season.divisions()) {
    if (&other == &cup
        || pyramid_of(other.division().league()) != pyramid_of(cup.division().league()))
      continue;
    for (const auto& team : cup.list().teams())
      if (const auto home = other.home_grounds().find(team.team());
          home != other.home_grounds().end())
        cup.mutable_home_grounds()->insert(*home);
  }
}

void add_named_grounds(LeagueSeason& season, const FixtureList& list) {
  ground_index grounds{season};
  grounds.add_grounds_of(list);
}

tl::expected<League, refusal> read_league(entity_access& access, const std::string& pyramid) {
  optional_reads reads{access};
  return read_description(reads, pyramid).and_then([&](League described) {
    return with_undescribed(access, reads, std::move(described), nullptr);
  });
}

tl::expected<LeagueSeason, refusal> read_league_season(entity_access& access,
                                                       const std::string& pyramid,
                                                       const std::string& season,
                                                       const season_focus& focus) {
  if (auto wrong = check_key(field_names::season_key, season))
    return tl::unexpected{refusal{INVALID_ARGUMENT, *wrong}};
  optional_reads reads{access};
  auto described = read_description(reads, pyramid);
  if (!described)
    return tl::unexpected{described.error()};
  const auto key = described->pyramid();
  const auto part = choose_part(reads, *described, season, focus);
  auto searched = part ? part->keys : std::vector<std::string>{};
  // An undescribed league is named after its highest division.
  if (const auto top = key + ".1";
      described->settings().name().empty() && std::ranges::count(searched, top) == 0)
    searched.push_back(top);
  described = with_undescribed(access, reads, std::move(*described),
                               part && !focus.lists_all ? &searched : nullptr);
  if (!described)
    return tl::unexpected{described.error()};
  LeagueSeason out;
  *out.mutable_league() = std::move(*described);
  out.set_season(season);
  auto entries = read_entries(reads, part, out);
  if (part) {
    out.set_omitted_competitions(
      static_cast<uint32_t>(std::max(part->total, entries.size()) - entries.size()));
    out.set_incomplete_clashes(part->is_cut);
    add_used_clubs_and_grounds(reads, entries, focus, out);
  } else {
    *out.mutable_clubs() = reads.of_league<Clubs, ClubList>(key).clubs();
    *out.mutable_grounds() = reads.of_league<Grounds, GroundList>(key).grounds();
  }
  CalendarGet calendar;
  calendar.set_season(season);
  *out.mutable_calendar() = reads.of_league<Calendar>(key, calendar);
  ground_index grounds{out};
  for (auto& entry : entries)
    add_entry(reads, grounds, std::move(entry), out);
  add_availability(reads, out);
  if (const auto& failure = reads.failure())
    return tl::unexpected{*failure};
  for (auto& clash : find_clashes(out))
    *out.add_clashes() = std::move(clash);
  return out;
}

} // namespace touchline::server
