// The league's part of a configuration file. The keys are those of config/default.conf.
#pragma once

#include "messages/league/values.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "server/shared/settings/hosting_settings.hpp"
#include "server/shared/settings/mail_settings.hpp"
#include "server/shared/settings/push_settings.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// A deal that a replayed or simulated season begins with.
struct sponsor_deal {
  std::string key;
  std::string name;
  /// Per season, in minor units of the currency.
  int64_t amount = 0;
  std::string currency;

  friend bool operator==(const sponsor_deal&, const sponsor_deal&) = default;
};

/// Squads of any size up to 64, and the two transfer windows of most of Europe's leagues.
LeagueRules default_rules();

/// The league's settings, apart from the section `pyramid`, which `read_pyramid` reads.
struct league_settings {
  /// The season that `touchline run` plays; empty for none.
  std::filesystem::path season;
  std::vector<sponsor_deal> sponsors{
    {"title-sponsor", "Kestrel Assurance", 9'750'000'001, "GBP"},
    {"kit-sponsor", "Harrow & Pike Outfitters", 1'234'567'890, "GBP"}};
  /// Squad sizes and transfer windows of the leagues that are replayed or simulated.
  LeagueRules rules = default_rules();
  /// The mail server; nothing when no email is sent.
  std::optional<mail_settings> mail;
  hosting_settings hosting;
  push_settings push;
};

/// The league's settings in a configuration, or the defaults if it was not read from a file.
const league_settings& league_settings_of(const nodes::configuration& config);

/// The same for a gateway, from `front_configuration::application`.
const league_settings& league_settings_in(const std::any& application_settings);

/// See `program_extension::read_settings` and `check_settings`.
league_settings read_league_settings(nodes::settings_file& file, nodes::settings_section& node);
std::vector<nodes::section_summary> check_league_settings(nodes::settings_file& file,
                                                          const nodes::configuration& config);

} // namespace touchline::server
