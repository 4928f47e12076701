// What the register's decisions about places share.
#pragma once

#include "actors/league/entries/entry_register.pb.h"
#include "messages/league/entries/entry_forms.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// A form with its numbers of applications, and whether it is open at the time of `head`.
tl::expected<EntryForm, refusal> find_entry_form(const EntryRegisterState& all, uint32_t number,
                                                 const header& head);

/// Gives the places that a decision frees to the applications that have waited longest. `all` is
/// the state before the decision.
void fill_free_places(EntryRegisterState all, uint32_t number, const header& head,
                      decision<EntryRegisterEvent>& result);

/// Whether a place that a form gives out now may be that of a cancelled entry.
bool has_cancelled_entry(const EntryRegisterState& all, uint32_t form);

/// The message that tells an application what has happened to its place.
EntryPromote place_change(const std::string& pyramid, const EntryPlace& place,
                          EntryPromote::Change change);

} // namespace touchline::actors
