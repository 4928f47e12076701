// Gathers changes into mailings, and sends each in batches.
#include "actors/league/push/push_limits.hpp"
#include "actors/league/push/push_queue.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::actors {

namespace {

constexpr const char* gather_timer = "gather";

/// The tag of a mailing's calls, and the name of its timer.
std::string tag_of_mailing(const PushMailing& mailing) {
  return std::to_string(mailing.mailing());
}

const PushMailing* find_mailing(const PushState& queue, const std::string& tag) {
  const auto at = std::ranges::find(queue.mailings(), tag, tag_of_mailing);
  return at == queue.mailings().end() ? nullptr : &*at;
}

int batch_size_of(const PushMailing& mailing) {
  return std::min(mailing.waiting_size(), max_push_batch);
}

PushSend request_for(const PushMailing& mailing, const header& head) {
  PushSend request;
  request.set_pyramid(head.key());
  request.set_mailing(mailing.mailing());
  request.set_retries(mailing.retries());
  request.set_expires_ms(mailing.expires_ms());
  return request;
}

call_options options_for(const PushMailing& mailing) {
  return {.tag = tag_of_mailing(mailing),
          .timeout = std::chrono::milliseconds{push_mailing_lifetime_ms}};
}

decision<PushEvent> start_mailing(const PushState& queue, const header& head) {
  decision<PushEvent> result;
  if (queue.gathered().empty())
    return result;
  auto dropped = queue.dropped();
  if (queue.mailings_size() >= max_push_mailings) {
    const auto& oldest = queue.mailings(0);
    dropped += static_cast<uint32_t>(oldest.waiting_size() + oldest.deferred_size());
    result.events.emplace_back().set_finished(oldest.mailing());
    result.cancel_timer(tag_of_mailing(oldest));
  }
  std::set<std::string_view> teams;
  for (const auto& change : queue.gathered())
    teams.insert(change.teams().begin(), change.teams().end());
  auto& mailing = *result.events.emplace_back().mutable_started();
  mailing.set_mailing(queue.last_mailing() + 1);
  mailing.set_expires_ms(head.latest_ms() + push_mailing_lifetime_ms);
  const auto is_affected = [&teams](const PushFollow& x) { return teams.contains(x.team()); };
  for (const auto& device : queue.devices())
    if (std::ranges::any_of(device.follows(), is_affected))
      mailing.add_waiting(device.device());
  auto request = request_for(mailing, head);
  request.set_dropped(dropped);
  result.call(std::move(request), options_for(mailing));
  return result;
}

bool is_gathered(const PushState& queue, const PushChange& change) {
  return std::ranges::any_of(queue.gathered(), [&change](const PushChange& x) {
    return x.before().number() == change.before().number() && x.league() == change.league()
           && x.season() == change.season();
  });
}

} // namespace

decided<PushEvent> push_queue::decide(const state& queue, const PushNote& message,
                                      const header& head) {
  std::set<std::string_view> followed;
  for (const auto& device : queue.devices())
    for (const auto& x : device.follows())
      followed.insert(x.team());
  const auto is_followed = [&followed](const std::string& x) { return followed.contains(x); };
  event::Gathered added;
  for (const auto& change : message.changes()) {
    if (std::ranges::none_of(change.teams(), is_followed) || is_gathered(queue, change))
      continue;
    if (queue.gathered_size() + added.changes_size() < max_push_changes)
      *added.add_changes() = change;
    else
      added.set_dropped(added.dropped() + 1);
  }
  decision<event> result;
  if (added.changes().empty() && queue.gathered().empty())
    return result;
  const auto began_ms = queue.gathered().empty() ? head.time_ms : queue.gathering_ms();
  result.start_timer(gather_timer,
                     std::min(head.time_ms + push_quiet_ms, began_ms + max_push_gathering_ms));
  added.set_time_ms(head.time_ms);
  *result.events.emplace_back().mutable_gathered() = std::move(added);
  return result;
}

decided<PushEvent> push_queue::decide(const state& queue, const PushBatchGet& message,
                                      const header&) {
  PushBatch batch;
  if (const auto* mailing = find_mailing(queue, std::to_string(message.mailing()))) {
    *batch.mutable_changes() = mailing->changes();
    for (int i = 0; i < batch_size_of(*mailing); ++i)
      if (const auto* device = find_device(queue, mailing->waiting(i)))
        *batch.add_devices() = *device;
  }
  return decision<event>{}.answer_with(batch);
}

decided<PushEvent> push_queue::decide(const state& queue, const replied<PushSend>& reply,
                                      const header& head) {
  decision<event> result;
  const auto& outcome = reply.result ? *reply.result : PushOutcome::default_instance();
  for (const auto& ended : outcome.ended())
    *result.events.emplace_back().mutable_unsubscribed() = ended;
  const auto* mailing = find_mailing(queue, reply.tag);
  if (!mailing)
    return result;
  const bool has_more = mailing->waiting_size() > max_push_batch;
  if (!reply.result || (!has_more && mailing->deferred().empty() && outcome.deferred().empty())) {
    result.events.emplace_back().set_finished(mailing->mailing());
    return result;
  }
  auto& sent = *result.events.emplace_back().mutable_batch_sent();
  sent.set_mailing(mailing->mailing());
  sent.set_devices(static_cast<uint32_t>(batch_size_of(*mailing)));
  *sent.mutable_deferred() = outcome.deferred();
  sent.set_retry_ms(std::max(mailing->retry_ms(), outcome.retry_ms()));
  if (has_more)
    result.call(request_for(*mailing, head), options_for(*mailing));
  else
    result.start_timer(reply.tag, sent.retry_ms());
  return result;
}

decided<PushEvent> push_queue::decide(const state& queue, const timer_fired& timer,
                                      const header& head) {
  if (timer.name == sweep_timer)
    return sweep(queue, head);
  if (timer.name == gather_timer)
    return start_mailing(queue, head);
  decision<event> result;
  if (const auto* mailing = find_mailing(queue, timer.name)) {
    result.events.emplace_back().set_retried(mailing->mailing());
    auto request = request_for(*mailing, head);
    request.set_retries(mailing->retries() + 1);
    result.call(std::move(request), options_for(*mailing));
  }
  return result;
}

} // namespace touchline::actors
