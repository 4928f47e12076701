#include "nodes/backup/restore/restored_directory.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/erasure/restored_erasures.hpp"
#include "nodes/backup/restore/archived_copy.hpp"
#include "nodes/backup/restore/restored_markers.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/founded_directory.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "storage/data_directory.hpp"
#include "storage/private_files.hpp"

#include <system_error>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

/// In the data directory, which may be all that its owner can write to.
constexpr const char* work_name = "restoring";

/// Goes with the object.
class work_folder {
public:
  explicit work_folder(const fs::path& directory) : path_{directory / work_name} { remove(); }
  work_folder(const work_folder&) = delete;
  work_folder& operator=(const work_folder&) = delete;
  ~work_folder() { remove(); }

  fs::path operator/(const char* name) const { return path_ / name; }

private:
  void remove() const {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
  }

  fs::path path_;
};

/// A folder that was not there goes again unless something came of it.
class new_folder {
public:
  explicit new_folder(fs::path path) : path_{std::move(path)} {
    std::error_code ignored;
    is_new_ = !fs::exists(path_, ignored);
  }
  new_folder(const new_folder&) = delete;
  new_folder& operator=(const new_folder&) = delete;
  ~new_folder() {
    std::error_code ignored;
    if (is_new_)
      fs::remove_all(path_, ignored);
  }

  void keep() { is_new_ = false; }

private:
  fs::path path_;
  bool is_new_ = false;
};

tl::expected<std::unique_ptr<storage::lmdb_store>, std::string> open_new(
  const fs::path& path, const directory_request& where) {
  storage::lmdb_options options;
  options.path = path;
  options.keys = where.storage_keys;
  auto store = storage::lmdb_store::open(options);
  if (!store)
    return tl::unexpected{store.error().text + '.'};
  return std::move(*store);
}

/// Fills `to`. The new cluster has this program's revision, which may not have an archive.
tl::expected<rebuilt_league, std::string> build_content(league_records& from,
                                                        const rebuild_request& what,
                                                        const directory_request& where,
                                                        const work_folder& work, storage::store& to,
                                                        std::vector<std::string>& amended) {
  auto notes = open_new(work / "notes", where);
  if (!notes)
    return tl::unexpected{notes.error()};
  if (!cluster::has_archive(current_revision()))
    return rebuild_league(from, what, to, **notes);
  auto records = open_new(work / "records", where);
  if (!records)
    return tl::unexpected{records.error()};
  return rebuild_league(from, what, **records, **notes).and_then([&](const rebuilt_league& built) {
    return delete_erased_entities(**records, where.applied)
      .and_then([&] { return record_as_complete(**records, where.erasures); })
      .and_then([&] { return place_tenant_markers(**records, where.partitions); })
      .map_error([](const auto& x) { return x.text + '.'; })
      .and_then([&] { return where.amend ? where.amend(**records) : std::vector<std::string>{}; })
      .map([&amended](std::vector<std::string> lines) { amended = std::move(lines); })
      .and_then([&] { return copy_archived(**records, to, where.partitions, what.stop); })
      .map([&built] { return built; });
  });
}

/// A service cannot open what root has restored unless it owns it. Returns a warning, or nothing.
std::string give_to_service_user(const fs::path& directory) {
  std::error_code failed;
  const auto real = fs::canonical(directory, failed);
  if (!failed && storage::is_dedicated_directory(real))
    failed = storage::give_to_owner_of_parent(real);
  if (!failed)
    failed = storage::give_files_to_owner(real);
  if (!failed)
    return {};
  return "The files in " + directory.string() + " still belong to root (" + failed.message()
         + "). Use chown -R to give them to the user that runs the node.";
}

} // namespace

tl::expected<void, std::string> check_vacant(const fs::path& directory) {
  std::error_code ignored;
  for (const auto* file : {"data.mdb", "journal"})
    if (fs::exists(directory / file, ignored))
      return tl::unexpected{"There is already data in " + directory.string()
                            + ", and it has not been changed. Specify a new folder with "
                              "--data-dir, or move the existing one away."};
  return {};
}

tl::expected<restored_league, std::string> restore_directory(league_records& from,
                                                             const rebuild_request& what,
                                                             const directory_request& where) {
  new_folder folder{where.directory};
  // If this fails, `take` says why.
  std::ignore
    = storage::create_private_directory(where.directory, storage::new_owner::owner_of_parent);
  auto taken = storage::data_directory::take(where.directory);
  if (!taken)
    return tl::unexpected{taken.error().text + '.'};
  if (auto vacant = check_vacant(where.directory); !vacant)
    return tl::unexpected{vacant.error()};
  const work_folder work{where.directory};
  auto store = open_new(work / "data", where);
  if (!store)
    return tl::unexpected{store.error()};
  std::vector<std::string> notes;
  auto built = build_content(from, what, where, work, **store, notes);
  if (!built)
    return tl::unexpected{built.error()};
  auto problems = extension<tenant_rules>().problems(**store);
  if (!problems)
    return tl::unexpected{problems.error()};
  restored_league out{*built, std::move(*problems), {}};
  out.notes = std::move(notes);
  out.is_empty = built->records == 0 && (built->deleted == 0 || what.wanted);
  if (out.is_empty || (!out.problems.empty() && !where.accept_problems))
    return out;
  if (where.key)
    if (auto kept = where.key->keep_in(where.directory); !kept)
      return tl::unexpected{kept.error().text};
  auto key = identity_key::open(where.directory);
  if (!key)
    return tl::unexpected{key.error().text};
  if (auto founded = cluster::found_directory(**store, where.node, where.partitions, *key);
      !founded)
    return tl::unexpected{founded.error().text + '.'};
  store->reset();
  std::error_code failed;
  fs::rename(work / "data" / "data.mdb", taken->data_file(), failed);
  if (failed)
    return tl::unexpected{"Cannot move the restored data into " + where.directory.string() + ": "
                          + failed.message() + '.'};
  folder.keep();
  out.warning = give_to_service_user(where.directory);
  if (auto synced = taken->sync(); !synced)
    return tl::unexpected{synced.error().text + '.'};
  return out;
}

} // namespace touchline::nodes
