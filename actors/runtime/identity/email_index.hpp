// The accounts that share one email address. Address: email-index/DIGEST. Each account reports its
// own changes. The HTTP gateway adds the accounts of earlier releases once, and records that in
// email-index/status.
#pragma once

#include "actors/runtime/identity/email_index.pb.h"
#include "messages/runtime/email_index.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace touchline::actors {

/// Accounts that are indexed for one address. Later ones sign in with their user names.
inline constexpr int max_accounts_per_email = 64;

/// The key of the entity that knows whether the index is complete.
inline constexpr const char* email_index_status = "status";

/// An address's key in the index. It ignores letter case and whatever `tidy_mail_address` removes.
std::string email_digest(std::string_view address);

/// The messages that move an account from one address to another. Either may be empty.
std::vector<EmailIndexLink> email_index_changes(const std::string& account, std::string_view before,
                                                std::string_view after);

/// The kind "email-index" of the context "identity".
struct email_index {
  static constexpr std::string_view kind = "email-index";
  using state = EmailIndexState;
  using event = EmailIndexEvent;
  using messages = message_list<EmailIndexLink, EmailIndexComplete, EmailIndexGet>;

  /// Does nothing if the entry is already as asked, or is full.
  static decided<event> decide(const state&, const EmailIndexLink&, const header&);
  static decided<event> decide(const state&, const EmailIndexComplete&, const header&);
  static decided<event> decide(const state&, const EmailIndexGet&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
