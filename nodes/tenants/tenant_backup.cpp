#include "nodes/tenants/tenant_backup.hpp"

#include "messages/runtime/access_policy.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/records/temporary_folder.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/tenants/tenant_download.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace touchline::nodes {

tl::expected<backed_up_tenant, std::string> read_backed_up_tenant(const records_opener& open,
                                                                  rebuild_request what,
                                                                  const std::string& tenant,
                                                                  const erasure_list& applied) {
  std::set wanted{tenant};
  what.wanted = [&wanted](std::string_view address) {
    return wanted.contains(policy().tenant_of(address))
           || wanted.contains(tenant_of_subscriptions(address));
  };
  // Nobody can read what a killed process leaves in TMPDIR.
  const storage::store_keys temporary_keys{storage::encryption_key::generate()};
  // Which tenants are joined is known only from their data, so each discovery costs another pass.
  for (;;) {
    const temporary_folder folder{program_name() + "-restore"};
    if (folder.path().empty())
      return tl::unexpected{
        std::string{"Cannot create a temporary folder. Set TMPDIR to a writable folder."}};
    const directory_request where{.directory = folder.path() / "data",
                                  .storage_keys = temporary_keys,
                                  .accept_problems = true,
                                  .applied = applied};
    auto restored = open().and_then(
      [&](const auto& records) { return restore_directory(*records, what, where); });
    if (!restored)
      return tl::unexpected{std::move(restored.error())};
    if (restored->is_empty)
      return backed_up_tenant{std::move(*restored), {}};
    storage::lmdb_options options;
    options.path = where.directory;
    options.keys = temporary_keys;
    const auto store = storage::lmdb_store::open(options);
    if (!store)
      return tl::unexpected{store.error().text + '.'};
    // What was built may be only its subscriptions.
    const auto own = addresses_of_tenant(**store, tenant);
    if (!own)
      return tl::unexpected{own.error().text + '.'};
    restored->is_empty = own->empty();
    if (restored->is_empty)
      return backed_up_tenant{std::move(*restored), {}};
    const auto tenants = extension<tenant_rules>().joined_tenants(**store, tenant);
    if (!tenants)
      return tl::unexpected<std::string>{tenants.error().text};
    const auto known = wanted.size();
    wanted.insert(tenants->begin(), tenants->end());
    if (wanted.size() > known)
      continue;
    auto file = write_tenant_file(**store, *tenants, what.until_ms, file_source::own_backup);
    if (!file)
      return tl::unexpected<std::string>{file.error().text};
    return read_tenant_webhooks(**store, *tenants).map([&](tenant_webhooks webhooks) {
      return backed_up_tenant{std::move(*restored), std::move(*file), std::move(webhooks)};
    });
  }
}

} // namespace touchline::nodes
