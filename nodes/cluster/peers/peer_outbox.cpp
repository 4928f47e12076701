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

wire_batch& peer_outbox::place(size_t bytes) {
  if (!queue_.empty() || next_.is_ended || bytes > options_.piece_bytes
      || !window_.is_open(next_.bytes + bytes))
    return queue(bytes);
  next_.bytes += bytes;
  return next_.content;
}

wire_batch& peer_outbox::place_consensus(uint32_t partition, size_t bytes) {
  auto waits = queued_consensus_.contains(partition);
  if (bytes <= short_consensus_bytes && !waits)
    return place_urgent(bytes);
  auto& out = waits ? queue(bytes) : place(bytes);
  if (&out != &next_.content)
    ++queued_consensus_[partition];
  return out;
}

wire_batch& peer_outbox::place_urgent(size_t bytes) {
  next_.bytes += bytes;
  return next_.content;
}

wire_batch& peer_outbox::queue(size_t bytes) {
  // The first may have been cut already.
  auto is_cut = queue_.size() == 1 && !cut_.empty();
  if (queue_.empty() || is_cut || queue_.back().is_ended
      || queue_.back().bytes + bytes > options_.piece_bytes)
    queue_.emplace_back();
  queue_.back().bytes += bytes;
  queued_bytes_ += bytes;
  return queue_.back().content;
}

std::optional<peer_outbox::outgoing> peer_outbox::next(bool in_pieces, int64_t now_ms) {
  if (next_.bytes == 0 || !window_.is_open_for_urgent())
    return next_queued(in_pieces, now_ms);
  auto x = std::exchange(next_, {});
  x.content.number = window_.send(x.bytes, now_ms);
  return std::move(x.content);
}

std::optional<peer_outbox::outgoing> peer_outbox::next_queued(bool in_pieces, int64_t now_ms) {
  if (queue_.empty())
    return std::nullopt;
  auto& first = queue_.front();
  if (cut_.empty() && in_pieces && first.bytes > options_.piece_bytes)
    cut_ = to_bytes(first.content);
  if (!cut_.empty())
    return next_piece(now_ms);
  if (!window_.is_open(first.bytes))
    return std::nullopt;
  auto x = std::move(first);
  queue_.pop_front();
  queued_bytes_ -= x.bytes;
  leave(x.content);
  x.content.number = window_.send(x.bytes, now_ms);
  return std::move(x.content);
}

std::optional<peer_outbox::outgoing> peer_outbox::next_piece(int64_t now_ms) {
  auto bytes = std::min(options_.piece_bytes, cut_.size() - cut_at_);
  if (!window_.is_open(bytes))
    return std::nullopt;
  wire_piece out;
  out.bytes = cut_.substr(cut_at_, bytes);
  out.number = window_.send(bytes, now_ms);
  cut_at_ += bytes;
  out.is_last = cut_at_ == cut_.size();
  if (out.is_last) {
    leave(queue_.front().content);
    queued_bytes_ -= queue_.front().bytes;
    queue_.pop_front();
    cut_.clear();
    cut_at_ = 0;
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
