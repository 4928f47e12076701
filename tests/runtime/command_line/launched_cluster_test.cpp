// The records through which commands find a cluster that was started from their folder.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/configuration/launched_cluster.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/process.hpp"

#include <filesystem>
#include <optional>

using namespace touchline;
using namespace touchline::testing;
using nodes::find_launched_clusters;
using nodes::launched_cluster_record;

BOOST_AUTO_TEST_CASE(a_record_counts_while_it_lives) {
  const work_folder folder;
  const std::filesystem::path records = folder / "records";
  std::optional<launched_cluster_record> record{std::in_place, "sub/../a.conf", records};
  const auto found = find_launched_clusters(records);
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found.front() == std::filesystem::current_path() / "a.conf");
  record.reset();
  BOOST_TEST(std::filesystem::is_empty(records));
}

BOOST_AUTO_TEST_CASE(launchers_of_one_configuration_are_one_cluster) {
  const work_folder folder;
  const launched_cluster_record first{"a.conf", folder / "records"};
  const launched_cluster_record second{"./a.conf", folder / "records"};
  BOOST_TEST(find_launched_clusters(folder / "records").size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_record_without_a_process_is_ignored_and_deleted) {
  const work_folder folder;
  const std::filesystem::path records = folder / "records";
  {
    const launched_cluster_record record{"a.conf", records};
    const auto file = std::filesystem::directory_iterator {
      records
      } -> path();
    std::filesystem::copy_file(file, records / "left.cluster");
  }
  BOOST_TEST(find_launched_clusters(records).empty());
  BOOST_TEST(std::filesystem::is_empty(records));
}

BOOST_AUTO_TEST_CASE(records_that_others_can_write_are_not_used) {
  const work_folder folder;
  const std::filesystem::path records = folder / "records";
  const launched_cluster_record record{"a.conf", records};
  std::filesystem::permissions(records, std::filesystem::perms::all);
  BOOST_TEST(find_launched_clusters(records).empty());
  const launched_cluster_record refused{"b.conf", records};
  std::filesystem::permissions(records, std::filesystem::perms::owner_all);
  BOOST_TEST(find_launched_clusters(records).size() == 1U);
}

BOOST_AUTO_TEST_CASE(records_of_another_user_are_not_used, *needs("root", [] {
                       return ::geteuid() == 0;
                     }) * boost::unit_test::label("launched_cluster_owner_test")) {
  constexpr uid_t nobody = 65'534;
  const work_folder folder;
  const std::filesystem::path records = folder / "records";
  const launched_cluster_record record{"a.conf", records};
  BOOST_TEST_REQUIRE(::chown(records.c_str(), nobody, nobody) == 0);
  BOOST_TEST(find_launched_clusters(records).empty());
}
