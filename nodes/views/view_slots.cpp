#include "nodes/views/view_slots.hpp"

#include "actors/runtime/entities/snapshot_version.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "nodes/application/key_encoding.hpp"
#include "nodes/views/viewed_entity.hpp"

#include <climits>

namespace touchline::nodes {

uint32_t slot_of_group(const view<void>& of, std::string_view group) {
  return actors::partition_of(of.group_of ? group : of.name, view_slot_count);
}

uint32_t slot_of_entity(const view<void>& of, std::string_view address) {
  return slot_of_group(of, view_group_of(of, address));
}

view_slots slots_of_read(const view<void>& of, const view_range& range) {
  const auto group = of.group_of ? first_text_of_key(range.prefix.bytes()) : std::string{};
  return group ? view_slots{}.set(slot_of_group(of, *group)) : all_view_slots();
}

std::string encoded_slots(const view_slots& slots) {
  std::string out(view_slot_count / CHAR_BIT, '\0');
  for (uint32_t i = 0; i < view_slot_count; ++i)
    if (slots[i])
      out[i / CHAR_BIT] = static_cast<char>(out[i / CHAR_BIT] | 1 << (i % CHAR_BIT));
  return out;
}

view_slots decoded_slots(std::string_view bytes) {
  view_slots out;
  for (uint32_t i = 0; i < view_slot_count && i / CHAR_BIT < bytes.size(); ++i)
    out[i] = (bytes[i / CHAR_BIT] >> (i % CHAR_BIT) & 1) != 0;
  return out;
}

uint64_t view_build() {
  return std::hash<std::string>{}(actors::program_build()) | 1;
}

} // namespace touchline::nodes
