#include "nodes/cluster/replicas/parts/replica_reports.hpp"

#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/member_steps.hpp"

#include <algorithm>
#include <array>

namespace touchline::cluster {

void put_consensus_into(replica_news& news, const consensus::core& core, bool leads) {
  news.term = core.term();
  news.leader = core.leader();
  const auto& members = core.committed_members();
  news.expelled = !members.servers.empty() && !members.find(core.id());
  if (leads)
    news.voters = voter_nodes(members.servers);
}

void put_consensus_into(ReplicaStatus& status, const consensus::core& core) {
  using consensus::server_role;
  constexpr std::array roles{"follower", "candidate", "leader"};
  status.set_role(roles[static_cast<size_t>(core.role())]);
  status.set_term(core.term());
  status.set_leader(consensus::node_of(core.leader()));
  status.set_first_index(core.first_index());
  status.set_last_index(core.last_index());
  status.set_commit_index(core.commit_index());
  status.set_readable_index(core.readable_index());
  const auto& members = core.committed_members();
  for (const auto& server : members.servers)
    server.role == server_role::voter ? status.add_voters(consensus::node_of(server.id))
                                      : status.add_standbys(consensus::node_of(server.id));
  const auto* own = members.find(core.id());
  status.set_has_vote(own && own->role == server_role::voter
                      && std::ranges::count(status.voters(), consensus::node_of(own->id)) == 1);
}

bool is_worth_telling(const replica_news& news, const replica_news& told) {
  return news.term != told.term || news.leader != told.leader || news.expelled != told.expelled
         || news.failure != told.failure || news.behind != told.behind || news.purged != told.purged
         || news.voters != told.voters;
}

replica_progress progress_of(const consensus::core& core, bool leads, uint64_t applied,
                             uint64_t seen, size_t max_bytes) {
  replica_progress out;
  out.committed = core.commit_index();
  out.commit_term = core.term_of(out.committed);
  out.applied = applied;
  out.leads = leads && out.commit_term == core.term();
  out.up_to_date_ms = static_cast<int64_t>(core.up_to_date_ms());
  out.seen = std::max(seen, applied);
  if (out.seen < out.committed)
    out.entries = core.entries(out.seen + 1, out.committed, max_bytes);
  out.is_readable = out.seen >= out.committed || !out.entries.empty();
  out.seen += out.entries.size();
  return out;
}

uint64_t read_index(const consensus::core& core, const storage::store& store, uint32_t partition) {
  const auto committed = core.commit_index();
  // An entry on the only voter's disk is committed. Other threads can read it from the log before
  // the writer's notice reaches the replica.
  if (committed < core.last_index() && core.members().voters() == 1)
    if (const auto kept = kept_entries(store, partition))
      return std::max(committed, kept->last);
  return committed;
}

} // namespace touchline::cluster
