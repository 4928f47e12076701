// The threads of an HTTP server. Each has its own event loop, and a connection stays on one.
#pragma once

#include "nodes/front/http/server_thread.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <cstddef>
#include <thread>
#include <vector>

namespace touchline::front {

/// Once started, it must be stopped and joined before it is destroyed.
class io_threads {
public:
  explicit io_threads(size_t count) : loops_(std::max<size_t>(count, 1)) {}

  /// The loop that also accepts connections.
  boost::asio::io_context& first() { return loops_.front().io; }

  /// The loop for a new connection. Only for the first loop's thread.
  boost::asio::io_context& next() { return loops_[turn_++ % loops_.size()].io; }

  void start() {
    for (auto& x : loops_)
      x.thread = std::thread{[&x] {
        current_server_thread() = &x.post;
        x.io.run();
      }};
  }

  bool is_running() const { return loops_.front().thread.joinable(); }

  /// Each loop stops after what has been posted to it so far. Thread safe.
  void request_stop() {
    for (auto& x : loops_)
      boost::asio::post(x.io, [&x] { x.io.stop(); });
  }

  void join() {
    for (auto& x : loops_)
      x.thread.join();
  }

private:
  struct loop {
    boost::asio::io_context io{1};
    /// A request that is being answered needs the thread, although nothing waits for a socket.
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work{
      io.get_executor()};
    server_thread post
      = [this](std::function<void()> step) { boost::asio::post(io, std::move(step)); };
    std::thread thread;
  };

  std::vector<loop> loops_;
  size_t turn_ = 0;
};

} // namespace touchline::front
