// Erasures with the times at which they were carried out, for applying them to older copies.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "storage/store.hpp"

#include <cstdint>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace touchline::nodes {

inline constexpr std::int64_t not_rewritten_ms = std::numeric_limits<std::int64_t>::max();

struct dated_erasure {
  Erasure erasure;
  /// When the cluster had rewritten its records. A later record is never changed, because the same
  /// name or id in it belongs to somebody else, or to a person who has come back.
  std::int64_t rewritten_ms = not_rewritten_ms;
};

/// By id.
using erasure_list = std::map<std::string, dated_erasure>;

/// Takes the next record of the entity erasures/cluster.
void add_ledger_record(erasure_list& to, std::string_view bytes);

storage::result<erasure_list> read_dated_erasures(const storage::store& from);

/// Returns whether `to` lacked anything.
bool add_erasures(erasure_list& to, const erasure_list& more);

/// How `BackupHead::erased` names an erasure.
std::uint64_t erasure_hash(const std::string& id);

/// The hashes of those that have been rewritten.
std::set<std::uint64_t> rewritten_hashes(const erasure_list& erasures);

} // namespace touchline::nodes
