#include "actors/runtime/time/timer_flow.hpp"

#include <xxhash.h>

#include <charconv>

namespace touchline::actors {

std::string deadline_id(int64_t deadline_ms) {
  return std::string{deadline_prefix} + std::to_string(deadline_ms);
}

std::string timer_id(int64_t deadline_ms, std::string_view address) {
  return deadline_id(deadline_ms) + '/'
         + std::to_string(XXH3_64bits(address.data(), address.size()));
}

int64_t deadline_of_flow(std::string_view correlation) {
  int64_t deadline_ms = 0;
  if (correlation.starts_with(deadline_prefix))
    std::from_chars(correlation.data() + deadline_prefix.size(),
                    correlation.data() + correlation.size(), deadline_ms);
  return deadline_ms;
}

} // namespace touchline::actors
