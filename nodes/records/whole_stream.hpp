// A store gives a stream in pages; this reads all of them.
#pragma once

#include "storage/store.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// Gives `visit` the position and the bytes of each record from `next` on, until it returns false.
template <class Visit>
storage::result<void> read_whole_stream(const storage::store& from, const std::string& address,
                                        std::uint64_t next, const Visit& visit) {
  for (auto goes_on = true;;) {
    auto progress
      = from.read_stream(address, next, {}, [&](std::uint64_t position, std::string_view bytes) {
          goes_on = visit(position, bytes);
          return goes_on;
        });
    if (!progress)
      return tl::unexpected{progress.error()};
    if (!goes_on || progress->at_end)
      return {};
    next = progress->next_position;
  }
}

} // namespace touchline::nodes
