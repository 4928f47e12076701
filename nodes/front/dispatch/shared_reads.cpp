#include "nodes/front/dispatch/shared_reads.hpp"

#include "nodes/front/http/server_thread.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace touchline::front {

namespace {

/// Headers that differ between visitors, and that no shared route reads.
bool is_ignored_header(std::string_view name) {
  static constexpr auto names = std::to_array<std::string_view>(
    {"connection", "cookie", "forwarded", "priority", "referer", "user-agent", "x-forwarded-for",
     "x-real-ip", "x-request-id"});
  return name.starts_with("sec-") || std::ranges::find(names, name) != names.end();
}

/// Equal for requests that may share a response; empty for one that may not.
std::string sharing_key(const http_request& request) {
  if (request.method != "GET" || !request.body.empty())
    return {};
  constexpr size_t usual_bytes = 256;
  std::string key;
  key.reserve(usual_bytes);
  key.append(request.path).append("?").append(request.query);
  for (const auto& [name, value] : request.headers) {
    if (name == "authorization" || name == "traceparent")
      return {};
    if (!is_ignored_header(name))
      key.append("\n").append(name).append(":").append(value);
  }
  return key;
}

} // namespace

/// The requests that wait for an equal one. It lasts until none does.
struct shared_reads::queue {
  std::string key;
  /// Passes each of its handled requests to the route.
  const server_thread* thread;
  /// When it last did. The mutex guards both members.
  std::chrono::steady_clock::time_point began;
  exchanges waiting = {};
};

shared_reads::shared_reads(gateway& services, route_function route)
  : services_{services},
    route_{std::move(route)} {}

void shared_reads::handle(const shared_exchange& x) {
  const auto* thread = current_server_thread();
  // Any request may be sampled, and then needs spans of its own.
  const auto is_traced = services_.around.traces.spans && services_.around.traces.ratio > 0;
  auto key = is_traced || !thread ? std::string{} : sharing_key(x->request);
  if (key.empty()) {
    route_(x);
    return;
  }
  if (join(key, x))
    return;
  const auto equal = std::make_shared<queue>(queue{key, thread, x->began});
  if (!start(equal, x, {}))
    return;
  // Even if the response has been sent, `start_next` comes later, because it needs this thread.
  const std::lock_guard guard{mutex_};
  queues_.emplace(std::move(key), equal);
}

void shared_reads::close() {
  const std::lock_guard guard{mutex_};
  queues_.clear();
}

/// A request beyond the rate limit goes to its route, which refuses it.
bool shared_reads::join(const std::string& key, const shared_exchange& x) {
  const std::lock_guard guard{mutex_};
  const auto [first, end] = queues_.equal_range(key);
  const auto found = std::find_if(first, end, [&x](const auto& entry) {
    return x->began - entry.second->began <= max_shared_read_age;
  });
  if (found == end || services_.count_request(*x, std::nullopt) != 0)
    return false;
  x->is_counted = true;
  found->second->waiting.push_back(x);
  return true;
}

/// Handles `x` for itself and for `sharing`. Returns what the route does.
bool shared_reads::start(const std::shared_ptr<queue>& equal, const shared_exchange& x,
                         exchanges sharing) {
  x->reply = [this, equal, reply = std::move(x->reply), sharing = std::move(sharing),
              &operation = x->operation](http_response out) mutable {
    constexpr unsigned first_server_error = 500;
    // Those that wait would otherwise sit through a second timeout.
    if (out.status >= first_server_error) {
      const std::lock_guard guard{mutex_};
      std::ranges::move(std::exchange(equal->waiting, {}), std::back_inserter(sharing));
    }
    if (!sharing.empty()) {
      out = share_response(std::move(out));
      send_to_all(std::exchange(sharing, {}), operation, out);
    }
    reply(std::move(out));
    (*equal->thread)([this, weak = std::weak_ptr{equal}] {
      if (const auto alive = weak.lock())
        start_next(alive);
    });
  };
  return route_(x);
}

void shared_reads::start_next(const std::shared_ptr<queue>& equal) {
  std::unique_lock guard{mutex_};
  if (equal->waiting.empty()) {
    const auto [first, end] = queues_.equal_range(equal->key);
    const auto own = std::find_if(first, end, [&](const auto& x) { return x.second == equal; });
    if (own != end)
      queues_.erase(own);
    return;
  }
  auto sharing = std::exchange(equal->waiting, {});
  equal->began = std::chrono::steady_clock::now();
  guard.unlock();
  const auto handled = std::move(sharing.back());
  sharing.pop_back();
  start(equal, handled, std::move(sharing));
}

void shared_reads::send_to_all(const exchanges& all, const std::string& operation,
                               const http_response& out) {
  services_.metrics.count_shared(all.size());
  for (const auto& x : all) {
    x->operation = operation;
    x->send(out);
  }
}

} // namespace touchline::front
