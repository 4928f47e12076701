#include "server/mail/league_news.hpp"

#include "actors/fixture_manager/pyramid_plan.hpp"
#include "messages/teams.hpp"

namespace touchline::mail {

template <class Reply, class Message>
asked<Reply> league_news::ask(const Message& message) {
  const auto x = client_.ask("mail/read", message);
  Reply out;
  if (x.code == NOT_FOUND)
    return std::nullopt;
  if (!x.ok() || !out.ParseFromString(x.body))
    return tl::unexpected{"The league does not answer: " + x.text};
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

/// A league is called as its pyramid, or has a tier behind that.
tl::expected<std::vector<league_news::season_key>, std::string> league_news::seasons_of(
  const std::string& pyramid) {
  if (auto known = seasons_.find(pyramid); known != seasons_.end())
    return known->second;
  std::vector<season_key> out;
  for (int tier = 0; tier <= actors::max_tiers; ++tier) {
    TeamList list;
    list.set_league(tier == 0 ? pyramid : pyramid + '.' + std::to_string(tier));
    auto teams = ask<Teams>(list);
    if (!teams)
      return tl::unexpected{teams.error()};
    if (*teams && !(*teams)->season().empty())
      out.emplace_back(list.league(), (*teams)->season());
  }
  seasons_.emplace(pyramid, out);
  return out;
}

std::string league_news::time_zone_of(const std::string& pyramid) {
  const auto seasons = seasons_of(pyramid);
  if (!seasons || seasons->empty())
    return {};
  const auto list = fixtures(seasons->front());
  return list && *list ? (*list)->rules().time_zone() : std::string{};
}

} // namespace touchline::mail
