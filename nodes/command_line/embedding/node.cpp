#include "touchline/node.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/command_line/embedding/blocked_signals.hpp"
#include "nodes/command_line/embedding/embedded_host.hpp"
#include "nodes/command_line/serving/described_cluster.hpp"
#include "nodes/command_line/serving/single_server.hpp"
#include "nodes/configuration/effect_settings.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/configuration/log_settings.hpp"
#include "text/program_name.hpp"

#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <utility>

namespace touchline {

namespace {

using prepared_server = tl::expected<nodes::server_function, refusal>;

/// Only the first node sets up the log, because a logger cannot be replaced while threads use it.
std::string start_embedded_log(const nodes::log_settings& settings, const std::string& name) {
  static std::mutex mutex;
  static bool is_started = false;
  const std::lock_guard guard{mutex};
  if (is_started)
    return {};
  // A client's thread may be writing to it.
  static const auto earlier = spdlog::default_logger();
  // spdlog's own logger has no name and writes to standard output, which is the program's.
  if (earlier->name().empty()) {
    auto logger = earlier->clone(program_name());
    logger->sinks() = {std::make_shared<spdlog::sinks::stderr_color_sink_mt>()};
    spdlog::set_default_logger(std::move(logger));
  }
  auto wrong = nodes::use_log(settings, name);
  is_started = wrong.empty();
  return wrong;
}

prepared_server prepare_single_server(nodes::settings_file& file,
                                      const nodes::configuration& config,
                                      const node_options& options) {
  const nodes::single_server_settings settings{front::read_front(file), nodes::read_backup(file)};
  nodes::check_effect_settings(file, config);
  if (auto wrong = file.first_problem())
    return refuse(INVALID_ARGUMENT, *wrong);
  if (options.id != 0 || !options.join.empty())
    return refuse(INVALID_ARGUMENT, options.config.string()
                                      + " has no cluster section. Add one, or leave out `id` and "
                                        "`join` to run a single server.");
  if (auto wrong = start_embedded_log(config.log, config.node); !wrong.empty())
    return refuse(INVALID_ARGUMENT, wrong);
  return nodes::server_function{std::bind_front(nodes::serve_single, config, settings)};
}

prepared_server prepare_cluster_node(nodes::settings_file& file, const nodes::configuration& config,
                                     const node_options& options) {
  auto described = nodes::describe_cluster(file, config, {options.id});
  if (!described)
    return refuse(INVALID_ARGUMENT, described.error());
  if (!options.join.empty())
    if (const auto seed = nodes::parse_host_port(options.join); !seed)
      return refuse(INVALID_ARGUMENT, seed.error());
  const auto id = described->nodes.front();
  auto log = config.log;
  log.file = nodes::with_node_id(log.file.string(), id);
  if (auto wrong = start_embedded_log(log, nodes::node_name(id)); !wrong.empty())
    return refuse(INVALID_ARGUMENT, wrong);
  if (auto wrong = nodes::try_gateway_port(*described))
    return refuse(UNAVAILABLE, *wrong);
  return nodes::server_function{
    std::bind_front(nodes::serve_node,
                    nodes::options_for_node(std::move(*described), options.config, options.join))};
}

prepared_server prepare_server(const node_options& options) {
  auto file = nodes::settings_file::read(options.config);
  if (!file)
    return refuse(INVALID_ARGUMENT, nodes::problem_in(options.config, file.error()));
  const auto config = nodes::read_configuration(*file);
  return config.cluster ? prepare_cluster_node(*file, config, options)
                        : prepare_single_server(*file, config, options);
}

} // namespace

class node::implementation {
public:
  implementation(touchline::client own, detail::client_core& shared)
    : core{shared},
      sender{std::move(own)},
      host{shared} {}

  /// Runs the last callbacks while they can still use the node.
  void close() {
    host.stop();
    core.close();
  }

  detail::client_core& core;
  touchline::client sender;
  nodes::embedded_host host;
};

tl::expected<node, refusal> node::start(const application& app, const node_options& options) {
  if (auto wrong = detail::check_client_limits(options.timeout, options.max_in_flight))
    return tl::unexpected{std::move(*wrong)};
  if (auto mistake = nodes::install(app))
    return refuse(INVALID_ARGUMENT, *mistake);
  const nodes::blocked_signals blocked;
  auto serve = prepare_server(options);
  if (!serve)
    return tl::unexpected{std::move(serve.error())};
  const auto core = std::make_shared<detail::client_core>(options.timeout, options.max_in_flight);
  auto started = std::make_unique<implementation>(touchline::client{core}, *core);
  if (auto why = started->host.start(std::move(*serve), options.on_failure))
    return tl::unexpected{std::move(*why)};
  return node{std::move(started)};
}

node::node(std::unique_ptr<implementation> started) : implementation_{std::move(started)} {}

node::node(node&&) noexcept = default;

node& node::operator=(node&& other) noexcept {
  if (implementation_ && this != &other)
    implementation_->close();
  implementation_ = std::move(other.implementation_);
  return *this;
}

node::~node() {
  if (implementation_)
    implementation_->close();
}

tl::expected<void, refusal> node::wait_until_ready(std::chrono::milliseconds timeout) const {
  return implementation_->host.wait_until_ready(timeout);
}

touchline::client& node::client() noexcept {
  return implementation_->sender;
}

std::optional<refusal> node::failure() const {
  return implementation_->host.failure();
}

void node::reload() {
  implementation_->host.reload();
}

void node::stop() {
  implementation_->host.stop();
}

} // namespace touchline
