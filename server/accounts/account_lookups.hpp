// Searches the views of accounts. The functions with a `view_reader` block.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "touchline/signing.hpp"
#include "touchline/view.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <string>
#include <vector>

namespace touchline::server {

/// For each email address, the names of a league's accounts that have it and are not suspended.
tl::expected<std::vector<std::vector<std::string>>, refusal> find_accounts_by_email(
  view_reader& views, const std::string& pyramid, const std::vector<std::string>& addresses);

/// A league's club officials who can sign in or have been invited.
tl::expected<std::vector<AccountDetails>, refusal> find_club_officials(view_reader& views,
                                                                       const std::string& pyramid);

/// Whether the server has an operator who can sign in.
tl::expected<bool, refusal> has_active_operator(view_reader& views);

/// Visits a league's accounts that share a telephone number, which is in `contact`.
tl::expected<void, refusal> each_shared_phone(
  view_reader& views, const std::string& pyramid,
  const std::function<bool(const AccountDetails&)>& visit);

/// The view that `each_shared_phone` reads.
void add_shared_phone_view(application& app);

/// The same for "Jo.Smith+cup@example.org" and "josmith@example.org", which often share an inbox.
/// It is too short to identify an address, which must be valid.
uint32_t mailbox_hash(const signing_key& key, const std::string& address);

} // namespace touchline::server
