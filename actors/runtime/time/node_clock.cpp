#include "actors/runtime/time/node_clock.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::actors {

namespace {

/// The trusted time follows small corrections by 1 ms in this many, so that a series of small steps
/// cannot move it far.
constexpr int64_t slew_interval_ms = 1'000;

/// An outage during a doubt shares the running time of that doubt, but needs this fraction of the
/// delay for itself, so that a wrong clock at a late start can still be corrected.
constexpr int64_t own_delay_divisor = 24;

bool clocks_agree(int64_t one_ms, int64_t other_ms) {
  return std::abs(one_ms - other_ms) <= clock_tolerance_ms;
}

int64_t beyond_tolerance(int64_t distance_ms) {
  return distance_ms > clock_tolerance_ms ? distance_ms : 0;
}

} // namespace

node_clock::node_clock(const clock& source, const std::optional<clock_state>& saved,
                       const runtime_options& options)
  : source_{source},
    trust_delay_ms_{options.clock_trust_delay_ms},
    max_outage_ms_{options.plausible_outage_ms},
    is_unconfirmed_{!saved || saved->is_unconfirmed},
    lacks_downtime_{saved.has_value()},
    adjusted_ms_{source.steady_ms()} {
  trusted_offset_ = (saved ? saved->trusted_ms : source_.now_ms()) - adjusted_ms_;
  plausible_offset_ = trusted_offset_ + (saved ? saved->outage_ms : 0);
  if (saved)
    saved_jump_ms_ = saved->jump_ms;
  if (saved && saved->candidate_ms != 0)
    candidate_ = {saved->candidate_ms - adjusted_ms_, adjusted_ms_ - saved->waited_ms,
                  saved->later_outage_ms};
  update(1);
}

// -- reading --------------------------------------------------------------------------------------

int64_t node_clock::served_offset(int64_t system_offset) const {
  const auto cluster = cluster_offset_.load();
  return cluster == no_offset || clocks_agree(system_offset, cluster) ? system_offset : cluster;
}

int64_t node_clock::now_ms() const {
  const auto system_ms = source_.now_ms();
  if (cluster_offset_.load() == no_offset)
    return system_ms;
  const auto steady_now_ms = source_.steady_ms();
  return steady_now_ms + served_offset(system_ms - steady_now_ms);
}

/// It compares the clocks itself, so a jump is doubted before the next `update`.
clock_reading node_clock::read() const {
  const auto steady_now_ms = source_.steady_ms();
  const auto offset = served_offset(source_.now_ms() - steady_now_ms);
  if (trust_delay_ms_ == 0)
    return {steady_now_ms + offset, {}};
  const auto ahead_ms = beyond_tolerance(offset - earliest_offset_.load());
  const auto jump_ms = beyond_tolerance(offset - cluster_plausible_offset_.load());
  return {steady_now_ms + offset,
          {ahead_ms, beyond_tolerance(latest_offset_.load() - offset),
           beyond_tolerance(ahead_ms - jump_ms)}};
}

/// A message between entities carries the time at which its flow began, which can be long ago. Only
/// a new command can therefore show that its sender's clock is wrong.
clock_doubt node_clock::doubt_about(int64_t time_ms, bool is_new) const {
  const auto now = read();
  if (time_ms == 0 || trust_delay_ms_ == 0)
    return {};
  const auto ahead_ms = beyond_tolerance(time_ms - now.earliest_ms());
  return {ahead_ms,
          is_new || now.doubt.is_doubted() ? beyond_tolerance(now.latest_ms() - time_ms) : 0,
          std::min(ahead_ms, now.doubt.outage_ms)};
}

int64_t node_clock::command_time_ms(int64_t sent_ms) const {
  const auto own_ms = now_ms();
  return sent_ms >= own_ms - command_tolerance_ms && sent_ms <= own_ms + command_tolerance_ms
           ? sent_ms
           : own_ms;
}

int64_t node_clock::system_error_ms() const {
  const auto offset = source_.now_ms() - source_.steady_ms();
  return offset - served_offset(offset);
}

clock_report node_clock::report() const {
  const std::lock_guard guard{mutex_};
  const auto steady_now_ms = source_.steady_ms();
  return {source_.now_ms(), steady_now_ms + trusted_offset_, steady_now_ms + plausible_offset_};
}

int64_t node_clock::remaining_delay_ms() const {
  const std::lock_guard guard{mutex_};
  return candidate_ ? delay_for(candidate_->offset) - (source_.steady_ms() - candidate_->since_ms)
                    : 0;
}

clock_state node_clock::state() const {
  const std::lock_guard guard{mutex_};
  const auto steady_now_ms = source_.steady_ms();
  return {.trusted_ms = steady_now_ms + trusted_offset_,
          .candidate_ms = candidate_ ? steady_now_ms + candidate_->offset : 0,
          .waited_ms = candidate_ ? steady_now_ms - candidate_->since_ms : 0,
          .is_unconfirmed = is_unconfirmed_,
          .outage_ms = plausible_offset_ - trusted_offset_,
          .later_outage_ms = candidate_ ? candidate_->outage_ms : 0,
          .jump_ms = beyond_tolerance(source_.now_ms() - steady_now_ms - plausible_offset_)};
}

// -- comparing ------------------------------------------------------------------------------------

void node_clock::hear(uint32_t node, const clock_report& report) {
  const std::lock_guard guard{mutex_};
  const auto steady_now_ms = source_.steady_ms();
  peers_[node]
    = {steady_now_ms, report.system_ms - steady_now_ms, report.trusted_ms - steady_now_ms,
       std::max(report.trusted_ms, report.plausible_ms) - steady_now_ms};
}

bool node_clock::confirm(int64_t time_ms) {
  const std::lock_guard guard{mutex_};
  const auto steady_now_ms = source_.steady_ms();
  const auto offset = served_offset(source_.now_ms() - steady_now_ms);
  if (!clocks_agree(steady_now_ms + offset, time_ms))
    return false;
  trust(offset);
  is_unconfirmed_ = false;
  return true;
}

void node_clock::update(size_t nodes) {
  const std::lock_guard guard{mutex_};
  const auto steady_now_ms = source_.steady_ms();
  const auto system_offset = source_.now_ms() - steady_now_ms;
  std::erase_if(peers_, [steady_now_ms](const auto& x) {
    return steady_now_ms - x.second.heard_ms > peer_time_lifetime_ms;
  });
  const auto quorum = (std::max(nodes, peers_.size() + 1) / 2) + 1;
  cluster_offset_ = majority_offset(system_offset, quorum);
  const auto offset = served_offset(system_offset);
  add_outage(system_offset, steady_now_ms);
  follow(offset, steady_now_ms);
  compare_trusted_times(quorum);
  if (clocks_agree(offset, earliest_offset_) && clocks_agree(offset, latest_offset_)
      && !clocks_agree(offset, trusted_offset_)) {
    // The majority trusts the time that this node was waiting for.
    trust(offset);
  }
}

/// The time that most machines show. Without one, the trusted time if a peer's machine shows it.
int64_t node_clock::majority_offset(int64_t system_offset, size_t quorum) const {
  if (peers_.empty())
    return no_offset;
  std::vector<int64_t> offsets{system_offset};
  for (const auto& [node, peer] : peers_)
    offsets.push_back(peer.system_offset);
  const auto votes_for = [&offsets](int64_t offset) {
    return static_cast<size_t>(
      std::ranges::count_if(offsets, [offset](int64_t x) { return clocks_agree(x, offset); }));
  };
  for (const auto offset : offsets)
    if (votes_for(offset) >= quorum)
      return offset;
  return votes_for(trusted_offset_) > 0 ? trusted_offset_ : no_offset;
}

/// A time has been reached once a majority trusts that it has. With every node present, that is the
/// median of their trusted times.
void node_clock::compare_trusted_times(size_t quorum) {
  std::vector<int64_t> offsets{trusted_offset_};
  std::vector<int64_t> plausible{plausible_offset_};
  for (const auto& [node, peer] : peers_) {
    offsets.push_back(peer.trusted_offset);
    plausible.push_back(peer.plausible_offset);
  }
  std::ranges::sort(offsets);
  std::ranges::sort(plausible);
  const auto has_quorum = offsets.size() >= quorum;
  const auto reached = has_quorum ? offsets.size() - quorum : 0;
  const auto earliest = offsets[reached];
  const auto latest = has_quorum ? offsets[quorum - 1] : offsets.back();
  // A node that has lost its peers must not fall back on a time that nobody has confirmed.
  if (is_unconfirmed_ && !has_quorum) {
    earliest_offset_ = std::min(earliest, earliest_offset_.load());
    latest_offset_ = std::max(latest, latest_offset_.load());
    cluster_plausible_offset_ = std::min(plausible[reached], cluster_plausible_offset_.load());
    return;
  }
  cluster_plausible_offset_ = plausible[reached];
  earliest_offset_ = earliest;
  latest_offset_ = latest;
  if (is_unconfirmed_ && !peers_.empty() && clocks_agree(earliest, latest)) {
    is_unconfirmed_ = false;
    if (!clocks_agree(trusted_offset_, earliest))
      trusted_offset_ = plausible_offset_ = earliest;
  }
}

/// Adds the downtime before this start to the plausible time, once the machine's clock shows a
/// plausible one. That can be later, if the clock was wrong at the start.
void node_clock::add_outage(int64_t system_offset, int64_t steady_now_ms) {
  const auto gap_ms = system_offset - plausible_offset_;
  if (gap_ms < -clock_tolerance_ms) {
    // Before the trusted time, the clock is wrong now. Otherwise it was wrong at a start.
    if (system_offset < trusted_offset_ - clock_tolerance_ms)
      return;
    plausible_offset_ = std::max(system_offset, trusted_offset_);
    if (candidate_)
      candidate_->outage_ms = std::max<int64_t>(candidate_->outage_ms + gap_ms, 0);
    saved_jump_ms_.reset();
  }
  if (!saved_jump_ms_)
    return;
  const auto is_corrected = gap_ms < *saved_jump_ms_ - clock_tolerance_ms;
  const auto outage_ms = std::max<int64_t>(is_corrected ? gap_ms : gap_ms - *saved_jump_ms_, 0);
  // The saved time can be a little older than the stop.
  if (outage_ms > max_outage_ms_ + trusted_downtime_ms)
    return;
  plausible_offset_ += outage_ms;
  if (candidate_)
    candidate_->outage_ms += outage_ms;
  saved_jump_ms_.reset();
  resumed_ms_ = steady_now_ms;
}

/// Moves the trusted time towards the served one, at `offset`.
void node_clock::follow(int64_t offset, int64_t steady_now_ms) {
  const auto slew_ms = (steady_now_ms - adjusted_ms_) / slew_interval_ms;
  adjusted_ms_ += slew_ms * slew_interval_ms;
  if (lacks_downtime_ && offset >= trusted_offset_
      && offset - trusted_offset_ <= trusted_downtime_ms)
    trusted_offset_ = offset;
  if (clocks_agree(offset, trusted_offset_))
    return trust(trusted_offset_ + std::clamp(offset - trusted_offset_, -slew_ms, slew_ms));
  // A candidate stays while the clock has at least reached it. Otherwise a server that is switched
  // off every night would never trust its clock.
  const auto is_reached
    = [&](int64_t x) { return clocks_agree(x, offset) || (trusted_offset_ < x && x < offset); };
  if (!candidate_ || !is_reached(candidate_->offset))
    candidate_ = {offset, steady_now_ms};
  if (steady_now_ms - candidate_->since_ms >= delay_for(candidate_->offset))
    trust_candidate(*candidate_, offset);
}

/// The outages since the candidate was chosen become the next one.
void node_clock::trust_candidate(candidate due, int64_t offset) {
  if (trust_delay_ms_ == 0 || std::abs(offset - due.offset) <= trusted_downtime_ms)
    return trust(offset);
  const auto next = std::min(due.offset + due.outage_ms, offset);
  trusted_offset_ = due.offset;
  plausible_offset_ = std::max(plausible_offset_, next);
  candidate_.reset();
  if (clocks_agree(next, trusted_offset_))
    return;
  const auto delay_ms = delay_for(next);
  const auto shared_ms = delay_ms - (delay_ms / own_delay_divisor);
  candidate_ = {next, std::max(due.since_ms, resumed_ms_ - shared_ms)};
}

void node_clock::trust(int64_t offset) {
  trusted_offset_ = plausible_offset_ = offset;
  candidate_.reset();
  lacks_downtime_ = false;
  saved_jump_ms_.reset();
}

int64_t node_clock::delay_for(int64_t offset) const {
  return std::min(std::abs(offset - trusted_offset_), trust_delay_ms_);
}

} // namespace touchline::actors
