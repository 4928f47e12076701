#include "nodes/command_line/serving/node_tasks.hpp"

#include "nodes/access/beside_access.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/backup_schedule.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "nodes/command_line/serving/effect_runner.hpp"
#include "nodes/command_line/serving/erasure_worker.hpp"
#include "nodes/command_line/serving/feed_worker.hpp"
#include "nodes/configuration/program_extension.hpp"

#include <utility>

namespace touchline::nodes {

struct node_tasks::running {
  running(const configuration& config, const task_host& host)
    : erasures{host},
      feeds{host},
      effects{config, host, extension<program_extension>().start_services(config, host)} {}

  erasure_worker erasures;
  feed_worker feeds;
  effect_runner effects;
  std::optional<backup_schedule> backups;
};

node_tasks::node_tasks(cluster_node& node, const configuration& config, uint32_t id,
                       const std::optional<backup_configuration>& backups) {
  const task_host host{node.system(), node.runtime(), [&node] { return node.key(); },
                       [&node, &config, id](std::function<bool()> stop) {
                         return connect_beside(node, config, id, "tasks", std::move(stop));
                       },
                       &node.jobs()};
  running_ = std::make_unique<running>(config, host);
  if (!backups)
    return;
  const auto connect
    = [&node, &config, id](std::function<bool()> stop) -> backup_connector::result_type {
    if (!node.key())
      return nullptr;
    return connect_beside(node, config, id, "backups", std::move(stop));
  };
  running_->backups.emplace(node.system(), node.runtime(), connect, *backups, &node.jobs());
}

node_tasks::~node_tasks() = default;

} // namespace touchline::nodes
