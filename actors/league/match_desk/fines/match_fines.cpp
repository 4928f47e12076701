#include "actors/league/match_desk/fines/match_fines.hpp"

#include "actors/league/compatibility/old_card_fines.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/fines/card_terms.hpp"
#include "actors/league/match_desk/fines/result_deadlines.hpp"
#include "actors/league/match_desk/fines/tariff.hpp"
#include "actors/league/match_desk/match_sides.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.hpp"

#include <algorithm>
#include <ranges>
#include <vector>

namespace touchline::actors {

namespace {

using fine_list = std::vector<TeamFine>;

bool is_same_money(const Money& a, const Money& b) {
  return a.currency() == b.currency() && a.minor_units() == b.minor_units();
}

bool has_fine(const fine_list& all, const TeamFine& fine) {
  return std::ranges::contains(all, fine.SerializeAsString(), &TeamFine::SerializeAsString);
}

uint32_t conceding_ruling(const DeskMatch& match, bool away) {
  return away ? match.rulings().away_conceded() : match.rulings().home_conceded();
}

// -- what is due ----------------------------------------------------------------------------------

/// A side's fines for one offence, newest first.
auto fines_of_side(const fine_list& incurred, const DeskMatch& match, bool away,
                   FineCause::Offence offence) {
  return incurred | std::views::reverse | std::views::filter([&match, away, offence](auto& x) {
           return x.cause().offence() == offence
                  && is_on_side(match, away, x.team(), x.cause().other_team());
         });
}

void add_due_walkover(const fine_list& incurred, const DeskMatch& match, bool away,
                      fine_list& due) {
  if (!has_conceded(match.fixture(), away))
    return;
  for (const auto& x : fines_of_side(incurred, match, away, FineCause::WALKOVER))
    if (x.cause().ruling() == conceding_ruling(match, away))
      return due.push_back(x);
}

/// A result was not late if the match turns out not to have been played by that date. A side pays
/// only for the first deadline that it missed.
void add_due_lateness(const fine_list& incurred, const DeskMatch& match, bool away,
                      fine_list& due) {
  const auto& fixture = match.fixture();
  if (has_any_result(fixture) ? award_of(fixture) != BY_GOALS : !is_scheduled(fixture))
    return;
  const TeamFine* first = nullptr;
  for (const auto& x : fines_of_side(incurred, match, away, FineCause::LATE_RESULT))
    if (fixture.date() <= x.cause().date() && (!first || x.cause().date() < first->cause().date()))
      first = &x;
  if (first)
    due.push_back(*first);
}

void add_due_cards(const MatchDeskState& desk, const fine_list& incurred, const DeskMatch& match,
                   bool away, fine_list& due) {
  if (match.fixture().state() == REMOVED)
    return;
  for (const auto& amount : fines_for_cards(match, away)) {
    auto earlier = fines_of_side(incurred, match, away, FineCause::CARDS);
    const auto same = std::ranges::find_if(
      earlier, [&amount](const TeamFine& x) { return is_same_money(x.amount(), amount); });
    due.push_back(same != earlier.end()
                    ? *same
                    : tariff_fine(desk, match.fixture(), away, FineCause::CARDS, amount));
  }
}

/// `incurred` has every fine that the match has had or is about to get, oldest first.
fine_list fines_due(const MatchDeskState& desk, const DeskMatch& match, const fine_list& incurred) {
  fine_list due;
  for (const auto away : {false, true}) {
    add_due_walkover(incurred, match, away, due);
    add_due_lateness(incurred, match, away, due);
    add_due_cards(desk, incurred, match, away, due);
  }
  return due;
}

// -- what is issued -------------------------------------------------------------------------------

fine_list issued_fines(const MatchDeskState& desk, const DeskMatch& match) {
  auto issued = unlisted_card_fines(desk, match);
  issued.append_range(match.tariff().fines());
  return issued;
}

void send_fine(TeamFine fine, bool is_refund, const header& head, decision<MatchDeskEvent>& made) {
  if (is_refund)
    fine.mutable_amount()->set_minor_units(-fine.amount().minor_units());
  if (!head.allows(4))
    fine.clear_cause();
  made.send(std::move(fine));
}

/// A side's fine for cards keeps its key when its amount changes.
bool was_refunded(const MatchFines& fines, const DeskMatch& match, const TeamFine& fine) {
  return std::ranges::any_of(fines.refunded(), [&](const TeamFine& x) {
    if (fine.cause().offence() != FineCause::CARDS)
      return x.SerializeAsString() == fine.SerializeAsString();
    return x.cause().offence() == FineCause::CARDS
           && present_key(match, x.team()) == present_key(match, fine.team());
  });
}

void forget_refund(const TeamFine& fine, MatchFines& fines) {
  auto& refunded = *fines.mutable_refunded();
  const auto at
    = std::ranges::find(refunded, fine.SerializeAsString(), &TeamFine::SerializeAsString);
  if (at != refunded.end())
    refunded.erase(at);
}

/// Sends the difference between the fines that are due and those that are issued, and notes the
/// outcome in `fines`. `offences` has the fines for what the decision itself has recorded.
void reconcile_fines(const MatchDeskState& desk, const DeskMatch& match, const fine_list& issued,
                     const fine_list& offences, const header& head, MatchFines& fines,
                     decision<MatchDeskEvent>& made) {
  fine_list incurred{std::from_range, fines.refunded()};
  incurred.append_range(issued);
  incurred.append_range(offences);
  const auto due = fines_due(desk, match, incurred);
  const auto sent = made.messages.size();
  for (const auto& x : issued)
    if (!has_fine(due, x)) {
      send_fine(x, true, head, made);
      if (head.allows(5))
        *fines.add_refunded() = x;
    }
  for (const auto& x : due)
    if (!has_fine(issued, x)) {
      auto fine = x;
      fine.mutable_cause()->set_reissued(was_refunded(fines, match, x));
      send_fine(std::move(fine), false, head, made);
      forget_refund(x, fines);
    }
  if (made.messages.size() == sent)
    return;
  fines.mutable_refunded()->DeleteSubrange(0,
                                           std::max(0, fines.refunded_size() - max_refunded_fines));
  fines.clear_fines();
  fines.set_lists_card_fines(head.allows(5));
  for (const auto& x : due)
    if (head.allows(5) || x.cause().offence() != FineCause::CARDS)
      *fines.add_fines() = x;
}

void record_fines(const DeskMatch& match, MatchFines fines, decision<MatchDeskEvent>& made) {
  fines.set_number(match.tariff().number());
  if (fines.SerializeAsString() == match.tariff().SerializeAsString())
    return;
  fines.set_number(match.fixture().number());
  *made.events.emplace_back().mutable_tariff_applied() = std::move(fines);
}

// -- new offences ---------------------------------------------------------------------------------

/// The fines for the walkovers that a ruling awards, as opposed to those that it reinstates.
fine_list fines_for_walkovers(const MatchDeskState& desk, const Money& amount,
                              const SeasonRuling& ruling, const Fixture& was,
                              const DeskMatch& match) {
  const auto& fixture = match.fixture();
  fine_list fines;
  // The result must count, unless an undo has changed the award of a struck-out one.
  if (amount.minor_units() == 0
      || !(fixture.has_score() || (has_any_result(was) && award_of(was) != award_of(fixture))))
    return fines;
  for (const auto away : {false, true})
    if (has_conceded(fixture, away) && !has_conceded(was, away)
        && conceding_ruling(match, away) == ruling.id())
      fines.emplace_back(tariff_fine(desk, fixture, away, FineCause::WALKOVER, amount))
        .mutable_cause()
        ->set_ruling(ruling.id());
  return fines;
}

const SeasonRuling& ruling_told_in(const decision<MatchDeskEvent>& made) {
  const auto told = std::ranges::find_if(made.events, &MatchDeskEvent::has_told);
  return told == made.events.end() ? SeasonRuling::default_instance() : told->told().ruling();
}

/// Whether a match's fines can differ, which saves working them out for all the others.
bool may_have_other_fines(const DeskMatch& was, const DeskMatch& match) {
  return was.fixture().SerializeAsString() != match.fixture().SerializeAsString()
         || was.sheet().SerializeAsString() != match.sheet().SerializeAsString();
}

} // namespace

void fine_for_late_results(const MatchDeskState& desk, int64_t time_ms, const header& head,
                           decision<MatchDeskEvent>& result) {
  for (const auto& match : desk.matches()) {
    if (const auto due = match.tariff().result_due_ms(); due == 0 || due > time_ms)
      continue;
    auto fines = match.tariff();
    fine_list offences;
    for (const auto away : sides_late_at_deadline(desk, match, head, fines))
      offences.push_back(tariff_fine(desk, match.fixture(), away, FineCause::LATE_RESULT,
                                     rules_of(desk).late_result_fine()));
    if (!offences.empty())
      reconcile_fines(desk, match, issued_fines(desk, match), offences, head, fines, result);
    record_fines(match, std::move(fines), result);
  }
}

void follow_with_fines(const MatchDeskState& before, const MatchDeskState& after,
                       const header& head, decision<MatchDeskEvent>& made) {
  for (int i = after.matches_size(); head.allows(4) && i < before.matches_size(); ++i)
    for (const auto& fine : issued_fines(before, before.matches(i)))
      send_fine(fine, true, head, made);
  const auto ruling = ruling_told_in(made);
  const result_deadlines deadlines{before, after, head};
  // A desk that is only now learning its season would fine old walkovers.
  const auto walkover_fine
    = before.known() && head.allows(4) ? rules_of(after).walkover_fine() : Money{};
  for (const auto& match : after.matches()) {
    const auto& was = match_or_none(before, match.fixture().number());
    auto fines = match.tariff();
    if (may_have_other_fines(was, match)) {
      auto fined = match;
      follow_removal_without_ids(after, was, fined, head, made);
      reconcile_fines(after, fined, issued_fines(before, was),
                      fines_for_walkovers(after, walkover_fine, ruling, was.fixture(), match), head,
                      fines, made);
    }
    if (head.allows(4)) {
      deadlines.follow(was, match, !ruling.retracts().empty(), fines);
      record_fines(match, std::move(fines), made);
    }
  }
}

} // namespace touchline::actors
