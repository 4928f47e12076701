#include "nodes/simulation/slow_link.hpp"

#include <caf/binary_serializer.hpp>
#include <caf/byte_buffer.hpp>

#include <algorithm>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace touchline::simulated {

namespace {

/// In each direction.
constexpr int64_t slow_link_delay_us = 2'000;

/// What CAF adds to a message.
constexpr size_t frame_header_bytes = 64;

size_t size_on_the_wire(cluster::peer_outbox::outgoing& message) {
  caf::byte_buffer buffer;
  caf::binary_serializer sink{nullptr, buffer};
  std::visit([&sink](auto& x) { (void)sink.apply(x); }, message);
  return buffer.size() + frame_header_bytes;
}

std::vector<uint64_t> message_numbers_in(const cluster::wire_batch& x) {
  std::vector<uint64_t> out;
  for (const auto& message : x.consensus)
    out.push_back(message.to);
  for (const auto& message : x.replies)
    out.push_back(message.number);
  return out;
}

} // namespace

void slow_link::send(uint32_t from, const cargo& load, std::function<void()> deliver) {
  auto& x = connections_[from];
  if (!x)
    x = std::make_shared<connection>();
  if (!x->outbox.has_room(load.bytes))
    return;
  const auto number = ++last_number_;
  x->deliveries.emplace(number, std::move(deliver));
  std::string filler(load.bytes, '\0');
  if (load.what == cargo::kind::consensus)
    x->outbox.place_consensus(load.partition, load.bytes, load.may_overtake)
      .consensus.push_back({load.partition, number, std::move(filler)});
  else if (load.what == cargo::kind::snapshot)
    x->outbox.place_bulk(load.bytes).replies.push_back({number, std::move(filler)});
  else
    x->outbox.place(load.bytes).replies.push_back({number, std::move(filler)});
  after(0, *x, [this](connection& y) { flush(y); });
}

void slow_link::after(int64_t delay_us, connection& on, std::function<void(connection&)> what) {
  time_.after(delay_us, [of = on.weak_from_this(), then = std::move(what)] {
    if (const auto x = of.lock())
      then(*x);
  });
}

void slow_link::flush(connection& x) {
  const auto now_us = time_.now_us();
  while (auto next = x.outbox.next(true, now_us / 1'000)) {
    const auto bytes = size_on_the_wire(*next);
    carried_bytes_ += bytes;
    free_us_
      = std::max(free_us_, now_us) + (static_cast<int64_t>(bytes) * 8'000'000 / bits_per_second_);
    after(free_us_ - now_us + slow_link_delay_us, x,
          [this, now_us, bytes, message = std::move(*next)](connection& y) {
            const auto silence_us = time_.now_us() - std::max(now_us, y.heard_us);
            longest_silence_us_ = std::max(longest_silence_us_, silence_us);
            y.heard_us = time_.now_us();
            arrive(y, message, bytes);
          });
  }
}

void slow_link::arrive(connection& x, const cluster::peer_outbox::outgoing& message, size_t bytes) {
  std::optional<cluster::wire_batch> whole;
  if (const auto* piece = std::get_if<cluster::wire_piece>(&message))
    x.pieces.take(*piece, whole);
  else
    whole = std::get<cluster::wire_batch>(message);
  if (whole)
    for (const auto number : message_numbers_in(*whole))
      x.deliveries.extract(number).mapped()();
  if (x.receipts.note(std::visit([](const auto& y) { return y.number; }, message), bytes))
    send_receipt(x, x.receipts.take());
  else if (!std::exchange(x.has_receipt_timer, true))
    after(cluster::receipt_schedule::delay_ms * 1'000, x, [this](connection& y) {
      y.has_receipt_timer = false;
      send_receipt(y, y.receipts.take_overdue());
    });
}

void slow_link::send_receipt(connection& x, std::optional<uint64_t> number) {
  if (number)
    after(slow_link_delay_us, x, [this, confirmed = *number](connection& y) {
      y.outbox.confirm(confirmed, time_.now_us() / 1'000);
      flush(y);
    });
}

} // namespace touchline::simulated
