#include "server/mail/league_news.hpp"

#include "messages/cup_links.hpp"
#include "messages/match_rules.hpp"
#include "messages/pyramid.hpp"
#include "messages/teams.hpp"

#include <algorithm>

namespace touchline::mail {

template <class Reply, class Message>
asked<Reply> league_news::ask(const Message& message) {
  const auto x = client_.ask("mail/read", message);
  Reply out;
  // A node of the previous version knows neither leagues nor grounds.
  if (x.code == NOT_FOUND || x.code == UNSUPPORTED)
    return std::nullopt;
  if (!x.ok() || !out.ParseFromString(x.body))
    return tl::unexpected{"The league's data could not be read: " + x.text};
  return std::optional{std::move(out)};
}

asked<AccountDetails> league_news::account(const std::string& name) {
  AccountGet get;
  get.set_account(name);
  return ask<AccountDetails>(get);
}

asked<FixtureList> league_news::fixtures(const season_key& season) {
  if (auto known = fixtures_.find(season); known != fixtures_.end())
    return known->second;
  FixtureListGet get;
  get.set_league(season.first);
  get.set_season(season.second);
  auto out = ask<FixtureList>(get);
  if (out)
    fixtures_.emplace(season, *out);
  return out;
}

asked<LeagueTable> league_news::table(const season_key& season) {
  if (auto known = tables_.find(season); known != tables_.end())
    return known->second;
  LeagueTableGet get;
  get.set_league(season.first);
  get.set_season(season.second);
  auto out = ask<LeagueTable>(get);
  if (out)
    tables_.emplace(season, *out);
  return out;
}

tl::expected<League, std::string> league_news::league(const std::string& pyramid) {
  if (auto known = leagues_.find(pyramid); known != leagues_.end())
    return known->second;
  PyramidDescribe describe;
  describe.set_pyramid(pyramid);
  auto found = ask<League>(describe);
  if (found && *found && !(*found)->joined_to().empty()) {
    describe.set_pyramid((*found)->joined_to());
    found = ask<League>(describe);
  }
  if (!found)
    return tl::unexpected{found.error()};
  auto& out = leagues_[pyramid] = found->value_or(League{});
  out.set_pyramid(describe.pyramid());
  return out;
}

tl::expected<std::string, std::string> league_news::venue(const std::string& division,
                                                          const Fixture& match) {
  if (!match.ground().empty())
    return venue_text(match);
  const auto whole = league(std::string{pyramid_of(division)});
  if (!whole)
    return tl::unexpected{whole.error()};
  if (!grounds_.contains(whole->pyramid())) {
    GroundList list;
    list.set_pyramid(whole->pyramid());
    auto found = ask<Grounds>(list);
    if (!found)
      return tl::unexpected{found.error()};
    grounds_.emplace(whole->pyramid(), found->value_or(Grounds{}));
  }
  const auto home = team_id(whole->pyramid(), division, match.home());
  for (const auto& ground : grounds_[whole->pyramid()].grounds())
    if (match.ground_id().empty() ? std::ranges::count(ground.teams(), home) > 0
                                  : ground.ground_id() == match.ground_id())
      return venue_text(match, ground.name());
  return venue_text(match);
}

const actors::cup_model& league_news::bracket(const FixtureList& cup) {
  const auto [at, is_new] = brackets_.try_emplace({cup.league(), cup.season()});
  if (is_new)
    at->second = actors::model_of_cup(actors::parts_of_cup(cup));
  return at->second;
}

/// A joined division is left to the tenant whose key it still has, and whose accounts its clubs
/// use.
tl::expected<std::vector<league_news::season_key>, std::string> league_news::seasons_of(
  const std::string& pyramid) {
  if (auto known = seasons_.find(pyramid); known != seasons_.end())
    return known->second;
  const auto whole = league(pyramid);
  if (!whole)
    return tl::unexpected{whole.error()};
  std::vector<std::string> keys;
  for (const auto& division : whole->divisions())
    if (pyramid_of(division.league()) == pyramid)
      keys.push_back(division.league());
  // The keys that divisions have in a league that was never described.
  constexpr int last_undescribed = 12;
  for (int serial = 0; whole->divisions().empty() && serial <= last_undescribed; ++serial)
    keys.push_back(serial == 0 ? pyramid : pyramid + '.' + std::to_string(serial));
  std::vector<season_key> out;
  for (const auto& key : keys) {
    TeamList list;
    list.set_league(key);
    auto teams = ask<Teams>(list);
    if (!teams)
      return tl::unexpected{teams.error()};
    if (*teams && !(*teams)->season().empty())
      out.emplace_back(list.league(), (*teams)->season());
  }
  EnteredCupList list;
  list.set_league(pyramid);
  const auto cups = ask<EnteredCups>(list);
  if (!cups)
    return tl::unexpected{cups.error()};
  if (*cups)
    for (const auto& cup : (*cups)->cups())
      if (season_key key{cup.league(), cup.season()}; std::ranges::count(out, key) == 0)
        out.push_back(std::move(key));
  seasons_.emplace(pyramid, out);
  return out;
}

std::string league_news::time_zone_of(const std::string& pyramid) {
  if (const auto whole = league(pyramid); whole && !whole->settings().time_zone().empty())
    return whole->settings().time_zone();
  const auto seasons = seasons_of(pyramid);
  if (!seasons || seasons->empty())
    return {};
  const auto list = fixtures(seasons->front());
  return list && *list ? (*list)->rules().time_zone() : std::string{};
}

} // namespace touchline::mail
