#include "storage/encryption/directory_key.hpp"

#include "storage/encryption/value_cipher.hpp"
#include "storage/lmdb/page_check.hpp"

namespace touchline::storage {

result<std::string> key_id_of(const std::filesystem::path& directory) {
  return check_data_file(directory / "data.mdb", check_depth::metadata).map([](const auto& report) {
    return value_cipher::key_id_in(report.key_row);
  });
}

result<encryption_key> key_for(const std::filesystem::path& directory, const std::string& id,
                               const store_keys& keys) {
  if (const auto* key = keys.find(id))
    return *key;
  auto text = "the data directory " + directory.string() + " is encrypted with the key " + id;
  if (keys.current)
    text += ", but the configured key is " + keys.current_id()
            + "; configure the right key, or add it as the old key to rotate it";
  else if (!keys.old.empty())
    text
      += ", but the configured old key is " + keys.old.front().id() + "; configure the right key";
  else
    text += ", but no key is configured; use a configuration with touchline.encryption, or name "
            "the key file in TOUCHLINE_KEY_FILE";
  return tl::make_unexpected(storage_error{error_code::incompatible, std::move(text)});
}

result<data_directory> take_with_keys(const std::filesystem::path& directory,
                                      const store_keys& keys) {
  return data_directory::take(directory, [&]() -> result<void> {
    // Damage is reported when the store is opened.
    const auto id = key_id_of(directory).value_or("");
    return id.empty() ? result<void>{} : key_for(directory, id, keys).map([](const auto&) {});
  });
}

} // namespace touchline::storage
