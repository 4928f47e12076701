// `export --league` reads only that league.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/actors/test_node.hpp"
#include "tests/support/process.hpp"
#include "tests/support/storage/fixtures.hpp"

using namespace touchline;
using namespace touchline::testing;

BOOST_AUTO_TEST_CASE(an_unreadable_record_of_another_league_does_not_matter) {
  test_node node;
  for (const auto* team : {"ash", "oak"})
    BOOST_TEST_REQUIRE(node.ask(team, team_create(team, "en.1")).text == "");
  BOOST_TEST_REQUIRE(node.ask("season", fixture_list({"ash", "oak"})).text == "");
  BOOST_TEST_REQUIRE(node.ask("elm", team_create("Elm", "england.1")).text == "");
  BOOST_TEST_REQUIRE(node.settle());
  node.stop();
  const auto data = node.data_file().parent_path();
  const work_folder folder;
  const auto export_league = [&] {
    return run(folder, {"export", "-", "--league", "en.1", "--data-dir", data.string()});
  };
  const auto before = export_league();
  BOOST_TEST(before.out.find("team/en/ash") != std::string::npos, before.err);

  storage::write_batch damage;
  damage.append("team/england/unreadable", 1, "\xff");
  storage::test::value_of(storage::test::commit(*storage::test::open_store(data), damage));
  BOOST_TEST(run(folder, {"export", "-", "--data-dir", data.string()}).status == 1);
  const auto after = export_league();
  BOOST_TEST(after.status == 0, after.err);
  BOOST_TEST(after.out == before.out);
}
