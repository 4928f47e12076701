#include "actors/league/fixture_manager/stored_fixture_manager.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/fixture_manager/promotion_places.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

bool can_carry_cause(const FixtureManagerEvent& x) {
  return x.has_changed() || x.has_ruled() || x.has_rules_replaced() || x.has_decided()
         || x.has_imported();
}

} // namespace

std::optional<FixtureManagerState> stored_fixture_manager::converted_copy(const state& stored) {
  // Without a change to its list or rules, a season has nothing to convert.
  if (stored.typed_causes() || stored.changes() == 0)
    return std::nullopt;
  return with_typed_causes(stored);
}

void stored_fixture_manager::prepare_for_storage(const state& now, bool is_converted,
                                                 const header& head, decision<event>& made) {
  fixture_manager::add_consequences(now, head, made);
  if (head.allows(4))
    ask_for_review(now, made);
  else
    std::ranges::for_each(made.events, &event::clear_follows_departures);
  if (!head.allows(3))
    return write_old_decision(now.rules(), made);
  // On the first event, because the handler saw the whole decision against a converted state.
  if (!is_converted && std::ranges::any_of(made.events, can_carry_cause))
    made.events.front().set_typed_causes(true);
}

} // namespace touchline::actors
