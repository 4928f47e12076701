// Says where a stored text is, and who wrote it, in words that an administrator knows.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/runtime/identity/identity.pb.h"
#include "nodes/erasure/stored_texts.hpp"
#include "server/people/people_directory.hpp"

#include <map>
#include <set>
#include <string>

namespace touchline::people {

/// Reads each season that it needs once.
class place_reader {
public:
  place_reader(const storage::store& from, const people_directory& directory);

  /// The keys of the teams that the text's records are about, and of those in its matches. For
  /// an account's name or contact, that account's teams.
  std::set<std::string> teams_of(const nodes::stored_text& text);

  /// Such as "Referee's note: Ash v Elm". It names no person, so that it can be in a copy.
  phrase place_of(const std::string& tenant, const nodes::stored_text& text);

  /// An account's present name; empty if it has none.
  std::string name_of_account(const std::string& account);

  const actors::AccountRights& rights_of(const std::string& account);

  /// Null unless the place is in a season, or in one of its matches.
  const actors::FixtureManagerState* season_of(const nodes::text_place& place);
  const Fixture* match_of(const nodes::text_place& place);

  const people_directory& directory() const { return directory_; }

private:
  phrase subject_of(const std::string& tenant, const nodes::text_place& place);

  const storage::store& from_;
  const people_directory& directory_;
  std::map<std::string, actors::FixtureManagerState> seasons_;
  std::map<std::string, actors::AccountRights> accounts_;
};

} // namespace touchline::people
