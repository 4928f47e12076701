#include "nodes/telemetry/process_limits.hpp"

#include <algorithm>
#include <fstream>
#include <limits>

#include <sys/resource.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

constexpr uint64_t unlimited = std::numeric_limits<uint64_t>::max();

uint64_t limit_of(decltype(RLIMIT_AS) what) {
  rlimit limit{};
  return ::getrlimit(what, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY ? unlimited
                                                                           : limit.rlim_cur;
}

uint64_t memory_of_machine() {
  auto pages = ::sysconf(_SC_PHYS_PAGES);
  auto page_bytes = ::sysconf(_SC_PAGESIZE);
  return pages > 0 && page_bytes > 0
           ? static_cast<uint64_t>(pages) * static_cast<uint64_t>(page_bytes)
           : unlimited;
}

std::string mebibytes_of(uint64_t bytes) {
  return std::to_string(bytes >> 20) + " MiB";
}

} // namespace

uint64_t memory_of_groups(const std::filesystem::path& root) {
  const auto all = root / "sys/fs/cgroup";
  auto least = unlimited;
  std::ifstream groups{root / "proc/self/cgroup"};
  // "0::/system.slice/touchline.service", or "4:memory:/..." in the first version of the groups.
  for (std::string line; std::getline(groups, line);) {
    const auto is_first_version = line.find(":memory:/") != std::string::npos;
    if (!is_first_version && !line.starts_with("0::/"))
      continue;
    for (std::filesystem::path group = line.substr(line.find('/') + 1);;
         group = group.parent_path()) {
      std::ifstream limit{is_first_version ? all / "memory" / group / "memory.limit_in_bytes"
                                           : all / group / "memory.max"};
      // The word "max" is no number.
      if (uint64_t bytes = 0; limit >> bytes)
        least = std::min(least, bytes);
      if (!group.has_relative_path())
        break;
    }
  }
  return least;
}

process_limits raise_process_limits() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur < files.rlim_max) {
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
  }
  return {limit_of(RLIMIT_NOFILE), std::min(memory_of_machine(), memory_of_groups()),
          limit_of(RLIMIT_AS)};
}

uint64_t connections_within(uint64_t files, uint64_t wanted) {
  return std::min(wanted, files - std::min(reserved_files, files / 2));
}

std::string refusal_of(const process_limits& x) {
  if (x.address_bytes >= needed_address_bytes)
    return {};
  return "This process is limited to " + mebibytes_of(x.address_bytes)
         + " of address space, but a node needs " + mebibytes_of(needed_address_bytes)
         + ". Raise the limit (ulimit -v).";
}

std::vector<std::string> warnings_of(const process_limits& x) {
  std::vector<std::string> out;
  if (x.memory_bytes < needed_memory_bytes)
    out.push_back("this node has " + mebibytes_of(x.memory_bytes) + " of memory but needs "
                  + mebibytes_of(needed_memory_bytes)
                  + "; under load, the operating system may kill it for running out of memory");
  if (x.files < 2 * reserved_files)
    out.push_back("this node is limited to " + std::to_string(x.files) + " open files but needs "
                  + std::to_string(2 * reserved_files)
                  + "; raise the limit (ulimit -n, LimitNOFILE)");
  return out;
}

} // namespace touchline::nodes
