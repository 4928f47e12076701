// Limits the bandwidth towards one node. The connections that share the link keep their order, and
// use the flow control of real ones.
#pragma once

#include "nodes/cluster/peers/peer_outbox.hpp"
#include "nodes/simulation/cargo.hpp"
#include "nodes/simulation/timeline.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>

namespace touchline::simulated {

/// Carries what the other nodes send to one node, one message at a time.
class slow_link {
public:
  slow_link(timeline& time, int64_t bits_per_second)
    : time_{time},
      bits_per_second_{bits_per_second} {}

  /// Runs `deliver` when the message has arrived, unless its outbox is full or the connection ends.
  void send(uint32_t from, const cargo& load, std::function<void()> deliver);

  /// Ends the connection from a node, or all of them. What they have not delivered is lost.
  void close(uint32_t from) { connections_.erase(from); }
  void close_all() { connections_.clear(); }

  /// Everything that the link has carried, with headers and heartbeats.
  uint64_t carried_bytes() const noexcept { return carried_bytes_; }

  /// The longest time for which a connection had something on the link, and nothing arrived.
  int64_t longest_silence_us() const noexcept { return longest_silence_us_; }

private:
  /// Both ends of a connection, as `peer_actor` has them.
  struct connection : std::enable_shared_from_this<connection> {
    cluster::peer_outbox outbox{{}};
    cluster::piece_collector pieces;
    cluster::receipt_schedule receipts;
    bool has_receipt_timer = false;
    int64_t heard_us = 0;
    /// By the number that stands for the message in its batch.
    std::map<uint64_t, std::function<void()>> deliveries;
  };

  /// Nothing happens if the connection has ended by then.
  void after(int64_t delay_us, connection& on, std::function<void(connection&)> what);
  void flush(connection& x);
  void arrive(connection& x, const cluster::peer_outbox::outgoing& message, size_t bytes);
  void send_receipt(connection& x, std::optional<uint64_t> number);

  timeline& time_;
  int64_t bits_per_second_;
  std::map<uint32_t, std::shared_ptr<connection>> connections_;
  uint64_t last_number_ = 0;
  /// When everything that is on the link will have left it.
  int64_t free_us_ = 0;
  uint64_t carried_bytes_ = 0;
  int64_t longest_silence_us_ = 0;
};

} // namespace touchline::simulated
