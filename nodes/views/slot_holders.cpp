#include "nodes/views/slot_holders.hpp"

#include <xxhash.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace touchline::nodes {

slot_holders::slot_holders(std::vector<uint32_t> members) : members_{std::move(members)} {
  std::ranges::sort(members_);
}

std::vector<uint32_t> slot_holders::ranking(uint32_t slot) const {
  std::vector<std::pair<uint64_t, uint32_t>> scored;
  scored.reserve(members_.size());
  for (const auto member : members_) {
    const std::array pair{slot, member};
    scored.emplace_back(XXH3_64bits(pair.data(), sizeof pair), member);
  }
  std::ranges::sort(scored);
  return scored | std::views::values | std::ranges::to<std::vector>();
}

view_slots slot_holders::slots_of(uint32_t member) const {
  view_slots out;
  for (uint32_t slot = 0; slot < view_slot_count; ++slot)
    out[slot] = std::ranges::contains(ranking(slot) | std::views::take(view_copies), member);
  return out;
}

view_slots slot_holders::first_choice_of(uint32_t member,
                                         const std::function<bool(uint32_t)>& is_available) const {
  view_slots out;
  for (uint32_t slot = 0; slot < view_slot_count; ++slot) {
    const auto all = ranking(slot);
    const auto first
      = std::ranges::find_if(all, [&](uint32_t x) { return x == member || is_available(x); });
    out[slot] = first != all.end() && *first == member;
  }
  return out;
}

} // namespace touchline::nodes
