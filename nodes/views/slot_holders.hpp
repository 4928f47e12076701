// Which gateways build which slots of the views. Every gateway works that out for itself, and
// nothing but efficiency depends on their agreeing.
#pragma once

#include "nodes/views/view_slots.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

namespace touchline::nodes {

/// The gateways that build each slot.
inline constexpr std::size_t view_copies = 3;

/// Rendezvous hashing: a gateway that comes or goes changes only its own share of the slots.
class slot_holders {
public:
  /// The node ids of the gateways, in any order.
  explicit slot_holders(std::vector<uint32_t> members);

  /// In ascending order.
  const std::vector<uint32_t>& members() const noexcept { return members_; }

  /// All members. The first `view_copies` hold the slot, and the others stand in for them in turn.
  std::vector<uint32_t> ranking(uint32_t slot) const;

  /// The slots that a member holds.
  view_slots slots_of(uint32_t member) const;

  /// The slots for which it is the first of the available members. It counts as available itself.
  view_slots first_choice_of(uint32_t member,
                             const std::function<bool(uint32_t)>& is_available) const;

private:
  std::vector<uint32_t> members_;
};

} // namespace touchline::nodes
