#include "server/shared/reads/known_seasons.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/league/competitions/season_presence.hpp"
#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

namespace {

/// Records without an event that are skipped before the whole state is read instead. A removed
/// season gets such records from other entities' questions.
constexpr uint64_t max_silent_records = 16;

/// Years have four digits.
constexpr std::size_t max_season_keys = 10'000;

} // namespace

tl::expected<bool, refusal> has_season(stored_entities from, const std::string& address) {
  auto last = from.last_position(address);
  if (!last)
    return tl::unexpected{last.error()};
  // The newest fact says it.
  for (auto position = *last; position > 0; --position) {
    if (*last - position >= max_silent_records) {
      const auto state = from.state<actors::FixtureManagerState>(address);
      return !state || holds_season(*state);
    }
    auto bytes = from.store().read_record(address, position);
    if (!bytes)
      return tl::unexpected{actors::to_refusal(bytes.error())};
    Record record;
    if (!*bytes || !record.ParseFromString(**bytes))
      return true;
    if (record.event().empty())
      continue;
    actors::FixtureManagerEvent fact;
    return !fact.ParseFromString(*record.event().rbegin()) || !fact.removed();
  }
  return false;
}

tl::expected<std::vector<std::string>, refusal> seasons_of(stored_entities from,
                                                           const std::string& league,
                                                           std::size_t limit) {
  const auto prefix = "fixture-manager/" + league + '/';
  auto addresses = from.addresses(prefix, {}, limit);
  if (!addresses)
    return addresses;
  std::vector<std::string> out;
  for (auto& address : *addresses) {
    auto exists = has_season(from, address);
    if (!exists)
      return tl::unexpected{exists.error()};
    if (*exists)
      out.push_back(address.substr(prefix.size()));
  }
  return out;
}

tl::expected<std::vector<std::string>, refusal> season_keys_of(stored_entities from,
                                                               const std::string& league) {
  const auto prefix = "fixture-manager/" + league + '/';
  auto keys = from.addresses(prefix, {}, max_season_keys);
  if (keys)
    for (auto& address : *keys)
      address.erase(0, prefix.size());
  return keys;
}

tl::expected<std::vector<std::string>, refusal> newest_seasons_of(stored_entities from,
                                                                  const std::string& league,
                                                                  std::size_t count,
                                                                  const std::string& before) {
  const auto prefix = "fixture-manager/" + league + '/';
  auto keys = season_keys_of(from, league);
  if (!keys)
    return keys;
  std::vector<std::string> out;
  for (auto at = keys->rbegin(); at != keys->rend() && out.size() < count; ++at) {
    if (!before.empty() && *at >= before)
      continue;
    const auto exists = has_season(from, prefix + *at);
    if (!exists)
      return tl::unexpected{exists.error()};
    if (*exists)
      out.insert(out.begin(), std::move(*at));
  }
  return out;
}

} // namespace touchline::server
