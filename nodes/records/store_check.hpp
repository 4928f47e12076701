// Checks stored data as a whole. A restore runs it before it puts a data directory in place.
#pragma once

#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <string>
#include <vector>

namespace touchline::nodes {

/// An extension. By default it checks that every event and snapshot is readable.
class store_check {
public:
  virtual ~store_check() = default;

  /// One line for each inconsistency. Fails if the store cannot be read.
  virtual tl::expected<std::vector<std::string>, std::string> problems(
    const storage::store& from) const;
};

} // namespace touchline::nodes
