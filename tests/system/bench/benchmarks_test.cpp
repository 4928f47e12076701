// Every benchmark, started for a moment: what it measures then says nothing, but it has to run.
#include <boost/test/unit_test.hpp>

#include "tests/support/paths.hpp"
#include "tests/support/process.hpp"

#include <map>
#include <sstream>

using namespace touchline::testing;

namespace {

/// The seasons that the match model was fitted to: those of a top division but one.
std::vector<std::string> fitted_seasons() {
  std::vector<std::string> out;
  for (auto& entry :
       std::filesystem::recursive_directory_iterator{project_file("tests/data/seasons")})
    if (auto path = entry.path().string();
        path.ends_with(".1.json") && path.find("/2020-21/") == std::string::npos)
      out.push_back(path);
  return out;
}

/// What makes each of them short.
const std::map<std::string, std::vector<std::string>>& short_runs() {
  static const std::map<std::string, std::vector<std::string>> out{
    {"season_monte_carlo", {"100"}},
    {"season_forecast", {"100", "1"}},
    {"match_model_fit", fitted_seasons()},
    {"timetabling", {project_file("tests/data/timetabling"), "1"}},
    {"bench_league_schedule", {"1"}},
    {"bench_storage_writer",
     {"--batches", "1000", "--window", "64", "--rounds", "1", "--streams", "1000"}},
    {"bench_commit_path", {"1000", "64"}},
    {"bench_season_replay", {"1"}},
    {"bench_pyramid", {"1"}},
    {"bench_idle_memory", {"100"}},
    {"bench_cluster_throughput", {"1", "touchline"}},
    {"bench_cluster_encryption", {"1", "1"}},
    {"bench_cluster_partitions", {"1"}},
    {"bench_cluster_growth", {"1", "quick"}},
    {"bench_cluster_failover", {"1", "0", "touchline"}},
    {"bench_cluster_catch_up", {"2000"}}};
  return out;
}

/// All that are built: CMake has them in a list.
std::vector<std::string> benchmarks() {
  std::vector<std::string> out;
  std::istringstream names{TOUCHLINE_BENCHMARKS};
  for (std::string name; names >> name;)
    out.push_back(name);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(every_benchmark_runs_to_its_end_and_prints_what_it_measured) {
  BOOST_TEST(benchmarks().size() == short_runs().size());
  for (auto& name : benchmarks()) {
    BOOST_TEST_CONTEXT(name) {
      auto how = short_runs().find(name);
      BOOST_TEST_REQUIRE((how != short_runs().end()), "it has no arguments in this test");
      // They make their folders where they are started.
      work_folder folder;
      std::vector<std::string> command{"/usr/bin/env", "-C", folder.path().string(),
                                       std::string{touchline::paths::build} + '/' + name};
      command.insert(command.end(), how->second.begin(), how->second.end());
      auto x = process{folder, command}.wait();
      BOOST_TEST(x.status == 0, x.out << x.err);
      BOOST_TEST(!x.out.empty());
    }
  }
}
