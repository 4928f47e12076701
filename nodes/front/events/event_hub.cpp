#include "nodes/front/events/event_hub.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/subscriptions/shown_positions.hpp"

#include <algorithm>
#include <map>

namespace touchline::front {

namespace {

constexpr const char* end_of_front
  = "event: end\ndata: {\"reason\": \"draining\", \"detail\": "
    "\"The server is shutting down. Reconnect with Last-Event-ID.\"}\n\n";

constexpr const char* end_of_slow
  = "event: end\ndata: {\"reason\": \"too-slow\", \"detail\": "
    "\"The client read the events too slowly. Reconnect with Last-Event-ID.\"}\n\n";

constexpr const char* end_of_displaced
  = "retry: 5000\nevent: end\ndata: {\"reason\": \"overloaded\", \"detail\": "
    "\"Too many event streams are open. Reconnect later with Last-Event-ID.\"}\n\n";

constexpr const char* end_of_rights
  = "event: end\ndata: {\"reason\": \"unauthenticated\", \"detail\": \"The token has expired or "
    "been revoked. Sign in again.\"}\n\n";

/// A stream is written once so many bytes of events are collected for it, and after each poll.
constexpr size_t collected_event_bytes = 8'192;

/// Whether a client that has seen `seen` gets all of what was found from `from` to `to`.
bool joins(const event_cursor& seen, const event_cursor& from, const event_cursor& to) {
  for (uint32_t i = 0; i < to.partitions(); ++i) {
    auto own = seen.at(i);
    auto begin = from.at(i);
    auto end = to.at(i);
    if (!own || !end)
      continue;
    if (own->index < (begin ? begin->index : end->index))
      return false;
  }
  return true;
}

std::string gap_text(uint64_t lost_entries) {
  return "event: gap\ndata: {\"lost_entries\": " + std::to_string(lost_entries) + "}\n\n";
}

cluster::log_follower event_follower(nodes::league_access& access) {
  return {std::bind_front(&nodes::league_access::tail, &access),
          {.open_only = true, .limit = records_per_look}};
}

int64_t now_ms() {
  return actors::system_clock().steady_ms();
}

} // namespace

// -- what a client may see ------------------------------------------------------------------------

/// Of one client; heard of on any thread.
class event_hub::rights : public std::enable_shared_from_this<rights> {
public:
  explicit rights(event_reader reader)
    : reader_{std::move(reader)},
      holder_{std::make_shared<const Grant>(reader_.holder)},
      certain_ms_{now_ms()} {}

  bool takes_names() const { return reader_.takes_names; }

  std::shared_ptr<const Grant> holder() const {
    std::lock_guard guard{mutex_};
    return holder_;
  }

  /// Whether they are over, or nobody could say for too long that they are not.
  bool are_over() const {
    constexpr int64_t uncertain_ms = 60'000;
    std::lock_guard guard{mutex_};
    return are_over_ || (reader_.ask && now_ms() - certain_ms_ > uncertain_ms);
  }

  /// Asks when it is time; the answer comes later.
  void renew(int64_t pause_ms) {
    if (!reader_.ask || is_asking_ || now_ms() - asked_ms_ < pause_ms)
      return;
    asked_ms_ = now_ms();
    is_asking_ = true;
    reader_.ask([self = shared_from_this()](tl::expected<Grant, problem> grant) {
      self->take(std::move(grant));
    });
  }

private:
  void take(tl::expected<Grant, problem> grant) {
    std::lock_guard guard{mutex_};
    if (grant) {
      holder_ = std::make_shared<const Grant>(std::move(*grant));
      certain_ms_ = now_ms();
    } else if (grant.error().code == UNAUTHENTICATED || grant.error().code == FORBIDDEN
               || grant.error().code == NOT_FOUND) {
      are_over_ = true;
    }
    is_asking_ = false;
  }

  const event_reader reader_;
  mutable std::mutex mutex_;
  std::shared_ptr<const Grant> holder_;
  bool are_over_ = false;
  int64_t certain_ms_;
  std::atomic<bool> is_asking_ = false;
  /// Of the hub's thread.
  int64_t asked_ms_ = now_ms();
};

// -- called by anybody ----------------------------------------------------------------------------

event_hub::event_hub(nodes::league_access& league, const event_options& options,
                     shown_callback shown)
  : league_{league},
    options_{options},
    shown_{std::move(shown)},
    seats_{std::make_shared<stream_seats>(options)},
    logs_{event_follower(league)},
    thread_{[this] { run(); }} {}

event_hub::~event_hub() {
  end_all();
  thread_.join();
}

tl::expected<http_response, problem> event_hub::open(const std::string& caller, event_reader reader,
                                                     nodes::event_filter filter,
                                                     std::optional<event_cursor> from) {
  problem why;
  {
    std::lock_guard guard{mutex_};
    if (ending_) {
      why.code = UNAVAILABLE;
      why.detail = server_stopping();
      return tl::unexpected{why};
    }
  }
  auto place = seats_->take(caller, reader.share);
  // Streams that have been closed may still hold seats, and a displaced one must end soon.
  if (!place || seats_->taken() >= options_.streams)
    next_check_ms_ = 0;
  if (!place) {
    why.code = OVERLOADED;
    why.detail = "Too many event streams are open. The limit is " + std::to_string(options_.streams)
                 + " for this server and " + std::to_string(options_.streams_per_caller)
                 + " for each client.";
    constexpr int64_t a_moment_ms = 5'000;
    why.retry_after_ms = a_moment_ms;
    return tl::unexpected{why};
  }
  http_response out;
  out.set("Content-Type", "text/event-stream");
  out.set("Cache-Control", "no-store");
  // Proxies that collect responses would keep the events to themselves.
  out.set("X-Accel-Buffering", "no");
  out.stream = [this, place = std::move(place), may = std::make_shared<rights>(std::move(reader)),
                filter = std::move(filter),
                from = std::move(from)](std::shared_ptr<response_stream> stream) {
    {
      std::lock_guard guard{mutex_};
      if (ending_)
        return stream->finish(end_of_front);
      arrived_.push_back({place, may, filter, from, std::move(stream)});
    }
    came_.notify_one();
  };
  return out;
}

void event_hub::end_all() {
  {
    std::lock_guard guard{mutex_};
    ending_ = true;
  }
  came_.notify_one();
}

event_statistics event_hub::statistics() const {
  return {seats_->taken(), events_,  too_slow_, seats_->turned_away(),
          failed_looks_,   decoded_, offered_,  seats_->displaced()};
}

// -- the thread -----------------------------------------------------------------------------------

void event_hub::run() {
  while (wait_for_listeners())
    round();
  for (auto& [number, x] : listeners_)
    x.stream->finish(end_of_front);
  listeners_.clear();
}

/// False when it ends. Without clients nobody looks.
bool event_hub::wait_for_listeners() {
  std::unique_lock guard{mutex_};
  auto is_woken = [this] { return ending_ || !arrived_.empty(); };
  if (listeners_.empty())
    came_.wait(guard, is_woken);
  else if (!goes_on_)
    came_.wait_for(guard, std::chrono::milliseconds{options_.poll_ms}, is_woken);
  for (auto& x : arrived_) {
    x.sent_ms = now_ms();
    listeners_.emplace(++last_listener_, std::move(x));
    unindexed_.insert(last_listener_);
  }
  arrived_.clear();
  return !ending_;
}

void event_hub::round() {
  const auto is_check_due = now_ms() >= next_check_ms_;
  if (is_check_due)
    check_streams();
  goes_on_ = false;
  if (listeners_.empty()) {
    knows_epoch_ = false;
    return live_.reset();
  }
  if (!knows_epoch_ && (is_check_due || !live_))
    read_epoch();
  restart_outdated();
  look_for_all();
  catch_up();
}

/// If its partition has no leader, the streams go on, and get a gap should the epoch have changed.
void event_hub::read_epoch() {
  const auto epoch = nodes::read_position_base(league_.store());
  knows_epoch_ = epoch.has_value();
  epoch_ = epoch.value_or(epoch_);
}

/// A place from before a restore refers to logs that are gone, so its listener starts again.
void event_hub::restart_outdated() {
  const auto partitions = league_.routes().partitions();
  if (live_ && live_->epoch() != epoch_)
    restart_live();
  for (const auto number : unindexed_)
    if (const auto& seen = listeners_.at(number).seen;
        seen && (seen->epoch() != epoch_ || seen->partitions() != partitions))
      restart(number);
}

/// The listener continues from now, and is told of the gap.
void event_hub::restart(uint64_t number) {
  auto& x = listeners_.at(number);
  if (unindexed_.insert(number).second)
    index_.remove(x.key, number);
  x.seen.reset();
  x.has_gap = true;
}

void event_hub::restart_live() {
  for (const auto& [number, x] : listeners_)
    if (!unindexed_.contains(number))
      restart(number);
  live_.reset();
}

std::optional<cluster::log_step> event_hub::poll(cluster::log_follower& logs,
                                                 const event_cursor& from) {
  logs.seek(from.indexes());
  auto step = logs.poll();
  if (!step || step->is_reset)
    knows_epoch_ = false;
  if (step)
    return std::move(*step);
  ++failed_looks_;
  return std::nullopt;
}

/// Those that are not behind get what is new, and those that are new begin with it.
void event_hub::look_for_all() {
  const auto from = live_.value_or(event_cursor{league_.routes().partitions(), epoch_});
  auto step = poll(logs_, from);
  if (!step)
    return;
  if (step->is_reset)
    return restart_live();
  tail_batch batch{from, std::move(step->batch), shown_};
  // Entries without events, such as the archiver's, may have filled the whole poll.
  goes_on_ = step->has_more || (batch.records.empty() && batch.to != from);
  deliver_live(batch);
  live_ = batch.to;
  std::erase_if(unindexed_, [&](uint64_t number) {
    auto& x = listeners_.at(number);
    if (!x.seen)
      send(x, ": begins\nretry: 2000\nid: " + batch.to.text() + "\n\n");
    else if (joins(*x.seen, batch.from, batch.to) && !is_full(x))
      deliver(x, batch);
    if (std::exchange(x.has_gap, false))
      send(x, gap_text(0));
    if (x.seen && *x.seen != batch.to)
      return false;
    x.seen.reset();
    x.logs.reset();
    index_.add(x.key, number);
    return true;
  });
}

/// The indexed listeners that may want a record. A replacement concerns every filter.
std::vector<uint64_t> event_hub::listeners_for(const tail_batch::record& x) const {
  if (!nodes::is_replacement(x.stored->address()))
    return index_.find(x.keys);
  std::vector<uint64_t> out;
  for (const auto& [number, own] : listeners_)
    if (!unindexed_.contains(number))
      out.push_back(number);
  return out;
}

/// A listener whose client has too much waiting leaves the index, and catches up later.
void event_hub::deliver_live(tail_batch& what) {
  if (what.lost_entries() > 0)
    for (auto& [number, x] : listeners_)
      if (!unindexed_.contains(number))
        send(x, gap_text(what.lost_entries()));
  auto before = what.from;
  auto after = what.from;
  std::vector<listener*> collecting;
  for (auto& x : what.records) {
    after.set(x.stored->partition(), x.behind);
    const auto numbers = listeners_for(x);
    const auto id = numbers.empty() ? std::string{} : after.text();
    for (const auto number : numbers) {
      auto& to = listeners_.at(number);
      if (!is_full(to)) {
        const auto was_empty = to.unsent.empty();
        offer(to, what, x, id);
        if (was_empty && !to.unsent.empty())
          collecting.push_back(&to);
        continue;
      }
      to.seen = before;
      index_.remove(to.key, number);
      unindexed_.insert(number);
    }
    before.set(x.stored->partition(), x.behind);
  }
  for (auto* to : collecting)
    flush(*to);
}

/// Those that are behind read for themselves, as fast as their clients read, some in each round.
/// So do those that are ahead, because their place may be in a log that has been replaced.
void event_hub::catch_up() {
  size_t tried = 0;
  for (size_t i = 0; live_ && i < unindexed_.size() && tried < catching_up_per_round; ++i) {
    const auto next = unindexed_.upper_bound(last_caught_up_);
    last_caught_up_ = next == unindexed_.end() ? *unindexed_.begin() : *next;
    auto& x = listeners_.at(last_caught_up_);
    if (!x.seen || (joins(*x.seen, *live_, *live_) && joins(*live_, *x.seen, *x.seen))
        || is_full(x))
      continue;
    ++tried;
    if (!x.logs)
      x.logs = std::make_unique<cluster::log_follower>(event_follower(league_));
    auto step = poll(*x.logs, *x.seen);
    if (!step)
      continue;
    if (step->is_reset)
      restart(last_caught_up_);
    else if (tail_batch batch{*x.seen, std::move(step->batch), shown_}; deliver(x, batch))
      goes_on_ = true;
  }
}

/// For a listener with its own place. Stops when too much waits for the client. True when it came
/// any further.
bool event_hub::deliver(listener& to, tail_batch& what) {
  auto& seen = *to.seen;
  const auto before = seen;
  if (what.lost_entries() > 0)
    send(to, gap_text(what.lost_entries()));
  for (auto& x : what.records) {
    const auto index = x.stored->index();
    const auto own = seen.at(x.stored->partition());
    if (own && (index <= own->index || (index == own->index + 1 && x.number < own->records)))
      continue;
    if (is_full(to))
      return true;
    seen.set(x.stored->partition(), x.behind);
    if (nodes::is_replacement(x.stored->address())
        || std::ranges::binary_search(x.keys, std::string_view{to.key}))
      offer(to, what, x, seen.text());
    flush(to);
  }
  for (uint32_t i = 0; i < what.to.partitions(); ++i)
    if (auto end = what.to.at(i); end && (!seen.at(i) || seen.at(i)->index < end->index))
      seen.set(i, *end);
  return seen != before;
}

void event_hub::offer(listener& to, tail_batch& what, tail_batch::record& x,
                      const std::string& id) {
  if (to.may->are_over()) {
    next_check_ms_ = 0;
    return to.stream->finish(end_of_rights);
  }
  ++offered_;
  const auto* event = what.shown_to(*to.may->holder(), x);
  decoded_ += std::exchange(what.decoded, 0);
  if (event && nodes::is_replacement(event->address)) {
    send(to, "id: " + id + '\n' + gap_text(0));
  } else if (event && to.filter.wants(*event)) {
    to.unsent += event_text(*event, id, to.may->takes_names());
    ++events_;
    if (to.unsent.size() >= collected_event_bytes)
      flush(to);
  }
}

void event_hub::send(listener& to, std::string_view text) {
  to.unsent += text;
  flush(to);
}

void event_hub::flush(listener& to) {
  if (to.unsent.empty())
    return;
  to.stream->write(std::exchange(to.unsent, {}));
  to.sent_ms = now_ms();
}

bool event_hub::is_full(const listener& x) const {
  return x.stream->waiting() + x.unsent.size() >= options_.waiting_bytes;
}

void event_hub::check_streams() {
  const auto now = now_ms();
  next_check_ms_ = now
                   + std::min({polls_per_stream_check * options_.poll_ms, options_.rights_ms / 2,
                               options_.heartbeat_ms / 2, options_.slow_ms / 2});
  for (auto at = listeners_.begin(); at != listeners_.end();) {
    auto& [number, x] = *at;
    if (check_stream(x, now)) {
      ++at;
      continue;
    }
    index_.remove(x.key, number);
    unindexed_.erase(number);
    at = listeners_.erase(at);
  }
}

/// False if the stream has ended: its client has gone, has lost its rights or has stopped reading.
bool event_hub::check_stream(listener& x, int64_t now) {
  if (x.may->are_over()) {
    x.stream->finish(end_of_rights);
    return false;
  }
  if (x.stream->has_ended())
    return false;
  if (x.place->is_displaced) {
    x.stream->finish(end_of_displaced);
    return false;
  }
  x.may->renew(options_.rights_ms);
  // With the place, so that a client whose filter lets little through need not go far back.
  if (const auto& seen = x.seen ? x.seen : live_; seen && now - x.sent_ms >= options_.heartbeat_ms)
    send(x, ": here\nid: " + seen->text() + "\n\n");
  // A client that reads may have much waiting at every check.
  const auto taken = x.stream->taken();
  if (!is_full(x))
    x.slow_since_ms = 0;
  else if (x.slow_since_ms == 0 || taken != x.taken)
    x.slow_since_ms = now;
  x.taken = taken;
  if (x.slow_since_ms == 0 || now - x.slow_since_ms < options_.slow_ms)
    return true;
  ++too_slow_;
  x.stream->finish(end_of_slow);
  return false;
}

} // namespace touchline::front
