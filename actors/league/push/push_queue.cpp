// Applies the events of match alerts. The decisions are in the other files of this folder.
#include "actors/league/push/push_queue.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

void store_device(PushState& state, const PushDevice& added) {
  auto& all = *state.mutable_devices();
  const auto index = static_cast<int>(
    std::ranges::lower_bound(all, added.device(), {}, &PushDevice::device) - all.begin());
  if (index == all.size() || all[index].device() != added.device()) {
    all.Add();
    std::rotate(all.pointer_begin() + index, all.pointer_end() - 1, all.pointer_end());
  }
  auto merged = added;
  for (const auto& known : all[index].follows())
    if (std::ranges::count(added.follows(), known.follow(), &PushFollow::follow) == 0)
      *merged.add_follows() = known;
  all[index].Swap(&merged);
}

void remove_follow(PushState& state, const PushUnsubscribe& ended) {
  auto& all = *state.mutable_devices();
  const auto device = std::ranges::lower_bound(all, ended.device(), {}, &PushDevice::device);
  if (device == all.end() || device->device() != ended.device())
    return;
  auto& follows = *device->mutable_follows();
  if (const auto at = std::ranges::find(follows, ended.follow(), &PushFollow::follow);
      at != follows.end())
    follows.erase(at);
  if (ended.follow().empty() || follows.empty())
    all.erase(device);
}

void advance_mailing(PushState& state, uint64_t number, const PushEvent& event) {
  auto& all = *state.mutable_mailings();
  const auto mailing = std::ranges::find(all, number, &PushMailing::mailing);
  if (mailing == all.end())
    return;
  if (event.has_finished()) {
    all.erase(mailing);
  } else if (event.has_retried()) {
    mailing->mutable_waiting()->Swap(mailing->mutable_deferred());
    mailing->set_retries(mailing->retries() + 1);
  } else {
    const auto& sent = event.batch_sent();
    const auto count = std::min(sent.devices(), static_cast<uint32_t>(mailing->waiting_size()));
    mailing->mutable_waiting()->DeleteSubrange(0, static_cast<int>(count));
    mailing->mutable_deferred()->MergeFrom(sent.deferred());
    mailing->set_retry_ms(sent.retry_ms());
  }
}

} // namespace

void push_queue::apply(state& queue, const event& change) {
  switch (change.event_case()) {
    case event::kSubscribed:
      return store_device(queue, change.subscribed());
    case event::kUnsubscribed:
      return remove_follow(queue, change.unsubscribed());
    case event::kSwitched:
      return queue.set_on(change.switched());
    case event::kGathered:
      if (queue.gathered().empty())
        queue.set_gathering_ms(change.gathered().time_ms());
      queue.mutable_gathered()->MergeFrom(change.gathered().changes());
      return queue.set_dropped(queue.dropped() + change.gathered().dropped());
    case event::kStarted: {
      auto& mailing = *queue.add_mailings() = change.started();
      mailing.mutable_changes()->Swap(queue.mutable_gathered());
      queue.clear_dropped();
      return queue.set_last_mailing(mailing.mailing());
    }
    case event::kBatchSent:
      return advance_mailing(queue, change.batch_sent().mailing(), change);
    case event::kRetried:
      return advance_mailing(queue, change.retried(), change);
    case event::kFinished:
      return advance_mailing(queue, change.finished(), change);
    case event::kDiscarded:
      queue.clear_gathered();
      return queue.clear_mailings();
    case event::EVENT_NOT_SET:
      return;
  }
}

} // namespace touchline::actors
