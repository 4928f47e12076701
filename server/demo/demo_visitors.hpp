// Simulated visitors, who read the league while the cluster demo runs.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/access/periodic_thread.hpp"
#include "server/shared/settings/pyramid_configuration.hpp"

#include <string>
#include <vector>

namespace touchline::demo {

/// The team that the demo's instructions name. It is read most often.
inline constexpr const char* featured_team = "arsenal-fc";

/// Results reach only the fixture and stats managers. These reads give the teams and the other
/// contexts messages too, and load them again after their partition has moved. They change nothing,
/// and one that fails is dropped.
class demo_visitors {
public:
  /// Reads on a thread of its own until it is destroyed. `access` must outlive it.
  demo_visitors(nodes::league_access& access, const PyramidCreate& league);

private:
  void visit();
  void read_popular();
  void read_team(const std::string& team);

  template <class Message>
  void read(Message message);

  actors::client client_;
  std::string pyramid_;
  /// Any division's key leads to the league's teams and contexts.
  std::string division_;
  std::vector<std::string> teams_;
  size_t visits_ = 0;
  size_t reads_ = 0;
  nodes::periodic_thread thread_;
};

} // namespace touchline::demo
