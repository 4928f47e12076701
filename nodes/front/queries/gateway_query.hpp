// The context in which a gateway runs a query.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "touchline/query.hpp"

#include <memory>
#include <optional>
#include <string>

namespace touchline::front {

class gateway_hooks;

/// A function that needs more than the public API gets this with dynamic_cast, which fails in the
/// test kit.
class gateway_query final : public query_context {
public:
  /// Create it before the query is queued, so that those that wait share one update of the views.
  /// The arguments must outlive it.
  gateway_query(gateway& runtime, gateway_hooks& own, exchange& x);

  /// Calls the query's function, and returns the bytes of its reply. Blocks.
  tl::expected<std::string, problem> run();

  view_reader& views() override { return *views_; }
  origin caller() const override { return request_.sender(); }
  int64_t now_ms() const override { return services_.time.now_ms(); }
  std::stop_token stop() const override { return stop_.get_token(); }
  tl::unexpected<refusal> reject(const problem& why) override;
  entity_access* entities() override { return &services_.access; }
  const signing_key* key() const override { return &services_.key; }

  /// For `timed_call::stop`.
  const std::stop_source& stop_source() const noexcept { return stop_; }

  gateway& services() const noexcept { return services_; }
  gateway_hooks& hooks() const noexcept { return hooks_; }

  /// Its HTTP request is empty if a program has sent the query.
  exchange& request() const noexcept { return request_; }

  /// The problem for a refusal that the function has returned, with what it passed to `reject`.
  problem problem_for(const refusal& why) const;

protected:
  tl::expected<void, refusal> ask_entity(uint32_t number, const google::protobuf::Message& read,
                                         google::protobuf::Message& reply) override;

private:
  gateway& services_;
  gateway_hooks& hooks_;
  exchange& request_;
  const std::stop_source stop_;
  const std::unique_ptr<view_reader> views_;
  std::optional<problem> rejected_;
};

/// Refuses `x` through a copy of it, so that a function that has timed out can go on using `x`.
std::function<void(const problem&)> detached_refusal(const shared_exchange& x);

} // namespace touchline::front
