#include "nodes/front/queries/gateway_query.hpp"

#include "messages/runtime/log_context.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/front/http/common_phrases.hpp"

#include <algorithm>

namespace touchline::front {

namespace {

tl::unexpected<refusal> query_stopped() {
  return refuse(DEADLINE_EXCEEDED, "The query has exceeded its time limit.");
}

/// Refuses further reads once its query has been asked to stop.
class stoppable_views final : public view_reader {
public:
  stoppable_views(std::unique_ptr<view_reader> views, std::stop_token stop)
    : views_{std::move(views)},
      stop_{std::move(stop)} {}

  bool is_incomplete() const override { return views_->is_incomplete(); }

  tl::expected<view_page<touchline::detail::encoded_row>, refusal> read_rows(
    std::string_view name, const view_range& range) override {
    return stop_.stop_requested() ? query_stopped() : views_->read_rows(name, range);
  }

  tl::expected<uint64_t, refusal> count_rows(std::string_view name,
                                             const view_range& range) override {
    return stop_.stop_requested() ? query_stopped() : views_->count_rows(name, range);
  }

private:
  const std::unique_ptr<view_reader> views_;
  const std::stop_token stop_;
};

} // namespace

gateway_query::gateway_query(gateway& runtime, gateway_hooks& own, exchange& x)
  : services_{runtime},
    hooks_{own},
    request_{x},
    views_{std::make_unique<stoppable_views>(runtime.views.reader(), stop_.get_token())} {}

tl::expected<std::string, problem> gateway_query::run() {
  const log_context traced{{}, request_.trace.traceparent()};
  auto reply = nodes::run_query(*request_.where.found->info, *request_.message, *this);
  request_.is_incomplete |= views_->is_incomplete();
  return std::move(reply).map_error([this](const refusal& why) { return problem_for(why); });
}

problem gateway_query::problem_for(const refusal& why) const {
  // The function may have handled that refusal and returned another one.
  const bool is_same
    = rejected_ && rejected_->code == why.code && rejected_->detail.text() == why.text.text();
  return is_same ? *rejected_ : problem_of(why);
}

tl::unexpected<refusal> gateway_query::reject(const problem& why) {
  rejected_ = why;
  return refuse(why.code, why.detail);
}

tl::expected<void, refusal> gateway_query::ask_entity(uint32_t number,
                                                      const google::protobuf::Message& read,
                                                      google::protobuf::Message& reply) {
  if (stop_.stop_requested())
    return query_stopped();
  const auto info = nodes::find_entity_read(number);
  if (!info)
    return tl::unexpected{info.error()};
  // The client may still hold the message after a wait has been given up.
  const std::shared_ptr<google::protobuf::Message> copy{read.New()};
  copy->CopyFrom(read);
  const auto result = services_.reader.wait_for(**info, copy, request_.wanted.level);
  if (result.changed_ms > request_.wanted.changed_until_ms)
    return refuse(UNAVAILABLE, records_unavailable());
  request_.stale_ms = std::max(request_.stale_ms, result.stale_ms);
  if (!result.reply.ok())
    return reject({.code = result.reply.code,
                   .detail = result.reply.text,
                   .retry_after_ms = result.retry_after_ms});
  if (!reply.ParseFromString(result.reply.body))
    return refuse(DAMAGED, "The server could not decode the reply to " + (*info)->name + '.');
  return {};
}

std::function<void(const problem&)> detached_refusal(const shared_exchange& x) {
  auto body = std::exchange(x->request.body, {});
  const auto copy = std::make_shared<exchange>(*x);
  x->request.body = std::move(body);
  // The copy's `reply` can refer to the original.
  return [x, copy](const problem& why) { copy->refuse(why); };
}

} // namespace touchline::front
