#include "nodes/simulation/guest/stream.hpp"

#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"

#include <poll.h>

#include <algorithm>
#include <map>

namespace touchline::guest {

namespace {

using simulated::socket_window_bytes;

/// By id. Never destroyed, because sockets are closed while the process exits.
std::map<uint32_t, stream*>& open_streams() {
  static auto* const streams = new std::map<uint32_t, stream*>;
  return *streams;
}

struct own_packet {
  int64_t arrival_ns;
  frame head;
  std::string bytes;
};

/// Oldest first, and never destroyed. The sockets' windows limit their size.
std::deque<own_packet>& own_packets() {
  static auto* const packets = new std::deque<own_packet>;
  return *packets;
}

void send_to_own_process(const frame& head, std::string_view bytes) {
  const auto us = simulated::next_interrupt_us((now_ns() / ns_per_us) + simulated::min_latency_us);
  own_packets().push_back({us * ns_per_us, head, std::string{bytes}});
}

uint32_t next_stream_id() {
  static uint32_t last = 1;
  return last += 2;
}

} // namespace

stream::stream(uint32_t id) : id_{id != 0 ? id : next_stream_id()} {
  open_streams()[id_] = this;
}

stream::~stream() {
  open_streams().erase(id_);
  if (stage_ != stage::fresh)
    send({frame_kind::close});
}

std::pair<std::shared_ptr<stream>, std::shared_ptr<stream>> stream::make_pair() {
  auto one = std::make_shared<stream>();
  auto other = std::make_shared<stream>();
  one->partner_ = other->id_;
  other->partner_ = one->id_;
  one->is_immediate_ = other->is_immediate_ = true;
  one->stage_ = other->stage_ = stage::connected;
  return {one, other};
}

void stream::dispatch(const frame& head, std::string_view bytes) {
  if (head.kind != frame_kind::accept) {
    if (const auto at = open_streams().find(head.socket); at != open_streams().end())
      at->second->take(head, bytes);
    return;
  }
  auto accepted = std::make_shared<stream>(head.socket);
  accepted->stage_ = stage::connected;
  accepted->remote = {static_cast<uint32_t>(head.second), static_cast<uint16_t>(head.third)};
  if (const auto at = open_streams().find(static_cast<uint32_t>(head.first));
      at != open_streams().end()) {
    accepted->local = at->second->local;
    at->second->backlog.push_back(std::move(accepted));
    at->second->changed();
  }
}

int64_t stream::next_own_packet_ns() {
  return own_packets().empty() ? never : own_packets().front().arrival_ns;
}

bool stream::dispatch_own_packets() {
  auto has_arrived = false;
  for (; next_own_packet_ns() <= now_ns(); own_packets().pop_front()) {
    dispatch(own_packets().front().head, own_packets().front().bytes);
    has_arrived = true;
  }
  return has_arrived;
}

void stream::send(frame head, std::string_view bytes) {
  head.socket = partner_ != 0 ? partner_ : id_;
  if (is_immediate_)
    dispatch(head, bytes);
  else if (partner_ != 0)
    send_to_own_process(head, bytes);
  else
    post(head, bytes);
}

void stream::take(const frame& head, std::string_view bytes) {
  if (head.kind == frame_kind::connect) {
    stage_ = stage::connected;
    local.port = static_cast<uint16_t>(head.first);
  } else if (head.kind == frame_kind::pair) {
    partner_ = static_cast<uint32_t>(head.first);
  } else if (head.kind == frame_kind::data) {
    input_.erase(0, std::exchange(input_read_, 0)).append(bytes);
  } else if (head.kind == frame_kind::consumed) {
    unconsumed_bytes_ -= head.first;
  } else {
    has_input_ended_ = true;
    is_peer_gone_ = head.kind == frame_kind::close;
    if (stage_ == stage::connecting)
      stage_ = stage::refused;
  }
  changed();
}

uint32_t stream::readiness() {
  if (stage_ == stage::refused)
    return POLLIN | POLLOUT | POLLERR | POLLHUP;
  uint32_t out = 0;
  if (input_read_ < input_.size() || !backlog.empty())
    out |= POLLIN | POLLRDNORM;
  if (has_input_ended_)
    out |= POLLIN | POLLRDNORM | POLLRDHUP | (has_output_ended_ ? POLLHUP : 0);
  if (stage_ == stage::connected && (unconsumed_bytes_ < socket_window_bytes || is_peer_gone_))
    out |= POLLOUT | POLLWRNORM;
  return out;
}

ssize_t stream::peek(std::span<char> into) const {
  if (stage_ != stage::connected && stage_ != stage::connecting)
    return fail(stage_ == stage::refused ? ECONNREFUSED : ENOTCONN);
  if (input_read_ == input_.size() && !has_input_ended_ && !into.empty())
    return fail(EAGAIN);
  return static_cast<ssize_t>(input_.copy(into.data(), into.size(), input_read_));
}

ssize_t stream::read(std::span<char> into) {
  const auto count = peek(into);
  if (count <= 0)
    return count;
  input_read_ += static_cast<size_t>(count);
  unreported_bytes_ += count;
  if (unreported_bytes_ >= simulated::consumed_report_bytes)
    send({frame_kind::consumed, 0, std::exchange(unreported_bytes_, 0)});
  return count;
}

ssize_t stream::write(std::span<const char> bytes) {
  if (stage_ != stage::connected)
    return fail(stage_ == stage::connecting ? EAGAIN : EPIPE);
  if (has_output_ended_ || is_peer_gone_)
    return fail(EPIPE);
  const auto count = std::min(std::ssize(bytes), socket_window_bytes - unconsumed_bytes_);
  if (count == 0)
    return bytes.empty() ? 0 : fail(EAGAIN);
  unconsumed_bytes_ += count;
  send({frame_kind::data}, {bytes.data(), static_cast<size_t>(count)});
  return count;
}

bool stream::listen() {
  if (stage_ == stage::listening)
    return true;
  send({frame_kind::bind, 0, local.port, local.address});
  local.port = static_cast<uint16_t>(receive().head.first);
  if (local.port != 0)
    stage_ = stage::listening;
  return local.port != 0;
}

void stream::connect(std::string_view host) {
  stage_ = stage::connecting;
  send({frame_kind::connect, 0, remote.port}, host);
}

void stream::shut_down() {
  if (stage_ == stage::connected && !std::exchange(has_output_ended_, true))
    send({frame_kind::shutdown});
  changed();
}

void stream::end_input() {
  has_input_ended_ = true;
  changed();
}

} // namespace touchline::guest
