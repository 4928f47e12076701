#include "server/demo/demo_league.hpp"

#include "actors/league/calendar.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/clubs.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/grounds.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/privacy/who_plays.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/security/authentication.hpp"
#include "nodes/security/identity_key.hpp"
#include "server/demo/demo_cup.hpp"
#include "server/demo/demo_season.hpp"
#include "server/demo/demo_teams.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/schedules/schedule_draft.hpp"

#include <fmt/format.h>

#include <map>

namespace touchline::demo {

namespace {

const std::string league_key = "millbrook";
constexpr const char* time_zone = "Europe/London";
constexpr uint32_t up_and_down = 2;
constexpr std::chrono::weeks weeks_played{11};
constexpr std::chrono::weeks weeks_to_come{14};

std::string division_key(size_t division) {
  return fmt::format("{}.{}", league_key, division + 1);
}

/// A season runs from July to June.
int start_year_of(std::chrono::sys_days date) {
  const std::chrono::year_month_day day{date};
  return static_cast<int>(day.year()) - (day.month() < std::chrono::July ? 1 : 0);
}

class league_builder {
public:
  league_builder(nodes::league_access& access, std::chrono::sys_days today)
    : access_{access},
      client_{access},
      today_{today},
      sunday_{today - (std::chrono::weekday{today} - std::chrono::Sunday)},
      year_{start_year_of(today)},
      season_{fmt::format("{}-{}", year_, std::to_string(year_ + 1).substr(2))} {
    client_.speak_for({secretary.account, secretary.role, "demo"});
  }

  tl::expected<void, refusal> build() {
    for (const auto step :
         {&league_builder::describe, &league_builder::add_teams, &league_builder::add_clubs,
          &league_builder::add_grounds, &league_builder::add_calendar,
          &league_builder::add_fixtures, &league_builder::choose_options, &league_builder::play,
          &league_builder::add_cup}) {
      (this->*step)();
      if (auto done = client_.finish().and_then([this] { return client_.settle(); }); !done)
        return done;
    }
    return {};
  }

private:
  void describe() {
    PyramidUpdate league;
    league.set_pyramid(league_key);
    league.mutable_settings()->set_name("Millbrook Sunday League");
    league.mutable_settings()->set_time_zone(time_zone);
    for (size_t i = 0; i < division_names.size(); ++i) {
      auto& division = *league.add_divisions();
      division.set_league(division_key(i));
      division.set_name(std::string{division_names.at(i)});
      division.set_tier(static_cast<uint32_t>(i + 1));
      if (i == 0)
        continue;
      division.mutable_promotion()->set_league(division_key(i - 1));
      division.mutable_promotion()->set_up(up_and_down);
      division.mutable_promotion()->set_down(up_and_down);
    }
    client_.send(scope, league);
  }

  void add_teams() {
    for (const auto& x : teams()) {
      TeamCreate created;
      created.set_league(division_key(x.division));
      created.set_team(league::team_key(x.name));
      created.set_name(std::string{x.name});
      for (auto& player : squad_of(created.team()))
        *created.add_squad() = std::move(player);
      client_.send(scope, created);
    }
  }

  void add_clubs() {
    std::map<std::string, ClubCreate> clubs;
    for (const auto& x : teams())
      clubs[std::string{x.club.empty() ? x.name : x.club}].add_teams(league::team_key(x.name));
    for (auto& [name, club] : clubs) {
      club.set_pyramid(league_key);
      club.set_club(league::team_key(name));
      club.set_name(name);
      client_.send(scope, club);
    }
  }

  void add_grounds() {
    std::map<std::string, GroundCreate> grounds;
    for (const auto& x : teams())
      grounds[std::string{x.ground}].add_teams(league::team_key(x.name));
    for (auto& [name, ground] : grounds) {
      ground.set_pyramid(league_key);
      ground.set_ground_id(league::slug(name, "ground"));
      ground.set_name(name);
      if (ground.teams_size() > 2) {
        ground.add_pitches("Pitch 1");
        ground.add_pitches("Pitch 2");
      }
      client_.send(scope, ground);
    }
  }

  Calendar calendar() const {
    Calendar out;
    out.set_start(actors::to_text(sunday_ - weeks_played));
    out.set_end(actors::to_text(sunday_ + weeks_to_come));
    auto& day = *out.add_days();
    day.set_weekday(std::chrono::Sunday.iso_encoding());
    day.add_kick_offs("10:30");
    return out;
  }

  void add_calendar() {
    CalendarSet set;
    set.set_pyramid(league_key);
    set.set_season(season_);
    *set.mutable_calendar() = calendar();
    client_.send(scope, set);
  }

  void add_fixtures() {
    DraftRequest asked;
    asked.set_pyramid(league_key);
    asked.set_season(season_);
    *asked.mutable_calendar() = calendar();
    for (size_t i = 0; i < division_names.size(); ++i)
      asked.add_divisions()->set_league(division_key(i));
    for (const auto& x : teams()) {
      auto& entered = *asked.mutable_divisions(static_cast<int>(x.division))->add_teams();
      entered.set_team(league::team_key(x.name));
      entered.set_name(std::string{x.name});
    }
    auto draft
      = server::read_league_season(access_, league_key, season_)
          .and_then([&](const LeagueSeason& x) { return server::draft_schedule(x, asked); });
    if (!draft) {
      client_.fail(draft.error());
      return;
    }
    for (size_t i = 0; i < division_names.size(); ++i) {
      auto& list = *draft->mutable_lists(static_cast<int>(i));
      auto& rules = *list.mutable_rules();
      rules.set_rule_set("standard");
      rules.set_start_year(year_);
      rules.set_time_zone(time_zone);
      rules.set_promoted(i == 0 ? 0 : up_and_down);
      rules.set_relegated(i + 1 == division_names.size() ? 0 : up_and_down);
      client_.send(scope, list);
    }
  }

  void choose_options() {
    LeagueUpdate shown;
    shown.set_league(top_division);
    shown.mutable_disclosure()->set_audience(EVERYBODY);
    for (size_t i = 0; i <= division_names.size(); ++i) {
      auto& answer = *shown.mutable_disclosure()->add_competitions();
      answer.set_league(i < division_names.size() ? division_key(i) : cup_key());
      answer.set_players(std::string{adult_players});
    }
    client_.send(scope, shown);
    for (size_t i = 0; i < division_names.size(); ++i) {
      DeskUpdate desk;
      desk.set_league(division_key(i));
      desk.set_season(season_);
      desk.mutable_rules()->set_line_ups(true);
      desk.mutable_rules()->set_cards(true);
      desk.mutable_rules()->set_referees(true);
      client_.send(scope, desk);
    }
  }

  void play() {
    for (size_t i = 0; i < division_names.size(); ++i) {
      FixtureListGet asked;
      asked.set_league(division_key(i));
      asked.set_season(season_);
      const auto list = client_.read<FixtureList>(asked);
      if (!list) {
        client_.fail(list.error());
        return;
      }
      play_until(client_, *list, actors::to_text(today_));
    }
  }

  static std::string cup_key() { return league_key + ".101"; }

  void add_cup() {
    CupCreate cup;
    cup.set_league(cup_key());
    cup.set_season(season_);
    cup.mutable_rules()->set_time_zone(time_zone);
    play_cup(client_, std::move(cup), sunday_);
  }

  nodes::league_access& access_;
  server::season_client client_;
  std::chrono::sys_days today_;
  /// The latest Sunday, which may be today.
  std::chrono::sys_days sunday_;
  int year_;
  std::string season_;
};

tl::expected<void, refusal> create_accounts(nodes::league_access& access,
                                            const nodes::identity_key& key) {
  actors::client client{access.system(), access.routes(), actors::system_clock()};
  client.speak_for({secretary.account, secretary.role, "demo"});
  nodes::authentication sign_in{client, key, actors::system_clock()};
  for (const auto& x : accounts) {
    AccountCreate created;
    created.set_account(x.account);
    created.set_name(x.name);
    created.set_role(x.role);
    if (x.role == TEAM_OWNER)
      created.add_teams(own_team);
    const auto reply = client.ask(fmt::format("{}/{}", scope, x.account), created);
    AccountDetails details;
    if (!reply.ok() || !details.ParseFromString(reply.body))
      return tl::unexpected{refusal{reply.code, reply.text}};
    const auto code = nodes::invitation_code(key, {details.account(), details.invitation()});
    if (auto activated = sign_in.activate(code, password); !activated)
      return tl::unexpected{activated.error()};
  }
  return {};
}

} // namespace

tl::expected<void, refusal> create_league(nodes::league_access& access,
                                          const nodes::identity_key& key,
                                          std::chrono::sys_days today) {
  return league_builder{access, today}.build().and_then(
    [&] { return create_accounts(access, key); });
}

} // namespace touchline::demo
