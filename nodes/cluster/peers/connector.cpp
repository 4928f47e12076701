#include "nodes/cluster/peers/connector.hpp"

#include "nodes/cluster/peers/tls_sessions.hpp"
#include "nodes/configuration/host_port.hpp"
#include "touchline/retry_policy.hpp"

#include <caf/io/middleman.hpp>
#include <caf/openssl/manager.hpp>
#include <caf/openssl/middleman_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

namespace touchline::cluster {

namespace {

/// A connection that lived so long was one.
constexpr int64_t lived_ms = 5'000;

/// Waits until a connection that was begun is there; the reason when it is not.
std::string finish_connecting(int descriptor, int timeout_ms) {
  pollfd entry{descriptor, POLLOUT, 0};
  if (::poll(&entry, 1, timeout_ms) <= 0)
    return "no response within " + std::to_string(timeout_ms) + " ms";
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &error, &size);
  return error == 0 ? std::string{} : std::strerror(error);
}

/// The IP address at which the host listens, or why there is none. Never waits longer than
/// `timeout_ms` for one address, whatever the network swallows.
tl::expected<std::string, std::string> probe(const node_address& where, int timeout_ms) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  auto port = std::to_string(where.port);
  if (auto failed = ::getaddrinfo(where.host.c_str(), port.c_str(), &hints, &found); failed != 0)
    return tl::unexpected<std::string>{::gai_strerror(failed)};
  std::array<char, NI_MAXHOST> address{};
  std::string why = "the host has no address";
  for (auto* x = found; x && !why.empty(); x = x->ai_next) {
    auto descriptor = ::socket(x->ai_family, x->ai_socktype | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (descriptor < 0)
      continue;
    why.clear();
    if (::connect(descriptor, x->ai_addr, x->ai_addrlen) != 0)
      why = errno == EINPROGRESS ? finish_connecting(descriptor, timeout_ms) : std::strerror(errno);
    ::close(descriptor);
    ::getnameinfo(x->ai_addr, x->ai_addrlen, address.data(), address.size(), nullptr, 0,
                  NI_NUMERICHOST);
  }
  ::freeaddrinfo(found);
  if (!why.empty())
    return tl::unexpected{why};
  return std::string{address.data()};
}

} // namespace

tl::expected<caf::actor, std::string> reach(caf::actor_system& system, const node_address& where,
                                            const connector_options& options,
                                            caf::io::middleman_actor caller,
                                            const std::function<bool()>& gives_up) {
  // CAF gets the IP address, because it would remember a name for as long as the connection lasts.
  const auto address = probe(where, static_cast<int>(options.connect_ms));
  if (!address)
    return tl::unexpected{address.error()};
  if (!caller)
    caller
      = options.tls ? system.openssl_manager().actor_handle() : system.middleman().actor_handle();
  static_cast<void>(take_tls_failure());
  caf::scoped_actor self{system};
  self->send(caller, caf::connect_atom_v, *address, where.port);
  std::optional<tl::expected<caf::actor, std::string>> result;
  const auto fail = [&](const caf::error& why) {
    auto reason = take_tls_failure();
    result = tl::unexpected{
      !reason.empty()
        ? "the TLS connection failed because a certificate was not accepted: " + reason
      : options.tls
        ? "the TLS connection failed, perhaps because a certificate was not accepted ("
            + to_string(why) + ")"
        : "it did not respond like a Touchline node; it may require TLS (" + to_string(why) + ")"};
  };
  constexpr std::chrono::milliseconds step{20};
  const auto deadline
    = std::chrono::steady_clock::now() + std::chrono::milliseconds{options.handshake_ms};
  while (!result)
    self->receive(
      [&](const caf::node_id&, const caf::strong_actor_ptr& there, const std::set<std::string>&) {
        if (there)
          result = caf::actor_cast<caf::actor>(there);
        else
          result = tl::unexpected{std::string{"it is not a Touchline node"}};
      },
      [&](const caf::error& why) { fail(why); },
      caf::after(step) >>
        [&] {
          if (std::chrono::steady_clock::now() > deadline || (gives_up && gives_up()))
            fail(caf::sec::request_timeout);
        });
  return std::move(*result);
}

connector::connector(caf::actor_system& system, std::shared_ptr<const peer_environment> environment,
                     std::shared_ptr<const peer_table> peers, wire_hello hello,
                     const connector_options& options)
  : system_{system},
    environment_{std::move(environment)},
    peers_{std::move(peers)},
    hello_{std::move(hello)},
    options_{options},
    watch_{system, options.watch, environment_->ends} {}

connector::~connector() {
  std::vector<std::unique_ptr<target>> targets;
  {
    std::lock_guard guard{mutex_};
    stopping_ = true;
    targets = std::move(targets_);
    for (const auto& x : targets)
      end_if_unwanted(*x);
  }
  changed_.notify_all();
  for (auto& x : targets)
    x->thread.join();
}

void connector::connect_to(const std::vector<node_address>& addresses) {
  {
    std::lock_guard guard{mutex_};
    for (auto& x : targets_) {
      x->wanted = std::ranges::find(addresses, x->where) != addresses.end();
      end_if_unwanted(*x);
    }
  }
  for (auto& address : addresses)
    add(address);
  changed_.notify_all();
}

void connector::add(const node_address& address) {
  std::lock_guard guard{mutex_};
  if (stopping_)
    return;
  for (auto& x : targets_)
    if (x->where == address) {
      x->wanted = true;
      return;
    }
  auto& x = *targets_.emplace_back(std::make_unique<target>());
  x.where = address;
  x.thread = std::thread{[this, &x] { hold(x); }};
}

bool connector::has_failed(const node_address& address) const {
  const std::scoped_lock guard{mutex_};
  return std::ranges::any_of(targets_, [&](auto& x) { return x->where == address && x->failed; });
}

/// True when it is time to go on, false when the target is not wanted any more.
bool connector::pause(const target& x, int64_t ms) {
  std::unique_lock guard{mutex_};
  changed_.wait_for(guard, std::chrono::milliseconds{ms}, [&] { return stopping_ || !x.wanted; });
  return !stopping_ && x.wanted;
}

void connector::note(const node_address& where, const std::string& error) {
  std::lock_guard guard{mutex_};
  auto text = nodes::to_string(nodes::host_port{where.host, where.port}) + ": " + error;
  if (std::exchange(last_error_, text) != text)
    spdlog::debug("cannot connect to {}", text);
}

/// CAF's caller waits while it connects, and others with it. A program goes on with the connection
/// that it has made to look who is there, which only the system's caller knows.
caf::io::middleman_actor connector::own_caller() const {
  if (hello_.node == 0)
    return {};
  auto connections = system_.middleman().get_named_broker("BASP");
  return options_.tls ? caf::openssl::make_middleman_actor(system_, connections)
                      : caf::io::make_middleman_actor(system_, connections);
}

void connector::hold(target& x) {
  constexpr int64_t idle_ms = 100;
  auto caller = own_caller();
  const retry_policy reconnects{options_.backoff_min_ms, options_.backoff_max_ms};
  constexpr retry_policy unstable_link{lived_ms, unstable_link_ms};
  uint64_t failures = 0;
  uint64_t unstable_connections = 0;
  int64_t held_until_ms = 0;
  for (;;) {
    {
      // One that is not wanted sleeps: it may be wanted again.
      std::unique_lock guard{mutex_};
      changed_.wait(guard, [&] { return stopping_ || x.wanted; });
      if (stopping_)
        break;
    }
    auto began = environment_->time->steady_ms();
    const auto is_relayed = peers_->is_relayed(x.where.node);
    if (x.where.node != 0 && peers_->at(x.where.node) && (!is_relayed || began < held_until_ms)) {
      pause(x, idle_ms);
      continue;
    }
    auto connected = try_once(x, caller);
    {
      const std::scoped_lock guard{mutex_};
      x.failed = !connected;
    }
    const auto ended = environment_->time->steady_ms();
    if (connected && ended - began > lived_ms)
      failures = 0;
    if (connected) {
      const auto is_unstable = is_relayed && ended - began < unstable_link_ms;
      unstable_connections = is_unstable ? unstable_connections + 1 : 0;
      held_until_ms = ended + (is_unstable ? unstable_link.delay_ms(unstable_connections) : 0);
    }
    pause(x, reconnects.delay_ms(++failures));
  }
  // It heeds no other reason.
  if (caller)
    caf::anon_send_exit(caller, caf::exit_reason::kill);
}

/// Connects and stays until the connection has ended; false when there was none.
bool connector::try_once(target& x, const caf::io::middleman_actor& caller) {
  // A process that hangs takes connections and says nothing: nobody's end waits for that.
  auto gateway = reach(system_, x.where, options_, caller, [this] {
    const std::scoped_lock guard{mutex_};
    return stopping_;
  });
  if (!gateway) {
    note(x.where, gateway.error());
    return false;
  }
  caf::scoped_actor self{system_};
  auto peer = self->spawn<peer_actor, caf::monitored>(environment_, hello_, std::move(*gateway),
                                                      x.where.host, x.where.node);
  const auto set_peer = [&](caf::actor value) {
    const std::scoped_lock guard{mutex_};
    x.peer = std::move(value);
    end_if_unwanted(x);
  };
  set_peer(peer);
  self->receive([&](const caf::down_msg& down) { note(x.where, to_string(down.reason)); });
  set_peer(nullptr);
  return true;
}

/// The caller holds the mutex.
void connector::end_if_unwanted(const target& x) const {
  if (x.peer && (stopping_ || !x.wanted))
    caf::anon_send_exit(x.peer, caf::exit_reason::user_shutdown);
}

} // namespace touchline::cluster
