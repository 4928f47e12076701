// What the parts of a gateway want to hear of the logs, besides the views that it builds.
#pragma once

#include "nodes/cluster/reads/log_follower.hpp"
#include "nodes/front/views/view_requests.hpp"
#include "nodes/views/view_slots.hpp"

#include <string>
#include <vector>

namespace touchline::front {

/// It is filled before the keeper starts, and is constant afterwards.
struct record_interests {
  struct observer {
    std::string view;
    observed_groups groups;
    view_observer tell;
  };

  struct watcher {
    std::vector<std::string> kinds;
    watched_records records;
    record_watcher tell;
  };

  void tell_observers(std::string_view view, std::string_view group) const;
  void tell_watchers(const std::string& address, const Record* record) const;

  /// The records that they need, together with some slots of some views.
  cluster::log_filter filter_with(const std::vector<std::string>& views,
                                  const nodes::view_slots& slots) const;

  std::vector<observer> observers;
  std::vector<watcher> watchers;
};

} // namespace touchline::front
