#include "nodes/cluster/admin/node_inspection.hpp"

#include "actors/runtime/local_messages.hpp"
#include "messages/runtime/message_json.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/admin/top_ranking.hpp"
#include "nodes/cluster/health/clock_watch.hpp"
#include "nodes/cluster/health/node_metrics.hpp"
#include "nodes/cluster/membership/node_messages.hpp"
#include "nodes/cluster/reads/replica_reads.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <map>
#include <utility>

namespace touchline::cluster {

Reply no_leader(uint32_t partition) {
  return failed(UNAVAILABLE, "Partition " + std::to_string(partition)
                               + " has no leader that this node can reach. Either an election is "
                                 "in progress or the partition has lost its quorum.");
}

Reply no_faults() {
  return failed(FORBIDDEN, "Faults can be injected only in `demo --cluster`.");
}

std::string address_of(const AdminRequest& x) {
  if (x.has_fault())
    return x.fault().address();
  if (x.has_inspect())
    return x.inspect().address();
  return x.has_order() ? x.order().address() : std::string{};
}

node_inspection::node_inspection(caf::event_based_actor* self,
                                 std::shared_ptr<node_environment> environment, caf::actor node)
  : self_{self},
    environment_{std::move(environment)},
    node_{std::move(node)},
    compaction_{self, environment_} {}

void node_inspection::find(const AdminRequest& x, const reply_callback& then) {
  if (is_for_one_gateway(x))
    return gateways_.find(x, then);
  auto partition = routes().index_of(address_of(x));
  if (!address_of(x).empty() && !routes().here(partition)) {
    then(no_leader(partition));
    return;
  }
  Reply reply;
  switch (x.question_case()) {
    case AdminRequest::kActors:
      return list(x.actors(), then);
    case AdminRequest::kTop:
      return show_top(x.top(), then);
    case AdminRequest::kFault:
      return inject_fault(x.fault(), then);
    case AdminRequest::kSupervisors:
      return show_supervisors(then);
    case AdminRequest::kInspect:
      return inspect(x.inspect(), then);
    case AdminRequest::kTail:
      return tail(x.tail(), then);
    case AdminRequest::kOrder:
      return carry_out(x.order(), then);
    case AdminRequest::kSnapshot:
      return snapshot(then);
    case AdminRequest::kRebuild:
      return rebuild(x.rebuild(), then);
    case AdminRequest::kStatuses:
      return show_status(then);
    case AdminRequest::kGateways:
      return gateways_.show_own(then);
    case AdminRequest::kMetrics:
      *reply.mutable_admin()->mutable_metrics()
        = collect_metrics(self_->home_system(), x.metrics().pattern(), self_id());
      break;
    case AdminRequest::kCompact:
      *reply.mutable_admin()->mutable_compaction()->add_node() = compaction_.take(x.compact());
      break;
    case AdminRequest::kConfirmTime:
      *reply.mutable_admin()->mutable_confirmed_time() = confirm_time(x.confirm_time().time_ms());
      break;
    case AdminRequest::kLogLevel:
      reply = set_log_level(x.log_level());
      break;
    default:
      reply = failed(UNSUPPORTED, "This node's version does not support the request.");
  }
  then(std::move(reply));
}

void node_inspection::show_status(const reply_callback& then) {
  serve_request question;
  question.body.set_status(true);
  question.admitted = true;
  ask(node_, std::move(question))
    .then(
      [then](Reply& own) {
        Reply reply;
        *reply.mutable_admin()->mutable_statuses()->add_node() = std::move(*own.mutable_status());
        then(std::move(reply));
      },
      [then](const caf::error&) {
        then(failed(UNAVAILABLE, "The node is busy or shutting down. Retry in a few seconds."));
      });
}

std::vector<uint32_t> node_inspection::led() const {
  std::vector<uint32_t> out;
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    if (routes().here(i))
      out.push_back(i);
  return out;
}

void node_inspection::list(const ActorsQuery& query, const reply_callback& then) {
  struct listing {
    size_t open = 1;
    std::map<uint32_t, actors::entity_rows> rows;
  };
  auto all = std::make_shared<listing>();
  auto close = [this, all, query, then] {
    if (--all->open > 0)
      return;
    auto page
      = list_entities(*environment_->store, query, all->rows, environment_->partitions, self_id());
    gateways_.add_to_page(query, std::move(page), then);
  };
  for (auto partition : led()) {
    ++all->open;
    ask(routes().here(partition),
        actors::entity_rows_query{{}, query.pattern(), query.after(), page_limit(query)})
      .then(
        [all, close, partition](actors::entity_rows& x) {
          all->rows[partition] = std::move(x);
          close();
        },
        [close](const caf::error&) { close(); });
  }
  close();
}

void node_inspection::show_top(const TopQuery& query, const reply_callback& then) {
  const auto open = std::make_shared<size_t>(1);
  const auto loads = std::make_shared<partition_loads>();
  const auto close = [this, open, loads, query, then] {
    if (--*open > 0)
      return;
    Reply reply;
    *reply.mutable_admin()->mutable_top()
      = rank_entities(query, *loads, environment_->partitions, self_id());
    then(std::move(reply));
  };
  for (const auto partition : led()) {
    ++*open;
    ask(routes().here(partition), actors::load_query{query.pattern()})
      .then(
        [loads, close, partition](actors::load_rows& x) {
          (*loads)[partition] = std::move(x);
          close();
        },
        [close](const caf::error&) { close(); });
  }
  close();
}

void node_inspection::show_supervisors(const reply_callback& then) {
  auto tree = std::make_shared<NodeSupervisor>();
  tree->set_node(self_id());
  const auto& failures = environment_->runtime->failures();
  tree->set_failures(failures.total());
  for (auto& x : failures.newest()) {
    auto& out = *tree->add_failure();
    out.set_time_ms(x.time_ms);
    out.set_partition(x.partition);
    out.set_address(x.address);
    out.set_text(x.text);
    if (x.restarted_from) {
      out.set_has_restarted(true);
      out.set_snapshot_position(x.restarted_from->snapshot_position);
      out.set_replayed_records(x.restarted_from->replayed_records);
    }
  }
  auto open = std::make_shared<size_t>(1);
  auto close = [tree, open, then] {
    if (--*open > 0)
      return;
    std::ranges::sort(*tree->mutable_partition(), {}, [](auto& x) { return x.partition(); });
    Reply reply;
    *reply.mutable_admin()->mutable_supervisors()->add_node() = std::move(*tree);
    then(std::move(reply));
  };
  for (auto& [partition, replica] : environment_->replicas->all()) {
    auto here = routes().here(partition);
    // One that is led elsewhere is shown when it has failed here.
    if (!here && failures.of_partition(partition) == 0)
      continue;
    if (!here) {
      add_partition(*tree, partition, nullptr);
      continue;
    }
    ++*open;
    ask(here, actors::census_query{})
      .then(
        [this, tree, close, i = partition](const actors::census& x) {
          add_partition(*tree, i, &x);
          close();
        },
        [this, tree, close, i = partition](const caf::error&) {
          add_partition(*tree, i, nullptr);
          close();
        });
  }
  close();
}

void node_inspection::add_partition(NodeSupervisor& out, uint32_t partition,
                                    const actors::census* found) const {
  const auto& failures = environment_->runtime->failures();
  auto& x = *out.add_partition();
  x.set_partition(partition);
  x.set_running(found != nullptr);
  x.set_restarts(failures.of_partition(partition));
  auto restarts = failures.of_entities(partition);
  for (auto& kind : environment_->runtime->kinds().all()) {
    auto active
      = found ? found->active.find(kind.name) : std::map<std::string, uint64_t>::const_iterator{};
    auto count = found && active != found->active.end() ? active->second : 0;
    auto& entry = *x.add_kind();
    entry.set_kind(kind.name);
    entry.set_active(count);
    entry.set_restarts(restarts[kind.name]);
    x.set_entity_restarts(x.entity_restarts() + entry.restarts());
  }
  if (found)
    x.set_up_ms(static_cast<uint64_t>(found->up_ms));
}

/// Reads what was committed before the question.
void node_inspection::inspect(const InspectQuery& query, const reply_callback& then) {
  auto partition = routes().index_of(query.address());
  auto replica = environment_->replicas->at(partition);
  if (!replica) {
    then(no_leader(partition));
    return;
  }
  auto look = [this, query, then] {
    auto begun
      = nodes::state_replay::begin(*environment_->store, query.address(), query.position());
    if (!begun)
      then(failed(begun.error()));
    else
      replay(std::shared_ptr<nodes::state_replay>{std::move(*begun)}, then);
  };
  // What is there already needs no look at what was just committed.
  if (query.position() > 0
      && environment_->store->last_position(query.address()).value_or(0) >= query.position()) {
    look();
    return;
  }
  ask(replica, read_point_query{})
    .then(
      [look, then](const refusal& ready) {
        if (ready.code == OK)
          look();
        else
          then(failed(ready));
      },
      [then](const caf::error&) {
        then(failed(UNAVAILABLE, "The partition did not respond. Try again."));
      });
}

/// A few records, and then whatever else waits.
void node_inspection::replay(const std::shared_ptr<nodes::state_replay>& state,
                             const reply_callback& then) {
  auto at_end = state->step();
  if (!at_end)
    then(failed(at_end.error()));
  else if (*at_end && state->position() == 0)
    then(failed(NOT_FOUND, nodes::no_entity_text(*environment_->store, state->address())));
  else if (*at_end)
    add_row(state, then);
  else
    self_->run_delayed(std::chrono::milliseconds{0}, [this, state, then] { replay(state, then); });
}

void node_inspection::add_row(const std::shared_ptr<nodes::state_replay>& state,
                              const reply_callback& then) {
  auto partition = routes().index_of(state->address());
  auto with_row = [this, state, then, partition](const actors::entity_rows& found) {
    Reply reply;
    auto& out = *reply.mutable_admin()->mutable_inspection();
    const auto& store = *environment_->store;
    *out.mutable_actor()
      = found.rows.empty() ? passive_row(
          state->address(), store.last_position(state->address()).value_or(0), partition, self_id())
                           : to_row(store, found.rows.front(), partition, self_id());
    out.set_position(state->position());
    out.set_state(to_json(state->state().state_message()).dump());
    then(std::move(reply));
  };
  auto here = routes().here(partition);
  if (!here) {
    with_row({});
    return;
  }
  ask(here, actors::entity_rows_query{state->address(), {}, {}, 1})
    .then(with_row, [with_row](const caf::error&) { with_row({}); });
}

/// The replicas say how far their logs are committed; what is in them is read here.
void node_inspection::tail(const TailQuery& query, const reply_callback& then) {
  struct indexes {
    size_t open = 1;
    std::map<uint32_t, uint64_t> committed;
  };
  auto all = std::make_shared<indexes>();
  auto close = [this, all, query, then] {
    if (--all->open > 0)
      return;
    const auto cached = recent_.bytes();
    recent_.expire(environment_->time->steady_ms());
    Reply reply;
    *reply.mutable_admin()->mutable_tail()
      = read_tail(*environment_->store, query, all->committed, environment_->partitions, &recent_);
    if (cached != recent_.bytes())
      nodes::show_gauge(self_->home_system(), "recent-entry-bytes",
                        "Memory of the log entries that are cached for gateways and feeds.",
                        recent_.bytes());
    then(std::move(reply));
  };
  for (auto partition : led()) {
    ++all->open;
    ask(environment_->replicas->at(partition), replica_status_query{})
      .then(
        [all, close, reads = !query.cursor().empty()](const ReplicaStatus& x) {
          // The end of a log includes entries that only the followers have on disk so far.
          if (x.role() == "leader")
            all->committed[x.partition()]
              = reads ? std::min(x.commit_index(), x.readable_index()) : x.commit_index();
          close();
        },
        [close](const caf::error&) { close(); });
  }
  close();
}

template <class Order>
void node_inspection::order_entity(const Order& order, const reply_callback& then) {
  auto here = routes().here(routes().index_of(order.address));
  auto answered = [then](const answer& x) { then(x.ok() ? Reply{} : failed(x.code, x.text)); };
  auto lost = [then](const caf::error&) {
    then(failed(DEADLINE_EXCEEDED, "The partition did not respond in time. Check whether the "
                                   "operation took effect before you retry."));
  };
  ask(here, order).then(answered, lost);
}

void node_inspection::carry_out(const EntityOrder& order, const reply_callback& then) {
  if (order.what() == EntityOrder::RESTART)
    order_entity(actors::restart_request{order.address()}, then);
  else
    order_entity(actors::passivate_entity{order.address()}, then);
}

void node_inspection::inject_fault(const FaultOrder& order, const reply_callback& then) {
  if (!environment_->is_demo)
    return then(no_faults());
  if (!order.has_node() && order.address().empty())
    return then(failed(INVALID_ARGUMENT, "Name an actor or a node."));
  if (!order.has_node())
    return order_entity(actors::restart_request{order.address(), true}, then);
  // The answer must leave first, or the caller would send the order again.
  constexpr std::chrono::milliseconds answer_time{500};
  self_->run_delayed(answer_time, [] { std::raise(SIGKILL); });
  then(Reply{});
}

void node_inspection::snapshot(const reply_callback& then) {
  auto open = std::make_shared<size_t>(1);
  auto begun = std::make_shared<SnapshotBegun>();
  auto close = [open, begun, then] {
    if (--*open > 0)
      return;
    Reply reply;
    *reply.mutable_admin()->mutable_snapshot() = *begun;
    then(std::move(reply));
  };
  for (auto partition : led()) {
    ++*open;
    ask(routes().here(partition), actors::snapshot_all{})
      .then(
        [begun, close](uint64_t entities) {
          begun->set_entities(begun->entities() + entities);
          close();
        },
        [close](const caf::error&) { close(); });
  }
  for (auto& [partition, replica] : environment_->replicas->all()) {
    self_->send(replica, cut_log{});
    begun->set_logs(begun->logs() + 1);
  }
  close();
}

void node_inspection::rebuild(const RebuildOrder& order, const reply_callback& then) {
  if (order.step() == RebuildOrder::FINISH && environment_->replica_reader)
    self_->send(environment_->replica_reader, forget_copies{});
  const auto open = std::make_shared<size_t>(1);
  const auto reply = std::make_shared<Reply>();
  const auto close = [open, reply, then] {
    if (--*open == 0)
      then(*reply);
  };
  for (const auto partition : led()) {
    ++*open;
    ask(routes().here(partition),
        actors::rebuild_request{order.id(), order.target(), order.step() == RebuildOrder::START})
      .then(
        [reply, close, partition](const actors::rebuild_status& x) {
          if (x.is_known) {
            auto& out = *reply->mutable_admin()->mutable_rebuilds()->add_partition();
            out.set_partition(partition);
            out.set_is_done(x.is_done);
            out.set_rebuilt(x.rebuilt);
            out.set_failed(x.failed);
            out.set_error(x.error);
          }
          close();
        },
        [close](const caf::error&) { close(); });
  }
  close();
}

TimeConfirmation node_inspection::confirm_time(int64_t time_ms) const {
  TimeConfirmation out;
  out.set_time_ms(time_ms);
  if (environment_->clock && !environment_->clock->confirm(time_ms)) {
    out.add_differing(self_id());
    return out;
  }
  spdlog::info("an operator has confirmed the time");
  out.add_confirmed(self_id());
  return out;
}

Reply node_inspection::set_log_level(const LogLevel& x) const {
  auto level = spdlog::level::from_str(x.level());
  // What it does not know it takes for "off".
  if (level == spdlog::level::off && x.level() != "off")
    return failed(INVALID_ARGUMENT,
                  "The log level must be trace, debug, info, warning, error or off, not \""
                    + x.level().substr(0, 32) + "\".");
  spdlog::set_level(level);
  return Reply{};
}

} // namespace touchline::cluster
