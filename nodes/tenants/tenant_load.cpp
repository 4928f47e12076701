#include "nodes/tenants/tenant_load.hpp"

#include "actors/runtime/entities/tenant_marker.hpp"
#include "actors/runtime/identity/email_index.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/pseudonym.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/tenants/erased_tenant_file.hpp"
#include "nodes/tenants/tenant_locks.hpp"
#include "nodes/tenants/tenant_writer.hpp"

#include <algorithm>
#include <chrono>
#include <thread>

namespace touchline::nodes {

namespace {

constexpr int64_t load_settle_ms = 5'000;

/// Makes committed records readable. Messages to a locked tenant wait, so it may time out.
constexpr int64_t erasure_list_settle_ms = 1'000;

class tenant_load {
public:
  /// `checksum` is that of the user's file, and `applied` has been applied to `file` since.
  tenant_load(league_access& access, const tenant_file& file, const checked_entities& checked,
              const load_request& request, uint64_t checksum, const erasure_list& applied)
    : access_{access},
      file_{file},
      checked_{checked},
      request_{request},
      checksum_{checksum},
      applied_{applied},
      client_{access.system(), access.routes(), actors::system_clock(), access.sending()} {
    client_.speak_for(request.by);
  }

  tenant_outcome run() {
    const auto locks = read_locks_of(access_, file_.tenants());
    if (!locks)
      return tl::unexpected{locks.error()};
    const auto is_repeat = !locks->empty() && std::ranges::all_of(*locks, [this](const auto& x) {
      return x.checksum() == checksum_;
    });
    if (is_repeat && was_being_unlocked(*locks)) {
      job_ = locks->front().job();
      return lock(LOAD_UNLOCKED).map_error(interrupted);
    }
    if (!is_repeat && !request_.replace && !locks->empty())
      return tl::unexpected{actors::tenant_locked(locks->front().tenant())};
    // A load that died while taking its first locks had not yet made sure that the keys are free.
    const auto may_delete = request_.replace || (is_repeat && is_everywhere(*locks));
    // An interrupted load has marked the tenants as deleted itself.
    const auto webhooks = locks->empty() ? webhooks_of_deleted() : tenant_webhooks{};
    if (!webhooks)
      return tl::unexpected{webhooks.error()};
    if (auto begun = begin(may_delete); !begun)
      return begun;
    return add_tenant_webhooks(access_, client_, *webhooks)
      .and_then([&] { return replace_data(may_delete); })
      .map_error(interrupted);
  }

private:
  bool is_everywhere(const std::vector<TenantLocks::Lock>& locks) const {
    return locks.size() == file_.tenants().size() * access_.routes().partitions();
  }

  /// Writing starts only when every partition is locked, so the missing locks were released. Those
  /// partitions may have accepted commands since, which loading again would lose.
  bool was_being_unlocked(const std::vector<TenantLocks::Lock>& locks) const {
    return !is_everywhere(locks)
           && std::ranges::all_of(locks, [](const auto& x) { return x.stage() == LOAD_WRITING; });
  }

  /// Leaves out those whose owner has been erased since.
  tl::expected<tenant_webhooks, refusal> webhooks_of_deleted() const {
    tenant_webhooks out;
    for (const auto& [tenant, list] : request_.webhooks) {
      const auto is_deleted
        = actors::is_tenant_deleted(access_.store(), tenant, 0, access_.routes().partitions());
      if (!is_deleted)
        return tl::unexpected{actors::to_refusal(is_deleted.error())};
      for (const auto& hook : list) {
        const auto owner = account_address(hook.owner());
        if (*is_deleted && (policy().tenant_of(owner).empty() || checked_.contains(owner)))
          out[tenant].push_back(hook);
      }
    }
    return out;
  }

  tenant_outcome begin(bool may_delete) {
    if (auto vacant = may_delete ? tenant_outcome{} : check_vacant(); !vacant)
      return vacant;
    for (const auto& tenant : file_.tenants())
      if (auto prepared = extension<tenant_rules>().prepare_load(client_, tenant, request_.tell);
          !prepared)
        return prepared;
    if (auto locked = lock(LOAD_CLEARING); !locked || may_delete)
      return locked;
    // Someone may have taken a key since the first check.
    auto vacant = check_vacant();
    if (!vacant)
      return lock(LOAD_UNLOCKED).and_then([&vacant] { return vacant; });
    return {};
  }

  tenant_outcome check_vacant() const {
    access_.settle(load_settle_ms);
    for (const auto& tenant : file_.tenants()) {
      const auto addresses = addresses_of_tenant(access_.store(), tenant);
      if (!addresses)
        return tl::unexpected{actors::to_refusal(addresses.error())};
      if (!addresses->empty())
        return refuse(ALREADY_EXISTS,
                      phrase("load.key-in-use",
                             "The key \"{key}\" is already in use on this server. Only a server "
                             "administrator can replace its data.",
                             {{"key", tenant}}));
    }
    return {};
  }

  /// Data that cannot be read must not stop the load that replaces it.
  void read_surviving_events() {
    access_.settle(erasure_list_settle_ms);
    for (const auto& tenant : file_.tenants())
      if (auto found = extension<tenant_rules>().surviving_events(access_.store(), tenant))
        for (auto& x : *found)
          surviving_[x.address] = std::move(x.events);
  }

  tenant_outcome delete_present_data() {
    read_surviving_events();
    const auto returns = [this](const std::string& address) {
      const auto found = checked_.find(address);
      return found != checked_.end() && found->second.has_data;
    };
    for (const auto& tenant : file_.tenants())
      if (const auto deleted = close_tenant(access_, tenant).and_then([&] {
            return erase_closed_tenant(access_, tenant, request_.stop, returns);
          });
          !deleted)
        return tl::unexpected{deleted.error()};
    return {};
  }

  tenant_outcome replace_data(bool may_delete) {
    // The tenants are locked, so no gateway can renew its lease.
    const auto leases_end
      = std::chrono::steady_clock::now()
        + std::chrono::milliseconds{extension<tenant_rules>().privacy_lease_ms()};
    return (may_delete ? delete_present_data() : tenant_outcome{})
      .and_then([this, leases_end] {
        std::this_thread::sleep_until(leases_end);
        return lock(LOAD_WRITING);
      })
      .and_then([this] {
        return write_tenant_records(access_, client_, file_, checked_, surviving_, job_,
                                    request_.stop);
      })
      .and_then([this] { return check_no_new_erasure(); })
      .and_then([this] { return index_email_addresses(); })
      .and_then([this] { return reopen(); })
      .and_then([this] { return lock(LOAD_UNLOCKED); });
  }

  /// An erasure that ran while the tenant was empty has not seen the file's records.
  tenant_outcome check_no_new_erasure() const {
    access_.settle(erasure_list_settle_ms);
    const auto erasures = erasures_since(file_, access_.store());
    if (!erasures)
      return tl::unexpected{erasures.error()};
    if (std::ranges::all_of(*erasures,
                            [this](const auto& x) { return applied_.contains(x.first); }))
      return {};
    return refuse(CONFLICT,
                  phrase("load.erased-meanwhile", "A person was erased during the load."));
  }

  tenant_outcome index_email_addresses() {
    tenant_outcome result;
    for (const auto& [address, found] : checked_)
      for (auto& link :
           actors::email_index_changes(address.substr(address.find('/') + 1), {}, found.email))
        client_.post(load_command_id(), std::move(link), [&result](const answer& reply) {
          if (!reply.ok() && reply.code != INVALID_ARGUMENT)
            result = refuse(reply.code, reply.text);
        });
    client_.finish();
    return result;
  }

  tenant_outcome reopen() {
    for (const auto& tenant : file_.tenants())
      if (auto done = reopen_tenant(access_, tenant); !done)
        return done;
    return {};
  }

  tenant_outcome lock(LoadStage stage) {
    TenantLock message;
    *message.mutable_tenants() = file_.head().tenant();
    message.set_job(job_);
    message.set_stage(stage);
    message.set_checksum(checksum_);
    message.set_file_revision(file_.head().revision());
    return set_locks(client_, access_.routes().partitions(), std::move(message));
  }

  static refusal interrupted(const refusal& why) {
    return {why.code, phrase("load.interrupted",
                             "The load did not finish, and the data stays locked until you repeat "
                             "it. {problem}",
                             {{"problem", why.text}})};
  }

  league_access& access_;
  const tenant_file& file_;
  const checked_entities& checked_;
  const load_request& request_;
  uint64_t checksum_;
  const erasure_list& applied_;
  actors::client client_;
  added_events surviving_;
  std::string job_ = load_command_id();
};

} // namespace

tl::expected<size_t, refusal> load_tenant_file(league_access& access, const tenant_file& file,
                                               const checked_entities& checked,
                                               const load_request& request) {
  access.settle(erasure_list_settle_ms);
  const auto erasures = erasures_since(file, access.store());
  if (!erasures)
    return tl::unexpected{erasures.error()};
  const auto load = [&](const tenant_file& content, const checked_entities& found) {
    return tenant_load{access, content, found, request, file.checksum(), *erasures}.run().map(
      [&] { return erasures->size(); });
  };
  if (erasures->empty())
    return load(file, checked);
  const auto bytes = erase_from_file(file, *erasures, request.stop);
  if (!bytes)
    return tl::unexpected{bytes.error()};
  return tenant_file::open(*bytes, file_source::own_backup)
    .and_then([&](const tenant_file& erased) {
      // Its references were checked with the original.
      return check_tenant_file(erased, file_source::own_backup).and_then([&](const auto& found) {
        return load(erased, found);
      });
    });
}

} // namespace touchline::nodes
