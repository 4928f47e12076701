#include "nodes/cluster/peers/socket_loop.hpp"

#include <caf/io/network/event_handler.hpp>

#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

namespace touchline::cluster {

namespace {

using caf::io::network::operation;
using loop_time = actors::timer_queue::time_point;

} // namespace

/// An eventfd or a timerfd. Its only effect is to end the wait for the sockets.
class socket_loop::wake_up final : public caf::io::network::event_handler {
public:
  wake_up(default_multiplexer& owner, int descriptor)
    : event_handler{owner, caf::io::network::invalid_native_socket} {
    if (descriptor < 0)
      throw std::system_error{errno, std::generic_category(), "cannot create the event loop"};
    fd_ = descriptor;
    activate();
  }

  void handle_event(operation /*what*/) override {
    eventfd_t count = 0;
    ::eventfd_read(fd_, &count);
    has_fired = true;
  }
  void removed_from_loop(operation /*what*/) override {}
  void graceful_shutdown() override {}

  bool has_fired = true;
};

/// The middleman destroys this when it stops.
class socket_loop::stopper final : public supervisor {
public:
  explicit stopper(socket_loop& owner) : owner_{owner} {}
  stopper(const stopper&) = delete;
  stopper& operator=(const stopper&) = delete;
  ~stopper() override {
    const std::lock_guard lock{owner_.mutex_};
    owner_.is_stopping_ = true;
    owner_.stop_requested_.notify_all();
  }

private:
  socket_loop& owner_;
};

socket_loop::socket_loop(caf::actor_system* system)
  : default_multiplexer{system},
    interrupts_{std::make_unique<wake_up>(*this, ::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC))},
    alarm_{std::make_unique<wake_up>(
      *this, ::timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC))} {
  handle_internal_events();
}

socket_loop::~socket_loop() = default;

actors::event_loop& socket_loop::loop() const {
  return static_cast<actors::event_loop&>(system().scheduler());
}

caf::io::scribe_ptr socket_loop::new_scribe(caf::io::network::native_socket socket) {
  caf::io::network::keepalive(socket, true);
  return caf::make_counted<buffered_socket>(*this, socket, unsent_);
}

void socket_loop::exec_later(caf::resumable* job) {
  const auto kind = job->subtype();
  std::unique_lock lock{mutex_};
  if (has_left_loop_
      || (kind != caf::resumable::io_actor && kind != caf::resumable::function_object)) {
    lock.unlock();
    default_multiplexer::exec_later(job);
    return;
  }
  posted_.emplace_back(job, false);
  lock.unlock();
  loop().request_send();
}

socket_loop::supervisor_ptr socket_loop::make_supervisor() {
  return std::make_unique<stopper>(*this);
}

void socket_loop::run() {
  loop().set_io(this);
  loop().request_send();
  std::unique_lock lock{mutex_};
  stop_requested_.wait(lock, [this] { return is_stopping_; });
  lock.unlock();
  loop().set_io(nullptr);
  lock.lock();
  has_left_loop_ = true;
  lock.unlock();
  send();
  interrupts_->passivate();
  alarm_->passivate();
  // Destroying CAF's own supervisor removes its pipe, so only the sockets are left.
  default_multiplexer::make_supervisor().reset();
  for (write_sockets(); num_socket_handlers() > 0; write_sockets())
    poll_once(true);
}

void socket_loop::send() {
  std::unique_lock lock{mutex_};
  auto jobs = std::exchange(posted_, {});
  lock.unlock();
  for (auto& job : jobs)
    resume(std::move(job));
  write_sockets();
}

void socket_loop::write_sockets() {
  for (const auto& socket : unsent_)
    socket->send_now();
  handle_internal_events();
  unsent_.clear();
}

void socket_loop::wait(loop_time until) {
  const auto blocks = until != loop_time::min();
  // An alarm that is too early only costs a wake-up, and setting it costs a system call.
  if (blocks && until != loop_time::max() && (alarm_->has_fired || until < alarm_at_)) {
    using namespace std::chrono;
    const auto since_boot = std::max(until.time_since_epoch(), steady_clock::duration{1});
    const auto whole = duration_cast<seconds>(since_boot);
    const itimerspec setting{{}, {whole.count(), nanoseconds{since_boot - whole}.count()}};
    ::timerfd_settime(alarm_->fd(), TFD_TIMER_ABSTIME, &setting, nullptr);
    alarm_->has_fired = false;
    alarm_at_ = until;
  }
  poll_once(blocks);
  write_sockets();
}

void socket_loop::interrupt() {
  ::eventfd_write(interrupts_->fd(), 1);
}

} // namespace touchline::cluster
