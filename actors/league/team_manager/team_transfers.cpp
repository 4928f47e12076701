// A team's steps of a transfer.
#include "actors/league/team_manager/ledger.hpp"
#include "actors/league/team_manager/squad.hpp"
#include "actors/league/team_manager/team.hpp"
#include "actors/league/team_manager/team_phrases.hpp"
#include "actors/league/transfer_manager/transfer_steps.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/values.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = TeamEvent;

/// The answer to a step. `Message` names league and transfer.
template <class Message>
TransferConfirm confirmation(const TeamDetails& details, const Message& message,
                             TransferStep step) {
  TransferConfirm result;
  result.set_league(message.league());
  result.set_team(details.team());
  result.set_transfer(message.transfer());
  result.set_step(step);
  result.set_team_league(details.league());
  result.set_season(details.season());
  return result;
}

// These two send transfer.confirm only for a transfer without a workflow; see legacy_transfers.hpp.

decision<event> confirm_step(const header& head, TransferConfirm reply) {
  decision<event> result;
  return std::move(head.call != 0 ? result.answer_with(reply) : result.send(std::move(reply)));
}

template <class Message>
decided<event> refuse_step(const header& head, const Message& message, TransferStep step,
                           const refusal& why) {
  if (head.call != 0)
    return tl::unexpected{why};
  return confirm_step(head, refused_step(message, step, why));
}

/// A step that is done.
event done(TransferStep step, const std::string& transfer) {
  event fact;
  fact.mutable_transferred()->set_step(step);
  fact.mutable_transferred()->set_transfer(transfer);
  return fact;
}

/// What forbids that the team begins to take part in a transfer, whoever it would be.
std::optional<refusal> check_beginning(const TeamDetails& details, const std::string& team,
                                       const std::string& transfer) {
  if (details.team().empty() || details.relegated())
    return refusal{NOT_FOUND, team_phrases::not_in_league(team)};
  if (find_transfer(details, transfer))
    return refusal{CONFLICT,
                   details.name() + " are already involved in transfer " + transfer + '.'};
  if (details.transfers_size() >= max_team_transfers)
    return refusal{
      OVERLOADED,
      phrase(
        "transfer.team-busy",
        "{team} already have {limit} transfers in progress, which is the limit. Try again later.",
        {{"team", details.name()}, {"limit", max_team_transfers}})};
  return std::nullopt;
}

std::optional<refusal> check_buyer(const TeamDetails& details, const TransferReserve& message) {
  if (auto wrong = check_beginning(details, message.team(), message.transfer()))
    return wrong;
  if (taken_places(details) >= message.squad_max())
    return refusal{CONFLICT, team_phrases::squad_full(details)};
  const auto& fee = message.fee();
  const auto free
    = std::max<int64_t>(0, balance_of(details, fee.currency()) - held_of(details, fee.currency()));
  // How much it has is not for the other club, which reads this too.
  if (fee.minor_units() > free)
    return refusal{CONFLICT,
                   phrase("transfer.cannot-afford", "{team} cannot afford the fee of {fee}.",
                          {{"team", details.name()}, {"fee", league::currency_phrase(fee)}})};
  return std::nullopt;
}

/// Who is meant: by key, else by name, else by shirt number.
tl::expected<const Player*, refusal> find_meant(const TeamDetails& details,
                                                const TransferRelease& message) {
  if (!message.player().empty()) {
    if (const auto* player = find_player(details, message.player()))
      return player;
    return refuse(NOT_FOUND,
                  phrase("squad.unknown-key", "{team} have no player with the key \"{key}\".",
                         {{"team", details.name()}, {"key", message.player()}}));
  }
  if (message.name().empty()) {
    if (const auto* player = find_shirt(details, message.shirt_number()))
      return player;
    return refuse(NOT_FOUND, team_phrases::unknown_shirt(details, message.shirt_number()));
  }
  if (std::ranges::count(details.squad(), message.name(), &Player::name) > 1)
    return refuse(
      CONFLICT,
      phrase("squad.ambiguous-name",
             "{team} have more than one player called \"{player}\". Use the player's key instead.",
             {{"team", details.name()}, {"player", message.name()}}));
  const auto at = std::ranges::find(details.squad(), message.name(), &Player::name);
  if (at == details.squad().end())
    return refuse(NOT_FOUND,
                  phrase("squad.unknown-name", "{team} have no player called \"{player}\".",
                         {{"team", details.name()}, {"player", message.name()}}));
  return &*at;
}

tl::expected<const Player*, refusal> check_seller(const TeamDetails& details,
                                                  const TransferRelease& message) {
  if (auto wrong = check_beginning(details, message.team(), message.transfer()))
    return tl::unexpected{*wrong};
  auto player = find_meant(details, message);
  if (!player)
    return player;
  if (!(*player)->transfer().empty())
    return refuse(CONFLICT, team_phrases::in_transfer(**player));
  if (settled_players(details) <= message.squad_min())
    return refuse(CONFLICT, team_phrases::squad_at_minimum(details));
  return player;
}

} // namespace

decided<event> team::decide(const state& now, const TransferReserve& message, const header& head) {
  const auto& details = now.details();
  if (auto wrong = check_buyer(details, message))
    return refuse_step(head, message, RESERVE, *wrong);
  auto fact = done(RESERVE, message.transfer());
  *fact.mutable_transferred()->mutable_fee() = message.fee();
  return std::move(
    confirm_step(head, confirmation(details, message, RESERVE)).record(std::move(fact)));
}

decided<event> team::decide(const state& now, const TransferRelease& message, const header& head) {
  const auto& details = now.details();
  auto player = check_seller(details, message);
  if (!player)
    return refuse_step(head, message, RELEASE, player.error());
  auto fact = done(RELEASE, message.transfer());
  *fact.mutable_transferred()->mutable_player() = **player;
  auto yes = confirmation(details, message, RELEASE);
  *yes.mutable_player() = **player;
  if (head.allows(5)) {
    const auto at = std::ranges::find(details.squad(), (*player)->player(), &Player::player);
    yes.set_squad_position(static_cast<uint32_t>(at - details.squad().begin()) + 1);
  }
  return std::move(confirm_step(head, std::move(yes)).record(std::move(fact)));
}

decided<event> team::decide(const state& now, const TransferSign& message, const header& head) {
  const auto& details = now.details();
  const auto* kept = find_transfer(details, message.transfer());
  if (!kept || kept->step() != RESERVE)
    return refuse_step(head, message, SIGN,
                       {NOT_FOUND, "The team \"" + message.team()
                                     + "\" has no reservation for transfer " + message.transfer()
                                     + '.'});
  if (!message.player().player().empty() && has_player(details, message.player().player()))
    return refuse_step(
      head, message, SIGN,
      {ALREADY_EXISTS,
       phrase("squad.already-has-player", "{team} already have a player with the key \"{key}\".",
              {{"team", details.name()}, {"key", message.player().player()}})});
  if (is_removed_name(message.player().name()))
    return refuse_step(head, message, SIGN,
                       {CONFLICT, phrase("transfer.player-erased",
                                         "This player's details have been erased, so they cannot "
                                         "be transferred. Register them as a new player.")});
  auto fact = done(SIGN, message.transfer());
  auto& player = *fact.mutable_transferred()->mutable_player() = with_key(now, message.player());
  player.set_shirt_number(free_shirt(details, player.shirt_number()));
  player.set_transfer(message.transfer());
  auto yes = confirmation(details, message, SIGN);
  *yes.mutable_player() = player;
  return std::move(confirm_step(head, std::move(yes)).record(std::move(fact)));
}

decided<event> team::decide(const state& now, const TransferPay& message, const header& head) {
  const auto& details = now.details();
  auto result = confirm_step(head, confirmation(details, message, PAY));
  const auto* kept = find_transfer(details, message.transfer());
  if (!kept)
    return result;
  if (kept->step() == RESERVE)
    return refuse(CONFLICT, "The fee for transfer " + message.transfer() + " cannot be paid until "
                              + details.name() + " have signed the player.");
  auto fact = done(PAY, message.transfer());
  auto& fee = *fact.mutable_transferred()->mutable_fee() = message.fee();
  if (message.has_undo() && head.allows(5))
    *fact.mutable_transferred()->mutable_undo() = message.undo();
  if (kept->step() == SIGN) {
    fee.set_minor_units(-fee.minor_units());
  } else {
    *fact.mutable_transferred()->mutable_player() = kept->player();
    // The date belongs to the newest former player, and an undo does not add one.
    if (!fact.transferred().has_undo() || message.undo().reinstates())
      date_departure(fact, message.time_zone(), head);
  }
  return forward_balance(now, std::move(result.record(std::move(fact))));
}

decided<event> team::decide(const state& now, const TransferCancel& message, const header& head) {
  const auto& details = now.details();
  auto yes = confirmation(details, message, CANCEL);
  // A team that was never created does not know its own key.
  yes.set_team(message.team());
  auto result = confirm_step(head, std::move(yes));
  const auto* kept = find_transfer(details, message.transfer());
  if (!kept)
    return result;
  auto fact = done(CANCEL, message.transfer());
  if (kept->step() == RELEASE) {
    auto& player = *fact.mutable_transferred()->mutable_player() = kept->player();
    player.set_shirt_number(free_shirt(details, player.shirt_number()));
  }
  return std::move(result.record(std::move(fact)));
}

} // namespace touchline::actors
