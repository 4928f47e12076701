#include "actors/league/treasury/treasury.hpp"

#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/charges_and_payments.hpp"
#include "actors/league/treasury/closed_years.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/document_headings.hpp"
#include "actors/league/treasury/heading_requests.hpp"
#include "actors/league/treasury/money_checks.hpp"
#include "actors/league/treasury/payment_reminders.hpp"
#include "actors/league/treasury/treasury_limits.hpp"
#include "actors/league/treasury/write_offs.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

decided<TreasuryEvent> defer_for_directory(const TreasuryState& state, TreasuryCommand command,
                                           const header& head) {
  if (state.waiting_size() >= max_treasury_commands)
    return refuse(OVERLOADED,
                  phrase("money.busy", "The league's accounts are busy. Try again shortly."));
  command.set_command(head.id);
  decision<TreasuryEvent> result;
  read_directory_for(std::move(command), head, result);
  return std::move(result.defer());
}

/// Ends a command's wait, and passes a refusal on to its sender.
decision<TreasuryEvent> resumed(const std::string& command, decided<TreasuryEvent> made) {
  decision<TreasuryEvent> result;
  if (made)
    result = std::move(*made);
  else if (!command.empty())
    result.refuse_later(command, made.error().code, made.error().text);
  result.events.emplace_back().mutable_resumed()->set_command(command);
  return result;
}

decided<TreasuryEvent> request_reminders(const TreasuryCommand& command,
                                         const club_accounts& accounts, bookkeeper& books) {
  const bool is_scheduled = command.command().empty();
  const auto pause_days = is_scheduled ? books.records().settings().reminder_days() : 0;
  auto demand = choose_debtors(command.remind(), pause_days, accounts, books);
  if (!demand)
    return tl::unexpected{demand.error()};
  auto result = books.finish();
  if (result && !(is_scheduled && demand->debtors().empty()))
    result->call(std::move(*demand), {.tag = command.command()});
  return result;
}

template <class Reply>
decided<TreasuryEvent> finish_command(const TreasuryCommand& command,
                                      const tl::expected<Reply, refusal>& reply,
                                      bookkeeper& books) {
  if (!reply)
    return tl::unexpected{reply.error()};
  auto result = books.finish();
  if (result)
    result->answer_later(command.command(), *reply);
  return result;
}

/// Completes the documents from `first_entry` on, now that their clubs are known.
void complete_documents(uint32_t first_entry, const club_accounts& accounts, bookkeeper& books) {
  if (!books.head().allows(5))
    return;
  const auto is_new
    = [first_entry](const MoneyEntry& x) { return x.entry() >= first_entry && !x.has_heading(); };
  for (const auto* entry : books.entries_after(MoneyEntry::default_instance(), is_new))
    pay_from_club_credit(*entry, accounts, books);
  add_headings(first_entry, accounts, books);
}

decided<TreasuryEvent> run_command(const TreasuryCommand& command, const LeagueTeamList& directory,
                                   bookkeeper books) {
  books.enrol_all(directory);
  const club_accounts accounts{books.records(), directory};
  if (command.has_remind())
    return request_reminders(command, accounts, books);
  const auto* pending = pending_headings(books.state());
  const auto first_entry = pending ? pending->first_entry() : last_entry_of(books.state()) + 1;
  if (command.has_close()) {
    // It moves no credit, because a full treasury must be able to close a year.
    add_headings(first_entry, accounts, books);
    return finish_command(command, close_year(command.close(), directory, books), books);
  }
  tl::expected<MoneyEntries, refusal> reply;
  if (command.has_charge())
    reply = enter_charge(command.charge(), accounts, books);
  else if (command.has_payment())
    reply = enter_payments(command.payment(), accounts, books);
  if (reply)
    complete_documents(first_entry, accounts, books);
  return finish_command(command, reply, books);
}

/// A fine that is reinstated in the team's former league cancels the credit from its withdrawal, so
/// that the team's charges here are settled as before.
void enter_carried_balance(const MoneyCarry& carry, bookkeeper& books) {
  const auto amount = carry.amount().minor_units();
  if (carry.source_entry() != 0 && amount > 0)
    for (const auto& x : books.records().entries())
      if (x.source_entry() == carry.source_entry() && is_in_force(x) && entry_amount(x) == -amount
          && x.currency() == carry.amount().currency() && x.parts(0).team() == carry.team())
        return reverse_entry(x, {}, books);
  auto entry = entry_for(MoneyEntry::CARRIED, carry.team(), carry.amount());
  entry.set_due(carry.due());
  entry.set_source_entry(carry.source_entry());
  books.enter(std::move(entry));
}

} // namespace

decided<TreasuryEvent> treasury::decide(const state& present, const ChargeCreate& message,
                                        const header& head) {
  if (auto wrong = check_charge(message, head))
    return refuse(INVALID_ARGUMENT, *wrong);
  TreasuryCommand command;
  *command.mutable_charge() = message;
  return defer_for_directory(present, std::move(command), head);
}

decided<TreasuryEvent> treasury::decide(const state& present, const PaymentRecord& message,
                                        const header& head) {
  if (auto wrong = check_payments(message, head))
    return refuse(INVALID_ARGUMENT, *wrong);
  TreasuryCommand command;
  *command.mutable_payment() = message;
  return defer_for_directory(present, std::move(command), head);
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyRemind& message,
                                        const header& head) {
  TreasuryCommand command;
  *command.mutable_remind() = message;
  return defer_for_directory(present, std::move(command), head);
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyOpen& message,
                                        const header& head) {
  TreasuryCommand command;
  *command.mutable_open() = message;
  return defer_for_directory(present, std::move(command), head);
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyClose& message,
                                        const header& head) {
  if (auto wrong = check_closing(message, head))
    return refuse(INVALID_ARGUMENT, *wrong);
  TreasuryCommand command;
  *command.mutable_close() = message;
  return defer_for_directory(present, std::move(command), head);
}

decided<TreasuryEvent> treasury::decide(const state& present, const replied<PyramidDescribe>& reply,
                                        const header& head) {
  decision<event> result;
  if (reply.result && reply.result->settings().name() != present.league_name())
    result.events.emplace_back().set_league_name(reply.result->settings().name());
  TeamDirectoryGet get;
  get.set_pyramid(head.key());
  const auto command = std::ranges::find(present.waiting(), reply.tag, &TreasuryCommand::command);
  if (command != present.waiting().end())
    *get.mutable_teams() = command->headings().teams();
  return std::move(result.call(std::move(get), {.tag = reply.tag}));
}

decided<TreasuryEvent> treasury::decide(const state&, const replied<TeamDirectoryGet>& reply,
                                        const header& head) {
  if (!reply.result)
    return resumed(reply.tag, tl::unexpected{reply.result.error()});
  ClubDirectoryGet get;
  get.set_pyramid(head.key());
  *get.mutable_directory() = *reply.result;
  return decision<event>{}.call(std::move(get), {.tag = reply.tag});
}

decided<TreasuryEvent> treasury::decide(const state& present,
                                        const replied<ClubDirectoryGet>& reply,
                                        const header& head) {
  const auto command = std::ranges::find(present.waiting(), reply.tag, &TreasuryCommand::command);
  if (command == present.waiting().end())
    return decision<event>{};
  if (!reply.result)
    return resumed(reply.tag, tl::unexpected{reply.result.error()});
  if (command->has_headings())
    return complete_headings(present, command->headings(), *reply.result, head);
  return resumed(reply.tag, run_command(*command, *reply.result, {present, head}));
}

decided<TreasuryEvent> treasury::decide(const state& present, const timer_fired&,
                                        const header& head) {
  TreasuryCommand command;
  command.mutable_remind()->set_only_overdue(true);
  decision<event> result;
  read_directory_for(std::move(command), head, result);
  schedule_reminders(present.records().settings(), present.time_zone(), head, result);
  return result;
}

decided<TreasuryEvent> treasury::decide(const state& present, const replied<MailDemand>& reply,
                                        const header& head) {
  if (!reply.result)
    return resumed(reply.tag, tl::unexpected{reply.result.error()});
  bookkeeper books{present, head};
  for (const auto& x : reply.result->reminders())
    if (x.outcome() == Reminder::QUEUED || x.outcome() == Reminder::FORWARDED) {
      auto team = books.enrol(x.team(), x.team());
      team.set_reminded(books.today());
      books.save(std::move(team));
    }
  auto result = books.finish();
  if (result && !reply.tag.empty())
    result->answer_later(reply.tag, *reply.result);
  return result;
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyConfigure& message,
                                        const header& head) {
  if (auto wrong = check_money_settings(message.settings()))
    return refuse(INVALID_ARGUMENT, *wrong);
  decision<event> result;
  auto& settings = *result.events.emplace_back().mutable_configured();
  settings = money_settings_of(present.records());
  settings.MergeFrom(message.settings());
  schedule_reminders(settings, present.time_zone(), head, result);
  return std::move(result.answer_with(settings));
}

decided<TreasuryEvent> treasury::decide(const state& present, const TreasuryGet&, const header&) {
  return decision<event>{}.answer_with(present.records());
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyStatusGet&,
                                        const header&) {
  constexpr size_t whole = 100;
  MoneyStatus status;
  *status.mutable_next_numbers() = next_numbers_of(present);
  status.set_numbers_in_doubt(present.numbers_in_doubt());
  status.set_percent_full(
    static_cast<uint32_t>(std::min(whole, treasury_bytes(present) * whole / max_treasury_bytes)));
  return decision<event>{}.answer_with(status);
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyCarry& message,
                                        const header& head) {
  bookkeeper books{present, head};
  auto team = books.enrol(message.team(), message.team());
  // The team may be back in a league that it once left.
  team.clear_to_league();
  team.clear_to_team();
  team.mutable_former_references()->MergeFrom(message.references());
  team.mutable_former_bank_lines()->MergeFrom(message.bank_lines());
  books.save(std::move(team));
  if (message.has_amount())
    enter_carried_balance(message, books);
  return books.finish();
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyMerge& message,
                                        const header& head) {
  bookkeeper books{present, head};
  if (!message.team().empty())
    books.enrol(message.team(), message.team());
  auto duplicate = books.enrol(message.duplicate(), message.duplicate());
  if (const auto& earlier = duplicate.merged_into();
      head.allows(5) && !earlier.empty() && earlier != message.team()
      && !std::ranges::contains(duplicate.former_mergers(), earlier))
    duplicate.add_former_mergers(earlier);
  duplicate.set_merged_into(message.team());
  // A duplicate leaves the league at once, but a team decision's absorbed team only with the
  // season.
  duplicate.set_absorbed(!message.team().empty() && head.from.starts_with("decision/"));
  books.save(std::move(duplicate));
  return books.finish();
}

void treasury::apply(state& present, const event& change) {
  apply_treasury_event(present, change);
}

} // namespace touchline::actors
