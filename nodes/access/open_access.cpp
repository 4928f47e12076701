#include "nodes/access/open_access.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/cluster/replicas/stored_content.hpp"
#include "nodes/records/stored_state.hpp"

namespace touchline::nodes {

namespace {

/// The process that works on the data directory already, if it lets others in.
std::unique_ptr<cluster_access> enter_by_door(common_options options) {
  options.connect = find_door(options.config);
  if (!options.connect)
    return nullptr;
  auto opened = connect_for_command(options);
  return opened ? std::move(*opened) : nullptr;
}

} // namespace

tl::expected<std::unique_ptr<league_access>, refusal> open_access(const common_options& options,
                                                                  bool has_door) {
  if (options.connect)
    return connect_for_command(options);
  auto embedded = embedded_access::start(options.config, has_door);
  if (embedded)
    return std::move(*embedded);
  if (auto entered = enter_by_door(options))
    return entered;
  return tl::unexpected{embedded.error()};
}

tl::expected<std::shared_ptr<const storage::store>, std::string> open_records(
  const common_options& options, expected_reads expected) {
  std::shared_ptr<league_access> access;
  if (options.connect) {
    auto opened = connect_for_command(options);
    if (!opened)
      return tl::unexpected{opened.error().text};
    if (expected != expected_reads::some)
      (*opened)->expect_all(expected == expected_reads::all_states);
    access = std::move(*opened);
  } else {
    auto stored = open_stored(options.config);
    if (stored)
      return cluster::with_logs(std::move(*stored));
    access = enter_by_door(options);
    if (!access)
      return tl::unexpected{stored.error()};
  }
  // Lives as long as the connection that it reads through.
  return std::shared_ptr<const storage::store>{access, &access->store()};
}

} // namespace touchline::nodes
