// Reads for a page that the server writes. Each is checked and filtered as for a visitor, and all
// of them share one deadline.
#pragma once

#include "messages/league/privacy/disclosure.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <chrono>
#include <future>
#include <memory>

namespace touchline::server {

/// After this time, a page is sent without its content, which the browser then reads itself.
inline constexpr std::chrono::milliseconds page_deadline{3'000};

/// An answer that is on its way. It is UNAVAILABLE if it has not arrived by the deadline.
template <class Value>
class pending_read {
public:
  using result = tl::expected<Value, http_problem>;

  explicit pending_read(std::chrono::steady_clock::time_point deadline) : deadline_{deadline} {}

  /// Takes the answer, once, on any thread.
  std::function<void(result)> receiver() const {
    return [promise = promise_](result value) { promise->set_value(std::move(value)); };
  }

  /// Blocks. Call it once.
  result get() {
    auto answer = promise_->get_future();
    if (answer.wait_until(deadline_) != std::future_status::ready)
      return tl::unexpected{problem_of(UNAVAILABLE, "The page could not be read in time.")};
    return answer.get();
  }

private:
  std::shared_ptr<std::promise<result>> promise_ = std::make_shared<std::promise<result>>();
  std::chrono::steady_clock::time_point deadline_;
};

class visitor_reads {
public:
  /// `began` is when the request arrived.
  visitor_reads(league_services& services, std::chrono::steady_clock::time_point began)
    : services_{services},
      sources_{services.public_sources()},
      deadline_{began + page_deadline} {}

  /// A private league gives UNAUTHENTICATED, and a removed one NOT_FOUND.
  template <class Reply, class Get>
  pending_read<Reply> ask(Get get) const {
    pending_read<Reply> out{deadline_};
    ask_checked(*catalogue_data::find(number_of<Get>), std::make_shared<Get>(std::move(get)),
                std::make_shared<Reply>(), [done = out.receiver()](const shared_reply& reply) {
                  done(reply.map([](auto& x) { return std::move(static_cast<Reply&>(*x)); }));
                });
    return out;
  }

  /// Starts a read that checks the visitor's rights itself: `start` gets the callback.
  template <class Value, class Start>
  pending_read<Value> start(const Start& start) const {
    pending_read<Value> out{deadline_};
    start(out.receiver());
    return out;
  }

  /// False also if that cannot be found out in time. Blocks.
  bool shows_results(const std::string& competition) const;

  league_services& services() const noexcept { return services_; }
  const league_sources& sources() const noexcept { return sources_; }

private:
  using shared_message = std::shared_ptr<google::protobuf::Message>;
  using shared_reply = tl::expected<shared_message, http_problem>;

  /// Parses the answer into `reply`.
  void ask_checked(const message_info& info, const shared_message& get, const shared_message& reply,
                   const std::function<void(const shared_reply&)>& done) const;

  league_services& services_;
  league_sources sources_;
  std::chrono::steady_clock::time_point deadline_;
};

} // namespace touchline::server
