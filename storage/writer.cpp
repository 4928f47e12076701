#include "storage/writer.hpp"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

namespace touchline::storage {

namespace {

std::uint64_t microseconds_since(std::chrono::steady_clock::time_point begin) {
  return static_cast<std::uint64_t>(
    std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() - begin)
      .count());
}

} // namespace

class writer::disk_call {
public:
  explicit disk_call(writer& owner) : owner_(owner) {
    const std::lock_guard lock{owner_.mutex_};
    owner_.disk_since_ = std::chrono::steady_clock::now();
  }
  disk_call(const disk_call&) = delete;
  disk_call& operator=(const disk_call&) = delete;
  ~disk_call() {
    const std::lock_guard lock{owner_.mutex_};
    ++owner_.statistics_.disk_calls;
    owner_.statistics_.disk_us
      += microseconds_since(std::exchange(owner_.disk_since_, time_point::max()));
  }

private:
  writer& owner_;
};

writer::writer(store& target, commit_listener listener, const writer_options& options)
  : target_(target),
    listener_(std::move(listener)),
    options_(options) {
  if (options_.own_thread)
    thread_ = std::thread{[this] { run(); }};
}

writer::~writer() {
  stop();
}

// -- any thread ---------------------------------------------------------------

submitted writer::submit(write_batch&& batch, commit_token token, urgency when) {
  bool wake = false;
  // What cannot be written is refused where others are not concerned.
  if (when == urgency::journal && (!options_.on_journaled || !batch.fits_journal()))
    when = urgency::now;
  {
    const std::lock_guard lock{mutex_};
    if (stopping_ || statistics_.failed_for_good)
      return submitted::stopped;
    const note x{token, lives_[source_of(token)], when};
    if (has_source(token) && fenced_[source_of(token)]) {
      batch.clear();
      return submitted::queued;
    }
    const auto bytes = waiting_bytes_ + batch.size_bytes();
    if (statistics_.queued >= options_.max_queued_batches
        || (bytes > options_.max_queued_bytes && statistics_.queued > 0)) {
      ++statistics_.overloaded;
      return submitted::overloaded;
    }
    waiting_bytes_ = bytes;
    if (when == urgency::later)
      write_at_ = std::min(write_at_, std::chrono::steady_clock::now()
                                        + std::chrono::milliseconds{options_.max_delay_ms});
    queued_urgent_ += when == urgency::now ? 1U : 0U;
    queued_for_journal_ += when == urgency::journal ? 1U : 0U;
    queued_batches_.push_back(std::move(batch));
    queued_notes_.push_back(x);
    ++statistics_.queued;
    statistics_.queued_high_water = std::max(statistics_.queued_high_water, statistics_.queued);
    wake
      = rest_ == rest::deep || (rest_ == rest::timed && (when != urgency::later || is_pressing()));
    if (wake)
      rest_ = rest::none;
  }
  if (wake && options_.schedule_wake)
    options_.schedule_wake([sleeper = wake_] { sleeper->notify_one(); });
  else if (wake)
    wake_->notify_one();
  return submitted::queued;
}

void writer::forgive(std::uint8_t source) {
  const std::lock_guard lock{mutex_};
  fenced_[source] = false;
}

void writer::stop() {
  {
    const std::lock_guard lock{mutex_};
    stopping_ = true;
  }
  wake_->notify_one();
  if (thread_.joinable())
    thread_.join();
  else
    while (commit_next()) {
      // drains a writer without a thread; one with a thread has nothing left
    }
}

void writer::discard() {
  const std::lock_guard lock{mutex_};
  stopping_ = true;
  for (auto* batches : {&queued_batches_, &batches_})
    batches->clear();
  for (auto* notes : {&queued_notes_, &notes_})
    notes->clear();
  next_ = waiting_bytes_ = queued_urgent_ = queued_for_journal_ = 0;
  statistics_.queued = 0;
}

writer_statistics writer::statistics() const {
  const std::lock_guard lock{mutex_};
  auto facts = statistics_;
  if (disk_since_ != time_point::max())
    facts.waiting_us = microseconds_since(disk_since_);
  return facts;
}

// -- the writing thread -------------------------------------------------------

void writer::run() {
  while (wait_for_work()) {
    journal_next();
    std::unique_lock lock{mutex_};
    const auto writes = must_write();
    lock.unlock();
    if (writes)
      commit_taken();
  }
}

// Waits until something has to be done; false if the writer was stopped and nothing is left.
//
// A thread that has just worked rests for the delay before it sleeps for good: under load, what is
// not urgent then needs nobody to wake it, and an idle writer does not look at the clock again and
// again.
bool writer::wait_for_work() {
  const std::chrono::milliseconds delay{options_.max_delay_ms};
  bool rested = false;
  std::unique_lock lock{mutex_};
  while (!is_due()) {
    if (write_at_ == time_point::max() && rested) {
      rest_ = rest::deep;
      wake_->wait(lock);
      rested = false;
    } else {
      rest_ = rest::timed;
      const auto until = std::min(write_at_, std::chrono::steady_clock::now() + delay);
      rested = wake_->wait_until(lock, until) == std::cv_status::timeout;
    }
    rest_ = rest::none;
  }
  return !stopping_ || statistics_.queued > 0;
}

bool writer::is_due() const {
  return stopping_ || queued_urgent_ > 0 || queued_for_journal_ > 0 || journal_taken_
         || must_write();
}

// True if what waits has to be written, and not only what is for the journal made durable.
bool writer::must_write() const {
  return stopping_ || urgent_taken_
         || (statistics_.queued > 0
             && (is_pressing() || std::chrono::steady_clock::now() >= write_at_));
}

// True if what waits fills a transaction, or so much of the queue that it must not wait longer.
bool writer::is_pressing() const {
  return waiting_bytes_ >= std::min(options_.max_transaction_bytes, options_.max_queued_bytes / 2)
         || statistics_.queued
              >= std::min(options_.max_transaction_operations, options_.max_queued_batches / 2);
}

void writer::take_queued() {
  const auto written = static_cast<std::ptrdiff_t>(next_);
  batches_.erase(batches_.begin(), batches_.begin() + written);
  notes_.erase(notes_.begin(), notes_.begin() + written);
  next_ = 0;
  {
    const std::lock_guard lock{mutex_};
    if (batches_.empty()) {
      batches_.swap(queued_batches_);
      notes_.swap(queued_notes_);
    } else {
      std::ranges::move(queued_batches_, std::back_inserter(batches_));
      notes_.insert(notes_.end(), queued_notes_.begin(), queued_notes_.end());
      queued_batches_.clear();
      queued_notes_.clear();
    }
    queued_urgent_ = queued_for_journal_ = 0;
  }
  drop_outlived(0);
}

void writer::note_what_is_left() {
  const auto has = [left = std::span{notes_}.subspan(next_)](urgency when) {
    return std::ranges::find(left, when, &note::when) != left.end();
  };
  const std::lock_guard lock{mutex_};
  urgent_taken_ = has(urgency::now);
  journal_taken_ = has(urgency::journal);
  if (has(urgency::later))
    return;
  write_at_ = queued_batches_.empty() ? time_point::max()
                                      : std::chrono::steady_clock::now()
                                          + std::chrono::milliseconds{options_.max_delay_ms};
}

bool writer::has_source(commit_token token) const {
  return options_.source_of != nullptr && token != 0;
}

std::uint8_t writer::source_of(commit_token token) const {
  return has_source(token) ? options_.source_of(token) : std::uint8_t{0};
}

// Drops what a source submitted before it failed. Returns where the batch
// that was at `mark` is now, or the one behind it.
std::size_t writer::drop_outlived(std::size_t mark) {
  const std::lock_guard lock{mutex_};
  if (!ever_fenced_)
    return mark;
  auto kept = next_;
  auto place = mark;
  for (auto i = next_; i < batches_.size(); ++i) {
    const auto& x = notes_[i];
    if (has_source(x.token) && x.life != lives_[source_of(x.token)]) {
      waiting_bytes_ -= batches_[i].size_bytes();
      --statistics_.queued;
      ++statistics_.failed;
      place -= i < mark ? 1U : 0U;
      continue;
    }
    if (kept != i) {
      batches_[kept] = std::move(batches_[i]);
      notes_[kept] = notes_[i];
    }
    ++kept;
  }
  batches_.resize(kept);
  notes_.resize(kept);
  return place;
}

// -- the journal --------------------------------------------------------------

bool writer::journal_next() {
  take_queued();
  const auto journaled = journal_waiting();
  note_what_is_left();
  return journaled;
}

// True if a record was written. What the journal does not take becomes urgent.
bool writer::journal_waiting() {
  std::array<bool, std::tuple_size_v<decltype(lives_)>> is_held_back{};
  std::vector<std::size_t> places;
  std::vector<const write_batch*> wanted;
  for (auto i = next_; i < batches_.size(); ++i) {
    auto& held = is_held_back[source_of(notes_[i].token)];
    held = held || notes_[i].when == urgency::now;
    if (notes_[i].when == urgency::journal && !held) {
      places.push_back(i);
      wanted.push_back(&batches_[i]);
    }
  }
  if (wanted.empty())
    return false;
  const auto taken = [&]() -> result<bool> {
    const disk_call measured{*this};
    return fatal_ ? false : target_.journal(wanted);
  }();
  if (!taken)
    fatal_ = taken.error();
  if (!taken || !*taken) {
    // Those behind them as well, so that one transaction takes all.
    for (auto& x : std::span{notes_}.subspan(next_))
      x.when = x.when == urgency::journal ? urgency::now : x.when;
    return false;
  }
  // To the front, where finish() takes them; the others keep their order.
  auto last = next_;
  for (const auto place : places) {
    const auto from = static_cast<std::ptrdiff_t>(place);
    const auto to = static_cast<std::ptrdiff_t>(last++);
    std::rotate(batches_.begin() + to, batches_.begin() + from, batches_.begin() + from + 1);
    std::rotate(notes_.begin() + to, notes_.begin() + from, notes_.begin() + from + 1);
  }
  finish(last, nullptr);
  return true;
}

// -- transactions -------------------------------------------------------------

// The sources of what failed, from next_ to `last`, write nothing more until they are forgiven.
void writer::fence(std::size_t last) {
  for (auto i = next_; i < last; ++i) {
    const auto& x = notes_[i];
    if (!has_source(x.token))
      continue;
    const auto source = source_of(x.token);
    if (std::exchange(fenced_[source], true))
      continue;
    ++lives_[source];
    ever_fenced_ = true;
  }
}

bool writer::commit_next() {
  const auto journaled = journal_next();
  return commit_taken() || journaled;
}

// Commits one transaction of what was taken from the queue, up to the first batch that is for the
// journal; false if that was nothing.
bool writer::commit_taken() {
  drop_outlived(next_);
  std::size_t operations = 0;
  std::size_t bytes = 0;
  const auto first = next_;
  auto last = first;
  for (; last < batches_.size() && notes_[last].when != urgency::journal
         && (last == first
             || (operations < options_.max_transaction_operations
                 && bytes < options_.max_transaction_bytes));
       ++last) {
    operations += batches_[last].operations().size();
    bytes += batches_[last].size_bytes();
  }
  commit_group(last);
  note_what_is_left();
  return last > first;
}

result<void> writer::write(std::span<const write_batch> group) {
  const disk_call measured{*this};
  return target_.commit(group);
}

// Commits the batches from next_ to `last`. A batch that is refused for its own fault leaves the
// group, and the others are tried again.
void writer::commit_group(std::size_t last) {
  while (next_ < last) {
    const std::span group{batches_.data() + next_, last - next_};
    auto done = fatal_ ? tl::make_unexpected(*fatal_) : write(group);
    if (done) {
      finish(last, nullptr);
      return;
    }
    const auto& error = done.error();
    if (!error.batch || *error.batch >= group.size()) {
      if (!pauses_writing(error.code) && !fatal_)
        fatal_ = error;
      finish(last, &error);
      return;
    }
    // To the front of the group, where finish() takes it; the others keep their order.
    const auto blamed = static_cast<std::ptrdiff_t>(next_ + *error.batch);
    const auto front = static_cast<std::ptrdiff_t>(next_);
    std::rotate(batches_.begin() + front, batches_.begin() + blamed, batches_.begin() + blamed + 1);
    std::rotate(notes_.begin() + front, notes_.begin() + blamed, notes_.begin() + blamed + 1);
    finish(next_ + 1, &error);
    last = drop_outlived(last);
  }
}

// Counts the batches from next_ to `last` as done, tells the listener, and frees them.
void writer::finish(std::size_t last, const storage_error* error) {
  const auto is_journaled = notes_[next_].when == urgency::journal;
  std::size_t operations = 0;
  std::size_t bytes = 0;
  tokens_.clear();
  for (auto i = next_; i < last; ++i) {
    operations += batches_[i].operations().size();
    bytes += batches_[i].size_bytes();
    tokens_.push_back(notes_[i].token);
  }
  const auto count = last - next_;
  {
    const std::lock_guard lock{mutex_};
    auto& facts = statistics_;
    assert(bytes <= waiting_bytes_ && count <= facts.queued);
    waiting_bytes_ -= bytes;
    facts.queued -= count;
    if (error != nullptr) {
      facts.failed += count;
      fence(last);
      facts.last_error = error->text;
      facts.failed_for_good = fatal_.has_value();
    } else {
      ++(is_journaled ? facts.journal_records : facts.transactions);
      facts.batches += count;
      facts.operations += operations;
      facts.bytes += bytes;
      facts.largest_group = std::max<std::uint64_t>(facts.largest_group, count);
    }
  }
  if (is_journaled)
    options_.on_journaled(tokens_);
  else if (listener_)
    listener_(tokens_, error);
  for (; next_ < last; ++next_)
    batches_[next_] = write_batch{};
}

} // namespace touchline::storage
