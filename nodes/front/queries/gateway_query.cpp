#include "nodes/front/queries/gateway_query.hpp"

#include "messages/runtime/log_context.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/front/http/common_phrases.hpp"

#include <algorithm>

namespace touchline::front {

gateway_query::gateway_query(gateway& runtime, gateway_hooks& own, exchange& x)
  : services_{runtime},
    hooks_{own},
    request_{x},
    views_{runtime.views.reader()} {}

tl::expected<std::string, problem> gateway_query::run() {
  const log_context traced{{}, request_.trace.traceparent()};
  auto reply = nodes::run_query(*request_.where.found->info, *request_.message, *this);
  request_.is_incomplete |= views_->is_incomplete();
  return std::move(reply).map_error([this](const refusal& why) {
    // The function may have handled that refusal and returned another one.
    const bool is_same
      = rejected_ && rejected_->code == why.code && rejected_->detail.text() == why.text.text();
    return is_same ? *rejected_ : problem_of(why);
  });
}

tl::unexpected<refusal> gateway_query::reject(const problem& why) {
  rejected_ = why;
  return refuse(why.code, why.detail);
}

tl::expected<void, refusal> gateway_query::ask_entity(uint32_t number,
                                                      const google::protobuf::Message& read,
                                                      google::protobuf::Message& reply) {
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

} // namespace touchline::front
