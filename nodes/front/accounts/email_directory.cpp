#include "nodes/front/accounts/email_directory.hpp"

#include "actors/runtime/identity/email_index.hpp"
#include "messages/runtime/mail_address.hpp"
#include "nodes/front/accounts/account_list.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <optional>

namespace touchline::front {

namespace {

constexpr std::size_t index_command_id_bytes = 16;

std::string index_command_id() {
  return "email-index/" + random_hex(index_command_id_bytes);
}

tl::expected<EmailIndexEntry, refusal> read_index_entry(actors::client& client,
                                                        const std::string& digest) {
  EmailIndexGet get;
  get.set_digest(digest);
  const auto reply = client.ask(index_command_id(), get);
  EmailIndexEntry entry;
  if (!reply.ok())
    return refuse(reply.code, reply.text);
  if (!entry.ParseFromString(reply.body))
    return refuse(DAMAGED, "The reply from the email index could not be decoded.");
  return entry;
}

/// The named accounts that exist, in the given order. Fails if any of them cannot be read.
tl::expected<std::vector<AccountDetails>, refusal> read_named_accounts(
  actors::client& client, const std::vector<std::string>& names) {
  std::vector<AccountDetails> out(names.size());
  std::optional<refusal> failure;
  for (std::size_t i = 0; i < names.size(); ++i) {
    AccountGet get;
    get.set_account(names[i]);
    client.post(index_command_id(), get, [&out, &failure, i](const answer& x) {
      if (x.ok())
        out[i].ParseFromString(x.body);
      else if (x.code != NOT_FOUND)
        failure = refusal{x.code, x.text};
    });
  }
  client.finish();
  if (failure)
    return tl::unexpected{*failure};
  std::erase_if(out, [](const AccountDetails& x) { return x.account().empty(); });
  return out;
}

tl::expected<void, refusal> add_to_index(actors::client& client,
                                         const std::vector<AccountDetails>& accounts) {
  tl::expected<void, refusal> out;
  for (const auto& account : accounts)
    for (auto& link : actors::email_index_changes(account.account(), {}, account.mail()))
      client.post(index_command_id(), std::move(link), [&out](const answer& x) {
        if (!x.ok())
          out = refuse(x.code, x.text);
      });
  client.finish();
  return out;
}

tl::expected<void, refusal> index_stored_accounts(nodes::league_access& access,
                                                  actors::client& client) {
  const std::string prefix = "identity/";
  if (const auto written = access.wait_for_kind("identity"); !written)
    return tl::unexpected{written.error()};
  for (std::string after;;) {
    auto page = access.store().addresses(prefix, after, default_listed_accounts);
    if (!page)
      return refuse(UNAVAILABLE, records_unavailable());
    if (page->empty())
      return {};
    after = page->back();
    for (auto& address : *page)
      address.erase(0, prefix.size());
    auto added = read_named_accounts(client, *page).and_then([&client](const auto& accounts) {
      return add_to_index(client, accounts);
    });
    if (!added)
      return added;
  }
}

tl::expected<std::vector<AccountDetails>, refusal> accounts_with_digest(actors::client& client,
                                                                        const std::string& digest) {
  auto out = read_index_entry(client, digest).and_then([&client](const EmailIndexEntry& entry) {
    return read_named_accounts(client, {entry.accounts().begin(), entry.accounts().end()});
  });
  if (!out)
    return out;
  // The index hears of a change a moment after the account does, so the account has the last word.
  std::erase_if(*out,
                [&digest](const auto& x) { return actors::email_digest(x.mail()) != digest; });
  std::ranges::stable_partition(*out, [](const auto& x) { return x.active() && !x.suspended(); });
  out->resize(std::min(out->size(), max_accounts_per_sign_in));
  return out;
}

} // namespace

std::string typed_user_name(std::string_view typed) {
  constexpr std::string_view spaces = " \t\r\n";
  const auto first = typed.find_first_not_of(spaces);
  if (first == std::string_view::npos)
    return {};
  std::string out{typed.substr(first, typed.find_last_not_of(spaces) - first + 1)};
  for (auto& c : out)
    if (c >= 'A' && c <= 'Z')
      c = static_cast<char>(c + ('a' - 'A'));
  return out;
}

problem email_address_in_url(const std::string& route) {
  return wrong(INVALID_ARGUMENT,
               "This URL takes a user name. To use an email address, send it as the field `user` "
               "to "
                 + route + '.',
               "account");
}

void email_directory::find(const shared_exchange& x, const std::string& address,
                           accounts_callback found) {
  if (auto why = check_mail_address(tidy_mail_address(address)))
    return x->refuse(wrong(INVALID_ARGUMENT, *why, "user"));
  auto job = [this, x, digest = actors::email_digest(address), found = std::move(found)] {
    const auto client = services_.client_for({});
    auto accounts
      = complete_index(*client).and_then([&] { return accounts_with_digest(*client, digest); });
    if (!accounts)
      return x->refuse(problem_of(accounts.error()));
    found(std::move(*accounts));
  };
  if (!services_.pools.email_lookups.post(std::move(job), x->request.share))
    x->refuse(wrong(OVERLOADED, server_busy()));
}

/// Runs to its end once in the life of a cluster. Repeating or interrupting it does no harm.
tl::expected<void, refusal> email_directory::complete_index(actors::client& client) {
  if (is_complete_)
    return {};
  const auto status = read_index_entry(client, actors::email_index_status);
  if (!status)
    return tl::unexpected{status.error()};
  if (!status->complete()) {
    if (auto added = index_stored_accounts(services_.access, client); !added)
      return added;
    if (const auto reply = client.ask(index_command_id(), EmailIndexComplete{}); !reply.ok())
      return refuse(reply.code, reply.text);
  }
  is_complete_ = true;
  return {};
}

} // namespace touchline::front
