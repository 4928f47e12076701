#include "actors/league/entries/entry_approval.hpp"

#include "actors/league/entries/entry_plan.hpp"
#include "actors/league/entries/entry_rules.hpp"
#include "actors/league/entries/erased_applicant.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/money/treasury.hpp"
#include "messages/runtime/accounts.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using entry_step = task<std::optional<refusal>>;

template <class Message>
Message about_entry_league(const EntryApplication& entry) {
  Message message;
  message.set_pyramid(entry.pyramid());
  return message;
}

/// The cup comes first, because its change can be undone and a team cannot be deleted.
entry_step enter_entry_in_cup(workflow<EntryApplication>& w, entry_plan plan, EntryTerms terms,
                              EntryApprove approval) {
  CupGet question;
  question.set_league(terms.league());
  question.set_season(terms.season());
  const auto cup = co_await w.call(question, no_timeout);
  if (!cup)
    co_return cup.error();
  auto update = cup_with_entry(*cup, plan.team, approval);
  if (!update)
    co_return update.error();
  const auto entered = co_await w.call(*update, no_timeout);
  if (!entered)
    co_return entered.error();
  if (!plan.creates_team)
    co_return std::nullopt;
  const auto created = co_await w.call(plan.team, no_timeout);
  // The cup's list of teams may have brought a former team back already.
  if (created || (approval.same_team() && created.error().code == ALREADY_EXISTS))
    co_return std::nullopt;
  *update->mutable_teams() = cup->teams();
  // An empty list would keep the present teams.
  if (cup->teams().empty())
    update->add_remove_teams(plan.team.team());
  update->set_revision(entered->revision());
  update->set_confirm(true);
  co_await w.call(*update, no_timeout);
  co_return created.error();
}

/// Before the rollover the team is only registered. In a season that has started it gets matches.
entry_step enter_entry_in_division(workflow<EntryApplication>& w, TeamCreate team,
                                   EntryTerms terms) {
  TeamList question;
  question.set_league(team.league());
  const auto division = co_await w.call(question, no_timeout);
  if (!division) {
    // A division that was added for next season has no teams yet.
    const auto describe = about_entry_league<PyramidDescribe>(w.status());
    const auto described = co_await w.call(describe, no_timeout);
    if (!described
        || std::ranges::count(described->divisions(), team.league(), &Division::league) == 0)
      co_return division.error();
  }
  if (terms.kind() == EntryTerms::NEXT_SEASON)
    team.set_after_season(terms.season());
  const auto created = co_await w.call(team, no_timeout);
  if (!created)
    co_return created.error();
  if (!division || division->season().empty()
      || (terms.kind() == EntryTerms::NEXT_SEASON && division->season() == terms.season()))
    co_return std::nullopt;
  auto move = about_entry_league<TeamMove>(w.status());
  move.set_season(division->season());
  move.set_team(team.team());
  move.set_to_league(team.league());
  const auto moved = co_await w.call(move, no_timeout);
  w.status().mutable_outcome()->set_needs_matches(!moved);
  co_return std::nullopt;
}

entry_step create_entry_team(workflow<EntryApplication>& w, EntryTerms terms,
                             EntryApprove approval) {
  auto& entry = w.status();
  const auto list_teams = about_entry_league<TeamDirectoryGet>(entry);
  const auto directory = co_await w.call(list_teams, no_timeout);
  if (!directory)
    co_return directory.error();
  const auto list_clubs = about_entry_league<ClubList>(entry);
  const auto clubs = co_await w.call(list_clubs, no_timeout);
  if (!clubs)
    co_return clubs.error();
  auto plan = plan_entry(entry, terms, approval, *directory, *clubs);
  if (!plan)
    co_return plan.error();
  const auto is_new_club = plan->club.club().empty();
  if (is_new_club) {
    auto create = about_entry_league<ClubCreate>(entry);
    create.set_name(plan->club.name());
    const auto club = co_await w.call(create, no_timeout);
    if (!club)
      co_return club.error();
    plan->club = *club;
  }
  const auto entering = terms.kind() == EntryTerms::CUP
                          ? enter_entry_in_cup(w, *plan, terms, approval)
                          : enter_entry_in_division(w, plan->team, terms);
  auto why = co_await entering;
  if (why && is_new_club) {
    auto removal = about_entry_league<ClubRemove>(entry);
    removal.set_club(plan->club.club());
    removal.set_revision(plan->club.revision());
    co_await w.call(removal, no_timeout);
  }
  if (why)
    co_return why;
  w.commit();
  entry.set_stage(EntryApplication::UNFINISHED);
  entry.set_team_name(plan->team.name());
  entry.mutable_outcome()->set_league(plan->team.league());
  entry.mutable_outcome()->set_team(plan->team.team());
  entry.mutable_outcome()->set_club(plan->club.club());
  auto settlement = settlement_of(entry);
  settlement.set_unfinished(w.since(5));
  co_await w.call(settlement, no_timeout);
  co_return std::nullopt;
}

AccountCreate applicants_account(const EntryApplication& entry) {
  // User names are never erased, so it does not come from the person's name.
  constexpr size_t digits = 8;
  AccountCreate account;
  account.set_account(entry.pyramid() + "/official-" + entry.application().substr(0, digits));
  account.set_role(TEAM_OWNER);
  account.add_teams(entry.outcome().team());
  account.set_name(entry.applicant().name());
  account.set_mail(entry.applicant().mail());
  account.set_contact(entry.applicant().contact());
  account.set_language(entry.applicant().language());
  return account;
}

/// Can be repeated until it succeeds. The fee is last, so that it is charged once, to the club.
entry_step finish_entry(workflow<EntryApplication>& w, EntryTerms terms, EntryApprove approval) {
  auto& entry = w.status();
  auto& outcome = *entry.mutable_outcome();
  const auto account = applicants_account(entry);
  if (!approval.without_account() && !outcome.invited()) {
    const auto created = co_await w.call(account, no_timeout);
    if (!created)
      co_return created.error();
    outcome.set_invited(true);
  }
  auto update = about_entry_league<ClubUpdate>(entry);
  update.set_club(outcome.club());
  update.add_add_teams(outcome.team());
  if (outcome.invited())
    update.add_add_officials(account.account());
  const auto club = co_await w.call(update, no_timeout);
  if (!club)
    co_return club.error();
  entry.set_club_name(club->name());
  auto settlement = settlement_of(entry);
  if (!approval.without_fee() && terms.fee().minor_units() > 0) {
    auto charge = about_entry_league<ChargeCreate>(entry);
    charge.add_teams(outcome.team());
    *charge.mutable_amount() = terms.fee();
    charge.set_title(terms.title());
    const auto charged = co_await w.call(charge, no_timeout);
    if (!charged)
      co_return charged.error();
    *outcome.mutable_fee() = terms.fee();
    for (const auto& x : charged->entries())
      if (x.kind() == MoneyEntry::FEE)
        settlement.set_fee_entry(x.entry());
  }
  if (w.since(5))
    co_await w.call(settlement, no_timeout);
  entry.set_stage(EntryApplication::APPROVED);
  co_return std::nullopt;
}

refusal applicant_has_no_address() {
  return {CONFLICT, phrase("entries.no-address",
                           "This applicant cannot be invited, because an erasure has removed their "
                           "email address. Approve the application without an invitation.")};
}

refusal unfinished_approval(const refusal& why) {
  return {CONFLICT, phrase("entries.unfinished",
                           "The team has been entered, but the approval is not complete. {problem} "
                           "Then approve it again.",
                           {{"problem", why.text}})};
}

} // namespace

EntrySettle settlement_of(const EntryApplication& entry) {
  auto settlement = about_entry_league<EntrySettle>(entry);
  settlement.set_application(entry.application());
  settlement.set_team(entry.outcome().team());
  return settlement;
}

task<std::optional<refusal>> approve_entry(workflow<EntryApplication>& w, EntryApprove approval) {
  auto question = about_entry_league<EntryFormGet>(w.status());
  const auto cannot_invite = has_lost_address(w.status()) && !approval.without_account()
                             && !w.status().outcome().invited();
  // An approval that an erasure rules out asks for a form that does not exist. The refusal is then
  // in the journal, and an approval from before the erasure still replays.
  question.set_form(is_erased(w.status()) || cannot_invite ? 0 : w.status().form());
  question.set_application(w.status().application());
  const auto form = co_await w.call(question, no_timeout);
  if (!form && is_erased(w.status()))
    co_return applicant_erased();
  if (!form)
    co_return cannot_invite ? applicant_has_no_address() : form.error();
  if (w.status().stage() == EntryApplication::PENDING) {
    auto why = co_await create_entry_team(w, form->terms(), approval);
    if (why)
      co_return why;
  } else if (!approval.club().empty()) {
    w.status().mutable_outcome()->set_club(approval.club());
  }
  const auto why = co_await finish_entry(w, form->terms(), approval);
  if (why)
    co_return unfinished_approval(*why);
  co_return std::nullopt;
}

} // namespace touchline::actors
