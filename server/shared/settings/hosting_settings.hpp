// The section `hosting`: one server for many leagues. See docs/operator/hosting.md.
#pragma once

#include "messages/league/administration/hosting.hpp"

#include <cstdint>

namespace touchline::nodes {
class settings_file;
} // namespace touchline::nodes

namespace touchline::server {

/// Confirmation emails that one gateway accepts in an hour.
struct sign_up_rates {
  uint32_t per_ip_address = 10;
  uint32_t per_recipient = 3;
  uint32_t total = 60;
};

/// The defaults also apply without the section.
struct hosting_settings {
  static constexpr int64_t day_ms = 86'400'000;

  /// Whether anyone with an email address can create a league.
  bool sign_up = false;
  /// These count only leagues that signed up.
  uint32_t max_leagues = 100;
  uint32_t leagues_per_email = 3;
  sign_up_rates sign_ups_per_hour;
  int64_t link_lifetime_ms = day_ms;
  /// From sign-up until a league that was never used gets its warning; 0 for never.
  int64_t warn_unused_ms = 30 * day_ms;
  /// From that warning until the league is deleted.
  int64_t delete_unused_ms = 14 * day_ms;
  /// The defaults of every league.
  LeagueQuotas quotas;
  /// Whether the settings have this section.
  bool is_present = false;
};

/// Reads the section. The file records the mistakes.
hosting_settings read_hosting(nodes::settings_file& file);

} // namespace touchline::server
