// replica_actor: removes old entries from the log, so that their space can be freed.
#include "nodes/cluster/replicas/replica_actor.hpp"

#include "storage/lmdb/lmdb_store.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

/// An operator's cut waits at most so long for the entries to be applied.
constexpr int64_t max_shrink_wait_ms = 5'000;

} // namespace

bool replica_actor::are_members_connected() const {
  return std::ranges::all_of(core_->members().servers, [this](const consensus::server& x) {
    return x.id == environment_->self || environment_->network->connected(consensus::node_of(x.id));
  });
}

caf::response_promise replica_actor::ask_to_shrink() {
  auto promise = make_response_promise();
  if (!core_ || shrink_request_)
    promise.deliver(
      refusal{UNAVAILABLE, "The log of partition " + group_ + " cannot be cut at the moment."});
  else
    shrink_request_ = {promise, log_.end(), environment_->time->steady_ms()};
  return promise;
}

void replica_actor::shrink() {
  if (is_cleaning_log_)
    return;
  const auto time = environment_->time->steady_ms();
  const auto wanted = wanted_entries();
  // A member that is away, or whose progress is unknown, may need any of the entries.
  const auto may_cut = !core_->installing() && !transfer_.is_unpacking() && offered_entry() == 0
                       && are_members_connected()
                       && (!leading_ || wanted.size() + 1 >= core_->members().servers.size());
  if (!may_cut)
    log_.restart_ageing(time);
  auto old_end = log_.end_of_old_entries(time);
  auto is_requested = false;
  if (shrink_request_) {
    auto& request = *shrink_request_;
    const auto wait_ms = applied_ + 1 >= request.end ? options_.shrink_wait_ms : max_shrink_wait_ms;
    is_requested = request.is_under_way = time - request.since_ms >= wait_ms;
    if (is_requested && may_cut)
      old_end = std::max(old_end, request.end);
  }
  if (const auto from = log_.first_recent(applied_, wanted, old_end, environment_->partitions)) {
    const auto is_last = old_end > applied_ && std::ranges::all_of(wanted, [this](auto index) {
                           return index >= applied_;
                         });
    is_cleaning_log_ = cut_before(*from, is_last ? further_cuts::none : further_cuts::one,
                                  {.then = &replica_actor::clean_log})
                       && core_;
  }
  if (is_requested && core_ && !is_cleaning_log_)
    clean_log();
}

/// The store frees the space of erased entries only in a later transaction.
void replica_actor::clean_log() {
  is_cleaning_log_ = true;
  storage::write_batch batch;
  batch.put_meta(storage::clean_log_row, {});
  write(std::move(batch), storage::urgency::now, {.then = &replica_actor::log_cleaned});
}

void replica_actor::log_cleaned() {
  is_cleaning_log_ = false;
  if (shrink_request_ && shrink_request_->is_under_way)
    end_shrinking({OK, {}});
}

void replica_actor::end_shrinking(const refusal& outcome) {
  is_cleaning_log_ = false;
  if (auto request = std::exchange(shrink_request_, std::nullopt))
    request->promise.deliver(outcome);
}

} // namespace touchline::cluster
