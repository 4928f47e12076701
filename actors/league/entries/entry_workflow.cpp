#include "actors/league/entries/entry_workflow.hpp"

#include "actors/league/entries/entry_approval.hpp"
#include "actors/league/entries/entry_rules.hpp"
#include "messages/league/entries/entry_forms.hpp"

#include <chrono>
#include <optional>
#include <tuple>

namespace touchline::actors {

/// What an application remembers of its cancellations, reinstatements and lost places. The
/// frame of `run_entry` holds one, so it cannot be in the anonymous namespace.
struct entry_reversals {
  uint32_t count = 0;
  EntryApplication::Stage before_cancellation = EntryApplication::APPROVED;
};

namespace {

refusal wrong_entry_stage(const EntryApplication& entry) {
  if (entry.stage() == EntryApplication::UNCONFIRMED)
    return {CONFLICT, "The applicant has not confirmed their email address yet."};
  return entry.stage() == EntryApplication::WAITING ? entry_still_waiting()
                                                    : entry_already_decided();
}

int entry_lifetime_days(const EntryApplication& entry) {
  if (entry.stage() == EntryApplication::UNCONFIRMED)
    return unconfirmed_entry_days;
  return is_undecided(entry) || entry.stage() == EntryApplication::UNFINISHED ? undecided_entry_days
                                                                              : decided_entry_days;
}

void email_applicant(workflow<EntryApplication>& w, uint32_t reversals, bool is_reversal) {
  const std::chrono::milliseconds timeout
    = std::chrono::days{std::min(entry_email_retry_days, entry_lifetime_days(w.status()))};
  EntryMail email;
  *email.mutable_details() = w.status();
  email.set_expires_ms(w.now_ms() + timeout.count());
  email.set_reversals(reversals);
  email.set_is_reversal(is_reversal);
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

void take_place_change(EntryApplication& entry, const EntryPromote& message,
                       entry_reversals& reversals) {
  const auto before = entry.stage();
  const auto change = message.change();
  if (change == EntryPromote::PROMOTED && before == EntryApplication::WAITING) {
    entry.set_stage(EntryApplication::PENDING);
  } else if (change == EntryPromote::DEMOTED && before == EntryApplication::PENDING) {
    entry.set_stage(EntryApplication::WAITING);
  } else if (change == EntryPromote::CANCELLED
             && (before == EntryApplication::APPROVED || before == EntryApplication::UNFINISHED)) {
    reversals.before_cancellation = before;
    entry.set_stage(EntryApplication::CANCELLED);
    entry.set_reason(message.reason());
  } else if (change == EntryPromote::REINSTATED && before == EntryApplication::CANCELLED) {
    entry.set_stage(reversals.before_cancellation);
    entry.set_reason(message.reason());
  }
  if (entry.stage() != before && change != EntryPromote::PROMOTED)
    ++reversals.count;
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
  email_applicant(w, 0, false);
  w.answer(entry);

  entry_reversals reversals;
  for (int turn = 0;
       turn < max_entry_confirmations || entry.stage() != EntryApplication::UNCONFIRMED; ++turn) {
    const auto next = co_await w.any(expiry, w.signal<EntryPromote>(), w.signal<EntryRespond>(),
                                     w.signal<EntryApprove>(), w.signal<EntryReject>());
    if (next.index() == 0)
      break;
    const auto before = entry.stage();
    const auto earlier_reversals = reversals.count;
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
    } else {
      take_place_change(entry, *std::get<received<EntryPromote>>(next), reversals);
    }
    if (entry.stage() != before && !why) {
      expiry = restart_entry_expiry(w);
      email_applicant(w, reversals.count, reversals.count > earlier_reversals);
    }
    answer_entry_signal(response, why, entry);
    answer_entry_signal(approval, why, entry);
    answer_entry_signal(rejection, why, entry);
  }
  if (is_undecided(entry))
    co_await close_entry(w, EntryApplication::EXPIRED);
  const auto last_stage
    = entry.stage() == EntryApplication::CANCELLED ? reversals.before_cancellation : entry.stage();
  // Nobody can complete the approval now, so it must not prevent the form's removal.
  if (last_stage == EntryApplication::UNFINISHED && w.since(5)) {
    const auto settlement = settlement_of(entry);
    co_await w.call(settlement, no_timeout);
  }
  entry.Clear();
  entry.set_stage(EntryApplication::EXPIRED);
}

} // namespace touchline::actors
