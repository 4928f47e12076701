#include "actors/league/match_desk/tariff.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "actors/league/team_manager/squad_rules.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::actors {

namespace {

/// For the team's ledger. Statements describe a fine from its cause, in the reader's language.
std::string ledger_reason(FineCause::Offence offence, const std::string& date) {
  if (offence == FineCause::CARDS)
    return "Cards in the match on " + date;
  const std::string what = offence == FineCause::WALKOVER ? "Walkover conceded" : "Late result";
  return date.empty() ? what : what + " in the match on " + date;
}

TeamFine tariff_fine(const MatchDeskState& desk, const Fixture& match, const std::string& team,
                     FineCause::Offence offence, const Money& amount) {
  TeamFine fine;
  fine.set_league(desk.league());
  fine.set_team(team);
  *fine.mutable_amount() = amount;
  fine.set_reason(ledger_reason(offence, match.date()));
  auto& cause = *fine.mutable_cause();
  cause.set_offence(offence);
  cause.set_league(desk.league());
  cause.set_season(desk.season());
  cause.set_number(match.number());
  cause.set_date(match.date());
  cause.set_other_team(team == match.home() ? match.away() : match.home());
  cause.set_proposed(rules_of(desk).propose_fines());
  return fine;
}

TeamFine refund_of(TeamFine fine) {
  fine.mutable_amount()->set_minor_units(-fine.amount().minor_units());
  return fine;
}

Money card_total(const DeskRules& rules, const MatchSheet& sheet, const std::string& team) {
  Money total;
  for (const auto& x : sheet.cards()) {
    const auto& fine = x.kind() == YELLOW ? rules.yellow_card_fine() : rules.red_card_fine();
    if (x.team() != team || fine.minor_units() == 0)
      continue;
    total.set_currency(fine.currency());
    total.set_minor_units(total.minor_units() + fine.minor_units());
  }
  return total;
}

/// The numbers of yellow and red cards. The team's key may be that of a merged duplicate.
std::pair<int, int> cards_against(const MatchSheet& sheet, const std::string& opponents) {
  std::pair<int, int> counts;
  for (const auto& x : sheet.cards())
    if (x.team() != opponents)
      ++(x.kind() == YELLOW ? counts.first : counts.second);
  return counts;
}

/// Refunds one side's fine for cards, and issues `total` instead. Returns the event for that.
MatchDeskEvent replace_card_fine(const MatchDeskState& desk, const DeskMatch& match, bool away,
                                 const Money& total, const header& head,
                                 decision<MatchDeskEvent>& result) {
  const auto& fixture = match.fixture();
  const auto fine_of = [&](const Money& amount) {
    auto fine = tariff_fine(desk, fixture, away ? fixture.away() : fixture.home(), FineCause::CARDS,
                            amount);
    if (!head.allows(4))
      fine.clear_cause();
    return fine;
  };
  if (const auto& before = away ? match.away_fine() : match.home_fine(); before.minor_units() != 0)
    result.send(refund_of(fine_of(before)));
  if (total.minor_units() != 0)
    result.send(fine_of(total));
  MatchDeskEvent fined;
  fined.mutable_fined()->set_number(fixture.number());
  fined.mutable_fined()->set_away(away);
  *fined.mutable_fined()->mutable_amount() = total;
  return fined;
}

/// A side whose cards are the same in both sheets keeps its fine.
void follow_cards(const MatchDeskState& desk, const DeskMatch& match, const MatchSheet& before,
                  const MatchSheet& after, const header& head, decision<MatchDeskEvent>& result) {
  const auto& fixture = match.fixture();
  for (const bool away : {false, true}) {
    const auto& opponents = away ? fixture.home() : fixture.away();
    const auto total = card_total(rules_of(desk), after, away ? fixture.away() : fixture.home());
    if (cards_against(before, opponents) != cards_against(after, opponents)
        && total.SerializeAsString()
             != (away ? match.away_fine() : match.home_fine()).SerializeAsString())
      result.record(replace_card_fine(desk, match, away, total, head, result));
  }
}

/// The cards of a removed match are not fined.
const MatchSheet& fined_sheet(const DeskMatch& match) {
  return match.fixture().state() == REMOVED ? MatchSheet::default_instance() : match.sheet();
}

/// A merger, or its undo, puts another key in a team's place.
std::string key_in(const Fixture& match, const std::string& team, const std::string& opponents) {
  if (match.home() == opponents)
    return match.away();
  return match.away() == opponents ? match.home() : team;
}

/// Also true if the result was struck out later, because a team left the competition.
bool has_conceded(const Fixture& match, const std::string& team) {
  const auto award = award_of(match);
  return award != BY_GOALS && match.cause() != TEAM_WITHDREW
         && ((team == match.home() && award != TO_HOME)
             || (team == match.away() && award != TO_AWAY));
}

/// Whether a match has a result that counts, or an undo has changed the award of a struck-out one.
bool can_get_walkover_fine(const Fixture& before, const Fixture& after) {
  return after.has_score() || (has_any_result(before) && award_of(before) != award_of(after));
}

/// A result was not late if the match turns out not to have been played by that date.
bool has_cause(const TeamFine& fine, const Fixture& match) {
  if (fine.cause().offence() == FineCause::WALKOVER)
    return has_conceded(match, key_in(match, fine.team(), fine.cause().other_team()));
  return match.date() <= fine.cause().date()
         && (has_any_result(match) ? award_of(match) == BY_GOALS : is_scheduled(match));
}

/// The deadline for a result that the rules set; 0 for none.
int64_t regular_due_ms(const MatchDeskState& desk, const DeskRules& rules, const DeskMatch& match) {
  const auto date = parse_date(match.fixture().date());
  if (rules.late_result_fine().minor_units() == 0 || !date || !is_scheduled(match.fixture()))
    return 0;
  const std::chrono::days days{
    1 + (rules.has_late_result_days() ? rules.late_result_days() : default_late_result_days)};
  return start_of_day_ms(std::chrono::sys_days{*date} + days, desk.time_zone());
}

/// A time that has already passed is not set, so that a new tariff or an imported season fines
/// nobody for the past. An extension after an outage lasts while the deadline stays the same.
void set_result_due(int64_t due, int64_t due_before, const MatchFines& running, const header& head,
                    MatchFines& next) {
  if (due != 0 && due == due_before && running.result_due_ms() > due) {
    next.set_result_due_ms(running.result_due_ms());
    next.set_grace_ms(running.grace_ms());
  } else if (due == running.result_due_ms() || due > head.plausible_ms()) {
    next.set_result_due_ms(due);
  }
}

/// Gives the clubs more time if an outage has kept them from reporting. Running time is counted in
/// steps, and a step that ends during another outage does not count.
bool extend_after_outage(bool is_extended, const header& head, MatchFines& fines) {
  const auto step_ms = head.allows(5) ? int64_t{60} * 60'000 : outage_grace_ms;
  auto left_ms = fines.grace_ms() - (head.plausible_ms() - fines.result_due_ms());
  if (fines.result_due_ms() < head.resumed_ms)
    left_ms = is_extended ? fines.grace_ms() + step_ms : outage_grace_ms;
  else if (fines.grace_ms() == 0 || left_ms <= 0)
    return false;
  fines.set_result_due_ms(head.plausible_ms() + std::min(left_ms, step_ms));
  fines.set_grace_ms(std::max<int64_t>(left_ms - step_ms, 0));
  return true;
}

const DeskMatch& match_at(const MatchDeskState& desk, int index) {
  return index < desk.matches_size() ? desk.matches(index) : DeskMatch::default_instance();
}

} // namespace

std::optional<phrase> check_tariff(const DeskRules& rules) {
  static constexpr field_name fine_amount{"sheet.fine-amount", "The fine"};
  for (const auto* fine : {&rules.yellow_card_fine(), &rules.red_card_fine(),
                           &rules.walkover_fine(), &rules.late_result_fine()})
    if (auto wrong = fine->minor_units() == 0 ? std::nullopt : check_amount(fine_amount, *fine))
      return wrong;
  if (rules.yellow_card_fine().minor_units() != 0 && rules.red_card_fine().minor_units() != 0
      && rules.yellow_card_fine().currency() != rules.red_card_fine().currency())
    return phrase("sheet.fine-currencies",
                  "The fines for yellow and red cards must be in the same currency.");
  if (rules.late_result_days() > max_late_result_days)
    return phrase("sheet.late-result-days",
                  "The time for reporting a result can be at most {most} days.",
                  {{"most", max_late_result_days}});
  return std::nullopt;
}

void fine_for_cards(const MatchDeskState& desk, const DeskMatch& match, const MatchSheet& sheet,
                    const header& head, decision<MatchDeskEvent>& result) {
  follow_cards(desk, match, match.sheet(), sheet, head, result);
}

void fine_for_late_results(const MatchDeskState& desk, int64_t time_ms, const header& head,
                           decision<MatchDeskEvent>& result) {
  for (const auto& match : desk.matches()) {
    if (const auto due = match.tariff().result_due_ms(); due == 0 || due > time_ms)
      continue;
    auto next = match.tariff();
    const auto is_extended = next.result_due_ms() > regular_due_ms(desk, rules_of(desk), match);
    if (!match.has_referee() && !(match.has_home() && match.has_away())
        && extend_after_outage(is_extended, head, next)) {
      *result.events.emplace_back().mutable_tariff_applied() = std::move(next);
      continue;
    }
    next.clear_result_due_ms();
    next.clear_grace_ms();
    const auto& fixture = match.fixture();
    for (const bool away : {false, true})
      if (!match.has_referee() && !(away ? match.has_away() : match.has_home()))
        result.send(*next.add_fines()
                    = tariff_fine(desk, fixture, away ? fixture.away() : fixture.home(),
                                  FineCause::LATE_RESULT, rules_of(desk).late_result_fine()));
    *result.events.emplace_back().mutable_tariff_applied() = std::move(next);
  }
}

void apply_tariff(const MatchDeskState& before, const MatchDeskState& after, const header& head,
                  decision<MatchDeskEvent>& result) {
  if (!head.allows(4))
    return;
  for (int i = after.matches_size(); i < before.matches_size(); ++i) {
    for (const auto& fine : before.matches(i).tariff().fines())
      result.send(refund_of(fine));
    for (const bool away : {false, true})
      replace_card_fine(before, before.matches(i), away, {}, head, result);
  }
  const auto rules = rules_of(after);
  const auto old_rules = rules_of(before);
  for (int i = 0; i < after.matches_size(); ++i) {
    const auto& match = after.matches(i);
    const auto& fixture = match.fixture();
    const auto& was = match_at(before, i);
    if ((was.fixture().state() == REMOVED) != (fixture.state() == REMOVED))
      follow_cards(after, match, fined_sheet(was), fined_sheet(match), head, result);
    const auto sent = result.messages.size();
    MatchFines next;
    for (const auto& fine : match.tariff().fines())
      if (has_cause(fine, fixture))
        *next.add_fines() = fine;
      else
        result.send(refund_of(fine));
    // A desk that is only now learning its season would fine old walkovers.
    if (before.known() && rules.walkover_fine().minor_units() != 0
        && can_get_walkover_fine(was.fixture(), fixture))
      for (const auto& [team, opponents] :
           {std::pair{fixture.home(), fixture.away()}, std::pair{fixture.away(), fixture.home()}})
        if (has_conceded(fixture, team)
            && !has_conceded(was.fixture(), key_in(was.fixture(), team, opponents)))
          result.send(*next.add_fines() = tariff_fine(after, fixture, team, FineCause::WALKOVER,
                                                      rules.walkover_fine()));
    if (next.fines().empty())
      set_result_due(regular_due_ms(after, rules, match), regular_due_ms(before, old_rules, was),
                     match.tariff(), head, next);
    if (result.messages.size() == sent && next.result_due_ms() == match.tariff().result_due_ms())
      continue;
    next.set_number(fixture.number());
    *result.events.emplace_back().mutable_tariff_applied() = std::move(next);
  }
}

} // namespace touchline::actors
