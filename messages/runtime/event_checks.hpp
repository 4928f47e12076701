// Checks for `apply`. A loaded file can hold events that no handler would have recorded. They
// throw, because `apply` has no result, and the file is then refused.
#pragma once

#include <algorithm>
#include <cstddef>
#include <stdexcept>

namespace touchline {

/// Where the item is that an event refers to by its key.
template <class Items, class Key, class KeyOf>
auto position_of_event(Items& items, const Key& key, KeyOf key_of) {
  const auto at = std::ranges::find(items, key, key_of);
  if (at == items.end())
    throw std::out_of_range{"The event refers to something that does not exist."};
  return at;
}

/// The item that an event refers to by its key.
template <class Items, class Key, class KeyOf>
auto& item_of_event(Items& items, const Key& key, KeyOf key_of) {
  return *position_of_event(items, key, key_of);
}

/// A size or index from an event, before a list is extended to it.
inline int size_in_event(std::size_t size, std::size_t limit) {
  if (size > limit)
    throw std::out_of_range{"The event has a number that is too large."};
  return static_cast<int>(size);
}

} // namespace touchline
