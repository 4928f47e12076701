#include "nodes/command_line/sandbox/confinement.hpp"

#include "storage/file_descriptor.hpp"

#include <fcntl.h>
#include <sys/prctl.h>

#include <cstdint>

namespace touchline::sandbox {

namespace {

/// From linux/landlock.h, which the headers of older systems lack.
namespace landlock {

constexpr long create_ruleset = 444;
constexpr long add_rule = 445;
constexpr long restrict_self = 446;
constexpr long ask_version = 1;
constexpr long path_beneath = 1;

constexpr uint64_t write_file = 1U << 1U;
/// Removing and making every type of file, and moving one to another folder.
constexpr uint64_t change_folder = 0x3ff0;
constexpr uint64_t truncate_file = 1U << 14U;

struct [[gnu::packed]] path_rule {
  uint64_t allowed = 0;
  int32_t file = -1;
};

} // namespace landlock

bool allow_path(int rules, const std::filesystem::path& path, uint64_t access) {
  const storage::file_descriptor file{::open(path.c_str(), O_PATH | O_CLOEXEC)};
  const landlock::path_rule rule{access, file.get()};
  return ::syscall(landlock::add_rule, rules, landlock::path_beneath, &rule, 0) == 0;
}

} // namespace

bool confine_writes(const std::filesystem::path& folder) {
  // Version 1 forbids every move between folders, which a restore needs.
  const auto version = ::syscall(landlock::create_ruleset, nullptr, 0L, landlock::ask_version);
  if (version < 2)
    return false;
  const auto of_files = landlock::write_file | (version > 2 ? landlock::truncate_file : 0);
  const uint64_t handled = of_files | landlock::change_folder;
  const storage::file_descriptor rules{
    static_cast<int>(::syscall(landlock::create_ruleset, &handled, sizeof handled, 0))};
  return rules && allow_path(rules.get(), folder, handled)
         && allow_path(rules.get(), "/dev/null", of_files)
         && ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0
         && ::syscall(landlock::restrict_self, rules.get(), 0) == 0;
}

} // namespace touchline::sandbox
