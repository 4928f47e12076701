// When a match's result is overdue, and which clubs are late then.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/header.hpp"

#include <vector>

namespace touchline::actors {

/// The running time that clubs get for a result whose deadline passed during an outage, or while a
/// ruling that was later undone had taken it away.
inline constexpr int64_t outage_grace_ms = int64_t{24} * 60 * 60'000;

/// Sets the deadlines of a desk's matches after a decision. The arguments must outlive it.
class result_deadlines {
public:
  result_deadlines(const MatchDeskState& before, const MatchDeskState& after, const header& head);

  /// Changes the deadline in `fines`, which has the match's issued fines after the decision.
  void follow(const DeskMatch& was, const DeskMatch& match, bool is_undo, MatchFines& fines) const;

private:
  const MatchDeskState& before_;
  const MatchDeskState& after_;
  const header& head_;
  DeskRules old_rules_;
  DeskRules rules_;
};

/// Ends a deadline that has passed, and returns the sides that missed it: true stands for the away
/// team. After an outage it extends the deadline instead, and returns none.
std::vector<bool> sides_late_at_deadline(const MatchDeskState& desk, const DeskMatch& match,
                                         const header& head, MatchFines& fines);

} // namespace touchline::actors
