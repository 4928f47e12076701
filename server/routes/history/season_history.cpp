#include "server/routes/history/season_history.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/records/direct_json.hpp"
#include "server/routes/league_services.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>

namespace touchline::front {

namespace {

using nlohmann::json;

struct page_request {
  /// 0 for the newest.
  uint64_t before = 0;
  uint64_t limit = max_history_entries;
};

tl::expected<page_request, problem> read_request(const http_request& request) {
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return tl::unexpected{wrong(INVALID_ARGUMENT, "The URL's query string cannot be decoded.")};
  page_request out;
  for (auto& [name, value] : *parameters) {
    auto* to = name == "after" || name == "before" ? &out.before
               : name == "limit"                   ? &out.limit
                                                   : nullptr;
    const auto* end = value.data() + value.size();
    if (!to || std::from_chars(value.data(), end, *to).ptr != end || *to == 0)
      return tl::unexpected{
        wrong(INVALID_ARGUMENT,
              "The parameters are after, before and limit, and each must be a positive number.",
              excerpt(name))};
  }
  out.limit = std::min<uint64_t>(out.limit, max_history_entries);
  return out;
}

/// The number of the command that an entry is shown as; 0 for an entry that only follows from one.
/// Three decisions reach a season through another entity: a result that clubs agreed on, a
/// division's part of a schedule change, and the start of the next season.
uint32_t decision_of(const nodes::history_entry& entry) {
  const auto message = entry.cause.message();
  if (message == number_of<SeasonRelease> && !entry.facts.empty())
    return number_of<SeasonNext>;
  const auto is_passed_on
    = message == number_of<ResultSettle> || message == number_of<ScheduleStep>;
  return entry.cause.from().empty() || is_passed_on ? message : 0;
}

json decided_json(const google::protobuf::Message& x) {
  return json::parse(nodes::direct_json(x));
}

json decided_match_json(const nodes::history_value& value) {
  if (!value)
    return nullptr;
  auto match = nodes::history_as<Fixture>(value);
  match.clear_listed();
  match.clear_listed_slot();
  return decided_json(match);
}

/// Adds the field that says what a fact decided, if there is one.
void add_decided(const nodes::history_fact& fact, json& out) {
  switch (fact.kind) {
    case HistoryEntry::FIXTURES_CREATED:
      out["changed"]
        = nodes::history_as<actors::FixtureManagerEvent::Generated>(fact.after).fixtures_size();
      break;
    case HistoryEntry::RULES_CHANGED:
      out["rules_changed"] = true;
      break;
    case HistoryEntry::FILE_IMPORTED:
    case HistoryEntry::IMPORT_UNDONE:
      out["import"] = {{"id", fact.key},
                       {"file", nodes::history_as<SeasonImport>(fact.after).file()},
                       {"undone", fact.kind == HistoryEntry::IMPORT_UNDONE}};
      break;
    case HistoryEntry::TEAMS_MERGED:
      out["duplicate"] = fact.team;
      break;
    case HistoryEntry::POINTS_ADJUSTED:
      out["adjustment"] = decided_json(*fact.after);
      break;
    case HistoryEntry::TEAM_WITHDRAWN:
      out["withdrawal"] = decided_json(*fact.after);
      break;
    case HistoryEntry::SEASON_ENDED_EARLY:
    case HistoryEntry::EARLY_END_CANCELLED:
      out["ended"] = {{"how", Ending_Name(nodes::history_as<SeasonRules>(fact.after).ending())},
                      {"reason", fact.reason}};
      break;
    default:
      break;
  }
}

json decision_json(const nodes::history_entry& entry) {
  const auto* message = catalogue_data::find(decision_of(entry));
  json out{{"position", entry.position},
           {"at_ms", entry.handled_ms},
           {"account", entry.cause.by().account()},
           {"from", entry.cause.by().from()},
           {"message", message ? message->name : "?"},
           {"fixtures", json::array()}};
  size_t changed = 0;
  const Fixture* last = nullptr;
  for (const auto& fact : entry.facts)
    if (nodes::is_match_change(fact.kind) && ++changed <= max_history_fixtures) {
      last = &nodes::history_as<Fixture>(fact.after);
      out["fixtures"].push_back(
        {{"before", decided_match_json(fact.before)}, {"after", decided_match_json(fact.after)}});
    }
  out["changed"] = changed;
  for (const auto& fact : entry.facts)
    add_decided(fact, out);
  if (!entry.reason.empty())
    out["reason"] = entry.reason;
  if (entry.cause.message() == number_of<ResultCorrect> && changed == 1 && last != nullptr
      && !last->play_off()) {
    auto& goals = out["former_goals"] = json::array();
    for (const auto& [number, scorers] : entry.former_goals)
      for (const auto& goal : scorers)
        goals.push_back(decided_json(goal));
  }
  return out;
}

} // namespace

http_response season_history(const http_request& request, const Grant& holder,
                             const std::string& league, const std::string& season,
                             nodes::history_reader& reader) {
  auto asked = read_request(request);
  if (!asked)
    return response_of(asked.error());
  if (!sees_all(holder, pyramid_of(league)))
    return response_of(administrators_only());
  const auto is_wanted = [](const nodes::history_entry& x) { return decision_of(x) != 0; };
  const auto page = reader.read({.season = season,
                                 .seasons_of = {league},
                                 .before_position = asked->before,
                                 .limit = asked->limit,
                                 .is_wanted = is_wanted,
                                 .with_former_goals = true});
  if (!page)
    return response_of(wrong(UNAVAILABLE, records_unavailable()));
  json out{{"entries", json::array()}, {"next", nullptr}};
  for (const auto& entry : page->entries)
    out["entries"].push_back(decision_json(entry));
  if (page->has_more)
    out["next"] = page->entries.back().position;
  return history_response(out, request);
}

} // namespace touchline::front
