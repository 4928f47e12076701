// What the register's decisions about places share.
#pragma once

#include "actors/league/entries/entry_register.pb.h"
#include "messages/league/entries/entry_forms.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// A stored form with its time zone and its numbers of applications.
EntryForm counted_form(const EntryRegisterState& all, EntryForm form);

/// The same for a form with a number, and whether it is open at the time of `head`.
tl::expected<EntryForm, refusal> find_entry_form(const EntryRegisterState& all, uint32_t number,
                                                 const header& head);

/// Whether a place that a form gives out now may be that of a cancelled entry.
bool has_cancelled_entry(const EntryRegisterState& all, uint32_t form);

/// The message that tells an application what has happened to its place.
EntryPromote place_change(const std::string& pyramid, const EntryPlace& place,
                          EntryPromote::Change change);

} // namespace touchline::actors
