// Divides a server's connections between shares. A connection carries one request at a time, so
// this also divides the requests in flight.
#pragma once

#include "actors/runtime/fairness/share_counts.hpp"

#include <chrono>
#include <unordered_map>
#include <utility>

namespace touchline::front {

/// In the order in which connections are displaced.
enum class connection_use : uint8_t { idle, answering, streaming };

/// What `connection_shares` needs of a connection. Other connections' threads call it too.
class shared_connection {
public:
  /// Of two connections with the same use, the one with the earlier time is displaced.
  using activity = std::pair<connection_use, std::chrono::steady_clock::time_point>;

  shared_connection() = default;
  shared_connection(const shared_connection&) = delete;
  shared_connection& operator=(const shared_connection&) = delete;
  virtual ~shared_connection() = default;

  virtual activity current_activity() const = 0;

  /// Closes the connection, but first answers a request that has begun.
  virtual void displace() = 0;
};

/// Not thread safe.
class connection_shares {
public:
  /// Counts a new connection as a visitor's that names no tenant. False if there is no room.
  bool add(shared_connection& connection, std::size_t limit);

  /// Moves a connection to the share of its request. If it is not counted yet, it may displace
  /// another. False if there is no room.
  bool assign(shared_connection& connection, const actors::share_key& share, std::size_t limit);

  /// Does nothing if the connection is not counted.
  void remove(shared_connection& connection);

private:
  bool make_room(const actors::share_key& share);

  actors::share_counts counts_;
  std::unordered_map<shared_connection*, actors::share_key> shares_;
};

} // namespace touchline::front
