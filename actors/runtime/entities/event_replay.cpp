#include "actors/runtime/entities/event_replay.hpp"

#include "actors/runtime/entities/snapshot_version.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::actors {

tl::expected<std::optional<loaded_snapshot>, refusal> load_snapshot(const storage::store& from,
                                                                    const std::string& address,
                                                                    const entity_kind& kind,
                                                                    entity& state,
                                                                    uint64_t max_position) {
  const auto found = from.read_snapshot(address);
  if (!found)
    return tl::unexpected{to_refusal(found.error())};
  const auto& stored = *found;
  if (!stored)
    return std::nullopt;
  loaded_snapshot out{{}, stored->bytes.size()};
  const auto is_parsed = out.snapshot.ParseFromString(stored->bytes);
  out.is_used = is_parsed && stored->position <= max_position && is_current(out.snapshot, kind);
  if (!is_parsed || (out.is_used && !state.load(out.snapshot.state())))
    return refuse(DAMAGED, "The snapshot of " + address + " is not valid for the entity type "
                             + kind.name + ". Restore the data directory from a backup.");
  out.snapshot.clear_state();
  return out;
}

tl::expected<record_page, refusal> read_record_page(const storage::store& from,
                                                    const std::string& address, uint64_t first,
                                                    std::size_t max_records) {
  record_page out;
  uint64_t damaged = 0;
  const auto progress = from.read_stream(
    address, first, {.max_records = max_records}, [&](uint64_t position, std::string_view bytes) {
      auto& x = out.records.emplace_back();
      if (!x.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
          || x.position() != position)
        damaged = position;
      return damaged == 0;
    });
  if (damaged != 0)
    return refuse(DAMAGED, fmt::format("Record {} of {} cannot be parsed. Restore the data "
                                       "directory from a backup.",
                                       damaged, address));
  if (!progress)
    return tl::unexpected{to_refusal(progress.error())};
  out.at_end = progress->at_end;
  return out;
}

tl::expected<void, refusal> replay_guarded(handler_guard* guard, handler_call& call,
                                           std::size_t count,
                                           const std::function<uint64_t(std::size_t)>& position_of,
                                           const std::function<bool(std::size_t)>& apply) {
  auto goes_on = true;
  const auto apply_at = [&](std::size_t i) {
    call.position.store(position_of(i), std::memory_order_relaxed);
    goes_on = apply(i);
  };
  const auto thrown = [&call](std::string_view what) {
    return refuse(HANDLER_FAILED, fmt::format("`apply` throws on record {} of {}: {}",
                                              call.position.load(), call.address, what));
  };
  try {
    if (guard && count > 0
        && (guard->is_suspect(call.key) || guard->is_suspect(load_key(call.address))
            || why_blocked(guard->options(), call.address)))
      guard->try_first(call, [&] {
        for (std::size_t i = 0; i < count && goes_on; ++i) {
          note_trial_progress(position_of(i));
          apply_at(i);
        }
      });
    for (std::size_t i = 0; i < count && goes_on; ++i)
      handler_guard::run(guard, call, [&] { apply_at(i); });
  } catch (const handler_stopped& stopped) {
    const auto is_temporary = stopped.why == handler_stopped::reason::too_many_trials;
    return refuse(is_temporary ? UNAVAILABLE : HANDLER_FAILED, std::string{stopped.what()});
  } catch (const std::exception& failure) {
    return thrown(failure.what());
  } catch (...) {
    return thrown("an unknown exception");
  }
  return {};
}

tl::expected<void, refusal> apply_records(const entity_kind& kind, std::unique_ptr<entity>& state,
                                          std::span<const Record> records, handler_guard* guard,
                                          handler_call& call) {
  auto is_recognised = true;
  const auto position_of = [records](std::size_t i) { return records[i].position(); };
  auto done = replay_guarded(guard, call, records.size(), position_of, [&](std::size_t i) {
    const auto& x = records[i];
    if (x.ends_entity())
      state = kind.create();
    else
      is_recognised = std::ranges::all_of(x.event(), [&](auto& y) { return state->apply(y); });
    return is_recognised;
  });
  if (!done || is_recognised)
    return done;
  return refuse(DAMAGED,
                fmt::format("Record {} of {} has an event that the entity type {} does not "
                            "recognise. Restore the data directory from a backup.",
                            call.position.load(), call.address, kind.name));
}

} // namespace touchline::actors
