// Backups are compressed, take little memory and can expire, and a restored directory is small.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/time/clock.hpp"
#include "nodes/backup/backup_file.hpp"
#include "nodes/records/flow_text.hpp"
#include "tests/support/backup/backed_up_store.hpp"
#include "tests/support/backup/scheduled_backups.hpp"

#include <filesystem>
#include <fstream>

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::testing;
using nlohmann::json;

namespace {

namespace fs = std::filesystem;
using words = std::vector<std::string>;

std::string out(words arguments) {
  const auto x = run(work_folder{}, std::move(arguments));
  BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
  return x.out;
}

void refuses(words arguments, const std::string& expected) {
  const auto x = run(work_folder{}, std::move(arguments));
  BOOST_TEST(x.status != 0);
  BOOST_TEST(x.err.find(expected) != std::string::npos, x.err);
}

std::string events_in(const std::string& data) {
  return out({"export", "-", "--data-dir", data});
}

std::string restored_events(const std::string& backups, words more = {}) {
  const work_folder folder;
  more.insert(more.begin(), {"restore", backups, "--data-dir", folder / "copy"});
  out(more);
  return events_in(folder / "copy");
}

json listed(const std::string& backups) {
  return json::parse(out({"backup", "list", backups, "--format", "json"}));
}

ptrdiff_t backup_files_in(const std::string& folder) {
  return std::count_if(fs::directory_iterator{folder}, {},
                       [](const auto& x) { return x.path().extension() == backup_extension; });
}

/// In KiB.
int64_t status_of_process(const std::string& field) {
  const auto status = read_file("/proc/self/status");
  return std::stoll(status.substr(status.find(field + ':') + field.size() + 1));
}

bool has_own_allocator() {
#ifdef TOUCHLINE_SANITIZED
  return false;
#else
  return true;
#endif
}

} // namespace

BOOST_AUTO_TEST_CASE(a_backup_and_the_directory_restored_from_it_are_small) {
  const work_folder folder;
  const auto team = [&](const std::string& data, const std::string& name) {
    return words{"send", "team.create", "league=x.1", "name=" + name,
                 "--id", "a",           "--data-dir", folder / data};
  };
  const auto answer = out(team("data", "A"));
  out({"season", "replay", project_file("data/2022-23/en.1.json"), "--data-dir", folder / "data"});
  out({"backup", folder / "backups", "--data-dir", folder / "data"});
  const auto backup = listed(folder / "backups")[0];
  BOOST_TEST(backup["layout"] == 2);
  // A record has about 400 bytes.
  const auto records = backup["records"].get<size_t>();
  BOOST_TEST(backup["bytes"].get<size_t>() < records * 100);
  out({"restore", folder / "backups", "--data-dir", folder / "copy"});
  BOOST_TEST(fs::file_size(folder / "copy/data.mdb") < records * 350);
  const auto events = events_in(folder / "data");
  BOOST_TEST(out(team("copy", "A")) == answer);
  BOOST_TEST(run(folder, team("copy", "B")).status != 0);
  BOOST_TEST((events_in(folder / "copy") == events));
}

BOOST_AUTO_TEST_CASE(a_piece_that_would_decompress_beyond_the_limit_is_damaged) {
  const work_folder folder;
  auto file = succeeded(whole_file::create(folder / "large", false));
  auto writer = succeeded(piece_writer::begin(file, backup_layout, {}));
  succeeded(writer.begin_section(backup_section::records));
  succeeded(writer.add(std::string(max_backup_piece_bytes, 'x'), false));
  succeeded(writer.add(std::string(max_backup_piece_bytes + 1, 'x'), true));
  succeeded(file.finish());
  auto reader = succeeded(piece_reader::open(folder / "large", "x", backup_section::records, {}));
  BOOST_TEST(succeeded(reader.next()).value().size() == max_backup_piece_bytes);
  BOOST_TEST(!reader.next().has_value());
}

BOOST_AUTO_TEST_CASE(memory_does_not_grow_with_the_size_of_a_backup,
                     *boost::unit_test::precondition([](auto) { return has_own_allocator(); })) {
  constexpr int entities = 1'000;
  constexpr int64_t most_kib = 24 << 10;
  backed_up_store x;
  // 100 MB of records, which take next to no memory in the archive.
  for (int i = 0; i < entities; ++i) {
    x.write("team/en/t" + std::to_string(i), 10,
            [](Record& r) { r.set_node(std::string(100'000, 'n')); });
    if (i % 50 == 49)
      archive_everything(x.store, x.partitions);
  }
  // Resets the peak.
  std::ofstream{"/proc/self/clear_refs"} << "5";
  const auto before = status_of_process("VmHWM");
  BOOST_TEST(x.back_up().records() == uint64_t{entities});
  x.back_up();
  x.merge({.count = 2, .earliest_ms = 20});
  succeeded(check_backups(x.series(), {}, never_stop));
  BOOST_TEST(status_of_process("VmHWM") - before < most_kib);
}

BOOST_AUTO_TEST_CASE(expired_times_are_refused_and_later_ones_are_restored) {
  const work_folder folder;
  const auto data = folder / "data";
  const auto backups = folder / "backups";
  words events;
  for (const std::string name : {"a", "b", "c"}) {
    out({"send", "team.create", "league=x.1", "name=" + name, "--id", name, "--data-dir", data});
    out({"backup", backups, "--data-dir", data});
    events.push_back(events_in(data));
  }
  const auto all = listed(backups);
  const auto time = [&all](size_t i, int64_t later_ms = 0) {
    return time_text(all[i]["moment_ms"].get<int64_t>() + later_ms);
  };
  refuses({"backup", "expire", backups}, "--after-days or --before");
  refuses({"backup", "expire", backups, "--before", "soon"}, "--before needs a UTC time");
  BOOST_TEST(out({"backup", "expire", backups, "--after-days", "1"}).starts_with("No further"));
  BOOST_TEST(listed(backups) == all);

  fs::copy(backups, folder / "old");
  const words expire{"backup", "expire", backups, "--before", time(0, 1)};
  BOOST_TEST(out(expire).starts_with("Older backups have expired."));
  BOOST_TEST(backup_files_in(backups) == 2);
  // What a crash leaves: the files that were replaced, and a part of the next attempt.
  fs::copy(folder / "old", backups, fs::copy_options::skip_existing);
  write_file(backups + "/0003-since-x.backup.part-1", "unfinished");
  refuses({"restore", backups, "--at", time(0), "--data-dir", folder / "no"},
          "have expired. You can restore to any time from " + time(0, 1));
  BOOST_TEST((restored_events(backups, {"--at", time(0, 1)}) == events[0]));
  BOOST_TEST((restored_events(backups) == events[2]));
  BOOST_TEST(out(expire).starts_with("No further"));
  BOOST_TEST(backup_files_in(backups) == 2);

  out({"backup", "expire", backups, "--before", "2999-01-01 00:00"});
  BOOST_TEST(backup_files_in(backups) == 1);
  BOOST_TEST(listed(backups)[0]["earliest_ms"] == all[2]["moment_ms"]);
  BOOST_TEST((restored_events(backups) == events[2]));
  BOOST_TEST(out({"backup", backups, "--data-dir", data}).starts_with("Backup 4 "));
  out({"backup", "verify", backups});
}

BOOST_AUTO_TEST_CASE(a_schedule_lets_old_backups_expire_once_a_day) {
  const work_folder folder;
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  BOOST_TEST(cluster.ask({"send", "team.create", "league=x.1", "name=A", "--id", "a"}).status == 0);
  BOOST_TEST_REQUIRE(cluster.ask({"backup", folder / "new"}).status == 0);
  cluster.stop(1);
  const auto now_ms = actors::system_clock().now_ms();
  {
    // Empty backups of this cluster, made on each of the last four days.
    const auto recent = succeeded(backup_place::open(folder / "new", {}));
    auto head = succeeded(read_complete_series(*recent, {})).usable.front().head;
    const auto place = succeeded(backup_place::open(folder / "backups", {}));
    succeeded(place->begin_writing());
    for (uint32_t number = 1; number <= 4; ++number) {
      head.set_number(number);
      head.set_moment_ms(now_ms - (5 - number) * backup_day_ms);
      head.set_date_ms(head.moment_ms());
      succeeded(succeeded(backup_file::create(*place, head, {}))->finish());
    }
  }
  schedule_backups(cluster, folder / "backups", "every = 1s\nexpire-after-days = 2");
  cluster.start(1);
  wait_for_backup(cluster, 7);
  cluster.stop(1);
  check_no_failure_was_logged(cluster);
  const auto first = listed(folder / "backups")[0];
  BOOST_TEST(first["number"] == 2);
  // The longest gap does not count, and that is the one since the fourth backup.
  BOOST_TEST(first["earliest_ms"] == now_ms - 3 * backup_day_ms);
  BOOST_TEST(times_logged(cluster, "old backups into one") == 1u);
  BOOST_TEST((restored_events(folder / "backups") == events_in(cluster.data_directory(1))));
}
