#include "nodes/cluster/health/node_watch.hpp"

#include "nodes/cluster/health/zone_risks.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/security/certificate_check.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::cluster {

namespace {

std::string node_text(uint32_t id) {
  return "node " + std::to_string(id);
}

} // namespace

bool node_watch::yields(const seen_cluster& x, const storage::writer_statistics& written) {
  disk_.look(x.steady_ms, written);
  std::vector<uint32_t> others;
  for (auto& node : x.others)
    others.push_back(node.write_ms);
  yields_ = disk_.gives_way(x.steady_ms, others);
  return yields_;
}

std::vector<trouble_book::line> node_watch::look(const seen_cluster& x) {
  std::vector<Trouble> found;
  if (!x.conflicts.empty())
    found.push_back(make_trouble(conflict_trouble, x.self, x.conflicts));
  found.insert(found.end(), x.broken_links.begin(), x.broken_links.end());
  if (!x.lost_files.empty())
    found.push_back(make_trouble(
      lost_files_trouble, x.self,
      fmt::format("{} has stopped saving changes, because {}; make a backup before you stop it",
                  node_text(x.self), x.lost_files)));
  find_leaderless(x, found);
  find_full_disk(x, found);
  find_lags(x, found);
  find_stalled(x, found);
  find_zone_troubles(x, found);
  if (x.has_twin)
    found.push_back(
      make_trouble(twin_trouble, x.self,
                   "two processes are running as " + node_text(x.self) + "; stop one of them"));
  if (!x.other_cluster.empty())
    found.push_back(make_trouble(other_cluster_trouble, x.self, x.other_cluster));
  if (!x.purge.empty())
    found.push_back(make_trouble(purge_trouble, x.self, x.purge));
  if (!x.clock.empty())
    found.push_back(make_trouble(clock_doubt_trouble, x.self, x.clock));
  for (const auto& [job, problem] : x.failing_jobs) {
    found.push_back(make_trouble(
      job_trouble, x.self,
      fmt::format("the job {} keeps failing on {}: {}", job, node_text(x.self), problem)));
    found.back().set_subject(job);
  }
  found.insert(found.end(), x.handlers.begin(), x.handlers.end());
  if (yields_)
    found.push_back(make_trouble(
      disk_trouble, x.self,
      "a disk write on " + node_text(x.self) + " takes " + std::to_string(disk_.slow_ms())
        + " ms, much longer than on the other nodes, so they take over as leaders"));
  for (auto& node : x.others)
    if (node.ahead_ms > tolerable_clock_ms)
      found.push_back(make_trouble(clock_trouble, node.id,
                                   "the clock of " + node_text(node.id) + " is "
                                     + std::to_string(node.ahead_ms / tolerable_clock_ms)
                                     + " s ahead of the clock of " + node_text(x.self)
                                     + "; check time synchronisation on both"));
  find_old_certificates(x);
  found.insert(found.end(), old_certificates_.begin(), old_certificates_.end());
  return book_.update(std::move(found));
}

std::string node_watch::why_leaderless(const seen_cluster& x, uint32_t partition) {
  std::vector<uint32_t> missing;
  auto servers = servers_of(x.map, partition);
  for (auto id : servers)
    if (auto node = consensus::node_of(id);
        node != x.self && std::ranges::find(x.others, node, &seen_node::id) == x.others.end())
      missing.push_back(node);
  std::ranges::sort(missing);
  if (2 * (servers.size() - missing.size()) <= servers.size())
    return "there is no quorum, because " + enumerate("node", missing)
           + (missing.size() == 1 ? " is" : " are") + " not connected";
  if (auto own = x.replicas.find(partition);
      own != x.replicas.end() && !own->second.failure.empty())
    return own->second.failure;
  return "a quorum is connected, but the election has not finished";
}

void node_watch::find_leaderless(const seen_cluster& x, std::vector<Trouble>& out) {
  std::map<uint32_t, std::string> why;
  for (int i = 0; i < x.map.placement_size(); ++i)
    if (auto partition = static_cast<uint32_t>(i); x.leaders.is_lost(partition, x.steady_ms))
      why[partition] = why_leaderless(x, partition);
  if (!why.empty())
    out.push_back(make_trouble(no_leader_trouble, x.self, tell_reasons(why)));
}

void node_watch::find_full_disk(const seen_cluster& x, std::vector<Trouble>& out) {
  std::string refused_write;
  for (const auto& [partition, state] : x.replicas)
    if (state.disk_full)
      refused_write = state.failure;
  const auto found = disk_space_troubles(x.self, x.space, refused_write);
  out.insert(out.end(), found.begin(), found.end());
}

void node_watch::find_lags(const seen_cluster& x, std::vector<Trouble>& out) {
  std::map<uint32_t, std::vector<uint32_t>> partitions;
  for (auto& [partition, state] : x.replicas)
    for (auto node : state.behind)
      partitions[node].push_back(partition);
  for (auto& [node, which] : partitions)
    out.push_back(make_trouble(behind_trouble, node,
                               node_text(node) + " is lagging behind in "
                                 + enumerate("partition", which) + ", which " + node_text(x.self)
                                 + " leads"));
}

void node_watch::find_stalled(const seen_cluster& x, std::vector<Trouble>& out) {
  std::erase_if(stalled_, [&x](uint32_t node) {
    return !find_node(x.map, node) || std::ranges::count(x.others, node, &seen_node::id) > 0;
  });
  for (auto node : stalled_)
    out.push_back(make_trouble(stalled_trouble, node,
                               node_text(node)
                                 + " was stalled when it last reported: its disk is not "
                                   "responding, or its CPUs are overloaded"));
}

/// Each leader reports on its own partitions. The risk is the cluster's, so it names no node.
void node_watch::find_zone_troubles(const seen_cluster& x, std::vector<Trouble>& out) {
  std::map<uint32_t, std::vector<uint32_t>> voters;
  for (const auto& [partition, state] : x.replicas)
    if (!state.voters.empty())
      voters[partition] = state.voters;
  const auto is_up = [&x](uint32_t, uint32_t node) {
    return node == x.self || std::ranges::count(x.others, node, &seen_node::id) > 0;
  };
  zone_dependent_.clear();
  std::string text;
  for (const auto& risk : find_zone_risks(x.map, voters, is_up)) {
    zone_dependent_.insert(risk.partitions.begin(), risk.partitions.end());
    text.append(text.empty() ? "" : ". Also, ").append(risk.text);
  }
  if (!text.empty())
    out.push_back(make_trouble(zone_trouble, 0, std::move(text)));
  if (auto problem = leader_zone_problem(x.map, x.self); !problem.empty())
    out.push_back(make_trouble(leader_zone_trouble, x.self, std::move(problem)));
}

/// They may have been replaced.
void node_watch::find_old_certificates(const seen_cluster& x) {
  constexpr int64_t interval_ms = 2'000;
  constexpr int64_t day_ms = 24 * 3'600 * 1'000;
  if (read_files_ms_ != 0 && x.steady_ms - read_files_ms_ < interval_ms)
    return;
  read_files_ms_ = x.steady_ms;
  old_certificates_.clear();
  for (auto& file : files_)
    if (auto end = nodes::certificate_end_ms(file);
        end && *end - x.now_ms < nodes::expiry_warning_days * day_ms)
      old_certificates_.push_back(make_trouble(
        certificate_trouble, x.self,
        file.string()
          + (*end < x.now_ms
               ? " has expired"
               : " expires in " + counted(static_cast<uint64_t>((*end - x.now_ms) / day_ms), "day"))
          + "; replace it"));
}

} // namespace touchline::cluster
