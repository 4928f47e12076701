#include "server/forecasts/league_material.hpp"

#include "actors/runtime/storage_refusal.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/site.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <xxhash.h>

namespace touchline::nodes {

namespace {

/// How many seasons of a league are read before the one that is asked about. Older ones hardly
/// count any more.
constexpr size_t earlier_seasons = 4;

/// The keys of seasons by the key of their league, the oldest first.
using keys_by_league = std::map<std::string, std::vector<std::string>>;

/// Of the league itself and of the tiers 1 to 9 of its pyramid, which whoever may read the league
/// may read too. Some may have been removed.
tl::expected<keys_by_league, refusal> list_seasons(const storage::store& store,
                                                   const std::string& league) {
  constexpr std::string_view kind = "fixture-manager/";
  constexpr size_t most_seasons = 10'000;
  const std::string pyramid{pyramid_of(league)};
  const auto addresses = store.addresses(
    std::string{kind} + pyramid + (pyramid == league ? '/' : '.'), {}, most_seasons);
  if (!addresses) {
    auto why = actors::to_refusal(addresses.error());
    // A partition has no leader.
    if (addresses.error().code == storage::error_code::closed)
      why.code = UNAVAILABLE;
    return tl::unexpected{why};
  }
  keys_by_league out;
  for (const auto& address : *addresses) {
    const auto slash = address.find('/', kind.size());
    const auto other = address.substr(kind.size(), slash - kind.size());
    if (other == league || (pyramid_of(other) == pyramid && other.size() == pyramid.size() + 2))
      out[other].push_back(address.substr(slash + 1));
  }
  return out;
}

/// Reads seasons of a league from its entities.
class league_reader {
public:
  explicit league_reader(const league_source& from) : from_{from} {}

  tl::expected<FixtureList, refusal> read(const std::string& league, const std::string& season) {
    FixtureListGet question;
    question.set_league(league);
    question.set_season(season);
    const auto reply = ask(std::move(question));
    content_ = XXH3_64bits_withSeed(reply.body.data(), reply.body.size(), content_);
    return body_in<FixtureList>(reply);
  }

  /// Why the league has no forecast, if so.
  std::optional<refusal> check_wanted(const std::string& league) {
    SiteGet question;
    question.set_league(league);
    auto site = body_in<Site>(ask(std::move(question)));
    // A node of the first release knows no such setting.
    if (!site && site.error().code != UNSUPPORTED)
      return site.error();
    if (!site || !site->without_forecast())
      return std::nullopt;
    return refusal{NOT_FOUND, phrase("forecast.turned-off",
                                     "The forecast for {division, division} is turned off. An "
                                     "administrator can turn it on under \"Public pages\".",
                                     {{"division", league}})};
  }

  /// Adds the newest of some seasons of a league.
  std::optional<refusal> add_newest(const std::string& league, const std::vector<std::string>& keys,
                                    forecast_material& into) {
    size_t added = 0;
    for (auto key = keys.rbegin(); key != keys.rend() && added < earlier_seasons; ++key) {
      auto list = read(league, *key);
      if (!list && list.error().code == NOT_FOUND)
        continue;
      if (!list)
        return list.error();
      into.seasons.push_back(to_dated_season(*list));
      ++added;
    }
    return std::nullopt;
  }

  /// Of everything that was read.
  uint64_t content() const noexcept { return content_; }

private:
  template <class Message>
  answer ask(Message question) {
    if (auto reply = from_.client.ask_until("forecast", std::move(question), from_.stop))
      return std::move(*reply);
    return {{},
            UNAVAILABLE,
            phrase("forecast.season-unavailable",
                   "A season needed for the forecast could not be loaded. Try again in a moment."),
            {},
            0,
            false};
  }

  template <class Body>
  static tl::expected<Body, refusal> body_in(const answer& reply) {
    if (!reply.ok())
      return tl::unexpected{refusal{reply.code, reply.text}};
    Body body;
    if (!body.ParseFromString(reply.body))
      return tl::unexpected{
        refusal{DAMAGED, "A reply needed for the forecast could not be parsed."}};
    return body;
  }

  const league_source& from_;
  uint64_t content_ = 0;
};

} // namespace

tl::expected<forecast_material, refusal> read_forecast_material(const league_source& from,
                                                                const std::string& league,
                                                                const std::string& season) {
  league_reader reader{from};
  auto list = reader.read(league, season);
  if (!list)
    return tl::unexpected{list.error()};
  if (auto unwanted = reader.check_wanted(league))
    return tl::unexpected{*unwanted};
  auto material = to_forecast_material(*list);
  if (!material)
    return tl::unexpected{refusal{CONFLICT, material.error()}};
  auto known = list_seasons(from.store, league);
  if (!known)
    return tl::unexpected{known.error()};
  for (auto& [other, keys] : *known) {
    const auto is_own = other == league;
    std::erase_if(keys, [&](auto& key) { return key > season || (is_own && key == season); });
    if (auto failed = reader.add_newest(other, keys, *material))
      return tl::unexpected{*failed};
  }
  material->content = reader.content();
  return std::move(*material);
}

} // namespace touchline::nodes
