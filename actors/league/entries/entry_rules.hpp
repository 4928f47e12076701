// The limits and checks of entry forms, which the gateway and the entities share.
#pragma once

#include "messages/league/entries/entry_forms.hpp"
#include "touchline/entity.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// Forms of one league.
inline constexpr int max_entry_forms = 32;
/// The largest capacity of a form, and its longest waiting list.
inline constexpr uint32_t max_entry_places = 256;
/// Cancelled entries that a form remembers. The one that was confirmed first is forgotten first.
inline constexpr int max_cancelled_entries = 256;
/// The days for which an email about an entry is retried.
inline constexpr int entry_email_retry_days = 7;
/// Answers in all of a league's renewal forms.
inline constexpr int max_renewal_answers = 5'000;
/// Characters in a form's information, a message or a reason.
inline constexpr size_t max_entry_text = 1'000;

/// What is wrong with an optional text of several lines, if anything.
std::optional<phrase> check_entry_text(const std::string& text);

/// What is wrong with the settings of a league's form, if anything.
std::optional<phrase> check_entry_terms(const std::string& pyramid, const EntryTerms& terms);

/// Refuses a key that is not one of the league's own competitions.
std::optional<phrase> check_entry_competition(const std::string& pyramid, const std::string& key);

/// Whether the closing date has not ended in the league's time zone.
bool is_form_open(const EntryForm& form, int64_t now_ms);

/// Refuses a form whose places and waiting list are full.
std::optional<refusal> check_form_has_room(const EntryForm& form);

/// The refusals for a form that does not exist, and for one that has closed.
refusal no_such_entry_form();
refusal entry_form_closed(const EntryForm& form);

/// The refusal to approve an application that an erasure has ended.
refusal applicant_erased();

/// The refusals to decide an application that has no place yet, and one that has been decided.
refusal entry_still_waiting();
refusal entry_already_decided();

} // namespace touchline::actors
