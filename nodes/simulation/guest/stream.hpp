// One end of a TCP connection, a socket pair or a pipe, or a socket that listens.
#pragma once

#include "nodes/simulation/guest/channel.hpp"
#include "nodes/simulation/guest/descriptor.hpp"

#include <deque>
#include <string>
#include <utility>

namespace touchline::guest {

/// An IPv4 address and a port, in the machine's byte order.
struct endpoint {
  uint32_t address = 0;
  uint16_t port = 0;
};

class stream final : public descriptor {
public:
  enum class stage : uint8_t { fresh, listening, connecting, connected, refused };

  /// `id` is 0 for a socket that this process creates.
  explicit stream(uint32_t id = 0);
  ~stream() override;

  /// Two ends that are connected within the process.
  static std::pair<std::shared_ptr<stream>, std::shared_ptr<stream>> make_pair();

  /// Passes a frame from the simulator to its socket.
  static void dispatch(const frame& head, std::string_view bytes);

  /// When the next packet arrives that the process has sent to itself, or `never`.
  static int64_t next_own_packet_ns();

  /// Passes each such packet that has arrived to its socket. False if there are none.
  static bool dispatch_own_packets();

  uint32_t readiness() override;
  ssize_t read(std::span<char> into) override;
  ssize_t write(std::span<const char> bytes) override;

  /// Like `read`, but leaves the bytes.
  ssize_t peek(std::span<char> into) const;

  /// Reserves `local`, and fills in its port if that is 0. False if the port is in use.
  bool listen();
  void connect(std::string_view host);
  void shut_down();
  void end_input();

  stage current_stage() const { return stage_; }

  endpoint local;
  endpoint remote;
  /// Of a socket that listens: the connections that have not been accepted yet.
  std::deque<std::shared_ptr<stream>> backlog;

private:
  void send(frame head, std::string_view bytes = {});
  void take(const frame& head, std::string_view bytes);

  uint32_t id_;
  stage stage_ = stage::fresh;
  /// The id of the other end, if it is in this process.
  uint32_t partner_ = 0;
  /// Unlike a TCP connection, a pipe or a socket pair has no latency.
  bool is_immediate_ = false;
  std::string input_;
  size_t input_read_ = 0;
  int64_t unreported_bytes_ = 0;
  int64_t unconsumed_bytes_ = 0;
  bool has_input_ended_ = false;
  bool has_output_ended_ = false;
  bool is_peer_gone_ = false;
};

} // namespace touchline::guest
