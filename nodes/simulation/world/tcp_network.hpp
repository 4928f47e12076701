// The TCP connections between simulated processes, over links that can be slow or broken.
#pragma once

#include "nodes/simulation/dice.hpp"
#include "nodes/simulation/guest/protocol.hpp"
#include "nodes/simulation/timeline.hpp"

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace touchline::simulated {

/// Processes are numbered from 1. This stands for the program that runs the simulation, as a
/// process and as a host.
inline constexpr uint32_t driver = 0;

inline constexpr uint32_t max_host = 254;

/// "127.0.1.2" for host 2.
std::string host_address(uint32_t host);

/// One direction between two hosts.
struct link_state {
  /// Nothing arrives until it is repaired, and nobody is told. TCP then sends it all again.
  bool is_broken = false;
  /// In addition to a fraction of a millisecond.
  int64_t delay_us = 0;
  /// 0 for no limit.
  int64_t bits_per_second = 0;
};

class tcp_network {
public:
  using delivery = std::function<void(uint32_t process, const frame&, std::string_view bytes)>;
  /// Is told of a connection to the outside that nobody serves.
  using refusal = std::function<void(uint32_t process, const std::string& host, uint16_t port)>;

  tcp_network(timeline& time, dice& chance, delivery deliver, refusal refused);

  void add_process(uint32_t process, uint32_t host);

  /// Closes its sockets, as the kernel would.
  void remove_process(uint32_t process, int64_t at_us);

  /// Takes a `bind` frame. Returns the port, or 0 if it is in use.
  uint16_t bind(uint32_t process, const frame& head);

  /// The driver accepts the connections to a name or address. Its `accept` frames have
  /// "host:port" as their bytes.
  void serve(const std::string& host, uint16_t port);

  /// Takes any other frame of a socket, which the process has sent at `at_us`.
  void send(uint32_t process, const frame& head, std::string_view bytes, int64_t at_us);

  void set_link(uint32_t from, uint32_t to, const link_state& state);

private:
  /// A process and its number for the socket.
  using socket_key = std::pair<uint32_t, uint32_t>;

  /// The end that has connected comes first.
  struct connection {
    std::array<socket_key, 2> ends;
    std::array<uint32_t, 2> hosts{};
    std::array<bool, 2> is_open{true, false};
    std::array<int64_t, 2> last_arrival_us{};
    /// As the first end has named it.
    std::string target;
    /// What the driver has read since it last said so.
    int64_t unreported_bytes = 0;
  };

  struct packet {
    std::shared_ptr<connection> over;
    size_t sender = 0;
    frame head;
    std::string bytes = {};
  };

  struct link {
    link_state state;
    int64_t busy_until_us = 0;
    /// The sockets' windows limit their size.
    std::vector<packet> held;
  };

  struct listener {
    socket_key socket;
    bool is_local_only = false;
  };

  void open(socket_key from, const frame& head, std::string_view target, int64_t at_us);
  void transmit(packet x, int64_t at_us);
  void arrive(const packet& x);
  void answer_connect(const packet& x);
  std::optional<socket_key> find_listener(const connection& x, uint16_t port) const;
  uint16_t free_port(uint32_t host);

  timeline& time_;
  dice& chance_;
  delivery deliver_;
  refusal refused_;
  std::map<uint32_t, uint32_t> hosts_{{driver, driver}};
  std::map<socket_key, std::pair<std::shared_ptr<connection>, size_t>> sockets_;
  /// By host and port.
  std::map<std::pair<uint32_t, uint16_t>, listener> listeners_;
  std::set<std::pair<std::string, uint16_t>> served_;
  std::map<std::pair<uint32_t, uint32_t>, link> links_;
  uint32_t last_accepted_ = 0;
  uint32_t ports_given_ = 0;
};

} // namespace touchline::simulated
