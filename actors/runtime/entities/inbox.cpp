#include "actors/runtime/entities/inbox.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"

#include <fmt/format.h>
#include <xxhash.h>

namespace touchline::actors {

bool is_indexed_sender(std::string_view from) {
  const auto* kind = from.empty() ? nullptr : installed_kinds().find(kind_of(from));
  return kind && kind->workflow;
}

std::string indexed_message_id(std::string_view from, uint64_t sequence) {
  return std::string{runtime_id_prefix} + hex_hash(from, sequence);
}

std::string hex_hash(std::string_view bytes, uint64_t seed) {
  const auto input = fmt::format("{} {}", seed, bytes);
  const auto hash = XXH3_128bits(input.data(), input.size());
  return fmt::format("{:016x}{:016x}", hash.high64, hash.low64);
}

} // namespace touchline::actors
