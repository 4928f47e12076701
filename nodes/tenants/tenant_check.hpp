// Checks every record of a tenant's file before anything is changed, and notes what loading it
// needs to know.
#pragma once

#include "nodes/tenants/tenant_file.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Messages that a file may have to deliver. A cluster that works has a few.
inline constexpr size_t max_undelivered_file_messages = 16'384;

/// Pairs of a sender and a receiver that the check remembers, and messages to other tenants.
inline constexpr size_t max_file_links = 2'000'000;

/// What the check found out, in the file's own numbering.
struct checked_entity {
  /// The numbers of its messages to receivers outside the file, in order. They are not loaded.
  std::vector<uint64_t> dropped_messages;
  /// The first record with a message that has not been handled; 0 for none.
  uint64_t first_undelivered = 0;
  /// False if it has only the placeholder of an earlier load.
  bool has_data = false;
  /// Of an account.
  std::string email;
};

/// By address.
using checked_entities = std::map<std::string, checked_entity, std::less<>>;

/// Refuses a file with an event that does not apply, a message that was handled but not sent, or an
/// account, message or state that reaches beyond its tenants.
tl::expected<checked_entities, refusal> check_tenant_file(const tenant_file& file,
                                                          file_source source);

/// Makes a cause anonymous unless its sender's record is part of the file. The receiver must not
/// remember such a message's number: the sender on the new server may use it again.
void detach_foreign_cause(const tenant_file& file, Cause& cause);

} // namespace touchline::nodes
