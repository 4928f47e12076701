#include "server/shared/settings/league_settings.hpp"

#include "actors/league/team_manager/squad_rules.hpp"
#include "server/shared/settings/pyramid_configuration.hpp"
#include "server/shared/settings/windows_section.hpp"

#include <fmt/format.h>

#include <limits>

namespace touchline::server {

namespace {

/// All of them together replace the default.
void read_rules(nodes::settings_section from, LeagueRules& out) {
  out.Clear();
  auto most = static_cast<int64_t>(actors::max_squad);
  out.set_squad_max(static_cast<uint32_t>(from.number("squad-max", 1, most)));
  out.set_squad_min(static_cast<uint32_t>(from.number("squad-min", 0, int64_t{out.squad_max()})));
  read_windows(from, out);
  from.refuse_others();
}

void read_deals(nodes::settings_section& from, std::vector<sponsor_deal>& out) {
  auto deals = from.sections("sponsors");
  if (from.has("sponsors"))
    out.clear();
  for (auto& x : deals) {
    sponsor_deal deal;
    deal.key = x.text("key");
    deal.name = x.text("name");
    deal.amount = x.number("amount", 1, std::numeric_limits<int64_t>::max());
    deal.currency = x.text("currency");
    x.refuse_others();
    out.push_back(std::move(deal));
  }
}

nodes::section_summary summary_of(const PyramidCreate& pyramid) {
  const auto tiers = pyramid.tiers_size();
  int teams = 0;
  for (auto& tier : pyramid.tiers())
    teams += tier.teams_size();
  return {"pyramid",
          fmt::format("League {}: {} division{}, {} teams.", pyramid.pyramid(), tiers,
                      tiers == 1 ? "" : "s", teams),
          {{"key", pyramid.pyramid()}, {"tiers", tiers}, {"teams", teams}}};
}

} // namespace

league_settings read_league_settings(nodes::settings_file& file, nodes::settings_section& node) {
  league_settings out;
  node.optional_path("season", out.season);
  auto rules = node.optional_section("league-rules");
  if (node.has("league-rules"))
    read_rules(std::move(rules), out.rules);
  read_deals(node, out.sponsors);
  out.mail = read_mail(file);
  out.hosting = read_hosting(file);
  out.push = read_push(file);
  return out;
}

std::vector<nodes::section_summary> check_league_settings(nodes::settings_file& file,
                                                          const nodes::configuration& config) {
  if (config.cluster && league_settings_of(config).mail && !file.settings().contains("front"))
    file.add("mail.address",
             "Links in emails will not work, because a cluster serves HTTP only if its "
             "configuration has a front { ... } section.",
             true);
  if (!file.settings().contains("pyramid"))
    return {};
  const auto read = read_pyramid(file);
  // The section is gone if it consisted only of unknown variables.
  if (!file.settings().contains("pyramid"))
    return {};
  return {summary_of(read.pyramid)};
}

LeagueRules default_rules() {
  LeagueRules rules;
  rules.set_squad_max(actors::max_squad);
  auto add_window = [&rules](const char* name, const char* from, const char* to) {
    auto& window = *rules.add_windows();
    window.set_name(name);
    window.set_from(from);
    window.set_to(to);
  };
  add_window("summer", "06-10", "09-01");
  add_window("winter", "01-01", "02-01");
  return rules;
}

const league_settings& league_settings_of(const nodes::configuration& config) {
  return league_settings_in(config.application);
}

const league_settings& league_settings_in(const std::any& application_settings) {
  static const league_settings defaults;
  const auto* read = std::any_cast<league_settings>(&application_settings);
  return read ? *read : defaults;
}

} // namespace touchline::server
