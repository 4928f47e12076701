#include "nodes/cluster/membership/directory_owner.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/application/application_name.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/security/fallback_socket.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "storage/encryption/directory_key.hpp"

#include <fmt/format.h>

#include <sstream>
#include <string>
#include <utility>

namespace touchline::cluster {

namespace {

storage::result<bool> is_unused(const storage::store& store) {
  const auto partitions = store.meta(partitions_row);
  if (!partitions)
    return tl::unexpected{partitions.error()};
  if (*partitions)
    return false;
  return store.addresses({}, {}, 1).map([](const auto& found) { return found.empty(); });
}

storage::result<void> check_owner(const storage::store& store, const std::filesystem::path& path) {
  const auto owner = store.meta(application_row);
  if (!owner)
    return tl::unexpected{owner.error()};
  auto wrong
    = nodes::check_application_name(owner->value_or(""), "the data directory " + path.string());
  if (!wrong)
    return {};
  if (!*owner) {
    const auto unused = is_unused(store);
    if (!unused)
      return tl::unexpected{unused.error()};
    if (*unused)
      return {};
  }
  // Callers add the full stop to a storage error.
  if (wrong->ends_with('.'))
    wrong->pop_back();
  return tl::unexpected<storage::storage_error>{
    {storage::error_code::incompatible, std::move(*wrong)}};
}

storage::result<void> check_directory_revision(const storage::store& store,
                                               const std::filesystem::path& path) {
  return directory_revisions(store).and_then([&path](
                                               revision_pair needed) -> storage::result<void> {
    if (current_revisions().includes(needed))
      return {};
    return tl::unexpected<storage::storage_error>{
      {storage::error_code::incompatible,
       "the data directory " + path.string() + " has been upgraded to a version newer than "
         + nodes::program_version()
         + "; reinstall the newer version, or restore a backup made by this version"}};
  });
}

} // namespace

storage::result<std::unique_ptr<storage::lmdb_store>> open_own_directory(
  storage::lmdb_options options, const std::filesystem::path& original) {
  // That server's lock is on a file that is no longer in the directory, or the server cannot be
  // found there. Opening the directory would read other data than it has, or create an empty one.
  if (const auto server = nodes::find_hidden_server(options.path))
    return tl::unexpected<storage::storage_error>{
      {storage::error_code::in_use, "the data directory " + options.path.string()
                                      + " is in use by process " + std::to_string(server->process)
                                      + "; stop that process or choose another directory"}};
  // The store keeps a copy of its options, which must not refer to this function's variables.
  const auto partitions = std::make_shared<std::optional<std::uint32_t>>();
  options.precondition
    = [path = original.empty() ? options.path : original, groups = options.groups,
       partitions](const storage::store& store) -> storage::result<void> {
    if (auto usable
        = check_owner(store, path).and_then([&] { return check_directory_revision(store, path); });
        !usable || groups == 0)
      return usable;
    const auto stored = stored_partitions(store);
    if (!stored)
      return tl::unexpected{stored.error()};
    if (stored->value_or(groups) == groups)
      return {};
    // Stop before the store adds up all of its content for the wrong partitions.
    *partitions = *stored;
    return tl::unexpected<storage::storage_error>{{storage::error_code::incompatible, {}}};
  };
  auto store = storage::lmdb_store::open(options);
  const auto other = *partitions;
  if (!other)
    return store;
  sum_by_partition(options, *other);
  return open_own_directory(std::move(options), original);
}

void sum_by_partition(storage::lmdb_options& options, std::uint32_t partitions) {
  options.groups = partitions;
  options.group_of = [partitions](std::string_view address) {
    return std::size_t{actors::partition_of(address, partitions)};
  };
}

storage::result<std::optional<std::uint32_t>> stored_partitions(const storage::store& store) {
  return store.meta(partitions_row).map([](const auto& row) -> std::optional<std::uint32_t> {
    if (!row)
      return std::nullopt;
    return static_cast<std::uint32_t>(std::stoul(*row));
  });
}

storage::result<void> check_directory_owner(const std::filesystem::path& directory,
                                            const storage::store_keys& keys) {
  if (const auto taken = storage::take_with_keys(directory, keys);
      !taken && taken.error().code == storage::error_code::incompatible)
    return tl::unexpected{taken.error()};
  storage::result<void> checked;
  storage::lmdb_options options;
  options.keys = keys;
  options.path = directory;
  // The precondition always fails, so that the store is not opened for writing.
  options.precondition = [&](const storage::store& store) -> storage::result<void> {
    if (auto owner = check_owner(store, directory);
        !owner && owner.error().code == storage::error_code::incompatible)
      checked = std::move(owner);
    return tl::unexpected<storage::storage_error>{{storage::error_code::incompatible, {}}};
  };
  static_cast<void>(storage::lmdb_store::open(options));
  return checked;
}

void put_directory_owner(storage::write_batch& batch) {
  batch.put_meta(application_row, nodes::installed_application().name);
}

// Release 0.4.0 takes the row's first number for the application's revision, and ignores the rest.
// From runtime revision 5 on, that number is one that no program has, and the real ones follow.
storage::result<revision_pair> directory_revisions(const storage::store& store) {
  return store.meta(storage::revision_row).map([](const std::optional<std::string>& row) {
    if (!row)
      return revision_pair{};
    std::istringstream numbers{*row};
    revision_pair out{0, touchline_0_4};
    if (numbers >> out.application && out.application == UINT32_MAX)
      numbers >> out.application >> out.runtime;
    return out;
  });
}

void put_directory_revisions(storage::write_batch& batch, revision_pair needed) {
  batch.put_meta(storage::revision_row,
                 needed.runtime > touchline_0_4
                   ? fmt::format("{} {} {}", UINT32_MAX, needed.application, needed.runtime)
                   : std::to_string(needed.application));
}

bool has_never_joined(const storage::store& store) {
  const auto groups = store.groups();
  const auto addresses = store.addresses({}, {}, 1);
  const auto map = store.meta(map_row);
  return groups && groups->empty() && addresses && addresses->empty() && map && !*map;
}

ClusterMap stored_map(const storage::store& store) {
  ClusterMap seen;
  ClusterMap own;
  if (!seen.ParseFromString(store.meta(map_row).value_or(std::nullopt).value_or("")))
    seen.Clear();
  const auto replicated = store.read_snapshot(map_address).value_or(std::nullopt);
  return replicated && replicated->position > seen.version()
             && own.ParseFromString(replicated->bytes)
           ? own
           : seen;
}

} // namespace touchline::cluster
