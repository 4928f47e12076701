#include "actors/runtime/identity/email_index.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/mail_address.hpp"

#include <algorithm>
#include <array>

#include <sodium.h>

namespace touchline::actors {

std::string email_digest(std::string_view address) {
  auto text = "touchline email index " + tidy_mail_address(address);
  for (auto& c : text)
    if (c >= 'A' && c <= 'Z')
      c = static_cast<char>(c + ('a' - 'A'));
  std::array<unsigned char, crypto_generichash_BYTES_MIN> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(text.data()),
                     text.size(), nullptr, 0);
  std::array<char, 2 * hash.size() + 1> digits{};
  return sodium_bin2hex(digits.data(), digits.size(), hash.data(), hash.size());
}

std::vector<EmailIndexLink> email_index_changes(const std::string& account, std::string_view before,
                                                std::string_view after) {
  std::vector<EmailIndexLink> out;
  if (email_digest(before) == email_digest(after))
    return out;
  const auto add = [&](std::string_view address, bool is_removed) {
    if (address.empty())
      return;
    auto& link = out.emplace_back();
    link.set_digest(email_digest(address));
    link.set_account(account);
    link.set_removed(is_removed);
  };
  add(before, true);
  add(after, false);
  return out;
}

decided<EmailIndexEvent> email_index::decide(const state& now, const EmailIndexLink& message,
                                             const header&) {
  if (auto wrong = check_account(message.account()))
    return refuse(INVALID_ARGUMENT, *wrong);
  const bool is_listed
    = std::ranges::find(now.accounts(), message.account()) != now.accounts().end();
  decision<EmailIndexEvent> result;
  if (message.removed() && is_listed)
    result.events.emplace_back().set_unlinked(message.account());
  if (!message.removed() && !is_listed && now.accounts_size() < max_accounts_per_email)
    result.events.emplace_back().set_linked(message.account());
  return result;
}

decided<EmailIndexEvent> email_index::decide(const state& now, const EmailIndexComplete&,
                                             const header&) {
  decision<EmailIndexEvent> result;
  if (!now.complete())
    result.events.emplace_back().set_completed(true);
  return result;
}

decided<EmailIndexEvent> email_index::decide(const state& now, const EmailIndexGet&,
                                             const header&) {
  EmailIndexEntry entry;
  *entry.mutable_accounts() = now.accounts();
  entry.set_complete(now.complete());
  return decision<EmailIndexEvent>{}.answer_with(entry);
}

void email_index::apply(state& now, const EmailIndexEvent& change) {
  auto& accounts = *now.mutable_accounts();
  switch (change.event_case()) {
    case EmailIndexEvent::kLinked:
      return now.add_accounts(change.linked());
    case EmailIndexEvent::kUnlinked:
      accounts.erase(std::remove(accounts.begin(), accounts.end(), change.unlinked()),
                     accounts.end());
      return;
    case EmailIndexEvent::kCompleted:
      return now.set_complete(true);
    case EmailIndexEvent::EVENT_NOT_SET:
      return;
  }
}

} // namespace touchline::actors
