#include "nodes/cluster/replicas/log_histories.hpp"

#include "nodes/cluster/replicas/replica_state.hpp"

#include <utility>

namespace touchline::cluster {

replica_histories read_histories(const storage::store& from) {
  replica_histories out;
  auto groups = from.groups();
  if (!groups)
    return out;
  for (auto& group : *groups)
    if (auto partition = partition_of_group(group))
      if (auto state = read_replica_state(from, group))
        out[*partition] = {consensus::history_of(state->stored), state->stored.hard.term};
  return out;
}

void put_into(News& news, const replica_histories& histories) {
  for (auto& [partition, history] : histories) {
    auto& out = *news.add_history() = to_message(history.log);
    out.set_partition(partition);
    out.set_term(history.term);
  }
}

replica_histories histories_in(const News& news) {
  replica_histories out;
  for (auto& x : news.history())
    if (auto log = to_history(x))
      out[x.partition()] = {std::move(*log), x.term()};
  return out;
}

void log_histories::read(const storage::store& from) {
  auto stored = read_histories(from);
  const std::lock_guard guard{mutex_};
  histories_ = std::move(stored);
}

void log_histories::note(uint32_t partition, replica_history history) {
  const std::lock_guard guard{mutex_};
  histories_[partition] = std::move(history);
}

void log_histories::forget(uint32_t partition) {
  const std::lock_guard guard{mutex_};
  histories_.erase(partition);
}

replica_histories log_histories::all() const {
  const std::lock_guard guard{mutex_};
  return histories_;
}

} // namespace touchline::cluster
