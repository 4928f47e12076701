// The routes and queries about a league's accounts.
#pragma once

#include "server/shared/gateway/league_route.hpp"

namespace touchline::server {

/// Replaces the gateway's list of accounts by one for administrators and club officials.
void add_account_list_route(front::route_list& routes, league_services& services);

/// The signed-in account's rights, matches and links.
void add_own_account_queries(application& app);

/// The telephone numbers of a match's officials.
void add_contact_query(application& app);

/// The problem with the field `password`, if it is not good enough for a new account.
std::optional<http_problem> check_password_field(const std::string& password);

/// Sets the first password of an account that has signed up, and responds with a token. A repeated
/// request is an ordinary sign-in, which gets `if_used` unless it has the same password. Blocks.
route_response sign_in_new_account(const league_query& query, const std::string& account,
                                   uint64_t invitation, const std::string& password,
                                   const refusal& if_used);

} // namespace touchline::server
