// A node's metrics of email.
#pragma once

#include "messages/league/administration/league_effects.hpp"

#include <caf/fwd.hpp>
#include <caf/telemetry/counter.hpp>
#include <caf/telemetry/int_gauge.hpp>

#include <map>
#include <string>

namespace touchline::mail {

/// The counters are thread safe.
class mail_metrics {
public:
  explicit mail_metrics(caf::telemetry::metric_registry& registry);

  /// Updates the gauges with a queue that this node leads, and logs the start and end of its pause.
  /// Null means that the queue is empty or has another leader. Not thread safe.
  void note_queue(const std::string& address, const MailSend* queue);

  caf::telemetry::int_counter* const delivered;
  caf::telemetry::int_counter* const refused;
  caf::telemetry::int_counter* const put_off;

private:
  caf::telemetry::int_gauge* const waiting_;
  caf::telemetry::int_gauge* const failed_;
  caf::telemetry::int_gauge* const paused_;
  /// By address.
  std::map<std::string, MailSend> queues_;
};

} // namespace touchline::mail
