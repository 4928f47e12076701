// Finds the listeners that may want a record, without decoding the record or visiting the others.
#pragma once

#include "nodes/access/league_event.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

/// The key under which a filter is indexed: an entity's address, a key that events must mention, or
/// a kind of entity. Empty if the filter may want any event.
std::string key_of_filter(const nodes::event_filter& filter);

/// The keys of all filters that may want a record, sorted: the empty key, the record's address and
/// every short text in it, whole and split at slashes. The result points into the arguments.
std::vector<std::string_view> keys_of_record(std::string_view address, std::string_view record);

/// Listeners' numbers by the keys of their filters.
class listener_index {
public:
  void add(const std::string& key, uint64_t listener);
  void remove(const std::string& key, uint64_t listener);

  /// The listeners with one of these keys.
  std::vector<uint64_t> find(const std::vector<std::string_view>& keys) const;

private:
  std::map<std::string, std::set<uint64_t>, std::less<>> by_key_;
};

} // namespace touchline::front
