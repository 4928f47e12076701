// Permissions and ownership of the directories and files that hold league data.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <system_error>

namespace touchline::storage {

/// League data is readable by its owner only.
inline constexpr mode_t private_file_mode = 0600;
inline constexpr mode_t private_directory_mode = 0700;

/// Who owns a directory that root creates.
enum class new_owner : std::uint8_t { creator, owner_of_parent };

/// Creates a directory with `private_directory_mode`, and its missing parents with the usual mode.
/// An existing directory is left as it is.
std::error_code create_private_directory(const std::filesystem::path& path,
                                         new_owner owner = new_owner::creator);

/// Removes the group's and others' permissions from Touchline's files in a data directory or backup
/// folder. The directory itself changes only if it holds nothing else, because it may be a shared
/// one such as a home directory. Failures are ignored: read-only media must stay readable.
void restrict_to_owner(const std::filesystem::path& directory);

/// When this process is root's, gives a file or directory of root to the owner of the directory
/// that it is in, so that a service that runs as that user can use it. Never follows a link.
std::error_code give_to_owner_of_parent(const std::filesystem::path& path);

/// The same for all of Touchline's files in a directory.
std::error_code give_files_to_owner(const std::filesystem::path& directory);

/// Whether a directory holds nothing but its owner's Touchline files, and is not a public one like
/// /tmp.
bool is_dedicated_directory(const std::filesystem::path& directory);

} // namespace touchline::storage
