#include "actors/runtime/entities/event_replay.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::actors {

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

tl::expected<void, refusal> apply_records(const entity_kind& kind, std::unique_ptr<entity>& state,
                                          std::span<const Record> records, handler_guard* guard,
                                          handler_call& call) {
  auto is_recognised = true;
  const auto apply = [&](const Record& x) {
    call.position.store(x.position(), std::memory_order_relaxed);
    if (x.ends_entity())
      state = kind.create();
    else
      is_recognised = std::ranges::all_of(x.event(), [&](auto& y) { return state->apply(y); });
  };
  const auto thrown = [&call](std::string_view what) {
    return refuse(HANDLER_FAILED, fmt::format("`apply` throws on record {} of {}: {}",
                                              call.position.load(), call.address, what));
  };
  try {
    if (guard && !records.empty() && guard->is_suspect(call.key))
      guard->try_first(call, [&] {
        for (const auto& x : records) {
          note_trial_progress(x.position());
          apply(x);
        }
      });
    for (const auto& x : records) {
      handler_guard::run(guard, call, [&] { apply(x); });
      if (!is_recognised)
        return refuse(DAMAGED,
                      fmt::format("Record {} of {} has an event that the entity type {} does not "
                                  "recognise. Restore the data directory from a backup.",
                                  x.position(), call.address, kind.name));
    }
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

} // namespace touchline::actors
