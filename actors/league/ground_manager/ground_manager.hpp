// A league's grounds. Address: ground-manager/PYRAMID.
#pragma once

#include "actors/league/ground_manager/ground_manager.pb.h"
#include "messages/league/administration/joining.hpp"
#include "messages/league/matches/grounds.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Grounds of one league, pitches of one ground, and closures of one ground and its pitches.
inline constexpr int max_grounds = 25'000;
inline constexpr int max_pitches = 100;
inline constexpr int max_ground_closures = 128;

/// What is wrong with the closures of a ground and its pitches.
std::optional<phrase> check_closures(const Ground& ground);

/// The index of a pitch among a ground's, whatever its case and punctuation. "3" finds "Pitch 3"
/// if no other name ends that way.
std::optional<int> find_pitch(const Ground& ground, const std::string& name);

/// The context "ground-manager".
struct ground_manager {
  static constexpr std::string_view kind = "ground-manager";
  using state = GroundManagerState;
  using event = GroundManagerEvent;
  using messages
    = message_list<GroundCreate, GroundUpdate, GroundRemove, GroundList, InfoTeamCarried>;

  /// Refuses a key or a name that another ground has. Its teams leave their old grounds.
  static decided<event> decide(const state&, const GroundCreate&, const header&);

  /// Teams that are added leave their old grounds. A pitch that is removed loses its closures.
  static decided<event> decide(const state&, const GroundUpdate&, const header&);

  static decided<event> decide(const state&, const GroundRemove&, const header&);
  static decided<event> decide(const state&, const GroundList&, const header&);

  /// A team of a joined division keeps its ground under its new key.
  static decided<event> decide(const state&, const InfoTeamCarried&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
