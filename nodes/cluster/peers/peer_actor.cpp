#include "nodes/cluster/peers/peer_actor.hpp"

#include "actors/runtime/end_of_turn.hpp"
#include "actors/runtime/local_messages.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/parsed_message.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/application/application_name.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/peers/shown_certificate.hpp"
#include "nodes/cluster/peers/wire_origin.hpp"
#include "nodes/cluster/peers/wire_version.hpp"
#include "nodes/telemetry/program_version.hpp"

#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <optional>
#include <utility>

namespace touchline::cluster {

namespace {

/// Of the header of a message, roughly, for the bounds of a buffer.
constexpr size_t overhead_bytes = 160;

/// Begins the news of an end that puts together what comes in pieces: field 1000 of Protobuf, true,
/// which `News` does not have and everybody passes over.
constexpr std::string_view takes_pieces{"\xc0\x3e\x01", 3};

/// What takes room in a batch, roughly.
size_t bytes_of(const wire_batch& x) {
  auto bytes = x.news.size();
  for (auto& y : x.consensus)
    bytes += y.bytes.size();
  for (auto& y : x.messages)
    bytes += y.body.size();
  for (auto& y : x.requests)
    bytes += y.bytes.size();
  for (auto& y : x.replies)
    bytes += y.bytes.size();
  return bytes + overhead_bytes * (x.messages.size() + x.answers.size());
}

void pass_on(const caf::actor& to, const caf::strong_actor_ptr& from, caf::message content,
             caf::execution_unit* host) {
  caf::actor_cast<caf::abstract_actor*>(to)->enqueue(
    caf::make_mailbox_element(from, caf::make_message_id(), {}, std::move(content)), host);
}

/// The handshake has only a version. The cluster has admitted nobody without the runtime revision
/// that it uses, but only a node's own router knows that one.
revision_pair revisions_before_gossip(const peer_identity& who, const actors::router* routes) {
  if (who.version == nodes::program_version())
    return current_revisions();
  auto out = declared_revisions(revision_of_version(who.version));
  if (routes != nullptr && routes->revisions().runtime <= current_runtime_revision)
    out.runtime = std::max(out.runtime, routes->revisions().runtime);
  return out;
}

} // namespace

peer_actor::peer_actor(caf::actor_config& config,
                       std::shared_ptr<const peer_environment> environment, peer_identity who,
                       caf::actor remote)
  : event_based_actor{config},
    environment_{std::move(environment)},
    options_{environment_->options},
    who_{std::move(who)},
    remote_{std::move(remote)},
    rights_{options_.rights} {
  environment_->running->fetch_add(1);
}

peer_actor::peer_actor(caf::actor_config& config,
                       std::shared_ptr<const peer_environment> environment, wire_hello hello,
                       caf::actor gateway, std::string host, uint32_t expected, uint32_t via)
  : event_based_actor{config},
    environment_{std::move(environment)},
    options_{environment_->options},
    hello_{std::move(hello)},
    gateway_{std::move(gateway)},
    host_{std::move(host)},
    expected_{expected} {
  who_.via = via;
  if (via != 0)
    to_relay_ = gateway_;
  environment_->running->fetch_add(1);
}

caf::behavior peer_actor::make_behavior() {
  set_down_handler([this](const caf::down_msg& down) {
    if (!passed_.is_receiver(down.source)) {
      end("the connection was closed (" + to_string(down.reason) + ")");
      return;
    }
    for (auto& x : passed_.lost_with(down.source))
      answer_passed(x);
  });
  set_exit_handler([this](caf::exit_msg& exit) {
    if (exit.reason == stalled_exit)
      end(who_.name() + " has stalled", true);
    else
      default_exit_handler(this, exit);
  });
  set_default_handler([this](caf::message& content) -> caf::skippable_result {
    forward(content);
    return caf::delegated<caf::message>{};
  });
  // A partition that ends in the middle of a command leaves its caller an error; the command is
  // refused for the partition's end, and the connection lives on.
  set_error_handler([](caf::error&) {});
  if (gateway_)
    greet();
  else
    begin(std::exchange(remote_, nullptr));
  delayed_send(caf::actor{this}, std::chrono::seconds{1}, peer_tick{});
  return {
    [this](consensus_output& x) {
      auto bytes = x.bytes.size() + overhead_bytes;
      if (!active_ || !admits_replicas_ || !outbox_.has_room(bytes))
        return;
      outbox_.place_consensus(x.partition, bytes, x.may_overtake)
        .consensus.push_back({x.partition, x.to, std::move(x.bytes)});
      added();
    },
    [this](answer& x) { answer_passed(x); },
    [this](const actors::acknowledgements& x) { acknowledge_out(x); },
    [this](const peer_request& x) { return ask(x); },
    [this](const news_output& x) { tell(x.bytes); },
    [this](relay_output& x) { return pass_call(remote_, caf::make_message(std::move(x.call))); },
    [this](wire_relay& x) {
      return pass_call(is_from_other_end() ? environment_->owner : nullptr,
                       caf::make_message(relay_input{std::move(x)}));
    },
    [this](admit_replicas) { admits_replicas_ = true; },
    [this](flush_peer) {
      flush_queued_ = false;
      flush();
    },
    [this](wire_batch& x) {
      if (is_from_other_end())
        take(x);
    },
    [this](const wire_piece& x) {
      if (is_from_other_end())
        take(x);
    },
    [this](wire_receipt x) {
      if (is_from_other_end())
        receipt(x.number);
    },
    [this](receipt_tick) {
      receipt_queued_ = false;
      send_receipt(receipts_.take_overdue());
    },
    [this](peer_tick) { expire(); }};
}

void peer_actor::on_exit() {
  end("this process closed the connection");
  // It outlives the relayed connections that it carries, and would remember each.
  if (to_relay_)
    demonitor(std::exchange(to_relay_, nullptr));
  environment_->running->fetch_sub(1);
}

void peer_actor::greet() {
  hello_.connection = caf::actor{this};
  hello_.birth = environment_->birth;
  hello_.partitions
    = hello_.birth != 0 && environment_->routes ? environment_->routes->partitions() : 0;
  // It may end before it answers, and CAF would not say so.
  monitor(gateway_);
  request(gateway_, std::chrono::milliseconds{options_.handshake_ms},
          who_.via == 0 ? caf::make_message(hello_)
                        : caf::make_message(relay_output{{expected_, hello_}}))
    .then([this](const wire_welcome& x) { welcomed(x); },
          [this](const caf::error& why) { end("it did not respond (" + to_string(why) + ")"); });
}

void peer_actor::welcomed(const wire_welcome& x) {
  const auto [version, application] = parse_wire_version(x.version);
  who_ = {x.cluster, x.node, x.incarnation, version, x.partitions, x.birth, who_.via};
  // Also if it accepts this process: releases before 0.3.0 do not check the application.
  if (const auto wrong = nodes::check_application_name(application, who_.name() + " at " + host_)) {
    spdlog::warn("{}", *wrong);
    end(*wrong);
    return;
  }
  if (!x.refused.empty()) {
    spdlog::warn("{} rejected this process: {}", who_.name(), x.refused);
    // The connection never became active, so `end` tells nobody.
    if (hello_.node != 0)
      anon_send(environment_->owner, peer_down{who_, address(), x.refused});
    end(x.refused);
    return;
  }
  if (!hello_.cluster.empty() && x.cluster != hello_.cluster) {
    end(who_.name() + " belongs to the cluster " + x.cluster + ", but this process belongs to "
        + hello_.cluster);
    return;
  }
  // A name can still resolve to an address that another node has taken over.
  if (expected_ != 0 && x.node != expected_) {
    end(who_.name() + " answered at the address of node " + std::to_string(expected_));
    return;
  }
  hello_.connection = nullptr;
  // A relay has checked the certificates of both ends.
  if (!x.connection || who_.via != 0 || !uses_certificates(home_system())) {
    enter(x.connection);
    return;
  }
  ask_certificate(this, x.connection->node(), [this, remote = x.connection](auto& shown) {
    if (auto wrong = wrong_certificate(who_.cluster, who_.node, host_, shown); wrong.empty()) {
      enter(remote);
    } else {
      spdlog::warn("{} failed authentication: {}", who_.name(), wrong);
      end(wrong);
    }
  });
}

/// One hop of the handshake of a relayed connection.
caf::result<wire_welcome> peer_actor::pass_call(const caf::actor& to, caf::message call) {
  if (!to)
    return caf::make_error(caf::sec::cannot_connect_to_node);
  auto promise = make_response_promise();
  request(to, std::chrono::milliseconds{options_.handshake_ms}, std::move(call))
    .then([promise](wire_welcome& x) mutable { promise.deliver(std::move(x)); },
          [promise](caf::error& why) mutable { promise.deliver(std::move(why)); });
  return promise;
}

void peer_actor::enter(const caf::actor& remote) {
  begin(remote);
  if (active_)
    send(environment_->owner, peer_up{who_, caf::actor{this}});
}

void peer_actor::begin(caf::actor remote) {
  remote_ = std::move(remote);
  if (!remote_) {
    end("the peer did not complete the handshake");
    return;
  }
  monitor(remote_);
  revisions_ = revisions_before_gossip(who_, environment_->routes);
  environment_->ends->add(id(), remote_, who_.node != 0);
  active_ = true;
  is_called_ = !gateway_;
  gateway_ = nullptr;
  if (!is_called_) {
    tell({});
    return;
  }
  send(environment_->owner, peer_up{who_, caf::actor{this}});
  // By the time that it sends something, for a failover above all.
  if (who_.node == 0) {
    rights_.prepare(now_ms());
    ask_for_rights();
  }
}

/// Everybody who waits is told. Idempotent.
void peer_actor::end(const std::string& why, bool is_stalled) {
  environment_->ends->remove(id());
  auto was_active = std::exchange(active_, false);
  gateway_ = nullptr;
  hello_.connection = nullptr;
  remote_ = nullptr;
  // A partition outlives many programs, and would remember each.
  for (const auto& receiver : passed_.receivers())
    demonitor(receiver);
  auto lost = "The connection to " + who_.name() + " was lost: " + why
              + ". The command may or may not have taken effect; retry it with the same id.";
  for (auto& [token, x] : std::exchange(commands_, {}))
    if (auto to = caf::actor_cast<caf::actor>(x.sender))
      send(to, refused(x.id, x.request, {UNAVAILABLE, lost}));
  for (auto& [token, x] : std::exchange(requests_, {}))
    x.promise.deliver(failed(UNAVAILABLE, "The connection to " + who_.name() + " was lost."));
  if (was_active)
    anon_send(environment_->owner, peer_down{who_, address(), why, is_stalled});
  quit(caf::make_error(caf::sec::runtime_error, why));
}

// -- out ------------------------------------------------------------------------------------------

/// Later news replace those that have not left, unless they have nothing but what this end can do.
void peer_actor::tell(const std::string& news) {
  if (!active_)
    return;
  auto bytes = std::string{takes_pieces} + news;
  auto& waiting = outbox_.place_urgent(bytes.size()).news;
  if (!news.empty() || waiting.empty())
    waiting = std::move(bytes);
  added();
}

void peer_actor::added() {
  if (outbox_.is_full())
    flush();
  else if (!std::exchange(flush_queued_, true))
    actors::at_end_of_turn(actors::turn_stage::output,
                           [self = caf::actor{this}] { caf::anon_send(self, flush_peer{}); });
}

void peer_actor::flush() {
  while (active_) {
    auto next = outbox_.next(takes_pieces_, now_ms());
    if (!next)
      return;
    std::visit([this](auto& x) { send(remote_, std::move(x)); }, *next);
  }
}

void peer_actor::receipt(uint64_t number) {
  outbox_.confirm(number, now_ms());
  flush();
}

void peer_actor::refuse(const caf::strong_actor_ptr& to, const header& head, const refusal& why) {
  if (head.from_outside() && to)
    send(caf::actor_cast<caf::actor>(to), refused(head.id, head.request, why));
}

/// A message of the catalogue for an entity that lives at the other end.
void peer_actor::forward(const caf::message& content) {
  auto number = number_of_message(content);
  if (number == 0)
    return;
  const auto& head = content.get_as<header>(0);
  auto from = current_sender();
  if (!active_) {
    refuse(from, head, {UNAVAILABLE, "There is no connection to " + who_.name() + " yet."});
    return;
  }
  const auto revision = revisions_.application;
  // Commands are always linearizable, also on older nodes.
  const auto is_linearizable
    = head.is_linearizable && catalogue_data::find(number)->mode == message_mode::read;
  if (auto why = is_linearizable && !confirms_reads(revision)
                   ? "does not support linearizable reads"
                   : unfit_for_revision(revisions_, *body_of_message(content), head.from_outside());
      !why.empty()) {
    refuse(from, head,
           {UNSUPPORTED,
            "The older version on " + who_.name() + ' ' + why + ". Upgrade that node first."});
    return;
  }
  wire_message x{head, number, body_of_message(content)->SerializeAsString()};
  // It would take that for a part of the message, and the same command for another one.
  if (carries_origin(revision))
    add_origin(head.by, x.body);
  if (is_linearizable)
    add_linearizable(x.body);
  if (head.call != 0)
    add_call(head.call, x.body);
  auto bytes = x.body.size() + x.head.to.size() + x.head.id.size() + overhead_bytes;
  // What nodes say to each other for their groups shares the buffer, and must find room.
  constexpr size_t share = 4;
  if (!outbox_.has_room(bytes, share) || commands_.size() >= options_.max_pending) {
    refuse(from, head,
           {OVERLOADED,
            "Too many messages are queued for " + who_.name() + ". Retry in a few seconds."});
    return;
  }
  if (head.from_outside()) {
    x.head.request = ++last_token_;
    commands_.emplace(last_token_, pending_command{std::move(from), head.request, head.id,
                                                   now_ms() + options_.request_ms});
  }
  outbox_.place(bytes).messages.push_back(std::move(x));
  added();
}

/// The answer of a partition of this process to a command of the other end.
void peer_actor::answer_passed(answer& x) {
  passed_.answered(x.request);
  if (who_.node != 0 || view_.take(x, rights_.may_do_all() ? nullptr : &rights_.grant()))
    answer_out(x);
}

void peer_actor::answer_out(answer& x) {
  if (!active_)
    return;
  auto bytes = x.body.size() + x.text.size() + x.id.size() + overhead_bytes / 2;
  outbox_.place(bytes).answers.push_back(std::move(x));
  added();
}

void peer_actor::acknowledge_out(const actors::acknowledgements& x) {
  size_t bytes = 0;
  for (auto& entry : x.entries)
    bytes += entry.from.size() + entry.to.size() + 16;
  if (!active_ || !outbox_.has_room(bytes))
    return;
  auto& to = outbox_.place(bytes).acknowledgements;
  to.insert(to.end(), x.entries.begin(), x.entries.end());
  added();
}

caf::result<Reply> peer_actor::ask(const peer_request& x) {
  if (!active_)
    return failed(UNAVAILABLE, "There is no connection to " + who_.name() + ".");
  auto bytes = x.body.SerializeAsString();
  if (!outbox_.has_room(bytes.size()) || requests_.size() >= options_.max_pending)
    return failed(OVERLOADED,
                  "Too many messages are queued for " + who_.name() + ". Retry in a few seconds.");
  auto promise = make_response_promise();
  requests_.emplace(++last_token_, pending_request{promise, now_ms() + options_.request_ms});
  outbox_.place(bytes.size() + overhead_bytes).requests.push_back({last_token_, std::move(bytes)});
  // A node handles a batch's commands before its requests, and so with the earlier credentials.
  if (x.body.who().introduces())
    outbox_.end_batch();
  added();
  return promise;
}

// -- in -------------------------------------------------------------------------------------------

/// Actors of other connections can be addressed as well.
bool peer_actor::is_from_other_end() {
  return remote_ && current_sender()
         && caf::actor_cast<caf::actor_addr>(current_sender()) == remote_.address();
}

void peer_actor::take(wire_batch& x) {
  if (!active_)
    return;
  const auto bytes = bytes_of(x);
  take_content(x);
  note_received(x.number, bytes);
}

void peer_actor::take(const wire_piece& x) {
  if (!active_)
    return;
  std::optional<wire_batch> whole;
  if (!pieces_.take(x, whole)) {
    end("a message that it sent in chunks cannot be reassembled");
    return;
  }
  if (whole)
    take_content(*whole);
  note_received(x.number, x.bytes.size());
}

void peer_actor::take_content(wire_batch& x) {
  for (auto& message : x.consensus)
    take_consensus(message);
  for (auto& message : x.messages)
    take_message(message);
  for (auto& reply : x.answers)
    take_answer(reply);
  // Between entities: programs have none.
  if (who_.node != 0 && !x.acknowledgements.empty() && environment_->routes) {
    std::unordered_map<uint32_t, actors::acknowledgements> by_partition;
    for (auto& entry : x.acknowledgements)
      by_partition[environment_->routes->index_of(entry.from)].entries.push_back(std::move(entry));
    for (auto& [partition, entries] : by_partition)
      if (auto here = environment_->routes->here(partition))
        send(here, std::move(entries));
  }
  for (auto& call : x.requests)
    take_request(call);
  for (auto& call : x.replies)
    take_reply(call);
  if (!x.news.empty())
    take_news(x.news);
}

void peer_actor::take_news(const std::string& bytes) {
  news_input input{who_, {}};
  if (!input.news.ParseFromString(bytes))
    return;
  if (input.news.time_ms() != 0)
    revisions_.runtime = std::max(declared_revisions(revisions_.application).runtime,
                                  runtime_revision_of(input.news));
  // The end that called is listening from here on.
  if (bytes.starts_with(takes_pieces) && !std::exchange(takes_pieces_, true) && is_called_)
    tell({});
  send(environment_->owner, std::move(input));
}

/// Flow control needs no receipt for each batch.
void peer_actor::note_received(uint64_t number, size_t bytes) {
  if (receipts_.note(number, bytes))
    send_receipt(receipts_.take());
  else if (!std::exchange(receipt_queued_, true))
    delayed_send(caf::actor{this}, std::chrono::milliseconds{receipt_schedule::delay_ms},
                 receipt_tick{});
}

void peer_actor::send_receipt(std::optional<uint64_t> number) {
  if (active_ && number)
    send(remote_, wire_receipt{*number});
}

void peer_actor::take_consensus(wire_consensus& x) {
  if (!admits_replicas_ || x.to != environment_->self || x.partition >= max_partitions)
    return;
  if (auto replica = environment_->replicas->at(x.partition))
    send(replica, consensus_input{std::move(x.bytes)});
  else
    send(environment_->owner, missing_replica{x.partition});
}

/// For an entity of this process. What a client sends goes on to the node that leads; what a node
/// sends does not: it knows better by the time that it tries again.
void peer_actor::take_message(wire_message& x) {
  auto is_program = who_.node == 0;
  if (is_program) {
    x.head.from.clear();
    x.head.sequence = x.head.previous = 0;
  }
  const auto* info = catalogue_data::find(x.number);
  auto parsed = info ? parsed_message::parse(*info, x.body) : std::nullopt;
  if (!info || !parsed) {
    refuse_other_end(x.head, {INVALID_ARGUMENT, "The message is not in this version's catalogue."});
    return;
  }
  auto& body = parsed->body();
  if (auto wrong = is_program ? check_program_header(x.head) : std::nullopt) {
    refuse_other_end(x.head, *wrong);
    return;
  }
  auto waits = is_program && rights_.must_wait(now_ms(), environment_->unguarded_ms);
  ask_for_rights();
  if (waits) {
    if (!rights_.hold(x))
      refuse_other_end(x.head, {OVERLOADED, "This node is overloaded. Retry in a few seconds."});
    return;
  }
  if (auto wrong = is_program ? rights_.check_message(x.head, *info, body) : std::nullopt) {
    refuse_other_end(x.head, *wrong);
    return;
  }
  x.head.is_linearizable = take_linearizable(body);
  const auto call = take_call(body);
  x.head.call = x.head.from_outside() ? 0 : call;
  x.head.by = take_origin(body);
  if (is_program && environment_->entity_time)
    program_time::stamp(*environment_->entity_time, x.head);
  if (is_program && !rights_.is_node())
    x.head.by = origin_of_program(x.head.by, rights_.grant(), rights_.may_do_all());
  auto* routes = environment_->routes;
  auto partition = routes ? routes->index_of(x.head.to) : 0;
  caf::actor to;
  if (routes)
    to = is_program ? routes->at(partition) : routes->here(partition);
  if (!to) {
    refuse_other_end(x.head,
                     {UNAVAILABLE, "Partition " + std::to_string(partition)
                                     + " has no leader that this node knows of. Either an election "
                                       "is in progress or the partition has lost its quorum."});
    return;
  }
  if (is_program && !view_.ask(x.head, *info, body, now_ms())) {
    refuse_other_end(x.head, {OVERLOADED, "This node is overloaded. Retry in a few seconds."});
    return;
  }
  if (x.head.from_outside() && passed_.note(x.head, to.address(), now_ms()))
    monitor(to);
  // Entities are answered with acknowledgements, to their partition.
  auto answer_to = x.head.from_outside() ? caf::actor_cast<caf::strong_actor_ptr>(ctrl()) : nullptr;
  pass_on(to, answer_to, std::move(*parsed).with_header(std::move(x.head)), context());
}

void peer_actor::refuse_other_end(const header& head, const refusal& why) {
  if (!head.from_outside())
    return;
  auto out = refused(head.id, head.request, why);
  answer_out(out);
}

void peer_actor::take_answer(answer& x) {
  auto at = commands_.find(x.request);
  if (at == commands_.end())
    return;
  x.request = at->second.request;
  if (auto to = caf::actor_cast<caf::actor>(at->second.sender))
    send(to, std::move(x));
  commands_.erase(at);
}

void peer_actor::take_request(wire_call& x) {
  serve_request question{who_, {}};
  if (!question.body.ParseFromString(x.bytes)) {
    respond(x.number,
            failed(INVALID_ARGUMENT, "This node's version does not support the request."));
    return;
  }
  if (who_.node == 0) {
    auto& body = question.body;
    // From here on it sends and asks on behalf of this one.
    if (body.admin().has_who_am_i() && body.who().introduces())
      rights_.introduce(body.who());
    auto waits = rights_.must_wait(body, now_ms(), environment_->unguarded_ms);
    ask_for_rights();
    if (waits) {
      if (!rights_.hold(x))
        respond(x.number, failed(OVERLOADED, "This node is overloaded. Retry in a few seconds."));
      return;
    }
    if (body.who().token().empty())
      body.mutable_who()->set_token(rights_.shown().token());
    if (auto wrong = rights_.check_question(body)) {
      respond(x.number, failed(wrong->code, wrong->text));
      return;
    }
    if (body.begun_until_ms() != 0 && environment_->entity_time)
      body.set_begun_until_ms(
        program_time_.begun_until_ms(*environment_->entity_time, body.begun_until_ms()));
    if (body.has_gateway()) {
      body.mutable_gateway()->set_grant(rights_.grant().SerializeAsString());
      body.mutable_gateway()->set_is_operator(rights_.may_do_all());
    }
  }
  serve(x.number, std::move(question));
}

void peer_actor::serve(uint64_t number, serve_request question) {
  auto is_about_rights = who_.node == 0 && question.body.admin().has_who_am_i();
  auto learn = [this, is_about_rights, token = question.body.who().token()](const Reply& reply) {
    if (is_about_rights)
      take_held(rights_.learn(token, reply, now_ms(), environment_->unguarded_ms));
  };
  request(environment_->owner, std::chrono::milliseconds{options_.request_ms}, std::move(question))
    .then(
      [this, number, learn](const Reply& reply) {
        learn(reply);
        respond(number, reply);
      },
      [this, number, learn](const caf::error&) {
        auto busy
          = failed(UNAVAILABLE, "The node is busy or shutting down. Retry in a few seconds.");
        learn(busy);
        respond(number, busy);
      });
}

void peer_actor::respond(uint64_t number, const Reply& reply) {
  if (!active_)
    return;
  auto bytes = reply.SerializeAsString();
  if (!outbox_.has_room(bytes.size()))
    bytes = failed(OVERLOADED,
                   "Too many messages are queued for " + who_.name() + ". Retry in a few seconds.")
              .SerializeAsString();
  const auto size = bytes.size() + overhead_bytes;
  (reply.has_content() ? outbox_.place_bulk(size) : outbox_.place(size))
    .replies.push_back({number, std::move(bytes)});
  added();
}

void peer_actor::take_reply(const wire_call& x) {
  auto at = requests_.find(x.number);
  if (at == requests_.end())
    return;
  Reply reply;
  if (!reply.ParseFromString(x.bytes))
    reply = failed(DAMAGED, "The reply from " + who_.name() + " cannot be parsed.");
  at->second.promise.deliver(std::move(reply));
  requests_.erase(at);
}

/// Nobody waits for ever, even for an end that takes part in everything but answers.
void peer_actor::expire() {
  auto now = now_ms();
  if (active_ && who_.node == 0 && is_called_) {
    rights_.renew(now);
    ask_for_rights();
  }
  view_.expire(now);
  passed_.expire(now);
  std::erase_if(commands_, [&](auto& entry) {
    auto& x = entry.second;
    if (now < x.until_ms)
      return false;
    if (auto to = caf::actor_cast<caf::actor>(x.sender))
      send(to, refused(x.id, x.request,
                       {UNAVAILABLE,
                        "The reply from " + who_.name()
                          + " did not arrive in time. Retry the command with the same id."}));
    return true;
  });
  for (auto at = requests_.begin(); at != requests_.end();) {
    if (now < at->second.until_ms) {
      ++at;
      continue;
    }
    at->second.promise.deliver(
      failed(UNAVAILABLE, "The request to " + who_.name() + " timed out."));
    at = requests_.erase(at);
  }
  // Also before it is active: a handshake may take longer than a tick.
  delayed_send(caf::actor{this}, std::chrono::seconds{1}, peer_tick{});
}

// -- what a program may do ------------------------------------------------------------------------

/// Asks this node, if there is something to ask.
void peer_actor::ask_for_rights() {
  auto who = rights_.next_question();
  if (!who)
    return;
  serve_request question{who_, {}};
  question.body.mutable_admin()->set_who_am_i(true);
  *question.body.mutable_who() = *who;
  auto learn = [this, token = who->token()](const Reply& reply) {
    take_held(rights_.answered(token, reply, now_ms(), environment_->unguarded_ms));
  };
  request(environment_->owner, std::chrono::milliseconds{options_.request_ms}, std::move(question))
    .then(learn, [learn](const caf::error&) {
      learn(failed(UNAVAILABLE, "The node is busy or shutting down. Retry in a few seconds."));
    });
}

/// After every answer about rights.
void peer_actor::take_held(held_work held) {
  ask_for_rights();
  for (auto& x : held.messages)
    if (held.refused)
      refuse_other_end(x.head, {UNAVAILABLE, *held.refused});
    else
      take_message(x);
  for (auto& x : held.calls)
    if (held.refused)
      respond(x.number, failed(UNAVAILABLE, *held.refused));
    else
      take_request(x);
}

} // namespace touchline::cluster
