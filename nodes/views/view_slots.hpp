// The units in which gateways divide the views among them. See docs/adr/0150-views-are-divided.md.
#pragma once

#include "touchline/view.hpp"

#include <bitset>
#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::nodes {

inline constexpr uint32_t view_slot_count = 1'024;

using view_slots = std::bitset<view_slot_count>;

inline view_slots all_view_slots() {
  return ~view_slots{};
}

inline bool includes(const view_slots& all, const view_slots& part) {
  return (part & ~all).none();
}

/// A group has the same slot in every view, so few gateways need a tenant's records. A view without
/// groups is one slot, and ignores `group`.
uint32_t slot_of_group(const view<void>& of, std::string_view group);

/// The slot of an entity's rows.
uint32_t slot_of_entity(const view<void>& of, std::string_view address);

/// The slots that a read needs: one, or all if it crosses groups.
view_slots slots_of_read(const view<void>& of, const view_range& range);

std::string encoded_slots(const view_slots& slots);

/// Missing bytes count as zeros.
view_slots decoded_slots(std::string_view bytes);

/// Programs with the same number derive the same rows, and put them into the same slots. Never 0.
uint64_t view_build();

} // namespace touchline::nodes
