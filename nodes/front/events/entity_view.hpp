// Who sees an entity's live events, and how much of them.
#pragma once

#include "messages/runtime/accounts.hpp"

#include <functional>

namespace touchline::front {

/// The rules for one entity at one moment. Its functions do not block.
struct entity_view {
  /// Whether an account sees the entity's events at all.
  std::function<bool(const Grant& who)> may_follow;
  /// Removes from an event what an account may not see, and returns whether there was anything. No
  /// account may see less than an empty grant does.
  std::function<bool(const Grant& who, google::protobuf::Message& event)> filter;
  /// The rules could not be read, so these are the strictest possible.
  bool is_assumed = false;
  /// The events have no public form, so a webhook without private data does not get them.
  bool is_unpublished = false;
};

} // namespace touchline::front
