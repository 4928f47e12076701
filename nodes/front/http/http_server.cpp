#include "nodes/front/http/http_server.hpp"

#include "nodes/front/http/chunked_body.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/connection_shares.hpp"
#include "nodes/front/http/http_reading.hpp"
#include "nodes/front/http/io_threads.hpp"
#include "nodes/security/readable_file.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <boost/beast/ssl.hpp>

#include <spdlog/spdlog.h>

#include <array>
#include <atomic>
#include <cstdio>
#include <ctime>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <thread>
#include <tuple>

namespace touchline::front {

namespace {

namespace beast = boost::beast;
namespace net = boost::asio;
namespace http = beast::http;
using tcp = net::ip::tcp;
// With the executor that there is, not any.
using executor_type = net::io_context::executor_type;
using tcp_socket = net::basic_stream_socket<tcp, executor_type>;
using tcp_stream = beast::basic_stream<tcp, executor_type>;
using tcp_acceptor = net::basic_socket_acceptor<tcp, executor_type>;
using steady_timer = net::steady_timer::rebind_executor<executor_type>::other;
using boost::system::error_code;
using milliseconds = std::chrono::milliseconds;
// Asio is compiled anew for every type of handler and of buffers, so there is one of each.
using io_handler = std::function<void(error_code, size_t)>;
using sent_buffers = std::array<net::const_buffer, 3>;

/// Who turns up when there is no room is told so in one packet, if it can be.
constexpr std::string_view no_room
  = "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 1\r\nContent-Length: 0\r\nConnection: "
    "close\r\n\r\n";

/// How long a connection that is to end waits for the other end to end it, in milliseconds: what it
/// still sends must not make the response be lost.
constexpr int64_t linger_ms = 1'000;

/// Room behind the largest request for what was read of the next one.
constexpr size_t spare_bytes = 16 * 1'024;

/// As Boost.Beast writes versions. Before it there were no chunks.
constexpr unsigned http_1_1 = 11;

/// The time as responses have it (RFC 9110, 5.6.7), made once a second.
const std::string& date_now() {
  constexpr std::array days{"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
  constexpr std::array months{"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                              "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
  thread_local std::time_t known = 0;
  thread_local std::string text;
  if (auto now = std::time(nullptr); now != std::exchange(known, now)) {
    std::tm x{};
    ::gmtime_r(&now, &x);
    constexpr int first_year = 1900;
    std::array<char, 64> written{};
    std::snprintf(written.data(), written.size(), "%s, %02d %s %d %02d:%02d:%02d GMT",
                  days.at(static_cast<size_t>(x.tm_wday)), x.tm_mday,
                  months.at(static_cast<size_t>(x.tm_mon)), first_year + x.tm_year, x.tm_hour,
                  x.tm_min, x.tm_sec);
    text = written.data();
  }
  return text;
}

/// What comes before the body of a response, or before its stream.
std::string head_of(const http_response& x, unsigned version, bool keep_alive) {
  constexpr size_t usual_bytes = 512;
  std::string out;
  out.reserve(usual_bytes);
  auto status = http::obsolete_reason(http::int_to_status(x.status));
  out += version < http_1_1 ? "HTTP/1.0 " : "HTTP/1.1 ";
  out.append(std::to_string(x.status)).append(1, ' ');
  out.append(status.data(), status.size()).append("\r\nDate: ").append(date_now()).append("\r\n");
  for (auto& [name, value] : x.headers)
    out.append(name).append(": ").append(value).append("\r\n");
  if (keep_alive != (version >= http_1_1))
    out += keep_alive ? "Connection: keep-alive\r\n" : "Connection: close\r\n";
  constexpr unsigned no_content = 204;
  constexpr unsigned not_modified = 304;
  if (x.stream)
    out += version < http_1_1 ? "" : "Transfer-Encoding: chunked\r\n";
  else if (x.status != no_content && x.status != not_modified)
    out.append("Content-Length: ").append(std::to_string(x.body.size())).append("\r\n");
  return out += "\r\n";
}

problem upload_too_large(size_t limit) {
  constexpr size_t mebibyte = size_t{1} << 20;
  return wrong(TOO_LARGE,
               phrase("http.upload-too-large", "The file is too large. The limit is {most} MiB.",
                      {{"most", limit / mebibyte}}));
}

// -- what sessions share --------------------------------------------------------------------------

class any_session : public shared_connection {
public:
  /// Ends now, or, when a request is being answered, after its response. Thread safe.
  virtual void end(bool at_once) = 0;
};

struct counters {
  std::atomic<uint64_t> open = 0;
  std::atomic<uint64_t> accepted = 0;
  std::atomic<uint64_t> turned_away = 0;
  std::atomic<uint64_t> timed_out = 0;
  std::atomic<uint64_t> malformed = 0;
  std::atomic<uint64_t> displaced = 0;
};

/// What a session and the one who writes its stream share.
struct stream_facts {
  std::atomic<size_t> waiting = 0;
  std::atomic<uint64_t> taken = 0;
  std::atomic<bool> ended = false;
};

struct session_environment {
  server_limits limits;
  request_handler handler;
  std::function<size_t(const http_request&)> upload_limit;
  std::function<actors::share_key(const http_request&)> share_of;
  counters count;
  std::atomic<bool> draining = false;
  /// Guards the members below.
  std::mutex mutex;
  std::set<any_session*> sessions;
  connection_shares shares;
  size_t large_bytes = 0;
};

// -- one connection -------------------------------------------------------------------------------

template <class Stream>
class session_stream;

/// Reads one request after the other; a client that sends several at once finds their responses in
/// their order. Lives as long as something is under way, and belongs to the thread of its socket.
template <class Stream>
class session final : public any_session, public std::enable_shared_from_this<session<Stream>> {
public:
  static constexpr bool is_tls = !std::is_same_v<Stream, tcp_stream>;

  session(session_environment& environment, Stream&& stream)
    : environment_{environment},
      stream_{std::move(stream)},
      executor_{beast::get_lowest_layer(stream_).get_executor()},
      timer_{stream_.get_executor()},
      idle_timer_{stream_.get_executor()},
      buffer_{environment.limits.header_bytes + environment.limits.body_bytes + spare_bytes} {
    error_code ignored;
    peer_
      = beast::get_lowest_layer(stream_).socket().remote_endpoint(ignored).address().to_string();
    ++environment_.count.open;
  }

  session(const session&) = delete;
  session& operator=(const session&) = delete;

  ~session() override {
    if (facts_)
      facts_->ended = true;
    const std::lock_guard guard{environment_.mutex};
    environment_.large_bytes -= large_bytes_;
    environment_.sessions.erase(this);
    environment_.shares.remove(*this);
    --environment_.count.open;
  }

  /// Counts a new connection, and passes it to its thread.
  static void start(session_environment& environment, Stream&& stream) {
    auto self = std::make_shared<session>(environment, std::move(stream));
    const auto executor = self->executor_;
    const std::lock_guard guard{environment.mutex};
    environment.sessions.insert(self.get());
    self->is_spare_ = !environment.shares.add(*self, environment.limits.connections);
    self->idle_until_ = steady_timer::clock_type::now() + milliseconds{self->idle_ms()};
    net::post(executor, [self = std::move(self)] { self->begin(); });
  }

  void begin() {
    if constexpr (is_tls) {
      expire_after(idle_ms());
      stream_.async_handshake(net::ssl::stream_base::server,
                              [self = this->shared_from_this()](error_code wrong) {
                                beast::get_lowest_layer(self->stream_).expires_never();
                                if (!wrong)
                                  self->wait_for_request();
                                else if (wrong == beast::error::timeout)
                                  ++self->environment_.count.timed_out;
                              });
    } else {
      wait_for_request();
    }
  }

  void end(bool at_once) override {
    net::post(executor_, [session = this->weak_from_this(), at_once] {
      const auto self = session.lock();
      if (!self)
        return;
      self->ending_ = true;
      if (at_once || self->is_idle_ || (self->is_displaced_ && self->is_streaming_))
        beast::get_lowest_layer(self->stream_).cancel();
    });
  }

  activity current_activity() const override {
    if (is_idle_)
      return {connection_use::idle, idle_until_.load()};
    return {is_streaming_ ? connection_use::streaming : connection_use::answering,
            idle_until_.load()};
  }

  void displace() override {
    ++environment_.count.displaced;
    is_displaced_ = true;
    end(false);
  }

  // -- a response that goes on --------------------------------------------------------------------

  executor_type executor() const { return executor_; }
  const std::shared_ptr<stream_facts>& facts() const { return facts_; }

  void stream_write(std::string bytes) {
    if (facts_->ended || finishing_) {
      facts_->waiting -= bytes.size();
      return;
    }
    pieces_.push_back(std::move(bytes));
    send_piece();
  }

  void stream_finish(std::string last) {
    if (facts_->ended || finishing_)
      return;
    // The piece that is being sent cannot be taken back.
    const size_t kept = is_sending_ ? 1 : 0;
    while (pieces_.size() > kept) {
      facts_->waiting -= pieces_.back().size();
      pieces_.pop_back();
    }
    finishing_ = true;
    if (!last.empty()) {
      facts_->waiting += last.size();
      pieces_.push_back(std::move(last));
    }
    send_piece();
  }

  void stream_when_sent(int64_t pause_ms, std::function<void()> then) {
    pause_ms_ = pause_ms;
    on_sent_ = std::move(then);
    send_piece();
  }

  void end_stream() {
    facts_->ended = true;
    beast::get_lowest_layer(stream_).cancel();
  }

private:
  int64_t idle_ms() const { return is_spare_ ? spare_connection_ms : environment_.limits.idle_ms; }

  void read_some(size_t bytes, io_handler then) {
    stream_.async_read_some(buffer_.prepare(bytes), std::move(then));
  }

  void write(const sent_buffers& bytes, io_handler then) {
    net::async_write(stream_, bytes, std::move(then));
  }

  /// An empty one is the last.
  void write_chunk(std::string_view bytes, io_handler then) {
    head_ = fmt::format("{:x}\r\n", bytes.size());
    write({net::buffer(head_), net::buffer(bytes), net::buffer("\r\n", 2)}, std::move(then));
  }

  void expire_after(int64_t ms) {
    beast::get_lowest_layer(stream_).expires_after(milliseconds{ms});
  }

  /// The first byte may take long, the others not.
  void wait_for_request() {
    if (ending_ || (environment_.draining && buffer_.size() == 0))
      return;
    parser_.emplace();
    set_limits(*parser_, environment_.limits);
    // `admit_body` checks the length instead, once the route is known.
    parser_->body_limit(std::numeric_limits<uint64_t>::max());
    if (buffer_.size() > 0)
      return take_bytes();
    is_idle_ = true;
    watch_idleness();
    constexpr size_t first_read = 4'096;
    read_some(first_read, [self = this->shared_from_this()](error_code wrong, size_t bytes) {
      self->is_idle_ = false;
      self->buffer_.commit(bytes);
      if (!wrong)
        self->take_bytes();
      else if (self->is_late_)
        ++self->environment_.count.timed_out;
    });
  }

  /// One timer for many waits, most of which end long before it.
  void watch_idleness() {
    idle_until_ = steady_timer::clock_type::now() + milliseconds{idle_ms()};
    if (!is_watched_)
      start_idle_timer();
  }

  void start_idle_timer() {
    is_watched_ = true;
    idle_timer_.expires_at(idle_until_.load());
    // It must not keep alive what has ended.
    idle_timer_.async_wait([session = this->weak_from_this()](error_code) {
      auto self = session.lock();
      if (!self)
        return;
      self->is_watched_ = false;
      if (!self->is_idle_)
        return;
      if (steady_timer::clock_type::now() < self->idle_until_.load())
        return self->start_idle_timer();
      self->is_late_ = true;
      beast::get_lowest_layer(self->stream_).cancel();
    });
  }

  /// Most requests come as a whole, so that nothing has to wait for the rest.
  void take_bytes() {
    error_code wrong;
    buffer_.consume(parser_->put(buffer_.data(), wrong));
    // Its head first, which says whether its body is read at all.
    if (!wrong && parser_->is_header_done()) {
      if (!is_head_right() || (chunks_ && take_chunks()))
        return;
      parser_->eager(true);
      if (!chunks_ && !parser_->is_done() && buffer_.size() > 0)
        buffer_.consume(parser_->put(buffer_.data(), wrong));
    }
    if (wrong && wrong != http::error::need_more)
      return refuse(wrong);
    if (parser_->is_done())
      return handle();
    read_request();
  }

  /// False when it was refused.
  bool is_head_right() {
    if (auto why = check_head(*parser_)) {
      ++environment_.count.malformed;
      refuse(*why);
      return false;
    }
    if (parser_->chunked() && !chunks_)
      chunks_.emplace(environment_.limits.body_bytes, environment_.limits.header_bytes);
    return admit_body();
  }

  /// False when it was refused.
  bool admit_body() {
    const auto bytes = parser_->content_length().value_or(0);
    if (bytes <= environment_.limits.body_bytes || large_bytes_ > 0)
      return true;
    const auto limit = environment_.upload_limit ? environment_.upload_limit(
                         to_request(http::request<http::string_body>{parser_->get().base()}, peer_))
                                                 : 0;
    if (limit == 0)
      refuse(make_error_code(http::error::body_limit));
    else if (bytes > limit)
      refuse(upload_too_large(limit));
    else if (!hold_large(bytes))
      refuse(too_many_transfers());
    return large_bytes_ > 0;
  }

  /// Replaces this connection's share of the memory for large transfers; false without room.
  bool hold_large(size_t bytes) {
    if (bytes == large_bytes_)
      return true;
    const std::lock_guard guard{environment_.mutex};
    environment_.large_bytes -= std::exchange(large_bytes_, 0);
    if (bytes > max_large_transfer_bytes - environment_.large_bytes)
      return false;
    large_bytes_ = bytes;
    environment_.large_bytes += bytes;
    return true;
  }

  problem too_many_transfers() {
    ++environment_.count.turned_away;
    return wrong(OVERLOADED, server_busy());
  }

  int64_t large_transfer_ms() const {
    return static_cast<int64_t>(large_bytes_ / slowest_transfer_bytes_per_ms);
  }

  /// True when nothing more of the request has to come.
  bool take_chunks() {
    const std::string_view all{static_cast<const char*>(buffer_.data().data()), buffer_.size()};
    auto rest = all;
    auto progress = chunks_->take(rest);
    buffer_.consume(all.size() - rest.size());
    if (progress == chunked_body::progress::more)
      return false;
    if (progress == chunked_body::progress::done)
      handle();
    else
      refuse(make_error_code(progress == chunked_body::progress::too_large
                               ? http::error::body_limit
                               : http::error::bad_chunk));
    return true;
  }

  /// The stream's own timer would close it, and nobody could say why.
  void read_request() {
    beast::get_lowest_layer(stream_).expires_never();
    is_reading_ = true;
    is_late_ = false;
    watch_request();
    http::async_read_header(
      stream_, buffer_, *parser_,
      [self = this->shared_from_this()](error_code wrong, size_t) { self->take_header(wrong); });
  }

  void watch_request() {
    timer_.expires_after(milliseconds{environment_.limits.request_ms + large_transfer_ms()});
    timer_.async_wait([self = this->shared_from_this()](error_code wrong) {
      // A timer that was set anew meanwhile has not expired.
      if (wrong || !self->is_reading_ || self->timer_.expiry() > steady_timer::clock_type::now())
        return;
      self->is_late_ = true;
      beast::get_lowest_layer(self->stream_).cancel();
    });
  }

  void take_header(error_code wrong) {
    if (wrong)
      return refuse(wrong);
    if (!is_head_right())
      return;
    if (large_bytes_ > 0)
      watch_request();
    // A client that asks first whether its body is welcome is told to send it.
    if (parser_->get().version() >= http_1_1
        && beast::iequals(parser_->get()[http::field::expect], "100-continue")) {
      head_ = "HTTP/1.1 100 Continue\r\n\r\n";
      write({net::buffer(head_)}, [self = this->shared_from_this()](error_code failed, size_t) {
        if (!failed)
          self->read_body();
      });
      return;
    }
    read_body();
  }

  void read_body() {
    if (chunks_)
      return read_chunks();
    http::async_read(stream_, buffer_, *parser_,
                     [self = this->shared_from_this()](error_code wrong, size_t) {
                       if (wrong)
                         self->refuse(wrong);
                       else
                         self->handle();
                     });
  }

  void read_chunks() {
    if (take_chunks())
      return;
    read_some(spare_bytes, [self = this->shared_from_this()](error_code wrong, size_t bytes) {
      self->buffer_.commit(bytes);
      if (wrong)
        self->refuse(wrong);
      else
        self->read_chunks();
    });
  }

  /// What cannot be read is answered when it came at all, and ends the connection.
  void refuse(error_code wrong) {
    if (is_late_)
      wrong = beast::error::timeout;
    if (wrong == beast::error::timeout)
      ++environment_.count.timed_out;
    else if (wrong.category() == http::make_error_code(http::error::bad_method).category()
             && wrong != http::error::end_of_stream && wrong != http::error::partial_message)
      ++environment_.count.malformed;
    else
      return stop_timer();
    refuse(problem_of_bytes(wrong, environment_.limits));
  }

  void refuse(const problem& why) {
    stop_timer();
    ending_ = true;
    keep_alive_ = false;
    is_head_ = false;
    respond(response_of(why));
  }

  void stop_timer() {
    if (!is_reading_)
      return;
    is_reading_ = false;
    timer_.cancel();
  }

  void handle() {
    stop_timer();
    auto message = parser_->release();
    if (chunks_)
      message.body() = chunks_->release();
    chunks_.reset();
    parser_.reset();
    keep_alive_ = message.keep_alive();
    version_ = message.version();
    is_head_ = message.method() == http::verb::head;
    auto request = to_request(std::move(message), peer_);
    if (environment_.share_of)
      assign_share(request);
    // Nobody waits for the socket meanwhile; the handler bounds the time.
    environment_.handler(std::move(request),
                         [waiting = std::make_shared<waiting_session>(this->shared_from_this())](
                           http_response out) { waiting->respond(std::move(out)); });
  }

  void assign_share(http_request& request) {
    request.share = environment_.share_of(request);
    is_spare_ = false;
    const std::lock_guard guard{environment_.mutex};
    if (is_displaced_
        || environment_.shares.assign(*this, request.share, environment_.limits.connections))
      return;
    ++environment_.count.turned_away;
    request.is_turned_away = true;
    ending_ = true;
  }

  /// Holds a session until its response comes. Any thread may answer or drop it, but only its
  /// own thread may destroy the session, so both hand the session back to that thread.
  class waiting_session {
  public:
    explicit waiting_session(std::shared_ptr<session> held) : held_{std::move(held)} {}
    waiting_session(const waiting_session&) = delete;
    waiting_session& operator=(const waiting_session&) = delete;
    ~waiting_session() {
      hand_back([](session&) {});
    }

    void respond(http_response out) {
      hand_back([out = std::move(out)](session& to) mutable { to.respond(std::move(out)); });
    }

  private:
    template <class Step>
    void hand_back(Step step) {
      if (!held_)
        return;
      const auto executor = held_->executor();
      net::post(executor,
                [held = std::move(held_), step = std::move(step)]() mutable { step(*held); });
    }

    std::shared_ptr<session> held_;
  };

  /// Sends the head; what follows is written by the one who takes the stream.
  void begin_stream(http_response out) {
    keep_alive_ = false;
    // What waits for a client that does not read waits here, where it is counted, and not in the
    // system, which would take some megabytes.
    constexpr int send_bytes = 64 * 1'024;
    error_code ignored;
    beast::get_lowest_layer(stream_).socket().set_option(
      net::socket_base::send_buffer_size{send_bytes}, ignored);
    is_chunked_ = version_ >= http_1_1;
    head_ = head_of(out, version_, keep_alive_);
    expire_after(environment_.limits.response_ms);
    write({net::buffer(head_)}, [self = this->shared_from_this(),
                                 begun = std::move(out.stream)](error_code wrong, size_t) {
      if (wrong)
        return;
      self->facts_ = std::make_shared<stream_facts>();
      self->is_streaming_ = true;
      self->watch_for_end();
      begun(std::make_shared<session_stream<Stream>>(self));
    });
  }

  /// A client that listens sends nothing any more; that it closes is found here.
  void watch_for_end() {
    beast::get_lowest_layer(stream_).expires_never();
    buffer_.clear();
    // Thousands of streams can be open, and none needs its request's buffer any more.
    buffer_.shrink_to_fit();
    constexpr size_t ignored_bytes = 256;
    read_some(ignored_bytes, [self = this->shared_from_this()](error_code wrong, size_t) {
      if (!wrong && !self->finishing_ && !self->facts_->ended)
        self->watch_for_end();
      else if (wrong)
        self->end_stream();
    });
  }

  /// The timer must not keep alive a session whose client has left.
  void tell_sent() {
    timer_.expires_after(milliseconds{pause_ms_});
    timer_.async_wait([facts = facts_, then = std::exchange(on_sent_, {})](error_code wrong) {
      if (!wrong && !facts->ended)
        then();
    });
  }

  void send_piece() {
    if (is_sending_ || facts_->ended)
      return;
    if (pieces_.empty()) {
      if (finishing_)
        send_last();
      else if (on_sent_)
        tell_sent();
      return;
    }
    is_sending_ = true;
    // The read that waits keeps its own time.
    expire_after(environment_.limits.response_ms);
    auto sent = [self = this->shared_from_this()](error_code wrong, size_t) {
      self->is_sending_ = false;
      self->facts_->waiting -= self->pieces_.front().size();
      self->facts_->taken += self->pieces_.front().size();
      self->pieces_.pop_front();
      if (wrong == beast::error::timeout)
        ++self->environment_.count.timed_out;
      if (wrong)
        return self->end_stream();
      self->send_piece();
    };
    if (is_chunked_)
      write_chunk(pieces_.front(), std::move(sent));
    else
      write({net::buffer(pieces_.front())}, std::move(sent));
  }

  void send_last() {
    auto sent = [self = this->shared_from_this()](error_code, size_t) {
      self->facts_->ended = true;
      // Its end ends the read that waits; who has to read much yet gets the time to do so.
      self->ending_ = true;
      if constexpr (!is_tls) {
        error_code ignored;
        self->stream_.socket().shutdown(tcp::socket::shutdown_send, ignored);
      }
      self->timer_.expires_after(milliseconds{linger_ms});
      self->timer_.async_wait(
        [self](error_code) { beast::get_lowest_layer(self->stream_).cancel(); });
    };
    facts_->ended = true;
    expire_after(environment_.limits.response_ms);
    if (is_chunked_)
      write_chunk({}, std::move(sent));
    else
      net::post(stream_.get_executor(), [sent] { sent({}, 0); });
  }

  void respond(http_response out) {
    if (!hold_large(out.is_large && !is_head_ ? out.body.size() : 0))
      out = response_of(too_many_transfers());
    // A stream would keep a displaced connection open.
    if (out.stream && is_displaced_)
      out = response_of(wrong(UNAVAILABLE, server_busy()));
    if (out.stream && !is_head_)
      return begin_stream(std::move(out));
    // A server that drains ends its connections with their next response.
    keep_alive_ = keep_alive_ && !ending_ && !environment_.draining;
    response_ = std::move(out);
    const auto& sent = response_.shared ? *response_.shared : response_;
    head_ = head_of(sent, version_, keep_alive_);
    body_ = is_head_ ? std::string_view{} : sent.body;
    send_response();
  }

  void send_response() {
    size_t sent = 0;
    if constexpr (!is_tls) {
      // Most responses fit into what the system keeps for a socket.
      error_code wrong;
      sent = stream_.socket().write_some(response_from(0), wrong);
      if (wrong && wrong != net::error::would_block && wrong != net::error::try_again)
        return;
      if (sent == head_.size() + body_.size())
        return finish_response();
    }
    expire_after(environment_.limits.response_ms + large_transfer_ms());
    write(response_from(sent), [self = this->shared_from_this()](error_code wrong, size_t) {
      if (wrong == beast::error::timeout)
        ++self->environment_.count.timed_out;
      if (wrong)
        return;
      beast::get_lowest_layer(self->stream_).expires_never();
      self->finish_response();
    });
  }

  /// What has to be sent when so many bytes were.
  sent_buffers response_from(size_t sent) const {
    return {net::buffer(head_) + sent,
            net::buffer(body_) + (sent > head_.size() ? sent - head_.size() : 0)};
  }

  void finish_response() {
    // An assignment would keep the body's memory.
    std::ignore = std::exchange(response_, {});
    body_ = {};
    hold_large(0);
    if (keep_alive_)
      wait_for_request();
    else
      close();
  }

  void close() {
    ending_ = true;
    if constexpr (is_tls) {
      expire_after(linger_ms);
      stream_.async_shutdown([self = this->shared_from_this()](error_code) {});
    } else {
      error_code ignored;
      stream_.socket().shutdown(tcp::socket::shutdown_send, ignored);
      expire_after(linger_ms);
      linger();
    }
  }

  /// Reads what still comes and throws it away, until the other end closes or the time is over.
  void linger() {
    buffer_.clear();
    read_some(spare_bytes, [self = this->shared_from_this()](error_code wrong, size_t) {
      if (!wrong && !self->environment_.draining)
        self->linger();
    });
  }

  session_environment& environment_;
  Stream stream_;
  const executor_type executor_;
  /// Of the request that is being read.
  steady_timer timer_;
  steady_timer idle_timer_;
  beast::flat_buffer buffer_;
  std::optional<request_parser> parser_;
  /// Of a request whose body comes so.
  std::optional<chunked_body> chunks_;
  /// The response that is being sent.
  http_response response_;
  std::string head_;
  std::string_view body_;
  /// Of the large upload or download that is under way.
  size_t large_bytes_ = 0;
  std::string peer_;
  unsigned version_ = http_1_1;
  bool keep_alive_ = true;
  bool is_head_ = false;
  /// Other threads use these four to displace a connection.
  std::atomic<steady_timer::time_point> idle_until_;
  std::atomic<bool> is_idle_ = true;
  std::atomic<bool> is_streaming_ = false;
  std::atomic<bool> is_displaced_ = false;
  /// Accepted beyond the limit, and without a request so far.
  bool is_spare_ = false;
  bool is_watched_ = false;
  bool is_reading_ = false;
  bool is_late_ = false;
  bool ending_ = false;
  // Of a stream.
  std::shared_ptr<stream_facts> facts_;
  std::deque<std::string> pieces_;
  std::function<void()> on_sent_;
  int64_t pause_ms_ = 0;
  bool is_sending_ = false;
  bool is_chunked_ = true;
  bool finishing_ = false;
};

/// Hands what is written over to the session's thread. Does not keep the session alive.
template <class Stream>
class session_stream final : public response_stream {
public:
  explicit session_stream(const std::shared_ptr<session<Stream>>& to)
    : session_{to},
      executor_{to->executor()},
      facts_{to->facts()} {}

  void write(std::string bytes) override {
    if (facts_->ended)
      return;
    facts_->waiting += bytes.size();
    net::post(executor_, [session = session_, bytes = std::move(bytes)]() mutable {
      if (auto to = session.lock())
        to->stream_write(std::move(bytes));
    });
  }

  size_t waiting() const override { return facts_->waiting; }
  uint64_t taken() const override { return facts_->taken; }

  void finish(std::string last) override {
    net::post(executor_, [session = session_, last = std::move(last)]() mutable {
      if (auto to = session.lock())
        to->stream_finish(std::move(last));
    });
  }

  void when_sent(int64_t pause_ms, std::function<void()> then) override {
    net::post(executor_, [session = session_, pause_ms, then = std::move(then)]() mutable {
      if (auto to = session.lock())
        to->stream_when_sent(pause_ms, std::move(then));
    });
  }

  void abort() override {
    net::post(executor_, [session = session_] {
      if (auto to = session.lock())
        to->end_stream();
    });
  }

  bool has_ended() const override { return facts_->ended; }

private:
  std::weak_ptr<session<Stream>> session_;
  executor_type executor_;
  std::shared_ptr<stream_facts> facts_;
};

// -- the server -----------------------------------------------------------------------------------

class beast_server final : public http_server {
public:
  beast_server(const server_options& options, request_handler handler)
    : options_{options},
      acceptor_{io_} {
    environment_.limits = options.limits;
    environment_.upload_limit = options.upload_limit;
    environment_.share_of = options.share_of;
    environment_.handler = std::move(handler);
  }

  ~beast_server() override { stop(); }

  tl::expected<void, refusal> open() {
    if (!options_.certificate.empty()) {
      auto tls = read_certificate();
      if (!tls)
        return tl::unexpected{tls.error()};
      tls_ = std::move(*tls);
      shown_files_ = file_times();
    }
    error_code wrong;
    auto where = to_string(options_.listen);
    tcp::resolver resolver{io_};
    auto found
      = resolver.resolve(options_.listen.host, std::to_string(options_.listen.port), wrong);
    if (wrong || found.empty())
      return unusable("The address " + where, wrong);
    tcp::endpoint endpoint = found.begin()->endpoint();
    acceptor_.open(endpoint.protocol(), wrong);
    if (!wrong)
      acceptor_.set_option(net::socket_base::reuse_address{true}, wrong);
    if (!wrong)
      acceptor_.bind(endpoint, wrong);
    if (!wrong)
      acceptor_.listen(net::socket_base::max_listen_connections, wrong);
    if (wrong)
      return unusable("The address " + where, wrong);
    port_ = acceptor_.local_endpoint().port();
    protocol_ = endpoint.protocol();
    accept();
    if (tls_)
      watch_certificate();
    threads_.start();
    return {};
  }

  uint16_t port() const noexcept override { return port_; }

  bool drain(int64_t timeout_ms) override {
    net::post(io_, [this] {
      environment_.draining = true;
      end_sessions(false);
    });
    constexpr int64_t step_ms = 5;
    for (int64_t waited_ms = 0; environment_.count.open.load() > 0; waited_ms += step_ms) {
      if (waited_ms >= timeout_ms)
        return false;
      std::this_thread::sleep_for(milliseconds{step_ms});
    }
    return true;
  }

  void stop() override {
    if (!threads_.is_running())
      return;
    net::post(io_, [this] {
      end_sessions(true);
      threads_.request_stop();
    });
    threads_.join();
  }

  tl::expected<void, refusal> reload_certificate() override {
    if (options_.certificate.empty())
      return {};
    return read_certificate().map([this](std::shared_ptr<net::ssl::context> tls) {
      net::post(io_, [this, tls = std::move(tls)]() mutable { tls_ = std::move(tls); });
    });
  }

  server_statistics statistics() const override {
    const auto& x = environment_.count;
    return {x.open, x.accepted, x.turned_away, x.timed_out, x.malformed, x.displaced};
  }

private:
  void end_sessions(bool at_once) {
    error_code ignored;
    std::ignore = acceptor_.close(ignored);
    const std::lock_guard guard{environment_.mutex};
    for (auto* x : environment_.sessions)
      x->end(at_once);
  }

  static tl::unexpected<refusal> unusable(const std::string& what, const error_code& wrong) {
    return tl::unexpected<refusal>{
      {UNAVAILABLE, what + " cannot be used: " + wrong.message() + '.'}};
  }

  tl::expected<std::shared_ptr<net::ssl::context>, refusal> read_certificate() const {
    for (const auto& file : {options_.certificate, options_.key})
      if (auto why = nodes::why_unreadable(file))
        return tl::unexpected<refusal>{{UNAVAILABLE, *why + '.'}};
    auto tls = std::make_shared<net::ssl::context>(net::ssl::context::tls_server);
    error_code wrong;
    tls->set_options(net::ssl::context::default_workarounds | net::ssl::context::no_sslv3
                     | net::ssl::context::no_tlsv1 | net::ssl::context::no_tlsv1_1);
    wrong = tls->use_certificate_chain_file(options_.certificate.string(), wrong);
    if (wrong)
      return unusable("The certificate " + options_.certificate.string(), wrong);
    wrong = tls->use_private_key_file(options_.key.string(), net::ssl::context::pem, wrong);
    if (wrong)
      return unusable("The key " + options_.key.string(), wrong);
    return tls;
  }

  /// When the files were written last; nothing for one that is not there.
  std::array<std::filesystem::file_time_type, 2> file_times() const {
    std::error_code missing;
    return {std::filesystem::last_write_time(options_.certificate, missing),
            std::filesystem::last_write_time(options_.key, missing)};
  }

  /// Whoever renews a certificate need not know whom to tell. Of two files that do not fit yet, the
  /// second one comes in a moment.
  void watch_certificate() {
    look_.expires_after(milliseconds{options_.certificate_look_ms});
    look_.async_wait([this](error_code wrong) {
      if (wrong)
        return;
      if (auto now = file_times(); now != shown_files_) {
        if (auto tls = read_certificate()) {
          tls_ = std::move(*tls);
          shown_files_ = now;
          spdlog::info("reloaded the certificate {} for new connections",
                       options_.certificate.string());
        } else {
          spdlog::error("{} The previous certificate stays in use.", tls.error().text);
        }
      }
      watch_certificate();
    });
  }

  void accept() {
    acceptor_.async_accept([this](error_code wrong, tcp_socket socket) {
      if (!acceptor_.is_open())
        return;
      if (wrong)
        return pause();
      greet(std::move(socket));
      accept();
    });
  }

  /// Without descriptors there is nothing to accept: a moment later there may be some.
  void pause() {
    constexpr int64_t pause_ms = 50;
    pause_.expires_after(milliseconds{pause_ms});
    pause_.async_wait([this](error_code wrong) {
      if (!wrong && acceptor_.is_open())
        accept();
    });
  }

  void greet(tcp_socket socket) {
    error_code ignored;
    socket.set_option(tcp::no_delay{true}, ignored);
    socket.non_blocking(true, ignored);
    const auto spare = environment_.share_of ? max_spare_connections : 0;
    if (environment_.count.open >= environment_.limits.connections + spare) {
      ++environment_.count.turned_away;
      if (!tls_)
        socket.write_some(net::buffer(no_room.data(), no_room.size()), ignored);
      return;
    }
    tcp_stream stream{threads_.next().get_executor()};
    const auto descriptor = socket.release(ignored);
    if (stream.socket().assign(protocol_, descriptor, ignored)) {
      ++environment_.count.turned_away;
      ::close(descriptor);
      return;
    }
    std::ignore = stream.socket().non_blocking(true, ignored);
    ++environment_.count.accepted;
    using tls_stream = beast::ssl_stream<tcp_stream>;
    if (tls_)
      session<tls_stream>::start(environment_, tls_stream{std::move(stream), *tls_});
    else
      session<tcp_stream>::start(environment_, std::move(stream));
  }

  const server_options options_;
  // Before the context of the sockets, whose end ends the sessions.
  session_environment environment_;
  /// Null without TLS. Of the first thread, once there is one; connections keep what they have.
  std::shared_ptr<net::ssl::context> tls_;
  io_threads threads_{options_.threads};
  net::io_context& io_ = threads_.first();
  tcp protocol_ = tcp::v4();
  tcp_acceptor acceptor_;
  steady_timer pause_{io_};
  steady_timer look_{io_};
  /// Of the certificate that is shown.
  std::array<std::filesystem::file_time_type, 2> shown_files_{};
  uint16_t port_ = 0;
};

} // namespace

tl::expected<std::unique_ptr<http_server>, refusal> http_server::start(
  const server_options& options, request_handler handler) {
  auto server = std::make_unique<beast_server>(options, std::move(handler));
  if (auto opened = server->open(); !opened)
    return tl::unexpected{opened.error()};
  return server;
}

} // namespace touchline::front
