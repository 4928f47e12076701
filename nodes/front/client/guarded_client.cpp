#include "nodes/front/client/guarded_client.hpp"

#include "actors/runtime/entities/side_reads.hpp"
#include "messages/runtime/access_policy.hpp"

namespace touchline::front {

namespace {

std::string tenant_of_receiver(const message_info& info, const google::protobuf::Message& body) {
  const auto address = catalogue_data::first_address_of(info, body);
  return address ? policy().tenant_of(*address) : std::string{};
}

} // namespace

guarded_client::guarded_client(async_client& reads, async_client& commands,
                               const actors::clock& time, const breaker_options& options,
                               known_tenants& tenants)
  : reads_{reads},
    commands_{commands},
    time_{time},
    tenants_{tenants} {
  for (auto& context : catalogue_data::contexts())
    if (context.name != "front")
      breakers_[context.name] = std::make_shared<circuit_breaker>(options);
}

void guarded_client::ask(std::string id, const message_info& info,
                         std::shared_ptr<const google::protobuf::Message> body,
                         guarded_callback done, std::string traceparent, origin by,
                         bool is_linearizable) {
  // That such an answer is late says nothing of its context: tables go on while forecasts wait.
  if (info.aside) {
    const auto share = tenants_.visitors_of(tenant_of_receiver(info, *body));
    auto tell = [waiting = side_reads_, share, done = std::move(done)](const answer& x) {
      constexpr int64_t second_ms = 1'000;
      {
        const std::lock_guard guard{waiting->mutex};
        waiting->shares.remove(share);
      }
      done(x, x.code == OVERLOADED ? second_ms : 0);
    };
    std::unique_lock guard{side_reads_->mutex};
    const bool has_room = side_reads_->shares.has_room(share, actors::max_side_reads);
    side_reads_->shares.add(share);
    guard.unlock();
    if (has_room)
      return reads_.ask(std::move(id), info, std::move(body), std::move(tell),
                        std::move(traceparent), std::move(by), is_linearizable);
    const auto why = actors::too_many_side_reads();
    return tell({id, why.code, why.text, {}, 0, false});
  }
  const auto& context = info.receivers.front().context;
  auto breaker = breakers_.at(context);
  auto now = time_.steady_ms();
  // The tenant matters only after a failure, so other requests do not pay for finding it.
  const bool is_closed = breaker->state() == breaker_state::closed;
  auto admitted = breaker->admit(now, is_closed ? "" : tenant_of_receiver(info, *body));
  if (!admitted)
    return done({id,
                 UNAVAILABLE,
                 phrase("http.not-responding",
                        "Part of the server ({context}) is not responding. Try again later.",
                        {{"context", context}}),
                 {},
                 0,
                 false},
                breaker->retry_after_ms(now));
  auto& client = info.mode == message_mode::read ? reads_ : commands_;
  client.ask(
    std::move(id), info, body,
    [breaker, &info, body, &time = time_, number = *admitted,
     done = std::move(done)](const answer& x) {
      // A refusal is an answer: only silence opens the breaker.
      auto answered = x.code != UNAVAILABLE && x.code != DEADLINE_EXCEEDED;
      breaker->report(number, answered, time.steady_ms(),
                      answered ? "" : tenant_of_receiver(info, *body));
      done(x, 0);
    },
    std::move(traceparent), std::move(by), is_linearizable);
}

void guarded_client::each(
  const std::function<void(const std::string&, const circuit_breaker&)>& visit) const {
  for (auto& [context, breaker] : breakers_)
    visit(context, *breaker);
}

} // namespace touchline::front
