// The settings in the section `front.webhooks`.
#pragma once

#include "nodes/front/webhooks/webhook_url.hpp"

#include <cstdint>
#include <filesystem>

namespace touchline::front {

struct webhook_options {
  /// While it is empty, this gateway calls no webhook.
  allowed_hosts hosts;
  /// How long one call may take.
  int64_t timeout_ms = 10'000;
  /// The delay after the first failure. It doubles with each further one.
  int64_t first_retry_ms = 5'000;
  /// The failures in a row that pause a webhook. With the default delays, that is after a day.
  uint32_t attempts = 34;
  /// The certificate authorities to trust; empty for the system's.
  std::filesystem::path ca;
};

} // namespace touchline::front
