#include "actors/league/team_manager/team.hpp"

#include "actors/league/compatibility/old_states.hpp"
#include "actors/league/revisions.hpp"
#include "actors/league/team_manager/ledger.hpp"
#include "actors/league/team_manager/ledger_fines.hpp"
#include "actors/league/team_manager/ledger_reports.hpp"
#include "actors/league/team_manager/squad.hpp"
#include "actors/league/team_manager/team_phrases.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/values.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::actors {

namespace {

using event = TeamEvent;

event moved_to(const std::string& league) {
  event fact;
  fact.mutable_moved()->set_to_league(league);
  return fact;
}

phrase balance_limit_reached(const std::string& team, const Money& amount) {
  return phrase(
    "team.balance-limit", "This would take {team, team}'s balance past the limit of {limit}.",
    {{"team", team}, {"limit", league::currency_phrase(max_balance, amount.currency())}});
}

/// Results are the season's, so a team does not store them.
void clear_result(Fixture& match) {
  match.clear_score();
  if (match.state() == PLAYED || match.state() == AWARDED)
    match.clear_state();
}

/// Whether a changed match is from the division whose fixtures the team has. Its other divisions
/// use the same match numbers.
bool is_from_own_list(const TeamState& now, const InfoFixtureChanged& message) {
  if (!now.fixtures_league().empty())
    return message.league() == now.fixtures_league();
  return is_from_old_list(now, message);
}

// -- applying -------------------------------------------------------------------------------------

/// Keeps the fixtures in the order of their numbers.
void apply_fixture(const Fixture& changed, TeamDetails& details) {
  auto& all = *details.mutable_fixtures();
  // The season is gone, with all of them.
  if (changed.number() == 0)
    return all.Clear();
  auto at = std::ranges::lower_bound(all, changed.number(), {}, &Fixture::number);
  auto place = static_cast<int>(at - all.begin());
  auto is_known = at != all.end() && at->number() == changed.number();
  if (changed.state() == REMOVED) {
    if (is_known)
      all.DeleteSubrange(place, 1);
    return;
  }
  if (!is_known) {
    all.Add();
    for (auto i = all.size() - 1; i > place; --i)
      all.SwapElements(i, i - 1);
  }
  clear_result(all[place] = changed);
}

/// The season's fixtures come from another sender, and may come first; a team that is back has its
/// past.
void apply_created(TeamState& now, const event::Created& fact) {
  auto& details = *now.mutable_details();
  const auto& created = fact.details();
  details.set_league(created.league());
  details.set_team(created.team());
  if (fact.revision() >= now.revision()) {
    details.set_name(created.name());
    details.set_short_name(created.short_name());
    details.set_stadium(created.stadium());
    now.set_revision(fact.revision());
  }
  details.set_relegated(false);
  now.clear_carried();
  if (!created.squad().empty())
    replace_squad(now, created.squad());
  book(details, "capital", {}, fact.capital());
}

/// The list of the new division may have arrived already.
void apply_division_change(TeamState& now, const std::string& to_league) {
  now.mutable_details()->set_relegated(to_league.empty());
  if (to_league.empty())
    return;
  now.mutable_details()->set_league(to_league);
  now.set_awaits_fixtures(!now.fixtures_league().empty() && now.fixtures_league() != to_league);
}

void update_player(TeamDetails& details, const event::PlayerUpdated& fact) {
  for (auto& player : *details.mutable_squad())
    if (player.shirt_number() == fact.shirt_number()) {
      player = fact.player();
      return;
    }
}

void remove_player(TeamState& now, uint32_t shirt_number) {
  auto& details = *now.mutable_details();
  if (const auto* player = find_shirt(details, shirt_number)) {
    note_departure(now, *player);
    remember_former(details, *player, {});
    take_out(details, shirt_number);
  }
}

TeamTransfer take_transfer(TeamDetails& details, const std::string& transfer) {
  TeamTransfer result;
  auto& all = *details.mutable_transfers();
  for (int i = 0; i < all.size(); ++i)
    if (all[i].transfer() == transfer) {
      result = all[i];
      all.DeleteSubrange(i, 1);
      return result;
    }
  return result;
}

void apply_sign(TeamState& now, const event::Transferred& fact) {
  for (auto& kept : *now.mutable_details()->mutable_transfers())
    if (kept.transfer() == fact.transfer())
      kept.set_step(SIGN);
  enter_player(now, fact.player());
}

void apply_pay(TeamState& now, const event::Transferred& fact) {
  auto& details = *now.mutable_details();
  auto kept = take_transfer(details, fact.transfer());
  book(details, "transfer", fact.transfer(), fact.fee());
  if (fact.has_undo())
    restore_squad(now, kept, fact.undo());
  else if (kept.step() == RELEASE)
    remember_former(details, kept.player(), fact.transfer());
  for (auto& player : *details.mutable_squad())
    if (player.transfer() == fact.transfer())
      player.clear_transfer();
}

void apply_cancel(TeamState& now, const event::Transferred& fact) {
  auto& details = *now.mutable_details();
  auto kept = take_transfer(details, fact.transfer());
  if (kept.step() == RELEASE)
    *details.add_squad() = fact.player();
  for (auto& player : details.squad())
    if (player.transfer() == fact.transfer()) {
      take_out(details, player.shirt_number());
      return;
    }
}

void apply_step(TeamState& now, const event::Transferred& fact) {
  auto& details = *now.mutable_details();
  auto keep = [&] {
    auto& kept = *details.add_transfers();
    kept.set_transfer(fact.transfer());
    kept.set_step(fact.step());
    if (fact.has_fee())
      *kept.mutable_fee() = fact.fee();
    if (fact.has_player())
      *kept.mutable_player() = fact.player();
  };
  switch (fact.step()) {
    case RESERVE:
      keep();
      break;
    case RELEASE:
      keep();
      note_departure(now, fact.player());
      take_out(details, fact.player().shirt_number());
      break;
    case SIGN:
      apply_sign(now, fact);
      break;
    case PAY:
      apply_pay(now, fact);
      break;
    case CANCEL:
      apply_cancel(now, fact);
      break;
    default:
      break;
  }
}

/// A team that has left the league keeps its squad, from which an erasure cannot release anybody.
/// Those players are released when the team returns.
decision<event> returning(const TeamState& now, event fact, const header& head) {
  decision<event> result;
  result.record(std::move(fact));
  const auto& details = now.details();
  if (!details.relegated() && !now.has_carried())
    return result;
  for (const auto& player : details.squad()) {
    if (!is_removed_name(player.name()) || !player.transfer().empty())
      continue;
    result.events.emplace_back().set_player_removed(player.shirt_number());
    SquadChanged released;
    released.set_league(details.league());
    released.set_team(details.team());
    released.set_command(head.message_id());
    released.set_change(-1);
    result.send(std::move(released));
  }
  return result;
}

decision<event> changed_division(const TeamState& now, const std::string& league,
                                 const header& head) {
  if (!league.empty())
    return returning(now, moved_to(league), head);
  return decision<event>{}.record(moved_to(league));
}

} // namespace

decided<event> team::decide(const state& now, const InfoTeamCreated& message, const header& head) {
  event fact;
  auto& details = *fact.mutable_created()->mutable_details();
  details.set_league(message.league());
  details.set_team(message.team());
  details.set_name(message.name());
  details.set_short_name(message.short_name());
  details.set_stadium(message.stadium());
  state named = now;
  named.mutable_details()->set_team(message.team());
  for (auto& player : message.squad())
    count_key(named, player.player());
  for (auto& player : message.squad()) {
    auto& entered = *details.add_squad() = with_key(named, player);
    entered.clear_transfer();
    count_key(named, entered.player());
  }
  *fact.mutable_created()->mutable_capital() = message.balance();
  fact.mutable_created()->set_revision(message.revision());
  if (message.squad().empty())
    return returning(now, std::move(fact), head);
  return decision<event>{}.record(std::move(fact));
}

decided<event> team::decide(const state& now, const InfoTeamUpdated& message, const header&) {
  if (message.revision() < now.revision())
    return decision<event>{};
  event fact;
  auto& renamed = *fact.mutable_renamed();
  renamed.set_name(message.name());
  renamed.set_short_name(message.short_name());
  renamed.set_stadium(message.stadium());
  renamed.set_revision(message.revision());
  return decision<event>{}.record(std::move(fact));
}

decided<event> team::decide(const state& now, const InfoTeamRelegated& message,
                            const header& head) {
  return changed_division(now, message.to_league(), head);
}

decided<event> team::decide(const state& now, const InfoTeamPromoted& message, const header& head) {
  return changed_division(now, message.to_league(), head);
}

decided<event> team::decide(const state&, const InfoFixtureListGenerated& message,
                            const header& head) {
  // A team stores only its division's season. A cup's matches are read from the cup.
  if (message.rules().cup())
    return decision<event>{};
  event fact;
  auto& opened = *fact.mutable_season_opened();
  opened.set_season(message.season());
  *opened.mutable_fixtures() = message.fixtures();
  std::ranges::for_each(*opened.mutable_fixtures(), clear_result);
  if (head.allows(4))
    opened.set_league(message.league());
  return decision<event>{}.record(std::move(fact));
}

decided<event> team::decide(const state& now, const InfoFixtureChanged& message, const header&) {
  const auto& details = now.details();
  const auto& fixture = message.fixture();
  auto is_known = [&fixture](auto& x) {
    return x.number() == fixture.number() && x.revision() > fixture.revision();
  };
  decision<event> result;
  if (fixture.stage() > 0 || !is_from_own_list(now, message))
    return result;
  if (details.season() != message.season() || std::ranges::any_of(details.fixtures(), is_known))
    return result;
  event fact;
  // Without a number, the season has been removed.
  if (fixture.number() == 0)
    fact.mutable_season_opened();
  else
    *fact.mutable_fixture_changed() = fixture;
  return std::move(result.record(std::move(fact)));
}

decided<event> team::decide(const state& now, const TeamGet& message, const header&) {
  if (now.details().team().empty())
    return refuse(NOT_FOUND, team_phrases::not_in_division(message.team(), message.league()));
  if (!now.has_carried() && !now.awaits_fixtures())
    return decision<event>{}.answer_with(now.details());
  auto details = now.details();
  if (now.awaits_fixtures())
    details.clear_fixtures();
  details.set_moved_to_league(now.carried().to_league());
  details.set_moved_to_team(now.carried().to_team());
  return decision<event>{}.answer_with(details);
}

decided<event> team::decide(const state& now, const SponsorPay& message, const header&) {
  auto trial = now.details();
  for (auto& item : message.items()) {
    // A payment that is put right may take money back.
    auto amount = item.amount();
    amount.set_minor_units(std::abs(amount.minor_units()));
    if (auto wrong = check_amount("The payment from " + item.sponsor(), amount))
      return refuse(INVALID_ARGUMENT, *wrong);
    if (!can_book(trial, item.amount()))
      return refuse(CONFLICT, balance_limit_reached(message.team(), amount));
    book(trial, "sponsor", item.sponsor(), item.amount());
  }
  event fact;
  fact.mutable_sponsors_paid()->set_season(message.season());
  *fact.mutable_sponsors_paid()->mutable_items() = message.items();
  return forward_balance(now, decision<event>{}.record(std::move(fact)));
}

decided<event> team::decide(const state& now, const TeamFine& message, const header& head) {
  const auto& details = now.details();
  // A list may name a team that was never made: nobody pays for it.
  if (details.team().empty() && !head.from_outside())
    return decision<event>{};
  if (details.team().empty())
    return refuse(NOT_FOUND, team_phrases::not_in_division(message.team(), message.league()));
  if (is_out_of_date(message, [&] { return ledger_revision(details); }))
    return tl::unexpected{changed_since_seen(
      phrase("team.balance-subject", "{team}'s balance", {{"team", details.name()}}))};
  auto amount = message.amount();
  amount.set_minor_units(std::abs(amount.minor_units()));
  constexpr field_name fine{"team.fine-amount", "The fine"};
  if (auto wrong = check_amount(fine, amount))
    return refuse(INVALID_ARGUMENT, *wrong);
  auto paid = message.amount();
  paid.set_minor_units(-paid.minor_units());
  if (!can_book(details, paid))
    return refuse(CONFLICT, balance_limit_reached(message.team(), amount));
  auto issued = message;
  if (head.from_outside()) {
    if (auto refused = check_fine_undo(now, message))
      return tl::unexpected{*refused};
    issued.clear_cause();
    issued.set_id(head.allows(5) ? id_for_fine(now, message) : 0);
  }
  decision<event> result;
  if (!issued.cause().proposed())
    (*result.events.emplace_back().mutable_fined() = issued).clear_revision();
  // The revision tells the treasury that this is an undo from History.
  if (!head.allows(5))
    issued.clear_revision();
  report_to_treasury(now, &issued, head, result);
  return forward_balance(now, std::move(result));
}

decided<TeamEvent> team::decide(const state& present, const LedgerPost& message,
                                const header& head) {
  decision<TeamEvent> result;
  if (!present.fines_reported())
    report_to_treasury(present, nullptr, head, result);
  if (message.has_amount()) {
    auto& entry = *result.events.emplace_back().mutable_posted();
    entry.set_kind(message.kind());
    entry.set_reference(message.document());
    *entry.mutable_amount() = message.amount();
  }
  if (find_manual_fine(present, message.fine_id())) {
    auto& fine = *result.events.emplace_back().mutable_fine_reversed();
    fine.set_id(message.fine_id());
    fine.set_reversed(message.fine_reversed());
  }
  return forward_balance(present, std::move(result));
}

void team::apply(state& now, const event& fact) {
  auto& details = *now.mutable_details();
  switch (fact.event_case()) {
    case event::kCreated:
      apply_created(now, fact.created());
      break;
    case event::kRenamed:
      details.set_name(fact.renamed().name());
      details.set_short_name(fact.renamed().short_name());
      details.set_stadium(fact.renamed().stadium());
      now.set_revision(fact.renamed().revision());
      break;
    case event::kSeasonOpened:
      details.set_season(fact.season_opened().season());
      *details.mutable_fixtures() = fact.season_opened().fixtures();
      now.set_fixtures_league(fact.season_opened().league());
      now.clear_awaits_fixtures();
      break;
    case event::kFixtureChanged:
      apply_fixture(fact.fixture_changed(), details);
      break;
    case event::kMoved:
      apply_division_change(now, fact.moved().to_league());
      break;
    case event::kPlayerAdded:
      enter_player(now, fact.player_added());
      break;
    case event::kPlayerUpdated:
      update_player(details, fact.player_updated());
      break;
    case event::kPlayerRemoved:
      remove_player(now, fact.player_removed());
      break;
    case event::kTransferred:
      apply_step(now, fact.transferred());
      break;
    case event::kSponsorsPaid:
      for (auto& item : fact.sponsors_paid().items())
        book(details, "sponsor", fact.sponsors_paid().season() + ' ' + item.sponsor(),
             item.amount());
      break;
    case event::kFined: {
      auto paid = fact.fined().amount();
      paid.set_minor_units(-paid.minor_units());
      book(details, "fine", fact.fined().reason(), paid);
      store_manual_fine(now, fact.fined());
      break;
    }
    case event::kFineReversed:
      store_fine_reversal(now, fact.fine_reversed());
      break;
    case event::kPosted:
      book(details, fact.posted().kind(), fact.posted().reference(), fact.posted().amount());
      break;
    case event::kFinesReported:
      now.set_fines_reported(true);
      break;
    case event::kCarried:
      details.set_relegated(true);
      *now.mutable_carried() = fact.carried();
      break;
    case event::kBalanceCarried:
      for (const auto& amount : fact.balance_carried().amounts())
        book(details, "carried", {}, amount);
      break;
    case event::kAgeWatched:
      store_age_watch(now, fact.age_watched());
      break;
    case event::EVENT_NOT_SET:
      break;
  }
  store_departure(now, fact.date());
}

} // namespace touchline::actors
