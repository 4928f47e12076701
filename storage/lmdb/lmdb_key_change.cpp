#include "storage/lmdb/lmdb_key_change.hpp"

#include "storage/encryption/directory_key.hpp"
#include "storage/lmdb/lmdb_copy.hpp"

namespace touchline::storage {

result<void> check_room_for_key_change(lmdb_environment& env, std::uint64_t journal_bytes) {
  const auto usage = env.usage();
  if (!usage)
    return tl::make_unexpected(usage.error());
  // Encrypted values are longer.
  const auto needed = usage->live_bytes + usage->live_bytes / 4 + 2 * journal_bytes;
  std::error_code unknown;
  const auto available = std::filesystem::space(env.directory().path(), unknown).available;
  if (unknown || available >= needed)
    return {};
  return tl::make_unexpected(storage_error{
    error_code::disk_full, "changing the encryption of " + env.directory().path().string()
                             + " needs room for a copy of its data; free at least "
                             + std::to_string(((needed - available) >> 20) + 1)
                             + " MiB, or go back to the earlier encryption settings"});
}

result<void> replace_data_file(lmdb_environment& env, const store_keys& keys,
                               const compaction_options& copying, std::uint64_t plain) {
  const auto& directory = env.directory();
  const auto announce = [&copying] {
    if (copying.before_step)
      copying.before_step(true);
  };
  // These go first, because nothing would remove them after a crash that follows the rename.
  announce();
  if (auto removed = remove_working_copies(directory.path()); !removed)
    return removed;
  std::error_code failed;
  std::filesystem::remove(directory.journal_file(), failed);
  if (failed)
    return tl::make_unexpected(system_error(failed.value(), "remove", directory.journal_file()));
  announce();
  std::optional<value_cipher> cipher;
  if (keys.current)
    cipher.emplace(*keys.current);
  lmdb_copy copy{env, {cipher ? &*cipher : nullptr, cipher ? encrypted_format_of(plain) : plain}};
  auto done = directory.sync().and_then([&copy] { return copy.create(); });
  while (done && !copy.is_complete()) {
    announce();
    // Nobody waits for the disk meanwhile, so the steps can be larger than a compaction's.
    constexpr std::uint64_t steps_per_sync = 8;
    done = copy.advance({}, steps_per_sync * copying.step_bytes);
  }
  return done.and_then([&] { return copy.replace_source({}, announce); }).and_then([&](auto) {
    announce();
    return directory.sync();
  });
}

result<void> change_quarantined_key(
  const std::filesystem::path& directory, const store_keys& keys, bool is_changing,
  const std::function<result<void>(const std::filesystem::path&)>& reopen) {
  const auto path = aside(directory);
  std::error_code ignored;
  const auto has_data = std::filesystem::file_size(path / "data.mdb", ignored) > 0 && !ignored;
  if (!has_data && !std::filesystem::exists(path / "journal", ignored))
    return {};
  const auto id = key_id_of(path);
  // If the data do not say which key they have, it was the directory's own.
  const auto is_due
    = has_data && id ? *id != keys.current_id() && (id->empty() || keys.find(*id)) : is_changing;
  if (!is_due)
    return {};
  auto changed = reopen(path);
  for (const auto* name : {"lock.mdb", "touchline.lock"})
    std::filesystem::remove(path / name, ignored);
  // A journal without records is left beside a new, empty store.
  if (changed)
    std::filesystem::remove(path / "journal", ignored);
  if (changed || changed.error().code != error_code::damaged)
    return changed;
  if (!keys.current)
    return {};
  return tl::make_unexpected(storage_error{
    error_code::incompatible,
    "the quarantined data in " + path.string()
      + " are damaged and cannot be encrypted with the configured key; delete the files in that "
        "folder or move them to a safe place, but keep the folder"});
}

} // namespace touchline::storage
