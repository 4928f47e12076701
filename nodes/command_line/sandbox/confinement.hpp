// Limits that the kernel puts on the calling thread, and on every process that it starts later.
#pragma once

#include <filesystem>

namespace touchline::sandbox {

/// Files can then be created, opened for writing, renamed and deleted only below `folder`. False if
/// the kernel lacks Landlock, or is older than Linux 5.19.
bool confine_writes(const std::filesystem::path& folder);

} // namespace touchline::sandbox
