// Cancelling an approved entry, and reinstating it. See docs/adr/0148-places-and-cancellations.md.
#include "actors/league/entries/entry_places.hpp"
#include "actors/league/entries/entry_register.hpp"
#include "actors/league/entries/entry_rules.hpp"

#include <algorithm>
#include <chrono>
#include <ranges>

namespace touchline::actors {

namespace {

/// A team that was cancelled and entered again has several places. This is the latest.
const EntryPlace* place_of_team(const EntryRegisterState& all, uint32_t form,
                                const std::string& team, bool is_cancelled) {
  for (const auto& x : all.places() | std::views::reverse)
    if (x.form() == form && !team.empty() && x.team() == team && x.cancelled() == is_cancelled)
      return &x;
  return nullptr;
}

/// The undecided application that was the last to get a cancelled entry's place.
const EntryPlace* last_replacement(const EntryRegisterState& all, uint32_t form) {
  for (const auto& x : all.places() | std::views::reverse)
    if (x.form() == form && x.replacement() && !x.waiting() && x.team().empty())
      return &x;
  return nullptr;
}

template <class Command>
tl::expected<EntryForm, refusal> form_of_cancellation(const EntryRegisterState& all,
                                                      const Command& command, const header& head) {
  if (auto wrong = check_entry_text(command.reason()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (!place_of_team(all, command.form(), command.team(), false)
      && !place_of_team(all, command.form(), command.team(), true))
    return refuse(NOT_FOUND, phrase("entries.not-entered",
                                    "This team has no approved entry on this form. Reload the "
                                    "page."));
  return find_entry_form(all, command.form(), head);
}

/// The application emails its applicant. It may have been deleted, so these are calls, whose
/// refusal leaves no dead letter, and a second email is for the club's officials in that case.
void tell_entered_team(const EntryForm& form, const EntryPlace& place, const std::string& reason,
                       const header& head, decision<EntryRegisterEvent>& result) {
  auto change = place_change(
    head.key(), place, place.cancelled() ? EntryPromote::CANCELLED : EntryPromote::REINSTATED);
  change.set_reason(reason);
  result.call(std::move(change));

  constexpr std::chrono::milliseconds timeout = std::chrono::days{entry_email_retry_days};
  EntryMail email;
  email.set_expires_ms(head.time_ms + timeout.count());
  email.set_is_reversal(true);
  auto& details = *email.mutable_details();
  details.set_pyramid(head.key());
  details.set_application(place.application());
  details.set_title(form.terms().title());
  details.set_stage(place.cancelled() ? EntryApplication::CANCELLED : EntryApplication::APPROVED);
  details.set_reason(reason);
  details.mutable_outcome()->set_team(place.team());
  result.call(std::move(email), {.timeout = timeout});
}

} // namespace

decided<EntryRegisterEvent> entry_register::decide(const state& all, const EntryCancel& command,
                                                   const header& head) {
  const auto form = form_of_cancellation(all, command, head);
  if (!form)
    return tl::unexpected{form.error()};
  decision<event> result;
  const auto* place = place_of_team(all, command.form(), command.team(), false);
  if (!place)
    return result;
  const auto is_cancelled
    = [&command](const EntryPlace& x) { return x.form() == command.form() && x.cancelled(); };
  if (std::ranges::count_if(all.places(), is_cancelled) >= max_cancelled_entries)
    *result.events.emplace_back().mutable_released()
      = *std::ranges::find_if(all.places(), is_cancelled);
  auto cancelled = *place;
  cancelled.set_cancelled(true);
  *result.events.emplace_back().mutable_placed() = cancelled;
  tell_entered_team(*form, cancelled, command.reason(), head, result);
  fill_free_places(all, command.form(), head, result);
  return result;
}

decided<EntryRegisterEvent> entry_register::decide(const state& all, const EntryReinstate& command,
                                                   const header& head) {
  const auto form = form_of_cancellation(all, command, head);
  if (!form)
    return tl::unexpected{form.error()};
  decision<event> result;
  if (place_of_team(all, command.form(), command.team(), false))
    return result;
  if (auto why = check_reinstatement(all, command.form()))
    return tl::unexpected{*why};
  if (form->taken() >= form->terms().capacity()) {
    // Places are kept in the order of confirmation, so it is ahead of those that still wait.
    auto& demoted = *result.events.emplace_back().mutable_placed()
      = *last_replacement(all, command.form());
    demoted.set_waiting(true);
    demoted.clear_replacement();
    result.send(place_change(head.key(), demoted, EntryPromote::DEMOTED));
  }
  auto reinstated = *place_of_team(all, command.form(), command.team(), true);
  reinstated.clear_cancelled();
  *result.events.emplace_back().mutable_placed() = reinstated;
  tell_entered_team(*form, reinstated, command.reason(), head, result);
  return result;
}

decided<EntryRegisterEvent> entry_register::decide(const state&, const replied<EntryPromote>&,
                                                   const header&) {
  return decision<event>{};
}

decided<EntryRegisterEvent> entry_register::decide(const state&, const replied<EntryMail>&,
                                                   const header&) {
  return decision<event>{};
}

std::optional<refusal> check_reinstatement(const EntryRegisterState& all, uint32_t number) {
  const auto stored = std::ranges::find(all.forms(), number, &EntryForm::form);
  if (stored == all.forms().end())
    return no_such_entry_form();
  if (counted_form(all, *stored).taken() < stored->terms().capacity()
      || last_replacement(all, number))
    return std::nullopt;
  return refusal{CONFLICT, phrase("entries.place-filled",
                                  "The entry cannot be reinstated, because another team now has "
                                  "its place in {title}. Cancel that team's entry, or add a place "
                                  "to the form, and try again.",
                                  {{"title", stored->terms().title()}})};
}

} // namespace touchline::actors
