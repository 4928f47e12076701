#include "server/demo/demo_cluster.hpp"

#include "nodes/access/common_options.hpp"
#include "nodes/command_line/serving/described_cluster.hpp"
#include "nodes/command_line/serving/launcher.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/shell/command_families.hpp"
#include "server/shared/terminal/progress.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <csignal>
#include <fstream>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace touchline::demo {

namespace {

/// Actors stay in memory so that `top` lists them. They have a snapshot to restart from, however
/// few records they have written.
constexpr std::string_view demo_settings = R"(touchline {
  data-directory = "."
  snapshot-every = 1
  idle-timeout = 1h
}
caf {
  scheduler {
    policy = "sharing"
  }
  middleman {
    workers = 0
  }
}
)";

std::string configuration_text(const demo_ports& ports) {
  auto out = fmt::format("cluster {{\n  name = \"{}\"\n  nodes = [\n", shell::demo_cluster_name);
  for (uint32_t id = 1; id <= node_count; ++id)
    out += fmt::format("    {{ id = {}, host = \"127.0.0.1\", port = {} }},\n", id,
                       ports.of_node(id));
  out += fmt::format("  ]\n}}\nfront {{\n  listen = \"127.0.0.1:{}\"\n  public-reads = true\n}}\n",
                     ports.gateway_pattern());
  return out.append(demo_settings);
}

/// Ignores the environment, whose settings may be those of a real server.
tl::expected<nodes::described_cluster, std::string> describe_node(const std::filesystem::path& path,
                                                                  uint32_t id) {
  auto file = nodes::settings_file::read_without_environment(path);
  if (!file)
    return tl::unexpected{nodes::located(path, file.error())};
  auto config = nodes::read_configuration(*file);
  return nodes::describe_cluster(*file, std::move(config), {id});
}

int run_demo_node(const std::filesystem::path& config_file, uint32_t id) {
  auto described = describe_node(config_file, id);
  if (!described) {
    nodes::fail(described.error());
    return nodes::exit_refused;
  }
  auto options = nodes::options_for_node(std::move(*described), config_file, {});
  options.is_demo = true;
  return nodes::run_node(options);
}

std::string event_text(nodes::launch_event event) {
  switch (event) {
    case nodes::launch_event::died:
      return fmt::format("is down. It will be restarted in {} seconds.", node_downtime.count());
    case nodes::launch_event::restarted:
      return "has been restarted.";
    case nodes::launch_event::ended:
      break;
  }
  return "has stopped and will not be restarted.";
}

} // namespace

demo_cluster::demo_cluster(std::filesystem::path folder, demo_ports ports)
  : folder_{std::move(folder)},
    ports_{std::move(ports)} {}

tl::expected<std::unique_ptr<demo_cluster>, std::string> demo_cluster::start(
  const std::filesystem::path& folder) {
  auto ports = demo_ports::reserve();
  if (!ports)
    return tl::unexpected{ports.error()};
  std::unique_ptr<demo_cluster> out{new demo_cluster{folder, std::move(*ports)}};
  if (!(std::ofstream{out->config_file()} << configuration_text(out->ports_) << std::flush))
    return tl::unexpected{"Cannot write " + out->config_file().string()
                          + ". Set TMPDIR to a directory with free space."};
  auto described = describe_node(out->config_file(), 1);
  if (!described)
    return tl::unexpected{described.error()};
  out->config_ = std::make_unique<nodes::configuration>(std::move(described->config));
  const auto parent = ::getpid();
  out->launcher_ = ::fork();
  if (out->launcher_ < 0)
    return tl::unexpected{"Cannot start a process: " + std::system_category().message(errno) + '.'};
  if (out->launcher_ == 0)
    out->run_launcher(parent);
  return out;
}

demo_cluster::~demo_cluster() {
  if (launcher_ <= 0)
    return;
  ::kill(launcher_, SIGTERM);
  ::waitpid(launcher_, nullptr, 0);
}

bool demo_cluster::has_ended() const {
  siginfo_t ended{};
  // WNOWAIT keeps the process id reserved until the destructor has used it.
  return ::waitid(P_PID, static_cast<id_t>(launcher_), &ended, WEXITED | WNOHANG | WNOWAIT) != 0
         || ended.si_pid != 0;
}

void demo_cluster::run_launcher(pid_t parent) const noexcept {
  // Ctrl-C must reach only the parent, which then stops this process.
  ::setpgid(0, 0);
  std::signal(SIGTTOU, SIG_IGN);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  nodes::launch_options options;
  for (uint32_t id = 1; id <= node_count; ++id)
    options.nodes.push_back(
      {nodes::node_name(id), {}, {}, [this, id] { return run_demo_node(config_file(), id); }});
  options.backoff_min_ms = options.backoff_max_ms
    = std::chrono::milliseconds{node_downtime}.count();
  // The data is about to be deleted, so there is nothing to hand over.
  options.drain_ms = 0;
  options.out = ::open(log_file().c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
  options.on_event = [](const nodes::launched_node& node, nodes::launch_event event) {
    server::progress{stderr}.note(node.name + ' ' + event_text(event));
  };
  if (::getppid() == parent)
    nodes::launch(options);
  if (std::error_code ignored; ::getppid() != parent)
    std::filesystem::remove_all(folder_, ignored);
  ::_exit(0);
}

} // namespace touchline::demo
