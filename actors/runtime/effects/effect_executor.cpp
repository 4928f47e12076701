#include "actors/runtime/effects/effect_executor.hpp"

#include "messages/runtime/header.hpp"
#include "messages/runtime/payload.hpp"

#include <caf/detail/scope_guard.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

/// Never destroyed, because an attempt that ignores its stop token can outlive `main`.
std::vector<detail::effect_definition>& effects_of_process() {
  static auto* const effects = new std::vector<detail::effect_definition>;
  return *effects;
}

entity_client*& client_of_thread() {
  thread_local entity_client* client = nullptr;
  return client;
}

} // namespace

std::span<const detail::effect_definition> installed_effects() {
  return effects_of_process();
}

void install_effects(std::vector<detail::effect_definition> effects) {
  effects_of_process() = std::move(effects);
}

const detail::effect_definition* find_effect(uint32_t number) {
  const auto all = installed_effects();
  const auto at = std::ranges::find(all, number, &detail::effect_definition::number);
  return at == all.end() ? nullptr : &*at;
}

refusal attempt_stopped() {
  return {UNAVAILABLE, "The attempt was asked to stop."};
}

attempt_result run_attempt(const detail::effect_definition::function& function,
                           const google::protobuf::Message& body, const effect_attempt& attempt,
                           entity_client* client) {
  // In the test kit, other attempts run on this thread while one waits for a reply.
  const auto restore = caf::detail::make_scope_guard(
    [outer = std::exchange(client_of_thread(), client)] { client_of_thread() = outer; });
  try {
    auto result = function(body, attempt);
    if (result && result->size() > max_message_bytes)
      return refuse(TOO_LARGE, fmt::format("The effect ran, but its reply has {} bytes, and the "
                                           "limit is {}.",
                                           result->size(), max_message_bytes));
    return result;
  } catch (const std::exception& failure) {
    return try_again(failure.what());
  } catch (...) {
    return try_again("The effect threw an unknown exception.");
  }
}

} // namespace touchline::actors

touchline::entity_client& touchline::client_of(const effect_attempt&) {
  auto* client = actors::client_of_thread();
  if (!client)
    throw std::logic_error{"client_of was called outside an attempt. Call it on the thread that "
                           "runs the effect's function."};
  return *client;
}
