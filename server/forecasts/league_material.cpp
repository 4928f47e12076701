#include "server/forecasts/league_material.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/site/site.hpp"
#include "messages/runtime/catalogue.hpp"
#include "storage/store.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <xxhash.h>

namespace touchline::server {

namespace {

/// How many seasons of a league are read before the one that is asked about. Older ones hardly
/// count any more.
constexpr size_t earlier_seasons = 4;

/// The competitions of a league that a cup's forecast searches for the cup's teams.
constexpr size_t max_cup_forecast_divisions = 64;

/// The keys of seasons by the key of their league, the oldest first.
using keys_by_league = std::map<std::string, std::vector<std::string>>;

/// The seasons whose competition's key and slash begin with `prefix`. Some may have been removed.
tl::expected<keys_by_league, refusal> list_seasons_under(const storage::store& store,
                                                         const std::string& prefix) {
  constexpr std::string_view kind = "fixture-manager/";
  constexpr size_t most_seasons = 10'000;
  const auto addresses = store.addresses(std::string{kind} + prefix, {}, most_seasons);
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
    out[address.substr(kind.size(), slash - kind.size())].push_back(address.substr(slash + 1));
  }
  return out;
}

/// Of the league itself and of the tiers 1 to 9 of its pyramid, which whoever may read the league
/// may read too.
tl::expected<keys_by_league, refusal> list_seasons(const storage::store& store,
                                                   const std::string& league) {
  const std::string pyramid{pyramid_of(league)};
  auto found = list_seasons_under(store, pyramid + (pyramid == league ? '/' : '.'));
  if (found)
    std::erase_if(*found, [&](const auto& entry) {
      const auto& other = entry.first;
      return other != league
             && (pyramid_of(other) != pyramid || other.size() != pyramid.size() + 2);
    });
  return found;
}

/// The seasons of a cup's league up to the cup's own, apart from those under the cup's key.
tl::expected<keys_by_league, refusal> list_beside_cup(const storage::store& store,
                                                      const FixtureList& cup) {
  const std::string pyramid{pyramid_of(cup.league())};
  keys_by_league out;
  for (const auto separator : {'/', '.'}) {
    auto found = list_seasons_under(store, pyramid + separator);
    if (!found)
      return found;
    for (auto& [other, keys] : *found) {
      std::erase_if(keys, [&](const auto& key) { return key > cup.season(); });
      if (!keys.empty() && other != cup.league() && pyramid_of(other) == pyramid)
        out[other] = std::move(keys);
    }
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

  tl::expected<League, refusal> describe(std::string_view pyramid) {
    PyramidDescribe question;
    question.set_pyramid(std::string{pyramid});
    const auto reply = ask(std::move(question));
    content_ = XXH3_64bits_withSeed(reply.body.data(), reply.body.size(), content_);
    return body_in<League>(reply);
  }

  /// Adds the newest of some seasons of a league, unless they are cups.
  std::optional<refusal> add_newest(const std::string& league, const std::vector<std::string>& keys,
                                    forecast_material& into) {
    size_t added = 0;
    for (auto key = keys.rbegin(); key != keys.rend() && added < earlier_seasons; ++key) {
      auto list = read(league, *key);
      if (!list && list.error().code == NOT_FOUND)
        continue;
      if (!list)
        return list.error();
      if (!list->rules().cup())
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

bool shares_a_team(const FixtureList& a, const FixtureList& b) {
  return std::ranges::find_first_of(a.teams(), b.teams(), {}, &TeamRef::team, &TeamRef::team)
         != a.teams().end();
}

/// The divisions that a cup's teams play in: in the cup's season, or else in the latest before it.
tl::expected<std::vector<FixtureList>, refusal> read_cup_divisions(league_reader& reader,
                                                                   const keys_by_league& known,
                                                                   const FixtureList& cup) {
  std::vector<std::pair<std::string, std::string>> newest_first;
  for (const auto& [league, keys] : known)
    for (const auto& key : keys)
      newest_first.emplace_back(key, league);
  std::ranges::stable_sort(newest_first, std::greater{}, [](const auto& x) { return x.first; });
  newest_first.resize(std::min(newest_first.size(), max_cup_forecast_divisions));
  std::vector<FixtureList> out;
  for (const auto& [season, league] : newest_first) {
    if (!out.empty() && out.front().season() != season)
      break;
    auto list = reader.read(league, season);
    if (!list && list.error().code != NOT_FOUND)
      return tl::unexpected{list.error()};
    if (list && !list->rules().cup() && shares_a_team(*list, cup))
      out.push_back(std::move(*list));
  }
  return out;
}

tl::expected<forecast_material, refusal> read_cup_material(league_reader& reader,
                                                           const storage::store& store,
                                                           FixtureList cup) {
  auto known = list_beside_cup(store, cup);
  if (!known)
    return tl::unexpected{known.error()};
  const auto divisions = read_cup_divisions(reader, *known, cup);
  if (!divisions)
    return tl::unexpected{divisions.error()};
  const auto described = reader.describe(pyramid_of(cup.league()));
  if (!described)
    return tl::unexpected{described.error()};
  forecast_material out;
  for (const auto& list : *divisions) {
    const auto first = out.seasons.size();
    out.cup_divisions.push_back(first);
    out.seasons.push_back(to_dated_season(list));
    auto& keys = known->at(list.league());
    std::erase_if(keys, [&](const auto& key) { return key >= list.season(); });
    if (auto failed = reader.add_newest(list.league(), keys, out))
      return tl::unexpected{*failed};
    // Parallel divisions have one tier, although their keys differ.
    const auto own = std::ranges::find(described->divisions(), list.league(), &Division::league);
    if (own != described->divisions().end() && own->tier() > 0)
      for (auto i = first; i < out.seasons.size(); ++i)
        out.seasons[i].tier = static_cast<int>(own->tier());
  }
  out.cup = std::move(cup);
  out.content = reader.content();
  return out;
}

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
  if (list->rules().cup())
    return read_cup_material(reader, from.store, std::move(*list));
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

} // namespace touchline::server
