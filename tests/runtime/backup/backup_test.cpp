// Backups of a league on one machine: made, added to, read back, restored as it was, refused.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/time/clock.hpp"
#include "nodes/backup/piece_file.hpp"
#include "nodes/cluster/membership/directory_life.hpp"
#include "nodes/records/flow_text.hpp"
#include "storage/layout.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "tests/support/backup/scheduled_backups.hpp"
#include "tests/support/free_port.hpp"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <sstream>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

using words = std::vector<std::string>;

const std::string bundled = project_file("data/2022-23/en.1.json");

/// A folder with a data directory, and backups beside it.
struct backed_up {
  work_folder folder;
  std::string data = folder / "data";
  std::string backups = folder / "backups";

  finished ask(words arguments) const { return run(work_folder{}, std::move(arguments)); }

  std::string out(words arguments) const {
    auto x = ask(std::move(arguments));
    BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
    return x.out;
  }

  void play(const std::string& seed) const {
    out({"season", "simulate", "--teams", "4", "--seed", seed, "--data-dir", data});
  }

  std::string back_up() const { return out({"backup", backups, "--data-dir", data}); }

  std::string events(const std::string& of) const { return out({"export", "-", "--data-dir", of}); }

  void refuses(words arguments, const std::string& expected) const {
    auto x = ask(std::move(arguments));
    BOOST_TEST(x.status == 1);
    BOOST_TEST(std::ranges::count(x.err, '\n') == 1, x.err);
    BOOST_TEST(x.err.find(expected) != std::string::npos, x.err);
  }

  json list() const { return json::parse(out({"backup", "list", backups, "--format", "json"})); }
};

std::string now_text() {
  return nodes::time_text(actors::system_clock().now_ms());
}

} // namespace

BOOST_AUTO_TEST_CASE(a_restored_league_has_the_same_events_and_goes_on) {
  backed_up league;
  league.play("5");
  auto said = league.back_up();
  BOOST_TEST(said.starts_with("Backup 1 covers everything up to "), said);
  auto copy = league.folder / "copy";
  said = league.out({"restore", league.backups, "--data-dir", copy});
  BOOST_TEST(said.find("The consistency check passed.") != std::string::npos, said);
  BOOST_TEST(league.events(copy) == league.events(league.data));
  BOOST_TEST(league.out({"audit", "--data-dir", copy}).ends_with("Everything adds up.\n"));
  // The next season is played in both as if nothing had happened.
  const words next{"season", "simulate", "--teams", "4", "--seed", "5", "--seasons", "2"};
  auto continued = [&](const std::string& data) {
    auto arguments = next;
    arguments.insert(arguments.end(), {"--data-dir", data});
    return league.out(arguments);
  };
  BOOST_TEST(continued(copy) == continued(league.data));
}

BOOST_AUTO_TEST_CASE(a_backup_has_only_what_is_new_and_every_moment_can_be_restored) {
  backed_up league;
  league.play("5");
  auto first = league.events(league.data);
  auto moment = now_text();
  league.back_up();
  league.out({"season", "replay", bundled, "--data-dir", league.data});
  league.back_up();
  league.back_up();
  auto all = league.list();
  BOOST_TEST_REQUIRE(all.size() == 3u);
  BOOST_TEST(all[0]["records"].get<int>() > 0);
  BOOST_TEST(all[1]["records"].get<int>() > 380);
  BOOST_TEST(all[2]["records"] == 0);
  BOOST_TEST(all[2]["bytes"].get<int>() < 1'000);
  auto verified = league.out({"backup", "verify", league.backups});
  BOOST_TEST(verified.find("in 3 backups. You can restore") != std::string::npos, verified);

  auto earlier = league.folder / "earlier";
  league.out({"restore", league.backups, "--at", moment, "--data-dir", earlier});
  BOOST_TEST(league.events(earlier) == first);
  auto now = league.folder / "now";
  league.out({"restore", league.backups, "--data-dir", now});
  BOOST_TEST(league.events(now) == league.events(league.data));
}

BOOST_AUTO_TEST_CASE(a_moment_in_the_middle_of_a_season_is_what_a_killed_process_had_left) {
  backed_up league;
  {
    process season{
      league.folder,
      {program, "season", "replay", bundled, "--pace", "150", "--data-dir", league.data}};
    BOOST_TEST_REQUIRE(eventually([&] {
      return std::filesystem::exists(league.data + "/data.mdb")
             && std::filesystem::file_size(league.data + "/data.mdb") > 1'000'000;
    }));
    season.send(SIGKILL);
    season.wait();
  }
  auto moment = now_text();
  auto killed = league.events(league.data);
  league.out({"season", "replay", bundled, "--data-dir", league.data});
  BOOST_TEST(league.events(league.data).size() > killed.size());
  league.back_up();
  auto copy = league.folder / "copy";
  league.out({"restore", league.backups, "--at", moment, "--data-dir", copy});
  BOOST_TEST(league.events(copy) == killed);
  // What was on its way then arrives now: the season ends with the official table.
  BOOST_TEST(league.out({"season", "replay", bundled, "--data-dir", copy})
             == league.out({"season", "replay", bundled, "--data-dir", league.data}));
}

BOOST_AUTO_TEST_CASE(one_league_is_restored_without_the_others) {
  backed_up league;
  league.play("5");
  league.out({"season", "replay", bundled, "--data-dir", league.data});
  league.back_up();
  auto copy = league.folder / "copy";
  league.out({"restore", league.backups, "--league", "english-premier-league", "--data-dir", copy});
  auto events = [&](const std::string& of) {
    return league.out({"export", "-", "--league", "english-premier-league", "--data-dir", of});
  };
  BOOST_TEST(events(copy) == events(league.data));
  BOOST_TEST(league.events(copy).size() < league.events(league.data).size());
  league.refuses(
    {"restore", league.backups, "--league", "atlantis", "--data-dir", league.folder / "nothing"},
    "no records for the league atlantis");
  BOOST_TEST(!std::filesystem::exists(league.folder / "nothing"));
}

BOOST_AUTO_TEST_CASE(one_league_comes_back_beside_the_others) {
  const std::string premier = "english-premier-league";
  backed_up league;
  league.play("5");
  league.out({"season", "replay", bundled, "--data-dir", league.data});
  league.back_up();
  auto events = [&](const std::string& of, const std::string& which) {
    // A load gives the records new positions.
    std::istringstream lines{league.out({"export", "-", "--league", which, "--data-dir", of})};
    auto all = json::array();
    for (std::string line; std::getline(lines, line);)
      all.emplace_back(json::parse(line)).erase("position");
    return all;
  };
  const auto before = events(league.data, premier);
  const auto other = league.events(league.data);
  // A mistake in one, and another season of the other.
  league.out({"send", "table.adjust", "league=" + premier, "season=2022-23", "team=arsenal-fc",
              "points=-50", "reason=oops", "--id", "mistake", "--data-dir", league.data});
  league.out({"season", "simulate", "--teams", "4", "--seed", "5", "--seasons", "2", "--data-dir",
              league.data});
  BOOST_TEST((events(league.data, premier) != before));
  auto mended = league.folder / "mended";
  auto said = league.out({"restore", league.backups, "--league", premier, "--beside", league.data,
                          "--data-dir", mended});
  BOOST_TEST(said.find("The consistency check passed.") != std::string::npos, said);
  BOOST_TEST((events(mended, premier) == before));
  BOOST_TEST(league.events(mended).size() > other.size());
  // Who has heard of the mistake hears of what comes now.
  league.out({"send", "table.adjust", "league=" + premier, "season=2022-23", "team=arsenal-fc",
              "points=-1", "reason=fine", "--id", "new", "--data-dir", mended});
  auto audit = json::parse(league.out({"audit", "--format", "json", "--data-dir", mended}));
  BOOST_TEST(audit["messages_on_the_way"] == 0);
  BOOST_TEST(audit["adds_up"] == true);
}

BOOST_AUTO_TEST_CASE(a_copy_of_files_in_use_is_good_or_says_how_to_make_one) {
  backed_up league;
  process season{
    league.folder,
    {program, "season", "replay", bundled, "--pace", "200", "--data-dir", league.data}};
  BOOST_TEST_REQUIRE(eventually([&] {
    return std::filesystem::exists(league.data + "/data.mdb")
           && std::filesystem::file_size(league.data + "/data.mdb") > 600'000;
  }));
  constexpr int copies = 8;
  std::error_code ignored;
  for (int i = 0; i < copies; ++i)
    std::filesystem::copy(league.data, league.folder / ("copy-" + std::to_string(i)), ignored);
  season.wait();
  for (int i = 0; i < copies; ++i) {
    auto audit = league.ask({"audit", "--data-dir", league.folder / ("copy-" + std::to_string(i))});
    BOOST_TEST((audit.status == 0 ? audit.out.ends_with("Everything adds up.\n")
                                  : audit.err.find("Use `touchline backup` to copy a running node")
                                      != std::string::npos),
               audit.out << audit.err);
  }
}

BOOST_AUTO_TEST_CASE(a_node_backs_its_cluster_up_by_itself_and_keeps_as_many_as_it_should) {
  backed_up league;
  const auto port = std::to_string(free_port());
  write_file(league.folder / "node.conf",
             "cluster {\n  name = \"one\"\n  nodes = [ { id = 1, host = \"127.0.0.1\", port = "
               + port
               + ", data-directory = \"data\" } ]\n}\n"
                 "backup {\n  folder = \"backups\"\n  every = 1s\n  keep = 1\n}\n");
  process node{league.folder,
               {program, "node", "--config", league.folder / "node.conf", "--id", "1"}};
  const words connect{"--connect", "127.0.0.1:" + port};
  words play{"season", "simulate", "--teams", "4", "--seed", "5"};
  play.insert(play.end(), connect.begin(), connect.end());
  BOOST_TEST_REQUIRE(eventually([&] { return league.ask(play).status == 0; }), node.error_so_far());
  auto newest = [&] {
    auto found = league.ask({"backup", "list", league.backups, "--format", "json"});
    return found.status == 0 ? json::parse(found.out) : json::array();
  };
  BOOST_TEST(eventually([&] {
               auto all = newest();
               return !all.empty() && all.back()["number"] >= 6 && all.size() <= 2;
             }),
             node.error_so_far());
  node.send(SIGTERM);
  BOOST_TEST(node.wait().status == 0);
  // The node may have been stopped between a backup and the merge that follows it.
  BOOST_TEST(newest().size() <= 4u);
  auto copy = league.folder / "copy";
  league.out({"restore", league.backups, "--data-dir", copy});
  BOOST_TEST((league.events(copy) == league.events(league.data)));
}

BOOST_AUTO_TEST_CASE(nothing_that_exists_is_replaced) {
  backed_up league;
  league.play("5");
  league.back_up();
  auto before = league.events(league.data);
  league.refuses({"restore", league.backups, "--data-dir", league.data}, "it has not been changed");
  BOOST_TEST(league.events(league.data) == before);
  // Backups of another league, and of this one when it has less than they do.
  backed_up other;
  other.play("6");
  league.refuses({"backup", league.backups, "--data-dir", other.data}, "another cluster");
  std::filesystem::copy(league.data, league.folder / "old",
                        std::filesystem::copy_options::recursive);
  league.out({"season", "replay", bundled, "--data-dir", league.data});
  league.back_up();
  league.refuses({"backup", league.backups, "--data-dir", league.folder / "old"},
                 "no longer matches the backups in this folder");
  BOOST_TEST(league.list().size() == 2u);
}

BOOST_AUTO_TEST_CASE(a_damaged_or_missing_backup_is_named_and_nothing_is_made_of_it) {
  backed_up league;
  league.play("5");
  league.back_up();
  auto file = league.list()[0]["file"].get<std::string>();
  auto whole = read_file(file);
  for (auto at : {whole.size() / 3, whole.size() / 2}) {
    auto spoilt = whole;
    spoilt[at] = static_cast<char>(spoilt[at] ^ 1);
    write_file(file, spoilt);
    league.refuses({"backup", "verify", league.backups}, "is damaged");
    league.refuses({"restore", league.backups, "--data-dir", league.folder / "copy"}, "is damaged");
    BOOST_TEST(!std::filesystem::exists(league.folder / "copy"));
  }
  write_file(file, whole.substr(0, whole.size() / 2));
  league.refuses({"backup", "verify", league.backups}, "its end is missing");
  write_file(file, whole);
  league.out({"season", "replay", bundled, "--data-dir", league.data});
  league.back_up();
  std::filesystem::remove(file);
  league.refuses({"restore", league.backups, "--data-dir", league.folder / "copy"},
                 "Backup 1 is missing");
}

BOOST_AUTO_TEST_CASE(an_encrypted_backup_is_read_with_its_key_alone) {
  backed_up league;
  league.play("5");
  auto key = league.folder / "key";
  league.refuses({"backup", league.backups, "--data-dir", league.data, "--key", key},
                 "There is no key in ");
  write_file(key, std::string(32, 'k'));
  write_file(key + "2", std::string(32, 'l'));
  for (int i = 0; i < 2; ++i)
    league.out({"backup", league.backups, "--data-dir", league.data, "--key", key});
  league.refuses({"backup", "list", league.backups}, "is encrypted");
  league.refuses({"backup", "verify", league.backups, "--key", key + "2"}, "a different key");
  league.out({"backup", "verify", league.backups, "--key", key});
  for (auto& entry : std::filesystem::directory_iterator{league.backups})
    BOOST_TEST(read_file(entry.path()).find("team-manager/") == std::string::npos);
  auto copy = league.folder / "copy";
  league.out({"restore", league.backups, "--key", key, "--data-dir", copy});
  BOOST_TEST(league.events(copy) == league.events(league.data));
}

BOOST_AUTO_TEST_CASE(whoever_recovers_is_told_what_others_were_known_to_have) {
  backed_up league;
  league.play("5");
  {
    storage::lmdb_options options;
    options.path = league.data;
    auto store = storage::lmdb_store::open(options);
    BOOST_TEST_REQUIRE(store.has_value());
    cluster::Life other;
    other.set_node(2);
    other.set_incarnation(7);
    other.set_number(1);
    other.set_mark(1);
    auto& reach = *other.add_log();
    reach.set_partition(1);
    reach.set_term(90);
    reach.set_last_term(90);
    reach.set_last_index(1'000'000);
    cluster::known_lives known{**store};
    BOOST_TEST_REQUIRE(known.learn(other));
    storage::write_batch batch;
    known.put_into(batch);
    BOOST_TEST_REQUIRE((*store)->commit({&batch, 1}).has_value());
  }
  auto asked = run(work_folder{}, {"recover", league.data, "--into", league.folder / "new"}, "");
  BOOST_TEST(asked.status == 1);
  BOOST_TEST(asked.out.find(". Node 2 had entry 1000000 of term 90: 99") != std::string::npos,
             asked.out);
  BOOST_TEST(asked.out.find("\nEntries that may be missing: 99") != std::string::npos, asked.out);
  BOOST_TEST(asked.err.find("Nothing was changed") != std::string::npos, asked.err);
}

BOOST_AUTO_TEST_CASE(what_cannot_be_restored_is_said_in_one_sentence) {
  backed_up league;
  auto copy = league.folder / "copy";
  league.refuses({"restore", league.backups, "--data-dir", copy}, "There are no backups in ");
  league.refuses({"backup", league.backups, "--data-dir", league.folder / "nowhere"},
                 "There is no data in ");
  league.play("5");
  league.back_up();
  auto at = [&](const std::string& moment, const std::string& expected) {
    league.refuses({"restore", league.backups, "--data-dir", copy, "--at", moment}, expected);
    BOOST_TEST(!std::filesystem::exists(copy));
  };
  at("yesterday", "--at needs a UTC time");
  at("2026-02-30 12:00", "--at needs a UTC time");
  at("2001-01-01 12:00:", "--at needs a UTC time");
  at("2001-01-01 12:00:07.25+01:00", "no records at or before 2001-01-01 11:00:07.250 UTC");
  at("9999-01-01 12:00", "cannot be restored to 9999-01-01 12:00");
  at("2001-01-01T12:00Z", "no records at or before 2001-01-01 12:00:00.000 UTC");
  league.refuses({"recover", copy, "--into", league.folder / "new", "--yes"},
                 "There is no data in ");
}

BOOST_AUTO_TEST_CASE(the_backups_before_one_that_is_cut_short_or_missing_can_be_restored) {
  backed_up league;
  league.play("5");
  const auto first = league.events(league.data);
  league.back_up();
  league.out(
    {"send", "team.create", "league=x.1", "name=A", "--id", "a", "--data-dir", league.data});
  league.back_up();
  league.back_up();
  const auto all = league.list();
  const auto moment = nodes::time_text(all[0]["moment_ms"].get<int64_t>());
  const auto second = all[1]["file"].get<std::string>();
  const auto check = [&](const std::string& copy, const std::string& problem) {
    league.refuses({"restore", league.backups, "--data-dir", copy}, problem);
    league.refuses({"restore", league.backups, "--data-dir", copy, "--at",
                    nodes::time_text(all[2]["moment_ms"].get<int64_t>())},
                   "--at \"" + moment + '"');
    league.refuses({"backup", league.backups, "--data-dir", league.data}, problem);
    const auto listed = league.ask({"backup", "list", league.backups});
    BOOST_TEST(listed.status == 1);
    BOOST_TEST(listed.out.find(moment) != std::string::npos, listed.out);
    league.out({"restore", league.backups, "--data-dir", copy, "--at", moment});
    BOOST_TEST(league.events(copy) == first);
  };
  std::filesystem::resize_file(second, std::filesystem::file_size(second) - 20);
  check(league.folder / "cut", second + " is damaged");
  std::filesystem::remove(second);
  check(league.folder / "missing", "Backup 2 is missing");
}

BOOST_AUTO_TEST_CASE(no_backup_is_added_after_a_damaged_one) {
  const work_folder folder;
  const auto backups = folder / "backups";
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  BOOST_TEST(cluster.ask({"send", "team.create", "league=x.1", "name=A", "--id", "a"}).status == 0);
  BOOST_TEST_REQUIRE(cluster.ask({"backup", backups}).status == 0);
  const auto list = [&] {
    return json::parse(run(folder, {"backup", "list", backups, "--format", "json"}).out);
  };
  const auto file = list()[0]["file"].get<std::string>();
  const auto whole = read_file(file);
  auto spoilt = whole;
  spoilt[60] = static_cast<char>(spoilt[60] ^ 1);
  write_file(file, spoilt);
  const auto refused = cluster.ask({"backup", backups});
  BOOST_TEST(refused.status == 1);
  BOOST_TEST(refused.err.find(file + " is damaged") != std::string::npos, refused.err);

  cluster.stop(1);
  schedule_backups(cluster, backups, "every = 1s");
  cluster.start(1);
  BOOST_TEST_REQUIRE(eventually([&] { return times_logged(cluster, file + " is damaged") > 1; }));
  BOOST_TEST(list().size() == 1u);
  write_file(file, whole);
  wait_for_backup(cluster, 2);
}

BOOST_AUTO_TEST_CASE(files_that_an_interrupted_merge_left_are_ignored_and_deleted_later) {
  namespace fs = std::filesystem;
  const backed_up other;
  const auto backups = other.folder / "scheduled";
  const auto copies = other.folder.path() / "copies";
  fs::create_directory(copies);
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  schedule_backups(cluster, backups);
  cluster.start_all();
  BOOST_TEST(cluster.ask({"season", "simulate", "--teams", "4"}).status == 0);
  // Keeps every file that was ever there, as if the node had crashed before each deletion.
  size_t merges = 0;
  BOOST_TEST_REQUIRE(eventually([&] {
    std::error_code gone;
    for (const auto& x : fs::directory_iterator{backups, gone})
      if (x.path().extension() == ".backup") {
        fs::create_hard_link(x.path(), copies / x.path().filename(), gone);
        if (!gone && x.path().stem().string().ends_with("merged"))
          ++merges;
      }
    return merges >= 3;
  }));
  cluster.stop(1);
  fs::copy(copies, backups, fs::copy_options::skip_existing);
  other.out({"backup", backups, "--data-dir", cluster.data_directory(1).string()});
  other.out({"restore", backups, "--data-dir", other.folder / "copy"});
  BOOST_TEST(other.events(other.folder / "copy") == other.events(cluster.data_directory(1)));

  // A file of other backups is not a leftover, whatever its number.
  other.play("5");
  other.back_up();
  const auto foreign = backups + "/0001-foreign.backup";
  fs::copy_file(other.list()[0]["file"].get<std::string>(), foreign);
  cluster.start(1);
  BOOST_TEST(eventually([&] { return cluster.has_said(1, foreign); }), cluster.log(1));
  BOOST_TEST(fs::exists(foreign));
  BOOST_TEST(std::distance(fs::directory_iterator{backups}, {}) <= 6);
}

BOOST_AUTO_TEST_CASE(the_index_of_a_file_of_any_size_is_found_with_three_reads_at_most) {
  constexpr size_t large = 300'000;
  const std::string head{"TLBACKUP\1\0", 10};
  const auto tail = [](uint64_t at) {
    const auto bytes = storage::to_big_endian(at);
    return std::string{bytes.data(), bytes.size()} + "TLINDEX.";
  };
  for (const auto& [records, index_bytes, most] : {std::tuple<size_t, size_t, int>{9, 9, 1},
                                                   {large, 9, 2},
                                                   {9, large, 3},
                                                   {large, large, 3}}) {
    const auto index = '<' + std::string(index_bytes, 'i') + '>';
    auto file = head;
    file.append(records, 'r').append(index).append(tail(head.size() + records));
    int reads = 0;
    const auto found = nodes::index_alone(file.size(), [&](uint64_t begin, uint64_t end) {
      ++reads;
      return file.substr(begin, end - begin);
    });
    BOOST_TEST((found.value() == head + index + tail(head.size())));
    BOOST_TEST(reads == most);
  }
}
