// A private folder that is removed however the work in it ends.
#pragma once

#include <filesystem>
#include <functional>

namespace touchline::sandbox {

/// Calls `work` in a child process, which gets this one's SIGINT, SIGTERM, SIGHUP and SIGQUIT.
/// Removes the folder once all descendants have ended. Returns the result of `work`, or 128 and the
/// number of a signal. The process must have no other threads.
int run_in_working_folder(const std::function<int(const std::filesystem::path&)>& work);

} // namespace touchline::sandbox
