#include "server/history/league_history.hpp"

#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "server/history/history_log.hpp"
#include "server/history/history_text.hpp"
#include "server/history/money_entries.hpp"
#include "server/history/undo_log.hpp"
#include "server/shared/reads/known_seasons.hpp"
#include "touchline/entity.hpp"

#include <algorithm>
#include <set>
#include <sstream>

namespace touchline::server {

namespace {

/// The key under which a division's season is stored: a former one, if it was a separate league
/// then.
std::string stored_key_of(const storage::store& from, const Division& division,
                          const std::string& season) {
  for (const auto& former : division.former_keys())
    if (has_season(from, std::string{"fixture-manager/"}.append(former).append("/").append(season))
          .value_or(false))
      return former;
  return division.league();
}

tl::expected<std::set<HistoryEntry::Kind>, refusal> kinds_named(const std::string& names) {
  std::set<HistoryEntry::Kind> out;
  std::istringstream list{names};
  for (std::string name; std::getline(list, name, ',');) {
    auto kind = HistoryEntry::OTHER;
    if (!HistoryEntry::Kind_Parse(name, &kind))
      return refuse(INVALID_ARGUMENT, '"' + excerpt(name) + "\" is not a kind of history entry.");
    out.insert(kind);
  }
  return out;
}
void set_obstacle(const phrase& why, HistoryEntry& out) {
  out.set_obstacle(why.text());
  out.set_obstacle_phrase(why.json());
}

void name_authors(history_reader& reader, const history_query& query, LeagueHistory& page) {
  history_log log{reader, query};
  for (auto& x : *page.mutable_entries())
    x.set_account_name(holder_name_of(log, x.account(), x.time_ms()));
}

} // namespace

tl::expected<LeagueHistory, refusal> read_league_history(history_reader& reader,
                                                         const League& league,
                                                         const HistoryRequest& request,
                                                         const history_scope& scope) {
  if (auto wrong = check_key(field_names::season_key, request.season()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (request.limit() > max_league_history_entries)
    return refuse(INVALID_ARGUMENT, "The limit must be at most "
                                      + std::to_string(max_league_history_entries)
                                      + " entries per page.");
  const auto kinds = kinds_named(request.kinds());
  if (!kinds)
    return tl::unexpected{kinds.error()};
  history_query query{.season = request.season(),
                      .tenants = {league.pyramid()},
                      .with_money
                      = request.with_money() || std::ranges::any_of(*kinds, is_money_kind),
                      .pyramid = league.pyramid(),
                      .before = request.after().empty() ? request.before() : request.after(),
                      .limit = request.limit() > 0 ? request.limit() : usual_league_history_entries,
                      .with_former_goals = true,
                      .with_undo = true};
  // The present key of a division by any of its keys, and the tenants that teams have left.
  std::map<std::string, std::string> present_keys;
  std::set<std::string> left_tenants;
  for (const auto& division : league.divisions()) {
    present_keys[division.league()] = division.league();
    for (const auto& former : division.former_keys())
      present_keys[former] = division.league();
    const auto key = stored_key_of(reader.store(), division, request.season());
    const std::string tenant{pyramid_of(key)};
    query.seasons_of.push_back(key);
    if (std::ranges::count(query.tenants, tenant) == 0)
      query.tenants.push_back(tenant);
    if (key != division.league() && tenant != league.pyramid())
      left_tenants.insert(tenant);
  }
  for (const auto& cup : league.cups()) {
    present_keys[cup.league()] = cup.league();
    query.seasons_of.push_back(cup.league());
  }
  query.desks_of = query.seasons_of;
  const auto present_key = [&present_keys](const std::string& key) -> const std::string& {
    const auto known = present_keys.find(key);
    return known == present_keys.end() ? key : known->second;
  };
  const auto& only = present_key(request.league());
  if (!only.empty() && !present_keys.contains(only))
    return refuse(NOT_FOUND,
                  phrase("history.no-division", "This league has no division \"{division}\".",
                         {{"division", excerpt(only)}}));
  query.is_wanted_group = [&](const entry_group& group) {
    const auto is_in_scope = [&](const std::string& key) { return scope(group.kind, key); };
    return group.is_listed && (!scope || std::ranges::any_of(group.leagues, is_in_scope))
           && (kinds->empty() || kinds->contains(group.kind))
           && (only.empty() || std::ranges::count(group.leagues, only, present_key) > 0);
  };
  const auto page = reader.read(query);
  if (!page)
    return refuse(UNAVAILABLE,
                  phrase("history.unavailable",
                         "The history cannot be loaded at the moment. Try again shortly."));
  LeagueHistory out;
  out.set_complete(true);
  if (page->has_more)
    out.set_next(page->entries.back().id);
  for (const auto& entry : page->entries) {
    auto& x = *out.add_entries() = describe_entry(entry, league);
    const auto* message = catalogue_data::find(entry.cause.message());
    x.set_id(entry.id);
    x.set_time_ms(entry.handled_ms);
    x.set_account(entry.cause.by().account());
    x.set_from(entry.cause.by().from());
    x.set_message(message ? message->name : "");
    for (const auto& key : entry.leagues)
      x.add_leagues(present_key(key));
    if (entry.mark && entry.mark->undoes)
      x.set_undoes(entry.mark->undoes->id);
    x.set_ruling(entry.mark ? entry.mark->ruling : 0);
    x.set_state(entry.state);
    set_obstacle(entry.obstacle, x);
    if (entry.state != HistoryEntry::UNDOABLE)
      continue;
    const auto key = entry.address.substr(entry.address.find('/') + 1);
    if (left_tenants.contains(std::string{pyramid_of(key.substr(0, key.find('/')))})) {
      x.set_state(HistoryEntry::CLOSED);
      set_obstacle(
        phrase(
          "history.before-joining",
          "This cannot be undone, because it was done before the division joined this league."),
        x);
    } else {
      *x.mutable_undo() = entry.undo;
    }
  }
  name_authors(reader, query, out);
  return out;
}

} // namespace touchline::server
