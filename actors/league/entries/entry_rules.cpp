#include "actors/league/entries/entry_rules.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/team_manager/squad_rules.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

std::optional<phrase> check_entry_text(const std::string& text) {
  const auto length = count_code_points(text);
  const auto is_control
    = [](unsigned char x) { return x < ' ' && x != '\n' && x != '\r' && x != '\t'; };
  if (length && *length <= max_entry_text && std::ranges::none_of(text, is_control))
    return std::nullopt;
  return phrase("entries.invalid-text",
                "The text must have at most {limit} characters, and no control characters.",
                {{"limit", max_entry_text}});
}

std::optional<phrase> check_entry_competition(const std::string& pyramid, const std::string& key) {
  if (!check_key(field_names::division_key, key) && pyramid_of(key) == pyramid)
    return std::nullopt;
  return phrase("entries.needs-competition", "Choose one of this league's own divisions or cups.");
}

std::optional<phrase> check_entry_terms(const std::string& pyramid, const EntryTerms& terms) {
  constexpr field_name title{"entries.title", "The form's title"};
  constexpr field_name fee{"entries.fee", "The entry fee"};
  if (!EntryTerms::Kind_IsValid(terms.kind()) || pyramid_of(pyramid) != pyramid)
    return phrase{"An entry form needs a valid kind, and the key of a whole league."};
  for (const auto& wrong : {check_key(field_names::league_key, pyramid),
                            check_key(field_names::season_key, terms.season()),
                            check_name(title, terms.title()), check_entry_text(terms.text()),
                            terms.has_fee() ? check_amount(fee, terms.fee()) : std::nullopt})
    if (wrong)
      return wrong;
  if (!parse_date(terms.last_day()))
    return not_a_date(terms.last_day());
  if (terms.kind() == EntryTerms::RENEWAL) {
    if (terms.league().empty() && !terms.has_fee())
      return std::nullopt;
    return phrase{"A renewal form cannot have a division or a fee. Use charge.create for fees."};
  }
  if (terms.capacity() == 0 || std::max(terms.capacity(), terms.waiting_list()) > max_entry_places)
    return phrase(
      "entries.invalid-capacity",
      "A form needs 1 to {limit} places, and its waiting list can hold up to {limit} teams.",
      {{"limit", max_entry_places}});
  return check_entry_competition(pyramid, terms.league());
}

bool is_form_open(const EntryForm& form, int64_t now_ms) {
  return local_date(now_ms, form.time_zone()) <= form.terms().last_day();
}

std::optional<refusal> check_form_has_room(const EntryForm& form) {
  if (form.taken() < form.terms().capacity() || form.waiting() < form.terms().waiting_list())
    return std::nullopt;
  return refusal{
    CONFLICT,
    phrase("entries.full", "All places have been taken. Try again later, or contact the league.")};
}

refusal no_such_entry_form() {
  return {NOT_FOUND,
          phrase("entries.no-form", "This entry form does not exist or has been removed.")};
}

refusal applicant_erased() {
  return {CONFLICT, phrase("entries.applicant-erased",
                           "This application has ended, because the applicant has been erased. "
                           "Ask the team to apply again.")};
}

refusal entry_still_waiting() {
  return {CONFLICT,
          phrase("entries.still-waiting", "This team is on the waiting list. Add places to the "
                                          "form, or reject another application first.")};
}

refusal entry_already_decided() {
  return {
    CONFLICT,
    phrase("entries.already-decided",
           "This application has already been approved, rejected or withdrawn. Reload the page.")};
}

refusal entry_form_closed(const EntryForm& form) {
  return {CONFLICT,
          phrase("entries.closed",
                 "The closing date was {date, date}. Contact the league about a late entry.",
                 {{"date", form.terms().last_day()}})};
}

} // namespace touchline::actors
