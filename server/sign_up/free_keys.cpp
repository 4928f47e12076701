#include "server/sign_up/free_keys.hpp"

#include "actors/runtime/entities/tenant_marker.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "league/names/team_names.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "touchline/signing.hpp"

namespace touchline::server {

namespace {

/// Imports derive shorter keys, such as "en", from the names of files.
constexpr size_t shortest_sign_up_key = 4;
constexpr size_t longest_sign_up_stem = 40;
constexpr int numbered_sign_up_keys = 5;
constexpr size_t sign_up_suffix_bytes = 4;

/// It has no dot, so it cannot name a division of another league.
std::string sign_up_key_stem(std::string_view name) {
  auto stem = league::slug(name, "league").substr(0, longest_sign_up_stem);
  if (stem.ends_with('-'))
    stem.pop_back();
  return stem.size() < shortest_sign_up_key ? stem + "-league" : stem;
}

/// A league exists as soon as any entity has its key, even if that is only an account.
storage::result<bool> is_league_key_taken(const nodes::league_access& access,
                                          const std::string& key) {
  const auto& from = access.store();
  if (auto is_deleted = actors::is_tenant_deleted(from, key, 0, access.routes().partitions());
      !is_deleted || *is_deleted)
    return is_deleted;
  for (const auto* kind : {"league-deletion/", "league-hosting/"})
    if (const auto records = from.last_position(kind + key); !records || *records > 0)
      return records.map([](uint64_t) { return true; });
  return nodes::addresses_of_tenant(from, key).map([](const auto& all) { return !all.empty(); });
}

} // namespace

tl::expected<std::vector<std::string>, refusal> free_league_keys(const nodes::league_access& access,
                                                                 std::string_view name) {
  const auto stem = sign_up_key_stem(name);
  const auto random_key = stem + '-' + random_hex(sign_up_suffix_bytes);
  for (int i = 1; i <= numbered_sign_up_keys; ++i) {
    const auto key = i == 1 ? stem : stem + ('-' + std::to_string(i));
    const auto is_taken = is_league_key_taken(access, key);
    if (!is_taken)
      return tl::unexpected{actors::to_refusal(is_taken.error())};
    if (!*is_taken)
      return std::vector{key, random_key};
  }
  return std::vector{random_key};
}

} // namespace touchline::server
