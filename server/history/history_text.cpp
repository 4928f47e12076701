#include "server/history/history_text.hpp"

#include "actors/fixture_manager/fixture_manager.pb.h"
#include "actors/identity/identity.pb.h"
#include "actors/match_values.hpp"
#include "actors/pyramid/league_description.hpp"
#include "messages/amount_text.hpp"
#include "messages/calendars.hpp"
#include "messages/clubs.pb.h"
#include "messages/grounds.pb.h"
#include "messages/match_rules.hpp"
#include "messages/match_sheets.pb.h"
#include "messages/runtime/catalogue.hpp"
#include "messages/seasons.hpp"
#include "messages/site.pb.h"
#include "messages/sponsors.pb.h"
#include "messages/teams.pb.h"
#include "messages/transfers.pb.h"
#include "messages/undo.hpp"
#include "server/history/field_changes.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <cstdlib>

namespace touchline::nodes {

namespace {

std::string count_of(int64_t count, std::string_view one, std::string_view several) {
  return fmt::format("{} {}", count, count == 1 ? one : several);
}

// -- matches --------------------------------------------------------------------------------------

std::string spoken_kick_off(const Fixture& match) {
  return spoken_date(match.date()) + (match.time().empty() ? "" : " at " + match.time());
}

std::string spoken_match(const history_fact& fact, const Fixture& match) {
  return fact.name_of(match.home()) + " v " + fact.name_of(match.away());
}

/// "2–1", or "0–3 (awarded to Bay)".
std::string spoken_score(const history_fact& fact, const Fixture& match) {
  auto score = match.score();
  if (score.award() != TO_HOME && score.award() != TO_AWAY)
    return score_text(score, "–");
  const auto winner = fact.name_of(score.award() == TO_HOME ? match.home() : match.away());
  score.clear_award();
  return score.home() + score.away() == 0
           ? "a walkover for " + winner
           : fmt::format("{} (awarded to {})", score_text(score, "–"), winner);
}

std::string spoken_move(const Fixture& before, const Fixture& after) {
  if (before.date().empty())
    return "was rearranged for " + spoken_kick_off(after);
  if (before.date() == after.date() && !after.time().empty())
    return fmt::format("now kicks off at {} on {}", after.time(), spoken_date(after.date()));
  return fmt::format("was moved from {} to {}", spoken_date(before.date()), spoken_kick_off(after));
}

std::string match_predicate(const history_fact& fact) {
  const auto& before = history_as<Fixture>(fact.before);
  const auto& after = history_as<Fixture>(fact.after);
  const auto on_date = after.date().empty() ? "" : " for " + spoken_kick_off(after);
  switch (fact.kind) {
    case HistoryEntry::RESULT_ENTERED:
      return (after.score().award() == BY_GOALS ? "finished " : "was recorded as ")
             + spoken_score(fact, after);
    case HistoryEntry::RESULT_CORRECTED:
      return has_same_score(before, after)
               ? "had its scorers corrected"
               : fmt::format("was corrected from {} to {}", spoken_score(fact, before),
                             spoken_score(fact, after));
    case HistoryEntry::RESULT_REMOVED:
      return "had its result removed: it was " + spoken_score(fact, before);
    case HistoryEntry::MATCH_ADDED:
      return (after.decider() ? "was added as a decider" : "was added") + on_date;
    case HistoryEntry::PLAY_OFF_DRAWN:
      return "was drawn as a play-off" + on_date;
    case HistoryEntry::MATCH_REMOVED:
      return "was removed from the fixtures";
    case HistoryEntry::MATCH_POSTPONED:
      return before.date().empty() ? "was postponed"
                                   : "was postponed from " + spoken_date(before.date());
    case HistoryEntry::MATCH_ABANDONED:
      return after.has_score() ? "was abandoned, and stands at " + spoken_score(fact, after)
                               : "was abandoned, and will be replayed";
    case HistoryEntry::MATCH_VOIDED:
      return "was declared void";
    case HistoryEntry::MATCH_MOVED:
      return spoken_move(before, after);
    case HistoryEntry::MATCH_REVERSED:
      return "was reversed: " + fact.name_of(after.home()) + " are now at home";
    case HistoryEntry::MATCH_RELOCATED:
      return "was moved to " + venue_text(after, "the home team's ground");
    case HistoryEntry::MATCH_ROUND_CHANGED:
      return "was moved to " + after.round();
    default:
      return is_void(before) && !is_void(after) ? "is back in the fixtures" : "was updated";
  }
}

std::string match_sentence(const history_fact& fact) {
  const auto& named = fact.kind == HistoryEntry::MATCH_REVERSED ? fact.before : fact.after;
  return spoken_match(fact, history_as<Fixture>(named)) + ' ' + match_predicate(fact);
}

std::string several_matches_sentence(const std::vector<const history_fact*>& matches) {
  const auto& first = *matches.front();
  const auto& date = history_as<Fixture>(first.before).date();
  const auto all = [&matches](auto holds) { return std::ranges::all_of(matches, holds); };
  std::string verb = "changed";
  if (all([&first](auto* x) { return x->kind == first.kind; })) {
    static const std::map<HistoryEntry::Kind, std::string> verbs{
      {HistoryEntry::MATCH_POSTPONED, "postponed"},
      {HistoryEntry::MATCH_MOVED, "rearranged"},
      {HistoryEntry::MATCH_REVERSED, "reversed"},
      {HistoryEntry::MATCH_VOIDED, "declared void"},
      {HistoryEntry::MATCH_ADDED, "added"},
      {HistoryEntry::MATCH_REMOVED, "removed"},
      {HistoryEntry::PLAY_OFF_DRAWN, "drawn for the play-offs"}};
    if (const auto known = verbs.find(first.kind); known != verbs.end())
      verb = known->second;
    if (first.kind == HistoryEntry::MATCH_POSTPONED && !date.empty()
        && all([&date](auto* x) { return history_as<Fixture>(x->before).date() == date; }))
      verb += " from " + spoken_date(date);
  }
  return fmt::format("{} matches were {}", matches.size(), verb);
}

// -- decisions about a season ---------------------------------------------------------------------

std::string request_sentence(const history_fact& fact) {
  const auto& request = history_as<FixtureRequest>(fact.after);
  const auto what
    = fmt::format("to {} {}{}", request.postponed() ? "postpone" : "rearrange",
                  spoken_match(fact, history_as<Fixture>(fact.before)),
                  request.date().empty() ? "" : " for " + spoken_date(request.date()));
  const auto team = fact.name_of(fact.team);
  if (request.state() == OPEN)
    return team + " asked " + what;
  return fmt::format("The request from {} {} was {}", team, what,
                     request.state() == GRANTED ? "granted" : "declined");
}

std::string points_sentence(const history_fact& fact) {
  const int64_t points = history_as<Adjustment>(fact.after ? fact.after : fact.before).points();
  const auto size = count_of(std::abs(points), "point", "points");
  const auto team = fact.name_of(fact.team);
  if (!fact.after)
    return fmt::format("The {} of {} {} {} was cancelled", points < 0 ? "deduction" : "award", size,
                       points < 0 ? "from" : "to", team);
  return fmt::format("{} {} {} {}", size, std::abs(points) == 1 ? "was" : "were",
                     points < 0 ? "deducted from" : "given to", team);
}

std::string ending_sentence(Ending how) {
  if (how == WITHOUT_RESULT)
    return "The season was ended early, without a result";
  return how == ON_POINTS_PER_GAME ? "The season was ended early, on points per game"
                                   : "The season was ended early, with the table as it stood";
}

std::string decision_sentence(const history_fact& fact) {
  const auto team = fact.name_of(fact.team);
  switch (fact.kind) {
    case HistoryEntry::FIXTURES_CREATED: {
      const auto& list = history_as<actors::FixtureManagerEvent::Generated>(fact.after);
      return fmt::format("The fixtures were created: {} for {} teams",
                         count_of(list.fixtures_size(), "match", "matches"), list.teams_size());
    }
    case HistoryEntry::REQUEST_MADE:
    case HistoryEntry::REQUEST_ANSWERED:
      return request_sentence(fact);
    case HistoryEntry::POINTS_ADJUSTED:
    case HistoryEntry::ADJUSTMENT_REMOVED:
      return points_sentence(fact);
    case HistoryEntry::TEAM_ENTERED:
      return team + " joined the division";
    case HistoryEntry::TEAM_WITHDRAWN:
      return team
             + (history_as<Withdrawal>(fact.after).results_stand()
                  ? " withdrew, and their results stand"
                  : " withdrew, and their results no longer count");
    case HistoryEntry::WITHDRAWAL_CANCELLED:
      return "The withdrawal of " + team + " was cancelled";
    case HistoryEntry::TEAMS_MERGED:
      return team + " was merged into " + fact.name_of(history_as<Merger>(fact.after).team());
    case HistoryEntry::MERGER_CANCELLED:
      return team + " is a separate team again";
    case HistoryEntry::TEAM_RELEGATED:
      return team + " were relegated";
    case HistoryEntry::DIVISION_RENAMED:
      return history_as<FixtureList>(fact.before).league_name() + " was renamed " + fact.key;
    case HistoryEntry::DIVISION_SPLIT:
      return "The division was split";
    case HistoryEntry::RULES_CHANGED:
      return "The division's rules were changed";
    case HistoryEntry::SEASON_ENDED_EARLY:
      return ending_sentence(history_as<SeasonRules>(fact.after).ending());
    case HistoryEntry::EARLY_END_CANCELLED:
    case HistoryEntry::SEASON_RESUMED:
      return "The season was reopened";
    case HistoryEntry::SEASON_COMPLETED:
      return "The season was completed";
    case HistoryEntry::SEASON_END_CORRECTED:
      return "The final table was corrected";
    case HistoryEntry::SEASON_SUCCEEDED:
      return "The " + fact.key + " season was started";
    case HistoryEntry::SEASON_REMOVED:
      return "The season was removed";
    case HistoryEntry::FILE_IMPORTED: {
      const auto& file = history_as<SeasonImport>(fact.after).file();
      return (file.empty() ? "A file" : file) + " was imported";
    }
    case HistoryEntry::IMPORT_UNDONE:
      return "An import was undone";
    default:
      return "A decision was undone";
  }
}

// -- everything else ------------------------------------------------------------------------------

/// "NAME was created", "was renamed", "was updated" or "was removed".
template <class Thing>
std::string lifecycle_sentence(const history_fact& fact, std::string_view noun) {
  const auto& before = history_as<Thing>(fact.before).name();
  const auto& after = history_as<Thing>(fact.after).name();
  if (!fact.before)
    return fmt::format("The {} {} was added", noun, after);
  if (!fact.after)
    return fmt::format("The {} {} was removed", noun, before);
  return before == after ? fmt::format("The {} {} was updated", noun, after)
                         : fmt::format("The {} {} was renamed {}", noun, before, after);
}

std::string player_sentence(const history_fact& fact) {
  const auto& name = history_as<Player>(fact.after ? fact.after : fact.before).name();
  const auto team = fact.name_of(fact.team);
  if (!fact.before)
    return name + " was registered with " + team;
  return fact.after ? name + " of " + team + " was updated" : name + " was released by " + team;
}

std::string transfer_sentence(const history_fact& fact) {
  const auto& x = history_as<TransferDetails>(fact.after);
  return x.player().name() + " was transferred"
         + (x.from_team().empty() ? "" : " from " + fact.name_of(x.from_team()))
         + (x.to_team().empty() ? " out of the league" : " to " + fact.name_of(x.to_team()))
         + (x.fee().minor_units() == 0 ? "" : " for " + amount_text(x.fee()));
}

std::string fine_sentence(const history_fact& fact) {
  auto amount = history_as<TeamFine>(fact.after).amount();
  const auto is_refund = amount.minor_units() < 0;
  amount.set_minor_units(std::abs(amount.minor_units()));
  return fact.name_of(fact.team) + (is_refund ? " were refunded a fine of " : " were fined ")
         + amount_text(amount);
}

std::string suspension_sentence(const history_fact& fact) {
  const auto& x = history_as<Suspension>(fact.after);
  const auto who = x.name() + " of " + fact.name_of(fact.team);
  return x.matches() == 0 ? "The suspension of " + who + " was lifted"
                          : who + " was suspended for " + count_of(x.matches(), "match", "matches");
}

std::string division_name(const League& league, const std::string& key) {
  for (const auto& x : league.divisions())
    if (actors::has_key(x, key))
      return x.name();
  return key;
}

void add_division_changes(const League& before, const League& after, HistoryEntry& out) {
  for (const auto& x : after.divisions()) {
    const auto* old = actors::find_division(before, x.league());
    if (!old) {
      out.add_details("Division added: " + x.name());
      continue;
    }
    for (const auto& line :
         field_changes({HistoryEntry::LEAGUE, history_copy(*old), history_copy(x)}))
      out.add_details(fmt::format("{} – {}", x.name(), line));
  }
  for (const auto& x : before.divisions())
    if (!actors::lists_key(after, x.league()))
      out.add_details("Division removed: " + x.name());
}

void add_rollover_moves(const RolloverPlan& plan, HistoryEntry& out) {
  static const std::map<MoveKind, std::string> verbs{{PROMOTED, "were promoted to"},
                                                     {RELEGATED, "were relegated to"},
                                                     {MOVED, "were moved to"},
                                                     {JOINS, "joined"}};
  for (const auto& division : plan.divisions())
    for (const auto& team : division.teams())
      if (const auto verb = verbs.find(team.move()); verb != verbs.end())
        out.add_details(fmt::format("{} {} {}", team.name(), verb->second, division.name()));
  for (const auto& team : plan.leaving())
    out.add_details(team.name() + " left the league");
}

void add_fact_details(const history_fact& fact, HistoryEntry& out) {
  if (fact.kind == HistoryEntry::RULES_CHANGED
      || (fact.kind >= HistoryEntry::TEAM && fact.kind != HistoryEntry::SUSPENSION))
    for (auto& line : field_changes(fact))
      out.add_details(std::move(line));
  add_division_changes(history_as<League>(fact.before), history_as<League>(fact.after), out);
  add_rollover_moves(history_as<RolloverPlan>(fact.after), out);
}

std::string league_rules_sentence(const history_fact& fact) {
  const auto audience = history_as<LeagueRules>(fact.after).disclosure().audience();
  if (audience == history_as<LeagueRules>(fact.before).disclosure().audience())
    return "Squad sizes, transfer windows or published details were changed";
  return audience == EVERYBODY      ? "The league was made public"
         : audience == OWN_ACCOUNTS ? "The league was made private"
                                    : "The league's visibility was changed";
}

std::string change_sentence(const history_fact& fact, const League& league) {
  const auto& value = fact.after ? fact.after : fact.before;
  switch (fact.kind) {
    case HistoryEntry::TEAM:
      return lifecycle_sentence<TeamUpdate>(fact, "team");
    case HistoryEntry::SQUAD_RULES:
      return league_rules_sentence(fact);
    case HistoryEntry::PLAYER:
      return player_sentence(fact);
    case HistoryEntry::FINE:
      return fine_sentence(fact);
    case HistoryEntry::TRANSFER:
      return transfer_sentence(fact);
    case HistoryEntry::SPONSOR:
      return lifecycle_sentence<SponsorCreate>(fact, "sponsor");
    case HistoryEntry::ACCOUNT:
      return "The account of " + history_as<actors::AccountRights>(value).name()
             + (fact.before ? " was updated" : " was created");
    case HistoryEntry::INVITATION:
      return history_as<actors::AccountRights>(value).name() + " was given a new invitation";
    case HistoryEntry::SITE:
      return "The public pages were changed";
    case HistoryEntry::HIDDEN_PERSON:
      return history_as<HiddenPerson>(value).name()
             + (fact.after ? " was hidden from the public pages"
                           : " is shown on the public pages again");
    case HistoryEntry::DESK_RULES:
      return "The rules for clubs and referees were changed";
    case HistoryEntry::SUSPENSION:
      return suspension_sentence(fact);
    case HistoryEntry::CLUB:
      return lifecycle_sentence<Club>(fact, "club");
    case HistoryEntry::GROUND:
      return lifecycle_sentence<Ground>(fact, "ground");
    case HistoryEntry::CALENDAR:
      return fact.before ? "The calendar was changed" : "The calendar was set";
    case HistoryEntry::TEAM_MOVE: {
      const auto& move = history_as<TeamMove>(value);
      if (move.from_league() == move.to_league())
        return fmt::format("{} were given matches in {}", fact.name_of(fact.key),
                           division_name(league, move.to_league()));
      return fmt::format("{} were moved from {} to {}", fact.name_of(fact.key),
                         division_name(league, move.from_league()),
                         division_name(league, move.to_league()));
    }
    case HistoryEntry::ROLLOVER:
      return "The " + history_as<RolloverPlan>(value).next_season() + " season was started";
    case HistoryEntry::LEAGUE_JOINED:
      return fact.key + " joined the league as a division";
    default:
      return fact.before ? "The league's settings or divisions were changed"
                         : "The league was set up";
  }
}

bool is_about_one_match(const history_fact& fact) {
  return is_match_change(fact.kind) || fact.kind == HistoryEntry::PLAY_OFF_DRAWN;
}

/// The fact that a record's other facts follow from; null if that is the change of its matches.
const history_fact* leading_fact(const history_entry& entry) {
  // These explain the changes of matches.
  for (const auto kind :
       {HistoryEntry::IMPORT_UNDONE, HistoryEntry::TEAM_WITHDRAWN,
        HistoryEntry::WITHDRAWAL_CANCELLED, HistoryEntry::TEAMS_MERGED,
        HistoryEntry::MERGER_CANCELLED, HistoryEntry::SEASON_ENDED_EARLY,
        HistoryEntry::EARLY_END_CANCELLED, HistoryEntry::RULES_CHANGED,
        HistoryEntry::DIVISION_SPLIT, HistoryEntry::TEAM_ENTERED, HistoryEntry::REQUEST_ANSWERED})
    if (const auto found = std::ranges::find(entry.facts, kind, &history_fact::kind);
        found != entry.facts.end())
      return &*found;
  const auto is_about_matches = std::ranges::any_of(entry.facts, [](const history_fact& x) {
    return is_about_one_match(x) || x.kind == HistoryEntry::MATCHES_CHANGED;
  });
  return is_about_matches || entry.facts.empty() ? nullptr : &entry.facts.front();
}

void list_matches(const history_entry& entry, const std::vector<const history_fact*>& matches,
                  bool with_sentences, HistoryEntry& out) {
  out.set_changed(static_cast<uint32_t>(matches.size()));
  for (const auto* fact : matches) {
    if (out.matches_size() == max_listed_history_matches) {
      out.add_details(fmt::format("and {} more", matches.size() - max_listed_history_matches));
      return;
    }
    auto& listed = *out.add_matches();
    listed.set_league(fact->key.empty() ? entry.leagues.front() : fact->key);
    if (fact->before)
      *listed.mutable_before() = actors::as_told(history_as<Fixture>(fact->before));
    *listed.mutable_after() = actors::as_told(history_as<Fixture>(fact->after));
    if (with_sentences)
      out.add_details(match_sentence(*fact));
  }
}

} // namespace

HistoryEntry::Kind kind_of_entry(const history_entry& entry) {
  if (const auto* leading = leading_fact(entry))
    return leading->kind;
  return std::ranges::count_if(entry.facts, is_about_one_match) == 1
           ? std::ranges::find_if(entry.facts, is_about_one_match)->kind
           : HistoryEntry::MATCHES_CHANGED;
}

HistoryEntry describe_entry(const history_entry& entry, const League& league) {
  std::vector<const history_fact*> matches;
  std::vector<std::string> closed;
  for (const auto& fact : entry.facts)
    if (is_about_one_match(fact))
      matches.push_back(&fact);
    else if (const auto& dates = history_as<DateRange>(fact.after); !dates.start().empty())
      closed.push_back(spoken_date(dates.start())
                       + (dates.end().empty() ? "" : " to " + spoken_date(dates.end())));
  const auto message = entry.cause.message();
  const auto is_undo
    = message
        == number_of<
          SeasonRestore> || message == number_of<DecisionUndo> || message == number_of<ScheduleUndo>;
  const auto* leading = leading_fact(entry);
  HistoryEntry out;
  out.set_kind(kind_of_entry(entry));
  out.set_reason(entry.reason);
  if (leading) {
    out.set_team(leading->team);
    out.set_text(leading->kind < HistoryEntry::TEAM ? decision_sentence(*leading)
                                                    : change_sentence(*leading, league));
    if (!leading->reason.empty())
      out.set_reason(leading->reason);
    add_fact_details(*leading, out);
  } else if (matches.size() == 1) {
    out.set_text(match_sentence(*matches.front()));
  } else if (!matches.empty()) {
    out.set_text(several_matches_sentence(matches));
  } else {
    out.set_text(is_undo ? "Closed dates were opened again" : "Dates were closed in the calendar");
  }
  // A restored match has its earlier reason again, which is not the reason of the undo.
  if (!leading && !matches.empty() && out.reason().empty() && !is_undo)
    out.set_reason(matches.front()->reason);
  for (const auto& dates : closed)
    out.add_details("No matches on " + dates);
  list_matches(entry, matches, leading || matches.size() > 1, out);
  return out;
}

} // namespace touchline::nodes
