#include "nodes/command_line/serving/key_wait.hpp"

#include "nodes/security/storage_keys.hpp"
#include "touchline/retry_policy.hpp"

#include <spdlog/spdlog.h>

namespace touchline::nodes {

bool wait_for_key_commands(encryption_settings& settings, server_host& host) {
  constexpr int ms_per_second = 1'000;
  const auto is_ending = [&host] { return host.wait_for_stop(0); };
  constexpr retry_policy retries{ms_per_second, max_key_retry_ms};
  for (uint64_t attempt = 1;; ++attempt) {
    const auto fetched = run_key_commands(settings, is_ending);
    if (fetched || is_ending())
      return fetched.has_value();
    const auto delay_ms = static_cast<int>(retries.delay_ms(attempt));
    spdlog::error("waiting for the encryption key, and retrying in {} s: {}",
                  delay_ms / ms_per_second, fetched.error().text);
    host.on_delay({UNAVAILABLE, fetched.error().text});
    if (host.wait_for_stop(delay_ms))
      return false;
  }
}

} // namespace touchline::nodes
