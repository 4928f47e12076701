#include "actors/league/entries/entry_places.hpp"

#include "actors/league/entries/entry_rules.hpp"

#include <algorithm>

namespace touchline::actors {

EntryForm counted_form(const EntryRegisterState& all, EntryForm form) {
  form.set_time_zone(all.time_zone());
  for (const auto& place : all.places()) {
    if (place.form() != form.form() || place.cancelled())
      continue;
    if (place.waiting())
      form.set_waiting(form.waiting() + 1);
    else
      form.set_taken(form.taken() + 1);
  }
  return form;
}

tl::expected<EntryForm, refusal> find_entry_form(const EntryRegisterState& all, uint32_t number,
                                                 const header& head) {
  const auto at = std::ranges::find(all.forms(), number, &EntryForm::form);
  if (at == all.forms().end())
    return tl::unexpected{no_such_entry_form()};
  auto form = counted_form(all, *at);
  form.set_open(is_form_open(form, head.time_ms));
  return form;
}

bool has_cancelled_entry(const EntryRegisterState& all, uint32_t form) {
  return std::ranges::any_of(
    all.places(), [form](const EntryPlace& x) { return x.form() == form && x.cancelled(); });
}

EntryPromote place_change(const std::string& pyramid, const EntryPlace& place,
                          EntryPromote::Change change) {
  EntryPromote message;
  message.set_pyramid(pyramid);
  message.set_application(place.application());
  message.set_change(change);
  return message;
}

} // namespace touchline::actors
