// The fixture manager between its handlers and records that version 0.2 wrote or must read.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/undo_refusal.hpp"

#include <concepts>
#include <optional>
#include <string_view>

namespace touchline::actors {

/// The fixture manager as a node runs it. Handlers see and write typed causes only.
///
/// Old events replay to the state that 0.2 built, and each handler gets a converted copy of it.
/// While an upgrade is unfinished, decisions are converted back, so that a rollback stays possible.
/// Afterwards the first event that can carry a cause has `typed_causes`, which converts the state
/// for good.
struct stored_fixture_manager {
  static constexpr std::string_view kind = fixture_manager::kind;
  using state = fixture_manager::state;
  using event = fixture_manager::event;
  using messages = fixture_manager::messages;
  using calls = fixture_manager::calls;

  template <class Message>
    requires(!std::same_as<Message, timer_fired>)
  static decided<event> decide(const state& stored, const Message& message, const header& head) {
    const auto converted = converted_copy(stored);
    const auto& now = converted ? *converted : stored;
    auto made = fixture_manager::decide(now, message, head);
    if (made && now.division().undoing() && head.from_outside() && !made->events.empty())
      return tl::unexpected{season_being_undone()};
    if (made)
      prepare_for_storage(now, stored.typed_causes(), head, *made);
    return made;
  }

  static void apply(state& now, const event& fact) { fixture_manager::apply(now, fact); }

private:
  /// Nothing when the state needs no conversion.
  static std::optional<state> converted_copy(const state& stored);

  static void prepare_for_storage(const state& now, bool is_converted, const header& head,
                                  decision<event>& made);
};

} // namespace touchline::actors
