#include "actors/league/transfer_manager/transfer_manager.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/compatibility/legacy_transfers.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/mail_alerts.hpp"
#include "actors/league/team_manager/squad_rules.hpp"
#include "actors/league/transfer_manager/transfer_saga.hpp"
#include "actors/league/transfer_manager/transfer_undo.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/header.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <chrono>

namespace touchline::actors {

namespace {

using event = TransferManagerEvent;
using state = TransferManagerState;

std::optional<int> index_of(const state& now, const std::string& transfer) {
  for (int i = 0; i < now.open_size(); ++i)
    if (now.open(i).details().transfer() == transfer)
      return i;
  return std::nullopt;
}

const OpenTransfer* find_open(const state& now, const std::string& transfer) {
  auto index = index_of(now, transfer);
  return index ? &now.open(*index) : nullptr;
}

const TransferDetails* find_closed(const state& now, const std::string& transfer) {
  auto at = std::ranges::find(now.closed(), transfer, &TransferDetails::transfer);
  return at == now.closed().end() ? nullptr : &*at;
}

// -- days -----------------------------------------------------------------------------------------

/// Days of the year compare as text.
bool is_within(const TransferWindow& window, const std::string& month_and_day) {
  auto begun = window.from() <= month_and_day;
  auto not_over = month_and_day <= window.to();
  return window.from() <= window.to() ? begun && not_over : begun || not_over;
}

std::vector<phrase> windows_of(const LeagueRules& rules) {
  std::vector<phrase> result;
  for (const auto& x : rules.windows())
    result.push_back(phrase("transfer.window", "{name} ({from} to {to})",
                            {{"name", x.name()}, {"from", x.from()}, {"to", x.to()}}));
  return result;
}

std::optional<refusal> check_window(const LeagueRules& rules, const TransferDetails& details) {
  if (rules.windows().empty())
    return refusal{CONFLICT, phrase("transfer.no-windows",
                                    "This league has no transfer windows. An administrator must "
                                    "add one before players can be transferred.")};
  auto day = details.date().substr(5);
  if (std::ranges::any_of(rules.windows(), [&day](auto& x) { return is_within(x, day); }))
    return std::nullopt;
  return refusal{CONFLICT, phrase("transfer.outside-windows",
                                  "{date, date} is outside the league's transfer {count, plural, "
                                  "one {window} other {windows}}: {windows}.",
                                  {{"date", details.date()},
                                   {"count", rules.windows_size()},
                                   {"windows", windows_of(rules)}})};
}

// -- what a command may say -----------------------------------------------------------------------

using complaint = std::optional<phrase>;

constexpr field_name transfers_subject{"transfer.list", "The list of transfers"};

complaint first_of(std::initializer_list<complaint> all) {
  auto at = std::ranges::find_if(all, &complaint::has_value);
  return at == all.end() ? std::nullopt : *at;
}

complaint check_teams(const std::string& team, const std::string& other) {
  constexpr field_name other_key{"transfer.other-team-key", "The other team's key"};
  if (auto wrong = check_key(field_names::team_key, team))
    return wrong;
  if (other.empty())
    return std::nullopt;
  if (other == team)
    return phrase(
      "transfer.same-team",
      "A player cannot be transferred from {team, team} to the same team. Choose another team.",
      {{"team", team}});
  return check_key(other_key, other);
}

complaint check_fee(const Money& fee) {
  constexpr field_name fee_name{"transfer.fee", "The fee"};
  return check_amount(fee_name, fee, max_transfer_fee);
}

/// `Message` is TransferIn or TransferOut.
template <class Message>
complaint check_terms(const Message& message) {
  if (auto wrong = check_key(field_names::division_key, message.league()))
    return wrong;
  if (!message.date().empty() && !parse_date(message.date()))
    return phrase("transfer.invalid-date",
                  "\"{text}\" is not a valid transfer date. Use the format YYYY-MM-DD.",
                  {{"text", excerpt(message.date())}});
  return message.has_fee() ? check_fee(message.fee()) : std::nullopt;
}

complaint check_shirt_number(uint32_t number) {
  if (number >= 1 && number <= max_shirt_number)
    return std::nullopt;
  return phrase("transfer.invalid-shirt", "The shirt number must be between 1 and {limit}.",
                {{"limit", max_shirt_number}});
}

complaint check_new_shirt_number(uint32_t number) {
  if (number <= max_shirt_number)
    return std::nullopt;
  return phrase("transfer.invalid-new-shirt",
                "The new shirt number must be between 1 and {limit}, or 0 for any free number.",
                {{"limit", max_shirt_number}});
}

complaint check_newcomer(Player x) {
  if (!x.player().empty())
    return phrase(
      "transfer.newcomer-has-key",
      "Leave the player's key empty. A player from outside the league is given one automatically.");
  if (x.shirt_number() == 0)
    x.set_shirt_number(max_shirt_number);
  return check_player(x);
}

complaint check_moving(const Player& x) {
  if (!x.player().empty())
    return check_key(field_names::player_key, x.player());
  return check_name(field_names::player_name, x.name());
}

// -- beginnings -----------------------------------------------------------------------------------

/// What both commands say.
template <class Message>
OpenTransfer transfer_of(const state& now, const Message& message, const header& head) {
  OpenTransfer x;
  auto& details = *x.mutable_details();
  details.set_transfer(head.message_id());
  *x.mutable_flow() = flow_after(head);
  details.set_league(message.league());
  if (message.has_fee())
    *details.mutable_fee() = message.fee();
  x.set_time_zone(now.time_zone());
  x.set_undoable(head.allows(5));
  details.set_date(message.date().empty() ? local_date(head.time_ms, now.time_zone())
                                          : message.date());
  // Deadlines do not follow a clock that has jumped ahead.
  const auto deadline_ms
    = head.deadline_ms != 0 ? head.deadline_ms : head.time_ms + default_transfer_ms;
  details.set_deadline_ms(deadline_ms - (head.time_ms - head.plausible_ms()));
  return x;
}

std::optional<refusal> check_beginning(const state& now, const TransferDetails& details,
                                       int64_t time_ms) {
  if (find_open(now, details.transfer()) || find_closed(now, details.transfer()))
    return refusal{ALREADY_EXISTS, "A transfer with the ID \"" + excerpt(details.transfer())
                                     + "\" already exists. Use a new ID for each transfer."};
  if (auto wrong = check_window(now.rules(), details))
    return wrong;
  if (details.deadline_ms() <= now.passed_ms() && !is_future_dated(now.passed_ms(), time_ms))
    return refusal{
      DEADLINE_EXCEEDED,
      phrase("transfer.expired",
             "The transfer timed out before it could start (ID {transfer}). Try again.",
             {{"transfer", excerpt(details.transfer())}})};
  if (now.open_size() >= max_open_transfers)
    return refusal{OVERLOADED, phrase("transfer.league-busy",
                                      "The league already has {limit} transfers in progress, which "
                                      "is the limit. Try again later.",
                                      {{"limit", max_open_transfers}})};
  return std::nullopt;
}

decided<event> begun(const state& now, OpenTransfer x, const header& head) {
  if (auto wrong = check_beginning(now, x.details(), x.flow().time_ms()))
    return tl::unexpected{*wrong};
  begin(x);
  decision<event> result;
  if (head.allows(4)) {
    x.set_workflow(transfers_revision(now) + 1);
    result.send(start_of(x, now.rules()));
  } else {
    legacy_transfers::send_steps({}, x, now.rules(), result);
  }
  if (head.from_outside())
    result.defer();
  event fact;
  *fact.mutable_begun() = std::move(x);
  return std::move(result.record(std::move(fact)));
}

// -- offers ---------------------------------------------------------------------------------------

const TransferProposal* find_proposal(const state& now, const std::string& id) {
  auto at = std::ranges::find(now.proposals(), id, &TransferProposal::proposal);
  return at == now.proposals().end() ? nullptr : &*at;
}

/// The offer of or to a team; others do not learn that it is there.
tl::expected<const TransferProposal*, refusal> find_proposal(const state& now,
                                                             const std::string& id,
                                                             const std::string& team) {
  const auto* known = find_proposal(now, id);
  if (known && (known->team() == team || known->with() == team))
    return known;
  return refuse(NOT_FOUND,
                phrase("transfer.unknown-offer",
                       "There is no open offer to or from {team, team} with the ID \"{offer}\". It "
                       "may already have been accepted, declined or withdrawn.",
                       {{"team", excerpt(team)}, {"offer", excerpt(id)}}));
}

bool is_replaced_by(const TransferProposal& x, const TransferProposal& next) {
  return x.team() == next.team() && x.player() == next.player();
}

/// Whoever offered must not agree for the other side.
std::optional<refusal> check_word(const TransferProposal& x, const TransferAccept& message,
                                  const header& head) {
  auto of_league = x.with().empty();
  if (of_league ? head.by.role != TEAM_OWNER : message.team() == x.with())
    return std::nullopt;
  if (of_league)
    return refusal{FORBIDDEN, phrase("transfer.needs-administrator",
                                     "Only a league administrator can approve this transfer, "
                                     "because the player is leaving the league.")};
  return refusal{FORBIDDEN,
                 phrase("transfer.needs-other-team", "Only {team, team} can accept this offer.",
                        {{"team", x.with()}})};
}

event settled(const std::string& proposal) {
  event fact;
  fact.set_settled(proposal);
  return fact;
}

// -- what follows ---------------------------------------------------------------------------------

bool is_move(const TransferDetails& x) {
  return x.state() == COMPLETED && !x.from_team().empty() && !x.to_team().empty();
}

PlayerMove move_of(const TransferDetails& x) {
  PlayerMove move;
  move.set_player(x.player().player());
  move.set_from_team(x.from_team());
  move.set_to_team(x.to_team());
  move.set_date(x.date());
  return move;
}

void report_move(const std::string& league, const OpenTransfer& x, decision<event>& out) {
  if (!is_move(x.details()))
    return;
  PeopleMoved message;
  message.set_league(league);
  auto& move = *message.add_moves() = move_of(x.details());
  if (is_retraction(x)) {
    move.mutable_from_team()->swap(*move.mutable_to_team());
    move.set_undone(true);
  }
  out.send(std::move(message));
}

void report_earlier_moves(const state& now, const std::string& league, decision<event>& out) {
  PeopleMoved message;
  message.set_league(league);
  for (const auto& x : now.closed())
    if (is_move(x) && is_in_force(now, x.transfer()))
      *message.add_moves() = move_of(x);
  if (!message.moves().empty())
    out.send(std::move(message));
}

void add_advance(const state& now, const OpenTransfer& x, const TransferConfirm& message,
                 decision<event>& out) {
  auto after = x;
  advance(after, message);
  if (x.workflow() != 0)
    out.answer_with(start_of(after, now.rules()));
  else
    legacy_transfers::send_steps(x, after, now.rules(), out);
  if (after.details().state() == COMPLETED) {
    publish(after, out);
    out.answer_later(message.transfer(), after.details());
  }
  if (now.followed())
    report_move(message.league(), after, out);
  event fact;
  *fact.mutable_confirmed() = message;
  out.record(std::move(fact));
}

/// The caller hears of it at once: it is certain, though the teams still have to undo their parts.
void add_calling_off(const state& now, const OpenTransfer& x, const refusal& why, bool refused,
                     decision<event>& out) {
  event fact;
  auto& called_off = *fact.mutable_called_off();
  called_off.set_transfer(x.details().transfer());
  called_off.set_reason(why.text);
  called_off.set_refused(refused);
  auto after = x;
  call_off(after, called_off);
  if (x.workflow() != 0)
    out.send(abort_of(after));
  else
    legacy_transfers::send_steps(x, after, now.rules(), out);
  out.refuse_later(x.details().transfer(), why.code, why.text);
  out.record(std::move(fact));
}

refusal refusal_in(const TransferConfirm& message) {
  auto known = ErrorCode_IsValid(static_cast<int>(message.code()));
  auto text = phrase::restored(message.text(), message.phrase());
  if (text.empty())
    text = phrase("transfer.step-refused",
                  "The transfer was cancelled, because {team, team} could not {step, select, "
                  "RESERVE {set aside the fee and a place in the squad} RELEASE {release the "
                  "player} PAY {settle the fee} other {register the player}}.",
                  {{"team", message.team()}, {"step", TransferStep_Name(message.step())}});
  return {known ? static_cast<ErrorCode>(message.code()) : CONFLICT, text};
}

// -- bookkeeping ----------------------------------------------------------------------------------

void book_outside(state& now, const Money& fee, bool paid) {
  auto& sums = *now.mutable_outside();
  auto at = std::ranges::find(sums, fee.currency(), &Money::currency);
  auto& sum = at == sums.end() ? *sums.Add() : *at;
  sum.set_currency(fee.currency());
  sum.set_minor_units(sum.minor_units() + (paid ? fee.minor_units() : -fee.minor_units()));
}

void close(state& now, int index) {
  auto& details = *now.mutable_open(index)->mutable_details();
  if (details.state() == COMPLETED) {
    now.set_completed(now.completed() + 1);
    remember_undoable(now, now.open(index));
  } else {
    now.set_cancelled(now.cancelled() + 1);
  }
  auto with_outside = details.from_team().empty() || details.to_team().empty();
  if (details.state() == COMPLETED && with_outside && details.fee().minor_units() != 0)
    book_outside(now, details.fee(), details.from_team().empty());
  *now.add_closed() = std::move(details);
  now.mutable_open()->DeleteSubrange(index, 1);
  if (now.closed_size() > max_closed_transfers) {
    now.mutable_closed()->DeleteSubrange(0, now.closed_size() - max_closed_transfers);
    forget_unlisted(now);
  }
}

template <class Predicate>
void forget_proposals(state& now, const Predicate& is_over) {
  auto& all = *now.mutable_proposals();
  all.erase(std::remove_if(all.begin(), all.end(), is_over), all.end());
}

/// Changes a transfer under way, and moves it to those that have ended when it has.
template <class Change>
void change(state& now, const std::string& transfer, const Change& how) {
  auto index = index_of(now, transfer);
  if (!index)
    return;
  how(*now.mutable_open(*index));
  if (is_closed(now.open(*index)))
    close(now, *index);
}

} // namespace

uint32_t seen_transfers_revision(const state& now) {
  // Further transfers cannot make up for this step.
  constexpr uint32_t erasure_step = 1U << 20U;
  const auto erased = std::ranges::count_if(
    now.closed(), [](const TransferDetails& x) { return is_removed_name(x.player().name()); });
  return transfers_revision(now) + erasure_step * static_cast<uint32_t>(erased);
}

decided<event> transfer_manager::decide(const state& now, const TransferIn& message,
                                        const header& head) {
  const auto& player = message.player();
  auto from_outside = message.from_team().empty();
  if (auto wrong = first_of({check_terms(message), check_teams(message.team(), message.from_team()),
                             check_new_shirt_number(player.shirt_number()),
                             from_outside ? check_newcomer(player) : check_moving(player)}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto stale = check_seen_revision(
        message, [&] { return seen_transfers_revision(now); }, transfers_subject))
    return tl::unexpected{*stale};
  auto x = transfer_of(now, message, head);
  x.mutable_details()->set_to_team(message.team());
  x.mutable_details()->set_from_team(message.from_team());
  x.set_wanted_shirt_number(player.shirt_number());
  auto& details = *x.mutable_details()->mutable_player();
  if (from_outside)
    details = player;
  details.set_player(player.player());
  details.set_name(player.name());
  details.clear_transfer();
  if (message.has_revision() && head.allows(5))
    link_to_undone(now, x);
  return begun(now, std::move(x), head);
}

decided<event> transfer_manager::decide(const state& now, const TransferOut& message,
                                        const header& head) {
  if (auto wrong
      = first_of({check_terms(message), check_teams(message.team(), message.to_team()),
                  message.player().empty() ? check_shirt_number(message.shirt_number())
                                           : check_key(field_names::player_key, message.player()),
                  check_new_shirt_number(message.new_shirt_number())}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto stale = check_seen_revision(
        message, [&] { return seen_transfers_revision(now); }, transfers_subject))
    return tl::unexpected{*stale};
  auto x = transfer_of(now, message, head);
  x.mutable_details()->set_from_team(message.team());
  x.mutable_details()->set_to_team(message.to_team());
  x.set_wanted_shirt_number(message.new_shirt_number());
  x.mutable_details()->mutable_player()->set_shirt_number(message.shirt_number());
  x.mutable_details()->mutable_player()->set_player(message.player());
  if (message.has_revision() && head.allows(5))
    link_to_undone(now, x);
  return begun(now, std::move(x), head);
}

decided<event> transfer_manager::decide(const state& now, const TransferPropose& message,
                                        const header& head) {
  if (auto wrong = first_of({check_terms(message), check_teams(message.team(), message.with()),
                             check_key(field_names::player_key, message.player()),
                             check_new_shirt_number(message.new_shirt_number())}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (message.buys() && message.with().empty())
    return refuse(INVALID_ARGUMENT, phrase("transfer.offer-for-outsider",
                                           "A player from outside the league does not need an "
                                           "offer. Transfer the player in directly."));
  event fact;
  auto& x = *fact.mutable_proposed();
  x.set_proposal(head.message_id());
  x.set_league(message.league());
  x.set_team(message.team());
  x.set_with(message.with());
  x.set_buys(message.buys());
  x.set_player(message.player());
  if (message.has_fee())
    *x.mutable_fee() = message.fee();
  x.set_date(message.date());
  x.set_new_shirt_number(message.new_shirt_number());
  auto kept = now.proposals_size();
  auto of_team = 0;
  for (auto& other : now.proposals())
    if (is_replaced_by(other, x))
      --kept;
    else if (other.team() == x.team())
      ++of_team;
  if (of_team >= max_proposals_of_team || kept >= max_proposals)
    return refuse(OVERLOADED,
                  phrase("transfer.too-many-offers",
                         "{team, team} have {offers, plural, one {# open offer} other {# open "
                         "offers}}. The limit is {team_limit} per team and {league_limit} for the "
                         "whole league. Withdraw an offer first.",
                         {{"team", message.team()},
                          {"offers", of_team},
                          {"team_limit", max_proposals_of_team},
                          {"league_limit", max_proposals}}));
  decision<event> result;
  mail_alerts alerts{x.league(), {}};
  auto& offer = x.with().empty() ? alerts.to_administrators(MailItem::TRANSFER_OFFER)
                                 : alerts.to_team(x.with(), MailItem::TRANSFER_OFFER);
  offer.set_proposal(x.proposal());
  alerts.send(head, result);
  result.answer_with(x);
  return std::move(result.record(std::move(fact)));
}

decided<event> transfer_manager::decide(const state& now, const TransferAccept& message,
                                        const header& head) {
  auto known = find_proposal(now, message.proposal(), message.team());
  if (!known)
    return tl::unexpected{known.error()};
  const auto& terms = **known;
  if (auto wrong = check_word(terms, message, head))
    return tl::unexpected{*wrong};
  auto x = transfer_of(now, terms, head);
  auto& details = *x.mutable_details();
  details.set_to_team(terms.buys() ? terms.team() : terms.with());
  details.set_from_team(terms.buys() ? terms.with() : terms.team());
  details.mutable_player()->set_player(terms.player());
  x.set_wanted_shirt_number(terms.new_shirt_number());
  auto result = begun(now, std::move(x), head);
  if (result)
    result->record(settled(terms.proposal()));
  return result;
}

decided<event> transfer_manager::decide(const state& now, const TransferDecline& message,
                                        const header&) {
  auto known = find_proposal(now, message.proposal(), message.team());
  if (!known)
    return tl::unexpected{known.error()};
  decision<event> result;
  result.answer_with(**known);
  return std::move(result.record(settled(message.proposal())));
}

decided<event> transfer_manager::decide(const state& now, const TransferConfirm& message,
                                        const header& head) {
  decision<event> result;
  const auto* x = find_open(now, message.transfer());
  // A workflow waits after each step, so only a cancellation can have overtaken its report.
  if (head.call != 0 && (!x || meaning_of(*x, message) != confirmation::expected)) {
    TransferStart overtaken;
    overtaken.mutable_details()->set_state(CANCELLING);
    return std::move(result.answer_with(overtaken));
  }
  if (!x) {
    const auto* closed = find_closed(now, message.transfer());
    if (!closed || closed->state() != COMPLETED)
      legacy_transfers::undo_late_step(message, result);
    return result;
  }
  switch (meaning_of(*x, message)) {
    case confirmation::expected:
      add_advance(now, *x, message, result);
      break;
    case confirmation::refused:
      add_calling_off(now, *x, refusal_in(message), true, result);
      break;
    case confirmation::leftover:
      legacy_transfers::undo_late_step(message, result);
      break;
    case confirmation::forbidden:
      return refuse(CONFLICT,
                    "The team \"" + message.team() + "\" refused the "
                      + TransferStep_Name(message.step())
                      + " step of a transfer, which cannot be refused: " + message.text());
    case confirmation::late:
      break;
  }
  return result;
}

decided<event> transfer_manager::decide(const state& now, const InfoLeagueConfigured& message,
                                        const header&) {
  if (message.rules().revision() < now.rules().revision())
    return decision<event>{};
  event fact;
  *fact.mutable_configured() = message.rules();
  return decision<event>{}.record(std::move(fact));
}

decided<event> transfer_manager::decide(const state&, const InfoTimeZoneSet& message,
                                        const header&) {
  event fact;
  fact.set_time_zone(message.time_zone());
  return decision<event>{}.record(std::move(fact));
}

decided<event> transfer_manager::decide(const state& now, const deadline_passed& message,
                                        const header&) {
  decision<event> result;
  if (message.deadline_ms > now.passed_ms()) {
    event fact;
    fact.set_deadline_passed(message.deadline_ms);
    result.record(std::move(fact));
  }
  for (auto& x : now.open()) {
    if (!can_be_called_off(x) || x.details().deadline_ms() > message.deadline_ms)
      continue;
    auto sent = result.messages.size();
    add_calling_off(now, x, {DEADLINE_EXCEEDED, silence_of(x)}, false, result);
    if (x.has_flow())
      result.continue_flow(x.flow(), sent);
  }
  return result;
}

decided<event> transfer_manager::decide(const state& now, const TransferGet& message,
                                        const header&) {
  if (const auto* x = find_open(now, message.transfer()))
    return decision<event>{}.answer_with(x->details());
  if (const auto* x = find_closed(now, message.transfer()))
    return decision<event>{}.answer_with(*x);
  return refuse(NOT_FOUND, phrase("transfer.unknown",
                                  "There is no transfer \"{transfer}\" in progress or among the "
                                  "league's last {limit} transfers.",
                                  {{"transfer", excerpt(message.transfer())},
                                   {"limit", max_closed_transfers}}));
}

decided<event> transfer_manager::decide(const state& now, const TransferList& message,
                                        const header&) {
  Transfers reply;
  reply.set_league(message.league());
  for (auto& x : now.open())
    *reply.add_open() = x.details();
  *reply.mutable_closed() = now.closed();
  reply.set_completed(now.completed());
  reply.set_cancelled(now.cancelled());
  *reply.mutable_outside() = now.outside();
  *reply.mutable_proposals() = now.proposals();
  return decision<event>{}.answer_with(reply);
}

decided<event> transfer_manager::decide(const state& now, const TransferFollow& message,
                                        const header&) {
  decision<event> result;
  report_earlier_moves(now, message.league(), result);
  event change;
  change.set_followed(true);
  return std::move(result.record(std::move(change)));
}

void transfer_manager::apply(state& now, const event& fact) {
  switch (fact.event_case()) {
    case event::kConfigured:
      *now.mutable_rules() = fact.configured();
      break;
    case event::kBegun:
      *now.add_open() = fact.begun();
      break;
    case event::kConfirmed:
      change(now, fact.confirmed().transfer(),
             [&fact](OpenTransfer& x) { advance(x, fact.confirmed()); });
      break;
    case event::kCalledOff:
      change(now, fact.called_off().transfer(),
             [&fact](OpenTransfer& x) { call_off(x, fact.called_off()); });
      break;
    case event::kTimeZone:
      now.set_time_zone(fact.time_zone());
      break;
    case event::kFollowed:
      now.set_followed(true);
      break;
    case event::kDeadlinePassed:
      now.set_passed_ms(fact.deadline_passed());
      break;
    case event::kProposed:
      forget_proposals(now, [&fact](auto& x) { return is_replaced_by(x, fact.proposed()); });
      *now.add_proposals() = fact.proposed();
      break;
    case event::kSettled:
      forget_proposals(now, [&fact](auto& x) { return x.proposal() == fact.settled(); });
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

int64_t transfer_manager::deadline_ms(const state& now) {
  int64_t result = 0;
  for (auto& x : now.open())
    if (can_be_called_off(x) && (result == 0 || x.details().deadline_ms() < result))
      result = x.details().deadline_ms();
  return result;
}

} // namespace touchline::actors
