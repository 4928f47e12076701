#include "nodes/command_line/sandbox/working_folder.hpp"

#include "nodes/access/common_options.hpp"
#include "nodes/records/temporary_folder.hpp"
#include "nodes/security/child_process.hpp"
#include "text/program_name.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <iostream>

namespace touchline::sandbox {

namespace {

int supervise(pid_t child, const sigset_t& signals) {
  int status = 0;
  while (::waitpid(child, &status, WNOHANG) == 0) {
    siginfo_t about{};
    const auto number = ::sigwaitinfo(&signals, &about);
    // The terminal's Ctrl-C has reached the child too.
    if (number > 0 && number != SIGCHLD && (number != SIGINT || about.si_code != SI_KERNEL))
      ::kill(child, number);
  }
  // The child's children are killed with it, but may write for another moment.
  while (::wait(nullptr) > 0)
    continue;
  return nodes::shell_status(status);
}

} // namespace

int run_in_working_folder(const std::function<int(const std::filesystem::path&)>& work) {
  sigset_t signals;
  sigset_t earlier;
  sigemptyset(&signals);
  for (const auto number : {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGCHLD})
    sigaddset(&signals, number);
  ::pthread_sigmask(SIG_BLOCK, &signals, &earlier);
  std::signal(SIGCHLD, SIG_DFL);
  const nodes::temporary_folder folder{program_name() + "-sandbox"};
  if (folder.path().empty())
    return nodes::fail(
      "Cannot create a temporary directory. Set TMPDIR to one that you can write to.");
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  const auto child = ::fork();
  if (child < 0)
    return nodes::fail("Cannot start another process. Check this user's limits.");
  if (child > 0)
    return supervise(child, signals);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  // A core dump would keep the data. Unlike 0, a limit of 1 also stops one that goes to a program.
  const rlimit no_core{1, 1};
  ::setrlimit(RLIMIT_CORE, &no_core);
  ::pthread_sigmask(SIG_SETMASK, &earlier, nullptr);
  const auto status = work(std::filesystem::absolute(folder.path()));
  std::cout.flush();
  ::_exit(status);
}

} // namespace touchline::sandbox
