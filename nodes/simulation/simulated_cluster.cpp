#include "nodes/simulation/simulated_cluster.hpp"

#include "actors/runtime/entities/snapshot_version.hpp"
#include "actors/runtime/local_messages.hpp"
#include "nodes/cluster/peers/network.hpp"

#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>
#include <iterator>
#include <set>

namespace touchline::simulated {

namespace {

/// Messages that actors may handle without time passing; more is a loop.
constexpr uint64_t max_steps_at_once = 1'000'000;

constexpr size_t max_problems = 20;

/// Not a multiple of the replicas' upkeep, which writes: only idle disks are looked at.
constexpr int64_t watch_us = 370 * millisecond;

} // namespace

simulated_cluster::system_config::system_config() {
  actors::register_message_types();
  cluster::register_cluster_types();
  set("caf.scheduler.policy", "testing");
}

simulated_cluster::simulated_cluster(const cluster_options& options)
  : chance_{options.seed},
    network_{time_, chance_, seen_, options.nodes + 1},
    system_{std::make_unique<caf::actor_system>(config_)},
    scheduler_{&dynamic_cast<caf::scheduler::test_coordinator&>(system_->scheduler())},
    began_{scheduler_->clock().now()},
    leaders_(options.partitions),
    committed_(options.partitions) {
  actors::ignore_program_build();
  around_.system = system_.get();
  around_.time = &time_;
  around_.chance = &chance_;
  around_.seen = &seen_;
  around_.network = &network_;
  around_.partitions = options.partitions;
  around_.replica = options.replica;
  around_.journal_bytes = options.journal_bytes;
  around_.runtime = options.runtime;
  around_.kinds = options.kinds;
  around_.balanced = options.balanced;
  around_.guarded = options.guarded;
  around_.doubts_clocks = options.doubts_clocks;
  around_.relays = options.relays;
  around_.compares_histories = options.guarded && options.compares_histories;
  around_.uses_archive = options.archive_from_us == 0;
  for (uint32_t i = 1; i <= options.nodes && !around_.uses_archive; ++i)
    after(options.archive_from_us + 100 * millisecond * i, [this, i] {
      around_.uses_archive = true;
      if (is_up(i))
        node(i).runtime().routes().set_uses_archive(true);
    });
  around_.renew = [this](uint32_t node) { begin_anew(node); };
  around_.heard = [this](uint32_t node, const cluster::replica_news& news) { heard(node, news); };
  around_.nodes.resize(1);
  for (uint32_t i = 1; i <= options.nodes; ++i)
    around_.nodes.push_back(std::make_unique<simulated_node>(around_, i));
  around_.twin = std::make_unique<simulated_node>(around_, options.nodes + 1);
  for (uint32_t i = 1; i <= options.nodes; ++i)
    start(i);
  watch();
}

simulated_cluster::~simulated_cluster() {
  for (uint32_t i = 1; i <= nodes(); ++i)
    if (node(i).has_process())
      crash(i, 1'000);
  end_twin();
  // Events hold actors, which must not outlive their system.
  time_.clear();
}

// -- time -----------------------------------------------------------------------------------------

bool simulated_cluster::run_until(const std::function<bool()>& done, int64_t limit_us) {
  for (auto until = now_us() + limit_us; !done();) {
    if (now_us() >= until)
      return false;
    step(until);
  }
  return true;
}

void simulated_cluster::run_for(int64_t us) {
  run_until([] { return false; }, us);
}

void simulated_cluster::step(int64_t until_us) {
  run_actors();
  for (auto& node : around_.nodes)
    if (node)
      node->pump_disk();
  around_.twin->pump_disk();
  auto next = next_us(until_us);
  scheduler_->advance_time(std::chrono::microseconds{next - now_us()});
  time_.advance_to(next);
  while (time_.run_due()) {
  }
  run_actors();
}

int64_t simulated_cluster::next_us(int64_t until_us) const {
  auto next = std::min(until_us, time_.next_us().value_or(until_us));
  const auto& waiting = scheduler_->clock().schedule;
  if (!waiting.empty()) {
    auto due = std::chrono::ceil<std::chrono::microseconds>(waiting.begin()->first - began_);
    next = std::min<int64_t>(next, due.count());
  }
  return std::max(next, now_us());
}

/// In an order that chance decides: messages to one actor keep theirs.
void simulated_cluster::run_actors() {
  constexpr size_t reach = 8;
  auto& jobs = scheduler_->jobs;
  for (uint64_t steps = 0; !jobs.empty(); ++steps) {
    if (steps == max_steps_at_once) {
      report("The actors keep running without simulated time advancing.");
      return;
    }
    std::swap(jobs.front(), jobs[chance_.below(std::min(reach, jobs.size()))]);
    if (around_.observer)
      around_.observer->resuming(*jobs.front());
    scheduler_->run_once();
  }
}

// -- what happens to it ---------------------------------------------------------------------------

void simulated_cluster::crash(uint32_t node, uint32_t loss_permille) {
  spdlog::info("{} us: node {} ends", now_us(), node);
  end_process(*around_.nodes[node], loss_permille);
  std::erase_if(compared_, [node](auto& entry) { return entry.first.first == node; });
  // A connection that ends is noticed by most.
  for (uint32_t other = 1; other <= nodes(); ++other)
    if (is_up(other) && chance_.chance(800))
      notice_loss(other, node);
}

void simulated_cluster::halt(uint32_t node, int64_t down_us) {
  around_.nodes[node]->crash(1'000);
  after(0, [this, node] { finish_halt(node); });
  after(down_us, [this, node] {
    if (!is_up(node))
      start(node);
  });
}

void simulated_cluster::finish_halt(uint32_t node) {
  if (!is_up(node) && around_.nodes[node]->has_process())
    crash(node);
}

void simulated_cluster::end_process(simulated_node& node, uint32_t loss_permille) {
  node.crash(loss_permille);
  run_actors();
  if (!node.runtime().ended())
    report("Actors of node " + std::to_string(node.id())
           + " are still running after the node stopped.");
  node.bury();
}

void simulated_cluster::begin_anew(uint32_t node) {
  if (around_.nodes[node]->has_process())
    crash(node);
  note(node, "loses its disk");
  spdlog::info("{} us: node {} gets an empty disk", now_us(), node);
  around_.nodes[node]->put_in_empty();
  start(node);
  for (uint32_t other = 1; other <= nodes(); ++other)
    if (is_up(other))
      around_.nodes[other]->place_replicas();
}

void simulated_cluster::start_twin(uint32_t node, const storage::memory_store& image) {
  if (has_twin())
    return;
  spdlog::info("{} us: a duplicate of node {} starts", now_us(), node);
  around_.twin->pretend(*around_.nodes[node], image);
  around_.twin->start();
}

void simulated_cluster::end_twin() {
  if (has_twin())
    end_process(*around_.twin, 1'000);
}

void simulated_cluster::notice_loss(uint32_t node, uint32_t lost) {
  after(chance_.between(millisecond, 50 * millisecond), [this, node, lost] {
    if (is_up(node))
      for (uint32_t i = 0; i < partitions(); ++i)
        caf::anon_send(around_.nodes[node]->replica(i), cluster::peer_lost{lost});
  });
}

void simulated_cluster::reset_connection(uint32_t one, uint32_t other) {
  notice_loss(one, other);
  notice_loss(other, one);
}

void simulated_cluster::disconnect(uint32_t one, uint32_t other, int64_t us) {
  reset_connection(one, other);
  for (auto [from, to] : {std::pair{one, other}, std::pair{other, one}}) {
    network_.cut(from, to);
    after(us, [this, from, to] { network_.cut(from, to, false); });
  }
}

void simulated_cluster::start(uint32_t node, bool accepts_loss) {
  finish_halt(node);
  spdlog::info("{} us: node {} starts", now_us(), node);
  // One whose disk takes nothing ends at once, and is started again by whoever looks after it.
  if (!around_.nodes[node]->start(accepts_loss))
    after(second, [this, node, accepts_loss] {
      if (!is_up(node))
        start(node, accepts_loss);
    });
  else if (around_.observer)
    around_.observer->node_started(node);
}

void simulated_cluster::isolate(const std::vector<uint32_t>& some) {
  for (const auto node : some)
    note(node, "is cut off from the majority");
  auto is_one = [&some](uint32_t node) { return std::ranges::find(some, node) != some.end(); };
  for (uint32_t from = 1; from <= nodes(); ++from)
    for (uint32_t to = 1; to <= nodes(); ++to)
      if (is_one(from) != is_one(to))
        network_.cut(from, to);
}

void simulated_cluster::send(uint32_t node, header head, uint32_t number,
                             std::shared_ptr<const google::protobuf::Message> body,
                             std::function<void(const answer&)> reply) {
  auto content = trace::of(head.id) + number;
  auto back = [this, node, reply = std::move(reply)](const answer& x) {
    network_.send(node, outside, trace::of(x.id) + x.position, [reply, x] { reply(x); });
  };
  network_.send(outside, node, content,
                [this, node, head = std::move(head), number, body = std::move(body), back] {
                  around_.nodes[node]->take_command(head, number, body, back);
                });
}

// -- what is seen ---------------------------------------------------------------------------------

void simulated_cluster::heard(uint32_t node, const cluster::replica_news& news) {
  spdlog::info("{} us: node {} sees partition {} led by node {} in term {}{}", now_us(), node,
               news.partition, consensus::node_of(news.leader), news.term, news.failure);
  if (!logs_may_diverge_ && is_up(node) && around_.nodes[node]->is_stopped(news.partition))
    report("Node " + std::to_string(node) + " has stopped partition "
           + std::to_string(news.partition) + ", although no committed entry was lost.");
  if (news.leader == 0)
    return;
  auto leader = consensus::node_of(news.leader);
  if (logs_may_diverge_) {
    // Terms may have gone back.
    if (leader == node)
      leaders_[news.partition] = {{news.term, leader}};
    return;
  }
  auto [at, added] = leaders_[news.partition].emplace(news.term, leader);
  if (added)
    note(leader, "leads partition " + std::to_string(news.partition));
  if (at->second != leader)
    report("Partition " + std::to_string(news.partition) + " has two leaders in term "
           + std::to_string(news.term) + ": node " + std::to_string(at->second)
           + ", and according to node " + std::to_string(node) + ", node " + std::to_string(leader)
           + '.');
}

uint32_t simulated_cluster::leader_of(uint32_t partition) const {
  return leaders_[partition].empty() ? 0 : leaders_[partition].rbegin()->second;
}

/// Compares what is committed while it is there: much of it is cut from the logs later.
void simulated_cluster::watch() {
  if (logs_may_diverge_)
    return;
  for (uint32_t node = 1; node <= nodes(); ++node)
    if (is_up(node) && around_.nodes[node]->disk_is_idle())
      for (uint32_t i = 0; i < partitions(); ++i)
        around_.nodes[node]->ask_status(
          i, [this, node, i](const cluster::ReplicaStatus& x) { look_at(node, i, x); });
  after(watch_us, [this] { watch(); });
}

void simulated_cluster::look_at(uint32_t node, uint32_t partition,
                                const cluster::ReplicaStatus& status) {
  // While something is being written, what is committed is not all on this disk.
  if (!is_up(node) || !around_.nodes[node]->disk_is_idle() || status.installing()
      || status.role() == "stopped")
    return;
  auto& compared = compared_[{node, partition}];
  note_committed(node, partition, compared + 1, status.commit_index());
  compared = std::max(compared, status.commit_index());
  check_kept(node, partition, status.last_index());
}

/// Others count on what a member has of the committed log: whatever it copies, it keeps that much.
void simulated_cluster::check_kept(uint32_t node, uint32_t partition, uint64_t last_index) {
  if (around_.nodes[node]->has_old_disk())
    return;
  auto& kept = kept_[{around_.nodes[node]->server(), partition}];
  if (kept > 0 && !has_committed(node, partition, kept))
    report("Node " + std::to_string(node) + " has discarded entry " + std::to_string(kept)
           + " of partition " + std::to_string(partition) + ", which is committed.");
  const auto& committed = committed_[partition];
  auto next = committed.upper_bound(last_index);
  if (next == committed.begin())
    return;
  if (auto last = std::prev(next)->first; last > kept && has_committed(node, partition, last))
    kept = last;
}

bool simulated_cluster::has_committed(uint32_t node, uint32_t partition, uint64_t index) const {
  const auto& disk = around_.nodes[node]->disk();
  auto group = cluster::group_of(partition);
  auto snapshot = disk.read_replica(group, cluster::snapshot_field);
  auto point = snapshot && *snapshot ? cluster::decode_snapshot(**snapshot) : std::nullopt;
  if (point && index <= point->index)
    return true;
  auto is_there = false;
  auto read = disk.read_log(group, index, {1, 1}, [&](uint64_t found, std::string_view bytes) {
    auto at = committed_[partition].find(found);
    is_there
      = found == index && at != committed_[partition].end() && at->second == trace::of(bytes);
    return true;
  });
  return read && is_there;
}

void simulated_cluster::note_committed(uint32_t node, uint32_t partition, uint64_t first,
                                       uint64_t last) {
  const auto& disk = around_.nodes[node]->disk();
  auto group = cluster::group_of(partition);
  auto bounds = disk.log_bounds(group);
  if (!bounds || !*bounds)
    return;
  auto from = std::max(first, (**bounds).first);
  if (from > std::min(last, (**bounds).last))
    return;
  storage::read_limits limits;
  limits.max_records = static_cast<size_t>(std::min(last, (**bounds).last) - from + 1);
  auto read = disk.read_log(group, from, limits, [&](uint64_t index, std::string_view bytes) {
    auto [at, added] = committed_[partition].emplace(index, trace::of(bytes));
    if (at->second != trace::of(bytes))
      report("Entry " + std::to_string(index) + " of partition " + group + " differs on node "
             + std::to_string(node) + '.');
    return true;
  });
  if (!read)
    report("The log of partition " + group + " on node " + std::to_string(node)
           + " cannot be read: " + read.error().text);
}

bool simulated_cluster::is_whole() {
  auto whole = std::make_shared<uint32_t>(0);
  for (uint32_t node = 1; node <= nodes(); ++node)
    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its callable
    for (uint32_t i = 0; i < partitions(); ++i) {
      // Who has a new disk is a voter under its new name when its group knows that.
      if (!is_up(node) || around_.nodes[node]->has_old_disk() || !around_.nodes[node]->is_member(i))
        return false;
      around_.nodes[node]->ask_status(i, [whole, all = nodes()](const cluster::ReplicaStatus& x) {
        auto voters = static_cast<uint32_t>(x.voters_size());
        *whole += x.failure().empty() && voters == all && x.standbys().empty() ? 1U : 0U;
      });
    }
  run_actors();
  return *whole == nodes() * partitions();
}

bool simulated_cluster::is_quiet() {
  struct count {
    size_t asked = 0;
    size_t idle = 0;
    std::map<uint32_t, std::set<std::string>> applied;
  };
  auto sum = std::make_shared<count>();
  for (uint32_t i = 0; i < partitions(); ++i) {
    auto leader = leader_of(i);
    if (leader == 0 || !is_up(leader)
        || !around_.nodes[leader]->ask_activity(
          i, [sum](const actors::activity& x) { sum->idle += x.idle ? 1 : 0; }))
      return false;
    ++sum->asked;
    for (uint32_t node = 1; node <= nodes(); ++node) {
      if (!is_up(node) || !around_.nodes[node]->disk_is_idle())
        return false;
      ++sum->asked;
      around_.nodes[node]->ask_status(i, [sum, i](const cluster::ReplicaStatus& x) {
        auto at_rest = x.failure().empty() && !x.installing() && x.last_index() == x.commit_index()
                       && x.applied_index() == x.commit_index();
        sum->idle += at_rest ? 1 : 0;
        sum->applied[i].insert(std::to_string(x.applied_index()));
      });
    }
  }
  run_actors();
  return sum->idle == sum->asked
         && std::ranges::all_of(sum->applied, [](auto& x) { return x.second.size() == 1; });
}

void simulated_cluster::note(uint32_t node, const std::string& what) const {
  if (around_.observer)
    around_.observer->note("node " + std::to_string(node) + ' ' + what);
}

void simulated_cluster::report(std::string what) {
  if (problems_.size() < max_problems)
    problems_.push_back(std::move(what));
}

} // namespace touchline::simulated
