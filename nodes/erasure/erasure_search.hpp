// Narrows an erasure to the entities that it can change, with one fast pass over the tenant.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "storage/store.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>

namespace touchline::nodes {

struct erasure_search {
  /// The erasures' subjects, after `complete_subject`.
  EntityRedact request;
  /// The entities whose records and snapshot have none of the people, with their last positions.
  std::map<std::string, uint64_t> clean_positions;
  /// For other entities: up to this position, a record can change only if it contains one of
  /// `matches`. Empty if there are too many of those to look for.
  std::map<std::string, uint64_t> scanned_positions;
  std::set<std::string> matches;
};

/// For erasures of one tenant. It fails if `stop`, which may be empty, returns true.
storage::result<erasure_search> search_tenant(const storage::store& from,
                                              std::span<const Erasure> erasures,
                                              const std::function<bool()>& stop);

} // namespace touchline::nodes
