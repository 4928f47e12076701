// Which player keys and accounts of a league are the same person. It passes that, and the league's
// transfers, on to the match desks. Address: people/PYRAMID.
#pragma once

#include "actors/league/people/people.pb.h"
#include "actors/league/people/person_index.hpp"
#include "messages/league/clubs/people.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// People of a league who have several ids, the ids of one person, and pairs marked as different.
inline constexpr int max_merged_people = 4'096;
inline constexpr int max_person_ids = 32;
inline constexpr int max_different_people = 4'096;
/// Match desks that are told of changes. Beyond that, the one that asked first is told no more.
inline constexpr int max_following_desks = 256;
/// Competitions of one season that share their records of merged and transferred players.
inline constexpr int max_sharing_competitions = 64;

/// The context "people".
struct people_register {
  static constexpr std::string_view kind = "people";
  using state = PeopleState;
  using event = PeopleEvent;
  using messages = message_list<PersonMerge, PersonSplit, PersonDistinguish, IdentitiesGet,
                                PeopleFollow, PeopleMoved>;

  /// Merging the same person again changes nothing. Refuses an account of another league. It does
  /// not know which ids exist.
  static decided<event> decide(const state&, const PersonMerge&, const header&);

  static decided<event> decide(const state&, const PersonSplit&, const header&);

  /// Refuses two ids of one person.
  static decided<event> decide(const state&, const PersonDistinguish&, const header&);

  static decided<event> decide(const state&, const IdentitiesGet&, const header&);

  /// Sends the desk everything. The first desk makes it subscribe to the league's transfers.
  static decided<event> decide(const state&, const PeopleFollow&, const header&);

  static decided<event> decide(const state&, const PeopleMoved&, const header&);

  static void apply(state&, const event&);
};

/// The answer to person.identities.
Identities identities_of(const PeopleState& state);

/// A person without some of their ids.
MergedPerson without_ids(MergedPerson person, const MergedPerson& removed);

} // namespace touchline::actors
