#include "actors/runtime/calls/call_table.hpp"

#include "actors/runtime/entities/inbox.hpp"

#include <algorithm>
#include <charconv>

namespace touchline::actors {

namespace {

constexpr std::string_view timeout_prefix = "entity#timeout-";
constexpr std::string_view retry_timer_prefix = "entity#retry-";

bool is_list_entry(const IncomingCall& call) {
  return call.message() == 0;
}

} // namespace

IncomingCall list_entry(const std::string& from, uint64_t call) {
  IncomingCall entry;
  entry.set_from(from);
  entry.set_id(call);
  return entry;
}

std::string id_of(const IncomingCall& call) {
  return std::string{runtime_id_prefix} + std::to_string(call.id()) + '/' + call.from();
}

std::string timeout_timer(uint64_t call) {
  return std::string{timeout_prefix} + std::to_string(call);
}

std::string retry_timer(uint64_t call) {
  return std::string{retry_timer_prefix} + std::to_string(call);
}

uint64_t call_of_timer(std::string_view name) {
  uint64_t call = 0;
  for (const auto prefix : {timeout_prefix, retry_timer_prefix})
    if (name.starts_with(prefix))
      std::from_chars(name.data() + prefix.size(), name.data() + name.size(), call);
  return call;
}

void call_table::apply(const CallChanges& changes) {
  if (const auto ended = open_.extract(changes.ended().id()); ended && is_effect(ended.mapped()))
    --effects_;
  last_id_ = std::max(last_id_, changes.last_id());
  for (const auto& call : changes.opened()) {
    last_id_ = std::max(last_id_, call.id());
    if (open_.insert_or_assign(call.id(), call).second && is_effect(call))
      ++effects_;
  }
  for (const auto& call : changes.deferred()) {
    const auto place = waiting_.empty() ? 0 : waiting_.rbegin()->first + 1;
    if (!is_list_entry(call))
      deferred_.emplace(id_of(call), call);
    else if (places_.emplace(id_of(call), place).second)
      waiting_.emplace(place, call);
  }
  for (const auto& call : changes.answered()) {
    if (!is_list_entry(call))
      deferred_.erase(id_of(call));
    else if (const auto place = places_.extract(id_of(call)))
      waiting_.erase(place.mapped());
  }
}

void call_table::save(EntitySnapshot& snapshot) const {
  if (last_id_ != 0)
    snapshot.mutable_calls()->set_last_id(last_id_);
  for (const auto& [id, call] : open_)
    *snapshot.mutable_calls()->add_opened() = call;
  for (const auto& [id, call] : deferred_)
    *snapshot.mutable_calls()->add_deferred() = call;
  for (const auto& call : waiting_list())
    *snapshot.mutable_calls()->add_deferred() = call;
}

const OpenCall* call_table::find(uint64_t id) const {
  const auto at = open_.find(id);
  return at == open_.end() ? nullptr : &at->second;
}

const IncomingCall* call_table::find_deferred(const std::string& id) const {
  const auto at = deferred_.find(id);
  return at == deferred_.end() ? nullptr : &at->second;
}

} // namespace touchline::actors
