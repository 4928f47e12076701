#include "nodes/cluster/reads/log_follower.hpp"

#include "nodes/cluster/admin/operator_questions.hpp"
#include "touchline/entity.hpp"

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

namespace touchline::cluster {

namespace {

log_cursors cursors_after(const TailBatch& batch) {
  log_cursors out;
  for (const auto& x : batch.cursor())
    out[x.partition()] = x.index();
  return out;
}

/// Whether a partition has used up its share of the batch, or the entries that one query reads.
bool is_batch_cut_short(const TailBatch& batch, const log_cursors& before, uint32_t limit) {
  return std::ranges::any_of(batch.cursor(), [&](const TailCursor& x) {
    const auto from = before.find(x.partition());
    if (from == before.end() || x.index() == from->second)
      return false;
    const auto records = std::ranges::count(batch.record(), x.partition(), &TailRecord::partition);
    return static_cast<size_t>(records) >= limit / before.size()
           || x.index() >= from->second + max_tail_entries;
  });
}

} // namespace

log_follower::log_follower(tail_function tail, const log_filter& filter, const log_cursors& from,
                           const actors::clock& time)
  : tail_{std::move(tail)},
    time_{&time},
    next_end_check_ms_{time.steady_ms() + log_end_check_ms} {
  query_.mutable_kind()->Assign(filter.kinds.begin(), filter.kinds.end());
  query_.set_pattern(filter.pattern);
  query_.set_open_only(filter.open_only);
  query_.set_limit(filter.limit == 0 ? max_tail : std::min(filter.limit, max_tail));
  query_.set_in_order(!filter.drops_oldest);
  query_.set_digests(filter.digests);
  if (filter.selection)
    *query_.mutable_selection() = *filter.selection;
  seek(from);
}

tl::expected<log_step, refusal> log_follower::poll() {
  if (cursors_.empty() || time_->steady_ms() < next_end_check_ms_)
    return read_batch();
  return find_ends().and_then([this](TailBatch ends) -> tl::expected<log_step, refusal> {
    if (reset_if_shorter(cursors_after(ends)))
      return log_step{.batch = std::move(ends), .is_reset = true};
    return read_batch();
  });
}

tl::expected<log_progress, refusal> log_follower::catch_up(const log_listener& listener) {
  const auto found = find_ends();
  if (!found)
    return tl::unexpected{found.error()};
  const auto ends = cursors_after(*found);
  if (reset_if_shorter(ends) && listener.on_reset)
    listener.on_reset();
  const auto known = cursors_.size();
  for (const auto& [partition, end] : ends)
    if (!cursors_.contains(partition))
      cursors_[partition].move_to(end);
  if (known > 0 && cursors_.size() > known && listener.on_gap)
    listener.on_gap();
  return read_until(ends, listener).map([&] {
    log_progress out;
    out.behind.insert(found->missing_partition().begin(), found->missing_partition().end());
    for (const auto& [partition, end] : ends) {
      const auto& own = cursors_[partition];
      (own.index() < end || own.is_ahead() ? out.behind : out.caught_up).insert(partition);
    }
    return out;
  });
}

tl::expected<void, refusal> log_follower::skip_to_ends() {
  const auto ends = find_ends();
  if (!ends)
    return tl::unexpected{ends.error()};
  if (!ends->missing_partition().empty())
    return refuse(UNAVAILABLE,
                  "Partition " + std::to_string(ends->missing_partition(0)) + " has no leader.");
  seek(cursors_after(*ends));
  return {};
}

log_cursors log_follower::cursors() const {
  log_cursors out;
  for (const auto& [partition, cursor] : cursors_)
    out[partition] = cursor.index();
  return out;
}

void log_follower::seek(const log_cursors& to) {
  std::erase_if(cursors_, [&to](const auto& x) { return !to.contains(x.first); });
  for (const auto& [partition, index] : to)
    cursors_[partition].move_to(index);
}

/// A query without cursors finds the ends. It keeps the filter, on which its permission depends.
tl::expected<TailBatch, refusal> log_follower::find_ends() {
  next_end_check_ms_ = time_->steady_ms() + log_end_check_ms;
  query_.clear_cursor();
  return tail_(query_);
}

bool log_follower::reset_if_shorter(const log_cursors& ends) {
  const auto now_ms = time_->steady_ms();
  bool is_reset = false;
  for (auto& [partition, cursor] : cursors_) {
    const auto end = ends.find(partition);
    cursor.note_end(end == ends.end() ? std::nullopt : std::optional{end->second}, now_ms);
    is_reset = is_reset || cursor.is_reset(now_ms);
  }
  if (is_reset)
    seek(ends);
  return is_reset;
}

tl::expected<log_step, refusal> log_follower::read_batch() {
  query_.clear_cursor();
  const auto before = cursors();
  for (const auto& [partition, index] : before) {
    auto& cursor = *query_.add_cursor();
    cursor.set_partition(partition);
    cursor.set_index(index);
  }
  return tail_(query_).map([&](TailBatch batch) {
    const bool has_more = is_batch_cut_short(batch, before, query_.limit());
    for (const auto& x : batch.cursor())
      cursors_[x.partition()].move_to(x.index());
    return log_step{.batch = std::move(batch), .has_more = has_more};
  });
}

tl::expected<void, refusal> log_follower::read_until(log_cursors targets,
                                                     const log_listener& listener) {
  const auto is_reached = [this](const auto& x) { return cursors_[x.first].index() >= x.second; };
  std::erase_if(targets, is_reached);
  auto progress_ms = time_->steady_ms();
  while (!targets.empty() && time_->steady_ms() - progress_ms <= log_stall_timeout_ms) {
    if (listener.is_stopped && listener.is_stopped())
      return refuse(UNAVAILABLE, "The server is shutting down.");
    const auto before = cursors();
    const auto step = read_batch();
    if (!step)
      return tl::unexpected{step.error()};
    if ((step->has_gap() || cursors_.size() > before.size()) && listener.on_gap)
      listener.on_gap();
    for (const auto& record : step->batch.record())
      listener.on_record(record);
    if (std::ranges::any_of(
          targets, [&](const auto& x) { return cursors_[x.first].index() > before.at(x.first); }))
      progress_ms = time_->steady_ms();
    else
      // A leader can commit an entry before its own disk has it.
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
    std::erase_if(targets, is_reached);
    for (const auto partition : step->batch.missing_partition())
      targets.erase(partition);
  }
  return {};
}

} // namespace touchline::cluster
