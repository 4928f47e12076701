// What only an application knows about moving one of its tenants.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/error.hpp"
#include "storage/store.hpp"

#include <google/protobuf/message.h>
#include <tl/expected.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// An extension. By default a tenant stands alone and its state needs no attention.
class tenant_rules {
public:
  virtual ~tenant_rules() = default;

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

  /// Whether entities of a kind decide who may see the others. They are loaded first, because read
  /// models follow the store whether or not a tenant is locked.
  virtual bool guards_privacy(std::string_view /*kind*/) const { return false; }

  /// Called when a file has passed its checks, before anything is locked or deleted.
  virtual tl::expected<void, refusal> prepare_load(actors::client& /*client*/,
                                                   const std::string& /*tenant*/) const {
    return {};
  }
};

} // namespace touchline::nodes
