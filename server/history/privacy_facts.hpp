// Facts that decide what may be published and that no entity has in its state. They are read from
// the stored records, so they also hold for data that earlier releases wrote.
#pragma once

#include "actors/league/people/people.pb.h"
#include "actors/runtime/recent_table.hpp"
#include "messages/league/privacy/shown_people.hpp"
#include "messages/league/privacy/visibility.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/records/stream_follower.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace touchline::nodes {

/// Streams of each kind whose summary is cached. The least recently used one is read again.
inline constexpr std::size_t max_summarised_streams = 4'096;

/// Transferred players of one pyramid. With more, hidden names are hidden at every club.
inline constexpr std::size_t max_careers = 65'536;

/// Adds the club's reason that a record of a fixture manager copied into a match, if it did.
void add_copied_reasons(const Record& record, copied_reasons& out);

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
};

/// Stands for a whole league in `privacy_facts::standing_of`.
std::string league_address(const std::string& league);

/// Stands for the teams of one division.
std::string team_list_address(const std::string& division);

/// Reads each stream once, and after that only its new records. All functions return nothing when
/// the store cannot be read. Not thread safe.
class privacy_facts {
public:
  /// `before_reading` is called with the address of each stream before it is read.
  explicit privacy_facts(const storage::store& from,
                         std::function<void(const std::string&)> before_reading = {})
    : from_{from},
      before_reading_{std::move(before_reading)} {}

  std::optional<entity_standing> standing_of(const std::string& address);

  /// Of the players who have been transferred or merged. Null when there are more than
  /// `max_careers`.
  std::optional<std::shared_ptr<const player_careers>> careers_of(const std::string& pyramid);

  /// Whether the league's last choice of how to show names was made in a release that had no
  /// separate setting for youth competitions, and shows them. Such a choice covers all
  /// competitions.
  std::optional<bool> chose_names_earlier(const std::string& pyramid);

  /// When an account was created or last invited, in milliseconds since 1970.
  std::optional<int64_t> invited_ms(const std::string& account);

private:
  template <class Value>
  struct summary {
    stream_place place = {};
    std::shared_ptr<const Value> value = std::make_shared<const Value>();
  };

  template <class Value>
  using summaries = actors::recent_table<summary<Value>>;

  enum class season_status { never_made, live, removed };

  struct season_facts {
    season_status status = season_status::never_made;
    copied_reasons copied;
    std::set<std::string> teams;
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
  std::shared_ptr<const Value> summarise(summaries<Value>& cache, const std::string& address,
                                         Add add);
  std::shared_ptr<const season_facts> season_at(const std::string& address);
  std::optional<entity_standing> standing_of_season(const std::string& key);
  std::optional<entity_standing> standing_of_team(const std::string& address);
  std::optional<bool> is_removed(const std::string& league);
  std::optional<season_status> status_of(const std::string& key, bool is_pyramid);

  const storage::store& from_;
  std::function<void(const std::string&)> before_reading_;
  summaries<season_facts> seasons_{max_summarised_streams};
  summaries<player_careers> careers_{max_summarised_streams};
  summaries<int64_t> invitations_{max_summarised_streams};
  summaries<bool> earlier_choices_{max_summarised_streams};
  summaries<actors::PeopleState> people_{max_summarised_streams};
  summaries<player_careers> squads_{max_summarised_streams};
  actors::recent_table<merged_careers> merged_careers_{max_summarised_streams};
  /// For a league or pyramid, the season that last showed it to be live. Saves listing them all.
  actors::recent_table<std::string> live_seasons_{max_summarised_streams};
};

} // namespace touchline::nodes
