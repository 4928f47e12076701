#include "nodes/front/models/read_model.hpp"

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/front/client/written_records.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/records/stored_state.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <limits>

namespace touchline::front {

read_model::read_model(model_host& keeper, std::vector<std::string> kinds)
  : keeper_{keeper},
    kinds_{std::move(kinds)} {
  keeper.add(*this);
}

bool read_model::is_affected_by(std::string_view, const Record& record) const {
  return !record.event().empty();
}

bool read_model::complete(const std::string&) {
  return true;
}

// -- stale keys -----------------------------------------------------------------------------------

bool read_model::follows(std::string_view kind) const {
  return std::ranges::find(kinds_, kind) != kinds_.end();
}

void read_model::mark_stale(const std::string& key) {
  stale_.try_emplace(key, stale_key{{}, actors::system_clock().steady_ms() + model_refresh_ms});
}

void read_model::note_change(const std::string& address, uint64_t position) {
  const auto key = key_of(address);
  mark_stale(key);
  stale_[key].positions[address] = position;
}

void read_model::mark_unread(const std::string& address) {
  stale_[key_of(address)].positions.try_emplace(address, 0);
}

std::optional<std::string> read_model::next_stale(const std::string& after) const {
  const auto next = stale_.upper_bound(after);
  return next == stale_.end() ? std::nullopt : std::optional{next->first};
}

bool read_model::restart() {
  clear();
  stale_.clear();
  is_built_ = false;
  if (starts_empty())
    return true;
  for (const auto& kind : kinds_) {
    auto addresses = nodes::addresses_with(store(), kind + '/');
    if (!addresses)
      return false;
    for (auto& address : *addresses) {
      auto& positions = stale_[key_of(address)].positions;
      positions.emplace(std::move(address), 0);
    }
  }
  return true;
}

bool read_model::refresh(const std::string& key) {
  const auto stale = stale_.find(key);
  if (stale == stale_.end())
    return true;
  for (auto& positions = stale->second.positions; !positions.empty();) {
    const auto& [address, position] = *positions.begin();
    if (!has_time())
      return false;
    if (position > 0 && !wait_for_position(keeper_.access(), address, position))
      return keeper_.note_failure();
    if (!update(address))
      return false;
    keeper_.note_update();
    positions.erase(positions.begin());
  }
  if (!has_time() || !complete(key))
    return false;
  stale_.erase(stale);
  return true;
}

bool read_model::refresh_all() {
  while (!stale_.empty())
    if (!refresh_due(std::numeric_limits<int64_t>::max()))
      return false;
  return true;
}

bool read_model::refresh_due(int64_t now_ms) {
  for (auto next = stale_.begin(); next != stale_.end();) {
    const auto key = next->first;
    if (next->second.due_ms <= now_ms && !refresh(key))
      return false;
    next = stale_.upper_bound(key);
  }
  is_built_ = true;
  return true;
}

// -- reading --------------------------------------------------------------------------------------

const storage::store& read_model::store() const {
  return keeper_.access().store();
}

bool read_model::has_time() {
  return keeper_.has_time();
}

bool read_model::tolerates(const storage::storage_error& error) {
  if (error.code != storage::error_code::damaged)
    return keeper_.note_failure();
  spdlog::warn("a damaged entity is left out of lists: {}", error.text);
  return true;
}

std::optional<bool> read_model::exists(const std::string& address) {
  const auto newest = store().last_position(address).and_then(
    [&](uint64_t last) -> storage::result<std::optional<std::string>> {
      if (last == 0)
        return std::nullopt;
      return store().read_record(address, last);
    });
  if (!newest)
    return tolerates(newest.error()) ? std::optional{false} : std::nullopt;
  const auto& bytes = *newest;
  Record record;
  return bytes && record.ParseFromString(*bytes) && !record.ends_entity();
}

bool read_model::load(const std::string& address, google::protobuf::Message& state) {
  const auto is_stored = exists(address);
  if (!is_stored || !*is_stored)
    return is_stored.has_value();
  const auto replay = nodes::state_replay::begin(store(), address);
  auto done = replay.map([](const auto&) { return false; });
  while (done && !*done)
    done = (*replay)->step();
  if (!done)
    return done.error().code == DAMAGED || done.error().code == HANDLER_FAILED
             ? tolerates({storage::error_code::damaged, done.error().text.text()})
             : keeper_.note_failure();
  return state.ParseFromString((*replay)->state().save()) || keeper_.note_failure();
}

} // namespace touchline::front
