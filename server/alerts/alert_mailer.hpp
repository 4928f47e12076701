// Emails the operator about a server's problems, without using its store or trusting its clock.
#pragma once

#include <cstdint>
#include <memory>

namespace touchline::nodes {
struct configuration;
class server_observer;
} // namespace touchline::nodes

namespace touchline::operator_alerts {

/// The pause after a failed email is `mail.alerts.delay`, and doubles at most this many times.
inline constexpr uint32_t max_retry_doublings = 3;

/// How long an email may hold up a process that is failing, and one that was asked to stop.
inline constexpr int64_t failure_timeout_ms = 10'000;
inline constexpr int64_t stop_timeout_ms = 1'000;

/// Null without the section `mail.alerts`. `id` is the node's, or 0 for a single server.
std::shared_ptr<nodes::server_observer> start_alert_mailer(const nodes::configuration& config,
                                                           uint32_t id);

} // namespace touchline::operator_alerts
