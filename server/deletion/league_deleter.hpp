// Deletes the leagues whose grace period is over. The node that leads a league's `league-deletion`
// entity does the work and records each stage there, so another node can take over at any point.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/league_deletion.hpp"
#include "nodes/command_line/background_tasks.hpp"

#include <caf/telemetry/counter.hpp>

#include <condition_variable>
#include <map>
#include <mutex>
#include <string>
#include <thread>

namespace touchline::nodes {

/// Works for as long as it lives, on a thread of its own, one league at a time.
class league_deleter {
public:
  explicit league_deleter(task_host host, const actors::clock& time = actors::system_clock());
  league_deleter(const league_deleter&) = delete;
  league_deleter& operator=(const league_deleter&) = delete;

  /// Interrupts a deletion in progress. The next start continues it.
  ~league_deleter();

private:
  /// A request as of a position of its stream.
  struct known_request {
    uint64_t position = 0;
    LeagueDeletion request;
    /// After a failure: when to try again.
    int64_t retry_ms = 0;
  };

  void run();
  void look(actors::client& client);
  void look_at(const std::string& address, actors::client& client);
  tl::expected<void, refusal> carry_out(const std::string& pyramid, LeagueDeletion request,
                                        actors::client& client);
  tl::expected<void, refusal> do_stage(const LeagueDeletion& request, league_access& access);
  bool is_here(const std::string& address) const;
  bool is_ending();

  const task_host host_;
  const actors::clock& time_;
  caf::telemetry::int_counter* deleted_;
  caf::telemetry::int_counter* failures_;
  /// By address. Only the thread uses it.
  std::map<std::string, known_request> known_;
  std::mutex mutex_;
  std::condition_variable ending_came_;
  bool ending_ = false;
  std::thread thread_;
};

} // namespace touchline::nodes
