// A store gives a stream in pages; this reads all of them.
#pragma once

#include "messages/runtime/record.pb.h"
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

/// Gives `visit` each record from `next` on that has `part` in its bytes and can be parsed.
template <class Visit>
storage::result<void> read_matching_records(const storage::store& from, const std::string& address,
                                            std::uint64_t next, std::string_view part,
                                            const Visit& visit) {
  Record record;
  return read_whole_stream(from, address, next, [&](std::uint64_t, std::string_view bytes) {
    if (bytes.find(part) != std::string_view::npos
        && record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      visit(record);
    return true;
  });
}

} // namespace touchline::nodes
