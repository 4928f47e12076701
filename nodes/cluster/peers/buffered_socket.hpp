// A TCP connection that takes one system call to send a turn's messages, and one to receive them.
// CAF's own asks epoll before each write, and reads each header and each payload separately.
#pragma once

#include <caf/io/network/default_multiplexer.hpp>
#include <caf/io/network/stream.hpp>
#include <caf/io/scribe.hpp>
#include <caf/policy/tcp.hpp>

#include <string>
#include <vector>

namespace touchline::cluster {

/// Only the thread that polls the multiplexer may use it.
class buffered_socket final : public caf::io::scribe {
public:
  using unsent_list = std::vector<caf::intrusive_ptr<buffered_socket>>;

  /// `flush` adds the socket to `unsent`, whose owner calls `send_now`.
  buffered_socket(caf::io::network::default_multiplexer& owner,
                  caf::io::network::native_socket socket, unsent_list& unsent);

  /// What the kernel does not take at once is sent when epoll reports room.
  void send_now();

  void configure_read(caf::io::receive_policy::config config) override;
  void ack_writes(bool enable) override { stream_.ack_writes(enable); }
  caf::byte_buffer& wr_buf() override { return stream_.wr_buf(); }
  caf::byte_buffer& rd_buf() override { return stream_.rd_buf(); }
  void flush() override;
  void graceful_shutdown() override;
  void add_to_loop() override { stream_.activate(this); }
  void remove_from_loop() override { stream_.passivate(); }
  std::string addr() const override;
  uint16_t port() const override;

private:
  /// Serves CAF's small reads from one large one.
  class read_ahead {
  public:
    static constexpr auto write_some = caf::policy::tcp::write_some;

    caf::io::network::rw_state read_some(size_t& count, caf::io::network::native_socket socket,
                                         void* into, size_t wanted);
    bool must_read_more(caf::io::network::native_socket /*socket*/, size_t /*wanted*/) const {
      return begin_ < end_;
    }

  private:
    std::vector<char> buffer_;
    size_t begin_ = 0;
    size_t end_ = 0;
    /// The last read emptied the socket, so epoll will tell when there is more.
    bool is_drained_ = false;
  };

  class buffered_stream final : public caf::io::network::stream {
  public:
    using stream::stream;

    void handle_event(caf::io::network::operation what) override {
      handle_event_impl(what, policy_);
    }
    bool may_send_directly() const { return !state_.writing && !state_.ack_writes; }

  private:
    read_ahead policy_;
  };

  buffered_stream stream_;
  unsent_list& unsent_;
  bool is_listed_ = false;
  bool is_started_ = false;
};

} // namespace touchline::cluster
