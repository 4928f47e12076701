// Backups of the example bank: they keep its timers, and the league's program rejects them, as the
// bank rejects the league's.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/real_cluster.hpp"
#include "tests/support/free_port.hpp"
#include "tests/support/paths.hpp"

#include <csignal>
#include <filesystem>
#include <map>

using namespace touchline::testing;
using nlohmann::json;

namespace {

namespace fs = std::filesystem;
using words = std::vector<std::string>;

const std::string bank = std::string{touchline::paths::build} + "/bank";

finished call(const words& line) {
  const work_folder output;
  return process{output, line}.wait();
}

std::string output_of(const words& line) {
  const auto x = call(line);
  BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
  return x.out;
}

/// A bank that serves a data directory.
struct served_bank {
  explicit served_bank(std::string directory)
    : data{std::move(directory)},
      server{output,
             {bank, "front", "--data-dir", data, "--listen",
              "127.0.0.1:" + std::to_string(free_port())}} {
    BOOST_TEST_REQUIRE(
      eventually([this] {
        return call({bank, "shell", "--data-dir", data, "-c", "actors"}).status == 0;
      }),
      server.error_so_far());
  }

  json shell(const std::string& command) const {
    return json::parse(
      output_of({bank, "shell", "--data-dir", data, "--format", "json", "-c", command}));
  }

  std::string data;
  work_folder output;
  process server;
};

std::map<std::string, std::string> files_in(const std::string& folder) {
  std::map<std::string, std::string> out;
  for (const auto& entry : fs::directory_iterator{folder})
    out[entry.path().filename().string()] = read_file(entry.path());
  return out;
}

void check_rejected(const words& line) {
  const auto x = call(line);
  BOOST_TEST(x.status == 1, line[1]);
  BOOST_TEST(x.err.find("\"bank\"") != std::string::npos, x.err);
  BOOST_TEST(x.err.find("\"touchline\"") != std::string::npos, x.err);
}

/// `own` is a data directory of the program `which`; the others belong to another application.
void check_all_rejected(const std::string& which, const std::string& own, const std::string& data,
                        const std::string& backups) {
  const work_folder folder;
  // Its owner would delete this before writing a backup.
  write_file(fs::path{backups} / "0002-x.backup.part-1", "unfinished");
  const auto before = files_in(backups);
  check_rejected({which, "backup", "list", backups});
  check_rejected({which, "backup", "verify", backups});
  check_rejected({which, "backup", backups, "--data-dir", own});
  check_rejected({which, "restore", backups, "--data-dir", folder / "new"});
  check_rejected({which, "backup", folder / "new", "--data-dir", data});
  check_rejected({which, "recover", data, "--into", folder / "new", "--yes"});
  BOOST_TEST((files_in(backups) == before));
  BOOST_TEST(!fs::exists(folder / "new"));
}

} // namespace

BOOST_AUTO_TEST_CASE(a_restored_bank_has_its_balances_and_timers) {
  const work_folder folder;
  json waiting;
  {
    const served_bank first{folder / "data"};
    for (const auto* line :
         {"send bank.open account=ann", "send bank.open account=bob",
          "send bank.deposit account=ann cents=500",
          "send transfer.start account=ann transfer=rent to=bob cents=300 delay_seconds=86400",
          "send transfer.start account=ann transfer=tip to=bob cents=20 delay_seconds=2"})
      first.shell(line);
    output_of({bank, "backup", folder / "backups", "--data-dir", first.data});
    waiting = first.shell("inspect transfer/ann/rent")["timers"];
    BOOST_TEST_REQUIRE(waiting.size() == 1u);
    BOOST_TEST(first.shell("history transfer/ann/rent")[0]["timers"] == waiting);
  }
  output_of({bank, "backup", "verify", folder / "backups"});
  // The timers move to other partitions.
  write_file(folder / "more.conf", "touchline {\n  partitions = 24\n}\n");
  output_of({bank, "restore", folder / "backups", "--data-dir", folder / "copy", "--config",
             folder / "more.conf"});
  const served_bank copy{folder / "copy"};
  BOOST_TEST(copy.shell("inspect transfer/ann/rent")["timers"] == waiting);
  BOOST_TEST(eventually(
    [&copy] { return copy.shell("inspect transfer/ann/tip")["state"]["stage"] == "COMPLETED"; }));
  BOOST_TEST(copy.shell("inspect transfer/ann/tip")["timers"].empty());
  BOOST_TEST(copy.shell("send bank.balance account=bob")["answer"]["cents"] == "20");
  BOOST_TEST(copy.shell("flows")["counts"]["bank.open"]["completed"] == 2);
}

BOOST_AUTO_TEST_CASE(backups_and_directories_of_another_application_are_rejected) {
  const work_folder folder;
  const auto money = folder / "money";
  const auto football = folder / "football";
  output_of({bank, "send", "bank.open", "account=ann", "--id", "a", "--data-dir", money});
  output_of({bank, "backup", money + "-backups", "--data-dir", money});
  output_of(
    {program, "send", "team.create", "league=en", "name=Ash", "--id", "a", "--data-dir", football});
  output_of({program, "backup", football + "-backups", "--data-dir", football});
  check_all_rejected(program, football, money, money + "-backups");
  check_all_rejected(bank, money, football, football + "-backups");

  // Release 0.2.0 wrote no name.
  output_of({"/bin/tar", "-xJf", project_file("tests/data/stored/2c41290-office.tar.xz"), "-C",
             folder.path().string(), "--strip-components=1"});
  check_all_rejected(bank, money, folder / "data", folder / "backups");
}
