#include "nodes/front/client/guarded_client.hpp"

#include "actors/runtime/entities/side_reads.hpp"

namespace touchline::front {

guarded_client::guarded_client(async_client& reads, async_client& commands,
                               const actors::clock& time, const breaker_options& options)
  : reads_{reads},
    commands_{commands},
    time_{time} {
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
    auto tell = [waiting = side_reads_, done = std::move(done)](const answer& x) {
      constexpr int64_t second_ms = 1'000;
      --*waiting;
      done(x, x.code == OVERLOADED ? second_ms : 0);
    };
    if (++*side_reads_ <= actors::max_side_reads)
      return reads_.ask(std::move(id), info, std::move(body), std::move(tell),
                        std::move(traceparent), std::move(by), is_linearizable);
    const auto why = actors::too_many_side_reads();
    return tell({id, why.code, why.text, {}, 0, false});
  }
  const auto& context = info.receivers.front().context;
  auto breaker = breakers_.at(context);
  auto now = time_.steady_ms();
  auto admitted = breaker->admit(now);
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
    std::move(id), info, std::move(body),
    [breaker, &time = time_, number = *admitted, done = std::move(done)](const answer& x) {
      // A refusal is an answer: only silence opens the breaker.
      auto answered = x.code != UNAVAILABLE && x.code != DEADLINE_EXCEEDED;
      breaker->report(number, answered, time.steady_ms());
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
