// The queue of erasures. Its stream is the permanent list of them, without any names.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "touchline/entity.hpp"

#include <string_view>

namespace touchline::actors {

/// Erasures that can wait at the same time. A further order is refused.
inline constexpr int max_pending_erasures = 1'000;

inline constexpr std::string_view erasure_ledger_address = "erasures/cluster";

/// The kind "erasures" of the context "operations".
struct erasure_ledger {
  static constexpr std::string_view kind = "erasures";
  using state = Erasures;
  using event = ErasureEvent;
  using messages = message_list<ErasureOrder, ErasureAdvance, ErasureList>;

  static decided<event> decide(const state&, const ErasureOrder&, const header&);
  static decided<event> decide(const state&, const ErasureAdvance&, const header&);
  static decided<event> decide(const state&, const ErasureList&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
