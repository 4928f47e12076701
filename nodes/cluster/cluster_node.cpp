#include "nodes/cluster/cluster_node.hpp"

#include "actors/runtime/end_of_turn.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/background_thread.hpp"
#include "nodes/cluster/bulk_writes.hpp"
#include "nodes/cluster/compatibility/mistaken_aside.hpp"
#include "nodes/cluster/health/backup_age.hpp"
#include "nodes/cluster/health/clock_watch.hpp"
#include "nodes/cluster/health/compaction_watch.hpp"
#include "nodes/cluster/health/stall_watch.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/membership/node_actor.hpp"
#include "nodes/cluster/membership/schema.hpp"
#include "nodes/cluster/peers/connector.hpp"
#include "nodes/cluster/peers/known_peers.hpp"
#include "nodes/cluster/peers/network.hpp"
#include "nodes/cluster/peers/wire_version.hpp"
#include "nodes/cluster/purge/file_purge.hpp"
#include "nodes/cluster/reads/replica_reader.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/cluster/side_read_worker.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/records/copy_advice.hpp"
#include "nodes/security/fallback_socket.hpp"
#include "nodes/security/identity_key.hpp"
#include "nodes/security/node_door.hpp"
#include "nodes/security/storage_keys.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "nodes/telemetry/resident_memory.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "nodes/telemetry/span_exporter.hpp"
#include "storage/data_directory.hpp"

#include <caf/io/middleman.hpp>
#include <caf/io/publish.hpp>
#include <caf/openssl/manager.hpp>
#include <caf/openssl/publish.hpp>
#include <caf/scoped_actor.hpp>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <random>
#include <thread>
#include <tuple>

namespace touchline::nodes {

namespace {

using cluster::node_row;
using cluster::partitions_row;

/// A node that is alone has this id.
constexpr uint32_t lone_id = 1;

tl::expected<std::optional<std::string>, refusal> row(const storage::store& store,
                                                      std::string_view key) {
  auto stored = store.meta(key);
  if (!stored)
    return tl::unexpected{actors::to_refusal(stored.error())};
  return *stored;
}

tl::expected<void, refusal> commit(storage::store& store, storage::write_batch batch) {
  std::array<storage::write_batch, 1> batches{std::move(batch)};
  if (auto done = store.commit(batches); !done)
    return tl::unexpected{actors::to_refusal(done.error())};
  return {};
}

/// Never 0. Chance is right here: it names a directory and decides nothing.
uint32_t draw_incarnation() {
  std::random_device chance;
  return chance() | 1U;
}

/// The same for a start.
uint64_t draw_mark() {
  return uint64_t{draw_incarnation()} << 32 | draw_incarnation();
}

bool has_others(const cluster_node_setup& setup) {
  const auto& cluster = setup.config.cluster;
  return setup.id != 0 && cluster->replicas > 1 && (cluster->nodes.size() > 1 || setup.join);
}

storage::writer_options writer_options_of(const configuration& config,
                                          const std::shared_ptr<cluster::replica_table>& replicas) {
  // Enough for what a replica applies at a time, which would otherwise rewrite its pages twice.
  constexpr size_t transaction_operations = 16'384;
  constexpr uint32_t effects_delay_ms = 100;
  storage::writer_options out;
  out.max_transaction_operations = transaction_operations;
  out.source_of = [](storage::commit_token token) {
    return static_cast<uint8_t>(cluster::write_token::partition(token));
  };
  out.schedule_wake = [](std::function<void()> wake) {
    actors::at_end_of_turn(actors::turn_stage::output, std::move(wake));
  };
  if (config.cluster && !config.writes_in_bulk)
    out.max_delay_ms = effects_delay_ms;
  if (config.cluster || config.writes_in_bulk)
    out.on_journaled = [replicas](std::span<const storage::commit_token> tokens) {
      cluster::tell_replicas(*replicas, tokens, nullptr, true);
    };
  return out;
}

/// One of several gets from the others what it lacks: until then it goes on with what it has, if
/// that can be read, and takes no part.
storage::result<std::unique_ptr<storage::lmdb_store>> open_damaged(
  storage::lmdb_options options, const storage::storage_error& why) {
  spdlog::error("{}", why.text);
  std::error_code no_file;
  const auto file = options.path / "data.mdb";
  options.accept_loss = true;
  if (std::filesystem::file_size(file, no_file) > 0 && !no_file)
    if (auto store = cluster::open_own_directory(options))
      return store;
  options.accept_loss = false;
  if (auto done = storage::set_aside(options.path); !done)
    return tl::unexpected{done.error()};
  spdlog::warn("moved the damaged data to {}; this node will copy all data from the other nodes",
               storage::aside(options.path).string());
  return cluster::open_own_directory(options);
}

/// Commands on the node's machine and restores read the signing key from the data directory, where
/// a node that has joined a cluster still has the one that it created at its first start.
void replace_key_file(const std::filesystem::path& directory, std::string_view bytes) {
  const auto key = identity_key::of_bytes(bytes);
  if (!key)
    return;
  if (const auto kept = key->replace_in(directory); !kept)
    spdlog::warn("cannot save the cluster's signing key: {}", kept.error().text);
}

std::optional<std::string> find_full_disk(const cluster::problem_board& problems) {
  for (const auto& x : problems.current().value_or(std::vector<cluster::Trouble>{}))
    if (x.kind() == cluster::full_disk_trouble)
      return x.text();
  return std::nullopt;
}

refusal why_not_started(uint32_t partition, const cluster::problem_board& problems) {
  if (const auto full = find_full_disk(problems))
    return {DISK_FULL, fmt::format("Partition {} did not start, because {}.", partition, *full)};
  return {UNAVAILABLE,
          fmt::format("Partition {} did not start. The data directory may belong to a cluster.",
                      partition)};
}

void log_key_change(const std::filesystem::path& directory, const std::string& from,
                    const std::string& to) {
  const auto state = [](const std::string& id) { return id.empty() ? "unencrypted" : "key " + id; };
  spdlog::info("rewriting the data directory {} from {} to {}", directory.string(), state(from),
               state(to));
}

/// Tells a node which others it must find empty before it creates a cluster.
void set_founders(cluster::node_environment& env, const cluster_configuration& config) {
  for (const auto& node : config.nodes)
    if (node.id != env.self.id() && node.hosts_partitions) {
      env.founders.push_back(node.id);
      env.founder_addresses.push_back({node.id, node.host, node.port});
    }
  env.joins = env.joins || !config.may_create;
  env.pattern = config.peers;
  constexpr uint32_t later_nodes = 4;
  if (const auto& peers = config.peers)
    for (auto id = peers->count + 1; id <= peers->count + later_nodes; ++id)
      env.later_nodes.push_back({id, peers->host_of(id), peers->port});
}

} // namespace

tl::expected<std::unique_ptr<cluster_node>, refusal> cluster_node::start(
  const cluster_node_setup& setup) {
  actors::register_message_types();
  cluster::register_cluster_types();
  std::unique_ptr<cluster_node> node{new cluster_node};
  for (auto step : {&cluster_node::open, &cluster_node::check_schema, &cluster_node::identify,
                    &cluster_node::adopt, &cluster_node::prepare_journal, &cluster_node::run})
    if (auto done = ((*node).*step)(setup); !done)
      return tl::unexpected{done.error()};
  auto done = setup.id == 0 ? node->wait_until_leading() : node->listen(setup);
  if (!done)
    return tl::unexpected{done.error()};
  if (setup.id == 0 && setup.has_door) {
    // It calls nobody, but sends the heartbeats without which programs would hang up.
    node->connector_ = std::make_unique<cluster::connector>(*node->system_, node->peer_environment_,
                                                            node->peers_, cluster::wire_hello{},
                                                            connector_options_of(setup.config));
    node->open_door();
  }
  if (setup.id != 0 || setup.has_door)
    node->start_fallback_socket();
  return node;
}

tl::expected<void, refusal> cluster_node::open(const cluster_node_setup& setup) {
  started_ms_ = actors::system_clock().steady_ms();
  const auto& config = setup.config;
  const auto* known = setup.id != 0 ? config.cluster->find(setup.id) : nullptr;
  data_directory_ = known ? known->data_directory : config.data_directory;
  storage::lmdb_options options;
  options.path = data_directory_;
  options.verify = setup.seams.verify;
  if (known)
    options.journal_bytes = config.cluster->limits.journal_bytes;
  options.accept_loss = config.accept_loss;
  if (known)
    cluster::sum_by_partition(options, config.runtime.partitions);
  auto keys = load_storage_keys(config.encryption);
  if (!keys)
    return tl::unexpected<refusal>{{STORAGE_FAILED, keys.error().text}};
  options.keys = std::move(*keys);
  // Only a server changes the key, never a command that happens to open the directory.
  options.applies_current_key = known != nullptr || setup.has_door;
  options.before_key_change = [this, id = options.keys.current_id()](const std::string& old_id) {
    log_key_change(data_directory_, old_id, id);
  };
  if (const auto undone = cluster::undo_mistaken_aside(data_directory_); !undone)
    return tl::unexpected{actors::to_refusal(undone.error())};
  auto store = cluster::open_own_directory(options);
  const auto is_damaged = !store && store.error().code == storage::error_code::damaged;
  if (is_damaged && has_others(setup) && !config.accept_loss)
    store = open_damaged(options, store.error());
  else if (is_damaged && !config.accept_loss)
    return tl::unexpected<refusal>{
      {DAMAGED,
       store.error().text
         + ". To continue without the damaged data, start the node once with --accept-loss."
         + advice_on_copies()}};
  // CONFLICT gives exit status 2, which stops a service manager from restarting the node. A single
  // server keeps STORAGE_FAILED, which embedding programs already get.
  if (!store && store.error().code == storage::error_code::incompatible && setup.id != 0)
    return tl::unexpected<refusal>{{CONFLICT, store.error().text}};
  if (!store)
    return tl::unexpected{actors::to_refusal(store.error())};
  store_ = std::move(*store);
  // Node 1 relies on the count to know which nodes may hold data.
  if (known && config.cluster->peers && setup.id > config.cluster->peers->count
      && cluster::has_never_joined(*store_))
    return tl::unexpected<refusal>{
      {CONFLICT, fmt::format("Node {} cannot join, because cluster.peers.count is {}. Raise the "
                             "count for all nodes first.",
                             setup.id, config.cluster->peers->count)}};
  if (const auto folder = storage::aside(data_directory_);
      known && std::filesystem::exists(folder / "data.mdb") && cluster::has_never_joined(*store_))
    spdlog::warn("this node is empty and will copy its data from the other nodes; its earlier data "
                 "are in {}. If no node has data, see \"Roll back\" in operator/upgrade.md",
                 folder.string());
  if (const auto id = store_->key_id(); !id.empty() && options.applies_current_key)
    spdlog::info("the data directory is encrypted with the key {}", id);
  store_options_ = std::move(options);
  // Of a process that was killed.
  remove_node_door(data_directory_);
  self_->set_id(known ? known->id : lone_id);
  cluster::describe_program(*self_);
  self_->set_hosts(!known || known->hosts_partitions);
  if (self_->hosts())
    roles_.push_back(data_role());
  if (known) {
    self_->set_host(known->host);
    self_->set_port(known->port);
    self_->set_zone(known->zone);
    self_->set_leader_zone(setup.config.cluster->leader_zone);
    if (known->front)
      roles_.emplace_back("front");
  }
  return {};
}

tl::expected<void, refusal> cluster_node::check_schema(const cluster_node_setup& /*setup*/) {
  const auto changes = cluster::compare_with_stored_schema(cluster::stored_map(*store_).schema());
  if (changes.breaking.empty())
    return {};
  return tl::unexpected<refusal>{
    {CONFLICT, cluster::breaking_changes_text(changes, data_directory_.string())}};
}

/// A data directory keeps the number of partitions, the node and the application that it was
/// created for.
tl::expected<void, refusal> cluster_node::identify(const cluster_node_setup& setup) {
  const auto partitions = cluster::stored_partitions(*store_);
  auto node = row(*store_, node_row);
  if (!partitions || !node)
    return tl::unexpected{!partitions ? actors::to_refusal(partitions.error()) : node.error()};
  const auto configured = setup.config.runtime.partitions;
  partitions_ = partitions->value_or(configured);
  if (setup.config.sets_partitions && partitions_ != configured)
    return tl::unexpected<refusal>{
      {CONFLICT, fmt::format("The data directory was created with {0} partitions, but the "
                             "configuration specifies {1}. Set touchline.partitions to {0}.",
                             partitions_, configured)}};
  storage::write_batch batch;
  if (!store_->meta(cluster::application_row).value_or(std::nullopt))
    cluster::put_directory_owner(batch);
  if (!*partitions)
    batch.put_meta(partitions_row, std::to_string(partitions_));
  if (!*node) {
    self_->set_incarnation(draw_incarnation());
    batch.put_meta(node_row,
                   std::to_string(self_->id()) + '/' + std::to_string(self_->incarnation()));
  } else {
    auto slash = (*node)->find('/');
    auto id = (*node)->substr(0, slash);
    if (slash == std::string::npos || id != std::to_string(self_->id()))
      return tl::unexpected<refusal>{
        {CONFLICT, "The data directory " + data_directory_.string() + " belongs to node " + id
                     + (setup.id == 0 ? " of a cluster. Use --connect to reach the cluster."
                                      : ", not to node " + std::to_string(self_->id())
                                          + ". Give each node its own data directory.")}};
    self_->set_incarnation(static_cast<uint32_t>(std::stoul((*node)->substr(slash + 1))));
  }
  if (!batch.empty())
    if (auto done = commit(*store_, std::move(batch)); !done)
      return done;
  return look_for_loss(setup);
}

/// What it was opened without, and which life of the data directory this is.
tl::expected<void, refusal> cluster_node::look_for_loss(const cluster_node_setup& setup) {
  auto loss = row(*store_, storage::loss_row);
  if (!loss)
    return tl::unexpected{loss.error()};
  loss_ = loss->value_or("");
  const auto accepts = setup.config.accept_loss;
  if (accepts && !loss_.empty()) {
    spdlog::warn("continuing without the lost data: {}", std::exchange(loss_, {}));
    storage::write_batch batch;
    batch.put_meta(storage::loss_row, {});
    if (auto done = commit(*store_, std::move(batch)); !done)
      return done;
  }
  return setup.id == 0 ? tl::expected<void, refusal>{} : begin_life(accepts);
}

/// On a full disk, the node continues its previous start without writing anything, so that commands
/// can reach it. It restarts when there is space.
tl::expected<void, refusal> cluster_node::begin_life(bool accepts_loss) {
  auto life = cluster::begin_life(
    *store_, *self_, draw_mark(),
    accepts_loss ? static_cast<uint64_t>(actors::system_clock().now_ms()) : 0);
  if (!life && life.error().code == DISK_FULL && !accepts_loss
      && !cluster::has_never_joined(*store_))
    if (auto last = cluster::stored_life(*store_); last && last->mark() != 0) {
      store_->refuse_writes({storage::error_code::disk_full, life.error().text.text()});
      is_life_unwritten_ = true;
      life = std::move(last);
    }
  if (!life)
    return tl::unexpected{life.error()};
  *life_ = std::move(*life);
  return {};
}

/// A node that was alone may become the first of a cluster; one of a cluster cannot be alone.
tl::expected<void, refusal> cluster_node::adopt(const cluster_node_setup& setup) {
  auto stored = store_->read_snapshot(cluster::map_address);
  if (!stored)
    return tl::unexpected{actors::to_refusal(stored.error())};
  cluster::ClusterMap map;
  if (!*stored || !map.ParseFromString((*stored)->bytes))
    return {};
  if (!current_revisions().includes({map.revision(), map.runtime_revision()}))
    return tl::unexpected<refusal>{
      {CONFLICT, "The data directory " + data_directory_.string()
                   + " has been used by a version newer than " + self_->version()
                   + ". Reinstall the newer version, or restore a backup made by this version."}};
  auto name = setup.id == 0 ? std::string{} : setup.config.cluster->name;
  if (map.cluster() == name)
    return {};
  if (!map.cluster().empty())
    return tl::unexpected<refusal>{
      {CONFLICT,
       "The data directory " + data_directory_.string() + " belongs to the cluster " + map.cluster()
         + (setup.id == 0 ? ". Use --connect to reach the cluster."
                          : ", not to " + name + ". Correct cluster.name or data-directory.")}};
  map.set_cluster(name);
  map.set_replicas(setup.config.cluster->replicas);
  map.set_version(map.version() + 1);
  // Alone, it may have used more than the map says.
  map.set_revision(cluster::standalone_revision(map));
  map.set_messages(self_->messages());
  *map.mutable_node(0) = *self_;
  map.set_leader_zone(self_->leader_zone());
  storage::write_batch batch;
  batch.put_snapshot(cluster::map_address, map.version(), map.SerializeAsString());
  return commit(*store_, std::move(batch));
}

/// A standalone directory has a journal only during bulk writes, or if these were killed.
tl::expected<void, refusal> cluster_node::prepare_journal(const cluster_node_setup& setup) {
  if (setup.id != 0)
    return {};
  writes_in_bulk_ = setup.config.writes_in_bulk;
  const auto done = writes_in_bulk_ && has_room_for_bulk_journal(data_directory_)
                      ? store_->add_journal(bulk_journal_bytes)
                      : store_->remove_journal();
  if (!done && done.error().code != storage::error_code::disk_full)
    return tl::unexpected{actors::to_refusal(done.error())};
  return {};
}

whole_store_opener cluster_node::whole_store(const cluster_node_setup& setup) {
  return [this, open = setup.open_whole_store](
           std::function<bool()> stop) -> whole_store_opener::result_type {
    if (open)
      return open(*this, std::move(stop));
    // It stays the node's.
    return std::shared_ptr<const storage::store>{std::shared_ptr<void>{}, store_.get()};
  };
}

tl::expected<void, refusal> cluster_node::run(const cluster_node_setup& setup) {
  const auto& config = setup.config;
  caf_config_ = setup.id == 0 && setup.has_door ? make_client_caf_config(config, {}, {}, {})
                                                : make_caf_config(config, setup.id);
  system_ = std::make_unique<caf::actor_system>(*caf_config_);
  clock_ = std::make_unique<cluster::clock_watch>(actors::system_clock(), *store_, config.runtime);
  writer_ = std::make_unique<storage::writer>(
    *store_,
    [replicas = replicas_](std::span<const storage::commit_token> tokens,
                           const storage::storage_error* error) {
      cluster::tell_replicas(*replicas, tokens, error);
    },
    writer_options_of(config, replicas_));
  replica_environment_ = std::make_shared<cluster::replica_environment>();
  auto& x = *replica_environment_;
  x.options = config.writes_in_bulk ? bulk_replica_options() : replica_options_of(config);
  log_ = std::make_unique<cluster::replicated_log>(replicas_, queues_, x.options);
  actors::runtime_setup inside;
  inside.options = config.writes_in_bulk ? bulk_runtime_options(config.runtime) : config.runtime;
  inside.options.partitions = partitions_;
  inside.node = setup.id == 0 ? config.node : config.cluster->find(setup.id)->name();
  inside.kinds = setup.seams.kinds;
  inside.time = setup.seams.time == &actors::system_clock() ? &clock_->time() : setup.seams.time;
  inside.before_decision = setup.seams.before_decision;
  if (!config.tracing.endpoint.empty())
    spans_ = std::make_unique<span_exporter>(*system_, config.tracing, inside.node);
  inside.spans = spans_.get();
  side_reads_ = extension<side_read_factory>().start(*system_, whole_store(setup));
  inside.aside = side_reads_.get();
  background_ = std::make_unique<background_thread>();
  inside.background = std::bind_front(&background_thread::run, background_.get());
  inside.guard = guard_
    = actors::handler_guard::create(data_directory_ / "crashes", inside.options);
  runtime_ = actors::runtime::start(
    *system_, std::move(inside),
    {store_.get(), log_.get(), [replicas = replicas_, alone = setup.id == 0](uint32_t partition) {
       auto replica = replicas->at(partition);
       if (alone || !replica)
         return false;
       caf::anon_send(replica, cluster::abdicate{});
       return true;
     }});
  x.store = store_.get();
  if (setup.id != 0) {
    x.content_sum = [store = store_.get()](uint32_t i) { return store->content_sum(i); };
    x.reaches->read(*store_);
    x.histories->read(*store_);
    x.options.core.leader_mark = life_->mark();
  }
  x.writer = writer_.get();
  x.runtime = runtime_.get();
  x.time = &actors::system_clock();
  x.network = std::make_shared<cluster::peer_network>(peers_, replicas_);
  x.queues = queues_;
  x.replicas = replicas_;
  x.partitions = partitions_;
  x.self = consensus::server_id_of(self_->id(), self_->incarnation());
  x.seed = self_->id() * 7'919U + self_->incarnation();
  peer_environment_ = std::make_shared<cluster::peer_environment>();
  peer_environment_->routes = &runtime_->routes();
  peer_environment_->replicas = replicas_;
  peer_environment_->time = x.time;
  peer_environment_->entity_time = &runtime_->time();
  peer_environment_->self = x.self;
  environment_ = std::make_shared<cluster::node_environment>();
  auto& env = *environment_;
  env.replicas_of = replica_environment_;
  env.replicas = replicas_;
  env.peers = peers_;
  env.connections = peer_environment_;
  env.guard = guard_;
  env.keeps_schema = true;
  env.is_demo = setup.is_demo;
  env.runtime = runtime_.get();
  env.store = store_.get();
  env.compaction = &store_->compaction();
  prepare_purges(setup);
  env.time = &clock_->time();
  env.clock = clock_.get();
  env.reports_clock = setup.id != 0 || setup.has_door;
  if (env.reports_clock)
    env.watched_directory = data_directory_;
  env.partitions = partitions_;
  if (setup.id != 0 && !config.sets_partitions && cluster::has_never_joined(*store_))
    env.adopt_partitions = std::bind_front(&cluster_node::adopt_partitions, this);
  env.self = *self_;
  env.gateway = std::make_shared<cluster::gateway_link>(self_->id());
  // Whoever set data aside does not begin a cluster without them.
  env.joins = setup.join.has_value() || std::filesystem::exists(storage::aside(data_directory_));
  env.life = *life_;
  env.loss = loss_;
  env.accepts_loss = config.accept_loss;
  env.alone = setup.id == 0;
  env.failure = failure_;
  env.leaders = std::make_shared<cluster::leader_watch>(env.partitions);
  env.certificates = setup.certificates;
  env.describe = [this](cluster::NodeStatus& out) { describe(out); };
  show_writer(*system_, writer_->statistics());
  cluster::show_backup_age(*system_, 0, 0);
  if (setup.id != 0)
    stall_watch_ = std::make_unique<cluster::stall_watch>(
      [this] {
        constexpr uint64_t ms_us = 1'000;
        return writer_->statistics().waiting_us / ms_us;
      },
      [this](bool stalled) {
        show_trouble(*system_, cluster::stalled_trouble, stalled ? 1 : 0);
        peer_environment_->ends->set_stalled(stalled);
      });
  env.at_tick = [this, compactions = cluster::compaction_watch{*system_, store_->compaction()}](
                  int64_t now_ms) mutable {
    compactions.look(now_ms);
    if (writes_in_bulk_)
      store_->trim();
    if (stall_watch_)
      stall_watch_->beat();
    load_.sample(now_ms);
    if (saved_key_ != environment_->identity_key) {
      saved_key_ = environment_->identity_key;
      replace_key_file(data_directory_, saved_key_);
    }
    retry_refused_writes(now_ms);
    show_writer(*system_, writer_->statistics());
    show_total(*system_, "overdue-rounds",
               "Rounds of proposals that began before the previous one was committed.",
               replica_environment_->rounds->overdue());
    if (auto facts = store_->statistics()) {
      show_gauge(*system_, "journal-used-bytes", "Bytes of the journal that hold records.",
                 facts->journal_used_bytes);
      show_gauge(*system_, "unarchived-records", "Records that are not in compressed blocks yet.",
                 facts->records);
      show_gauge(*system_, "recent-flow-index-bytes",
                 "Memory of the index of the flows that are not archived yet.",
                 facts->recent_flow_bytes);
    }
  };
  if (setup.id != 0) {
    const auto& limits = config.cluster->limits;
    peer_environment_->options.outbox.window_messages = limits.window_messages;
    peer_environment_->options.outbox.window_bytes = limits.window_bytes;
    peer_environment_->options.request_ms = config.cluster->request_deadline_ms;
    env.cluster = config.cluster->name;
    if (const auto& tls = config.cluster->tls) {
      env.authority_file = tls->ca;
      env.certificates.insert(env.certificates.end(), {tls->ca, tls->certificate_of(setup.id)});
    }
    env.peer_files = cluster::peer_files(setup.config_file, data_directory_, setup.id);
    env.replication = config.cluster->replicas;
    if (config.cluster->balance_by_load)
      env.balance_threshold = config.cluster->balance_threshold;
    env.readiness = std::make_shared<cluster::node_readiness>();
    if (config.cluster->shares_certificate())
      env.shared_certificate_host = self_->host();
    set_founders(env, *config.cluster);
  }
  auto key = identity_key::open(data_directory_);
  if (!key)
    return tl::unexpected{key.error()};
  env.identity_key = saved_key_ = key->bytes();
  if (setup.id == 0) {
    start_node();
    return {};
  }
  env.replica_reader
    = system_->spawn<cluster::replica_reader, caf::detached>(environment_, setup.seams.kinds);
  actors::watch(env.replica_reader, "replica reader", failure_);
  return {};
}

void cluster_node::prepare_purges(const cluster_node_setup& setup) {
  cluster::copy_eraser erase_aside;
  if (setup.erase_in_copy)
    erase_aside = [open = whole_store(setup), erase = setup.erase_in_copy](
                    const storage::lmdb_options& copy, std::function<bool()> stop) {
      return open(std::move(stop)).and_then([&](const std::shared_ptr<const storage::store>& all) {
        return erase(copy, *all).map_error(cluster::purge_refusal);
      });
    };
  replica_environment_->purge->files = store_.get();
  environment_->files
    = std::make_shared<cluster::file_purge>(*store_, store_options_, std::move(erase_aside));
}

void cluster_node::adopt_partitions(uint32_t partitions) {
  if (wants_restart_)
    return;
  storage::write_batch batch;
  batch.put_meta(partitions_row, std::to_string(partitions));
  if (const auto done = commit(*store_, std::move(batch)); !done) {
    failure_->set(done.error());
    return;
  }
  spdlog::info("the cluster has {} partitions; restarting with that number", partitions);
  wants_restart_ = true;
}

void cluster_node::start_node() {
  node_ = system_->spawn<cluster::node_actor>(environment_);
  actors::watch(node_, "node's main actor", failure_);
}

tl::expected<void, refusal> cluster_node::listen(const cluster_node_setup& setup) {
  const auto& config = *setup.config.cluster;
  tls_ = config.tls.has_value();
  auto options = connector_options_of(setup.config);
  options.tls = tls_;
  cluster::wire_hello hello;
  hello.version = cluster::own_wire_version();
  hello.cluster = config.name;
  hello.node = self_->id();
  hello.incarnation = self_->incarnation();
  connector_
    = std::make_unique<cluster::connector>(*system_, peer_environment_, peers_, hello, options);
  environment_->connect_to
    = [this](std::vector<cluster::node_address> others) { connector_->connect_to(others); };
  environment_->is_unreachable = std::bind_front(&cluster::connector::has_failed, connector_.get());
  start_node();
  // Until the actor has read its map, this node would introduce itself as empty.
  const caf::scoped_actor self{*system_};
  self->request(node_, caf::infinite, cluster::map_query{})
    .receive([](const cluster::ClusterMap&) {}, [](const caf::error&) {});
  const auto where = config.find(setup.id)->listens_on();
  auto port = tls_ ? caf::openssl::publish(node_, where.port, where.host.c_str(), true)
                   : caf::io::publish(node_, where.port, where.host.c_str(), true);
  if (!port)
    return tl::unexpected<refusal>{
      {UNAVAILABLE,
       "The node cannot listen on " + to_string(where) + " (" + to_string(port.error())
         + "). Either the port is in use or the address does not belong to this machine. Check the "
           "node's host and port settings, or set listen to bind to a different address."}};
  port_ = *port;
  for (auto& other : config.nodes)
    if (other.id < setup.id)
      connector_->add({other.id, other.host, other.port});
  if (setup.join)
    connector_->add(*setup.join);
  spdlog::info("{} of cluster {} is listening on {}{}", config.find(setup.id)->name(), config.name,
               to_string(where), tls_ ? " with TLS" : "");
  return {};
}

/// A node that is alone needs nobody's vote.
tl::expected<void, refusal> cluster_node::wait_until_leading() {
  constexpr int64_t patience_ms = 20'000;
  auto deadline = started_ms_ + patience_ms;
  for (uint32_t i = 0; i < runtime_->routes().partitions();) {
    if (auto why = failure())
      return tl::unexpected{*why};
    // A server starts with paused partitions, so that it can be inspected and backed up.
    if (runtime_->routes().here(i)
        || (!environment_->watched_directory.empty() && find_full_disk(problems())))
      ++i;
    else if (actors::system_clock().steady_ms() > deadline)
      return tl::unexpected{why_not_started(i, problems())};
    else
      std::this_thread::sleep_for(std::chrono::microseconds{200});
  }
  // The node's actor answers only after it has read the map, which says what the store may use.
  std::ignore = key();
  // A purge that was interrupted comes first.
  for (; !may_serve(); std::this_thread::sleep_for(std::chrono::milliseconds{1}))
    if (auto why = failure())
      return tl::unexpected{*why};
  return {};
}

/// Without one, commands about the directory have to wait until this process ends.
void cluster_node::open_door() {
  auto port = caf::io::publish(node_, 0, "127.0.0.1");
  if (!port) {
    spdlog::warn("other commands cannot connect to this process: {}", to_string(port.error()));
    return;
  }
  port_ = *port;
  has_door_ = true;
  if (auto written = write_node_door(data_directory_, port_); !written) {
    spdlog::warn("{} This will be retried.", written.error().text);
    is_door_unwritten_ = true;
  }
}

void cluster_node::start_fallback_socket() {
  std::vector<std::filesystem::path> needed{data_directory_ / identity_key_file,
                                            data_directory_ / storage::lock_file_name};
  if (has_door_)
    needed.push_back(data_directory_ / node_door_file);
  const auto contact = [this] {
    const auto known = key();
    return server_contact{has_door_ ? port_ : uint16_t{0}, known ? known->bytes() : ""};
  };
  fallback_ = std::make_shared<fallback_socket>(
    data_directory_, [this, contact, needed]() -> std::optional<server_contact> {
      const auto is_missing = [](const std::filesystem::path& file) {
        std::error_code unknown;
        return !std::filesystem::exists(file, unknown);
      };
      const auto writable = store_->check_writable();
      if (std::ranges::any_of(needed, is_missing)
          || (!writable && writable.error().code != storage::error_code::disk_full))
        return contact();
      return std::nullopt;
    });
}

void cluster_node::retry_refused_writes(int64_t now_ms) {
  constexpr int64_t interval_ms = 1'000;
  if (now_ms - retried_ms_ < interval_ms)
    return;
  retried_ms_ = now_ms;
  if (is_door_unwritten_ && store_->check_writable() && write_node_door(data_directory_, port_))
    is_door_unwritten_ = false;
  if (!is_life_unwritten_ || wants_restart_)
    return;
  // Restarting with lost files would close them for good.
  if (store_->check_writable().error().code == storage::error_code::disk_full
      && store_->has_room_for(cluster::full_disk_bytes)) {
    spdlog::info("the disk has free space again; restarting");
    wants_restart_ = true;
  }
}

cluster_node::cluster_node()
  : replicas_{std::make_shared<cluster::replica_table>()},
    queues_{std::make_shared<cluster::proposal_queues>()},
    peers_{std::make_shared<cluster::peer_table>()},
    self_{std::make_unique<cluster::Node>()},
    life_{std::make_unique<cluster::Life>()} {}

cluster::job_board& cluster_node::jobs() noexcept {
  return *environment_->jobs;
}

const cluster::problem_board& cluster_node::problems() const noexcept {
  return *environment_->problems;
}

bool cluster_node::is_demo() const noexcept {
  return environment_->is_demo;
}

cluster::gateway_link& cluster_node::gateway() noexcept {
  return *environment_->gateway;
}

bool cluster_node::wants_renewal() const {
  return environment_->wants_renewal->load();
}

bool cluster_node::is_stalled() const {
  return stall_watch_ && stall_watch_->is_stalled();
}

std::shared_ptr<const cluster::replica_reads> cluster_node::replica_reads() const {
  if (!environment_->replica_reader)
    return nullptr;
  return std::make_shared<const cluster::replica_reads>(
    cluster::replica_reads{environment_->replica_reader, environment_->leaders, self_->id(),
                           environment_->replica_reader_stall, environment_->readiness});
}

bool cluster_node::may_serve() const {
  return replica_environment_->purge->may_serve;
}

cluster_node::~cluster_node() {
  fallback_.reset();
  if (environment_ && environment_->files)
    environment_->files->stop();
  if (has_door_) {
    remove_node_door(data_directory_);
    write_snapshots();
  } else if (writes_in_bulk_ && node_ && !failure()) {
    constexpr int64_t timeout_ms = 2'000;
    std::ignore = wait_until_readable(timeout_ms);
  }
  if (side_reads_)
    side_reads_->close();
  if (node_) {
    caf::scoped_actor self{*system_};
    self->send_exit(node_, caf::exit_reason::user_shutdown);
    self->wait_for(node_);
    node_ = nullptr;
  }
  if (environment_ && environment_->replica_reader)
    caf::anon_send_exit(std::exchange(environment_->replica_reader, nullptr),
                        caf::exit_reason::user_shutdown);
  stall_watch_.reset();
  connector_.reset();
  if (!wait_for_actors()) {
    leave_handlers_running();
    return;
  }
  // Its jobs read from the runtime, whose partitions can add jobs until it is destroyed.
  if (background_)
    background_->stop();
  runtime_.reset();
  background_.reset();
  if (writer_)
    writer_->stop();
  // If that fails, the journal stays valid, and the next start removes it.
  if (writes_in_bulk_)
    std::ignore = store_->remove_journal();
  environment_.reset();
  if (peer_environment_)
    peer_environment_->owner = nullptr;
}

/// False if a handler keeps one of them from ending.
bool cluster_node::wait_for_actors() {
  if (!peer_environment_)
    return true;
  guard_->shorten_time_limit();
  const auto wait_until = [this](const auto& has_ended) {
    while (!has_ended()) {
      const auto is_stuck = std::ranges::any_of(guard_->look(), &actors::slow_call::is_abandoned);
      if (guard_->has_logged_crash())
        guard_->let_crash_proceed();
      if (is_stuck && replica_environment_->running->load() == 0)
        return false;
      std::this_thread::sleep_for(std::chrono::microseconds{100});
    }
    return true;
  };
  const auto have_peers_ended = wait_until([this] {
    return peer_environment_->running->load() == 0 && replica_environment_->running->load() == 0;
  });
  runtime_->begin_end();
  return have_peers_ended && wait_until([this] { return runtime_->ended(); });
}

/// A thread cannot be stopped from outside. Whatever it may still use is therefore never destroyed,
/// and the process exits without destroying its static objects.
void cluster_node::leave_handlers_running() {
  spdlog::warn("stopping without waiting for handlers that have not returned");
  writer_->stop();
  auto* kept = new std::tuple{
    std::move(caf_config_), std::move(system_), std::move(spans_),   std::move(store_),
    std::move(clock_),      std::move(writer_), std::move(log_),     std::move(side_reads_),
    std::move(background_), std::move(guard_),  std::move(runtime_), std::move(environment_)};
  ::on_exit(
    [](int status, void* /*kept*/) {
      spdlog::default_logger()->flush();
      std::cout.flush();
      std::ignore = std::fflush(nullptr);
      std::_Exit(status);
    },
    kept);
}

std::optional<refusal> cluster_node::failure() const {
  if (auto why = runtime_->failure())
    return why;
  return failure_->get();
}

std::optional<identity_key> cluster_node::key() const {
  constexpr std::chrono::seconds patience{5};
  std::string bytes;
  caf::scoped_actor self{*system_};
  self->request(node_, patience, cluster::map_query{})
    .receive([&bytes](const cluster::ClusterMap& map) { bytes = map.identity_key(); },
             [](const caf::error&) {});
  return identity_key::of_bytes(bytes);
}

bool cluster_node::wait_until_readable(int64_t timeout_ms) const {
  const caf::scoped_actor self{*system_};
  const std::chrono::milliseconds timeout{timeout_ms};
  const auto ask = [&](const caf::actor& replica) {
    return self->request(replica, timeout, cluster::read_point_query{});
  };
  // All are asked first, so that they can share one write.
  std::vector<decltype(ask({}))> asked;
  for (const auto& [partition, replica] : replicas_->all())
    asked.push_back(ask(replica));
  size_t ready = 0;
  for (auto& x : asked)
    x.receive([&ready](const refusal& why) { ready += why.code == OK ? 1 : 0; },
              [](const caf::error&) {});
  return ready == asked.size();
}

tl::expected<cluster::Reply, refusal> cluster_node::ask(const cluster::Request& request) const {
  constexpr std::chrono::seconds timeout{20};
  constexpr std::chrono::milliseconds retry_pause{20};
  cluster::serve_request question;
  // A request on somebody's behalf is checked and audited, as a connected program's is.
  question.who.node = request.who().token().empty() ? self_->id() : 0;
  question.body = request;
  caf::scoped_actor self{*system_};
  for (const auto deadline = std::chrono::steady_clock::now() + timeout;;) {
    auto reply = cluster::failed(DEADLINE_EXCEEDED, "The node did not respond in time. Try again.");
    self->request(node_, timeout, question)
      .receive([&reply](cluster::Reply& x) { reply = std::move(x); }, [](const caf::error&) {});
    const auto code = static_cast<ErrorCode>(reply.code());
    if (code == OK)
      return reply;
    if (code != UNAVAILABLE || std::chrono::steady_clock::now() > deadline)
      return tl::unexpected<refusal>{{code, reply.text()}};
    std::this_thread::sleep_for(retry_pause);
  }
}

/// For a server that is about to stop: the next leader then has less to replay, and `upgrade check`
/// has states to compare. It does not wait for entities that stay busy.
void cluster_node::write_snapshots() {
  constexpr int64_t timeout_ms = 2'000;
  constexpr std::chrono::milliseconds step{20};
  const auto deadline_ms = actors::system_clock().steady_ms() + timeout_ms;
  if (failure() || runtime_->active_entities() == 0)
    return;
  // An entity leaves memory only once its records are in the store.
  std::ignore = wait_until_readable(timeout_ms);
  runtime_->begin_passivation();
  for (auto left = UINT64_MAX; actors::system_clock().steady_ms() < deadline_ms;) {
    std::this_thread::sleep_for(step);
    const auto active = runtime_->active_entities();
    if (active == 0 || active >= std::exchange(left, active))
      break;
  }
  std::ignore = wait_until_readable(timeout_ms);
}

bool cluster_node::drain(int64_t timeout_ms) {
  auto deadline = actors::system_clock().steady_ms() + timeout_ms;
  write_snapshots();
  caf::scoped_actor self{*system_};
  for (uint32_t led = 1; led > 0;) {
    self->request(node_, std::chrono::seconds{1}, cluster::drain_leadership{})
      .receive([&led](uint32_t x) { led = x; }, [](const caf::error&) {});
    if (led == 0)
      break;
    if (actors::system_clock().steady_ms() > deadline)
      return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{50});
  }
  return true;
}

void cluster_node::describe(cluster::NodeStatus& out) const {
  out.set_uptime_ms(static_cast<uint64_t>(actors::system_clock().steady_ms() - started_ms_));
  out.set_memory_bytes(static_cast<uint64_t>(resident_mib()) << 20);
  out.set_load_permille(load_.permille());
  out.set_key_id(store_->key_id());
  const auto needed = cluster::directory_revisions(*store_).value_or(revision_pair{});
  out.set_directory_revision(needed.application);
  out.set_directory_runtime_revision(needed.runtime);
  for (auto& role : roles_)
    out.add_role(role);
  if (auto facts = store_->statistics())
    out.set_disk_bytes(facts->used_bytes);
  const auto& metrics = runtime_->metrics();
  auto count = [&out](const std::string& name, int64_t value) {
    out.add_counter(name + "=" + std::to_string(value));
  };
  count("records", metrics.records->value());
  count("restarts", metrics.entity_restarts->value() + metrics.partition_restarts->value());
  count("dead-letters", metrics.dead_letters->value());
  count("redeliveries", metrics.redeliveries->value());
  const auto written = writer_->statistics();
  count("syncs", static_cast<int64_t>(written.transactions));
  count("journal-syncs", static_cast<int64_t>(written.journal_records));
  if (!system_->has_middleman())
    return;
  int64_t received = 0;
  for (const auto& bucket : system_->middleman().metric_singletons.inbound_messages_size->buckets())
    received += bucket.count.value();
  count("messages-received", received);
}

} // namespace touchline::nodes
