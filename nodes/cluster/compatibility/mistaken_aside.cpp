#include "nodes/cluster/compatibility/mistaken_aside.hpp"

#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "storage/data_directory.hpp"
#include "storage/journal/redo_journal.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "storage/lmdb/page_check.hpp"

#include <spdlog/spdlog.h>

namespace touchline::cluster {

namespace {

/// Every later release names the application when it names the node. So a store that it has begun
/// after damage or a quarantine never passes for this one.
bool is_empty_store_of_old_release(const storage::store& store) {
  const auto application = store.meta(application_row);
  const auto node = store.meta(node_row);
  return application && !*application && node && *node && has_never_joined(store);
}

bool holds_only_old_empty_store(const std::filesystem::path& directory) {
  std::error_code missing;
  const auto report
    = storage::check_data_file(directory / "data.mdb", storage::check_depth::metadata);
  if (!report || report->fresh || report->format > storage::plain_format)
    return false;
  // If `aside` has no journal, an interrupted attempt has moved it back already.
  if (std::filesystem::exists(storage::aside(directory) / "journal", missing)
      && storage::redo_journal::holds_records(directory / "journal"))
    return false;
  auto is_empty = false;
  storage::lmdb_options options;
  options.path = directory;
  // The precondition always fails, so that the store is not opened for writing.
  options.precondition = [&is_empty](const storage::store& store) -> storage::result<void> {
    is_empty = is_empty_store_of_old_release(store);
    return tl::unexpected<storage::storage_error>{{storage::error_code::incompatible, {}}};
  };
  static_cast<void>(storage::lmdb_store::open(options));
  return is_empty;
}

} // namespace

storage::result<void> undo_mistaken_aside(const std::filesystem::path& directory) {
  const auto folder = storage::aside(directory);
  if (std::error_code missing; !std::filesystem::exists(folder / "data.mdb", missing)
                               || !holds_only_old_empty_store(directory))
    return {};
  const auto report
    = storage::check_data_file(folder / "data.mdb", storage::check_depth::everything);
  // If release 0.2.0 could read the data, it had a real reason to set them aside.
  if (!report || report->format < storage::archive_format)
    return {};
  spdlog::warn("an older version set the data in {} aside because it could not read them; they "
               "are sound, and are being moved back",
               folder.string());
  return storage::move_back_from_aside(directory);
}

} // namespace touchline::cluster
