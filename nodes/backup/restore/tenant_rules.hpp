// What only an application knows about restoring and moving its tenants.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/error.hpp"
#include "storage/store.hpp"

#include <google/protobuf/message.h>
#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// A restore that makes a new data directory.
struct restore_circumstances {
  int64_t now_ms = 0;
  /// The data is from a backup, so the cluster may have done more since. Otherwise it is from the
  /// directories of a stopped cluster.
  bool is_from_backup = true;
  /// The tenants that a load will replace.
  std::vector<std::string> replaced = {};
};

/// What a restore changes in one entity.
struct restore_amendment {
  std::string address;
  std::vector<std::string> events;
  /// For the operator; may be empty.
  std::string note = {};
};

/// An extension. By default a tenant stands alone and its state needs no attention.
class tenant_rules {
public:
  virtual ~tenant_rules() = default;

  /// What the command line calls a tenant: "shop" gives `restore --shop`. Without a name there is
  /// no such option, and no `download` or `load`.
  virtual std::string name() const { return {}; }

  /// The help for that option.
  virtual std::string restore_help() const { return "Restore only this " + name(); }

  /// The tenant that a key on the command line selects.
  virtual std::string tenant_of(std::string_view key) const { return std::string{key}; }

  /// One line for each inconsistency in restored data, before it is put in place. The default
  /// checks that every event and snapshot is readable. Fails if the store cannot be read.
  virtual tl::expected<std::vector<std::string>, std::string> problems(
    const storage::store& from) const;

  /// The tenants that can only be moved together with this one, itself included, the main one
  /// first. The store may hold only some of them; asking again with those gives more.
  virtual tl::expected<std::vector<std::string>, refusal> joined_tenants(
    const storage::store& /*from*/, const std::string& tenant) const {
    return std::vector{tenant};
  }

  /// A tenant outside `own` that an entity's state or an undelivered message refers to. A file with
  /// such a reference is refused, because the entity could send messages there.
  virtual std::optional<std::string> foreign_tenant(const google::protobuf::Message& /*content*/,
                                                    const std::vector<std::string>& /*own*/) const {
    return std::nullopt;
  }

  /// Events to add to a loaded entity with this state, so that it does not repeat what the old
  /// server may have done since.
  virtual std::vector<std::string> arrival_events(const google::protobuf::Message& /*state*/,
                                                  int64_t /*now_ms*/) const {
    return {};
  }

  /// Events that a load adds after the `arrival_events`, for what must outlive the data that it
  /// replaces, such as the numbers on documents. `present` still has that data, and it is locked.
  virtual tl::expected<std::vector<restore_amendment>, std::string> surviving_events(
    const storage::store& /*present*/, const std::string& /*tenant*/) const {
    return {};
  }

  /// The changes that keep a new cluster from repeating what the old one may have done since, or
  /// doing what it may have called off.
  virtual tl::expected<std::vector<restore_amendment>, std::string> amendments(
    const storage::store& /*restored*/, const restore_circumstances& /*how*/) const {
    return {};
  }

  /// For an effect that is not safe to repeat: whether a restore holds only its pending calls,
  /// instead of pausing it.
  virtual bool holds_only_pending_calls(uint32_t /*effect*/) const { return false; }

  /// Whether entities of a kind decide who may see the others. They are loaded first, because views
  /// follow the store whether or not a tenant is locked.
  virtual bool guards_privacy(std::string_view /*kind*/) const { return false; }

  /// How long a gateway may use a tenant's cached privacy settings. A load writes nothing for that
  /// long after locking, so that the old settings are never applied to the new data.
  virtual int64_t privacy_lease_ms() const { return 0; }

  /// Called when a file has passed its checks, before anything is locked or deleted.
  virtual tl::expected<void, refusal> prepare_load(
    actors::client& /*client*/, const std::string& /*tenant*/,
    const std::function<void(const std::string&)>& /*tell*/) const {
    return {};
  }
};

} // namespace touchline::nodes
