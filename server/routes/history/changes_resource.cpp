#include "server/routes/history/changes_resource.hpp"

#include "messages/league/field_names.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/records/direct_json.hpp"
#include "server/routes/league_services.hpp"

#include <nlohmann/json.hpp>

#include <map>

namespace touchline::front {

namespace {

using nlohmann::json;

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

bool has_released_kind(const nodes::entry_group& group) {
  return released_kind(group.kind) != nullptr;
}

json change_json(const nodes::history_entry& entry) {
  const auto value
    = [](const auto& of) { return of ? json::parse(nodes::direct_json(*of)) : json{}; };
  const auto& fact = entry.facts.front();
  return {{"id", entry.id},
          {"at_ms", entry.handled_ms},
          {"account", entry.cause.by().account()},
          {"from", entry.cause.by().from()},
          {"kind", released_kind(fact.kind)},
          {"team", fact.team},
          {"key", fact.key},
          {"before", fact.kind == HistoryEntry::TRANSFER ? json{} : value(fact.before)},
          {"after", value(fact.after)},
          {"replaced", value(entry.replaced)},
          {"latest", entry.is_latest}};
}

} // namespace

http_response list_changes(const http_request& request, const Grant& holder,
                           const std::string& league, const std::string& season,
                           nodes::league_access& access, nodes::history_reader& reader) {
  if (!sees_all(holder, pyramid_of(league)))
    return response_of(administrators_only());
  for (const auto& why :
       {check_key(field_names::division_key, league), check_key(field_names::season_key, season)})
    if (why)
      return response_of(wrong(INVALID_ARGUMENT, *why));
  const auto parameters = query_parameters(request.query);
  if (!parameters)
    return response_of(wrong(INVALID_ARGUMENT, "The URL's query string cannot be decoded."));
  std::string before;
  for (auto& [name, value] : *parameters) {
    if (name != "after" && name != "before")
      return response_of(
        wrong(INVALID_ARGUMENT,
              "Unknown parameter " + excerpt(name) + ". The parameters are after and before.",
              excerpt(name)));
    before = value;
  }
  wait_for_all_records(access);
  const auto found = reader.read({.season = season,
                                  .desks_of = {league},
                                  .tenants = {std::string{pyramid_of(league)}},
                                  .before = before,
                                  .limit = max_league_changes,
                                  .is_wanted_group = has_released_kind});
  if (!found)
    return response_of(wrong(UNAVAILABLE, records_unavailable()));
  json out{{"changes", json::array()}, {"next", nullptr}, {"complete", true}};
  for (auto& x : found->entries)
    out["changes"].push_back(change_json(x));
  if (found->has_more)
    out["next"] = found->entries.back().id;
  return history_response(out, request);
}

} // namespace touchline::front
