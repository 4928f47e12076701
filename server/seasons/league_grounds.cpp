#include "server/seasons/league_grounds.hpp"

#include "actors/calendar.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "messages/teams.hpp"
#include "server/seasons/season_client.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace touchline::nodes {

namespace {

std::string most_used(const std::map<std::string, int>& matches_by_ground) {
  return std::ranges::max_element(matches_by_ground, {}, [](auto& x) { return x.second; })->first;
}

/// Empty where most of them name none.
std::string usual_ground(const FixtureList& list, const std::string& team) {
  std::map<std::string, int> matches{{"", 0}};
  for (auto& x : list.fixtures())
    if (x.home() == team)
      ++matches[x.ground()];
  return most_used(matches);
}

class ground_reader {
public:
  ground_reader(league_access& access, const std::string& league, const std::string& season)
    : client_{access},
      out_{league, season, {}, {}, {}, {}} {}

  tl::expected<wished_season, refusal> read() {
    read_own();
    const std::string pyramid{pyramid_of(out_.league)};
    read_division(pyramid);
    for (int tier = 1; tier <= max_divisions_with_grounds; ++tier)
      read_division(pyramid + '.' + std::to_string(tier));
    if (failure_)
      return tl::unexpected{*failure_};
    return std::move(out_);
  }

private:
  /// A ground that could not be asked about may be taken: that fails the draft.
  template <class Reply, class Message>
  std::optional<Reply> ask(const std::string& league, Message question) {
    if (failure_)
      return std::nullopt;
    question.set_league(league);
    auto reply = client_.read<Reply>(std::move(question));
    if (reply)
      return std::move(*reply);
    if (reply.error().code != NOT_FOUND)
      failure_ = reply.error();
    return std::nullopt;
  }

  std::optional<FixtureList> list_of(const std::string& league) {
    FixtureListGet question;
    question.set_season(out_.season);
    return ask<FixtureList>(league, std::move(question));
  }

  const std::string& stadium_of(const std::string& team) {
    const auto [known, is_new] = stadiums_.try_emplace(team);
    TeamGet question;
    question.set_team(team);
    if (auto details = is_new ? ask<TeamDetails>(out_.league, question) : std::nullopt)
      known->second = details->stadium();
    return known->second;
  }

  void read_own() {
    out_.now = list_of(out_.league);
    const auto teams = out_.now ? out_.now->teams()
                                : ask<Teams>(out_.league, TeamList{}).value_or(Teams{}).teams();
    std::map<std::string, std::string> names;
    for (auto& x : teams) {
      const auto listed = out_.now ? usual_ground(*out_.now, x.team()) : std::string{};
      out_.teams.push_back(x.name());
      out_.keys[x.name()] = x.team();
      out_.grounds.of_team[x.name()] = listed.empty() ? stadium_of(x.team()) : listed;
      names[x.team()] = x.name();
    }
    if (out_.now)
      for (auto& x : out_.now->fixtures())
        if (const auto day = actors::parse_date(x.date().empty() ? x.postponed_from() : x.date());
            day && !x.ground().empty() && !x.play_off())
          out_.grounds.venues.push_back({names[x.home()], names[x.away()], *day, x.ground()});
  }

  void read_division(const std::string& league) {
    const auto list
      = league == out_.league || check_key("", league) ? std::nullopt : list_of(league);
    if (!list)
      return;
    for (auto& x : list->fixtures())
      if (const auto day = actors::parse_date(x.date()); day && x.state() != VOID)
        out_.grounds.bookings.push_back({x.ground().empty() ? stadium_of(x.home()) : x.ground(),
                                         *day, timetable::read_time(x.time()), list->league_name(),
                                         x.home()});
  }

  season_client client_;
  wished_season out_;
  std::map<std::string, std::string> stadiums_;
  std::optional<refusal> failure_;
};

} // namespace

tl::expected<wished_season, refusal> read_wished_season(league_access& access,
                                                        const std::string& league,
                                                        const std::string& season) {
  return ground_reader{access, league, season}.read();
}

void add_venues(const league::season_file& kept, timetable::known_grounds& to) {
  std::map<std::string, std::map<std::string, int>> matches;
  for (auto& x : kept.matches) {
    ++matches[kept.team_name(x.home)][x.ground];
    if (const auto day = actors::parse_date(x.date.to_string()); day && !x.ground.empty())
      to.venues.push_back({kept.team_name(x.home), kept.team_name(x.away), *day, x.ground});
  }
  for (auto& [team, by_ground] : matches)
    to.of_team[team] = most_used(by_ground);
}

void add_bookings(const league::season_file& other, const std::string& division,
                  timetable::known_grounds& to) {
  for (auto& x : other.matches)
    if (const auto day = actors::parse_date(x.date.to_string()); day && !x.ground.empty())
      to.bookings.push_back(
        {x.ground, *day, timetable::read_time(x.time), division, other.team_name(x.home)});
}

} // namespace touchline::nodes
