// The views that every application has.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/subscriptions.hpp"
#include "touchline/view.hpp"

#include <string_view>

namespace touchline::nodes {

/// "en/" for "en/sam", and the whole name if it has no tenant. Groups therefore sort as names do.
std::string_view account_group(std::string_view name);

/// All accounts by name, as account.get returns them.
inline constexpr view<AccountDetails> account_view{"touchline.accounts", account_group};

/// The same for the accounts that belong to no tenant.
inline constexpr view<AccountDetails> global_account_view{"touchline.global-accounts"};

/// The name, position and status of each webhook, by the key of its feed.
inline constexpr view<Subscription> webhook_view{.name = "touchline.webhooks", .is_lazy = true};

/// Puts them before the application's own views, so that they are built first.
void add_built_in_views(detail::application_parts& app);

} // namespace touchline::nodes
