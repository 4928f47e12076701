#include "server/shared/email/mail_metrics.hpp"

#include <caf/telemetry/metric_registry.hpp>
#include <spdlog/spdlog.h>

#include <utility>

namespace touchline::mail {

mail_metrics::mail_metrics(caf::telemetry::metric_registry& registry)
  : delivered{registry.counter_singleton("touchline", "mail-delivered",
                                         "Emails that the mail server accepted.", "1", true)},
    refused{registry.counter_singleton(
      "touchline", "mail-refused", "Emails that the mail server rejected permanently.", "1", true)},
    put_off{registry.counter_singleton("touchline", "mail-put-off",
                                       "Failed attempts to send an email that will be retried.",
                                       "1", true)},
    waiting_{registry.gauge_singleton("touchline", "mail-waiting",
                                      "Emails waiting to be sent by this node.")},
    failed_{
      registry.gauge_singleton("touchline", "mail-failed",
                               "Emails that could not be sent. An administrator can resend them.")},
    paused_{registry.gauge_singleton(
      "touchline", "mail-paused",
      "Email queues that are paused because the mail server accepts nothing.")} {}

void mail_metrics::note_queue(const std::string& address, const MailSend* queue) {
  const auto& after = queue ? *queue : MailSend::default_instance();
  const auto before = std::exchange(queues_[address], after);
  if (!queue)
    queues_.erase(address);
  waiting_->inc(int64_t{after.waiting()} - before.waiting());
  failed_->inc(int64_t{after.failed()} - before.failed());
  if (after.has_pause_reason() && !before.has_pause_reason()) {
    paused_->inc();
    spdlog::warn("the email queue of {} is paused and its emails are kept: {}", after.pyramid(),
                 after.pause_reason());
  } else if (!after.has_pause_reason() && before.has_pause_reason()) {
    paused_->dec();
    spdlog::info("the email queue of {} is no longer paused on this node", before.pyramid());
  }
}

} // namespace touchline::mail
