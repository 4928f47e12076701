#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/direct_json.hpp"
#include "server/history/queries/history_queries.hpp"
#include "server/history/queries/history_services.hpp"
#include "touchline/http_problem.hpp"

#include <map>

namespace touchline::server {

namespace {

/// Null for a kind that only the newer history route lists.
const char* released_kind(HistoryEntry::Kind kind) {
  static const std::map<HistoryEntry::Kind, const char*> names{
    {HistoryEntry::TEAM, "club"},         {HistoryEntry::SQUAD_RULES, "rules"},
    {HistoryEntry::PLAYER, "player"},     {HistoryEntry::FINE, "fine"},
    {HistoryEntry::TRANSFER, "transfer"}, {HistoryEntry::SPONSOR, "sponsor"},
    {HistoryEntry::ACCOUNT, "account"},   {HistoryEntry::INVITATION, "invitation"},
    {HistoryEntry::SITE, "site"},         {HistoryEntry::HIDDEN_PERSON, "hidden"},
    {HistoryEntry::DESK_RULES, "desk"},   {HistoryEntry::SUSPENSION, "suspension"}};
  const auto known = names.find(kind);
  return known == names.end() ? nullptr : known->second;
}

bool has_released_kind(const entry_group& group) {
  return released_kind(group.kind) != nullptr;
}

void describe_change(const history_entry& entry, LeagueChanges::Entry& out) {
  const auto json_of = [](const auto& value) { return value ? direct_json(*value) : ""; };
  const auto& fact = entry.facts.front();
  out.set_id(entry.id);
  out.set_at_ms(entry.handled_ms);
  out.set_account(entry.cause.by().account());
  out.set_from(entry.cause.by().from());
  out.set_kind(released_kind(fact.kind));
  out.set_team(fact.team);
  out.set_key(fact.key);
  out.set_before(fact.kind == HistoryEntry::TRANSFER ? "" : json_of(fact.before));
  out.set_after(json_of(fact.after));
  out.set_replaced(json_of(entry.replaced));
  out.set_latest(entry.is_latest);
}

} // namespace

query_result<ChangesGet> list_changes(const ChangesGet& asked, const league_query& query) {
  if (const auto why = check_key(field_names::season_key, asked.season()))
    return query.invalid("season", *why);
  if (const auto written = query.access.wait_for_all(); !written)
    return tl::unexpected{written.error()};
  auto& reader = query.services.get<history_services>().history;
  const auto found = reader.read({.season = asked.season(),
                                  .desks_of = {asked.league()},
                                  .tenants = {std::string{pyramid_of(asked.league())}},
                                  .before = asked.after().empty() ? asked.before() : asked.after(),
                                  .limit = max_league_changes,
                                  .is_wanted_group = has_released_kind});
  if (!found)
    return refuse(UNAVAILABLE, records_unavailable());
  LeagueChanges out;
  out.set_complete(true);
  for (const auto& x : found->entries)
    describe_change(x, *out.add_changes());
  if (found->has_more)
    out.set_next(found->entries.back().id);
  return out;
}

} // namespace touchline::server
