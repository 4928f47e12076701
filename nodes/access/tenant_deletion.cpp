#include "nodes/access/tenant_deletion.hpp"

#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/entities/tenant_marker.hpp"
#include "actors/runtime/identity/identity.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <thread>

namespace touchline::nodes {

namespace {

constexpr size_t deletion_id_bytes = 16;
constexpr std::chrono::milliseconds tombstone_poll_interval{50};
constexpr int64_t deletion_settle_ms = 5'000;

/// Sends commands side by side and keeps the first failure.
class deletion_commands {
public:
  explicit deletion_commands(league_access& access, address_test returns = {})
    : access_{access},
      returns_{std::move(returns)},
      client_{access.system(), access.routes(), actors::system_clock(), access.sending()} {}

  /// Changes only the markers that differ.
  tl::expected<void, refusal> mark(const std::string& tenant, bool is_deleted) {
    const auto partitions = access_.routes().partitions();
    for (uint32_t partition = 0; partition < partitions && !failure_; ++partition) {
      const auto present
        = actors::is_tenant_deleted(access_.store(), tenant, partition, partitions);
      if (!present) {
        failure_ = actors::to_refusal(present.error());
      } else if (*present != is_deleted) {
        TenantMark message;
        message.set_tenant(tenant);
        message.set_marker(actors::marker_suffix(tenant, partition, partitions));
        message.set_deleted(is_deleted);
        post(std::move(message));
      }
    }
    return finish();
  }

  void post_deletion(const std::string& address) {
    EntityDelete message;
    message.set_kind(std::string{kind_of(address)});
    message.set_key(address.substr(message.kind().size() + 1));
    post(std::move(message), returns_ && returns_(address) ? actors::replacement_id_prefix : "");
  }

  tl::expected<void, refusal> finish() {
    client_.finish();
    if (failure_)
      return tl::unexpected{*failure_};
    return {};
  }

private:
  /// NOT_FOUND means that an earlier attempt has deleted the entity.
  template <class Message>
  void post(Message message, std::string_view id_prefix = {}) {
    if (failure_)
      return;
    const auto id = std::string{id_prefix} + random_hex(deletion_id_bytes);
    client_.post(id, std::move(message), [this](const answer& reply) {
      if (!reply.ok() && reply.code != NOT_FOUND && !failure_)
        failure_ = refusal{reply.code, reply.text};
    });
  }

  league_access& access_;
  address_test returns_;
  std::optional<refusal> failure_;
  actors::client client_;
};

/// Deletes those of `addresses` that are not in `deleted` yet, accounts before all others.
tl::expected<void, refusal> delete_new_entities(deletion_commands& commands,
                                                const std::vector<std::string>& addresses,
                                                std::set<std::string>& deleted) {
  for (const auto wants_accounts : {true, false}) {
    for (const auto& address : addresses)
      if ((kind_of(address) == actors::identity::kind) == wants_accounts
          && deleted.insert(address).second)
        commands.post_deletion(address);
    if (auto done = commands.finish(); !done)
      return done;
  }
  return {};
}

/// Deletes what `find_left` returns, until that is nothing. Returns how many entities it deleted.
tl::expected<size_t, refusal> delete_until_gone(
  league_access& access,
  const std::function<storage::result<std::vector<std::string>>()>& find_left,
  const std::function<bool()>& stop, const address_test& returns = {}) {
  deletion_commands commands{access, returns};
  const auto& time = actors::system_clock();
  std::set<std::string> deleted;
  size_t left_before = 0;
  for (auto progress_ms = time.steady_ms(); !stop || !stop();) {
    const auto left = find_left();
    if (!left)
      return tl::unexpected{actors::to_refusal(left.error())};
    if (left->empty())
      return deleted.size();
    if (auto done = delete_new_entities(commands, *left, deleted); !done)
      return tl::unexpected{std::move(done.error())};
    if (std::exchange(left_before, left->size()) != left->size())
      progress_ms = time.steady_ms();
    if (time.steady_ms() - progress_ms > tombstone_timeout_ms)
      return refuse(DEADLINE_EXCEEDED,
                    left->front()
                      + " is deleted but has not been erased yet, possibly because its last "
                        "messages cannot be delivered. Check the cluster's health, then retry.");
    std::this_thread::sleep_for(tombstone_poll_interval);
  }
  return refuse(UNAVAILABLE, "The deletion was interrupted. Repeat it.");
}

} // namespace

tl::expected<void, refusal> close_tenant(league_access& access, const std::string& tenant) {
  return deletion_commands{access}.mark(tenant, true);
}

tl::expected<size_t, refusal> erase_closed_tenant(league_access& access, const std::string& tenant,
                                                  const std::function<bool()>& stop,
                                                  const address_test& returns) {
  // Entities that were created just before the markers must be in the store to be found. Flows of
  // other tenants may be stuck, so a timeout is no reason to give up.
  access.settle(deletion_settle_ms);
  const auto find_left = [&]() -> storage::result<std::vector<std::string>> {
    auto left = addresses_of_tenant(access.store(), tenant);
    const auto is_closed
      = actors::is_tenant_deleted(access.store(), tenant, 0, access.routes().partitions());
    if (!is_closed)
      return tl::unexpected{is_closed.error()};
    return *is_closed ? std::move(left) : std::vector<std::string>{};
  };
  return delete_until_gone(access, find_left, stop, returns);
}

tl::expected<void, refusal> delete_entities(league_access& access,
                                            std::vector<std::string> addresses,
                                            const std::function<bool()>& stop) {
  const auto find_left = [&] {
    std::erase_if(addresses, [&](const auto& x) { return access.store().last_position(x) == 0U; });
    return addresses;
  };
  return delete_until_gone(access, find_left, stop).map([](size_t) {});
}

tl::expected<size_t, refusal> delete_tenant(league_access& access, const std::string& tenant,
                                            const std::function<bool()>& stop) {
  return close_tenant(access, tenant).and_then([&] {
    return erase_closed_tenant(access, tenant, stop);
  });
}

tl::expected<void, refusal> reopen_tenant(league_access& access, const std::string& tenant) {
  return deletion_commands{access}.mark(tenant, false);
}

} // namespace touchline::nodes
