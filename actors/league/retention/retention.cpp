#include "actors/league/retention/retention.hpp"

#include "actors/league/pyramid/league_task.hpp"
#include "messages/league/administration/league_effects.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <utility>

namespace touchline::actors {

namespace {

using event = RetentionEvent;
/// By ID.
using retained_people = std::map<std::string, RetainedPerson>;

constexpr int64_t notice_period_ms = retention_notice_days * retention_day_ms;
constexpr int64_t longest_pause_ms = retention_pause_days * retention_day_ms;
/// How soon the next check follows one that started erasures, in case its node fails.
constexpr int64_t erasing_check_ms = int64_t{10} * 60'000;

/// A day that the later month lacks runs over into the month after it.
int64_t months_later(int64_t time_ms, uint32_t count) {
  using namespace std::chrono;
  const sys_time<milliseconds> time{milliseconds{time_ms}};
  const auto date = floor<days>(time);
  const sys_days later{year_month_day{date} + months{count}};
  return time_ms + duration_cast<milliseconds>(later - date).count();
}

std::optional<refusal> check_months(uint32_t months) {
  if (months <= max_retention_months)
    return std::nullopt;
  return refusal{INVALID_ARGUMENT,
                 phrase("retention.too-long", "The period can be at most {most} months.",
                        {{"most", max_retention_months}})};
}

retained_people by_id(const Retention& present) {
  retained_people out;
  for (const auto& x : present.people())
    out.emplace(x.person(), x);
  return out;
}

void withdraw_notice(RetainedPerson& x) {
  x.clear_erase_ms();
  x.clear_erasing();
}

/// Gives, moves or withdraws the notice of somebody who has left. A notice that ends too late was
/// dated by a wrong clock, and starts again.
void update_notice(RetainedPerson& x, uint32_t months, const header& head) {
  const auto time_ms = head.earliest_ms();
  const auto end_ms = std::max(months_later(x.left_ms(), months), x.kept_until_ms());
  if (months == 0 || time_ms < end_ms - notice_period_ms)
    return withdraw_notice(x);
  const auto starts
    = x.erase_ms() == 0 || is_future_dated(x.erase_ms() - notice_period_ms, head.latest_ms());
  x.set_erase_ms(std::max(end_ms, starts ? head.latest_ms() + notice_period_ms : x.erase_ms()));
  x.set_erasing(x.erasing() && x.erase_ms() <= time_ms);
}

/// Records how `people` differs from the state, and answers with the new state.
decision<event> save_people(const Retention& present, const retained_people& people,
                            int64_t time_ms, decision<event> result) {
  auto before = by_id(present);
  for (const auto& [id, x] : people) {
    if (x.erase_ms() == 0 && x.kept_until_ms() <= time_ms)
      continue;
    const auto old = before.extract(id);
    if (!old || old.mapped().SerializeAsString() != x.SerializeAsString())
      *result.events.emplace_back().mutable_listed() = x;
  }
  for (const auto& [id, x] : before)
    result.events.emplace_back().set_unlisted(id);
  auto after = present;
  for (const auto& change : result.events)
    retention::apply(after, change);
  result.answer_with(after);
  return result;
}

/// Takes a person's entries out of `known`, and makes one of them. An extension follows a person
/// who has been merged with another. A notice holds only for the same ID and the same departure.
RetainedPerson take_entry(retained_people& known, const DepartedPerson& person) {
  RetainedPerson out;
  out.set_person(person.ids(0));
  out.set_left_ms(person.left_ms());
  for (const auto& id : person.ids()) {
    const auto found = known.extract(id);
    if (!found)
      continue;
    const auto& old = found.mapped();
    out.set_kept_until_ms(std::max(out.kept_until_ms(), old.kept_until_ms()));
    if (id == out.person() && old.left_ms() == out.left_ms())
      out.set_erase_ms(old.erase_ms());
  }
  return out;
}

MailAlert retention_alert(const std::string& pyramid) {
  MailAlert alert;
  alert.set_pyramid(pyramid);
  auto& item = *alert.add_items();
  item.set_topic(MailItem::ERASURES_DUE);
  item.set_to_administrators(true);
  item.set_league(pyramid);
  return alert;
}

void apply_listed(Retention& present, const RetainedPerson& x) {
  auto& all = *present.mutable_people();
  const auto at = std::ranges::lower_bound(all, x.person(), {}, &RetainedPerson::person);
  if (at != all.end() && at->person() == x.person()) {
    *at = x;
    return;
  }
  const auto place = at - all.begin();
  *all.Add() = x;
  std::rotate(all.pointer_begin() + place, all.pointer_end() - 1, all.pointer_end());
}

} // namespace

int64_t retention_notice_ms(int64_t left_ms, uint32_t months) {
  return months_later(left_ms, months) - notice_period_ms;
}

decided<event> retention::decide(const state& present, const RetentionSet& message,
                                 const header& head) {
  for (const auto& wrong : {check_league_key(message.pyramid()), check_months(message.months())})
    if (wrong)
      return tl::unexpected{*wrong};
  decision<event> result;
  if (message.months() == present.months())
    return std::move(result.answer_with(present));
  auto& period = *result.events.emplace_back().mutable_period_set();
  period.set_months(message.months());
  period.set_time_ms(head.time_ms);
  auto people = by_id(present);
  for (auto& [id, x] : people)
    if (x.erase_ms() != 0)
      update_notice(x, message.months(), head);
  return save_people(present, people, head.earliest_ms(), std::move(result));
}

decided<event> retention::decide(const state& present, const RetentionGet&, const header&) {
  return decision<event>{}.answer_with(present);
}

decided<event> retention::decide(const state& present, const RetentionExtend& message,
                                 const header& head) {
  if (auto wrong = check_months(message.months()))
    return tl::unexpected{std::move(*wrong)};
  auto people = by_id(present);
  const auto at = people.find(message.person());
  if (at == people.end())
    return refuse(NOT_FOUND, phrase("retention.not-due",
                                    "Nobody with the ID \"{person}\" is due to be erased. Reload "
                                    "the list.",
                                    {{"person", excerpt(message.person())}}));
  auto& x = at->second;
  if (x.erasing())
    return refuse(CONFLICT, phrase("retention.started", "This person is already being erased. This "
                                                        "can no longer be stopped."));
  const auto is_kept
    = [&head](const RetainedPerson& y) { return y.kept_until_ms() > head.earliest_ms(); };
  if (message.months() == 0 && !is_kept(x))
    return decision<event>{}.answer_with(present);
  if (!is_kept(x) && std::ranges::count_if(present.people(), is_kept) >= max_retention_extensions)
    return refuse(CONFLICT, phrase("retention.too-many-extensions",
                                   "A league can keep at most {most} people for longer. Choose a "
                                   "longer retention period instead.",
                                   {{"most", max_retention_extensions}}));
  x.set_kept_until_ms(
    months_later(message.months() == 0 ? head.earliest_ms() : head.latest_ms(), message.months()));
  withdraw_notice(x);
  return save_people(present, people, head.earliest_ms(), {});
}

decided<event> retention::decide(const state& present, const RetentionReview& message,
                                 const header& head) {
  if (present.months() == 0 || message.months() != present.months())
    return refuse(CONFLICT,
                  "The retention period of " + message.pyramid() + " has changed meanwhile.");
  if (message.people_size() > max_reviewed_people
      || std::ranges::any_of(message.people(), [](const auto& x) { return x.ids().empty(); }))
    return refuse(INVALID_ARGUMENT, "A review can have at most "
                                      + std::to_string(max_reviewed_people)
                                      + " people, and each needs an ID.");
  const auto has_paused = head.earliest_ms() - present.checked_ms() > longest_pause_ms;
  auto known = by_id(present);
  retained_people people;
  event::Checked checked;
  checked.set_time_ms(head.earliest_ms());
  checked.set_next_ms(head.time_ms + retention_day_ms);
  checked.set_waiting(message.omitted());
  auto notices = 0;
  auto has_news = false;
  for (const auto& person : message.people()) {
    auto x = take_entry(known, person);
    const auto announced_ms = x.erase_ms();
    update_notice(x, present.months(), head);
    notices += x.erase_ms() != 0 ? 1 : 0;
    if (x.erase_ms() != 0 && notices > max_retention_notices) {
      withdraw_notice(x);
      checked.set_waiting(checked.waiting() + 1);
    } else if (x.erase_ms() != 0) {
      if (has_paused)
        x.set_erase_ms(std::max(x.erase_ms(), head.latest_ms() + longest_pause_ms));
      x.set_erasing(x.erase_ms() <= head.earliest_ms());
      has_news = has_news || x.erase_ms() != announced_ms;
    }
    if (x.erasing())
      checked.set_next_ms(head.time_ms + erasing_check_ms);
    people.emplace(person.ids(0), std::move(x));
  }
  for (auto& [id, x] : known)
    withdraw_notice(x);
  people.merge(known);
  decision<event> result;
  *result.events.emplace_back().mutable_checked() = std::move(checked);
  if (has_news)
    result.send(retention_alert(message.pyramid()));
  return save_people(present, people, head.earliest_ms(), std::move(result));
}

decided<event> retention::decide(const state& present, const InfoAccountDeleted& message,
                                 const header&) {
  decision<event> result;
  if (present.deleted_accounts_size() < max_unreleased_accounts)
    result.events.emplace_back().set_account_deleted(message.account());
  return result;
}

decided<event> retention::decide(const state& present, const RetentionRelease& message,
                                 const header&) {
  decision<event> result;
  // An erasure may have replaced a name meanwhile, which must not be recorded again.
  for (const auto& account : message.accounts())
    if (std::ranges::count(present.deleted_accounts(), account) > 0)
      result.events.emplace_back().set_account_released(account);
  return result;
}

void retention::apply(state& present, const event& change) {
  auto& people = *present.mutable_people();
  auto& accounts = *present.mutable_deleted_accounts();
  switch (change.event_case()) {
    case event::kPeriodSet:
      present.set_months(change.period_set().months());
      present.clear_waiting();
      return present.set_next_check_ms(present.months() == 0 ? 0 : change.period_set().time_ms());
    case event::kChecked:
      present.set_checked_ms(change.checked().time_ms());
      present.set_waiting(change.checked().waiting());
      return present.set_next_check_ms(change.checked().next_ms());
    case event::kListed:
      return apply_listed(present, change.listed());
    case event::kUnlisted:
      if (const auto at = std::ranges::find(people, change.unlisted(), &RetainedPerson::person);
          at != people.end())
        people.erase(at);
      return;
    case event::kAccountDeleted:
      return present.add_deleted_accounts(change.account_deleted());
    case event::kAccountReleased:
      if (const auto at = std::ranges::find(accounts, change.account_released());
          at != accounts.end())
        accounts.erase(at);
      return;
    case event::EVENT_NOT_SET:
      return;
  }
}

std::optional<standing_effect> retention::wanted_effect(const state& present,
                                                        const std::string& pyramid) {
  const auto has_accounts = !present.deleted_accounts().empty();
  if (present.months() == 0 && !has_accounts)
    return std::nullopt;
  RetentionRun request;
  request.set_pyramid(pyramid);
  const auto check_ms = present.next_check_ms();
  const auto is_due = [has_accounts, check_ms](int64_t now_ms, const clock_doubt& doubt) {
    return has_accounts || is_retention_check_due(check_ms, now_ms, doubt);
  };
  return standing_effect{std::move(request), is_due};
}

} // namespace touchline::actors
