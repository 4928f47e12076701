#include "actors/runtime/partitions/archiver.hpp"

#include "actors/runtime/partitions/placement.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

/// The longest pause between two passes while records wait to be archived or erased.
constexpr int64_t max_archive_pause_ms = 5'000;

constexpr int64_t failed_archive_pause_ms = 60'000;

} // namespace

std::string index_owner_of(uint32_t partition, uint32_t partitions) {
  // Every partition of up to `max_partitions` has such an address; archiving_test checks it.
  std::string owner = "\1\1";
  for (unsigned first = 1; first < 256; ++first)
    for (unsigned second = 1; second < 256; ++second) {
      owner = {static_cast<char>(first), static_cast<char>(second)};
      if (partition_of(owner, partitions) == partition)
        return owner;
    }
  return owner;
}

archiver::archiver(const runtime_options& options, uint32_t partition, int64_t steady_ms) {
  request_.options = options.archive;
  request_.owner = index_owner_of(partition, options.partitions);
  request_.filter = [partition, partitions = options.partitions](std::string_view address) {
    return partition_of(address, partitions) == partition;
  };
  next_pass_ms_ = next_expiry_ms_ = steady_ms + pause_ms();
}

void archiver::hurry(uint64_t ticket) noexcept {
  awaited_ticket_ = std::max(awaited_ticket_, ticket);
  has_work_ = true;
  next_pass_ms_ = 0;
}

void archiver::archive_everything(uint64_t ticket) noexcept {
  wants_everything_ = true;
  hurry(ticket);
}

bool archiver::has_archived_everything(uint64_t applied_ticket) const noexcept {
  return !wants_everything_ && !is_in_pass_ && applied_ticket >= awaited_ticket_;
}

std::optional<storage::archive_request> archiver::next(int64_t steady_ms, int64_t now_ms,
                                                       uint64_t applied_ticket) {
  if (is_planning_ || applied_ticket < awaited_ticket_)
    return std::nullopt;
  if (!is_in_pass_) {
    const auto keep_ms = request_.options.keep_ids_ms;
    const auto expires = keep_ms > 0 && (steady_ms >= next_expiry_ms_ || wants_everything_);
    if (steady_ms < next_pass_ms_ || (!has_work_ && !expires))
      return std::nullopt;
    if (expires)
      next_expiry_ms_ = steady_ms + std::min(keep_ms / 2, max_expiry_interval_ms);
    request_.expires_ids = expires;
    request_.everything = std::exchange(wants_everything_, false);
    request_.cursor.clear();
    is_in_pass_ = true;
    has_work_ = false;
    next_pass_ms_ = steady_ms + pause_ms();
  }
  is_planning_ = true;
  request_.now_ms = now_ms;
  return request_;
}

void archiver::planned(const storage::archive_step& step, uint64_t ticket, int64_t steady_ms) {
  is_planning_ = false;
  is_in_pass_ = !step.at_end;
  request_.cursor = step.next_cursor;
  awaited_ticket_ = std::max(awaited_ticket_, ticket);
  has_work_ = has_work_ || step.is_pending;
  if (!step.deleted.empty()) {
    wants_everything_ = wants_everything_ || request_.everything;
    hurry();
  } else if (step.at_end && next_pass_ms_ != 0) {
    next_pass_ms_ = steady_ms + pause_ms();
  }
}

std::optional<storage::archive_request> archiver::interrupt(int64_t now_ms,
                                                            uint64_t applied_ticket) {
  if (is_planning_ || applied_ticket < awaited_ticket_)
    return std::nullopt;
  is_planning_ = true;
  auto request = request_;
  request.now_ms = now_ms;
  request.cursor.clear();
  request.everything = true;
  request.expires_ids = false;
  return request;
}

void archiver::resume(uint64_t ticket) noexcept {
  is_planning_ = false;
  awaited_ticket_ = std::max(awaited_ticket_, ticket);
}

void archiver::failed(int64_t steady_ms) {
  is_planning_ = is_in_pass_ = wants_everything_ = false;
  has_work_ = true;
  next_pass_ms_ = steady_ms + failed_archive_pause_ms;
}

int64_t archiver::pause_ms() const noexcept {
  return std::min(request_.options.after_ms / 2, max_archive_pause_ms);
}

} // namespace touchline::actors
