// Where an account may act. An account belongs to one league, but leagues that were joined are one
// organisation, so their accounts act in all of them.
//
// The HTTP gateway adds those rights to a grant when it checks the token. It marks them in the
// grant's `teams` and `sponsors` with a character that no stored key can have, and only the
// functions of this file read the marks.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "touchline/phrase.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

class Rights;

/// What is wrong with a team's id in an account, if anything. It is a key, or "OLD/KEY" for a team
/// of a joined league (`team_id`). Such an id gives no rights unless that league is joined.
std::optional<phrase> check_team_id(std::string_view id);

/// The key of a sponsor of the league `from` after its deal was carried into another league.
std::string carried_sponsor_key(std::string_view from, std::string_view sponsor);

/// A team of any league.
struct team_place {
  std::string pyramid;
  std::string team;
};

/// Where the teams that a rollover carried into another league are now, by "OLD/KEY".
using carried_places = std::map<std::string, team_place>;

/// Extends an account's rights to `joined`, the other leagues of its organisation, and to the new
/// keys of its teams and sponsors that were `carried` out of any of them.
void extend_rights(Grant& who, const std::vector<std::string>& joined,
                   const carried_places& carried);

/// Where the teams of a stored grant are now.
std::vector<team_place> present_teams(const Grant& stored, const std::vector<std::string>& joined,
                                      const carried_places& carried);

/// Whether a league is the account's own, or joined with it.
bool belongs_to(const Grant& who, std::string_view pyramid);

/// Whether a team of a league is one of the account's own.
bool acts_for(const Grant& who, std::string_view pyramid, const std::string& team);

/// Whether a sponsor of a league is one of the account's own.
bool acts_for_sponsor(const Grant& who, std::string_view pyramid, const std::string& sponsor);

/// The account's leagues, with its teams and sponsors in each.
Rights rights_of(const Grant& who);

} // namespace touchline
