#include "nodes/telemetry/log_exporter.hpp"

#include "messages/runtime/log_context.hpp"
#include "nodes/telemetry/otlp_exporter.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <spdlog/sinks/base_sink.h>
#include <spdlog/spdlog.h>

#include <chrono>
#include <mutex>
#include <string_view>
#include <utility>

namespace touchline::nodes {

namespace {

std::string bounded_line(std::string_view text) {
  constexpr std::string_view ellipsis = "...";
  if (text.size() <= max_sent_log_line_bytes)
    return std::string{text};
  return std::string{text.substr(0, max_sent_log_line_bytes - ellipsis.size())}.append(ellipsis);
}

} // namespace

class log_exporter::sink final : public spdlog::sinks::base_sink<std::mutex> {
public:
  sink(const std::string& endpoint, std::string node)
    : exporter_{std::make_unique<otlp_exporter<log_line>>(
      otlp_options{.endpoint = endpoint,
                   .signal = {"/v1/logs", "rejectedLogRecords", "log lines"},
                   .node = std::move(node),
                   .max_waiting = max_waiting_log_lines,
                   .max_sent = max_sent_log_lines,
                   .sent = &sent_,
                   .dropped = &dropped_})} {}

  /// The exporter ends outside the lock, because its thread may log.
  void close() {
    std::unique_lock guard{mutex_};
    const auto exporter = std::move(exporter_);
    guard.unlock();
  }

  uint64_t sent() const { return static_cast<uint64_t>(sent_.value()); }
  uint64_t dropped() const { return static_cast<uint64_t>(dropped_.value()); }

protected:
  /// Runs on the thread that logs, which knows its flow and trace.
  void sink_it_(const spdlog::details::log_msg& what) override {
    if (!exporter_ || local_logging::is_active())
      return;
    exporter_->take({.time_ns = std::chrono::nanoseconds{what.time.time_since_epoch()}.count(),
                     .level = what.level,
                     .text = bounded_line({what.payload.data(), what.payload.size()}),
                     .flow = bounded_line(log_context::correlation()),
                     .traceparent = log_context::traceparent()});
  }

  /// The logger flushes after every line, and must not wait for the collector.
  void flush_() override {}

private:
  caf::telemetry::int_counter sent_;
  caf::telemetry::int_counter dropped_;
  std::unique_ptr<otlp_exporter<log_line>> exporter_;
};

log_exporter::log_exporter(const trace_settings& settings, std::string node) {
  if (!settings.logs)
    return;
  sink_ = std::make_shared<sink>(settings.endpoint, std::move(node));
  spdlog::default_logger()->sinks().push_back(sink_);
}

/// The sink stays in the logger, whose list cannot be changed while threads may log.
log_exporter::~log_exporter() {
  if (sink_)
    sink_->close();
}

void log_exporter::show_metrics(caf::actor_system& system) const {
  if (!sink_)
    return;
  show_total(system, "log-lines-sent", "Log lines accepted by the collector.", sink_->sent());
  show_total(system, "log-lines-dropped",
             "Log lines dropped because the queue was full or the collector did not accept them.",
             sink_->dropped());
}

} // namespace touchline::nodes
