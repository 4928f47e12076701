// A workflow's ids and random numbers. Replays depend on these values, so they can never change.
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/workflows/workflow_run.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>

#include <bit>
#include <charconv>

namespace touchline {

/// Draws are counted from the last step, so that a new one changes no value after the next step.
uint64_t actors::workflow_run::random_bits() {
  constexpr size_t hex_digits = 16;
  const auto hash = hex_hash(
    fmt::format("{} {}\n{} {}", program_name(), address_, steps_before_restart_, steps_), draws_++);
  uint64_t bits = 0;
  std::from_chars(hash.data(), hash.data() + hex_digits, bits, hex_digits);
  return bits;
}

std::string detail::uuid_of(uint64_t high, uint64_t low) {
  return fmt::format("{:08x}-{:04x}-4{:03x}-{:04x}-{:012x}", high >> 32U, (high >> 16U) & 0xffffU,
                     high & 0xfffU, (low >> 50U) | 0x8000U, low & 0xffff'ffff'ffffU);
}

uint64_t detail::random_up_to(actors::workflow_context& workflow, uint64_t highest) {
  const auto mask = UINT64_MAX >> std::countl_zero(highest | 1U);
  for (;;)
    if (const auto drawn = workflow.random_bits() & mask; drawn <= highest)
      return drawn;
}

} // namespace touchline
