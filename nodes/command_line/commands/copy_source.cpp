#include "nodes/command_line/commands/copy_source.hpp"

#include "nodes/access/open_access.hpp"
#include "nodes/cluster/replicas/stored_content.hpp"
#include "nodes/records/stored_state.hpp"

#include <utility>

namespace touchline::nodes {

tl::expected<copy_source, std::string> open_copy_source(common_options options,
                                                        const std::function<bool()>& stop) {
  if (!options.why_not_local.empty())
    return tl::unexpected{options.why_not_local};
  if (!options.connect) {
    if (auto there = check_stored(options.config); !there)
      return tl::unexpected{there.error()};
    auto stored = open_data_directory(options.config);
    if (stored)
      return cluster::with_logs(std::move(*stored))
        .and_then([](auto content) { return source_of(std::move(content)); })
        .map([](backup_source source) {
          return copy_source{nullptr, std::move(source)};
        });
    options.connect = find_door(options.config);
    if (!options.connect)
      return tl::unexpected{stored.error() + " For a running cluster, use --connect HOST:PORT."};
  }
  auto access = connect_for_command(options);
  if (!access)
    return tl::unexpected{access.error().text};
  (*access)->stop_waiting_when(stop);
  return source_of(**access).map([&access](backup_source source) {
    return copy_source{std::move(*access), std::move(source)};
  });
}

} // namespace touchline::nodes
