#include "actors/league/decisions/step_calls.hpp"

#include "messages/league/clubs/clubs.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/decisions/decision_steps.hpp"
#include "messages/league/entries/entry_cancellations.hpp"
#include "messages/league/money/corrections.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/money/treasury.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using inverse_step = tl::expected<DecisionStep, refusal>;

template <class Message, class Step>
Message about_step_season(const Step& step) {
  Message message;
  message.set_league(step.league());
  message.set_season(step.season());
  return message;
}

template <class Message>
Message about_step_league(const step_terms& terms) {
  Message message;
  message.set_pyramid(terms.pyramid);
  return message;
}

DecisionStep opposite_step(DecisionStep step) {
  step.set_undoes(!step.undoes());
  return step;
}

/// Returns `inverse` if the command is accepted. No call has a timeout, because the outcome of a
/// late one would be unknown.
template <class Message>
task<inverse_step> call_for_step(decision_run& w, Message command, DecisionStep inverse) {
  const auto reply = co_await w.call(command, no_timeout);
  if (!reply)
    co_return tl::unexpected{reply.error()};
  co_return inverse;
}

task<inverse_step> run_withdrawal(decision_run& w, step_terms terms, DecisionStep step) {
  auto inverse = opposite_step(step);
  inverse.mutable_withdrawal()->clear_reinstatement();
  const auto& withdrawal = step.withdrawal();
  if (step.undoes()) {
    const auto command = reinstatement_command(withdrawal, terms.confirm);
    const auto reply = co_await w.call(command, no_timeout);
    if (!reply)
      co_return tl::unexpected{reply.error()};
    co_return reply->changed() == 0 ? DecisionStep{} : inverse;
  }
  const auto command = withdrawal_command(withdrawal, terms.reason);
  const auto reply = co_await w.call(command, no_timeout);
  if (!reply)
    co_return tl::unexpected{reply.error()};
  auto question = about_step_season<WithdrawalGet>(withdrawal);
  question.set_team(withdrawal.team());
  const auto reinstatement = co_await w.call(question, no_timeout);
  if (reinstatement)
    *inverse.mutable_withdrawal()->mutable_reinstatement() = *reinstatement;
  co_return inverse;
}

task<inverse_step> run_cup_place(decision_run& w, DecisionStep step, bool is_preview) {
  const auto question = about_step_season<CupGet>(step.cup_place());
  const auto cup = co_await w.call(question, no_timeout);
  if (!cup && cup.error().code != NOT_FOUND)
    co_return tl::unexpected{cup.error()};
  auto update = cup ? cup_place_command(*cup, step) : std::nullopt;
  if (!update)
    co_return DecisionStep{};
  update->set_preview(is_preview);
  auto inverse = opposite_step(step);
  const auto changed = co_await w.call(*update, no_timeout);
  if (!changed)
    co_return tl::unexpected{changed.error()};
  if (auto& place = *inverse.mutable_cup_place(); !step.undoes()) {
    *place.mutable_listed() = *std::ranges::find(cup->teams(), place.team(), &TeamRef::team);
    *place.mutable_format() = cup->format();
    place.set_revision(changed->revision());
  }
  co_return inverse;
}

task<inverse_step> run_agreement(decision_run& w, DecisionStep step) {
  const auto command = agreement_command(step.agreement());
  const auto earlier = co_await w.call(command, no_timeout);
  if (!earlier)
    co_return tl::unexpected{earlier.error()};
  auto inverse = opposite_step(step);
  *inverse.mutable_agreement()->mutable_change() = *earlier;
  co_return inverse;
}

task<inverse_step> run_registration(decision_run& w, DecisionStep step) {
  const auto& registration = step.registration();
  if (step.undoes()) {
    auto back = about_step_season<TeamPromote>(registration);
    back.set_team(registration.team());
    back.set_to_league(registration.league());
    back.set_may_be_unknown(true);
    auto result = co_await call_for_step(w, back, opposite_step(step));
    co_return result;
  }
  const auto question = about_step_season<FixtureListGet>(registration);
  TeamList list;
  list.set_league(registration.league());
  const auto division = co_await w.call(list, no_timeout);
  tl::expected<FixtureList, refusal> fixtures;
  if (!registration.season().empty())
    fixtures = co_await w.call(question, no_timeout);
  if (!division || division->season() != registration.season()
      || (fixtures
          && std::ranges::contains(fixtures->teams(), registration.team(), &TeamRef::team)))
    co_return refuse(CONFLICT, phrase("decision.team-has-fixtures",
                                      "The team has been given fixtures since the preview. Check "
                                      "the decision again."));
  auto leaves = about_step_season<TeamRelegate>(registration);
  leaves.set_team(registration.team());
  auto result = co_await call_for_step(w, leaves, opposite_step(step));
  co_return result;
}

task<inverse_step> run_renaming(decision_run& w, const step_terms& terms,
                                const DecisionStep& step) {
  const auto& renaming = step.renaming();
  const auto& name = step.undoes() ? renaming.earlier_name() : renaming.name();
  if (!renaming.club().empty()) {
    auto update = about_step_league<ClubUpdate>(terms);
    update.set_club(renaming.club());
    update.set_name(name);
    return call_for_step(w, update, opposite_step(step));
  }
  TeamUpdate update;
  update.set_league(renaming.league());
  update.set_team(renaming.team());
  update.set_name(name);
  return call_for_step(w, update, opposite_step(step));
}

task<inverse_step> run_credit(decision_run& w, step_terms terms, DecisionStep step) {
  const auto& credit = step.credit();
  auto inverse = opposite_step(step);
  if (step.undoes()) {
    auto reversal = about_step_league<MoneyReverse>(terms);
    reversal.set_entry(credit.credit_note());
    const auto reversed = co_await w.call(reversal, no_timeout);
    // The treasurer has reversed it, or its invoice, in the meantime.
    if (!reversed && reversed.error().text.code() != "money.already-reversed")
      co_return tl::unexpected{reversed.error()};
    co_return reversed ? inverse : DecisionStep{};
  }
  auto reduction = about_step_league<ChargeReduce>(terms);
  reduction.set_entry(credit.entry());
  reduction.set_team(credit.team());
  *reduction.mutable_amount() = credit.amount();
  reduction.set_reason(terms.reason);
  const auto booked = co_await w.call(reduction, no_timeout);
  if (!booked)
    co_return tl::unexpected{booked.error()};
  for (const auto& x : booked->entries())
    if (x.applies_to() == credit.entry() && x.reverses() == 0
        && x.kind() != MoneyEntry::CREDIT_MOVED)
      inverse.mutable_credit()->set_credit_note(x.entry());
  co_return inverse;
}

template <class Message>
task<inverse_step> run_entry_step(decision_run& w, step_terms terms, DecisionStep step) {
  auto command = about_step_league<Message>(terms);
  command.set_form(step.entry().form());
  command.set_team(step.entry().team());
  command.set_reason(terms.reason);
  const auto reply = co_await w.call(command, no_timeout);
  // The form may have been removed since.
  if (!reply && step.undoes() && reply.error().code == NOT_FOUND)
    co_return DecisionStep{};
  if (!reply)
    co_return tl::unexpected{reply.error()};
  co_return opposite_step(step);
}

task<inverse_step> run_balance(decision_run& w, const step_terms& terms, const DecisionStep& step) {
  auto merge = about_step_league<MoneyMerge>(terms);
  merge.set_duplicate(step.balance().team());
  if (!step.undoes())
    merge.set_team(step.balance().to_team());
  return call_for_step(w, merge, opposite_step(step));
}

task<inverse_step> run_club_move(decision_run& w, const step_terms& terms,
                                 const DecisionStep& step) {
  const auto& move = step.club_move();
  auto update = about_step_league<ClubUpdate>(terms);
  if (step.undoes() && move.from_club().empty()) {
    update.set_club(move.club());
    *update.mutable_remove_teams() = move.teams();
  } else {
    update.set_club(step.undoes() ? move.from_club() : move.club());
    *update.mutable_add_teams() = move.teams();
    *update.mutable_add_officials() = move.officials();
  }
  return call_for_step(w, update, opposite_step(step));
}

task<inverse_step> run_club_removal(decision_run& w, step_terms terms, DecisionStep step) {
  auto inverse = opposite_step(step);
  const auto& removal = step.club_removal();
  if (step.undoes()) {
    auto create = about_step_league<ClubCreate>(terms);
    create.set_club(removal.club());
    create.set_name(removal.name());
    *create.mutable_teams() = removal.teams();
    auto result = co_await call_for_step(w, create, inverse);
    co_return result;
  }
  auto command = about_step_league<ClubRemove>(terms);
  command.set_club(removal.club());
  const auto removed = co_await w.call(command, no_timeout);
  if (!removed)
    co_return tl::unexpected{removed.error()};
  inverse.mutable_club_removal()->set_name(removed->name());
  *inverse.mutable_club_removal()->mutable_teams() = removed->teams();
  co_return inverse;
}

task<inverse_step> run_official(decision_run& w, DecisionStep step) {
  OfficialReassign command;
  command.set_account(step.official().account());
  *command.mutable_change() = step.official();
  const auto undo = co_await w.call(command, no_timeout);
  // The account may have been deleted since.
  if (!undo && undo.error().code != NOT_FOUND)
    co_return tl::unexpected{undo.error()};
  if (!undo || undo->kind() == OfficialChange::NO_CHANGE)
    co_return DecisionStep{};
  auto inverse = opposite_step(step);
  *inverse.mutable_official() = *undo;
  co_return inverse;
}

task<inverse_step> run_rollover_undo(decision_run& w, const step_terms& terms,
                                     const DecisionStep& step) {
  auto undo = about_step_league<RolloverUndo>(terms);
  undo.set_season(step.rollover().season());
  undo.set_fingerprint(step.rollover().fingerprint());
  undo.set_reason(terms.reason);
  return call_for_step(w, undo, {});
}

template <class Message>
task<std::optional<refusal>> preview_for_step(decision_run& w, Message command) {
  command.set_preview(true);
  const auto reply = co_await w.call(command, no_timeout);
  if (!reply)
    co_return reply.error();
  co_return std::nullopt;
}

} // namespace

TeamWithdraw withdrawal_command(const DecisionStep::Withdrawal& step, const std::string& reason) {
  auto command = about_step_season<TeamWithdraw>(step);
  command.set_team(step.team());
  if (step.has_results_stand())
    command.set_results_stand(step.results_stand());
  command.set_date(step.date());
  command.set_reason(reason);
  command.set_confirm(true);
  return command;
}

TeamReinstate reinstatement_command(const DecisionStep::Withdrawal& step, bool confirm) {
  auto command = about_step_season<TeamReinstate>(step);
  command.set_team(step.team());
  command.set_ruling(step.reinstatement().ruling());
  *command.mutable_matches() = step.reinstatement().matches();
  command.set_confirm(confirm);
  return command;
}

SeasonAgree agreement_command(const DecisionStep::NextSeason& step) {
  auto command = about_step_season<SeasonAgree>(step);
  *command.mutable_change() = step.change();
  return command;
}

std::optional<CupUpdate> cup_place_command(const Cup& cup, const DecisionStep& step) {
  const auto& place = step.cup_place();
  auto update = about_step_season<CupUpdate>(place);
  update.set_revision(cup.revision());
  if (std::ranges::contains(cup.teams(), place.team(), &TeamRef::team) == step.undoes())
    return std::nullopt;
  if (step.undoes())
    *update.add_add_teams() = place.listed();
  else
    update.add_remove_teams(place.team());
  // It has the team's round, the teams that it is kept apart from, and the number of places.
  if (step.undoes() && cup.revision() == place.revision())
    *update.mutable_format() = place.format();
  return update;
}

task<std::optional<refusal>> try_decision_step(decision_run& w, step_terms terms,
                                               DecisionStep step) {
  std::optional<refusal> why;
  if (step.has_withdrawal() && step.undoes()) {
    why = co_await preview_for_step(w, reinstatement_command(step.withdrawal(), terms.confirm));
  } else if (step.has_withdrawal()) {
    why = co_await preview_for_step(w, withdrawal_command(step.withdrawal(), terms.reason));
  } else if (step.has_agreement()) {
    why = co_await preview_for_step(w, agreement_command(step.agreement()));
  } else if (step.has_cup_place()) {
    const auto tried = co_await run_cup_place(w, step, true);
    if (!tried)
      why = tried.error();
  }
  co_return why;
}

task<inverse_step> run_decision_step(decision_run& w, step_terms terms, DecisionStep step) {
  switch (step.change_case()) {
    case DecisionStep::kWithdrawal:
      return run_withdrawal(w, std::move(terms), std::move(step));
    case DecisionStep::kCupPlace:
      return run_cup_place(w, std::move(step), false);
    case DecisionStep::kAgreement:
      return run_agreement(w, std::move(step));
    case DecisionStep::kRegistration:
      return run_registration(w, std::move(step));
    case DecisionStep::kRenaming:
      return run_renaming(w, terms, step);
    case DecisionStep::kCredit:
      return run_credit(w, std::move(terms), std::move(step));
    case DecisionStep::kEntry:
      if (step.undoes())
        return run_entry_step<EntryReinstate>(w, terms, std::move(step));
      return run_entry_step<EntryCancel>(w, terms, std::move(step));
    case DecisionStep::kBalance:
      return run_balance(w, terms, step);
    case DecisionStep::kClubMove:
      return run_club_move(w, terms, step);
    case DecisionStep::kClubRemoval:
      return run_club_removal(w, std::move(terms), std::move(step));
    case DecisionStep::kRollover:
      return run_rollover_undo(w, terms, step);
    default:
      return run_official(w, std::move(step));
  }
}

} // namespace touchline::actors
