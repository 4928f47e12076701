#include "server/shared/reads/undescribed_divisions.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/pyramid.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "server/shared/reads/known_seasons.hpp"

#include <vector>

namespace touchline::server {

namespace {

constexpr std::string_view season_kind = "fixture-manager/";

/// The league's own tenant and those that agree that they have joined it.
std::vector<std::string> agreed_tenants(optional_reads& reads, const League& league) {
  std::vector out{league.pyramid()};
  for (auto& key : actors::member_pyramids(league))
    if (reads.of_league<League, PyramidDescribe>(key).joined_to() == league.pyramid())
      out.push_back(std::move(key));
  return out;
}

} // namespace

tl::expected<std::vector<std::string>, refusal> stored_competitions(entity_access& access,
                                                                    const std::string& pyramid) {
  std::vector<std::string> out{pyramid};
  const auto prefix = std::string{season_kind}.append(pyramid).append(".");
  for (std::string after;;) {
    const auto first = access.stored().addresses(prefix, after, 1);
    if (!first)
      return tl::unexpected{refusal{UNAVAILABLE, league_unreadable()}};
    if (first->empty())
      return out;
    if (out.size() > max_stored_divisions)
      return tl::unexpected{refusal{
        TOO_LARGE,
        phrase("schedule.league-too-large",
               "The league has more than {most} divisions, which is too many to load at once.",
               {{"most", max_stored_divisions}})}};
    const auto& address = first->front();
    const auto end = address.find('/', season_kind.size());
    // No address contains 0xff, so this skips the division's other seasons.
    after = address.substr(0, end).append("/\xff");
    if (auto key = address.substr(season_kind.size(), end - season_kind.size());
        pyramid_of(key) == pyramid)
      out.push_back(std::move(key));
  }
}

tl::expected<void, refusal> add_undescribed_divisions(entity_access& access, optional_reads& reads,
                                                      League& described,
                                                      const std::vector<std::string>* only) {
  const auto listed = actors::listed_keys(described);
  std::vector<actors::undescribed_division> found;
  for (const auto& tenant : agreed_tenants(reads, described)) {
    if (const auto written = access.wait_for_kind("fixture-manager/" + tenant + '*'); !written)
      return tl::unexpected{written.error()};
    const auto keys = only ? *only : stored_competitions(access, tenant);
    if (!keys)
      return tl::unexpected{keys.error()};
    for (const auto& key : *keys) {
      if (pyramid_of(key) != tenant || listed.contains(key))
        continue;
      const auto seasons = newest_seasons_of(access.stored(), key, 1);
      if (!seasons)
        return tl::unexpected{refusal{UNAVAILABLE, league_unreadable()}};
      if (seasons->empty())
        continue;
      const auto list = reads.of_season<FixtureList, FixtureListGet>(key, seasons->back());
      if (tenant == described.pyramid() || list.rules().cup())
        found.push_back({key, list.league_name(), list.rules()});
    }
  }
  actors::add_undescribed(described, std::move(found));
  return {};
}

} // namespace touchline::server
