// Runs a server that has the process to itself.
#pragma once

#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/command_line/serving/server_host.hpp"
#include "nodes/command_line/serving/server_observer.hpp"
#include "nodes/command_line/serving/service_notice.hpp"

#include <memory>

namespace touchline::nodes {

/// Obeys signals, prints failures and informs the service manager. Create it before any thread.
class process_host final : public server_host {
public:
  /// `id` is the node's in `config`, or 0 for a single server.
  process_host(const configuration& config, uint32_t id);

  bool wait_for_stop(int timeout_ms) override { return signals_.wait(timeout_ms); }
  void on_delay(const refusal& why) override;
  void on_failure(const refusal& why) override;

  /// The code of the server's failure, or OK.
  ErrorCode outcome() const noexcept { return outcome_; }

private:
  void on_start(const running_server& server) override;
  void on_poll(const running_server& server) override;
  void on_end(server_end why) override;
  void reload() const;

  service_notice manager_;
  const end_signals signals_;
  const running_server* server_ = nullptr;
  int64_t started_ms_ = 0;
  ErrorCode outcome_ = OK;
  /// The application's; may be null.
  std::shared_ptr<server_observer> observer_;
};

} // namespace touchline::nodes
