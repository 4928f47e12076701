// Facts that decide what may be published and that no entity has in its state. They are read from
// the stored records, so they also hold for data that earlier releases wrote.
#pragma once

#include "actors/league/people/people.pb.h"
#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/privacy/publication.hpp"
#include "nodes/records/stream_summaries.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::server {

/// Transferred players of one pyramid. With more, hidden names are hidden at every club.
inline constexpr std::size_t max_careers = 65'536;

/// Adds the club's reason that a record of a fixture manager copied into a match, if it did.
void add_copied_reasons(const Record& record, copied_reasons& out);

/// False for the everyday records of seasons, teams and people, which change no publication rule.
bool may_change_privacy(std::string_view kind, const Record& record);

/// What the records say about publishing an entity.
struct entity_standing {
  /// Its season is removed; for a team, all seasons of its league; for other entities, all seasons
  /// of the pyramid. A league that never had a season is not removed.
  bool is_removed = false;
  /// Of its season; for a team, of the season that it plays. Null for other entities, and for a
  /// team that has moved to another division but still lists its old matches.
  std::shared_ptr<const copied_reasons> copied = {};
  /// The division of a team or of a list of teams. Empty for other entities.
  std::string division = {};

  /// Narrows a league's rules to the entity.
  void apply_to(publication& rules, const std::string& address) const;
};

/// Sessions of one account that `session_history` lists. The oldest is forgotten first.
inline constexpr std::size_t max_listed_sessions = 256;

/// Which of an account's sessions were revoked, as opposed to those that merely expired.
struct session_history {
  struct session {
    std::string token;
    int64_t issued_ms = 0;
    bool is_revoked = false;
  };

  /// In the order of the records, since the account was last signed out everywhere. A wrong clock
  /// cannot change the answer for these.
  std::vector<session> listed;
  /// Any other session counts as revoked if it was issued by this time.
  int64_t revoked_until_ms = 0;

  bool is_revoked(int64_t issued_ms) const;
};

/// Stands for a whole league in `privacy_facts::standing_of`.
std::string league_address(const std::string& league);

/// Stands for the teams of one division.
std::string team_list_address(const std::string& division);

/// All functions return nothing when the store cannot be read.
class privacy_facts {
public:
  /// Is called with the address of each stream before it is read. False makes the read fail.
  using stream_check = std::function<bool(const std::string&)>;

  privacy_facts(
    const storage::store& from, nodes::stream_summaries& summaries,
    stream_check prepare = [](const std::string&) { return true; })
    : from_{from},
      summaries_{summaries},
      prepare_{std::move(prepare)} {}

  std::optional<entity_standing> standing_of(const std::string& address);

  /// Of the transferred or merged players in an entity's league. Null when there are more than
  /// `max_careers`.
  std::optional<std::shared_ptr<const player_careers>> careers_of(const std::string& address);

  /// The children of an entity's league at a time. Null if the league has said who plays in all of
  /// its competitions.
  std::optional<std::shared_ptr<const known_children>> children_of(const std::string& address,
                                                                   int64_t time_ms);

  /// Whether a site's last choice of how to show names was made in a release that had no
  /// separate setting for youth competitions, and shows them. Such a choice covers all
  /// competitions, until the league says that children play in one.
  std::optional<bool> chose_names_earlier(const std::string& address);

  /// When an account was created or last invited, in milliseconds since 1970.
  std::optional<int64_t> invited_ms(const std::string& address);

  /// Of an account.
  std::optional<session_history> sessions_of(const std::string& address);

private:
  enum class season_status { never_made, live, removed };

  struct season_facts {
    season_status status = season_status::never_made;
    copied_reasons copied;
    std::set<std::string> teams;
  };

  /// Everybody who has been in a team's squad, by key.
  struct squad_history {
    player_careers players;
    std::map<std::string, std::string> dates_of_birth;
  };

  /// Every change to a squad passes through the team manager or the transfer manager.
  struct merged_careers {
    std::shared_ptr<const actors::PeopleState> people;
    std::shared_ptr<const player_careers> transfers;
    uint64_t team_manager_position = 0;
    std::shared_ptr<const player_careers> all;
  };

  std::shared_ptr<const player_careers> with_merges(const std::string& pyramid,
                                                    const actors::PeopleState& people,
                                                    player_careers careers);
  template <class Value, class Add>
  std::shared_ptr<const Value> summarise(const std::string& address, Add add) {
    return prepare_(address) ? summaries_.read<Value>(from_, address, add) : nullptr;
  }
  std::optional<actors::TeamManagerState> team_manager_of(const std::string& pyramid);
  std::shared_ptr<const squad_history> squad_at(const std::string& address);
  std::shared_ptr<const season_facts> season_at(const std::string& address);
  std::optional<entity_standing> standing_of_season(const std::string& key);
  std::optional<entity_standing> standing_of_team(const std::string& address);
  std::optional<bool> is_removed(const std::string& league);
  std::optional<season_status> status_of(const std::string& key, bool is_pyramid);

  const storage::store& from_;
  nodes::stream_summaries& summaries_;
  stream_check prepare_;
};

} // namespace touchline::server
