#include "server/shared/settings/quota_settings.hpp"

namespace touchline::server {

LeagueQuotas read_quotas(nodes::settings_section from) {
  LeagueQuotas out;
  const auto read = [&](const char* key, void (LeagueQuotas::*set)(uint32_t)) {
    if (const auto value = from.number_or(key, 0, UINT32_MAX, 0); from.has(key))
      (out.*set)(static_cast<uint32_t>(value));
  };
  read("teams", &LeagueQuotas::set_teams);
  read("competitions", &LeagueQuotas::set_competitions);
  read("players", &LeagueQuotas::set_players);
  read("accounts", &LeagueQuotas::set_accounts);
  read("emails-per-day", &LeagueQuotas::set_emails_per_day);
  read("storage-mb", &LeagueQuotas::set_storage_mb);
  from.refuse_others();
  return out;
}

} // namespace touchline::server
