#include "nodes/simulation/kit/simulated_client.hpp"

#include "actors/runtime/client.hpp"
#include "actors/runtime/effects/effect_executor.hpp"
#include "messages/runtime/catalogue.hpp"

#include <fmt/format.h>

#include <optional>

namespace touchline::simulated {

tl::expected<std::string, refusal> simulated_client::round_trip(
  std::string id, uint32_t number, std::shared_ptr<const google::protobuf::Message> body) {
  if (auto unknown = actors::check_in_catalogue(number, *body))
    return tl::unexpected{std::move(*unknown)};
  const auto to = catalogue_data::first_address_of(*catalogue_data::find(number), *body);
  if (!to)
    return refuse(to.error().code, to.error().text);
  header head;
  head.to = *to;
  head.id = head.correlation = id.empty() ? fmt::format("{}-{}", name_, ++sent_) : std::move(id);
  head.time_ms = cluster_.calendar().now_ms();
  head.deadline_ms = head.time_ms + actors::client_options{}.deadline_ms;
  auto outcome = send_until_answered(head, number, body);
  if (!outcome.ok())
    return refuse(outcome.code, outcome.text);
  return std::move(outcome.body);
}

answer simulated_client::send_until_answered(
  const header& head, uint32_t number,
  const std::shared_ptr<const google::protobuf::Message>& body) {
  constexpr int64_t resend_us = 100 * millisecond;
  // Answers to earlier copies can arrive after this function has returned.
  const auto outcome = std::make_shared<std::optional<answer>>();
  const auto take = [outcome](const answer& x) {
    if (x.repeated || !(is_retryable(x.code) || x.code == STORAGE_FAILED))
      *outcome = x;
  };
  const auto end_us = cluster_.now_us() + (head.deadline_ms - head.time_ms) * millisecond;
  while (!*outcome && !is_stopped_() && cluster_.now_us() < end_us) {
    const auto node = static_cast<uint32_t>(cluster_.chance().between(1, cluster_.nodes()));
    cluster_.send(node, head, number, body, take);
    cluster_.run_until([&] { return *outcome || is_stopped_(); }, resend_us);
  }
  const auto why = is_stopped_() ? actors::attempt_stopped()
                                 : refusal{DEADLINE_EXCEEDED, head.to + " did not answer in time."};
  return outcome->value_or(answer{head.id, why.code, why.text, {}});
}

} // namespace touchline::simulated
