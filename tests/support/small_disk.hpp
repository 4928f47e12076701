// A small file system in memory, which a test fills.
#pragma once

#include <boost/test/unit_test.hpp>

#include "tests/support/needs.hpp"
#include "tests/support/temporary_folder.hpp"

#include <sys/mount.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace touchline::testing {

/// Fails the test if it cannot be mounted: decorate the case with `small_disk::needed()`.
class small_disk {
public:
  /// `size` as in "4m" or "256k".
  explicit small_disk(const std::string& size) { BOOST_TEST_REQUIRE(mount(path(), size)); }
  small_disk(const small_disk&) = delete;
  small_disk& operator=(const small_disk&) = delete;
  ~small_disk() { unmount(path()); }

  static auto needed() {
    return needs("the right to mount a tmpfs", [] {
      const temporary_folder folder;
      return mount(folder.path(), "4k") && unmount(folder.path());
    });
  }

  const std::filesystem::path& path() const { return folder_.path(); }

  /// Leaves no byte free.
  void fill() const {
    std::ofstream filler{path() / "filler", std::ios::app};
    const std::string block(4096, 'f');
    while (filler << block << std::flush) {
    }
  }

  void make_room() const { std::filesystem::remove(path() / "filler"); }

private:
  static bool mount(const std::filesystem::path& where, const std::string& size) {
    return ::mount("tmpfs", where.c_str(), "tmpfs", 0, ("size=" + size).c_str()) == 0;
  }

  static bool unmount(const std::filesystem::path& where) {
    return ::umount2(where.c_str(), MNT_DETACH) == 0;
  }

  temporary_folder folder_;
};

} // namespace touchline::testing
