// The effects and background jobs of a server, on a node in the test's process.
#pragma once

#include "nodes/command_line/serving/node_tasks.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "tests/support/mail/mail_server.hpp"

#include <optional>
#include <utility>

namespace touchline::testing {

inline server::mail_settings mail_settings_for(const mail_server& server) {
  server::mail_settings out;
  out.server = "127.0.0.1";
  out.port = static_cast<uint16_t>(server.port());
  out.encryption = server::mail_encryption::none;
  out.from = "office@league.test";
  out.address = "https://league.test";
  out.letters_per_minute = 6'000;
  return out;
}

/// They run until it is destroyed. All but email need the node's local socket.
class league_jobs {
public:
  explicit league_jobs(nodes::cluster_node& node, std::optional<server::mail_settings> mail = {}) {
    config_.application.emplace<server::league_settings>().mail = std::move(mail);
    tasks_.emplace(node, config_, 0U, std::nullopt);
  }

private:
  nodes::configuration config_;
  std::optional<nodes::node_tasks> tasks_;
};

} // namespace touchline::testing
