// A user name can contain its holder's name, so an erased account gets a pseudonym in its place.
#pragma once

#include "messages/runtime/erasure.hpp"

#include <google/protobuf/message.h>

#include <string>
#include <string_view>
#include <vector>

namespace touchline {

/// The address of an account's entity.
std::string account_address(std::string_view account);

/// Keeps the part up to the slash, which is the account's tenant. The rest is a salted hash, by
/// which the account is recognised in an older backup.
std::string pseudonym_of(std::string_view account, std::string_view salt);

/// Whether a user name has the form of a pseudonym.
bool is_pseudonym(std::string_view account);

/// Replaces user names by their pseudonyms.
class account_renamer {
public:
  explicit account_renamer(const EntityRedact& request);

  /// Changes a user name, its entity's address, or the id of a message from that entity. Returns
  /// whether it did.
  bool rename(std::string& value) const;

  /// The same for all string fields of a message and of those within it.
  bool rename(google::protobuf::Message& message) const;

private:
  std::vector<EntityRedact::Rename> renames_;
};

} // namespace touchline
