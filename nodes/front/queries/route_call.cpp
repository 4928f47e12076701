#include "nodes/front/queries/route_call.hpp"

#include "messages/runtime/log_context.hpp"
#include "nodes/front/dispatch/authorization.hpp"
#include "nodes/front/queries/gateway_query.hpp"
#include "nodes/front/queries/route_messages.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::front {

namespace {

/// A client has `server_limits::response_ms` for each write, so a chunk is sent in slices.
constexpr size_t stream_slice_bytes = 64 * 1'024;

/// How often a stream tries again while its pool is full, for up to `max_query_wait_ms`.
constexpr int64_t stream_retry_ms = 100;

/// Each step schedules the next one, so one thread uses it at a time. Between chunks the connection
/// owns it, and so it ends when the client leaves.
class route_call : public std::enable_shared_from_this<route_call> {
public:
  route_call(gateway& services, gateway_hooks& hooks,
             const touchline::detail::route_definition& declared, shared_exchange x)
    : services_{services},
      hooks_{hooks},
      declared_{declared},
      x_{std::move(x)} {}

  /// Queues the route's function or, once the response has begun, the next chunk.
  void post() {
    const auto current = std::make_shared<gateway_query>(services_, hooks_, *x_);
    timed_call call{declared_.options.name,
                    std::bind_front(&route_call::run, shared_from_this(), current),
                    stream_ ? std::bind_front(&route_call::refuse_chunk, shared_from_this())
                            : detached_refusal(x_),
                    current->stop_source()};
    services_.queries.post_timed(declared_.options.pool, std::move(call), x_->request.share);
  }

  /// Runs the route's function without a time limit.
  void post_to(job_queue& queue) {
    const auto current = std::make_shared<gateway_query>(services_, hooks_, *x_);
    if (!queue.post([self = shared_from_this(), current] { self->run(current)(); },
                    x_->request.share))
      x_->refuse(wrong(OVERLOADED, server_busy()));
  }

private:
  timed_call::delivery run(const std::shared_ptr<gateway_query>& current) {
    const log_context traced{{}, x_->trace.traceparent()};
    if (!stream_)
      return [x = x_, out = make_response(*current)]() mutable {
        out ? x->respond(std::move(*out)) : x->refuse(out.error());
      };
    if (stream_->has_ended())
      return [] {};
    return [self = shared_from_this(), current, chunk = next_chunk(*current)] {
      self->continue_stream(*current, chunk);
    };
  }

  /// A chunk that has timed out cannot be made again, because its function may still be running.
  void refuse_chunk(const problem& why) {
    why.code == DEADLINE_EXCEEDED ? abort_stream(why.detail.text()) : retry(why);
  }

  /// The reason may quote data that the caller is not allowed to see, so only the log has it.
  refusal failure(std::string_view reason) const {
    spdlog::error("the route {} failed: {}", declared_.options.name, reason);
    return {HANDLER_FAILED,
            "The route " + declared_.options.name + " failed. The server's log gives the reason."};
  }

  template <class Function>
  std::invoke_result_t<Function> guarded(Function function) const {
    try {
      return function();
    } catch (const std::exception& thrown) {
      return tl::unexpected{failure(thrown.what())};
    } catch (...) {
      return tl::unexpected{failure("it threw an exception of an unknown type")};
    }
  }

  chunk_result next_chunk(query_context& current) {
    auto chunk = guarded([&] { return next_(current); });
    if (chunk && chunk->bytes.size() > max_chunk_bytes)
      return tl::unexpected{failure("a chunk of its stream is larger than max_chunk_bytes")};
    return chunk;
  }

  tl::expected<http_response, problem> make_response(gateway_query& current) {
    const auto request = take_route_request(declared_.options, *x_);
    if (!request)
      return tl::unexpected{request.error()};
    auto made = guarded([&] { return declared_.run(*request, current); });
    if (!made)
      return tl::unexpected{current.problem_for(made.error())};
    auto out = to_http_response(declared_.options, *x_, *made);
    if (!out)
      return tl::unexpected{problem_of(failure(out.error()))};
    if (made->stream) {
      next_ = std::move(made->stream);
      // The first chunk is made before the head is sent, so that its refusal gets a status.
      auto first = next_chunk(current);
      if (!first)
        return tl::unexpected{current.problem_for(first.error())};
      first->bytes.insert(0, made->body);
      out->stream = [self = shared_from_this(),
                     chunk = std::move(*first)](std::shared_ptr<response_stream> opened) {
        self->stream_ = std::move(opened);
        self->send(chunk);
      };
    }
    x_->is_incomplete |= current.views().is_incomplete();
    return std::move(*out);
  }

  void send(const stream_chunk& chunk) {
    for (size_t at = 0; at < chunk.bytes.size(); at += stream_slice_bytes)
      stream_->write(chunk.bytes.substr(at, stream_slice_bytes));
    retrying_since_ms_.reset();
    if (chunk.is_last)
      return stream_->when_sent(0, [to = stream_] { to->finish({}); });
    // A download may finish while the gateway drains, but a stream that pauses may never end.
    if (chunk.pause.count() > 0 && services_.is_draining)
      return abort_stream("The server is shutting down.");
    resume_after(std::min<std::chrono::milliseconds>(chunk.pause, std::chrono::hours{1}).count());
  }

  void resume_after(int64_t pause_ms) {
    stream_->when_sent(pause_ms, std::bind_front(&route_call::check_rights, shared_from_this()));
  }

  /// The route's function has decided for the rights that the caller had at the start.
  void check_rights() {
    const auto source = x_->holder ? grant_source_of(services_, hooks_, *x_) : grant_source{};
    if (!source)
      return post();
    source([self = shared_from_this()](const tl::expected<Grant, problem>& grant) {
      if (!grant)
        return self->retry(grant.error());
      if (grant->SerializeAsString() != self->x_->holder->SerializeAsString())
        return self->abort_stream("The caller's rights have changed.");
      self->post();
    });
  }

  void continue_stream(query_context& current, const chunk_result& chunk) {
    if (!chunk)
      return abort_stream(chunk.error().text.text());
    // It is too late for the header that says so.
    if (current.views().is_incomplete() && !x_->is_incomplete)
      return abort_stream("A view lacks the rows of an unreadable entity.");
    send(*chunk);
  }

  void retry(const problem& why) {
    const auto now_ms = services_.time.steady_ms();
    retrying_since_ms_ = retrying_since_ms_.value_or(now_ms);
    if (is_retryable(why.code) && now_ms - *retrying_since_ms_ < max_query_wait_ms)
      resume_after(stream_retry_ms);
    else
      abort_stream(why.detail.text());
  }

  void abort_stream(std::string_view reason) {
    const log_context traced{{}, x_->trace.traceparent()};
    spdlog::warn("a stream of the route {} was aborted: {}", declared_.options.name, reason);
    services_.queries.count_aborted_stream();
    stream_->abort();
  }

  gateway& services_;
  gateway_hooks& hooks_;
  const touchline::detail::route_definition& declared_;
  const shared_exchange x_;
  std::function<chunk_result(query_context&)> next_;
  /// Null until the head of a stream has been sent.
  std::shared_ptr<response_stream> stream_;
  std::optional<int64_t> retrying_since_ms_;
};

} // namespace

void call_route(gateway& services, gateway_hooks& hooks,
                const touchline::detail::route_definition& declared, job_queue* queue,
                const shared_exchange& x) {
  const auto call = std::make_shared<route_call>(services, hooks, declared, x);
  queue ? call->post_to(*queue) : call->post();
}

} // namespace touchline::front
