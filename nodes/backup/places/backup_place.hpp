// Where backups are kept: a folder or a bucket.
#pragma once

#include "nodes/backup/backup_error.hpp"
#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/places/bucket_connection.hpp"

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline::nodes {

/// A file or object.
struct listed_backup {
  std::string name;
  std::uint64_t bytes = 0;
  /// Empty in a folder.
  std::string etag = {};

  auto operator<=>(const listed_backup&) const = default;
};

/// Indexes of backups in a bucket that were downloaded before.
using index_cache = std::map<listed_backup, std::string>;

/// Indexes beyond this size are downloaded each time.
inline constexpr std::size_t max_index_cache_bytes = std::size_t{32} << 20;

class backup_place {
public:
  /// `name` is a folder, or s3://BUCKET/FOLDER. `cache` may be null, and must outlive the place.
  static backup_result<std::unique_ptr<backup_place>> open(const std::string& name,
                                                           bucket_hooks hooks,
                                                           index_cache* cache = nullptr);

  backup_place(const backup_place&) = delete;
  backup_place& operator=(const backup_place&) = delete;
  virtual ~backup_place() = default;

  /// As the user wrote it.
  const std::string& name() const noexcept { return name_; }

  /// What messages call one of its files.
  std::string name_of(const std::string& file) const {
    return (std::filesystem::path{name_} / file).string();
  }

  /// Whether records can be read without downloading them.
  virtual bool is_local() const noexcept = 0;

  /// Comes before any change. Creates a folder, and locks it as long as this object lives; fails
  /// with `other_writer` if another process has the lock. A bucket has none: see `publish`.
  virtual backup_result<void> begin_writing() = 0;

  /// The files with this extension, in no order; none for a folder that does not exist.
  virtual backup_result<std::vector<listed_backup>> list(std::string_view extension) = 0;

  /// Where a file is on this machine after `fetch`, and before `store`.
  virtual std::filesystem::path local_file(const std::string& file) const = 0;

  virtual backup_result<void> fetch(const std::string& file) = 0;

  /// Stores a new file durably.
  virtual backup_result<void> store(const std::string& file) = 0;

  /// A local file that has at least the backup's index.
  virtual backup_result<std::filesystem::path> index_file(const listed_backup& x) = 0;

  /// Makes the files of these backups complete.
  backup_result<void> download(const std::vector<stored_backup>& some);

  /// The local file in which to write a new backup.
  virtual std::filesystem::path file_for(const BackupHead& head) const = 0;

  /// Stores a finished backup durably. Fails with `other_writer` if another process has stored the
  /// same backup meanwhile.
  virtual backup_result<void> publish(const stored_backup& x) = 0;

  virtual backup_result<void> remove(const std::string& file) = 0;

protected:
  explicit backup_place(std::string name) : name_{std::move(name)} {}

private:
  std::string name_;
};

} // namespace touchline::nodes
