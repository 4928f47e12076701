// The emails that tell the operator about a server's problems. Like the log, they are in English.
#pragma once

#include "server/alerts/alert_book.hpp"
#include "server/shared/email/letter.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::operator_alerts {

/// The kinds of problem that concern the process. The others are those of `problem_board`.
inline constexpr std::string_view exit_problem = "exited";
inline constexpr std::string_view crash_problem = "crashed";
inline constexpr std::string_view start_problem = "start-delayed";

/// "HOST", or "HOST (node ID)" unless `node` is 0.
std::string server_name(uint32_t node);

/// One email with all news, and the other problems that are open.
mail::letter alert_email(const server::mail_settings& settings, const std::string& server,
                         const alert_map& alerts, int64_t now_ms);

/// The email of `alerts test`.
mail::letter test_email(const server::mail_settings& settings, const std::string& server,
                        int64_t now_ms);

} // namespace touchline::operator_alerts
