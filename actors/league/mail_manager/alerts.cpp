#include "actors/league/mail_manager/alerts.hpp"

#include "actors/league/league_accounts/account_mail.hpp"
#include "actors/league/mail_manager/mail_manager.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

using event = MailManagerEvent;

MailKind kind_of_item(const MailItem& item) {
  switch (item.topic()) {
    case MailItem::APPOINTMENT_CHANGED:
      return APPOINTMENTS;
    case MailItem::REQUEST_OPEN:
    case MailItem::REQUEST_ANSWERED:
      return CHANGE_REQUESTS;
    case MailItem::SCORE_UNCONFIRMED:
    case MailItem::SCORE_REMINDER:
      return UNCONFIRMED_REPORTS;
    case MailItem::SCORE_DISPUTED:
    case MailItem::SCORE_DECIDED:
      return DISPUTED_REPORTS;
    case MailItem::TRANSFER_OFFER:
      return OFFERS;
    case MailItem::SUSPENSION:
    case MailItem::SUSPENDED_SIGNING:
      return SUSPENSIONS;
    case MailItem::RESULT_REMINDER:
      return MISSING_RESULTS;
    case MailItem::NOTICE:
      return NOTICES;
    case MailItem::PAYMENT_DUE:
      return PAYMENT_REMINDERS;
    default:
      return ADMIN_TASKS;
  }
}

bool administers(const Subscriber& who) {
  return who.role() == LEAGUE_ADMINISTRATOR || who.role() == OPERATOR;
}

/// The officials of a carried team get their notices from the league that it joined.
bool has_carried_team(const MailManagerState& state, const Subscriber& who) {
  return std::ranges::any_of(state.carried(), [&who](const CarriedTeam& x) {
    return std::ranges::count(who.teams(), x.team()) > 0;
  });
}

bool is_recipient(const MailManagerState& state, const std::string& pyramid, const Subscriber& who,
                  const MailItem& item) {
  const auto has_team = [&](const std::string& team) {
    return std::ranges::count(who.teams(), team_id(pyramid, item.league(), team)) > 0;
  };
  if (item.has_to_team())
    return who.role() == TEAM_OWNER
           && (has_team(item.to_team()) || std::ranges::any_of(item.teams(), has_team));
  if (item.to_clubs())
    return who.role() == TEAM_OWNER && !has_carried_team(state, who);
  return item.to_administrators() ? administers(who) : who.account() == item.to_account();
}

/// The other queues in which an item has recipients. If a league has no administrator with an
/// address, the server's administrators get its emails: one of them usually runs it.
std::vector<std::string> further_queues(const MailManagerState& state, const std::string& pyramid,
                                        const MailItem& item) {
  const auto is_own = pyramid_of(item.league()) == pyramid;
  if (item.has_to_account()) {
    auto queue = mail_queue_of(item.to_account());
    return queue == pyramid ? std::vector<std::string>{} : std::vector{std::move(queue)};
  }
  if (item.to_clubs())
    return is_own ? std::vector<std::string>{state.joined().begin(), state.joined().end()}
                  : std::vector<std::string>{};
  if (is_own && !state.joined_to().empty())
    return {state.joined_to()};
  if (item.to_administrators() && pyramid != mail_of_no_pyramid
      && std::ranges::none_of(state.subscribers(), administers))
    return {mail_of_no_pyramid};
  return {};
}

/// What a person has just asked to send does not wait for further changes, nor does a fault.
void queue_item(const MailManagerState& state, const std::string& pyramid, MailItem item,
                letter_maker& letters) {
  item.clear_title();
  item.clear_text();
  const auto kind = kind_of_item(item);
  for (const auto& who : state.subscribers()) {
    if (!is_recipient(state, pyramid, who, item) || !wants_mail(who, kind))
      continue;
    auto letter = letter_about(kind, who.account());
    *letter.add_items() = item;
    if (item.topic() == MailItem::NOTICE || item.topic() == MailItem::RESULT_REMINDER
        || item.topic() == MailItem::WEBHOOK_PAUSED || item.topic() == MailItem::PAYMENT_DUE)
      letters.add(std::move(letter));
    else
      letters.gather(std::move(letter));
  }
}

/// Passes items on to their `further_queues`, in one message for each.
void forward_items(const MailManagerState& state, const MailAlert& alert, decision<event>& result) {
  std::map<std::string, MailAlert> forwarded;
  for (const auto& item : alert.items())
    for (const auto& queue : further_queues(state, alert.pyramid(), item))
      *forwarded[queue].add_items() = item;
  for (auto& [queue, items] : forwarded) {
    items.set_pyramid(queue);
    result.send(std::move(items));
  }
}

decision<event> take_items(const MailManagerState& state, const MailAlert& alert,
                           const header& head) {
  decision<event> result;
  letter_maker letters{state, head, result};
  auto scheduled = state.scheduled_size();
  for (const auto& item : alert.items()) {
    if (std::ranges::none_of(state.subscribers(), [&](const Subscriber& who) {
          return is_recipient(state, alert.pyramid(), who, item);
        }))
      continue;
    if (item.topic() == MailItem::NOTICE)
      *result.events.emplace_back().mutable_notice() = item;
    if (item.queue_ms() <= letters.time_ms())
      queue_item(state, alert.pyramid(), item, letters);
    else if (scheduled++ < max_scheduled_items)
      *result.events.emplace_back().mutable_scheduled() = item;
    else
      result.events.emplace_back().set_dropped(true);
  }
  forward_items(state, alert, result);
  return result;
}

std::optional<phrase> check_reminder(const MailRemind& message) {
  if (message.number() == 0)
    return match_number_missing();
  const auto& teams = message.teams();
  if (teams.empty() || teams.size() > 2 || (teams.size() == 2 && teams[0] == teams[1]))
    return phrase("email.reminder-teams", "Choose one or both of the match's teams to remind.");
  if (auto wrong = check_key(field_names::division_key, message.league()))
    return wrong;
  if (auto wrong = check_key(field_names::season_key, message.season()))
    return wrong;
  for (const auto& team : teams)
    if (auto wrong = check_key(field_names::team_key, team))
      return wrong;
  return std::nullopt;
}

Reminder::Outcome outcome_of_reminder(const MailManagerState& state, const std::string& pyramid,
                                      const MailItem& item, int64_t time_ms) {
  if (std::ranges::any_of(state.reminded(), [&](const RemindedTeam& x) {
        return has_same_subject(x.item(), item)
               && !is_due_or_misdated(x.time_ms() + reminder_pause_ms, time_ms, reminder_pause_ms);
      }))
    return Reminder::ALREADY_REMINDED;
  auto outcome = Reminder::NO_ADDRESS;
  for (const auto& who : state.subscribers())
    if (is_recipient(state, pyramid, who, item)) {
      if (wants_mail(who, kind_of_item(item)))
        return Reminder::QUEUED;
      outcome = Reminder::TURNED_OFF;
    }
  return state.joined_to().empty() ? outcome : Reminder::FORWARDED;
}

/// Answers with the outcome of each item.
decided<event> queue_reminders(const MailManagerState& state, const MailAlert& alert,
                               const header& head) {
  if (state.waiting_size() >= max_waiting_letters)
    return refuse_full_queue();
  decision<event> result;
  letter_maker letters{state, head, result};
  Reminders reply;
  MailAlert sent;
  sent.set_pyramid(alert.pyramid());
  for (const auto& item : alert.items()) {
    auto& reminder = *reply.add_reminders();
    reminder.set_team(item.to_team());
    reminder.set_outcome(outcome_of_reminder(state, alert.pyramid(), item, head.time_ms));
    if (reminder.outcome() != Reminder::QUEUED && reminder.outcome() != Reminder::FORWARDED)
      continue;
    queue_item(state, alert.pyramid(), item, letters);
    *sent.add_items() = item;
    auto& reminded = *result.events.emplace_back().mutable_reminded();
    *reminded.mutable_item() = item;
    reminded.set_time_ms(head.time_ms);
  }
  forward_items(state, sent, result);
  return std::move(result.answer_with(reply));
}

} // namespace

void release_scheduled(const MailManagerState& state, int64_t deadline_ms, const header& head,
                       letter_maker& letters, decision<event>& result) {
  bool is_any_due = false;
  for (const auto& item : state.scheduled())
    if (item.queue_ms() <= deadline_ms) {
      is_any_due = true;
      queue_item(state, head.key(), item, letters);
    }
  if (is_any_due)
    result.events.emplace_back().set_released_ms(deadline_ms);
}

void resolve_items(const MailManagerState& state, const std::string& pyramid, MailLetter& letter) {
  const auto& all = state.subscribers();
  const auto who = std::ranges::find(all, letter.account(), &Subscriber::account);
  google::protobuf::RepeatedPtrField<MailItem> kept;
  for (const auto& item : letter.items()) {
    if (who == all.end() || !is_recipient(state, pyramid, *who, item))
      continue;
    if (item.topic() != MailItem::NOTICE) {
      *kept.Add() = item;
      continue;
    }
    for (const auto& notice : state.notices())
      if (has_same_subject(notice, item))
        *kept.Add() = notice;
  }
  *letter.mutable_items() = std::move(kept);
}

decided<event> mail_manager::decide(const state& now, const MailAlert& message,
                                    const header& head) {
  return take_items(now, message, head);
}

decided<event> mail_manager::decide(const state& now, const MailNotice& message,
                                    const header& head) {
  MailAlert alert;
  alert.set_pyramid(message.pyramid());
  auto& item = *alert.add_items();
  item.set_topic(MailItem::NOTICE);
  item.set_to_clubs(true);
  item.set_league(message.pyramid());
  item.set_number(message.notice());
  item.set_title(message.title());
  item.set_text(message.text());
  return take_items(now, alert, head);
}

decided<event> mail_manager::decide(const state& now, const MailRemind& message,
                                    const header& head) {
  if (auto wrong = check_reminder(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  MailAlert alert;
  alert.set_pyramid(std::string{pyramid_of(message.league())});
  for (const auto& team : message.teams()) {
    auto& item = *alert.add_items();
    item.set_topic(MailItem::RESULT_REMINDER);
    item.set_to_team(team);
    item.set_league(message.league());
    item.set_season(message.season());
    item.set_number(message.number());
  }
  return queue_reminders(now, alert, head);
}

decided<event> mail_manager::decide(const state& now, const MailDemand& message,
                                    const header& head) {
  MailAlert alert;
  alert.set_pyramid(message.pyramid());
  for (const auto& debtor : message.debtors()) {
    if (debtor.teams().empty())
      continue;
    auto& item = *alert.add_items();
    item.set_topic(MailItem::PAYMENT_DUE);
    item.set_league(message.pyramid());
    item.set_to_team(debtor.teams(0));
    item.mutable_teams()->Add(debtor.teams().begin() + 1, debtor.teams().end());
  }
  return queue_reminders(now, alert, head);
}

decided<event> mail_manager::decide(const state&, const MailJoin& message, const header& head) {
  event change;
  if (head.key() == message.joining())
    change.set_joined_to(message.left() ? std::string{} : message.pyramid());
  else if (message.left())
    change.set_left(message.joining());
  else
    change.set_joined(message.joining());
  return std::move(decision<event>{}.record(std::move(change)));
}

} // namespace touchline::actors
