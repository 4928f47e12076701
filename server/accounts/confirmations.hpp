// An administrator can reset another's second factor. So that a stolen session is not enough for
// that, a caller who has a second factor must enter a code before adding an administrator or taking
// over one's account. See docs/adr/0119-second-factor.md.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "server/shared/gateway/gateway_fwd.hpp"
#include "touchline/message.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::server {

/// One code covers the several commands that hand an account over, and their retries.
inline constexpr int64_t confirmation_lifetime_ms = int64_t{5} * 60'000;

/// The route that exchanges a code for a confirmation of the caller's token.
void add_confirmation_route(front::route_list& routes, front::gateway& services);

/// False if the exchange's command needs no confirmation, whatever the accounts' state.
bool may_need_confirmation(const front::exchange& x);

/// Calls `then` if the command needs no confirmation or has one, and otherwise refuses it.
void when_confirmed(front::gateway& services, const std::shared_ptr<front::exchange>& x,
                    std::function<void()> then);

/// Joining two leagues makes the administrators of each into administrators of the other. The
/// caller therefore needs a confirmation, and `other_token` must come from a sign-in for this
/// purpose, if their accounts have a second factor. Blocks.
std::optional<refusal> check_join_confirmed(const front::gateway& services,
                                            const front::exchange& x,
                                            const std::string& other_token);

/// Whether `other_token` is valid and belongs to an administrator of a league. Blocks.
bool is_administrator_token(const front::gateway& services, const front::exchange& x,
                            const std::string& other_token, const std::string& pyramid);

} // namespace touchline::server
