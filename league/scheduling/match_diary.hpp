// A league's matches by date, and what stands in the way of one more.
#pragma once

#include <compare>
#include <map>
#include <vector>

#include "league/scheduling/league_plan.hpp"

namespace touchline::scheduling {

enum class obstacle_kind : std::uint8_t {
  date_closed,
  outside_season,
  /// The subject is the team.
  team_busy,
  club_ground_closed,
  /// The subject is the ground.
  ground_closed,
  /// The match's pitch is closed or does not exist, but the ground is open.
  pitch_closed,
  ground_busy,
  /// The subject is the referee.
  referee_busy,
  /// The subject is the constraint.
  constraint,
  /// Only in drafts: it makes a team meet an opponent again too soon. The subject is the division.
  out_of_order,
};

/// A reason why a match should not be played when and where it is.
struct obstacle {
  obstacle_kind kind = obstacle_kind::date_closed;
  index subject = none;

  friend auto operator<=>(const obstacle&, const obstacle&) = default;
};

class match_diary {
public:
  /// Starts with the plan's matches. `plan` must outlive it.
  explicit match_diary(const league_plan& plan);

  [[nodiscard]] const std::vector<match>& matches() const noexcept { return matches_; }

  /// The constraints that name a team.
  [[nodiscard]] const std::vector<index>& constraints_of(index member) const {
    return constraints_[member];
  }

  /// Returns the match's index.
  index add(const match& added);

  void replace(index number, const match& changed);

  /// What stands in the way of `wanted`, which must have a date, as the match with this index.
  /// Includes preferences, but not `match_on`.
  [[nodiscard]] std::vector<obstacle> obstacles(index number, const match& wanted) const;

  /// Whether an obstacle is only a preference.
  [[nodiscard]] bool is_preference(obstacle found) const;

  /// An open pitch that no overlapping match names, `wanted.pitch` if possible. `none` when there
  /// is no such pitch, or when the ground has only one.
  [[nodiscard]] index free_pitch(index number, const match& wanted) const;

  /// Whether a team has another match than this one on a date.
  [[nodiscard]] bool plays_on(index member, date day, index except) const;

  /// Whether a `match_on` constraint is met.
  [[nodiscard]] bool has_match_for(const constraint& rule) const;

private:
  template <class Predicate>
  std::vector<const match*> others(date day, index except, Predicate fits) const;

  [[nodiscard]] std::vector<const match*> at_same_ground(index number, const match& wanted) const;
  [[nodiscard]] bool is_ground_busy(index number, const match& wanted) const;
  [[nodiscard]] std::optional<obstacle_kind> ground_obstacle(index number,
                                                             const match& wanted) const;
  [[nodiscard]] bool breaks(index number, const match& wanted, const constraint& rule,
                            bool at_home) const;

  const league_plan& plan_;
  std::vector<std::vector<index>> constraints_;
  std::vector<match> matches_;
  std::map<date, std::vector<index>> by_date_;
};

} // namespace touchline::scheduling
