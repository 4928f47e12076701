// The email that tells an account's holder of a change to its address or second factor. Its content
// and recipient are read from the account's own records, so that the queue stores no address, and
// deleting the account or erasing its holder leaves none behind.
#pragma once

#include "server/mail/email_section.hpp"
#include "touchline/entity_access.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <string>

namespace touchline::mail {

/// A change to how an account signs in.
struct security_change {
  enum class kind : uint8_t {
    address_changed,
    address_removed,
    factor_added,
    factor_removed,
    factor_reset
  };

  kind what = kind::address_changed;
  /// The holder's name, address and language before the change. Without an address, which an
  /// erasure removes, there is nobody to tell.
  AccountDetails holder;
  /// The account that made the change. Empty for an operator, and for a command on the server.
  std::string by;
  int64_t time_ms = 0;
};

/// Reads the change in one of an account's records. Blocks. After an error it can be tried again.
tl::expected<security_change, std::string> read_security_change(stored_entities from,
                                                                const std::string& account,
                                                                uint64_t position);

/// `pyramid` is the account's league, whose time zone is used.
email_section security_section(league_news& news, const std::string& pyramid,
                               const security_change& change);

} // namespace touchline::mail
