#include "nodes/cluster/peers/peer_outbox.hpp"

#include <caf/binary_deserializer.hpp>
#include <caf/binary_serializer.hpp>
#include <caf/byte_buffer.hpp>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

/// Signs of life, votes, acknowledgements and a few commands.
constexpr size_t short_consensus_bytes = size_t{4} << 10;

/// Takes 65 ms at 1 Mbit/s.
constexpr size_t min_piece_bytes = size_t{8} << 10;

/// Of a batch that is put together: more than the longest entry of a log.
constexpr size_t max_collected_bytes = size_t{128} << 20;

std::string to_bytes(const wire_batch& x) {
  caf::byte_buffer buffer;
  caf::binary_serializer sink{nullptr, buffer};
  if (!sink.apply(x))
    return {};
  return {reinterpret_cast<const char*>(buffer.data()), buffer.size()};
}

} // namespace

peer_outbox::peer_outbox(const outbox_options& options)
  : options_{options},
    window_{options.window_messages, options.window_bytes} {}

bool peer_outbox::has_room(size_t bytes, size_t share) const {
  auto waiting = waiting_bytes();
  return waiting == 0 || waiting + bytes <= options_.max_waiting_bytes / share;
}

/// The other end hears nothing while a message is on its way, and would give up the connection.
size_t peer_outbox::piece_bytes() const {
  return std::min(options_.piece_bytes, std::max(min_piece_bytes, window_.limit() / 4));
}

wire_batch& peer_outbox::place(size_t bytes) {
  return place_in(queue_, bytes);
}

wire_batch& peer_outbox::place_bulk(size_t bytes) {
  return place_in(bulk_, bytes);
}

wire_batch& peer_outbox::place_in(lane& to, size_t bytes) {
  if (!to.parcels.empty() || next_.is_ended || bytes > options_.piece_bytes
      || !window_.is_open(next_.bytes + bytes) || !window_.fits(next_.bytes + bytes))
    return queue(to, bytes);
  return place_urgent(bytes);
}

wire_batch& peer_outbox::place_consensus(uint32_t partition, size_t bytes, bool may_overtake) {
  const auto is_short = bytes <= short_consensus_bytes && !queued_consensus_.contains(partition)
                        && window_.fits(next_.bytes + bytes, 2);
  if (may_overtake || is_short)
    return place_urgent(bytes);
  auto& out = place_bulk(bytes);
  if (&out != &next_.content)
    ++queued_consensus_[partition];
  return out;
}

wire_batch& peer_outbox::place_urgent(size_t bytes) {
  next_.bytes += bytes;
  return next_.content;
}

wire_batch& peer_outbox::queue(lane& to, size_t bytes) {
  auto& parcels = to.parcels;
  // The first may have been cut already.
  const auto is_cut = parcels.size() == 1 && !to.cut.empty();
  if (parcels.empty() || is_cut || parcels.back().is_ended
      || parcels.back().bytes + bytes > piece_bytes())
    parcels.emplace_back();
  parcels.back().bytes += bytes;
  queued_bytes_ += bytes;
  return parcels.back().content;
}

std::optional<peer_outbox::outgoing> peer_outbox::next(bool in_pieces, int64_t now_ms) {
  if (next_.bytes == 0 || !window_.is_open_for_urgent())
    return next_queued(in_pieces, now_ms);
  auto x = std::exchange(next_, {});
  x.content.number = window_.send(x.bytes, now_ms);
  return std::move(x.content);
}

bool peer_outbox::needs_cut(const lane& x, bool in_pieces) const {
  return in_pieces && x.cut.empty() && x.parcels.front().bytes > piece_bytes();
}

std::optional<peer_outbox::outgoing> peer_outbox::next_queued(bool in_pieces, int64_t now_ms) {
  auto* from = is_turn_of_bulk_ ? &bulk_ : &queue_;
  auto* other = is_turn_of_bulk_ ? &queue_ : &bulk_;
  if (from->parcels.empty() || (!other->cut.empty() && needs_cut(*from, in_pieces)))
    from = other;
  if (from->parcels.empty())
    return std::nullopt;
  auto out = next_of(*from, in_pieces, now_ms);
  if (out)
    is_turn_of_bulk_ = from == &queue_;
  return out;
}

std::optional<peer_outbox::outgoing> peer_outbox::next_of(lane& from, bool in_pieces,
                                                          int64_t now_ms) {
  auto& first = from.parcels.front();
  if (needs_cut(from, in_pieces))
    from.cut = to_bytes(first.content);
  if (!from.cut.empty())
    return next_piece(from, now_ms);
  if (!window_.is_open(first.bytes))
    return std::nullopt;
  auto x = std::move(first);
  from.parcels.pop_front();
  queued_bytes_ -= x.bytes;
  leave(x.content);
  x.content.number = window_.send(x.bytes, now_ms);
  return std::move(x.content);
}

std::optional<peer_outbox::outgoing> peer_outbox::next_piece(lane& from, int64_t now_ms) {
  auto bytes = std::min(piece_bytes(), from.cut.size() - from.cut_at);
  if (!window_.is_open(bytes))
    return std::nullopt;
  wire_piece out;
  out.bytes = from.cut.substr(from.cut_at, bytes);
  out.number = window_.send(bytes, now_ms);
  from.cut_at += bytes;
  out.is_last = from.cut_at == from.cut.size();
  if (out.is_last) {
    leave(from.parcels.front().content);
    queued_bytes_ -= from.parcels.front().bytes;
    from.parcels.pop_front();
    from.cut.clear();
    from.cut_at = 0;
  }
  return out;
}

void peer_outbox::leave(const wire_batch& x) {
  for (auto& message : x.consensus)
    if (auto at = queued_consensus_.find(message.partition);
        at != queued_consensus_.end() && --at->second == 0)
      queued_consensus_.erase(at);
}

bool piece_collector::take(const wire_piece& x, std::optional<wire_batch>& out) {
  if (bytes_.size() + x.bytes.size() > max_collected_bytes)
    return false;
  bytes_ += x.bytes;
  if (!x.is_last)
    return true;
  auto whole = std::exchange(bytes_, {});
  caf::binary_deserializer source{nullptr, whole.data(), whole.size()};
  return source.apply(out.emplace());
}

} // namespace touchline::cluster
