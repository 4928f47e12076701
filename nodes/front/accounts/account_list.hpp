// The accounts that an administrator has, and the people of a club, for GET /v1/accounts.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstddef>

namespace touchline::front {

/// Accounts on a page at most, and when nobody says how many.
inline constexpr std::size_t max_listed_accounts = 100;

/// `{"accounts":[…],"next":…}` by name, as account.get has each; `next` is null on the last page.
/// The parameters are `pyramid`, `after` and `limit`. FORBIDDEN for a pyramid whose accounts the
/// holder may not read; an administrator of a pyramid gets his own when he names none, and the
/// owner of a team those who act for it as well. Waits for the answers of the identity context.
http_response list_accounts(const http_request& request, const Grant& holder,
                            const storage::store& store, actors::client& client);

/// Whether any account has a password. Waits as well.
tl::expected<bool, problem> has_active_account(const storage::store& store, actors::client& client);

} // namespace touchline::front
