// Finds out which leagues are joined with an account's own, and extends its rights to them.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "messages/league/privacy/account_rights.hpp"
#include "nodes/front/accounts/gatekeeper.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace touchline::front {

/// Two leagues are joined only if both say so: one names the other in `joined_to`, and is listed
/// among its divisions. Answers are cached like those of `shown_leagues`. Thread safe.
class joined_leagues {
public:
  joined_leagues(guarded_client& client, const actors::clock& time);

  /// Calls `done` at once or later, on any thread. If a league does not answer, the account has no
  /// rights there for the moment. Refuses an official whose teams have all left the league.
  void extend(Grant stored, grant_callback done);

  /// The next caller gets the leagues as they are now.
  void forget();

private:
  struct organisation;
  class lookup;
  using organisation_callback = std::function<void(const organisation&)>;

  void find(const std::string& pyramid, organisation_callback done);

  /// A team that does not exist, or does not answer, has not left.
  void admit_if_any_plays(std::vector<team_place> teams, Grant grant, grant_callback done);

  guarded_client& client_;
  const actors::clock& time_;
  std::mutex mutex_;
  /// Counts `forget`, so that a lookup that began before it is not cached.
  uint64_t generation_ = 0;
  actors::recent_table<std::shared_ptr<const organisation>> known_;
  /// By "PYRAMID/TEAM", for teams that were found not to have left.
  actors::recent_table<int64_t> playing_until_ms_;
};

} // namespace touchline::front
