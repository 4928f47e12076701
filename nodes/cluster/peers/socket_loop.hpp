// CAF's sockets, served by the event loop instead of a thread of their own.
#pragma once

#include "actors/runtime/event_loop.hpp"
#include "nodes/cluster/peers/buffered_socket.hpp"

#include <caf/io/network/default_multiplexer.hpp>

#include <condition_variable>
#include <memory>
#include <mutex>
#include <vector>

namespace touchline::cluster {

/// A backend for `caf::io::middleman`. The actor system's scheduler must be an `event_loop`.
class socket_loop final : public caf::io::network::default_multiplexer, actors::io_source {
public:
  explicit socket_loop(caf::actor_system* system);
  ~socket_loop() override;

  caf::io::scribe_ptr new_scribe(caf::io::network::native_socket socket) override;
  void exec_later(caf::resumable* job) override;
  supervisor_ptr make_supervisor() override;

  /// CAF calls this on a thread of its own. That thread sleeps until the middleman stops, and then
  /// closes the sockets.
  void run() override;

private:
  class wake_up;
  class stopper;

  void send() override;
  void wait(actors::timer_queue::time_point until) override;
  void interrupt() override;

  actors::event_loop& loop() const;
  void write_sockets();

  std::unique_ptr<wake_up> interrupts_;
  std::unique_ptr<wake_up> alarm_;
  actors::timer_queue::time_point alarm_at_;
  /// Sockets with bytes to send, so that each takes one system call in a turn.
  buffered_socket::unsent_list unsent_;

  std::mutex mutex_;
  /// Brokers with messages.
  std::vector<caf::intrusive_ptr<caf::resumable>> posted_;
  bool is_stopping_ = false;
  bool has_left_loop_ = false;
  std::condition_variable stop_requested_;
};

} // namespace touchline::cluster
