#include "actors/league/entries/entry_workflow.hpp"

#include "actors/league/entries/entry_approval.hpp"
#include "messages/league/entries/entry_forms.hpp"

#include <chrono>
#include <optional>
#include <tuple>

namespace touchline::actors {

namespace {

refusal wrong_entry_stage(const EntryApplication& entry) {
  if (entry.stage() == EntryApplication::UNCONFIRMED)
    return {CONFLICT, "The applicant has not confirmed their email address yet."};
  if (entry.stage() == EntryApplication::WAITING)
    return {CONFLICT,
            phrase("entries.still-waiting", "This team is on the waiting list. Add places to the "
                                            "form, or reject another application first.")};
  return {
    CONFLICT,
    phrase("entries.already-decided",
           "This application has already been approved, rejected or withdrawn. Reload the page.")};
}

int entry_lifetime_days(const EntryApplication& entry) {
  if (entry.stage() == EntryApplication::UNCONFIRMED)
    return unconfirmed_entry_days;
  return is_undecided(entry) || entry.stage() == EntryApplication::UNFINISHED ? undecided_entry_days
                                                                              : decided_entry_days;
}

void email_applicant(workflow<EntryApplication>& w) {
  constexpr int retry_days = 7;
  const std::chrono::milliseconds timeout
    = std::chrono::days{std::min(retry_days, entry_lifetime_days(w.status()))};
  EntryMail email;
  *email.mutable_details() = w.status();
  email.set_expires_ms(w.now_ms() + timeout.count());
  // Not awaited, so that a mail server that is down delays no decision.
  std::ignore = w.call(std::move(email), timeout);
}

task<> restart_entry_expiry(workflow<EntryApplication>& w) {
  const std::chrono::milliseconds lifetime = std::chrono::days{entry_lifetime_days(w.status())};
  w.status().set_expires_ms(w.now_ms() + lifetime.count());
  return w.irreversible_sleep(lifetime);
}

task<> close_entry(workflow<EntryApplication>& w, EntryApplication::Stage stage) {
  const auto release = settlement_of(w.status());
  co_await w.call(release, no_timeout);
  w.status().set_stage(stage);
}

task<std::optional<refusal>> take_entry_response(workflow<EntryApplication>& w, bool withdraws) {
  auto& entry = w.status();
  if (withdraws) {
    if (!is_undecided(entry))
      co_return wrong_entry_stage(entry);
    co_await close_entry(w, EntryApplication::WITHDRAWN);
  } else if (entry.stage() == EntryApplication::UNCONFIRMED) {
    EntryClaim claim;
    claim.set_pyramid(entry.pyramid());
    claim.set_form(entry.form());
    claim.set_application(entry.application());
    const auto place = co_await w.call(claim, no_timeout);
    if (!place)
      co_return place.error();
    entry.set_confirmed_ms(w.now_ms());
    entry.set_stage(place->waiting() ? EntryApplication::WAITING : EntryApplication::PENDING);
  }
  co_return std::nullopt;
}

task<std::optional<refusal>> take_entry_approval(workflow<EntryApplication>& w,
                                                 EntryApprove approval) {
  const auto stage = w.status().stage();
  if (stage != EntryApplication::PENDING && stage != EntryApplication::UNFINISHED)
    co_return wrong_entry_stage(w.status());
  auto why = co_await approve_entry(w, approval);
  co_return why;
}

task<std::optional<refusal>> take_entry_rejection(workflow<EntryApplication>& w,
                                                  std::string reason) {
  if (!is_undecided(w.status()))
    co_return wrong_entry_stage(w.status());
  co_await close_entry(w, EntryApplication::REJECTED);
  w.status().set_reason(std::move(reason));
  co_return std::nullopt;
}

template <class Message>
void answer_entry_signal(const received<Message>* signal, const std::optional<refusal>& why,
                         const EntryApplication& entry) {
  if (signal && why)
    signal->refuse(*why);
  else if (signal)
    signal->answer(entry);
}

} // namespace

task<> run_entry(workflow<EntryApplication>& w, EntryApply start) {
  auto& entry = w.status() = start.details();
  entry.set_pyramid(start.pyramid());
  entry.set_application(start.application());
  // An operator's cancellation must free the place too.
  w.compensate(settlement_of(entry));
  w.on_failure([](EntryApplication& x, const refusal&) { x.set_stage(EntryApplication::EXPIRED); });
  auto expiry = restart_entry_expiry(w);
  email_applicant(w);
  w.answer(entry);

  for (int turn = 0;
       turn < max_entry_confirmations || entry.stage() != EntryApplication::UNCONFIRMED; ++turn) {
    const auto next = co_await w.any(expiry, w.signal<EntryPromote>(), w.signal<EntryRespond>(),
                                     w.signal<EntryApprove>(), w.signal<EntryReject>());
    if (next.index() == 0)
      break;
    const auto before = entry.stage();
    const auto* response = std::get_if<received<EntryRespond>>(&next);
    const auto* approval = std::get_if<received<EntryApprove>>(&next);
    const auto* rejection = std::get_if<received<EntryReject>>(&next);
    std::optional<refusal> why;
    if (response) {
      why = co_await take_entry_response(w, (*response)->withdraws());
    } else if (approval) {
      why = co_await take_entry_approval(w, **approval);
    } else if (rejection) {
      why = co_await take_entry_rejection(w, (*rejection)->reason());
    } else if (before == EntryApplication::WAITING) {
      entry.set_stage(EntryApplication::PENDING);
    }
    if (entry.stage() != before && !why) {
      expiry = restart_entry_expiry(w);
      email_applicant(w);
    }
    answer_entry_signal(response, why, entry);
    answer_entry_signal(approval, why, entry);
    answer_entry_signal(rejection, why, entry);
  }
  if (is_undecided(entry))
    co_await close_entry(w, EntryApplication::EXPIRED);
  entry.Clear();
  entry.set_stage(EntryApplication::EXPIRED);
}

} // namespace touchline::actors
