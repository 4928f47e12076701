#include "nodes/records/stream_follower.hpp"

#include "actors/runtime/entities/redaction_editor.hpp"
#include "nodes/records/whole_stream.hpp"

namespace touchline::nodes {

storage::result<void> follow_stream(const storage::store& from, const std::string& address,
                                    stream_place& place, std::uint64_t last,
                                    const std::function<void()>& restart,
                                    const std::function<void(const Record*)>& take) {
  Record record;
  auto is_outdated = place.position > last;
  const auto read = [&]() -> storage::result<void> {
    if (place.position >= last)
      return {};
    // A rewrite that is recorded up to `last` was complete before this call, so a reader that
    // starts from nothing sees its result.
    const auto has_earlier_records = place.position > 0;
    return read_whole_stream(
      from, address, place.position + 1, [&](std::uint64_t position, std::string_view bytes) {
        const auto is_valid = record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
        is_outdated = has_earlier_records && is_valid && actors::is_redaction(record);
        if (is_outdated)
          return false;
        // Positions are never reused, so a stream that was deleted goes on after a gap or its end.
        if (place.position > 0 && (place.has_ended || position != place.position + 1))
          restart();
        place = {position, is_valid && record.ends_entity()};
        take(is_valid ? &record : nullptr);
        return position < last;
      });
  };
  if (auto done = read(); !done || !is_outdated)
    return done;
  restart();
  place = {};
  return read();
}

} // namespace touchline::nodes
