// Notices members of a group that stay behind its leader. Knows no actor and no clock.
#pragma once

#include "nodes/consensus/types.hpp"

#include <cstdint>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// Under load nobody has everything at any moment, but whoever keeps up has it soon.
inline constexpr int64_t lag_patience_ms = 3'000;

/// What the leader of a group sees of its members' logs.
class lag_watch {
public:
  /// A member, and how far its log reaches.
  using members = std::vector<std::pair<consensus::server_id, uint64_t>>;

  /// Called now and then, with what is committed and the members that are connected. True when
  /// `behind` has changed.
  bool look(int64_t now_ms, uint64_t committed, const members& all);

  /// Nodes whose members still lack what had been committed `lag_patience_ms` before, by id.
  const std::vector<uint32_t>& behind() const { return behind_; }

  /// Somebody else leads.
  void clear() { *this = {}; }

private:
  int64_t marked_ms_ = 0;
  /// What was committed then.
  uint64_t mark_ = 0;
  /// The mark before.
  uint64_t due_ = 0;
  std::vector<uint32_t> behind_;
};

} // namespace touchline::cluster
