// A league's clubs and their teams. Address: club-manager/PYRAMID.
#pragma once

#include "actors/league/club_manager/club_manager.pb.h"
#include "messages/league/administration/joining.hpp"
#include "messages/league/clubs/clubs.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/privacy/retention.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Clubs of one league, and officials of one club.
inline constexpr int max_clubs = 25'000;
inline constexpr int max_club_officials = 16;

/// The context "club-manager".
struct club_manager {
  static constexpr std::string_view kind = "club-manager";
  using state = ClubManagerState;
  using event = ClubManagerEvent;
  using messages = message_list<ClubCreate, ClubUpdate, ClubRemove, ClubList, InfoTeamCarried,
                                ClubSurvey, InfoAccountDeleted, ClubDirectoryGet>;

  /// Refuses a key or a name that another club has. Its teams leave their old clubs.
  static decided<event> decide(const state&, const ClubCreate&, const header&);

  /// Teams and officials that are added leave their old clubs. Officials are told when their club
  /// has other teams.
  static decided<event> decide(const state&, const ClubUpdate&, const header&);

  static decided<event> decide(const state&, const ClubRemove&, const header&);
  static decided<event> decide(const state&, const ClubList&, const header&);
  static decided<event> decide(const state&, const ClubDirectoryGet&, const header&);

  /// A team of a joined division keeps its club under its new key.
  static decided<event> decide(const state&, const InfoTeamCarried&, const header&);

  /// Reports the clubs to their league.
  static decided<event> decide(const state&, const ClubSurvey&, const header&);

  /// The account is no longer an official of its club.
  static decided<event> decide(const state&, const InfoAccountDeleted&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
