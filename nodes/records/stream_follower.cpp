#include "nodes/records/stream_follower.hpp"

#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/redaction_editor.hpp"

#include <vector>

namespace touchline::nodes {

namespace {

/// Takes the place of a message in a call's key, so that a fault in a reader's own code does not
/// keep the entity from being loaded. The keys of real messages are odd.
constexpr std::uint64_t stream_reader_key = 2;

/// Callers retry `in_use`. A stream on which `apply` fails is as unreadable as a damaged one.
storage::storage_error replay_error(const refusal& why) {
  return {why.code == UNAVAILABLE ? storage::error_code::in_use : storage::error_code::damaged,
          why.text.text()};
}

/// Like `read_whole_stream`, but `visit` runs under the guard and outside the store's read.
storage::result<void> read_stream_guarded(
  const storage::store& from, const std::string& address, std::uint64_t next,
  const std::function<bool(std::uint64_t, const std::string&)>& visit) {
  const auto guard = actors::handler_guard::of_process();
  actors::handler_call call{address, actors::load_key(address)};
  call.key.message = stream_reader_key;
  for (auto goes_on = true; goes_on;) {
    std::vector<std::pair<std::uint64_t, std::string>> page;
    const auto progress = from.read_stream(address, next, {},
                                           [&page](std::uint64_t position, std::string_view bytes) {
                                             page.emplace_back(position, bytes);
                                             return true;
                                           });
    if (!progress)
      return tl::unexpected{progress.error()};
    const auto done = actors::replay_guarded(
      guard.get(), call, page.size(), [&page](std::size_t i) { return page[i].first; },
      [&](std::size_t i) { return goes_on = visit(page[i].first, page[i].second); });
    if (!done)
      return tl::unexpected{replay_error(done.error())};
    goes_on = goes_on && !progress->at_end;
    next = progress->next_position;
  }
  return {};
}

} // namespace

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
    return read_stream_guarded(
      from, address, place.position + 1, [&](std::uint64_t position, const std::string& bytes) {
        const auto is_valid = record.ParseFromString(bytes);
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
