// A league's entry forms, their places, and its clubs' answers. Address: entries/PYRAMID. It stores
// only an application's ID, so deleting the application removes all of the applicant's data.
#pragma once

#include "actors/league/entries/entry_register.pb.h"
#include "messages/league/entries/entry_applications.hpp"
#include "messages/league/entries/entry_cancellations.hpp"
#include "messages/league/entries/entry_forms.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// Gives the places that a decision frees to the applications that have waited longest. `all` is
/// the state before the decision.
void fill_free_places(EntryRegisterState all, uint32_t number, const header& head,
                      decision<EntryRegisterEvent>& result);

/// Refuses if a form has no place that a cancelled entry could take back.
std::optional<refusal> check_reinstatement(const EntryRegisterState& all, uint32_t number);

/// The context "entries".
struct entry_register {
  static constexpr std::string_view kind = "entries";
  using state = EntryRegisterState;
  using event = EntryRegisterEvent;
  using messages = message_list<EntryFormSave, EntryFormRemove, EntryFormGet, EntryClaim,
                                EntrySettle, EntryCancel, EntryReinstate, RenewalAnswer>;
  using calls = message_list<TeamDirectoryGet, EntryPromote, EntryMail>;

  /// Answers once it has read the league's time zone. New places go to the waiting list.
  static decided<event> decide(const state&, const EntryFormSave&, const header&);
  static decided<event> decide(const state&, const replied<TeamDirectoryGet>&, const header&);

  static decided<event> decide(const state&, const EntryFormRemove&, const header&);
  static decided<event> decide(const state&, const EntryFormGet&, const header&);

  /// Ignores the closing date, because the application was sent before it.
  static decided<event> decide(const state&, const EntryClaim&, const header&);
  static decided<event> decide(const state&, const EntrySettle&, const header&);

  /// Both do nothing if the entry is already as they would leave it.
  static decided<event> decide(const state&, const EntryCancel&, const header&);
  static decided<event> decide(const state&, const EntryReinstate&, const header&);
  static decided<event> decide(const state&, const replied<EntryPromote>&, const header&);
  static decided<event> decide(const state&, const replied<EntryMail>&, const header&);

  /// After the closing date, only administrators can answer.
  static decided<event> decide(const state&, const RenewalAnswer&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
