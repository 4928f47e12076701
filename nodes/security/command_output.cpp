#include "nodes/security/command_output.hpp"

#include "nodes/security/child_process.hpp"
#include "storage/file_descriptor.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <system_error>

namespace touchline::nodes {

namespace {

/// Starts a shell in a process group of its own. Returns an error of the system, or 0.
int spawn_shell(pid_t& child, std::string command, const std::filesystem::path& folder,
                int output) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  if (!folder.empty())
    posix_spawn_file_actions_addchdir_np(&files, folder.c_str());
  // A node blocks and ignores signals, which the command must not inherit.
  posix_spawnattr_t attributes;
  init_spawn_attributes(attributes, POSIX_SPAWN_SETPGROUP);
  std::string shell = "/bin/sh";
  std::string option = "-c";
  const std::array<char*, 4> arguments{shell.data(), option.data(), command.data(), nullptr};
  const auto error
    = ::posix_spawn(&child, shell.c_str(), &files, &attributes, arguments.data(), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  return error;
}

/// Appends what the pipe holds now, and stops once `out` is longer than `max_bytes`.
void drain_pipe(int pipe, std::string& out, std::size_t max_bytes) {
  for (char byte = 0; out.size() <= max_bytes && ::read(pipe, &byte, 1) == 1;)
    out += byte;
}

tl::unexpected<std::string> not_started(int error) {
  return tl::unexpected{"cannot be started: " + std::generic_category().message(error)};
}

} // namespace

tl::expected<std::string, std::string> command_output(const std::string& command,
                                                      const std::filesystem::path& folder,
                                                      std::int64_t timeout_ms,
                                                      std::size_t max_bytes,
                                                      const std::function<bool()>& stop) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0)
    return not_started(errno);
  const storage::file_descriptor reading{ends[0]};
  // It stays open, so that only output wakes `poll`. The end is the shell's exit, because an agent
  // that the command starts may keep the pipe.
  const storage::file_descriptor writing{ends[1]};
  ::fcntl(reading.get(), F_SETFL, O_NONBLOCK);
  pid_t child = 0;
  if (const auto error = spawn_shell(child, command, folder, writing.get()); error != 0)
    return not_started(error);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds{timeout_ms};
  std::string out;
  int status = 0;
  auto has_ended = false;
  while (!has_ended && out.size() <= max_bytes && std::chrono::steady_clock::now() < deadline
         && !(stop && stop())) {
    constexpr int poll_interval_ms = 10;
    pollfd readable{reading.get(), POLLIN, 0};
    ::poll(&readable, 1, poll_interval_ms);
    has_ended = ::waitpid(child, &status, WNOHANG) != 0;
    drain_pipe(reading.get(), out, max_bytes);
  }
  if (!has_ended) {
    ::kill(-child, SIGKILL);
    ::waitpid(child, &status, 0);
  }
  if (out.size() > max_bytes)
    return tl::unexpected{"printed more than " + std::to_string(max_bytes) + " bytes"};
  if (!has_ended)
    return tl::unexpected{"did not finish within " + std::to_string(timeout_ms) + " ms"};
  if (WIFSIGNALED(status))
    return tl::unexpected{"was killed by signal " + std::to_string(WTERMSIG(status))};
  if (WEXITSTATUS(status) != 0)
    return tl::unexpected{"failed with exit status " + std::to_string(WEXITSTATUS(status))};
  return out;
}

} // namespace touchline::nodes
