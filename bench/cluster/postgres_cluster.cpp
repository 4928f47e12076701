#include "bench/cluster/postgres_cluster.hpp"

#include "bench/cluster/load.hpp"

#include <csignal>
#include <fstream>
#include <thread>

#include <unistd.h>

namespace touchline::bench {

namespace {

namespace fs = std::filesystem;

/// Of the newest version that Debian's packages have installed.
fs::path postgres_programs() {
  fs::path newest;
  std::error_code missing;
  for (const auto& version : fs::directory_iterator{"/usr/lib/postgresql", missing})
    if (fs::exists(version.path() / "bin/postgres"))
      newest = std::max(newest, version.path() / "bin");
  if (newest.empty())
    give_up("PostgreSQL is not installed. bench/cluster/run installs it.");
  return newest;
}

std::string server_folder(size_t index) {
  return "server-" + std::to_string(index + 1);
}

} // namespace

postgres_cluster::postgres_cluster(fs::path folder)
  : folder_{std::move(folder)},
    programs_{postgres_programs()},
    ports_{free_ports(std::tuple_size_v<decltype(servers_)>)} {
  fs::create_directories(folder_);
  if (geteuid() == 0) {
    fs::permissions(folder_.parent_path(), fs::perms::others_exec, fs::perm_options::add);
    fs::permissions(folder_, fs::perms::all);
  }
  run("initdb", {"-D", server_folder(0), "-U", "bench", "-A", "trust", "--no-sync"});
  std::ofstream{folder_ / server_folder(0) / "postgresql.conf", std::ios::app}
    << "listen_addresses = '127.0.0.1'\nunix_socket_directories = ''\nmax_connections = 300\n"
       "shared_buffers = 512MB\nsynchronous_standby_names = 'ANY 1 (*)'\n";
  start_server(0);
  for (size_t i = 1; i < servers_.size(); ++i) {
    run("pg_basebackup", at_primary({"-D", server_folder(i), "-R", "-c", "fast"}));
    start_server(i);
  }
  run("psql",
      at_primary({"-c", "create table e (id uuid primary key, k int, v text)", "postgres"}));
  std::ofstream{folder_ / "insert.sql"}
    << "\\set k random(1, " << leagues << ")\n"
    << "insert into e values (gen_random_uuid(), :k, repeat('x', " << payload_bytes << "));\n";
  sync();
}

/// SIGQUIT also ends the servers' child processes and frees their shared memory.
postgres_cluster::~postgres_cluster() {
  for (auto& server : servers_) {
    server.signal(SIGQUIT);
    server.wait();
  }
}

child_process postgres_cluster::start(const std::string& program, const words& arguments) const {
  words command{"env", "-C", folder_};
  // PostgreSQL refuses to run as root.
  if (geteuid() == 0)
    command.insert(command.end(), {"setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups",
                                   "--pdeathsig=QUIT"});
  command.push_back(programs_ / program);
  command.insert(command.end(), arguments.begin(), arguments.end());
  return {command, folder_ / (program + ".log")};
}

void postgres_cluster::run(const std::string& program, const words& arguments) const {
  if (!start(program, arguments).wait())
    give_up(program + " failed; see its log in " + folder_.string() + '.');
}

postgres_cluster::words postgres_cluster::at_primary(const words& arguments) const {
  words out{"-h", "127.0.0.1", "-p", std::to_string(ports_.front()), "-U", "bench"};
  out.insert(out.end(), arguments.begin(), arguments.end());
  return out;
}

void postgres_cluster::start_server(size_t index) {
  const auto port = std::to_string(ports_.at(index));
  servers_.at(index) = start("postgres", {"-D", server_folder(index), "-p", port});
  const auto deadline = steady::now() + std::chrono::seconds{30};
  while (!start("pg_isready", {"-h", "127.0.0.1", "-p", port, "-U", "bench"}).wait()) {
    if (steady::now() > deadline)
      give_up("PostgreSQL did not start; see its log in " + folder_.string() + '.');
    std::this_thread::sleep_for(std::chrono::milliseconds{50});
  }
}

load_figures postgres_cluster::measure_inserts(size_t clients, std::chrono::seconds duration) {
  run("pgbench",
      at_primary({"-n", "-M", "prepared", "-f", "insert.sql", "-c", std::to_string(clients), "-T",
                  std::to_string(duration.count()), "-l", "--log-prefix=latencies", "postgres"}));
  // A line has the client, the transaction, its latency, the script, and its end in seconds and
  // microseconds. The rate leaves out the time that connecting took.
  std::vector<double> latencies_ms;
  std::vector<double> ends;
  for (const auto& file : fs::directory_iterator{folder_}) {
    if (file.path().stem() != "latencies")
      continue;
    std::ifstream in{file.path()};
    double ignored = 0;
    for (double us = 0, end_s = 0, end_us = 0;
         in >> ignored >> ignored >> us >> ignored >> end_s >> end_us;) {
      latencies_ms.push_back(us / 1e3);
      ends.push_back(end_s + end_us / 1e6);
    }
    fs::remove(file.path());
  }
  if (ends.size() < 2)
    give_up("pgbench completed no transactions; see its log in " + folder_.string() + '.');
  const auto [first, last] = std::ranges::minmax(ends);
  return {static_cast<double>(ends.size()) / (last - first),
          quantile(latencies_ms, 0.5),
          quantile(latencies_ms, 0.99),
          ends.size(),
          0,
          {}};
}

} // namespace touchline::bench
