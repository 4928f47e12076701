#include "server/seasons/undescribed_divisions.hpp"

#include "messages/fixtures.hpp"
#include "messages/pyramid.hpp"
#include "nodes/front/client/written_records.hpp"
#include "server/history/known_seasons.hpp"

#include <algorithm>
#include <charconv>
#include <vector>

namespace touchline::nodes {

namespace {

constexpr std::string_view season_kind = "fixture-manager/";

/// Years have four digits.
constexpr size_t most_seasons = 10'000;

/// The keys of a tenant's divisions that have addresses in the store.
tl::expected<std::vector<std::string>, refusal> stored_divisions(league_access& access,
                                                                 const std::string& pyramid) {
  std::vector<std::string> out{pyramid};
  const auto prefix = std::string{season_kind}.append(pyramid).append(".");
  for (std::string after;;) {
    const auto first = access.store().addresses(prefix, after, 1);
    if (!first)
      return tl::unexpected{refusal{UNAVAILABLE, "The league's divisions cannot be read."}};
    if (first->empty())
      return out;
    if (out.size() > max_stored_divisions)
      return tl::unexpected{refusal{TOO_LARGE, "The league has more than "
                                                 + std::to_string(max_stored_divisions)
                                                 + " divisions, too many to read at once."}};
    const auto& address = first->front();
    const auto end = address.find('/', season_kind.size());
    // No address contains 0xff, so this skips the division's other seasons.
    after = address.substr(0, end).append("/\xff");
    if (auto key = address.substr(season_kind.size(), end - season_kind.size());
        pyramid_of(key) == pyramid)
      out.push_back(std::move(key));
  }
}

uint32_t tier_in_key(std::string_view key) {
  const auto digits = key.substr(std::min(pyramid_of(key).size() + 1, key.size()));
  uint32_t tier = 1;
  std::from_chars(digits.data(), digits.data() + digits.size(), tier);
  return std::max(tier, 1U);
}

struct stored_division {
  Division division;
  SeasonRules rules;
};

/// Consecutive tiers exchange as many teams as their newest seasons say.
void link_tiers(const stored_division& upper, stored_division& lower) {
  if (upper.division.tier() + 1 != lower.division.tier()
      || lower.rules.promoted() + lower.rules.play_offs() + upper.rules.relegated() == 0)
    return;
  auto& path = *lower.division.mutable_promotion();
  path.set_league(upper.division.league());
  path.set_up(lower.rules.promoted());
  path.set_play_offs(lower.rules.play_offs());
  path.set_down(upper.rules.relegated());
}

bool lists_division(const League& described, const std::string& key) {
  return std::ranges::any_of(described.divisions(), [&key](const Division& x) {
    return x.league() == key || std::ranges::count(x.former_keys(), key) > 0;
  });
}

} // namespace

tl::expected<void, refusal> add_undescribed_divisions(league_access& access, optional_reads& reads,
                                                      League& described) {
  front::wait_for_records_of_kind(access, "fixture-manager");
  const auto keys = stored_divisions(access, described.pyramid());
  if (!keys)
    return tl::unexpected{keys.error()};
  std::vector<stored_division> found;
  for (const auto& key : *keys) {
    if (lists_division(described, key))
      continue;
    const auto seasons = seasons_of(access.store(), key, most_seasons);
    if (!seasons)
      return tl::unexpected{refusal{UNAVAILABLE, "The league's seasons cannot be read."}};
    if (seasons->empty())
      continue;
    const auto list = reads.of_season<FixtureList, FixtureListGet>(key, seasons->back());
    auto& added = found.emplace_back(stored_division{{}, list.rules()});
    added.division.set_league(key);
    added.division.set_name(list.league_name());
    added.division.set_tier(tier_in_key(key));
  }
  std::ranges::stable_sort(found, {}, [](const auto& x) { return x.division.tier(); });
  for (size_t i = 1; i < found.size(); ++i)
    link_tiers(found[i - 1], found[i]);
  for (const auto& x : found)
    *described.add_divisions() = x.division;
  if (!found.empty() && described.settings().name().empty())
    described.mutable_settings()->set_name(found.front().division.name());
  if (!found.empty() && described.settings().time_zone().empty())
    described.mutable_settings()->set_time_zone(found.front().rules.time_zone());
  return {};
}

} // namespace touchline::nodes
