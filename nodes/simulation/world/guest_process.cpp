#include "nodes/simulation/world/guest_process.hpp"

#include "nodes/security/child_process.hpp"
#include "nodes/simulation/guest/call_filter.hpp"
#include "nodes/simulation/world/program_words.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/personality.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <system_error>
#include <thread>
#include <tuple>

namespace touchline::simulated {

namespace {

[[noreturn]] void throw_system_error(int error, const std::string& what) {
  throw std::system_error{error, std::generic_category(), what};
}

/// Above the numbers that a process inherits, so that placing one does not close another.
storage::file_descriptor moved_up(const storage::file_descriptor& x) {
  storage::file_descriptor out{::fcntl(x.get(), F_DUPFD_CLOEXEC, library_descriptor + 1)};
  if (!out)
    throw_system_error(errno, "Cannot open another file");
  return out;
}

std::vector<std::string> environment_of(const process_options& options) {
  auto variables = options.environment;
  variables["LD_PRELOAD"] = "/proc/self/fd/" + std::to_string(library_descriptor);
  for (const auto* name : {"LD_LIBRARY_PATH", "ASAN_OPTIONS", "LSAN_OPTIONS", "UBSAN_OPTIONS"})
    if (const auto* value = std::getenv(name))
      variables.emplace(name, value);
  std::vector<std::string> out;
  for (const auto& [name, value] : variables)
    out.push_back(std::string{name}.append("=").append(value));
  return out;
}

/// The process gets `files` as its descriptors 0, 1 and so on.
pid_t spawn_guest(const process_options& options, const std::filesystem::path& folder,
                  const std::array<int, library_descriptor + 1>& files) {
  auto words = program_words(options.program);
  words.insert(words.end(), options.arguments.begin(), options.arguments.end());
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  for (size_t i = 0; i < files.size(); ++i)
    posix_spawn_file_actions_adddup2(&actions, files[i], static_cast<int>(i));
  posix_spawn_file_actions_addchdir_np(&actions, (folder / options.folder).c_str());
  // In its own session it has no terminal, and Ctrl-C does not reach it.
  posix_spawnattr_t attributes;
  nodes::init_spawn_attributes(attributes, POSIX_SPAWN_SETSID);
  auto variables = environment_of(options);
  pid_t child = 0;
  int error = 0;
  long starter = 0;
  // The process inherits both restrictions from a thread, which cannot get rid of them again.
  std::thread{[&] {
    starter = ::syscall(SYS_gettid);
    // Addresses can decide the order of a hash table. Some containers refuse this.
    ::personality(ADDR_NO_RANDOMIZE);
    // Even a program that ignored the library would then reach nobody.
    error = refuse_system_calls({SYS_socket, SYS_connect})
              ? ::posix_spawn(&child, words[0].c_str(), &actions, &attributes,
                              nodes::exec_words(words).data(), nodes::exec_words(variables).data())
              : errno;
  }}.join();
  // The process asks to be killed with its parent. That is this thread until it is entirely gone.
  while (::syscall(SYS_tgkill, ::getpid(), starter, 0) == 0)
    std::this_thread::yield();
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0)
    throw_system_error(error, "Cannot run " + options.program.string());
  return child;
}

} // namespace

storage::file_descriptor memory_file(std::string_view bytes) {
  constexpr unsigned close_on_exec = 1;
  const storage::file_descriptor file{
    static_cast<int>(::syscall(SYS_memfd_create, "simulator", close_on_exec))};
  if (!file || ::pwrite(file.get(), bytes.data(), bytes.size(), 0) != std::ssize(bytes))
    throw_system_error(errno, "Cannot create a file in memory");
  return moved_up(file);
}

guest_process::guest_process(const process_options& options, const std::filesystem::path& folder,
                             int library)
  : output_{memory_file({})},
    errors_{memory_file({})} {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
    throw_system_error(errno, "Cannot create a socket");
  channel_ = storage::file_descriptor{ends[0]};
  const auto other_end = moved_up(storage::file_descriptor{ends[1]});
  const timeval timeout{max_turn_seconds, 0};
  ::setsockopt(channel_.get(), SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  const auto input = memory_file(options.input);
  pid_
    = spawn_guest(options, folder,
                  {input.get(), output_.file.get(), errors_.file.get(), other_end.get(), library});
}

guest_process::~guest_process() {
  if (pid_ == 0)
    return;
  kill();
  reap();
}

void guest_process::flush() {
  for (std::string_view left = posted_; !left.empty();) {
    const auto count = ::send(channel_.get(), left.data(), left.size(), MSG_NOSIGNAL);
    if (count >= 0)
      left.remove_prefix(static_cast<size_t>(count));
    else if (errno != EINTR)
      break;
  }
  posted_.clear();
}

std::optional<frame_reader::received> guest_process::receive() {
  return input_.next([this](char* buffer, size_t size) {
    auto count = ::read(channel_.get(), buffer, size);
    while (count < 0 && errno == EINTR)
      count = ::read(channel_.get(), buffer, size);
    if (count < 0 && errno == EAGAIN) {
      const auto why = "The simulator killed this process, because it did not wait once in "
                       + std::to_string(max_turn_seconds) + " seconds.\n";
      std::ignore = ::write(errors_.file.get(), why.data(), why.size());
      kill();
    }
    return count;
  });
}

void guest_process::kill() const {
  if (pid_ != 0)
    ::kill(pid_, SIGKILL);
}

int guest_process::reap() {
  int status = 0;
  while (::waitpid(pid_, &status, 0) < 0 && errno == EINTR)
    continue;
  pid_ = 0;
  channel_ = {};
  return nodes::shell_status(status);
}

std::string guest_process::output_file::take() {
  // The process shares the file's position.
  const auto end = ::lseek(file.get(), 0, SEEK_CUR);
  if (end <= taken)
    return {};
  std::string out(static_cast<size_t>(end - taken), '\0');
  std::ignore = ::pread(file.get(), out.data(), out.size(), taken);
  ::fallocate(file.get(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, end);
  taken = end;
  return out;
}

process_output guest_process::take_output() {
  return {output_.take(), errors_.take()};
}

} // namespace touchline::simulated
