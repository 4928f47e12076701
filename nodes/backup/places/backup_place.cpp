#include "nodes/backup/places/backup_place.hpp"

#include "nodes/backup/places/bucket.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "nodes/records/temporary_folder.hpp"
#include "storage/data_directory.hpp"
#include "storage/private_files.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <system_error>
#include <tuple>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

class folder_place final : public backup_place {
public:
  explicit folder_place(const std::string& folder) : backup_place{folder}, folder_{folder} {}

  bool is_local() const noexcept override { return true; }

  backup_result<void> begin_writing() override {
    // If this fails, `take` says why.
    std::ignore = storage::create_private_directory(folder_, storage::new_owner::owner_of_parent);
    auto taken = storage::data_directory::take(folder_);
    if (!taken && taken.error().code == storage::error_code::in_use)
      return backup_failure("Another backup is being written to " + name()
                              + ". Wait until it has finished.",
                            backup_error::kind::other_writer);
    if (!taken)
      return backup_failure("Cannot store backups in " + name() + ": " + taken.error().text + '.');
    lock_.emplace(std::move(*taken));
    remove_unfinished();
    // Versions up to 0.2.0 left root's backups unreadable for the folder's owner.
    std::ignore = storage::give_files_to_owner(folder_);
    return {};
  }

  backup_result<std::vector<listed_backup>> list(std::string_view extension) override {
    std::vector<listed_backup> out;
    std::error_code failed;
    std::error_code ignored;
    for (fs::directory_iterator at{folder_, failed}, end; !failed && at != end;
         at.increment(failed))
      if (at->path().extension() == extension)
        out.push_back({at->path().filename().string(), at->file_size(ignored)});
    if (failed == std::errc::not_a_directory)
      return backup_failure(name() + " is a file. Specify the backup folder instead.");
    if (failed && failed != std::errc::no_such_file_or_directory)
      return backup_failure("The folder " + name() + " cannot be read: " + failed.message() + '.');
    return out;
  }

  backup_result<fs::path> index_file(const listed_backup& x) override { return folder_ / x.name; }

  fs::path local_file(const std::string& file) const override { return folder_ / file; }

  backup_result<void> fetch(const std::string&) override { return {}; }

  fs::path file_for(const BackupHead& head) const override {
    return folder_ / (head.since() != 0 ? fixed_backup_name(head) : dated_backup_name(head));
  }

  backup_result<void> publish(const stored_backup& x) override {
    return store(x.file.filename().string());
  }

  backup_result<void> store(const std::string&) override {
    if (!lock_)
      return backup_failure("The folder " + name() + " is not locked.");
    if (auto synced = lock_->sync(); !synced)
      return backup_failure(synced.error().text + '.');
    return {};
  }

  backup_result<void> remove(const std::string& file) override {
    std::error_code failed;
    fs::remove(folder_ / file, failed);
    if (failed)
      return backup_failure("Cannot delete " + name_of(file) + ": " + failed.message() + '.');
    return {};
  }

private:
  /// Of runs that were killed.
  void remove_unfinished() const {
    std::error_code failed;
    std::vector<fs::path> found;
    for (fs::directory_iterator at{folder_, failed}, end; !failed && at != end;
         at.increment(failed))
      for (const std::string extension : {backup_extension, erasure_list_extension})
        if (at->path().filename().string().find(extension + ".part-") != std::string::npos)
          found.push_back(at->path());
    for (auto& file : found)
      fs::remove(file, failed);
  }

  fs::path folder_;
  std::optional<storage::data_directory> lock_;
};

/// Works in a private temporary folder, which it removes in the end.
class bucket_place final : public backup_place {
public:
  bucket_place(const bucket_settings& settings, bucket_hooks hooks,
               std::unique_ptr<temporary_folder> work, index_cache* cache)
    : backup_place{settings.name},
      bucket_{settings, std::move(hooks)},
      work_{std::move(work)},
      cache_{cache ? *cache : own_cache_},
      unused_{std::exchange(cache_, {})} {}
  bucket_place(const bucket_place&) = delete;
  bucket_place& operator=(const bucket_place&) = delete;

  bool is_local() const noexcept override { return false; }

  backup_result<void> begin_writing() override { return {}; }

  backup_result<std::vector<listed_backup>> list(std::string_view extension) override {
    auto objects = bucket_.list();
    if (!objects)
      return tl::unexpected{objects.error()};
    std::vector<listed_backup> out;
    for (auto& x : *objects)
      if (x.name.find('/') == std::string::npos && x.name.ends_with(extension))
        out.push_back({std::move(x.name), x.bytes, std::move(x.etag)});
    return out;
  }

  backup_result<fs::path> index_file(const listed_backup& x) override {
    const auto index = index_of(x);
    if (!index)
      return tl::unexpected{index.error()};
    auto path = work_->path() / x.name;
    auto file = whole_file::create(path, true, storage::private_file_mode);
    if (!file)
      return backup_failure(file.error());
    if (auto done = file->write(*index).and_then([&file] { return file->finish(); }); !done)
      return backup_failure(done.error());
    return path;
  }

  fs::path local_file(const std::string& file) const override { return work_->path() / file; }

  backup_result<void> fetch(const std::string& file) override {
    return bucket_.fetch(file, local_file(file));
  }

  backup_result<void> store(const std::string& file) override {
    return bucket_.store(local_file(file), file);
  }

  fs::path file_for(const BackupHead& head) const override {
    return work_->path() / fixed_backup_name(head);
  }

  backup_result<void> publish(const stored_backup& x) override {
    const auto file = x.file.filename().string();
    // Saves the upload, and narrows the race in a store that ignores conditional writes.
    const auto there = list(backup_extension);
    if (!there)
      return tl::unexpected{there.error()};
    const auto rival = x.head.since() != 0 ? file : file.substr(0, file.find('-') + 1);
    if (std::ranges::any_of(*there, [&rival](auto& y) { return y.name.starts_with(rival); }))
      return backup_failure("Another process wrote backup " + std::to_string(x.head.number())
                              + " to " + name() + " first. Try again.",
                            backup_error::kind::other_writer);
    return store(file);
  }

  backup_result<void> remove(const std::string& file) override { return bucket_.remove(file); }

private:
  backup_result<std::string> index_of(const listed_backup& x) {
    if (const auto known = cache_.find(x); known != cache_.end())
      return known->second;
    auto earlier = unused_.extract(x);
    auto index = earlier ? backup_result<std::string>{std::move(earlier.mapped())}
                         : index_alone(x.bytes, [&](std::uint64_t begin, std::uint64_t end) {
                             return bucket_.read(x.name, begin, end);
                           });
    if (index && cached_bytes_ + index->size() <= max_index_cache_bytes) {
      cached_bytes_ += index->size();
      cache_.emplace(x, *index);
    }
    return index;
  }

  bucket bucket_;
  std::unique_ptr<temporary_folder> work_;
  index_cache own_cache_;
  index_cache& cache_;
  /// Entries go back to the cache when they are used, so those of deleted backups are dropped.
  index_cache unused_;
  std::size_t cached_bytes_ = 0;
};

} // namespace

backup_result<void> backup_place::download(const std::vector<stored_backup>& some) {
  for (const auto& x : some)
    if (auto done = fetch(x.file.filename().string()); !done)
      return done;
  return {};
}

backup_result<std::unique_ptr<backup_place>> backup_place::open(const std::string& name,
                                                                bucket_hooks hooks,
                                                                index_cache* cache) {
  if (!is_bucket(name))
    return std::unique_ptr<backup_place>{std::make_unique<folder_place>(name)};
  const auto settings = bucket_settings::of(name);
  if (!settings)
    return backup_failure(settings.error());
  auto work = std::make_unique<temporary_folder>("touchline-backups");
  if (work->path().empty())
    return backup_failure("A temporary folder for " + name
                          + " cannot be created. Set TMPDIR to a folder with free space.");
  return std::unique_ptr<backup_place>{
    std::make_unique<bucket_place>(*settings, std::move(hooks), std::move(work), cache)};
}

} // namespace touchline::nodes
