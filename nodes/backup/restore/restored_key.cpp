#include "nodes/backup/restore/restored_key.hpp"

#include "nodes/security/key_fingerprint.hpp"

#include <system_error>

namespace touchline::nodes {

namespace {

/// Empty if it is not known.
std::string original_fingerprint(const directory_request& where,
                                 const std::vector<stored_backup>& backups) {
  if (where.key)
    return key_fingerprint(*where.key);
  for (const auto& x : backups)
    if (!x.head.key_fingerprint().empty())
      return x.head.key_fingerprint();
  return {};
}

} // namespace

std::string signing_key_note(const directory_request& where,
                             const std::vector<stored_backup>& backups) {
  const std::string consequence
    = "Users must sign in again, and invitations and signed links must be sent again.";
  const auto file = where.directory / identity_key_file;
  if (std::error_code ignored; !std::filesystem::exists(file, ignored))
    return where.key ? "" : "The cluster has a new signing key. " + consequence;
  const auto present = identity_key::open(where.directory);
  // The restore reports an unreadable key.
  if (!present)
    return {};
  const auto original = original_fingerprint(where, backups);
  if (original.empty())
    return "Check that " + file.string()
           + " came from the original cluster. Backups from before Touchline 0.5 do not identify "
             "their signing key.";
  if (original == key_fingerprint(*present))
    return {};
  return "Warning: " + file.string() + " is another cluster's signing key. " + consequence
         + " Anyone who has that key can act as an operator of this cluster. To use a different "
           "key, empty the directory, copy the original identity.key into it if you have it, and "
           "repeat this command.";
}

} // namespace touchline::nodes
