#include "actors/league/entries/entry_register.hpp"

#include "actors/league/entries/entry_places.hpp"
#include "actors/league/entries/entry_rules.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"
#include "touchline/options.pb.h"

#include <algorithm>

namespace touchline::actors {

namespace {

std::optional<refusal> check_new_entry_form(const EntryRegisterState& all,
                                            const EntryTerms& terms) {
  if (all.forms_size() >= max_entry_forms)
    return refusal{CONFLICT,
                   phrase("entries.too-many-forms",
                          "A league can have at most {limit} entry forms. Remove an old one first.",
                          {{"limit", max_entry_forms}})};
  for (const auto& x : all.forms())
    if (terms.kind() == EntryTerms::RENEWAL && x.terms().kind() == terms.kind()
        && x.terms().season() == terms.season())
      return refusal{ALREADY_EXISTS,
                     phrase("entries.second-renewal",
                            "Clubs already have a form for next season. Edit that form instead.")};
  return std::nullopt;
}

std::optional<refusal> check_changed_entry_form(const tl::expected<EntryForm, refusal>& form,
                                                const EntryTerms& terms) {
  if (!form)
    return form.error();
  const auto& before = form->terms();
  if (before.kind() != terms.kind() || before.season() != terms.season()
      || (terms.kind() == EntryTerms::CUP && before.league() != terms.league()))
    return refusal{INVALID_ARGUMENT,
                   "A form's kind, season and cup cannot be changed. Open another form."};
  if (terms.capacity() < form->taken() && terms.capacity() < before.capacity())
    return refusal{CONFLICT, phrase("entries.capacity-too-low",
                                    "{taken} places are already taken. Reject applications before "
                                    "you reduce the number of places.",
                                    {{"taken", form->taken()}})};
  return std::nullopt;
}

auto same_renewal(const RenewalAnswer& given) {
  return [&given](const RenewalAnswer& x) {
    return x.form() == given.form() && x.team() == given.team();
  };
}

template <class List, class Item, class Test>
void store_register_item(List& list, const Item& item, Test is_same) {
  const auto at = std::find_if(list.begin(), list.end(), is_same);
  (at == list.end() ? *list.Add() : *at) = item;
}

template <class List, class Test>
void drop_register_items(List& list, Test is_gone) {
  list.erase(std::remove_if(list.begin(), list.end(), is_gone), list.end());
}

} // namespace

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

decided<EntryRegisterEvent> entry_register::decide(const state& all, const EntryFormSave& save,
                                                   const header& head) {
  if (auto wrong = check_entry_terms(save.pyramid(), save.terms()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto why = save.form() == 0 ? check_new_entry_form(all, save.terms())
                                  : check_changed_entry_form(
                                    find_entry_form(all, save.form(), head), save.terms()))
    return tl::unexpected{*why};
  const auto number = save.form() == 0 ? all.last_form() + 1 : save.form();
  decision<event> result;
  auto& form = *result.events.emplace_back().mutable_saved();
  form.set_form(number);
  *form.mutable_terms() = save.terms();
  fill_free_places(all, number, head, result);
  TeamDirectoryGet question;
  question.set_pyramid(save.pyramid());
  result.defer().call(std::move(question), {.tag = std::to_string(number) + ' ' + head.id});
  return result;
}

decided<EntryRegisterEvent> entry_register::decide(const state& all,
                                                   const replied<TeamDirectoryGet>& reply,
                                                   const header& head) {
  decision<event> result;
  auto after = all;
  if (reply.result && reply.result->time_zone() != all.time_zone()) {
    result.events.emplace_back().set_time_zone(reply.result->time_zone());
    apply(after, result.events.back());
  }
  const auto command = reply.tag.substr(reply.tag.find(' ') + 1);
  if (const auto form = find_entry_form(after, static_cast<uint32_t>(std::stoul(reply.tag)), head))
    result.answer_later(command, *form);
  else
    result.refuse_later(command, form.error().code, form.error().text);
  return result;
}

decided<EntryRegisterEvent> entry_register::decide(const state& all, const EntryFormRemove& removal,
                                                   const header& head) {
  if (const auto form = find_entry_form(all, removal.form(), head); !form)
    return tl::unexpected{form.error()};
  for (const auto& place : all.places()) {
    if (place.form() != removal.form() || place.cancelled())
      continue;
    if (place.team().empty())
      return refuse(CONFLICT,
                    phrase("entries.form-in-use",
                           "Approve or reject this form's applications before you remove it."));
    if (place.unfinished())
      return refuse(CONFLICT, phrase("entries.form-unfinished",
                                     "An approval on this form is incomplete. Approve it again, or "
                                     "cancel the entry, before you remove the form."));
  }
  decision<event> result;
  result.events.emplace_back().set_removed(removal.form());
  return result;
}

decided<EntryRegisterEvent> entry_register::decide(const state& all, const EntryFormGet& get,
                                                   const header& head) {
  const auto form = find_entry_form(all, get.form(), head);
  if (!form)
    return tl::unexpected{form.error()};
  if (get.application().empty())
    return decision<event>{}.answer_with(*form);
  const auto place = std::ranges::find(all.places(), get.application(), &EntryPlace::application);
  if (place == all.places().end())
    return tl::unexpected{applicant_erased()};
  // The application may not have heard yet that it has lost its place.
  if (place->waiting())
    return tl::unexpected{entry_still_waiting()};
  if (place->cancelled())
    return tl::unexpected{entry_already_decided()};
  return decision<event>{}.answer_with(*form);
}

decided<EntryRegisterEvent> entry_register::decide(const state& all, const EntryClaim& claim,
                                                   const header& head) {
  const auto form = find_entry_form(all, claim.form(), head);
  if (!form)
    return tl::unexpected{form.error()};
  if (auto why = check_form_has_room(*form))
    return tl::unexpected{*why};
  decision<event> result;
  auto& place = *result.events.emplace_back().mutable_placed();
  place.set_form(claim.form());
  place.set_application(claim.application());
  place.set_waiting(form->taken() >= form->terms().capacity());
  place.set_replacement(!place.waiting() && has_cancelled_entry(all, claim.form()));
  result.answer_with(place);
  return result;
}

decided<EntryRegisterEvent> entry_register::decide(const state& all, const EntrySettle& settle,
                                                   const header& head) {
  decision<event> result;
  const auto place
    = std::ranges::find(all.places(), settle.application(), &EntryPlace::application);
  // An erasure can cross an approval, whose team keeps the place.
  if (place == all.places().end() || (settle.team().empty() && !place->team().empty()))
    return result;
  auto& change = result.events.emplace_back();
  if (settle.team().empty()) {
    *change.mutable_released() = *place;
  } else {
    auto& settled = *change.mutable_placed() = *place;
    settled.set_team(settle.team());
    // A reinstatement can cross an approval too. The form then has one team too many.
    settled.clear_waiting();
    settled.set_unfinished(settle.unfinished());
    if (settle.fee_entry() > 0)
      settled.set_fee_entry(settle.fee_entry());
  }
  fill_free_places(all, place->form(), head, result);
  return result;
}

decided<EntryRegisterEvent> entry_register::decide(const state& all, const RenewalAnswer& given,
                                                   const header& head) {
  const auto form = find_entry_form(all, given.form(), head);
  if (!form || form->terms().kind() != EntryTerms::RENEWAL)
    return tl::unexpected{no_such_entry_form()};
  if (!form->open() && head.by.role == TEAM_OWNER)
    return tl::unexpected{entry_form_closed(*form)};
  for (const auto& wrong :
       {check_key(field_names::division_key, given.league()),
        check_key(field_names::team_key, given.team()), check_entry_text(given.note()),
        given.name().empty() ? std::nullopt : check_name(field_names::team_name, given.name())})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  if (all.answers_size() >= max_renewal_answers
      && std::ranges::none_of(all.answers(), same_renewal(given)))
    return refuse(
      CONFLICT,
      phrase(
        "entries.too-many-answers",
        "The league's forms already hold {limit} answers. Ask the league to remove an old form.",
        {{"limit", max_renewal_answers}}));
  decision<event> result;
  *result.events.emplace_back().mutable_answered() = given;
  return result;
}

void entry_register::apply(state& all, const event& change) {
  const auto of_form
    = [](uint32_t number) { return [number](const auto& x) { return x.form() == number; }; };
  const auto same_place = [](const EntryPlace& place) {
    return [&place](const EntryPlace& x) { return x.application() == place.application(); };
  };
  switch (change.event_case()) {
    case event::kSaved:
      store_register_item(*all.mutable_forms(), change.saved(), of_form(change.saved().form()));
      all.set_last_form(std::max(all.last_form(), change.saved().form()));
      break;
    case event::kRemoved:
      drop_register_items(*all.mutable_forms(), of_form(change.removed()));
      drop_register_items(*all.mutable_places(), of_form(change.removed()));
      drop_register_items(*all.mutable_answers(), of_form(change.removed()));
      break;
    case event::kPlaced:
      store_register_item(*all.mutable_places(), change.placed(), same_place(change.placed()));
      break;
    case event::kReleased:
      drop_register_items(*all.mutable_places(), same_place(change.released()));
      break;
    case event::kAnswered:
      store_register_item(*all.mutable_answers(), change.answered(),
                          same_renewal(change.answered()));
      break;
    case event::kTimeZone:
      all.set_time_zone(change.time_zone());
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
