#include "nodes/command_line/sandbox/backup_restore.hpp"

#include "nodes/access/common_options.hpp"
#include "nodes/command_line/sandbox/confinement.hpp"
#include "nodes/configuration/settings_environment.hpp"
#include "nodes/security/child_process.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

namespace touchline::sandbox {

namespace {

/// The program's own variables would name the real log, keys and collector.
std::vector<std::string> variables_for_restore(const std::filesystem::path& folder) {
  std::vector<std::string> out{"TMPDIR=" + folder.string()};
  const auto own = nodes::variable_of_setting({});
  for (auto* const* entry = environ; *entry; ++entry)
    if (const std::string_view x{*entry}; !x.starts_with(own) && !x.starts_with("TMPDIR="))
      out.emplace_back(x);
  return out;
}

} // namespace

int restore_for_sandbox(const std::filesystem::path& program, std::vector<std::string> words,
                        const std::filesystem::path& directory) {
  words.insert(words.begin(), {program.string(), "restore", "--data-dir", directory.string()});
  auto variables = variables_for_restore(directory.parent_path());
  const auto child = ::fork();
  if (child == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    ::dup2(STDERR_FILENO, STDOUT_FILENO);
    confine_writes(directory.parent_path());
    ::execve(program.c_str(), nodes::exec_words(words).data(), nodes::exec_words(variables).data());
    ::_exit(nodes::fail("Cannot run " + program.string() + '.'));
  }
  int status = 0;
  if (child < 0 || ::waitpid(child, &status, 0) < 0)
    return nodes::fail("Cannot run " + program.string() + '.');
  if (WIFSIGNALED(status))
    return nodes::fail("The restore was killed by signal " + std::to_string(WTERMSIG(status))
                       + '.');
  return WEXITSTATUS(status);
}

} // namespace touchline::sandbox
