#include "nodes/backup/restore/archived_copy.hpp"

#include "actors/runtime/partitions/archiver.hpp"
#include "actors/runtime/partitions/placement.hpp"

#include <utility>

namespace touchline::nodes {

namespace {

/// No command waits for these transactions, so they are larger than those of a running node.
constexpr std::size_t offline_step_operations = 65'536;

tl::expected<void, std::string> commit_step(storage::store& to, const storage::write_batch& batch,
                                            const std::function<bool()>& stop) {
  if (stop())
    return tl::unexpected{std::string{"The rebuild was stopped."}};
  if (batch.empty())
    return {};
  return to.commit({&batch, 1}).map_error([](const auto& x) { return x.text + '.'; });
}

tl::expected<void, std::string> archive_partition(storage::store& store, std::uint32_t partition,
                                                  std::uint32_t partitions,
                                                  const std::function<bool()>& stop) {
  storage::archive_request request;
  request.options.step_operations = request.options.step_id_rows = offline_step_operations;
  request.everything = true;
  request.owner = actors::index_owner_of(partition, partitions);
  request.filter = [partition, partitions](std::string_view address) {
    return actors::partition_of(address, partitions) == partition;
  };
  // Deleting an entity takes several passes.
  for (auto has_changed = false;;) {
    auto step = store.plan_archiving(request);
    if (!step || !step->damage.empty())
      return tl::unexpected{(step ? step->damage.front() : step.error()).text + '.'};
    if (auto done = commit_step(store, step->batch, stop); !done)
      return done;
    has_changed = has_changed || !step->batch.empty();
    if (step->at_end && !std::exchange(has_changed, false))
      return {};
    request.cursor = step->at_end ? std::string{} : std::move(step->next_cursor);
  }
}

} // namespace

tl::expected<void, std::string> copy_archived(storage::store& from, storage::store& to,
                                              std::uint32_t partitions,
                                              const std::function<bool()>& stop) {
  for (std::uint32_t i = 0; i < partitions; ++i)
    if (auto done = archive_partition(from, i, partitions, stop); !done)
      return done;
  for (std::string cursor;;) {
    auto piece = from.copy_content([](std::string_view) { return true; }, cursor,
                                   {.max_records = offline_step_operations});
    if (!piece)
      return tl::unexpected{piece.error().text + '.'};
    if (auto done = commit_step(to, piece->batch, stop); !done || piece->at_end)
      return done;
    cursor = std::move(piece->next_cursor);
  }
}

} // namespace touchline::nodes
