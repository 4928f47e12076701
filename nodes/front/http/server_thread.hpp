// Lets a request handler continue later on the server's thread that has called it.
#pragma once

#include <functional>

namespace touchline::front {

/// Runs a step on one thread, after the work that is ready there. Thread safe, and valid as long as
/// the server exists. A stopped server drops the step, which therefore must not own a request.
using server_thread = std::function<void(std::function<void()>)>;

/// Null unless the caller is a thread of an HTTP server.
inline const server_thread*& current_server_thread() {
  thread_local const server_thread* own = nullptr;
  return own;
}

} // namespace touchline::front
