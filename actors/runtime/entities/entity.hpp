// The kinds of entity that a node hosts.
#pragma once

#include "messages/runtime/header.hpp"
#include "messages/runtime/message_type.hpp"
#include "touchline/detail/entity_adapter.hpp"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::actors {

/// The kinds that a node hosts.
class entity_kinds {
public:
  explicit entity_kinds(std::vector<entity_kind> kinds) : kinds_{std::move(kinds)} {}

  /// The kind with this name; nullptr if it is not hosted.
  const entity_kind* find(std::string_view name) const;

  const std::vector<entity_kind>& all() const noexcept { return kinds_; }

private:
  std::vector<entity_kind> kinds_;
};

/// The kinds of this process's application, the built-in ones included.
const entity_kinds& installed_kinds();

/// Sets them, before the first node starts. `install` in nodes/application/ calls this.
void install_kinds(std::vector<entity_kind> kinds);

} // namespace touchline::actors
