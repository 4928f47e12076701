// Views for code that has a store but no gateway.
#pragma once

#include "storage/store.hpp"
#include "touchline/view.hpp"

#include <memory>
#include <set>
#include <string>

namespace touchline::nodes {

/// Builds each view, or group of a view, in memory when it is first read, and does not follow later
/// changes. `from` must outlive it. With `only`, the views cover just the entities at those
/// addresses. Thread safe.
std::unique_ptr<view_reader> read_views_from(const storage::store& from,
                                             std::set<std::string> only = {});

} // namespace touchline::nodes
