// The routes and queries of entry forms.
#pragma once

#include "server/shared/gateway/league_services.hpp"

#include <functional>
#include <optional>

namespace touchline::server {

/// Applications that one gateway accepts in an hour. A club may enter many teams at once.
inline constexpr uint32_t max_entries_per_ip_address = 20;
inline constexpr uint32_t max_entries_per_recipient = 10;
inline constexpr uint32_t max_entries_per_league = 120;

/// A league's unconfirmed applications, unless its daily email quota is lower, and its other ones.
inline constexpr uint32_t max_unconfirmed_entries = 500;
inline constexpr uint32_t max_confirmed_entries = 2'000;

/// Undecided applications from one mailbox in one form.
inline constexpr int max_entries_per_mailbox = 5;

/// The routes for applicants, and the service that they need.
void add_entry_routes(application& app);
void start_entries(league_services& services);

/// The lists for administrators and clubs.
void add_entry_queries(application& app);

/// Refuses a new public form on a server without email, and a reason that cannot be emailed.
std::optional<refusal> check_entry_command(const front::exchange& x);

/// Calls `then`. Before a command about a form or an application, it frees the places of erased
/// applications in the sender's name. `services` must outlive the call of `then`.
void free_erased_places(league_services& services, const front::shared_exchange& x,
                        std::function<void()> then);

} // namespace touchline::server
