// What an entity reports about its effects.
#pragma once

#include "messages/runtime/record.pb.h"
#include "touchline/detail/entity_adapter.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::actors {

struct effect_changes {
  std::vector<OpenCall> opened;
  /// The id of a call that has ended; 0 for none.
  uint64_t ended = 0;
  /// `opened` has all pending effects of the entity, which may have been tried before.
  bool is_complete = false;
  /// Whether it has any.
  bool has_calls = false;
  std::optional<standing_effect> standing;
};

} // namespace touchline::actors
