#include "nodes/shell/batches/batch_run.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/terminal.hpp"

#include <algorithm>
#include <iostream>

#include <unistd.h>

namespace touchline::shell {

namespace {

constexpr std::chrono::milliseconds batch_progress_interval{500};
/// How long replies are still awaited after Ctrl-C.
constexpr std::chrono::seconds batch_drain_timeout{2};
constexpr const char* erase_progress_line = "\r\x1b[K";

/// Whether the next target is likely to fail in the same way.
bool is_batch_outage(ErrorCode code) {
  return code == UNAVAILABLE || code == DEADLINE_EXCEEDED || code == UNAUTHENTICATED
         || code == FORBIDDEN;
}

} // namespace

batch_run::batch_run(session& with, const text_table& targets, bool skips_missing)
  : with_{with},
    skips_missing_{skips_missing},
    next_progress_{std::chrono::steady_clock::now() + batch_progress_interval} {
  outcomes_.reserve(targets.rows.size());
  for (const auto& row : targets.rows)
    outcomes_.push_back({row.front()});
}

size_t batch_run::count(target_state state) const {
  return static_cast<size_t>(std::ranges::count(outcomes_, state, &target_outcome::state));
}

bool batch_run::is_over() const {
  return with_.stopped() || outages_ >= max_batch_outages;
}

void batch_run::finish(size_t target, const refusal& outcome) {
  auto& x = outcomes_[target];
  if (outcome.code == OK)
    x.state = target_state::succeeded;
  else if (outcome.code == NOT_FOUND && skips_missing_)
    x.state = target_state::skipped;
  else if (outcome.code == UNAVAILABLE && with_.stopped())
    x.state = target_state::unknown;
  else
    x.state = target_state::failed;
  if (x.state == target_state::failed || x.state == target_state::skipped)
    x.error = with_.stopped() ? outcome.text.text() : with_.explain(outcome);
  if (outages_ < max_batch_outages)
    outages_ = is_batch_outage(outcome.code) ? outages_ + 1 : 0;
  ++finished_;
  show_progress();
}

void batch_run::in_parallel(size_t window,
                            const std::function<void(size_t, actors::answer_callback)>& post) {
  auto& client = with_.client();
  for (size_t next = 0; next < outcomes_.size() && !is_over();) {
    if (client.in_flight() >= window) {
      client.wait();
      continue;
    }
    const auto target = next++;
    outcomes_[target].state = target_state::unknown;
    post(target, [this, target](const answer& x) { finish(target, {x.code, x.text}); });
  }
  while (client.in_flight() > 0 && !with_.stopped())
    client.wait();
  const auto give_up = std::chrono::steady_clock::now() + batch_drain_timeout;
  while (client.in_flight() > 0 && std::chrono::steady_clock::now() < give_up)
    client.wait();
  client.abandon();
}

void batch_run::show_progress() {
  const auto now = std::chrono::steady_clock::now();
  if (now < next_progress_ || !with_.options().interactive || !has_cursor_control(STDERR_FILENO))
    return;
  next_progress_ = now + batch_progress_interval;
  has_shown_progress_ = true;
  std::cerr << erase_progress_line << finished_ << " of " << outcomes_.size()
            << " done. Press Ctrl-C to stop." << std::flush;
}

void batch_run::clear_progress() const {
  if (has_shown_progress_)
    std::cerr << erase_progress_line << std::flush;
}

// -- pacing ---------------------------------------------------------------------------------------

actors::restart_tracker& restart_pacer::tracker_of(const std::string& address) {
  return partitions_
    .try_emplace(with_.access().routes().index_of(address), actors::restart_policy{})
    .first->second;
}

bool restart_pacer::wait_for(const std::string& address) {
  constexpr std::chrono::milliseconds poll_interval{100};
  constexpr auto share = actors::restart_policy{}.intensity / 2;
  while (tracker_of(address).recent(actors::system_clock().steady_ms()) >= share)
    if (!with_.pause(poll_interval))
      return false;
  return true;
}

void restart_pacer::note(const std::string& address, unsigned restarts) {
  for (unsigned i = 0; i < restarts; ++i)
    tracker_of(address).note_failure(actors::system_clock().steady_ms(), 1);
}

} // namespace touchline::shell
