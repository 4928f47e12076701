// A real file system in a file, which a test fills or freezes.
#pragma once

#include <boost/test/unit_test.hpp>

#include "tests/support/needs.hpp"
#include "tests/support/temporary_folder.hpp"

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>

namespace touchline::testing {

/// Fails the test if it cannot be mounted: decorate the case with `loop_disk::needed(kind)`.
class loop_disk {
public:
  /// `kind` as in mkfs.KIND.
  loop_disk(const std::string& kind, std::uintmax_t mebibytes) {
    BOOST_TEST_REQUIRE(mount(kind, mebibytes));
  }
  loop_disk(const loop_disk&) = delete;
  loop_disk& operator=(const loop_disk&) = delete;
  ~loop_disk() {
    if (mounted_)
      run("umount -l disk");
  }

  static auto needed(const std::string& kind) {
    return needs("mkfs." + kind + ", a kernel with " + kind + " and the right to mount", [kind] {
      constexpr std::uintmax_t enough_for_any_kind = 300;
      return loop_disk{}.mount(kind, enough_for_any_kind);
    });
  }

  std::filesystem::path path() const { return folder_.path() / "disk"; }

  /// Leaves no room that any file would get.
  void fill() const {
    std::ofstream filler{path() / "filler", std::ios::app};
    for (std::size_t bytes = std::size_t{1} << 20; bytes >= 4096; bytes /= 2) {
      const std::string block(bytes, 'f');
      while (filler << block << std::flush) {
      }
      filler.clear();
    }
  }

  void make_room() const { BOOST_TEST(run("rm disk/filler && sync -f disk")); }

  void copy_with_reflinks(const std::string& from, const std::string& to) const {
    BOOST_TEST_REQUIRE(run("cp -a --reflink=always disk/" + from + " disk/" + to));
  }

  /// Every write waits as long as the result lives. Another process thaws the disk, also when the
  /// test is killed: who waits for a frozen disk cannot even be killed.
  std::shared_ptr<FILE> freeze() const {
    // Else it would be the disk of the machine.
    BOOST_TEST_REQUIRE(mounted_);
    const auto command
      = in_folder("trap '' HUP INT TERM; timeout -s KILL 240 cat; fsfreeze --unfreeze disk");
    // NOLINTNEXTLINE(bugprone-command-processor): the test's own words
    auto* pipe = ::popen(command.c_str(), "we");
    BOOST_TEST_REQUIRE(pipe != nullptr);
    std::shared_ptr<FILE> thaw{pipe, ::pclose};
    BOOST_TEST_REQUIRE(run("mountpoint -q disk && fsfreeze --freeze disk"));
    return thaw;
  }

private:
  loop_disk() = default;

  bool mount(const std::string& kind, std::uintmax_t mebibytes) {
    const auto image = folder_.path() / "image";
    std::filesystem::create_directory(path());
    std::ofstream{image}.close();
    std::filesystem::resize_file(image, mebibytes << 20);
    mounted_ = run("mkfs." + kind + " -q image && mount -o loop image disk");
    return mounted_;
  }

  std::string in_folder(const std::string& command) const {
    return "cd '" + folder_.path().string() + "' && { " + command + "; } >/dev/null 2>&1";
  }

  bool run(const std::string& command) const {
    // NOLINTNEXTLINE(bugprone-command-processor): the test's own words
    return std::system(in_folder(command).c_str()) == 0;
  }

  temporary_folder folder_;
  bool mounted_ = false;
};

} // namespace touchline::testing
