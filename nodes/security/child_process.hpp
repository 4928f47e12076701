// What is the same wherever a program starts another one.
#pragma once

#include <spawn.h>
#include <sys/wait.h>

#include <csignal>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Arguments or variables as exec takes them. They point into `words`.
inline std::vector<char*> exec_words(std::vector<std::string>& words) {
  std::vector<char*> out;
  for (auto& word : words)
    out.push_back(word.data());
  out.push_back(nullptr);
  return out;
}

/// Attributes with `flags`, for a child that inherits no blocked or ignored signal. The caller
/// destroys them.
inline void init_spawn_attributes(posix_spawnattr_t& attributes, short flags) {
  posix_spawnattr_init(&attributes);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&attributes, &signals);
  sigfillset(&signals);
  posix_spawnattr_setsigdefault(&attributes, &signals);
  posix_spawnattr_setflags(
    &attributes, static_cast<short>(flags | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF));
}

/// A status from waitpid as a shell reports it: the exit status, or 128 plus a signal's number.
inline int shell_status(int wait_status) {
  constexpr int signal_base = 128;
  return WIFSIGNALED(wait_status) ? signal_base + WTERMSIG(wait_status) : WEXITSTATUS(wait_status);
}

} // namespace touchline::nodes
