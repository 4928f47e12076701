// Deletes the leagues whose grace period is over. The node that leads a league's `league-deletion`
// entity does the work and records each stage there, so another node can take over at any point.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/league/administration/league_deletion.hpp"
#include "nodes/access/periodic_thread.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"

#include <caf/telemetry/counter.hpp>

#include <map>
#include <string>

namespace touchline::nodes {

/// Works for as long as it lives, on a thread of its own, one league at a time.
class league_deleter {
public:
  explicit league_deleter(task_host host);

private:
  /// A request as of a position of its stream.
  struct known_request {
    uint64_t position = 0;
    LeagueDeletion request;
  };

  void look();
  tl::expected<void, refusal> look_at(const std::string& address, const std::string& pyramid);
  tl::expected<void, refusal> carry_out(const std::string& pyramid, LeagueDeletion request);
  tl::expected<void, refusal> do_stage(const LeagueDeletion& request, league_access& access);
  bool is_here(const std::string& address) const;

  const task_host host_;
  const actors::clock& time_;
  caf::telemetry::int_counter* deleted_;
  /// Its subjects are the requests' addresses.
  job_retries retries_;
  /// By address. Only the thread uses it.
  std::map<std::string, known_request> known_;
  actors::client client_;
  periodic_thread thread_;
};

} // namespace touchline::nodes
