#include "actors/league/match_desk/fines/result_deadlines.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/fines/tariff.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <chrono>

namespace touchline::actors {

namespace {

/// The deadline for a result that the rules set; 0 for none.
int64_t regular_due_ms(const MatchDeskState& desk, const DeskRules& rules, const DeskMatch& match) {
  const auto date = parse_date(match.fixture().date());
  if (rules.late_result_fine().minor_units() == 0 || !date || !is_scheduled(match.fixture()))
    return 0;
  const std::chrono::days days{
    1 + (rules.has_late_result_days() ? rules.late_result_days() : default_late_result_days)};
  return start_of_day_ms(std::chrono::sys_days{*date} + days, desk.time_zone());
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

/// A report counts even if a change to the match has discarded it since. So does the opponents',
/// once it is about to become the result.
bool has_reported(const DeskMatch& match, bool away) {
  return match.settling() || match.has_referee() || (away ? match.has_away() : match.has_home())
         || (away ? match.away_reported_for() : match.home_reported_for())
              >= match.fixture().date();
}

bool is_fine_about_result(const TeamFine& fine) {
  return fine.cause().offence() != FineCause::CARDS;
}

} // namespace

result_deadlines::result_deadlines(const MatchDeskState& before, const MatchDeskState& after,
                                   const header& head)
  : before_{before},
    after_{after},
    head_{head},
    old_rules_{rules_of(before)},
    rules_{rules_of(after)} {}

void result_deadlines::follow(const DeskMatch& was, const DeskMatch& match, bool is_undo,
                              MatchFines& fines) const {
  const auto running = fines.result_due_ms();
  const auto due = std::ranges::any_of(fines.fines(), is_fine_about_result)
                     ? 0
                     : regular_due_ms(after_, rules_, match);
  const auto is_put_back = is_undo && running != was.tariff().result_due_ms();
  // An extension lasts while the deadline stays the same.
  const auto is_extended
    = due != 0 && running > due && (is_put_back || due == regular_due_ms(before_, old_rules_, was));
  if (!is_extended) {
    // A time that has already passed is not set, so that a new tariff or an imported season fines
    // nobody for the past.
    fines.set_result_due_ms(due == running || due > head_.plausible_ms() ? due : 0);
    fines.clear_grace_ms();
  }
  if (is_put_back && fines.result_due_ms() != 0 && fines.result_due_ms() <= head_.plausible_ms()) {
    fines.set_result_due_ms(head_.plausible_ms() + outage_grace_ms);
    fines.clear_grace_ms();
  }
}

std::vector<bool> sides_late_at_deadline(const MatchDeskState& desk, const DeskMatch& match,
                                         const header& head, MatchFines& fines) {
  std::vector<bool> late;
  for (const auto away : {false, true})
    if (!has_reported(match, away))
      late.push_back(away);
  const auto is_extended = fines.result_due_ms() > regular_due_ms(desk, rules_of(desk), match);
  if (!late.empty() && extend_after_outage(is_extended, head, fines))
    return {};
  fines.clear_result_due_ms();
  fines.clear_grace_ms();
  return late;
}

} // namespace touchline::actors
