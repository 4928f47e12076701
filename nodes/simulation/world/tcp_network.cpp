#include "nodes/simulation/world/tcp_network.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <utility>

namespace touchline::simulated {

namespace {

constexpr int64_t max_latency_us = 300;

/// A slow link delivers a large write in parts of this size.
constexpr size_t segment_bytes = size_t{16} * 1'024;

/// Empty for the outside. Loopback means `own`, and the driver's is host 1.
std::optional<uint32_t> host_named(const std::string& target, uint32_t own) {
  in_addr raw{};
  if (::inet_pton(AF_INET, target.c_str(), &raw) != 1)
    return std::nullopt;
  const auto address = ntohl(raw.s_addr);
  if (address > first_host_address && address <= first_host_address + max_host)
    return address - first_host_address;
  if (address == loopback_address || address == 0)
    return std::max(own, 1U);
  return std::nullopt;
}

} // namespace

std::string host_address(uint32_t host) {
  return "127.0.1." + std::to_string(host);
}

tcp_network::tcp_network(timeline& time, dice& chance, delivery deliver, refusal refused)
  : time_{time},
    chance_{chance},
    deliver_{std::move(deliver)},
    refused_{std::move(refused)} {}

void tcp_network::add_process(uint32_t process, uint32_t host) {
  hosts_[process] = host;
}

void tcp_network::remove_process(uint32_t process, int64_t at_us) {
  for (auto at = sockets_.lower_bound({process, 0});
       at != sockets_.end() && at->first.first == process;)
    send(process, {frame_kind::close, (at++)->first.second}, {}, at_us);
  std::erase_if(listeners_, [process](const auto& x) { return x.second.socket.first == process; });
  hosts_.erase(process);
}

uint16_t tcp_network::free_port(uint32_t host) {
  constexpr uint32_t first_port = 32'768;
  constexpr uint32_t ports = 28'000;
  for (;;)
    if (const auto port = static_cast<uint16_t>(first_port + (ports_given_++ % ports));
        !listeners_.contains({host, port}))
      return port;
}

uint16_t tcp_network::bind(uint32_t process, const frame& head) {
  const auto host = hosts_.at(process);
  const auto port = head.first != 0 ? static_cast<uint16_t>(head.first) : free_port(host);
  const listener added{{process, head.socket}, head.second == loopback_address};
  return listeners_.emplace(std::pair{host, port}, added).second ? port : uint16_t{0};
}

void tcp_network::serve(const std::string& host, uint16_t port) {
  served_.emplace(host, port);
}

void tcp_network::send(uint32_t process, const frame& head, std::string_view bytes, int64_t at_us) {
  const socket_key key{process, head.socket};
  if (head.kind == frame_kind::connect)
    return open(key, head, bytes, at_us);
  const auto at = sockets_.find(key);
  if (at == sockets_.end()) {
    std::erase_if(listeners_, [&key](const auto& x) { return x.second.socket == key; });
    return;
  }
  const auto [over, side] = at->second;
  if (head.kind == frame_kind::close) {
    over->is_open[side] = false;
    sockets_.erase(at);
  }
  const auto is_slow = links_[{over->hosts[side], over->hosts[1 - side]}].state.bits_per_second > 0;
  do {
    const auto part = is_slow ? bytes.substr(0, segment_bytes) : bytes;
    transmit({over, side, head, std::string{part}}, at_us);
    bytes.remove_prefix(part.size());
  } while (!bytes.empty());
}

void tcp_network::open(socket_key from, const frame& head, std::string_view target, int64_t at_us) {
  auto opened = std::make_shared<connection>();
  opened->target = target;
  opened->ends[0] = from;
  const auto own = hosts_.at(from.first);
  const auto is_served
    = from.first != driver && served_.contains({opened->target, static_cast<uint16_t>(head.first)});
  opened->hosts = {own, is_served ? driver : host_named(opened->target, own).value_or(driver)};
  sockets_[from] = {opened, 0};
  transmit({opened, 0, head}, at_us);
}

void tcp_network::transmit(packet x, int64_t at_us) {
  constexpr int64_t bit_microseconds_per_byte = 8'000'000;
  const auto from = x.over->hosts[x.sender];
  const auto to = x.over->hosts[1 - x.sender];
  auto& way = links_[{from, to}];
  if (way.state.is_broken) {
    way.held.push_back(std::move(x));
    return;
  }
  if (const auto speed = way.state.bits_per_second; speed > 0)
    at_us = way.busy_until_us = std::max(at_us, way.busy_until_us)
                                + (std::ssize(x.bytes) * bit_microseconds_per_byte / speed);
  // What the driver sends together arrives together, which saves turns.
  const auto is_fixed = from == driver || to == driver;
  at_us += way.state.delay_us
           + (is_fixed ? min_latency_us : chance_.between(min_latency_us, max_latency_us));
  if (!is_fixed)
    at_us = next_interrupt_us(at_us);
  auto& arrival_us = x.over->last_arrival_us[x.sender];
  arrival_us = std::max(arrival_us, at_us);
  time_.after(arrival_us - time_.now_us(), [this, sent = std::move(x)] { arrive(sent); });
}

void tcp_network::arrive(const packet& x) {
  if (x.head.kind == frame_kind::connect && x.sender == 0)
    return answer_connect(x);
  const auto receiver = 1 - x.sender;
  if (!x.over->is_open[receiver])
    return;
  auto head = x.head;
  head.socket = x.over->ends[receiver].second;
  deliver_(x.over->ends[receiver].first, head, x.bytes);
  if (x.over->ends[receiver].first != driver)
    return;
  // The driver reads everything at once.
  auto& count = x.over->unreported_bytes;
  count += std::ssize(x.bytes);
  if (count >= consumed_report_bytes)
    transmit({x.over, receiver, {frame_kind::consumed, 0, std::exchange(count, 0)}},
             time_.now_us());
}

std::optional<tcp_network::socket_key> tcp_network::find_listener(const connection& x,
                                                                  uint16_t port) const {
  const auto [from, to] = x.hosts;
  if (to == driver)
    return from != driver && served_.contains({x.target, port}) ? std::optional{socket_key{}}
                                                                : std::nullopt;
  const auto at = listeners_.find({to, port});
  if (at == listeners_.end() || (at->second.is_local_only && from != to && from != driver))
    return std::nullopt;
  return at->second.socket;
}

void tcp_network::answer_connect(const packet& x) {
  auto& opened = *x.over;
  const auto port = static_cast<uint16_t>(x.head.first);
  const auto [from, to] = opened.hosts;
  const auto found = find_listener(opened, port);
  if (!found) {
    if (to == driver)
      refused_(opened.ends[0].first, opened.target, port);
    return transmit({x.over, 1, {frame_kind::close}}, time_.now_us());
  }
  opened.ends[1] = {found->first, last_accepted_ += 2};
  opened.is_open[1] = true;
  sockets_[opened.ends[1]] = {x.over, 1};
  const auto source_port = free_port(from);
  const auto source = from == driver || from == to ? loopback_address : first_host_address + from;
  deliver_(found->first, {frame_kind::accept, last_accepted_, found->second, source, source_port},
           to == driver ? opened.target + ':' + std::to_string(port) : "");
  const auto [process, socket] = opened.ends[0];
  if (process != found->first || !opened.is_open[0])
    return transmit({x.over, 1, {frame_kind::connect, 0, source_port}}, time_.now_us());
  // A node's gateway connects to its own node. Each of their packets would cost a turn.
  deliver_(process, {frame_kind::connect, socket, source_port}, "");
  deliver_(process, {frame_kind::pair, socket, last_accepted_}, "");
  deliver_(process, {frame_kind::pair, last_accepted_, socket}, "");
  for (const auto& end : opened.ends)
    sockets_.erase(end);
}

void tcp_network::set_link(uint32_t from, uint32_t to, const link_state& state) {
  auto& way = links_[{from, to}];
  way.state = state;
  for (auto& x : std::exchange(way.held, {}))
    transmit(std::move(x), time_.now_us());
}

} // namespace touchline::simulated
