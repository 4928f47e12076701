#include "nodes/front/http/connection_shares.hpp"

namespace touchline::front {

namespace {

/// Probes use it, and so do the scripts and styles of every tenant's pages.
bool is_common_share(const actors::share_key& share) {
  return share.kind == actors::share_kind::visitors && share.name.empty();
}

} // namespace

bool connection_shares::add(shared_connection& connection, std::size_t limit) {
  return counts_.total() < limit && assign(connection, {actors::share_kind::visitors}, limit);
}

bool connection_shares::assign(shared_connection& connection, const actors::share_key& share,
                               std::size_t limit) {
  if (const auto at = shares_.find(&connection); at != shares_.end()) {
    // A visitor who loads a script is still a visitor of the same tenant.
    if (at->second == share || (is_common_share(share) && at->second.kind == share.kind))
      return true;
    remove(connection);
  } else if (counts_.total() >= limit && !make_room(share)) {
    return false;
  }
  shares_.emplace(&connection, share);
  counts_.add(share);
  return true;
}

void connection_shares::remove(shared_connection& connection) {
  if (const auto found = shares_.extract(&connection))
    counts_.remove(found.mapped());
}

/// Everybody needs the common share, so it may also replace an idle connection of its own.
bool connection_shares::make_room(const actors::share_key& share) {
  const auto larger = counts_.find_displaced(share);
  if (!larger && !is_common_share(share))
    return false;
  const auto& giver = larger ? *larger : share;
  shared_connection* chosen = nullptr;
  for (const auto& [connection, owner] : shares_)
    if (owner == giver && (!chosen || connection->current_activity() < chosen->current_activity()))
      chosen = connection;
  if (!chosen || (!larger && chosen->current_activity().first != connection_use::idle))
    return false;
  remove(*chosen);
  chosen->displace();
  return true;
}

} // namespace touchline::front
