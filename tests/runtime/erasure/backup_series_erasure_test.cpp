// A series of backups across an erasure: during it, with deletions and namesakes, and when merged.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/backup/erasure/backup_purge.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/erasure/person_survey.hpp"
#include "nodes/records/flow_text.hpp"
#include "tests/support/backup/backed_up_store.hpp"
#include "tests/support/backup/scheduled_backups.hpp"
#include "touchline/signing.hpp"

#include <google/protobuf/text_format.h>

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::testing;

namespace {

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

bool has_wren(const std::string& text) {
  return contains(text, "Larkspur") || contains(text, "2015-03-04");
}

struct backed_up_league {
  backed_up_league() {
    configuration config;
    config.data_directory = folder / "data";
    access = succeeded(embedded_access::start(config));
    ask<TeamCreate>("league: 'u12' team: 'oak' name: 'Oak'");
    ask<TeamCreate>("league: 'u12' team: 'elm' name: 'Elm'");
    ask<PlayerAdd>("league: 'u12' team: 'oak' player { name: 'Wren Larkspur' shirt_number: 1 "
                   "date_of_birth: '2015-03-04' }");
    fine("elm", "A foul on Wren Larkspur");
    fine("elm", "Asked about a child born 2015-03-04");
  }

  template <class Message>
  void ask(const std::string& text) {
    Message message;
    BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &message));
    actors::client client{access->system(), access->routes(), actors::system_clock()};
    const auto reply = client.ask(random_hex(8), std::move(message));
    BOOST_TEST_REQUIRE(reply.ok(), reply.text.text());
    BOOST_TEST_REQUIRE(access->settle(30'000));
  }

  void fine(const std::string& team, const std::string& reason) {
    ask<TeamFine>("league: 'u12' team: '" + team
                  + "' amount { minor_units: 5 currency: 'GBP' } reason: '" + reason + '\'');
  }

  /// Fines a team, and returns the number of records that this adds.
  uint64_t count_records_of_fine(const std::string& team, const std::string& reason) {
    const auto count = [&store = access->store()] {
      uint64_t sum = 0;
      for (const auto& address : store.addresses({}, {}, 1'000).value())
        sum += store.last_position(address).value();
      return sum;
    };
    const auto before = count();
    fine(team, reason);
    return count() - before;
  }

  void order() {
    const auto people = succeeded(read_sightings(access->store(), "u12"));
    succeeded(order_erasure(*access, erasure_of({"u12", {"oak.1"}}, people)));
    BOOST_TEST_REQUIRE(access->settle(30'000));
  }

  void erase() {
    order();
    succeeded(finish_erasures(*access));
    BOOST_TEST_REQUIRE(access->settle(30'000));
  }

  /// `meanwhile` is called once, before the last partition is copied.
  stored_backup back_up(std::function<void()> meanwhile = {}) {
    const auto partitions = access->routes().partitions();
    const auto answer = [&](uint32_t partition, const StoreQuery& query) {
      if (meanwhile && query.has_entities() && partition == partitions - 1)
        std::exchange(meanwhile, {})();
      return answer_query(access->store(), query, partition, partitions);
    };
    const backup_source source{.reads = std::make_shared<function_channel>(answer),
                               .partitions = partitions,
                               .birth = 1,
                               .cluster = "trial",
                               .layout = backup_layout};
    const auto place = open_folder();
    const auto earlier = succeeded(begin_next_backup(*place, {})).usable;
    return succeeded(make_backup(source, *place, earlier, {}, never_stop));
  }

  void merge(const merge_plan& plan) const {
    const auto place = open_folder();
    const auto before = succeeded(begin_next_backup(*place, {})).usable;
    succeeded(merge_old_backups(*place, before, plan, {}, never_stop));
  }

  void purge() const { succeeded(purge_backups(*open_folder(), {}, {}, never_stop)); }

  std::unique_ptr<backup_place> open_folder() const {
    return succeeded(backup_place::open(backups, {}));
  }

  std::vector<stored_backup> series() const {
    return succeeded(read_complete_series(*open_folder(), {})).usable;
  }

  /// The records in a file, as bytes.
  static std::string content_of(const stored_backup& x) {
    auto reader = succeeded(piece_reader::open(x.file, x.name, backup_section::records, {}));
    std::string out;
    while (const auto piece = succeeded(reader.next()))
      out += *piece;
    return out;
  }

  static std::string output_of(const std::vector<std::string>& arguments) {
    const auto done = run(work_folder{}, arguments);
    BOOST_TEST_REQUIRE(done.status == 0, done.err << done.out);
    return done.out;
  }

  /// What the command prints, followed by the restored events. The consistency check objects to the
  /// teams that some tests delete.
  std::string restored(int64_t moment_ms) const {
    const work_folder to;
    const auto data = to / "data";
    const auto said = output_of(
      {"restore", backups, "--data-dir", data, "--at", time_text(moment_ms), "--accept-problems"});
    return said + output_of({"export", "-", "--data-dir", data});
  }

  work_folder folder;
  std::string backups = folder / "backups";
  std::unique_ptr<embedded_access> access;
};

/// A time after all that has happened, and before all that follows.
int64_t quiet_moment() {
  const auto now_ms = actors::system_clock().now_ms();
  BOOST_TEST_REQUIRE(eventually([&] { return actors::system_clock().now_ms() > now_ms; }));
  return now_ms;
}

} // namespace

BOOST_FIXTURE_TEST_CASE(a_backup_starts_again_if_a_person_is_erased_meanwhile, backed_up_league) {
  const auto first = back_up();
  BOOST_TEST(has_wren(content_of(first)));
  fine("oak", "Wren Larkspur again");
  const auto second = back_up([this] { erase(); });
  BOOST_TEST(second.head.is_full_again());
  BOOST_TEST(!has_wren(content_of(second)));
  const auto added = count_records_of_fine("oak", "Late");
  const auto third = back_up();
  BOOST_TEST(!third.head.is_full_again());
  BOOST_TEST(third.head.records() == added);
  const auto events = restored(third.head.moment_ms());
  BOOST_TEST(!has_wren(events));
  BOOST_TEST(contains(events, "Late"));
  BOOST_TEST(!contains(events, "Applied"));
}

BOOST_FIXTURE_TEST_CASE(a_restore_completes_an_erasure_that_was_only_ordered, backed_up_league) {
  order();
  const auto first = back_up();
  BOOST_TEST(has_wren(content_of(first)));
  const auto data = folder / "copy";
  BOOST_TEST(contains(output_of({"restore", backups, "--data-dir", data}), "Applied 1 later"));
  BOOST_TEST(!has_wren(output_of({"export", "-", "--data-dir", data})));
  const auto list = output_of({"erasure", "list", "--data-dir", data, "--format", "json"});
  BOOST_TEST(contains(list, "ERASURE_COMPLETE"), list);
  succeeded(finish_erasures(*access));
  BOOST_TEST_REQUIRE(access->settle(30'000));
  BOOST_TEST(!has_wren(content_of(back_up())));
}

// Once the teams are deleted, their records are only in the backup from before the erasure.
BOOST_FIXTURE_TEST_CASE(entities_that_were_deleted_later_come_back_erased, backed_up_league) {
  back_up();
  erase();
  const auto moment_ms = quiet_moment();
  succeeded(delete_entities(*access, {"team/u12/elm", "team/u12/oak"}));
  const auto second = back_up();
  const auto check = [&] {
    const auto events = restored(moment_ms);
    BOOST_TEST(contains(events, "team/u12/elm"));
    BOOST_TEST(!has_wren(events), events);
    BOOST_TEST(!contains(restored(second.head.moment_ms()), "team/u12/elm"));
  };
  check();
  merge({2});
  BOOST_TEST(has_wren(content_of(series().front())));
  check();
  purge();
  BOOST_TEST(!has_wren(content_of(series().front())));
  check();
}

BOOST_FIXTURE_TEST_CASE(a_later_namesake_survives_merges_purges_and_expiry, backed_up_league) {
  const auto before_ms = back_up().head.moment_ms();
  erase();
  quiet_moment();
  ask<PlayerAdd>("league: 'u12' team: 'elm' player { name: 'Wren Larkspur' shirt_number: 4 }");
  const auto after_ms = back_up().head.moment_ms();
  quiet_moment();
  succeeded(delete_entities(*access, {"team/u12/elm"}));
  back_up();
  const auto check_namesake = [&] {
    const auto events = restored(after_ms);
    BOOST_TEST(contains(events, "\"name\":\"Wren Larkspur\""));
    BOOST_TEST((!contains(events, "2015-03-04") && !contains(events, "A foul")));
  };
  merge({2});
  check_namesake();
  purge();
  check_namesake();
  BOOST_TEST(!has_wren(restored(before_ms)));
  merge({1, after_ms});
  BOOST_TEST(series().front().head.earliest_ms() == after_ms);
  check_namesake();
  const auto added = count_records_of_fine("oak", "Late");
  BOOST_TEST(back_up().head.records() == added);
  output_of({"backup", "verify", backups});
}

BOOST_AUTO_TEST_CASE(a_scheduled_backup_follows_an_erasure) {
  real_cluster cluster{{.nodes = 1, .replicas = 1, .partitions = 2}};
  const auto backups = cluster.folder() / "backups";
  schedule_backups(cluster, backups, "every = 24h");
  cluster.start_all();
  wait_for_backup(cluster, 1);
  const auto created = cluster.ask({"send", "team.create", "league=u12", "team=oak", "name=Oak",
                                    R"(squad=[{"name":"Wren Larkspur"}])", "--id", "oak"});
  BOOST_TEST_REQUIRE(created.status == 0, created.err);
  const auto erased
    = cluster.ask({"erasure", "start", "--tenant", "u12", "--id", "oak.1", "--yes"});
  BOOST_TEST_REQUIRE(erased.status == 0, erased.err);
  wait_for_backup(cluster, 2);
  const auto place = succeeded(backup_place::open(backups, {}));
  const auto newest = succeeded(read_complete_series(*place, {})).usable.back();
  BOOST_TEST(newest.head.erased_size() == 1);
  BOOST_TEST(!has_wren(backed_up_league::content_of(newest)));
  check_no_failure_was_logged(cluster);
}
