// Who has held an account. A club's account can pass from one person to the next.
#pragma once

#include "server/people/people_rows.pb.h"
#include "server/people/person.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace touchline::people {

/// Whether an account, or its address, is that of a read-only link.
bool is_link_account(const std::string& account);

/// The account that made a link.
std::string maker_of_link(const std::string& link);

struct account_trace {
  struct name_use {
    int64_t first_ms = 0;
    int64_t last_ms = 0;
    /// When the account was first given this name; 0 if only an appointment has it.
    int64_t given_ms = 0;
    bool has_refereed = false;
    /// The account got this name and a new invitation together, which ended a holder's password.
    bool is_after_handover = false;
    /// The account's rights when it last had this name.
    actors::AccountRights rights;
  };
  std::map<std::string, name_use> names;
  /// Empty if the account does not exist.
  std::string present_name;
  /// Since when it has been suspended or without a team; 0 while it is in use.
  int64_t closed_ms = 0;
};

void add_account_history(const server::EntityPeople& entity, account_trace& out);

/// Names that share a word are taken as spellings of one holder's name, unless the account was
/// handed over between them. The name of a team, which `teams_ever_named` has as its
/// `comparable_name`, is nobody's.
std::vector<person> holders_of(const std::string& account, const account_trace& trace,
                               const std::vector<std::string>& tenants,
                               const std::set<std::string>& teams_ever_named,
                               const std::map<tenant_key, std::string>& team_names);

/// An id that does not show what it stands for: "account-3f9a0c12d4e5".
std::string hashed_id(std::string_view prefix, std::string_view what);

} // namespace touchline::people
