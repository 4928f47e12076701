// Backups in a bucket that fails in the ways that real ones do (tests/runtime/backup/faulty_bucket.py).
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/backup/places/bucket_connection.hpp"
#include "tests/support/backup/scheduled_backups.hpp"
#include "tests/support/cluster/company_authority.hpp"
#include "tests/support/needs.hpp"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <sstream>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

namespace fs = std::filesystem;
using words = std::vector<std::string>;

const std::string place = "s3://league/nightly";
const cluster_shape one_node{.nodes = 1, .replicas = 1, .partitions = 2};

bool has_python() {
  return fs::exists("/usr/bin/python3");
}

/// While it lives, the environment points at it. `tls` is a certificate and its key.
class faulty_bucket {
public:
  explicit faulty_bucket(const words& tls = {}) {
    fail("[]");
    words arguments{"/usr/bin/python3", project_file("tests/runtime/backup/faulty_bucket.py"),
                    folder_.path().string()};
    arguments.insert(arguments.end(), tls.begin(), tls.end());
    server_.emplace(folder_, arguments);
    BOOST_TEST_REQUIRE(eventually([&] { return !read_file(folder_ / "port").empty(); }),
                       server_->error_so_far());
    clear_environment();
    const auto address = "127.0.0.1:" + read_file(folder_ / "port");
    ::setenv("AWS_ENDPOINT_URL", (tls.empty() ? "http://" + address : address).c_str(), 1);
    ::setenv("AWS_ACCESS_KEY_ID", "ada", 1);
    ::setenv("AWS_SECRET_ACCESS_KEY", "secret", 1);
  }
  faulty_bucket(const faulty_bucket&) = delete;
  faulty_bucket& operator=(const faulty_bucket&) = delete;
  ~faulty_bucket() { clear_environment(); }

  void fail(const std::string& faults) const {
    write_file(folder_ / "faults.new", faults);
    fs::rename(folder_ / "faults.new", folder_ / "faults");
  }

  bool has_used_its_faults() const {
    return std::ranges::all_of(json::parse(read_file(folder_ / "faults")),
                               [](const json& x) { return x["times"] == 0; });
  }

  std::vector<json> requests() const {
    std::vector<json> out;
    std::istringstream lines{read_file(folder_ / "requests")};
    for (std::string line; std::getline(lines, line);)
      if (auto request = json::parse(line, nullptr, false); request.is_object())
        out.push_back(std::move(request));
    return out;
  }

  void forget_requests() const { write_file(folder_ / "requests", ""); }

  std::vector<fs::path> objects() const {
    std::vector<fs::path> out(fs::directory_iterator{folder_ / "objects"}, {});
    std::ranges::sort(out);
    return out;
  }

private:
  static void clear_environment() {
    for (const auto* name :
         {"AWS_ENDPOINT_URL", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN",
          "AWS_REGION", "AWS_DEFAULT_REGION", "AWS_CA_BUNDLE"})
      ::unsetenv(name);
  }

  work_folder folder_;
  std::optional<process> server_;
};

std::string out(words arguments) {
  auto x = run(work_folder{}, std::move(arguments));
  BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
  return x.out;
}

void refuses(words arguments, const words& expected) {
  auto x = run(work_folder{}, std::move(arguments));
  BOOST_TEST(x.status == 1);
  BOOST_TEST(std::ranges::count(x.err, '\n') == 1, x.err);
  for (const auto& text : expected)
    BOOST_TEST(x.err.find(text) != std::string::npos, x.err);
}

std::string events_in(const std::string& data) {
  return out({"export", "-", "--data-dir", data});
}

std::string restored_events(words more = {}) {
  const work_folder folder;
  more.insert(more.begin(), {"restore", place, "--data-dir", folder / "copy"});
  out(more);
  return events_in(folder / "copy");
}

struct small_league {
  small_league() { add_team("first"); }

  void add_team(const std::string& key) const {
    out({"send", "team.create", "league=x.1", "name=" + key, "--id", key, "--data-dir", data});
  }

  words backup() const { return {"backup", place, "--data-dir", data}; }

  work_folder folder;
  std::string data = folder / "data";
};

} // namespace

BOOST_AUTO_TEST_SUITE(with_python, *needs("python3", has_python))

BOOST_AUTO_TEST_CASE(a_key_that_may_not_delete_blocks_neither_backups_nor_restores) {
  const faulty_bucket store;
  store.fail(R"([{"method": "DELETE", "status": 403, "code": "AccessDenied"}])");
  real_cluster cluster{one_node};
  schedule_backups(cluster, place);
  cluster.start_all();
  BOOST_TEST(cluster.ask({"send", "team.create", "league=x.1", "name=A", "--id", "a"}).status == 0);
  // Several merges, each of which leaves the merged backup before it behind.
  wait_for_backup(cluster, 7);
  const auto events = cluster.ask({"export", "-"}).out;
  BOOST_TEST(eventually([&] { return restored_events() == events; }));
  BOOST_TEST(times_logged(cluster, "the scheduled backup to") == 0u, cluster.log(1));
  BOOST_TEST(times_logged(cluster, "could not delete the merged backups in " + place) == 1u,
             cluster.log(1));
  // Some stores treat overwriting as deleting.
  words written;
  for (const auto& x : store.requests())
    if (x["method"] == "PUT")
      written.push_back(x["name"].get<std::string>());
  std::ranges::sort(written);
  BOOST_TEST((std::ranges::adjacent_find(written) == written.end()));

  store.fail("[]");
  BOOST_TEST(eventually([&] { return store.objects().size() <= 2; }));
  BOOST_TEST(cluster.stop(1) == 0);
  BOOST_TEST(restored_events() == events);
}

BOOST_AUTO_TEST_CASE(an_expiry_that_may_not_delete_says_so_and_is_completed_later) {
  const faulty_bucket bucket;
  const small_league league;
  out(league.backup());
  league.add_team("second");
  out(league.backup());
  const words expire{"backup", "expire", place, "--before", "2999-01-01 00:00"};
  bucket.fail(R"([{"method": "DELETE", "status": 403, "code": "AccessDenied"}])");
  refuses(expire, {"delete"});
  BOOST_TEST(bucket.objects().size() == 3u);
  BOOST_TEST(restored_events() == events_in(league.data));
  bucket.fail("[]");
  out(expire);
  BOOST_TEST(bucket.objects().size() == 1u);
  league.add_team("third");
  out(league.backup());
  BOOST_TEST(restored_events() == events_in(league.data));
}

BOOST_AUTO_TEST_CASE(an_expiry_in_a_versioned_bucket_warns_once) {
  const faulty_bucket bucket;
  const small_league league;
  const auto warnings_of_expiry = [&league] {
    out(league.backup());
    out(league.backup());
    const auto x = run(work_folder{}, {"backup", "expire", place, "--before", "2999-01-01 00:00"});
    BOOST_TEST(x.status == 0);
    return x.err;
  };
  BOOST_TEST(warnings_of_expiry() == "");
  bucket.fail(R"([{"method": "DELETE", "headers": {"X-Amz-Delete-Marker": "true"}}])");
  const auto warnings = warnings_of_expiry();
  BOOST_TEST(std::ranges::count(warnings, '\n') == 1, warnings);
  BOOST_TEST(warnings.find("NoncurrentVersionExpiration") != std::string::npos, warnings);

  real_cluster cluster{one_node};
  for (const auto& object : bucket.objects())
    fs::remove(object);
  schedule_backups(cluster, place);
  cluster.start_all();
  wait_for_backup(cluster, 6);
  BOOST_TEST(times_logged(cluster, "NoncurrentVersionExpiration") == 1u, cluster.log(1));
}

BOOST_AUTO_TEST_CASE(a_merged_backup_that_was_stored_damaged_replaces_nothing) {
  const faulty_bucket store;
  store.fail(R"([{"method": "PUT", "name": "merged", "action": "corrupt"}])");
  real_cluster cluster{one_node};
  cluster.start_all();
  BOOST_TEST(cluster.ask({"send", "team.create", "league=x.1", "name=A", "--id", "a"}).status == 0);
  cluster.stop(1);
  schedule_backups(cluster, place);
  cluster.start(1);
  wait_for_backup(cluster, 6);
  BOOST_TEST(cluster.stop(1) == 0);
  BOOST_TEST(
    std::ranges::count_if(store.requests(), [](const json& x) { return x["method"] == "DELETE"; })
    == 0);
  BOOST_TEST(cluster.has_said(1, "the backups that it replaces still exist"), cluster.log(1));
  for (const auto& object : store.objects())
    if (object.filename().string().find("merged") != std::string::npos)
      fs::remove(object);
  BOOST_TEST(restored_events().find("team.create") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(requests_are_retried_after_server_errors_and_lost_connections) {
  const faulty_bucket store;
  const small_league league;
  store.fail(R"([{"name": "", "times": 1, "status": 503, "code": "SlowDown"},
                 {"name": "", "times": 1, "action": "cut"},
                 {"method": "PUT", "times": 1, "status": 500, "code": "InternalError"},
                 {"method": "PUT", "times": 1, "action": "store-and-drop"},
                 {"method": "GET", "name": "0001", "times": 1, "action": "cut"}])");
  out(league.backup());
  BOOST_TEST(store.has_used_its_faults());
  store.fail(R"([{"name": "", "times": 1, "action": "drop"},
                 {"with": "range", "times": 1, "status": 429, "headers": {"Retry-After": "1"}},
                 {"with": "range", "times": 1, "action": "cut"},
                 {"with": "range", "times": 1},
                 {"name": "0001", "times": 2, "action": "cut"}])");
  BOOST_TEST(restored_events() == events_in(league.data));
  BOOST_TEST(store.has_used_its_faults());
}

BOOST_AUTO_TEST_CASE(retries_are_limited_and_a_refusal_is_not_retried) {
  const faulty_bucket store;
  store.fail(R"([{"status": 503, "code": "SlowDown"}])");
  refuses({"backup", "list", place}, {place, "503 (SlowDown)", "tried 6 times"});
  BOOST_TEST(store.requests().size() == size_t{nodes::max_bucket_attempts});
  store.forget_requests();
  store.fail(R"([{"status": 403, "code": "AccessDenied"}])");
  refuses({"backup", "list", place}, {place, "403 (AccessDenied)"});
  BOOST_TEST(store.requests().size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_silent_bucket_does_not_keep_a_node_or_a_command_from_stopping) {
  const faulty_bucket store;
  store.fail(R"([{"method": "PUT", "action": "hang"}])");
  const auto is_uploading = [&] {
    return std::ranges::any_of(store.requests(), [](auto& x) { return x["method"] == "PUT"; });
  };
  const small_league league;
  auto arguments = league.backup();
  arguments.insert(arguments.begin(), program);
  process command{league.folder, arguments};
  BOOST_TEST_REQUIRE(eventually(is_uploading));
  command.send(SIGTERM);
  const auto ended = command.wait();
  BOOST_TEST(ended.err.find("the request was stopped") != std::string::npos, ended.err);

  store.forget_requests();
  real_cluster cluster{one_node};
  schedule_backups(cluster, place);
  cluster.start_all();
  BOOST_TEST_REQUIRE(eventually(is_uploading));
  BOOST_TEST(cluster.stop(1) == 0);
  BOOST_TEST(cluster.has_said(1, "transferring leadership"));
  BOOST_TEST(times_logged(cluster, "the scheduled backup to") == 0u, cluster.log(1));
}

BOOST_AUTO_TEST_CASE(an_endpoint_without_a_scheme_is_reached_by_https_with_the_given_authorities) {
  company_authority authority;
  authority.issue("store", "IP:127.0.0.1");
  const faulty_bucket store{{authority / "store.pem", authority / "store.key"}};
  const small_league league;
  refuses(league.backup(), {"https://127.0.0.1", "AWS_CA_BUNDLE"});
  BOOST_TEST(store.requests().empty());
  ::setenv("AWS_CA_BUNDLE", authority.root().c_str(), 1);
  out(league.backup());
  BOOST_TEST(store.objects().size() == 1u);
}

BOOST_AUTO_TEST_CASE(requests_carry_the_session_token_the_region_and_the_sum_for_object_lock) {
  const faulty_bucket store;
  const small_league league;
  ::setenv("AWS_SESSION_TOKEN", "to/ken+1=", 1);
  ::setenv("AWS_DEFAULT_REGION", "eu-west-2", 1);
  out(league.backup());
  for (const auto& x : store.requests()) {
    const auto signature = x["authorization"].get<std::string>();
    BOOST_TEST(x.value("x-amz-security-token", "") == "to/ken+1=");
    BOOST_TEST(signature.find("x-amz-security-token") != std::string::npos, signature);
    BOOST_TEST(signature.find("/eu-west-2/s3/") != std::string::npos, signature);
    // The store has compared it with the body.
    BOOST_TEST(x.contains("content-md5") == (x["method"] == "PUT"));
  }
  ::setenv("AWS_SESSION_TOKEN", "two\nlines", 1);
  refuses(league.backup(), {"AWS_SESSION_TOKEN contains"});
}

BOOST_AUTO_TEST_CASE(a_wrong_region_and_an_expired_token_are_explained) {
  const faulty_bucket store;
  store.fail(R"([{"status": 301, "code": "PermanentRedirect",
    "message": "The bucket that this request names must be addressed using another endpoint than this one.",
    "headers": {"X-Amz-Bucket-Region": "eu-central-1"}}])");
  refuses({"backup", "list", place}, {place, "than this one.", "Set AWS_REGION=eu-central-1."});
  store.fail(R"([{"status": 400, "code": "ExpiredToken"}])");
  refuses({"backup", "list", place}, {place, "AWS_SESSION_TOKEN"});
}

BOOST_AUTO_TEST_CASE(an_archived_damaged_or_missing_object_is_named_and_earlier_ones_are_restored) {
  const faulty_bucket store;
  const small_league league;
  const auto said = out(league.backup());
  const auto moment = said.substr(said.find("up to ") + 6, 23);
  const auto first = events_in(league.data);
  league.add_team("second");
  out(league.backup());
  store.fail(R"([{"name": "0002", "status": 403, "code": "InvalidObjectState"}])");
  refuses(league.backup(), {place + "/0002-", "archive storage", "lifecycle rules"});
  BOOST_TEST(restored_events({"--at", moment}) == first);

  store.fail("[]");
  const auto objects = store.objects();
  const auto whole = read_file(objects[1]);
  for (const auto size : {whole.size() - 1, size_t{12}, size_t{0}}) {
    write_file(objects[1], whole.substr(0, size));
    refuses({"backup", "verify", place}, {place + "/0002-", "--at \"" + moment});
  }
  BOOST_TEST(restored_events({"--at", moment}) == first);
  write_file(objects[1], whole);
  fs::remove(objects[0]);
  refuses({"backup", "verify", place}, {"Backup 1 is missing from " + place});
}

BOOST_AUTO_TEST_CASE(a_stored_backup_costs_one_request_and_a_schedule_asks_only_once) {
  const faulty_bucket store;
  const auto index_reads = [&](const std::string& number) {
    return std::ranges::count_if(store.requests(), [&](const json& x) {
      return x.contains("range") && x["name"].get<std::string>().starts_with(number);
    });
  };
  real_cluster cluster{one_node};
  schedule_backups(cluster, place, "every = 1s");
  cluster.start_all();
  wait_for_backup(cluster, 4);
  BOOST_TEST(index_reads("0001") == 1);
  BOOST_TEST(cluster.stop(1) == 0);
  store.forget_requests();
  out({"backup", "list", place});
  BOOST_TEST(store.requests().size() == 1 + store.objects().size());
}

BOOST_AUTO_TEST_CASE(an_object_of_another_writer_is_never_replaced) {
  const faulty_bucket store;
  const small_league league;
  store.fail(R"([{"method": "PUT", "action": "rival"}])");
  refuses(league.backup(), {"Another process wrote", place});
  BOOST_TEST(read_file(store.objects().at(0)) == "of another writer");
  // A store without conditional writes.
  fs::remove(store.objects().at(0));
  store.fail(R"([{"with": "if-none-match", "status": 501, "code": "NotImplemented"}])");
  out(league.backup());
  BOOST_TEST(restored_events() == events_in(league.data));
}

BOOST_AUTO_TEST_CASE(nodes_that_share_a_bucket_take_turns) {
  const faulty_bucket store;
  real_cluster cluster;
  schedule_backups(cluster, place, "every = 1s\nkeep = 2");
  cluster.start_all();
  wait_for_backup(cluster, 9);
  check_no_failure_was_logged(cluster);
  for (uint32_t node = 1; node <= cluster.nodes(); ++node)
    cluster.kill(node);
  out({"backup", "verify", place});
}

BOOST_AUTO_TEST_SUITE_END()
