// Backups in a bucket of a real object store: SeaweedFS, which setup/seaweedfs installs.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/eventually.hpp"
#include "tests/support/free_port.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/process.hpp"

#include <filesystem>

using namespace touchline::testing;

namespace {

using words = std::vector<std::string>;

/// Empty when there is none.
std::string object_store_program() {
  for (const auto& file : {std::string{touchline::paths::build} + "/seaweedfs/bin/weed",
                           std::string{"/usr/local/bin/weed"}, std::string{"/usr/bin/weed"}})
    if (std::filesystem::exists(file))
      return file;
  return {};
}

/// One that lets ada in with the key "secret", and has a bucket `league`.
class object_store {
public:
  explicit object_store(const std::string& program) {
    write_file(folder_ / "s3.json",
               R"({"identities": [{"name": "ada", "actions": ["Admin"],
                   "credentials": [{"accessKey": "ada", "secretKey": "secret"}]}]})");
    std::filesystem::create_directory(folder_ / "data");
    words arguments{program,
                    "server",
                    "-s3",
                    "-ip=127.0.0.1",
                    "-ip.bind=127.0.0.1",
                    "-dir=" + (folder_ / "data"),
                    "-s3.config=" + (folder_ / "s3.json"),
                    "-s3.port=" + std::to_string(port_),
                    "-master.volumeSizeLimitMB=64"};
    for (const auto* part : {"master.port", "volume.port", "filer.port"})
      for (const auto* more : {"", ".grpc"})
        arguments.push_back('-' + std::string{part} + more + '=' + std::to_string(free_port()));
    arguments.push_back("-s3.port.grpc=" + std::to_string(free_port()));
    arguments.push_back("-s3.port.iceberg=0");
    process_.emplace(folder_, arguments);
    ::setenv("AWS_ENDPOINT_URL", url().c_str(), 1);
    ::unsetenv("AWS_SESSION_TOKEN");
    ::setenv("AWS_ACCESS_KEY_ID", "ada", 1);
    ::setenv("AWS_SECRET_ACCESS_KEY", "secret", 1);
    BOOST_TEST_REQUIRE(eventually([&] { return makes_bucket(); }), process_->error_so_far());
  }
  ~object_store() {
    for (const auto* name : {"AWS_ENDPOINT_URL", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"})
      ::unsetenv(name);
  }

private:
  std::string url() const { return "http://127.0.0.1:" + std::to_string(port_); }

  bool makes_bucket() const {
    const words make{
      "/usr/bin/curl",        "--silent", "--fail",     "--request",      "PUT", "--aws-sigv4",
      "aws:amz:us-east-1:s3", "--user",   "ada:secret", url() + "/league"};
    return process{work_folder{}, make}.wait().status == 0;
  }

  work_folder folder_;
  uint16_t port_ = free_port();
  std::optional<process> process_;
};

std::string out(words arguments) {
  auto x = run(work_folder{}, std::move(arguments));
  BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
  return x.out;
}

bool has_object_store() {
  return !object_store_program().empty();
}

} // namespace

BOOST_AUTO_TEST_CASE(backups_in_a_bucket_are_added_to_listed_checked_and_restored,
                     *needs("SeaweedFS, which setup/seaweedfs installs", has_object_store)) {
  const object_store store{object_store_program()};
  work_folder folder;
  const auto data = folder / "data";
  const std::string place = "s3://league/every night/of the year";
  auto play = [&](const std::string& seasons) {
    out({"season", "simulate", "--teams", "4", "--seed", "5", "--seasons", seasons, "--data-dir",
         data});
  };
  play("1");
  out({"backup", place, "--data-dir", data});
  play("2");
  auto said = out({"backup", place, "--data-dir", data});
  BOOST_TEST(said.starts_with("Backup 2 covers everything"), said);
  BOOST_TEST(said.find(" in " + place + "/0002-") != std::string::npos, said);
  BOOST_TEST(out({"backup", "verify", place}).find("in 2 backups. You can restore")
             != std::string::npos);
  out({"restore", place, "--data-dir", folder / "copy"});
  BOOST_TEST((out({"export", "-", "--data-dir", folder / "copy"})
              == out({"export", "-", "--data-dir", data})));

  ::setenv("AWS_SECRET_ACCESS_KEY", "guess", 1);
  auto refused = run(folder, {"backup", "list", place});
  BOOST_TEST(refused.status == 1);
  BOOST_TEST(refused.err.find("refused the request with status 403") != std::string::npos,
             refused.err);
}
