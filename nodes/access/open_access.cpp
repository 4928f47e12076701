#include "nodes/access/open_access.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/replicas/stored_content.hpp"
#include "nodes/records/copy_advice.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/security/storage_keys.hpp"

namespace touchline::nodes {

namespace {

/// The process that works on the data directory already, if it lets others in. Otherwise fails with
/// `unopened`, the reason why the directory itself could not be opened.
tl::expected<std::unique_ptr<cluster_access>, refusal> enter_by_door(common_options options,
                                                                     const refusal& unopened) {
  options.connect = find_door(options.config);
  if (!options.connect)
    return tl::unexpected{unopened};
  auto opened = connect_for_command(options);
  // That it is another application's says more than that it is in use.
  if (opened || opened.error().code == CONFLICT)
    return opened;
  return tl::unexpected{unopened};
}

} // namespace

tl::expected<std::unique_ptr<league_access>, refusal> open_access(const common_options& options,
                                                                  bool has_door) {
  if (options.connect)
    return connect_for_command(options);
  if (!options.why_not_local.empty())
    return tl::unexpected<refusal>{{UNAVAILABLE, options.why_not_local}};
  auto embedded = embedded_access::start(options.config, has_door);
  if (embedded)
    return std::move(*embedded);
  return enter_by_door(options, embedded.error());
}

tl::expected<std::unique_ptr<league_access>, refusal> open_existing(const common_options& options) {
  if (!options.connect && options.why_not_local.empty())
    if (auto there = check_stored(options.config); !there)
      return tl::unexpected<refusal>{{NOT_FOUND, there.error()}};
  return open_access(options);
}

tl::expected<std::unique_ptr<storage::lmdb_store>, std::string> open_data_directory(
  const configuration& config) {
  if (auto there = check_stored(config); !there)
    return tl::unexpected{there.error()};
  auto keys = load_storage_keys(config.encryption);
  if (!keys)
    return tl::unexpected{keys.error().text};
  storage::lmdb_options options;
  options.keys = std::move(*keys);
  options.path = config.data_directory;
  auto store = cluster::open_own_directory(options);
  if (!store)
    return tl::unexpected{
      store.error().text + '.'
      + (store.error().code == storage::error_code::damaged ? advice_on_copies() : "")};
  return std::move(*store);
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
  } else if (!options.why_not_local.empty()) {
    return tl::unexpected{options.why_not_local};
  } else {
    auto stored = open_data_directory(options.config);
    if (stored)
      return cluster::with_logs(std::move(*stored));
    auto entered = enter_by_door(options, {STORAGE_FAILED, stored.error()});
    if (!entered)
      return tl::unexpected{entered.error().text};
    access = std::move(*entered);
  }
  // Lives as long as the connection that it reads through.
  return std::shared_ptr<const storage::store>{access, &background_store_of(*access)};
}

} // namespace touchline::nodes
