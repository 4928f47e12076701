#include "actors/league/entries/entry_places.hpp"

#include "actors/league/entries/entry_register.hpp"
#include "actors/league/entries/entry_rules.hpp"

#include <algorithm>

namespace touchline::actors {

tl::expected<EntryForm, refusal> find_entry_form(const EntryRegisterState& all, uint32_t number,
                                                 const header& head) {
  const auto at = std::ranges::find(all.forms(), number, &EntryForm::form);
  if (at == all.forms().end())
    return tl::unexpected{no_such_entry_form()};
  auto form = counted_form(all, *at);
  form.set_open(is_form_open(form, head.time_ms));
  return form;
}

void fill_free_places(EntryRegisterState all, uint32_t number, const header& head,
                      decision<EntryRegisterEvent>& result) {
  for (const auto& change : result.events)
    entry_register::apply(all, change);
  const auto form = find_entry_form(all, number, head).value_or(EntryForm{});
  auto taken = form.taken();
  for (const auto& place : all.places()) {
    if (place.form() != number || !place.waiting() || taken >= form.terms().capacity())
      continue;
    ++taken;
    auto& promoted = *result.events.emplace_back().mutable_placed() = place;
    promoted.clear_waiting();
    promoted.set_replacement(has_cancelled_entry(all, number));
    result.send(place_change(head.key(), place, EntryPromote::PROMOTED));
  }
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
