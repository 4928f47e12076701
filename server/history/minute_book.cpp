#include "server/history/minute_book.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/season_rules.hpp"
#include "messages/league/administration/undo.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/catalogue.hpp"
#include "server/history/cup_entries.hpp"
#include "server/history/decision_entries.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::server {

namespace {

std::string minute_date(const Fixture& x) {
  if (x.date().empty())
    return "no date";
  return x.date() + (x.time().empty() ? "" : ' ' + x.time());
}

std::string minute_pair(const history_fact& fact, const Fixture& x) {
  return fact.name_of(x.home()) + " v " + fact.name_of(x.away());
}

std::string minute_of_match(const history_fact& fact) {
  const auto& before = history_as<Fixture>(fact.before);
  const auto& after = history_as<Fixture>(fact.after);
  switch (fact.kind) {
    case HistoryEntry::MATCH_ADDED:
      return after.date().empty() ? "was added" : "was added for " + minute_date(after);
    case HistoryEntry::PLAY_OFF_DRAWN:
      return after.date().empty() ? "was drawn as a play-off"
                                  : "was drawn as a play-off for " + minute_date(after);
    case HistoryEntry::MATCH_POSTPONED:
      return after.postponed_from().empty() ? "was postponed"
                                            : "was postponed from " + after.postponed_from();
    case HistoryEntry::MATCH_ABANDONED:
      return after.has_score()
               ? "was abandoned, and the score of " + score_text(after.score()) + " stands"
               : "was abandoned, and will be replayed";
    case HistoryEntry::MATCH_VOIDED:
      return "was declared void";
    case HistoryEntry::MATCH_REMOVED:
      return "was removed from the fixtures";
    case HistoryEntry::RESULT_REMOVED:
      return "had its result removed: it was " + score_text(before.score());
    case HistoryEntry::RESULT_ENTERED:
      return "finished " + score_text(after.score());
    case HistoryEntry::RESULT_CORRECTED:
      return "was corrected from " + score_text(before.score()) + " to "
             + score_text(after.score());
    case HistoryEntry::MATCH_REVERSED:
      return "had its home and away teams swapped";
    case HistoryEntry::MATCH_MOVED:
      if (before.date().empty())
        return "was rearranged for " + minute_date(after);
      return "was moved from " + minute_date(before) + " to " + minute_date(after);
    case HistoryEntry::MATCH_RELOCATED:
      return "was moved to " + venue_text(after, "the home team's ground");
    case HistoryEntry::MATCH_ROUND_CHANGED:
      return "was moved to " + after.round();
    default:
      return "was changed";
  }
}

std::string minute_of_request(const history_fact& fact) {
  const auto& x = history_as<FixtureRequest>(fact.after);
  const auto* verb = x.date().empty() ? "to change " : "to move ";
  const auto what = (x.postponed() ? "to postpone " : verb)
                    + minute_pair(fact, history_as<Fixture>(fact.before))
                    + (x.date().empty() ? "" : " to " + x.date());
  if (x.state() == OPEN)
    return fact.name_of(x.team()) + " asked " + what + '.';
  return "The request from " + fact.name_of(x.team()) + ' ' + what
         + (x.state() == GRANTED ? " was granted." : " was declined.");
}

/// Empty for a fact that the minute book leaves out.
std::string minute_text(const history_entry& entry, const history_fact& fact) {
  if (is_match_change(fact.kind) || fact.kind == HistoryEntry::PLAY_OFF_DRAWN)
    return minute_pair(fact, history_as<Fixture>(fact.after)) + ' ' + minute_of_match(fact) + '.';
  if (is_cup_change(fact.kind))
    return cup_sentence(fact) + '.';
  const auto& team = fact.name_of(fact.team);
  const std::string competition = fact.is_in_cup ? "cup" : "division";
  switch (fact.kind) {
    case HistoryEntry::FIXTURES_CREATED: {
      const auto& x = history_as<actors::FixtureManagerEvent::Generated>(fact.after);
      return "The fixtures were created: " + std::to_string(x.fixtures_size())
             + (x.fixtures_size() == 1 ? " match for " : " matches for ")
             + std::to_string(x.teams_size()) + " teams.";
    }
    case HistoryEntry::REQUEST_MADE:
    case HistoryEntry::REQUEST_ANSWERED:
      return minute_of_request(fact);
    case HistoryEntry::POINTS_ADJUSTED: {
      const int64_t points = history_as<Adjustment>(fact.after).points();
      return std::to_string(std::abs(points)) + (std::abs(points) == 1 ? " point" : " points")
             + (points < 0 ? " deducted from " : " given to ") + team + '.';
    }
    case HistoryEntry::ADJUSTMENT_REMOVED:
    case HistoryEntry::WITHDRAWAL_CANCELLED:
      // decision.undo has a fact of its own for this.
      return entry.cause.message() == number_of<SeasonRestore> || is_decision_step(entry.cause)
               ? "A decision was undone."
               : "";
    case HistoryEntry::DECISION_UNDONE:
      return "A decision was undone.";
    case HistoryEntry::TEAM_ENTERED:
      return team + " joined the " + competition + '.';
    case HistoryEntry::TEAM_WITHDRAWN:
      return team + " withdrew.";
    case HistoryEntry::TEAMS_MERGED:
      return team + " was merged into " + fact.name_of(history_as<Merger>(fact.after).team()) + '.';
    case HistoryEntry::MERGER_CANCELLED:
      return team + " is a separate team again.";
    case HistoryEntry::TEAM_RELEGATED:
      return team + " were relegated.";
    case HistoryEntry::TEAM_RENAMED:
      return team + " was renamed " + history_as<TeamRef>(fact.after).name() + '.';
    case HistoryEntry::DIVISION_RENAMED:
      return "The " + competition + " was renamed " + fact.key + '.';
    case HistoryEntry::DIVISION_SPLIT:
      return "The division was split.";
    case HistoryEntry::RULES_CHANGED:
      return "These rules were changed: "
             + actors::changed_rules(history_as<SeasonRules>(fact.before),
                                     history_as<SeasonRules>(fact.after))
             + '.';
    case HistoryEntry::SEASON_ENDED_EARLY:
      return "The season was ended early.";
    case HistoryEntry::SEASON_COMPLETED:
      return "The season was completed.";
    case HistoryEntry::SEASON_RESUMED:
      return "The season was reopened.";
    case HistoryEntry::SEASON_END_CORRECTED:
      return "The final table was corrected.";
    case HistoryEntry::SEASON_SUCCEEDED:
      return "The " + fact.key + " season was started.";
    case HistoryEntry::SEASON_REMOVED:
      return "The season was removed.";
    default:
      return {};
  }
}

/// The minutes of an entry that the filter lets through.
std::vector<minute> minutes_of(const history_entry& entry, const minute_filter& wanted) {
  std::vector<minute> out;
  for (const auto& fact : entry.facts) {
    minute x{entry.position,         entry.handled_ms, entry.cause.by(), {}, fact.reason, 0, {},
             fact.has_private_reason};
    const auto is_request
      = fact.kind == HistoryEntry::REQUEST_MADE || fact.kind == HistoryEntry::REQUEST_ANSWERED;
    const auto& match = history_as<Fixture>(is_request ? fact.before : fact.after);
    const auto& merger = history_as<Merger>(fact.after ? fact.after : fact.before);
    x.match = match.number();
    if (x.match > 0)
      x.teams = {match.home(), match.away()};
    else if (!merger.team().empty())
      x.teams = {merger.duplicate(), merger.team()};
    else if (!fact.team.empty())
      x.teams = {fact.team};
    if ((wanted.match > 0 && x.match != wanted.match)
        || (!wanted.team.empty() && std::ranges::count(x.teams, wanted.team) == 0))
      continue;
    x.text = minute_text(entry, fact);
    if (!x.text.empty())
      out.push_back(std::move(x));
  }
  return out;
}

} // namespace

storage::result<minute_page> read_minutes(history_reader& reader, const std::string& address,
                                          const minute_filter& wanted) {
  const auto first = address.find('/') + 1;
  const auto last = address.rfind('/');
  std::map<uint64_t, std::vector<minute>> by_position;
  const auto has_minutes = [&](const history_entry& entry) {
    auto& found = by_position[entry.position] = minutes_of(entry, wanted);
    if (entry.position == wanted.before.position)
      found.resize(std::min(found.size(), wanted.before.index));
    return !found.empty();
  };
  const auto until = wanted.before.position;
  const auto page = reader.read({.season = address.substr(last + 1),
                                 .seasons_of = {address.substr(first, last - first)},
                                 .before_position = until > 0 ? until + 1 : 0,
                                 .limit = wanted.limit,
                                 .is_wanted = has_minutes});
  if (!page)
    return tl::unexpected{page.error()};
  minute_page out;
  minute_place oldest;
  auto has_more = page->has_more;
  for (const auto& entry : page->entries) {
    auto& rest = by_position[entry.position];
    for (; !rest.empty() && out.minutes.size() < wanted.limit; rest.pop_back()) {
      out.minutes.push_front(std::move(rest.back()));
      oldest = {entry.position, rest.size() - 1};
    }
    has_more = has_more || !rest.empty();
  }
  if (has_more)
    out.next = oldest;
  return out;
}

} // namespace touchline::server
