#include "server/shared/email/league_news.hpp"

#include "actors/league/league_accounts/account_mail.hpp"
#include "messages/league/competitions/cup_links.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/site/notices.hpp"
#include "messages/runtime/feed_key.hpp"

#include <algorithm>

namespace touchline::mail {

namespace {

template <class Message>
Message about_season(const league_news::season_key& season) {
  Message out;
  out.set_league(season.first);
  out.set_season(season.second);
  return out;
}

template <class Reply>
const Reply& or_empty(const Reply* found) {
  return found ? *found : Reply::default_instance();
}

} // namespace

template <class Reply, class Message>
const Reply* league_news::ask(const Message& message) {
  std::pair question{number_of<Message>, message.SerializeAsString()};
  if (const auto known = answers_.find(question); known != answers_.end())
    return static_cast<const Reply*>(known->second.get());
  // Each further question would wait for its own timeout.
  if (!failure_.empty())
    return nullptr;
  auto reply = client_.ask(message, "mail/read");
  // A node of the previous version knows neither leagues nor grounds.
  if (!reply && reply.error().code != NOT_FOUND && reply.error().code != UNSUPPORTED) {
    failure_ = "The league's data could not be read: " + reply.error().text;
    return nullptr;
  }
  auto out = reply ? std::make_unique<Reply>(std::move(*reply)) : nullptr;
  const auto* found = out.get();
  answers_.emplace(std::move(question), std::move(out));
  return found;
}

void league_news::forget() {
  answers_.clear();
  brackets_.clear();
}

const AccountDetails* league_news::account(const std::string& name) {
  AccountGet get;
  get.set_account(name);
  answers_.erase({number_of<AccountGet>, get.SerializeAsString()});
  return ask<AccountDetails>(get);
}

const Treasury& league_news::treasury(const std::string& pyramid) {
  TreasuryGet get;
  get.set_pyramid(pyramid);
  return or_empty(ask<Treasury>(get));
}

const LeagueTeamList& league_news::directory(const std::string& pyramid) {
  TeamDirectoryGet teams;
  teams.set_pyramid(pyramid);
  ClubDirectoryGet clubs;
  clubs.set_pyramid(pyramid);
  *clubs.mutable_directory() = or_empty(ask<LeagueTeamList>(teams));
  return or_empty(ask<LeagueTeamList>(clubs));
}

const Retention& league_news::retention(const std::string& pyramid) {
  RetentionGet get;
  get.set_pyramid(pyramid);
  return or_empty(ask<Retention>(get));
}

const Subscription* league_news::subscription(const std::string& pyramid, const std::string& name) {
  SubscriptionGet get;
  get.set_feed(feed_key(pyramid));
  get.set_name(name);
  return ask<Subscription>(get);
}

const FixtureList* league_news::fixtures(const season_key& season) {
  return ask<FixtureList>(about_season<FixtureListGet>(season));
}

const LeagueTable* league_news::table(const season_key& season) {
  return ask<LeagueTable>(about_season<LeagueTableGet>(season));
}

const Desk& league_news::desk(const season_key& season, const std::string& team) {
  auto get = about_season<DeskGet>(season);
  get.set_team(team);
  return or_empty(ask<Desk>(get));
}

const RefereeMatches& league_news::refereed(const season_key& season, const std::string& account) {
  auto get = about_season<RefereeGet>(season);
  get.set_account(account);
  return or_empty(ask<RefereeMatches>(get));
}

const TeamDetails* league_news::team(const std::string& division, const std::string& key) {
  TeamGet get;
  get.set_league(division);
  get.set_team(key);
  return ask<TeamDetails>(get);
}

const Transfers* league_news::transfers(const std::string& division) {
  TransferList list;
  list.set_league(division);
  return ask<Transfers>(list);
}

bool league_news::has_notice(const std::string& pyramid, uint32_t number) {
  NoticeListAll list;
  list.set_pyramid(pyramid);
  list.set_before(number + 1);
  return std::ranges::count(or_empty(ask<Notices>(list)).notices(), number, &Notice::notice) > 0;
}

const League& league_news::league(const std::string& pyramid) {
  if (pyramid == actors::mail_of_no_pyramid)
    return League::default_instance();
  PyramidDescribe describe;
  describe.set_pyramid(pyramid);
  const auto& own = or_empty(ask<League>(describe));
  if (own.joined_to().empty())
    return own;
  describe.set_pyramid(own.joined_to());
  return or_empty(ask<League>(describe));
}

const FixtureList* league_news::first_competition(const std::string& pyramid) {
  const auto seasons = seasons_of(pyramid);
  return seasons.empty() ? nullptr : fixtures(seasons.front());
}

std::string league_news::name_of(const std::string& pyramid) {
  const auto& name = league(pyramid).settings().name();
  return name.empty() ? or_empty(first_competition(pyramid)).league_name() : name;
}

std::string league_news::time_zone_of(const std::string& pyramid) {
  const auto& zone = league(pyramid).settings().time_zone();
  return zone.empty() ? or_empty(first_competition(pyramid)).rules().time_zone() : zone;
}

std::string league_news::venue(const std::string& division, const Fixture& match) {
  if (!match.ground().empty())
    return venue_text(match);
  GroundList list;
  list.set_pyramid(league(std::string{pyramid_of(division)}).pyramid());
  if (list.pyramid().empty())
    return venue_text(match);
  const auto home = team_id(list.pyramid(), division, match.home());
  for (const auto& ground : or_empty(ask<Grounds>(list)).grounds())
    if (match.ground_id().empty() ? std::ranges::count(ground.teams(), home) > 0
                                  : ground.ground_id() == match.ground_id())
      return venue_text(match, ground.name());
  return venue_text(match, or_empty(team(division, match.home())).stadium());
}

const actors::cup_model& league_news::bracket(const FixtureList& cup) {
  const auto [at, is_new] = brackets_.try_emplace({cup.league(), cup.season()});
  if (is_new)
    at->second = actors::model_of_cup(actors::parts_of_cup(cup));
  return at->second;
}

/// A joined division is left to the tenant whose key it still has, and whose accounts its clubs
/// use.
std::vector<league_news::season_key> league_news::seasons_of(const std::string& pyramid) {
  if (pyramid == actors::mail_of_no_pyramid)
    return {};
  const auto& whole = league(pyramid);
  std::vector<std::string> keys;
  for (const auto& division : whole.divisions())
    if (pyramid_of(division.league()) == pyramid)
      keys.push_back(division.league());
  // The keys that divisions have in a league that was never described.
  constexpr int last_undescribed = 12;
  for (int serial = 0; whole.divisions().empty() && serial <= last_undescribed; ++serial)
    keys.push_back(serial == 0 ? pyramid : pyramid + '.' + std::to_string(serial));
  std::vector<season_key> out;
  for (const auto& key : keys) {
    TeamList list;
    list.set_league(key);
    if (const auto& season = or_empty(ask<Teams>(list)).season(); !season.empty())
      out.emplace_back(key, season);
  }
  EnteredCupList list;
  list.set_league(pyramid);
  for (const auto& cup : or_empty(ask<EnteredCups>(list)).cups())
    if (season_key key{cup.league(), cup.season()}; std::ranges::count(out, key) == 0)
      out.push_back(std::move(key));
  return out;
}

} // namespace touchline::mail
