// League data is readable by its owner only, and what root writes stays usable by a service.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/real_cluster.hpp"

#include <sys/stat.h>

#include <filesystem>

using namespace touchline::testing;

namespace {

namespace fs = std::filesystem;
using words = std::vector<std::string>;

constexpr uid_t service_user = 54'321;

struct open_umask {
  open_umask() = default;
  open_umask(const open_umask&) = delete;
  open_umask& operator=(const open_umask&) = delete;
  ~open_umask() { ::umask(before); }

  mode_t before = ::umask(0);
};

boost::test_tools::assertion_result can_change_owners(boost::unit_test::test_unit_id) {
  const work_folder folder;
  boost::test_tools::assertion_result out{::chown(folder.path().c_str(), service_user, service_user)
                                          == 0};
  if (!out)
    out.message() << "this suite needs root";
  return out;
}

void succeeds(words arguments) {
  auto x = run(work_folder{}, std::move(arguments));
  BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
}

void add_team(const std::string& data, const std::string& key) {
  succeeds({"send", "team.create", "league=x.1", "name=" + key, "--id", key, "--data-dir", data});
}

struct stat status_of(const fs::path& path) {
  struct stat out {};
  BOOST_TEST_REQUIRE(::lstat(path.c_str(), &out) == 0, path);
  return out;
}

mode_t mode_of(const fs::path& path) {
  return status_of(path).st_mode & 07777U;
}

std::vector<fs::path> tree(const fs::path& top) {
  std::vector<fs::path> out{top};
  if (fs::is_directory(top))
    out.insert(out.end(), fs::recursive_directory_iterator{top}, {});
  return out;
}

void check_private(const fs::path& top) {
  for (const auto& x : tree(top))
    BOOST_TEST(mode_of(x) == (fs::is_directory(x) ? 0700U : 0600U), x);
}

void check_given_to_service(const fs::path& top) {
  for (const auto& x : tree(top))
    BOOST_TEST((status_of(x).st_uid == service_user && status_of(x).st_gid == service_user), x);
}

} // namespace

BOOST_FIXTURE_TEST_CASE(new_data_is_private_whatever_the_umask, open_umask) {
  const work_folder folder;
  const auto data = folder / "data";
  add_team(data, "a");
  check_private(data);
  succeeds({"export", folder / "events", "--data-dir", data});
  succeeds({"backup", folder / "backups/", "--data-dir", data});
  succeeds({"restore", folder / "backups", "--data-dir", folder / "restored"});
  succeeds({"recover", data, "--into", folder / "recovered", "--yes"});
  check_private(folder.path());

  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  check_private(cluster.data_directory(1));
}

BOOST_AUTO_TEST_CASE(a_directory_of_a_released_version_becomes_private_when_it_is_opened) {
  const work_folder folder;
  const words unpack{"/bin/tar", "-xpJf", project_file("tests/data/stored/2c41290-three.tar.xz"),
                     "-C", folder.path().string()};
  BOOST_TEST_REQUIRE((process{folder, unpack}.wait().status == 0));
  const auto data = folder.path() / "three/node-1";
  fs::create_directory(data / "aside");
  fs::copy_file(data / "data.mdb", data / "aside/data.mdb");
  BOOST_TEST_REQUIRE(mode_of(data / "journal") == 0644U);
  succeeds({"audit", "--data-dir", data.string()});
  check_private(data);
}

BOOST_AUTO_TEST_CASE(a_shared_directory_and_the_other_files_in_it_keep_their_permissions) {
  const work_folder folder;
  write_file(folder / "notes", "not Touchline's");
  ::chmod((folder / "notes").c_str(), 0644);
  ::chmod(folder.path().c_str(), 0755);
  fs::create_symlink("notes", folder / "link.backup");
  add_team(folder.path().string(), "a");
  BOOST_TEST(mode_of(folder.path()) == 0755U);
  BOOST_TEST(mode_of(folder / "notes") == 0644U);
  check_private(folder / "data.mdb");

  const work_folder like_tmp;
  ::chmod(like_tmp.path().c_str(), 01777);
  succeeds({"backup", like_tmp.path().string(), "--data-dir", folder.path().string()});
  BOOST_TEST(mode_of(like_tmp.path()) == 01777U);
}

BOOST_AUTO_TEST_CASE(what_root_restores_or_backs_up_belongs_to_the_owner_of_the_folder,
                     *boost::unit_test::precondition(can_change_owners)
                       * boost::unit_test::label("backup_owner_test")) {
  const work_folder roots;
  const auto data = roots / "data";
  add_team(data, "a");
  const work_folder services;
  BOOST_TEST_REQUIRE(::chown(services.path().c_str(), service_user, service_user) == 0);
  const auto backups = services / "backups";
  succeeds({"backup", backups, "--data-dir", data});
  check_given_to_service(backups);
  // As version 0.2.0 left them.
  for (const auto& x : fs::directory_iterator{backups})
    BOOST_TEST_REQUIRE(::chown(x.path().c_str(), 0, 0) == 0);
  succeeds({"backup", backups, "--data-dir", data});

  succeeds({"restore", backups, "--data-dir", services / "new/node-1/"});
  succeeds({"audit", "--data-dir", services / "new/node-1"});
  succeeds({"recover", data, "--into", services / "other/node-2", "--yes"});
  // To keep the signing key, the operator creates the directory first.
  fs::create_directory(services / "node-3");
  fs::copy_file(data + "/identity.key", services / "node-3/identity.key");
  succeeds({"restore", backups, "--data-dir", services / "node-3"});
  check_given_to_service(services.path());
  check_private(services / "node-3");
  BOOST_TEST(status_of(data + "/data.mdb").st_uid == 0U);
}
