#include "nodes/cluster/replicas/replicated_log.hpp"

#include "nodes/cluster/replicas/replica_messages.hpp"

#include <caf/send.hpp>

#include <utility>

namespace touchline::cluster {

std::vector<std::pair<uint32_t, caf::actor>> replica_table::all() const {
  std::vector<std::pair<uint32_t, caf::actor>> out;
  std::lock_guard guard{mutex_};
  for (uint32_t i = 0; i < replicas_.size(); ++i)
    if (replicas_[i])
      out.emplace_back(i, replicas_[i]);
  return out;
}

storage::submitted replicated_log::submit(uint64_t epoch, storage::write_batch&& batch,
                                          storage::commit_token token) {
  auto partition = actors::commit_ticket::partition(token);
  auto& waiting = queues_->at[partition];
  auto bytes = batch.size_bytes();
  if (waiting.batches >= options_.max_queued_batches
      || (waiting.batches > 0 && waiting.bytes + bytes > options_.max_queued_bytes))
    return storage::submitted::overloaded;
  auto replica = replicas_->at(partition);
  if (!replica)
    return storage::submitted::stopped;
  proposal x{epoch, token, batch.empty() ? std::string{} : batch.encode()};
  ++waiting.batches;
  waiting.bytes += x.batch.size();
  batch.clear();
  auto& sent = sent_.at(partition);
  const std::lock_guard guard{sent.mutex};
  if (const auto open = sent.group.lock(); open && sent.replica == replica.id() && open->try_add(x))
    return storage::submitted::queued;
  auto group = std::make_shared<proposal_group>();
  group->try_add(x);
  sent.replica = replica.id();
  sent.group = group;
  caf::anon_send(replica, proposals_waiting{std::move(group)});
  return storage::submitted::queued;
}

void tell_replicas(const replica_table& replicas, std::span<const storage::commit_token> tokens,
                   const storage::storage_error* error, bool journaled) {
  std::array<storage::commit_token, max_partitions> newest{};
  std::vector<uint32_t> touched;
  for (auto token : tokens) {
    // What the node writes for itself bears no token: nobody waits for it.
    if (token == 0)
      continue;
    auto partition = write_token::partition(token);
    if (newest[partition] == 0)
      touched.push_back(partition);
    newest[partition] = token;
  }
  for (auto partition : touched) {
    auto token = newest[partition];
    written_notice notice{
      write_token::generation(token), write_token::number(token), {}, journaled};
    if (error)
      notice.error = *error;
    if (auto replica = replicas.at(partition))
      caf::anon_send(replica, std::move(notice));
  }
}

} // namespace touchline::cluster
