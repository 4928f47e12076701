#include "server/quotas/usage_view.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/league/privacy/link_accounts.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/application/built_in_views.hpp"
#include "nodes/records/whole_stream.hpp"
#include "server/shared/structure/league_structure.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

constexpr view<TeamUsageRow> team_usage_view{
  .name = "team-usage", .group_of = league_group, .is_lazy = true};
constexpr view<StorageUsageRow> storage_usage_view{
  .name = "storage-usage", .group_of = league_group, .is_lazy = true};

/// Only this many of an entity's last records are parsed, to find the last change by an account.
constexpr uint64_t activity_records = 32;

rows<TeamUsageRow> team_usage_rows(const std::string&, const actors::TeamManagerState& state) {
  rows<TeamUsageRow> out;
  for (const auto& x : state.teams()) {
    out.push_back({x.team(), {}});
    auto& row = out.back().value;
    row.set_team(x.team());
    row.set_players(x.players());
    row.set_has_left(x.relegated());
    row.set_league(x.league());
    row.set_left_after(x.left_after());
    row.set_listed(x.listed());
  }
  return out;
}

tl::expected<detail::encoded_rows, refusal> storage_usage_rows(const storage::store& from,
                                                               const std::string& address) {
  // An operator's user name can be the same as a league's key.
  if (policy().tenant_of(address).empty())
    return {};
  StorageUsageRow row;
  return from.last_position(address)
    .and_then([&](uint64_t last) {
      return nodes::read_whole_stream(
        from, address, 1, [&](uint64_t position, std::string_view bytes) {
          row.set_bytes(row.bytes() + bytes.size());
          if (position + activity_records <= last)
            return true;
          if (Record x; x.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
                        && !x.event().empty() && !x.cause().by().account().empty())
            row.set_last_activity_ms(x.cause().time_ms());
          return true;
        });
    })
    .map([&row] {
      return detail::view_adapter<StorageUsageRow>::encode({{"entity", row}});
    })
    .map_error(actors::to_refusal);
}

bool is_reading_link(const AccountDetails& x) {
  return x.role() == VIEWER && !x.active() && x.mail().empty()
         && x.account().find(link_account_part, x.account().find('/')) != std::string::npos;
}

} // namespace

void add_usage_views(application& app) {
  app.view(team_usage_view, "team-manager", team_usage_rows);
  detail::view_source source;
  source.of
    = {storage_usage_view.name, storage_usage_view.group_of, {}, storage_usage_view.is_lazy};
  source.row = &StorageUsageRow::default_instance();
  source.rows_of_records = storage_usage_rows;
  // Accounts are left out, because strangers' failed sign-ins would use up a league's quota.
  for (const auto& kind : app.parts().kinds) {
    source.kind = kind.name;
    if (source.kind != "identity")
      app.view(std::make_shared<const detail::view_source>(source));
  }
}

tl::expected<league_inventory, refusal> read_inventory(view_reader& views,
                                                       const std::string& pyramid) {
  const auto stored = read_stored_league(views, pyramid);
  if (!stored)
    return tl::unexpected{stored.error()};
  league_inventory out;
  const auto listed = actors::listed_keys(stored->described);
  out.competition_keys.insert(listed.begin(), listed.end());
  out.competitions = static_cast<uint32_t>(stored->described.divisions_size());
  for (const auto& [key, competition] : stored->competitions)
    if (out.competition_keys.insert(key).second)
      ++out.competitions;
  const auto add_team = [&out](const TeamUsageRow& x) {
    out.teams.emplace(x.team(), x);
    if (!x.has_left()) {
      ++out.present_teams;
      out.players += x.players();
    }
    return true;
  };
  const auto add_account = [&](AccountDetails& x) {
    // Every team gets an account, which cannot be deleted.
    const bool is_of_team
      = x.role() == TEAM_OWNER && out.teams.contains(x.account().substr(pyramid.size() + 1));
    if (!is_of_team && !is_reading_link(x))
      out.accounts.push_back(std::move(x));
    return true;
  };
  return views.each(team_usage_view, {.prefix = pyramid, .limit = max_page_rows}, add_team)
    .and_then([&] {
      return views.each(nodes::account_view, {.prefix = pyramid + '/', .limit = max_page_rows},
                        add_account);
    })
    .map([&out] { return std::move(out); });
}

tl::expected<StorageUsageRow, refusal> read_storage_usage(view_reader& views,
                                                          const std::string& pyramid) {
  StorageUsageRow out;
  const auto add = [&out](const StorageUsageRow& x) {
    out.set_bytes(out.bytes() + x.bytes());
    out.set_last_activity_ms(std::max(out.last_activity_ms(), x.last_activity_ms()));
    return true;
  };
  return views.each(storage_usage_view, {.prefix = pyramid, .limit = max_page_rows}, add)
    .map([&out] { return out; });
}

} // namespace touchline::server
