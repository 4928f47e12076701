#include "nodes/simulation/world/world.hpp"

#include "nodes/simulation/world/guest_library.hpp"

#include <algorithm>
#include <csignal>
#include <stdexcept>

namespace touchline::simulated {

namespace {

constexpr int64_t us_per_ms = 1'000;

/// Above every id that Linux gives, so that none can be mistaken for a real process.
constexpr int64_t first_process_id = 5'000'000;

constexpr int64_t min_skip_step_us = 3'600'000'000;

/// After a suspension, nodes may have to reconnect and elect leaders before they write again.
constexpr int64_t quiet_after_skip_us = 1'200'000;

std::optional<cpu_set_t> stay_on_this_processor() {
  cpu_set_t earlier;
  const auto current = ::sched_getcpu();
  if (current < 0 || ::sched_getaffinity(0, sizeof earlier, &earlier) != 0)
    return std::nullopt;
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(static_cast<size_t>(current), &one);
  ::sched_setaffinity(0, sizeof one, &one);
  return earlier;
}

} // namespace

world::world(world_options options)
  : options_{std::move(options)},
    chance_{options_.seed},
    network_{
      time_, chance_, std::bind_front(&world::deliver, this),
      [this](uint32_t process, const std::string& host, uint16_t port) {
        events_.push_back({world_event::kind::blocked, process, host + ':' + std::to_string(port)});
      }},
    library_{memory_file(guest_library())},
    earlier_processors_{stay_on_this_processor()} {
  serve_mail(mail_host, mail_port);
}

world::~world() {
  if (earlier_processors_)
    ::sched_setaffinity(0, sizeof *earlier_processors_, &*earlier_processors_);
}

// -- time -----------------------------------------------------------------------------------------

int64_t world::now_ms() const noexcept {
  return options_.start_ms + (now_us() / us_per_ms);
}

void world::after(int64_t delay_us, std::function<void()> what) {
  time_.after(delay_us, std::move(what));
}

bool world::run_until(const std::function<bool()>& is_done, int64_t limit_us) {
  for (const auto until_us = now_us() + limit_us; !is_done();)
    if (!step(until_us))
      return is_done();
  return true;
}

void world::run_for(int64_t us) {
  run_until([] { return false; }, us);
}

/// Does the next thing, unless that comes after `until_us`.
bool world::step(int64_t until_us) {
  uint32_t first = 0;
  auto first_us = time_.next_us().value_or(never);
  auto second_us = never;
  for (const auto& [number, x] : running_) {
    // Packets come first, so that a process gets all of one moment in one turn.
    const auto due_us = std::max(x.due_us(), now_us());
    second_us = std::min(second_us, std::max(first_us, due_us));
    if (due_us < first_us) {
      first = number;
      first_us = due_us;
    }
  }
  time_.advance_to(std::max(now_us(), std::min(first_us, until_us)));
  if (first_us > now_us())
    return false;
  if (first == 0)
    time_.run_due();
  else
    resume(first, std::min(second_us, until_us));
  return true;
}

void world::when_settled(std::function<void(bool)> then, int64_t quiet_us) {
  after(quiet_us, [this, then = std::move(then), quiet_us, limit_us = now_us() + max_settle_us] {
    check_settled(then, quiet_us, limit_us);
  });
}

void world::check_settled(std::function<void(bool)> then, int64_t quiet_us, int64_t limit_us) {
  const auto left_us = last_sync_us_ + quiet_us - now_us();
  if (left_us <= 0 || now_us() >= limit_us)
    then(left_us <= 0);
  else
    after(left_us, [=, this, next = std::move(then)] { check_settled(next, quiet_us, limit_us); });
}

void world::skip(int64_t us, std::function<void()> then, int64_t max_steps) {
  const auto steps = std::clamp<int64_t>(us / min_skip_step_us, 1, max_steps);
  when_settled([this, until_us = now_us() + us, steps, next = std::move(then)](bool) {
    skip_steps(until_us, steps, next);
  });
}

void world::skip_steps(int64_t until_us, int64_t steps, std::function<void()> then) {
  if (steps == 0)
    return then();
  time_.advance_to(now_us() + (std::max<int64_t>(until_us - now_us(), 0) / steps));
  when_settled([=, this, next = std::move(then)](bool) { skip_steps(until_us, steps - 1, next); },
               quiet_after_skip_us);
}

void world::shift_clock(uint32_t host, int64_t ms) {
  clock_errors_ms_[host] = ms;
}

// -- processes ------------------------------------------------------------------------------------

uint32_t world::spawn(const process_options& options) {
  if (options.host == driver || options.host > max_host)
    throw std::invalid_argument{"A host must be a number from 1 to " + std::to_string(max_host)};
  auto guest = std::make_unique<guest_process>(options, options_.folder, library_.get());
  const auto number = ++last_process_;
  const auto start_options = (options_.has_quick_passwords ? quick_passwords_bit : 0)
                             | (options_.holds_real_data ? real_data_bit : 0);
  guest->post({frame_kind::start, 0, first_process_id + number,
               static_cast<int64_t>(chance_.next()), start_options});
  running_[number] = {std::move(guest), options.clock.value_or(options.host), now_us(), now_us()};
  network_.add_process(number, options.host);
  return number;
}

void world::signal(uint32_t process, int number) {
  const auto at = running_.find(process);
  if (at == running_.end())
    return;
  if (number != SIGKILL)
    return at->second.guest->post({frame_kind::signal, 0, number});
  at->second.guest->kill();
  end(process);
}

std::optional<int> world::exit_status(uint32_t process) const {
  const auto at = ended_.find(process);
  return at == ended_.end() ? std::nullopt : std::optional{at->second.status};
}

process_output world::take_output(uint32_t process) {
  const auto at = running_.find(process);
  return at != running_.end() ? at->second.guest->take_output()
                              : std::exchange(ended_.at(process).output, {});
}

void world::resume(uint32_t number, int64_t horizon_us) {
  auto& x = running_.at(number);
  const auto offset_us = (options_.start_ms + clock_errors_ms_[x.clock]) * us_per_ms;
  x.guest->post({frame_kind::resume, 0, now_us(), horizon_us, offset_us});
  x.guest->flush();
  // Its time is known only at the end of the turn.
  std::vector<std::pair<frame, std::string>> sent;
  auto is_idle = false;
  while (const auto next = is_idle ? std::nullopt : x.guest->receive()) {
    const auto& head = next->head;
    if (head.kind == frame_kind::bind) {
      // The process may have closed the port's previous socket.
      for (const auto& [earlier, bytes] : std::exchange(sent, {}))
        network_.send(number, earlier, bytes, std::max(x.own_time_us, now_us()));
      x.guest->post({frame_kind::bind, head.socket, network_.bind(number, head)});
      x.guest->flush();
    } else if (head.kind == frame_kind::idle || head.kind == frame_kind::exit) {
      is_idle = head.kind == frame_kind::idle;
      x.own_time_us = head.first;
      x.wake_us = head.second;
      last_sync_us_ = std::max(last_sync_us_, head.third);
    } else {
      sent.emplace_back(head, next->bytes);
    }
  }
  for (const auto& [head, bytes] : sent)
    network_.send(number, head, bytes, std::max(x.own_time_us, now_us()));
  if (is_idle)
    return;
  time_.advance_to(std::max(now_us(), std::min(x.own_time_us, horizon_us)));
  end(number);
}

void world::end(uint32_t number) {
  const auto x = std::move(running_.extract(number).mapped());
  ended_[number] = {x.guest->reap(), x.guest->take_output()};
  network_.remove_process(number, now_us());
  events_.push_back({world_event::kind::exited, number});
}

// -- sockets --------------------------------------------------------------------------------------

uint32_t world::connect(const std::string& host, uint16_t port) {
  const auto socket = (sockets_opened_++ * 2) + 1;
  network_.send(driver, {frame_kind::connect, socket, port}, host, now_us());
  return socket;
}

void world::send(uint32_t socket, std::string_view bytes) {
  unread_bytes_[socket] += std::ssize(bytes);
  network_.send(driver, {frame_kind::data, socket}, bytes, now_us());
}

void world::close(uint32_t socket) {
  unread_bytes_.erase(socket);
  network_.send(driver, {frame_kind::close, socket}, {}, now_us());
}

int64_t world::unread_bytes(uint32_t socket) const {
  const auto at = unread_bytes_.find(socket);
  return at == unread_bytes_.end() ? 0 : at->second;
}

void world::serve_mail(const std::string& host, uint16_t port, std::vector<mail_refusal> refusals) {
  serve(host, port);
  auto& server = mail_servers_[host + ':' + std::to_string(port)];
  server.port = port;
  server.refusals = std::move(refusals);
}

void world::set_link(uint32_t from, uint32_t to, const link_state& state) {
  network_.set_link(from, to, state);
}

void world::deliver(uint32_t process, const frame& head, std::string_view bytes) {
  seen_.add(static_cast<uint64_t>(now_us()) + head.socket);
  seen_.add(bytes);
  if (process != driver)
    return running_.at(process).guest->post(head, bytes);
  if (deliver_mail(head, bytes))
    return;
  if (head.kind == frame_kind::data)
    events_.push_back({world_event::kind::data, head.socket, std::string{bytes}});
  else if (head.kind == frame_kind::consumed)
    unread_bytes_[head.socket] -= head.first;
  else if (head.kind == frame_kind::accept)
    events_.push_back({world_event::kind::accepted, head.socket, std::string{bytes}});
  else if (head.kind == frame_kind::shutdown || head.kind == frame_kind::close)
    events_.push_back({world_event::kind::ended, head.socket});
}

/// False if the frame is not for the mail server.
bool world::deliver_mail(const frame& head, std::string_view bytes) {
  if (head.kind == frame_kind::accept && mail_servers_.contains(bytes)) {
    mail_sessions_.emplace(head.socket, mail_servers_.find(bytes)->second);
    send(head.socket, mail_session::greeting);
    return true;
  }
  const auto at = mail_sessions_.find(head.socket);
  if (at == mail_sessions_.end())
    return false;
  if (head.kind == frame_kind::data) {
    auto [reply, emails] = at->second.take(bytes);
    send(head.socket, reply);
    for (auto& email : emails)
      events_.push_back({world_event::kind::email, at->second.port(), std::move(email)});
  } else if (head.kind != frame_kind::consumed) {
    close(head.socket);
    mail_sessions_.erase(at);
  }
  return true;
}

} // namespace touchline::simulated
