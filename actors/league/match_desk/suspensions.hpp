// Which players are suspended, and for which matches. This is worked out from the cards and the
// league's decisions each time, so a corrected card or a rearranged match leaves nothing behind.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "actors/league/people/person_index.hpp"
#include "messages/league/matches/match_sheets.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace touchline::actors {

/// Players of a team are told apart by their keys, and those who are in no squad by their names.
template <class Player>
const std::string& player_id(const Player& x) {
  return x.player().empty() ? x.name() : x.player();
}

/// Whether matches are left to serve. An erased player has none.
bool is_outstanding(const Suspension& x);

/// The suspensions that apply in a desk's competition, including those incurred in linked ones.
/// Linked desks reach the same answer for a team, because they apply the same rules to the same
/// matches. A suspension is served by the matches of one team, which a transfer changes, and keeps
/// the person out of all their teams until then. If that team changes division, its matches in both
/// count. If it leaves the league, the person's next team takes over. The desk must outlive this.
class discipline {
public:
  struct ban {
    /// With the number of matches left, the team that now serves it, and its competition's key if
    /// that is another one.
    Suspension suspension;
    /// The index of the competition in which it was incurred.
    size_t origin = 0;
    bool is_for_yellow_cards = false;
    /// The player's transfers since it was incurred, to teams that can serve it. The step from a
    /// team that has left to the person's next team is listed as one, under their key there.
    std::vector<const PlayerMove*> moves = {};
    /// The team with which it was incurred, if there are such transfers.
    std::string first_team = {};

    /// The team whose match on this date counts.
    const std::string& team_on(const std::string& date) const;

    /// Hands it to the team that the player has moved to. `move` must outlive it.
    void move_on(const PlayerMove& move);
  };

  static constexpr int64_t all_merges = std::numeric_limits<int64_t>::max();

  /// Two keys that were merged after `merged_by_ms` do not give a person a next team.
  explicit discipline(const MatchDeskState& desk, int64_t merged_by_ms = all_merges);

  /// In the order in which they began.
  const std::vector<ban>& bans() const { return bans_; }

  /// The suspension that keeps a player out of one of the desk's matches. Null if there is none.
  const Suspension* against(const Fixture& listed, const std::string& team,
                            const LinedPlayer& player) const;

  /// The suspensions with matches left that affect a team, under its keys for the players. With an
  /// empty `team`, those that affect any of the desk's teams or were incurred here.
  std::vector<Suspension> running(const std::string& team) const;

  /// Whether a transfer or a team's move has taken it out of the desk's competition.
  bool has_left(const ban& x) const;

  /// Whether the team has a division in which the suspension can be served.
  bool applies_in_a_division(const ban& x) const;

  /// Exempts the team's matches that already have a result from a suspension that begins on a date.
  void exempt_played_matches(Suspension& suspension) const;

private:
  using match_record = SharedRecord::Match;

  /// The competition whose rules apply to a yellow card.
  struct card_rules {
    size_t place = 0;
    /// Whether that competition has cleared its yellow cards by then.
    bool is_after_reset = false;
  };

  /// Another of a person's keys, and the team that has it.
  struct other_entry {
    int64_t merged_ms = 0;
    std::string key;
    std::string team;
  };

  /// The order in which matches are played: date, time, competition and number.
  using moment = std::tuple<std::string_view, std::string_view, std::string_view, uint32_t>;

  moment when(size_t place, const Fixture& match) const;
  moment begin_of(const ban& x) const;
  bool applies_in(const ban& x, size_t place) const;
  bool is_after_begin(const ban& x, size_t place, const Fixture& match) const;
  bool reaches_other_teams(const ban& x) const;
  bool is_same_person(const Suspension& x, const std::string& team, const std::string& key,
                      const std::string& name) const;
  card_rules rules_for_card(size_t place, const match_record& match, const std::string& team) const;
  const match_record* last_played(size_t place, const std::string& team,
                                  const moment& before) const;
  bool has_moved(const ban& x) const;
  Suspension with_effective_exemptions(const ban& x) const;

  /// The team's matches that count towards a suspension and pass the filter.
  template <class Filter>
  uint32_t count_matches(const ban& x, const Filter& is_meant) const;

  void add_competitions();
  void add_bans_for_cards();
  void add_decided_bans(size_t place);
  void follow_transfers(ban& x, const std::string& key, const std::string& since) const;
  void follow_to_next_team(ban& x, int64_t merged_by_ms);
  std::vector<other_entry> other_entries(const ban& x, int64_t merged_by_ms) const;
  bool is_in_use(const other_entry& entry) const;
  std::string last_match_date(const std::string& team) const;

  const MatchDeskState& desk_;
  person_index people_;
  /// Includes the teams that have moved away.
  std::set<std::string> own_teams_;
  std::unique_ptr<const SharedRecord> own_record_;
  /// Divisions first, then cups, each by key.
  std::vector<const SharedRecord*> competitions_;
  size_t own_ = 0;
  /// The teams that have left the league, with the date if it is known.
  std::map<std::string, std::string> left_on_;
  std::deque<PlayerMove> steps_to_next_teams_;
  std::vector<ban> bans_;
};

/// Drops the exempted matches that `is_kept` refuses, given a competition's key and a match number.
void keep_exemptions(Suspension& suspension, std::string_view own_league,
                     const std::function<bool(std::string_view, uint32_t)>& is_kept);

/// Ends the exemption of a match that has lost its result and is now due on a later date, such as a
/// replay. A result that is only entered again leaves its match exempt.
void drop_outdated_exemptions(MatchDeskState& desk);

} // namespace touchline::actors
