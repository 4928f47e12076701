#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/administration/undo.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/decisions/decision_steps.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "server/history/decision_entries.hpp"
#include "server/history/queries/history_queries.hpp"
#include "server/history/queries/history_services.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

/// The number of the command that an entry is shown as; 0 for an entry that only follows from one.
/// Some decisions reach a season through another entity: a result that clubs agreed on, a
/// division's part of a schedule change or a team decision, and the start of the next season.
uint32_t decision_of(const history_entry& entry) {
  const auto message = entry.cause.message();
  if (message == number_of<SeasonRelease> && !entry.facts.empty())
    return number_of<SeasonNext>;
  if (message == number_of<TeamReinstate>)
    return number_of<SeasonRestore>;
  const auto is_passed_on = message == number_of<ResultSettle> || message == number_of<ScheduleStep>
                            || (is_decision_step(entry.cause) && !entry.facts.empty());
  return entry.cause.from().empty() || is_passed_on ? message : 0;
}

void describe_decided_match(const history_value& value, Fixture& out) {
  out = history_as<Fixture>(value);
  out.clear_listed();
  out.clear_listed_slot();
}

/// Adds the field that says what a fact decided, if there is one.
void add_decided(const history_fact& fact, History::Entry& out) {
  switch (fact.kind) {
    case HistoryEntry::FIXTURES_CREATED:
      out.set_changed(static_cast<uint32_t>(
        history_as<actors::FixtureManagerEvent::Generated>(fact.after).fixtures_size()));
      break;
    case HistoryEntry::RULES_CHANGED:
      out.set_rules_changed(true);
      break;
    case HistoryEntry::FILE_IMPORTED:
    case HistoryEntry::IMPORT_UNDONE:
      out.mutable_import()->set_id(fact.key);
      out.mutable_import()->set_file(history_as<SeasonImport>(fact.after).file());
      out.mutable_import()->set_undone(fact.kind == HistoryEntry::IMPORT_UNDONE);
      break;
    case HistoryEntry::TEAMS_MERGED:
      out.set_duplicate(fact.team);
      break;
    case HistoryEntry::POINTS_ADJUSTED:
      *out.mutable_adjustment() = history_as<Adjustment>(fact.after);
      break;
    case HistoryEntry::TEAM_WITHDRAWN:
      *out.mutable_withdrawal() = history_as<Withdrawal>(fact.after);
      break;
    case HistoryEntry::SEASON_ENDED_EARLY:
    case HistoryEntry::EARLY_END_CANCELLED:
      out.mutable_ended()->set_how(Ending_Name(history_as<SeasonRules>(fact.after).ending()));
      out.mutable_ended()->set_reason(fact.reason);
      break;
    default:
      break;
  }
}

void describe_decision(const history_entry& entry, History::Entry& out) {
  const auto* message = catalogue_data::find(decision_of(entry));
  out.set_position(entry.position);
  out.set_at_ms(entry.handled_ms);
  out.set_account(entry.cause.by().account());
  out.set_from(entry.cause.by().from());
  out.set_message(message ? message->name : "?");
  uint32_t changed = 0;
  for (const auto& fact : entry.facts)
    if (is_match_change(fact.kind) && ++changed <= max_history_fixtures) {
      auto& match = *out.add_fixtures();
      if (fact.before)
        describe_decided_match(fact.before, *match.mutable_before());
      if (fact.after)
        describe_decided_match(fact.after, *match.mutable_after());
    }
  out.set_changed(changed);
  for (const auto& fact : entry.facts)
    add_decided(fact, out);
  if (!entry.reason.empty())
    out.set_reason(entry.reason);
  if (entry.cause.message() == number_of<ResultCorrect> && changed == 1
      && !out.fixtures(0).after().play_off()) {
    auto& goals = *out.mutable_former_goals()->mutable_goals();
    for (const auto& [number, scorers] : entry.former_goals)
      goals.Add(scorers.begin(), scorers.end());
  }
}

} // namespace

query_result<HistoryGet> list_decisions(const HistoryGet& asked, const league_query& query) {
  if (const auto checked = check_positive_numbers(asked, query); !checked)
    return tl::unexpected{checked.error()};
  const auto address = "fixture-manager/" + asked.league() + '/' + asked.season();
  if (const auto written = query.access.wait_for(address); !written)
    return tl::unexpected{written.error()};
  const size_t limit = asked.has_limit() ? asked.limit() : max_history_entries;
  const auto page = query.services.get<history_services>().history.read(
    {.season = asked.season(),
     .seasons_of = {asked.league()},
     .before_position = asked.has_after() ? asked.after() : asked.before(),
     .limit = std::min(limit, max_history_entries),
     .is_wanted = [](const history_entry& x) { return decision_of(x) != 0; },
     .with_former_goals = true});
  if (!page)
    return refuse(UNAVAILABLE, records_unavailable());
  History out;
  for (const auto& entry : page->entries)
    describe_decision(entry, *out.add_entries());
  if (page->has_more)
    out.set_next(page->entries.back().position);
  return out;
}

} // namespace touchline::server
