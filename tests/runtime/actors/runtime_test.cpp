#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>
#include <lmdb.h>

#include "actors/league/team_manager/team_manager.pb.h"
#include "actors/runtime/local_messages.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/competitions/tables.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "tests/runtime/actors/unlisted_message.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/eventually.hpp"
#include "touchline/detail/entity_adapter.hpp"

#include <array>
#include <atomic>
#include <fstream>
#include <thread>

using namespace touchline;
using namespace touchline::testing;

namespace {

/// The table of a season that was played without any failure.
std::string undisturbed_table() {
  test_node node;
  play(node, open_season(node));
  node.settle();
  return node.read<LeagueTable>(table_get()).SerializeAsString();
}

/// Changes a byte in each record of an entity, as a bad disk would.
void damage_records(const std::filesystem::path& file, const std::string& address) {
  MDB_env* env = nullptr;
  MDB_txn* txn = nullptr;
  MDB_cursor* cursor = nullptr;
  MDB_dbi streams = 0;
  auto must = [](int rc) { BOOST_TEST_REQUIRE(rc == MDB_SUCCESS, mdb_strerror(rc)); };
  must(mdb_env_create(&env));
  must(mdb_env_set_maxdbs(env, 1));
  must(mdb_env_open(env, file.parent_path().c_str(), MDB_RDONLY, 0600));
  must(mdb_txn_begin(env, nullptr, MDB_RDONLY, &txn));
  must(mdb_dbi_open(txn, std::string{name_of(storage::table::streams)}.c_str(), 0, &streams));
  must(mdb_cursor_open(txn, streams, &cursor));
  // A leaf of LMDB has a record's sizes, key and value side by side; the log, which has the same
  // record, has other bytes before it.
  std::vector<std::string> records;
  MDB_val key{};
  MDB_val value{};
  while (mdb_cursor_get(cursor, &key, &value, MDB_NEXT) == MDB_SUCCESS) {
    std::string name{static_cast<const char*>(key.mv_data), key.mv_size};
    if (name.find(address) == std::string::npos)
      continue;
    std::string record;
    for (auto number : {value.mv_size, value.mv_size >> 16, size_t{0}, key.mv_size}) {
      record += static_cast<char>(number);
      record += static_cast<char>(number >> 8);
    }
    records.push_back(record + name.append(static_cast<const char*>(value.mv_data), value.mv_size));
  }
  mdb_cursor_close(cursor);
  mdb_txn_abort(txn);
  mdb_env_close(env);
  BOOST_TEST_REQUIRE(!records.empty());

  std::ifstream in{file, std::ios::binary};
  std::string bytes{std::istreambuf_iterator<char>{in}, {}};
  for (auto& record : records) {
    auto at = bytes.find(record);
    BOOST_TEST_REQUIRE(at != std::string::npos);
    for (; at != std::string::npos; at = bytes.find(record, at + 1))
      bytes[at + record.size() - 1] ^= 1;
  }
  std::ofstream{file, std::ios::binary} << bytes;
}

/// A team manager that knows one message only.
struct lesser_team_manager {
  static constexpr std::string_view kind = "team-manager";
  using state = actors::TeamManagerState;
  using event = actors::TeamManagerEvent;
  using messages = message_list<TeamList>;
  static decided<event> decide(const state&, const TeamList&, const header&) {
    return decision<event>{};
  }
  static void apply(state&, const event&) {}
};

} // namespace

// -- commands -------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(what_was_acknowledged_is_there_after_a_restart) {
  test_node node;
  BOOST_TEST(node.ask("1", team_create("Arsenal")).ok());
  node.settle();
  node.restart();
  BOOST_TEST(node.read<TeamDetails>(team_get("arsenal")).name() == "Arsenal");
}

BOOST_AUTO_TEST_CASE(the_same_command_again_gets_its_first_answer_and_has_no_second_effect) {
  test_node node;
  auto first = node.ask("1", team_create("Arsenal"));
  auto again = node.ask("1", team_create("Arsenal"));
  BOOST_TEST(first.ok());
  BOOST_TEST(!first.repeated);
  BOOST_TEST(again.repeated);
  BOOST_TEST(again.body == first.body);
  BOOST_TEST(again.position == first.position);
  node.settle();
  node.restart();
  auto later = node.ask("1", team_create("Arsenal"));
  BOOST_TEST(later.repeated);
  BOOST_TEST(later.body == first.body);
  BOOST_TEST(node.records("team-manager/en").size() == 1u);
}

BOOST_AUTO_TEST_CASE(every_one_of_many_commands_keeps_its_first_answer) {
  test_node node;
  const auto create = [&node](size_t i) {
    return node.ask(std::to_string(i), team_create("Team " + std::to_string(i)));
  };
  std::vector<answer> first;
  for (size_t i = 0; i < 60; ++i) {
    first.push_back(create(i));
    BOOST_TEST_REQUIRE(first.back().ok());
    for (const auto earlier : {size_t{0}, i / 2, i - i / 8, i}) {
      const auto again = create(earlier);
      BOOST_TEST(again.repeated);
      BOOST_TEST(again.position == first[earlier].position);
      BOOST_TEST(again.body == first[earlier].body);
    }
  }
}

BOOST_AUTO_TEST_CASE(another_command_under_a_used_id_is_refused) {
  test_node node;
  node.ask("1", team_create("Arsenal"));
  BOOST_TEST(node.ask("1", team_create("Chelsea")).code == CONFLICT);
  BOOST_TEST(node.read<Teams>(team_list()).teams_size() == 1);
}

BOOST_AUTO_TEST_CASE(a_refused_command_leaves_no_trace) {
  test_node node;
  auto refused = node.ask("1", team_create(std::string(10'000, 'x')));
  BOOST_TEST(refused.code == INVALID_ARGUMENT);
  BOOST_TEST(refused.text == "The team's name has 10000 characters. The limit is 100.");
  BOOST_TEST(node.ask("2", team_create("\xff\xfe")).code == INVALID_ARGUMENT);
  BOOST_TEST(node.ask("3", team_create("")).code == INVALID_ARGUMENT);
  node.settle();
  BOOST_TEST(node.runtime().store().addresses("", "", 10)->empty());
  BOOST_TEST(node.ask("1", team_create("Arsenal")).ok());
}

BOOST_AUTO_TEST_CASE(a_message_that_comes_from_inside_only_is_refused_from_outside) {
  test_node node;
  TeamRelegate message;
  message.set_league("en.1");
  message.set_team("arsenal");
  auto x = node.ask("1", message);
  BOOST_TEST(x.code == UNSUPPORTED);
  BOOST_TEST(x.text == "team.relegate is an internal message that only fixture-manager can send.");
}

BOOST_AUTO_TEST_CASE(messages_of_contexts_that_are_not_there_are_refused_with_a_clear_error) {
  test_node node;
  node.stop();
  auto setup = node.setup();
  setup.seams.kinds = actors::entity_kinds{{actors::kind_of_context<lesser_team_manager>()}};
  auto lesser = nodes::cluster_node::start(setup);
  BOOST_TEST_REQUIRE(lesser.has_value());
  actors::client client{(*lesser)->system(), (*lesser)->runtime().routes(), actors::system_clock()};
  PlayerAdd player;
  player.set_league("en.1");
  auto x = client.ask("1", player);
  BOOST_TEST(x.code == UNSUPPORTED);
  BOOST_TEST(x.text == "player.add is not supported by team-manager.");
  TransferIn transfer;
  transfer.set_league("en.1");
  x = client.ask("2", transfer);
  BOOST_TEST(x.code == UNSUPPORTED);
  BOOST_TEST(x.text == "The context transfer-manager is not available in this version.");
}

BOOST_AUTO_TEST_CASE(a_command_needs_an_id_and_an_address) {
  test_node node;
  BOOST_TEST(node.ask("", team_create("Arsenal")).code == INVALID_ARGUMENT);
  BOOST_TEST(node.ask(std::string(129, 'x'), team_create("Arsenal")).code == INVALID_ARGUMENT);
  BOOST_TEST(node.ask("1", team_create("Arsenal", "")).code == INVALID_ARGUMENT);
  BOOST_TEST(node.ask("2", team_create("Arsenal", std::string(300, 'x'))).code == INVALID_ARGUMENT);
}

BOOST_AUTO_TEST_CASE(a_message_of_more_than_a_mebibyte_is_refused) {
  test_node node;
  BOOST_TEST(node.ask("1", team_create(std::string(2 << 20, 'x'))).code == TOO_LARGE);
}

BOOST_AUTO_TEST_CASE(more_commands_than_the_limit_are_refused_as_overloaded_and_succeed_later) {
  auto options = test_node::quick_options();
  options.max_in_flight_commands = 4;
  options.partitions = 1;
  test_node node{options};
  int done = 0;
  for (int i = 0; i < 64; ++i)
    node.client().post(std::to_string(i), team_create("Team " + std::to_string(i)),
                       [&done](const answer& x) { done += x.ok() ? 1 : 0; });
  node.client().finish();
  BOOST_TEST(done == 64);
  BOOST_TEST(node.runtime().metrics().overloaded->value() > 0);
  BOOST_TEST(node.read<Teams>(team_list()).teams_size() == 64);
}

// -- supervision ----------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_handler_that_throws_is_restarted_and_tried_again_and_nobody_else_notices) {
  std::atomic<int> throws = 2;
  test_node node{test_node::quick_options(), [&throws](const header& head, uint32_t number) {
                   if (number == number_of<TeamUpdate> && head.to == "team-manager/en"
                       && throws-- > 0)
                     throw std::runtime_error{"a defect"};
                 }};
  node.ask("1", team_create("Arsenal"));
  node.ask("2", team_create("Valencia", "es.1"));
  TeamUpdate update;
  update.set_league("en.1");
  update.set_team("arsenal");
  update.set_stadium("Emirates Stadium");
  BOOST_TEST(node.ask("3", update).ok());
  BOOST_TEST(node.ask("4", team_create("Chelsea")).ok());
  BOOST_TEST(node.read<Teams>(team_list()).teams_size() == 2);
  BOOST_TEST(node.read<Teams>(team_list("es.1")).teams_size() == 1);
  BOOST_TEST(node.runtime().metrics().entity_restarts->value() == 2);
  BOOST_TEST(node.runtime().metrics().partition_restarts->value() == 0);
}

BOOST_AUTO_TEST_CASE(a_command_whose_handler_keeps_throwing_becomes_a_dead_letter) {
  test_node node{test_node::quick_options(), [](const header&, uint32_t number) {
                   if (number == number_of<TeamUpdate>)
                     throw std::runtime_error{"a defect"};
                 }};
  node.ask("1", team_create("Arsenal"));
  TeamUpdate update;
  update.set_league("en.1");
  update.set_team("arsenal");
  auto x = node.ask("2", update);
  BOOST_TEST(x.code == HANDLER_FAILED);
  BOOST_TEST(x.text == "a defect The message was set aside as dead letter team-manager/en@2.");
  BOOST_TEST(node.ask("3", team_create("Chelsea")).ok());
  node.settle();
  node.restart();
  auto letters = node.runtime().store().dead_letters("", 10);
  BOOST_TEST_REQUIRE(letters->size() == 1u);
  DeadLetter letter;
  BOOST_TEST(letter.ParseFromString(letters->front().bytes));
  BOOST_TEST(letter.attempts() == 3u);
  BOOST_TEST(letter.cause().id() == "2");
  auto again = node.ask("2", update);
  BOOST_TEST(again.code == HANDLER_FAILED);
  BOOST_TEST(again.repeated);
}

BOOST_AUTO_TEST_CASE(
  a_message_between_entities_that_cannot_be_handled_is_set_aside_and_the_next_arrives) {
  test_node node{test_node::quick_options(), [](const header& head, uint32_t number) {
                   if (number == number_of<InfoTeamUpdated> && head.to == "team/en/arsenal"
                       && head.id.empty() && head.sequence >> 16 == 2)
                     throw std::runtime_error{"a defect"};
                 }};
  node.ask("1", team_create("Arsenal"));
  TeamUpdate update;
  update.set_league("en.1");
  update.set_team("arsenal");
  update.set_stadium("Highbury");
  node.ask("2", update);
  update.set_stadium("Emirates Stadium");
  node.ask("3", update);
  BOOST_TEST(node.settle());
  BOOST_TEST(node.read<TeamDetails>(team_get("arsenal")).stadium() == "Emirates Stadium");
  auto letters = node.runtime().store().dead_letters("", 10);
  BOOST_TEST_REQUIRE(letters->size() == 1u);
  BOOST_TEST(letters->front().id == "team/en/arsenal@2");
}

BOOST_AUTO_TEST_CASE(past_its_intensity_a_partition_restarts_and_goes_on) {
  auto options = test_node::quick_options();
  options.entities.intensity = 1;
  options.partitions = 1;
  std::atomic<int> throws = 2;
  test_node node{options, [&throws](const header&, uint32_t number) {
                   if (number == number_of<TeamUpdate> && throws-- > 0)
                     throw std::runtime_error{"a defect"};
                 }};
  node.ask("1", team_create("Arsenal"));
  TeamUpdate update;
  update.set_league("en.1");
  update.set_team("arsenal");
  update.set_stadium("Emirates Stadium");
  BOOST_TEST(node.ask("2", update).ok());
  BOOST_TEST(node.runtime().metrics().partition_restarts->value() == 1);
  BOOST_TEST(node.settle());
  BOOST_TEST(node.read<TeamDetails>(team_get("arsenal")).stadium() == "Emirates Stadium");
}

BOOST_AUTO_TEST_CASE(past_the_intensity_of_its_partitions_the_node_fails) {
  auto options = test_node::quick_options();
  options.partitions_policy.intensity = 2;
  test_node node{options};
  for (int i = 0; i < 1'000 && !node.runtime().failure(); ++i) {
    node.runtime().fail_partition(0);
    std::this_thread::sleep_for(std::chrono::milliseconds{10});
  }
  BOOST_TEST_REQUIRE(node.runtime().failure().has_value());
  BOOST_TEST(node.runtime().failure()->text == "Partition 0 failed because a fault was injected.");
}

BOOST_AUTO_TEST_CASE(entities_that_are_killed_while_a_season_is_played_change_nothing) {
  auto options = test_node::quick_options();
  options.entities.intensity = 10'000;
  test_node node{options};
  auto season = open_season(node);
  for (auto& x : season.fixtures()) {
    node.client().post("result/" + std::to_string(x.number()), result_of(x),
                       [](const answer& reply) { BOOST_TEST(reply.ok(), reply.text); });
    node.runtime().fail_entity("fixture-manager/en.1/2022-23");
    node.runtime().fail_entity("stats-manager/en.1/2022-23");
    node.runtime().fail_entity("sponsor-manager/en");
  }
  node.client().finish();
  BOOST_TEST(node.settle());
  BOOST_TEST(node.runtime().metrics().entity_restarts->value() > 0);
  BOOST_TEST(node.read<LeagueTable>(table_get()).SerializeAsString() == undisturbed_table());
}

BOOST_AUTO_TEST_CASE(partitions_that_fail_while_a_season_is_played_change_nothing) {
  auto options = test_node::quick_options();
  options.partitions_policy.intensity = 10'000;
  test_node node{options};
  auto season = open_season(node);
  for (auto& x : season.fixtures()) {
    node.client().post("result/" + std::to_string(x.number()), result_of(x),
                       [](const answer& reply) { BOOST_TEST(reply.ok(), reply.text); });
    node.runtime().fail_partition(x.number() % 2);
  }
  node.client().finish();
  BOOST_TEST(node.settle());
  BOOST_TEST(node.runtime().metrics().partition_restarts->value() > 0);
  BOOST_TEST(node.read<LeagueTable>(table_get()).SerializeAsString() == undisturbed_table());
  SponsorList list;
  list.set_league("en.1");
  auto sponsors = node.read<Sponsors>(list);
  BOOST_TEST_REQUIRE(sponsors.sponsors_size() == 1);
  BOOST_TEST(sponsors.sponsors(0).paid_minor_units() == 1'000'003);
  BOOST_TEST(sponsors.sponsors(0).paid_seasons() == 1u);
}

// -- memory and disk ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(idle_entities_leave_memory_and_come_back) {
  auto options = test_node::quick_options();
  options.idle_ms = 20;
  test_node node{options};
  node.ask("1", team_create("Arsenal"));
  BOOST_TEST(eventually([&node] { return node.runtime().active_entities() == 0; }));
  BOOST_TEST(eventually(
    [&node] { return node.runtime().store().read_snapshot("team/en/arsenal")->has_value(); }));
  BOOST_TEST(node.read<TeamDetails>(team_get("arsenal")).name() == "Arsenal");
  BOOST_TEST(node.ask("2", team_create("Arsenal")).code == ALREADY_EXISTS);
}

BOOST_AUTO_TEST_CASE(more_entities_than_the_limit_do_not_stay_in_memory) {
  auto options = test_node::quick_options();
  options.max_active_entities = 16;
  options.partitions = 1;
  test_node node{options};
  for (int i = 0; i < 200; ++i)
    node.client().post(std::to_string(i), team_create("Team", "league-" + std::to_string(i)),
                       [](const answer& x) { BOOST_TEST(x.ok(), x.text); });
  node.client().finish();
  BOOST_TEST(node.settle());
  BOOST_TEST(eventually([&node] { return node.runtime().active_entities() <= 32; }));
  BOOST_TEST(node.read<TeamDetails>(team_get("team", "league-7")).name() == "Team");
}

// The scan runs on another thread. The sanitizers report it if the scan outlives the runtime.
BOOST_AUTO_TEST_CASE(a_node_can_stop_while_it_scans_for_snapshots) {
  auto options = test_node::quick_options();
  options.partitions = 1;
  options.tick_ms = 1;
  test_node node{options};
  for (int i = 0; i < 1'000; ++i)
    node.client().post(std::to_string(i), team_create("Team", "league-" + std::to_string(i)),
                       [](const answer&) {});
  node.client().finish();
  for (int delay_ms = 0; delay_ms < 10; ++delay_ms) {
    BOOST_TEST(node.read<TeamDetails>(team_get("team", "league-999")).name() == "Team");
    caf::anon_send(node.runtime().routes().at(0),
                   actors::rebuild_request{.order = 1, .target = "team", .may_start = true});
    std::this_thread::sleep_for(std::chrono::milliseconds{delay_ms});
    node.restart();
  }
}

BOOST_AUTO_TEST_CASE(snapshots_bound_what_an_entity_replays) {
  auto options = test_node::quick_options();
  options.snapshot_every = 8;
  test_node node{options};
  for (int i = 0; i < 20; ++i)
    node.ask(std::to_string(i), team_create("Team " + std::to_string(i)));
  node.settle();
  auto snapshot = node.runtime().store().read_snapshot("team-manager/en");
  BOOST_TEST_REQUIRE(snapshot->has_value());
  BOOST_TEST((*snapshot)->position == 16u);
  node.restart();
  BOOST_TEST(node.read<Teams>(team_list()).teams_size() == 20);
}

BOOST_AUTO_TEST_CASE(damage_is_found_when_a_node_starts_and_named_with_the_entity) {
  test_node node;
  node.ask("1", team_create("Borchester United"));
  node.settle();
  node.stop();
  damage_records(node.data_file(), "team/en/borchester-united");
  BOOST_CHECK_EXCEPTION(node.start(), std::runtime_error, [](const std::runtime_error& x) {
    return std::string{x.what()}.find("/en") != std::string::npos;
  });
}

BOOST_AUTO_TEST_CASE(damage_that_appears_later_is_never_served_and_the_other_entities_go_on) {
  test_node node;
  node.ask("1", team_create("Borchester United"));
  node.ask("2", team_create("Valencia", "es.1"));
  node.settle();
  node.stop();
  damage_records(node.data_file(), "team/en/borchester-united");
  damage_records(node.data_file(), "team-manager/en");
  node.verify = storage::verification::never;
  node.start();
  auto x = node.ask("read", team_get("borchester-united"));
  BOOST_TEST(x.code == DAMAGED, x.text);
  BOOST_TEST(x.text.find("team/en/borchester-united") != std::string::npos, x.text);
  BOOST_TEST(node.ask("3", team_create("Felpersham Rovers")).code == DAMAGED);
  BOOST_TEST(node.read<Teams>(team_list("es.1")).teams_size() == 1);
  BOOST_TEST(node.ask("4", team_create("Sevilla", "es.1")).ok());
}

BOOST_AUTO_TEST_CASE(a_data_directory_keeps_its_number_of_partitions) {
  auto options = test_node::quick_options();
  test_node node{options};
  node.stop();
  auto setup = node.setup();
  setup.config.runtime.partitions = 3;
  setup.config.sets_partitions = true;
  auto refused = nodes::cluster_node::start(setup);
  BOOST_TEST_REQUIRE(!refused.has_value());
  BOOST_TEST(refused.error().text
             == "The data directory was created with 2 partitions, but the configuration specifies "
                "3. Set touchline.partitions to 2.");
  node.start();
}

BOOST_AUTO_TEST_CASE(a_deadline_that_this_version_does_not_handle_leaves_room_for_commands) {
  auto options = test_node::quick_options();
  options.max_in_flight_commands = 8;
  options.redelivery_ms = 10;
  test_node node{options};
  BOOST_TEST_REQUIRE(node.ask("create", team_create("Arsenal")).ok());
  node.settle();
  node.stop();
  {
    storage::lmdb_options where;
    where.path = node.data_file().parent_path();
    std::array<storage::write_batch, 1> earlier_version;
    earlier_version.front().set_deadline("team/en/arsenal", 1);
    BOOST_TEST_REQUIRE(
      storage::lmdb_store::open(where).value()->commit(earlier_version).has_value());
  }
  node.start();
  BOOST_TEST(eventually([&node] { return node.runtime().metrics().deadlines->value() > 16; }));
  BOOST_TEST(node.ask("read", team_get("arsenal")).ok());
}

BOOST_AUTO_TEST_CASE(a_client_refuses_a_message_that_is_not_in_the_catalogue) {
  test_node node;
  const auto reply = node.client().ask(Money{});
  BOOST_TEST_REQUIRE(!reply.has_value());
  BOOST_TEST(reply.error().code == INVALID_ARGUMENT);
}
