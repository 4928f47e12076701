#include "server/shared/settings/hosting_settings.hpp"

#include "nodes/configuration/settings_file.hpp"
#include "nodes/configuration/settings_section.hpp"

namespace touchline::server {

namespace {

void read_sign_up_rates(nodes::settings_section from, sign_up_rates& out) {
  from.optional_number("per-ip-address", 1, 10'000, out.per_ip_address);
  from.optional_number("per-recipient", 1, 10'000, out.per_recipient);
  from.optional_number("total", 1, 10'000, out.total);
  from.refuse_others();
}

void read_unused_leagues(nodes::settings_section from, hosting_settings& out) {
  constexpr auto year_ms = 365 * hosting_settings::day_ms;
  from.optional_time("warn-after", 0, year_ms, out.warn_unused_ms);
  from.optional_time("delete-after", 1'000, year_ms, out.delete_unused_ms);
  if (out.delete_unused_ms < hosting_settings::day_ms)
    from.warn("delete-after",
              "is less than a day, so a league may be deleted before its warning is read");
  from.refuse_others();
}

/// A field is set only if the section has its key.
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

/// Any league's administrator can post to any path on a listed host.
void check_shared_webhooks(nodes::settings_section& from, nodes::settings_file& file,
                           bool is_open) {
  bool is_accepted = false;
  from.optional_flag("share-webhook-hosts", is_accepted);
  if (!is_open || is_accepted)
    return;
  auto webhooks = nodes::settings_section::of_file(file, "front").optional_section("webhooks");
  if (!webhooks.texts_or("hosts", {}).empty())
    from.refuse("sign-up",
                "would let anyone post to the hosts in front.webhooks.hosts. Remove them, or set "
                "hosting.share-webhook-hosts = true if all of them are public");
}

} // namespace

hosting_settings read_hosting(nodes::settings_file& file) {
  auto from = nodes::settings_section::of_file(file, "hosting");
  hosting_settings out;
  out.is_present = file.settings().contains("hosting");
  from.optional_flag("sign-up", out.sign_up);
  if (out.sign_up && !file.settings().contains("mail"))
    from.refuse("sign-up", "needs email for its confirmation links. Add a section mail { ... }");
  check_shared_webhooks(from, file, out.sign_up);
  from.optional_number("max-leagues", 1, 5'000, out.max_leagues);
  from.optional_number("leagues-per-email", 1, 64, out.leagues_per_email);
  from.optional_time("link-lifetime", 1'000, 7 * hosting_settings::day_ms, out.link_lifetime_ms);
  read_sign_up_rates(from.optional_section("sign-ups-per-hour"), out.sign_ups_per_hour);
  read_unused_leagues(from.optional_section("unused-leagues"), out);
  out.quotas = read_quotas(from.optional_section("quotas"));
  from.refuse_others();
  return out;
}

} // namespace touchline::server
