#include "nodes/records/directory_copy.hpp"

#include "storage/encryption/directory_key.hpp"
#include "storage/private_files.hpp"

#include <system_error>

namespace touchline::nodes {

namespace fs = std::filesystem;

tl::expected<std::unique_ptr<directory_copy>, std::string> directory_copy::make(
  const fs::path& directory, const fs::path& to, const storage::store_keys& keys,
  const std::string& advice) {
  auto taken = storage::take_with_keys(directory, keys);
  if (!taken)
    return tl::unexpected{
      taken.error().text
      + (taken.error().code == storage::error_code::incompatible ? "." : advice)};
  std::unique_ptr<directory_copy> out{new directory_copy};
  out->path_ = to;
  std::error_code failed;
  fs::remove_all(to, failed);
  if (!failed)
    failed = storage::create_private_directory(to, storage::new_owner::owner_of_parent);
  for (auto& file : {taken->data_file(), taken->journal_file()})
    if (!failed && fs::exists(file, failed))
      fs::copy_file(file, to / file.filename(), failed);
  if (failed)
    return tl::unexpected{"Cannot copy the data to " + to.string()
                          + " for reading: " + failed.message() + '.'};
  return out;
}

directory_copy::~directory_copy() {
  std::error_code ignored;
  fs::remove_all(path_, ignored);
}

} // namespace touchline::nodes
