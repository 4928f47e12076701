#include "actors/runtime/time/node_clock.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::actors {

namespace {

/// The trusted time follows small corrections by 1 ms in this many, so that a series of small steps
/// cannot move it far.
constexpr int64_t slew_interval_ms = 1'000;

bool clocks_agree(int64_t one_ms, int64_t other_ms) {
  return std::abs(one_ms - other_ms) <= clock_tolerance_ms;
}

int64_t beyond_tolerance(int64_t distance_ms) {
  return distance_ms > clock_tolerance_ms ? distance_ms : 0;
}

} // namespace

node_clock::node_clock(const clock& source, const std::optional<clock_state>& saved,
                       int64_t trust_delay_ms)
  : source_{source},
    trust_delay_ms_{trust_delay_ms},
    is_unconfirmed_{!saved || saved->is_unconfirmed},
    lacks_downtime_{saved.has_value()},
    adjusted_ms_{source.steady_ms()} {
  trusted_offset_ = (saved ? saved->trusted_ms : source_.now_ms()) - adjusted_ms_;
  if (saved && saved->candidate_ms != 0)
    candidate_ = {saved->candidate_ms - adjusted_ms_, adjusted_ms_ - saved->waited_ms};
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
  return {steady_now_ms + offset,
          {beyond_tolerance(offset - earliest_offset_.load()),
           beyond_tolerance(latest_offset_.load() - offset)}};
}

/// A message between entities carries the time at which its flow began, which can be long ago. Only
/// a new command can therefore show that its sender's clock is wrong.
clock_doubt node_clock::doubt_about(int64_t time_ms, bool is_new) const {
  const auto now = read();
  if (time_ms == 0 || trust_delay_ms_ == 0)
    return {};
  return {beyond_tolerance(time_ms - now.earliest_ms()),
          is_new || now.doubt.is_doubted() ? beyond_tolerance(now.latest_ms() - time_ms) : 0};
}

int64_t node_clock::system_error_ms() const {
  const auto offset = source_.now_ms() - source_.steady_ms();
  return offset - served_offset(offset);
}

clock_report node_clock::report() const {
  const std::lock_guard guard{mutex_};
  return {source_.now_ms(), source_.steady_ms() + trusted_offset_};
}

clock_state node_clock::state() const {
  const std::lock_guard guard{mutex_};
  const auto steady_now_ms = source_.steady_ms();
  return {.trusted_ms = steady_now_ms + trusted_offset_,
          .candidate_ms = candidate_ ? steady_now_ms + candidate_->offset : 0,
          .waited_ms = candidate_ ? steady_now_ms - candidate_->since_ms : 0,
          .is_unconfirmed = is_unconfirmed_};
}

// -- comparing ------------------------------------------------------------------------------------

void node_clock::hear(uint32_t node, const clock_report& report) {
  const std::lock_guard guard{mutex_};
  const auto steady_now_ms = source_.steady_ms();
  peers_[node]
    = {steady_now_ms, report.system_ms - steady_now_ms, report.trusted_ms - steady_now_ms};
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
  follow(offset, steady_now_ms);
  compare_trusted_times(quorum);
  if (clocks_agree(offset, earliest_offset_) && clocks_agree(offset, latest_offset_)
      && !clocks_agree(offset, trusted_offset_)) {
    // The majority trusts the time that this node was waiting for.
    trusted_offset_ = offset;
    candidate_.reset();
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
  for (const auto& [node, peer] : peers_)
    offsets.push_back(peer.trusted_offset);
  std::ranges::sort(offsets);
  const auto has_quorum = offsets.size() >= quorum;
  const auto earliest = has_quorum ? offsets[offsets.size() - quorum] : offsets.front();
  const auto latest = has_quorum ? offsets[quorum - 1] : offsets.back();
  // A node that has lost its peers must not fall back on a time that nobody has confirmed.
  if (is_unconfirmed_ && !has_quorum) {
    earliest_offset_ = std::min(earliest, earliest_offset_.load());
    latest_offset_ = std::max(latest, latest_offset_.load());
    return;
  }
  earliest_offset_ = earliest;
  latest_offset_ = latest;
  if (is_unconfirmed_ && !peers_.empty() && clocks_agree(earliest, latest)) {
    is_unconfirmed_ = false;
    if (!clocks_agree(trusted_offset_, earliest))
      trusted_offset_ = earliest;
  }
}

/// Moves the trusted time towards the served one, at `offset`.
void node_clock::follow(int64_t offset, int64_t steady_now_ms) {
  const auto slew_ms = (steady_now_ms - adjusted_ms_) / slew_interval_ms;
  adjusted_ms_ += slew_ms * slew_interval_ms;
  if (lacks_downtime_ && offset >= trusted_offset_
      && offset - trusted_offset_ <= trusted_downtime_ms)
    trusted_offset_ = offset;
  if (clocks_agree(offset, trusted_offset_)) {
    lacks_downtime_ = false;
    trusted_offset_ += std::clamp(offset - trusted_offset_, -slew_ms, slew_ms);
    candidate_.reset();
    return;
  }
  // A candidate stays while the clock has at least reached it. Otherwise a server that is switched
  // off every night would never trust its clock.
  const auto is_reached
    = [&](int64_t x) { return clocks_agree(x, offset) || (trusted_offset_ < x && x < offset); };
  if (!candidate_ || !is_reached(candidate_->offset))
    candidate_ = {offset, steady_now_ms};
  const auto delay_ms = std::min(std::abs(candidate_->offset - trusted_offset_), trust_delay_ms_);
  if (steady_now_ms - candidate_->since_ms < delay_ms)
    return;
  const auto is_last
    = trust_delay_ms_ == 0 || std::abs(offset - candidate_->offset) <= trusted_downtime_ms;
  trusted_offset_ = is_last ? offset : candidate_->offset;
  candidate_.reset();
}

} // namespace touchline::actors
