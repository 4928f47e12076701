#include "nodes/tenants/tenant_beside.hpp"

#include "nodes/access/embedded_access.hpp"
#include "nodes/tenants/restored_state.hpp"
#include "nodes/tenants/tenant_load.hpp"

#include <system_error>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr int64_t beside_settle_ms = 5'000;

/// Removes what an interrupted run has left there, and removes the folder with the object.
class working_copy {
public:
  explicit working_copy(std::filesystem::path path) : path_{std::move(path)} { remove(); }
  working_copy(const working_copy&) = delete;
  working_copy& operator=(const working_copy&) = delete;
  ~working_copy() { remove(); }

  const std::filesystem::path& path() const noexcept { return path_; }

private:
  void remove() const {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }

  std::filesystem::path path_;
};

/// The tenant's present data may be inconsistent, so only the final result must pass the check.
tl::expected<restored_league, std::string> copy_stopped_cluster(const survivors& others,
                                                                directory_request where,
                                                                const tenant_file& file,
                                                                const std::function<bool()>& stop) {
  where.node = 1;
  where.accept_problems = true;
  where.amend = [&file](storage::store& records) {
    return amend_restored_state(records, {.now_ms = actors::system_clock().now_ms(),
                                          .is_from_backup = false,
                                          .replaced = file.tenants()});
  };
  return open_erased([&others]() -> opened_records { return others.records(); }, where.erasures,
                     stop)
    .and_then(
      [&](const auto& records) { return restore_directory(*records, {.stop = stop}, where); });
}

tenant_outcome load_into_copy(const configuration& config, const tenant_file& file,
                              const checked_entities& checked, const load_request& request) {
  return embedded_access::start(config).and_then([&](const auto& access) {
    return load_tenant_file(*access, file, checked, request).map([&access](size_t) {
      // Messages that are still on their way after this are delivered by the new cluster.
      access->settle(beside_settle_ms);
    });
  });
}

} // namespace

tl::expected<restored_league, std::string> restore_tenant_beside(
  const backed_up_tenant& tenant, const survivors& others, const directory_request& where,
  configuration config, const std::function<bool()>& stop) {
  const auto file = tenant_file::open(tenant.file, file_source::own_backup);
  const auto checked
    = file.and_then([](const auto& x) { return check_tenant_file(x, file_source::own_backup); });
  if (!checked)
    return tl::unexpected<std::string>{checked.error().text};
  // Not within the directory, which must stay empty until the result is complete.
  const auto name
    = where.directory.has_filename() ? where.directory : where.directory.parent_path();
  const working_copy work{name.string() + ".loading"};
  auto copy = where;
  copy.directory = work.path();
  auto copied = copy_stopped_cluster(others, std::move(copy), *file, stop);
  if (!copied)
    return copied;
  config.data_directory = work.path();
  config.cluster.reset();
  config.sets_partitions = false;
  const load_request request{.replace = true, .stop = stop, .webhooks = tenant.webhooks};
  if (const auto done = load_into_copy(config, *file, *checked, request); !done)
    return tl::unexpected{"Nothing was restored, because the load into a copy of the data failed. "
                          + done.error().text.text()};
  // The copy has been node 1 of a cluster of its own, so the new cluster is founded from its
  // records.
  const auto loaded = survivors::open({work.path()}, work.path(), where.storage_keys);
  if (!loaded)
    return tl::unexpected{loaded.error()};
  auto last = where;
  last.applied = last.erasures = {};
  auto out = restore_directory(*(*loaded)->records(), {.stop = stop}, last);
  if (out)
    out->notes = std::move(copied->notes);
  return out;
}

} // namespace touchline::nodes
