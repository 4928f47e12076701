#include "nodes/cluster/admin/operator_desk.hpp"

#include "actors/runtime/operations/operations.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/admin/top_ranking.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/security/authentication.hpp"
#include "touchline/signing.hpp"

#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

#include <sys/resource.h>
#include <unistd.h>

namespace touchline::cluster {

namespace {

/// How often the desk looks after its messages to entities, and the pause before one that was
/// refused for now is sent again.
constexpr int64_t chase_ms = 50;
constexpr int64_t retry_ms = 2 * chase_ms;

/// A node that is alone has no address: nobody reaches it.
bool is_on_loopback(const ClusterMap& map) {
  return std::ranges::all_of(
    map.node(), [](auto& node) { return node.host().empty() || nodes::is_loopback(node.host()); });
}

std::string wrong_with(const AdminRequest& x) {
  if (x.has_actors())
    return check_pattern(x.actors().pattern());
  if (x.has_top()) {
    const auto unknown = check_top(x.top());
    return unknown.empty() ? check_pattern(x.top().pattern()) : unknown;
  }
  if (x.has_metrics())
    return check_pattern(x.metrics().pattern());
  if (x.has_tail())
    return check_pattern(x.tail().pattern());
  return {};
}

/// What programs say of themselves, as it may be kept and shown: short, and no control characters.
std::string on_record(std::string text) {
  auto is_utf8 = count_code_points(text).has_value();
  for (auto& x : text) {
    auto byte = static_cast<unsigned char>(x);
    if (byte < ' ' || byte == 0x7f || (byte >= 0x80 && !is_utf8))
      x = '?';
  }
  if (text.size() <= actors::max_audit_text_bytes)
    return text;
  // Between two characters.
  auto end = actors::max_audit_text_bytes;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80)
    --end;
  return text.substr(0, end);
}

/// On Linux this is about the calling thread alone. What fails is no harm.
void give_way() {
  constexpr int behind_the_others = 10;
  ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), behind_the_others);
}

} // namespace

operator_desk::operator_desk(caf::actor_config& config,
                             std::shared_ptr<node_environment> environment, caf::actor node)
  : event_based_actor{config},
    environment_{std::move(environment)},
    connections_{environment_->connections},
    node_{std::move(node)},
    inspection_{std::make_unique<node_inspection>(this, environment_, node_)},
    gate_{environment_->authority_file, environment_->cluster,
          environment_->shared_certificate_host},
    sender_{routes(), *environment_->time, retry_ms,
            [this](const caf::actor& to, caf::message content) {
              caf::actor_cast<caf::abstract_actor*>(to)->enqueue(
                caf::make_mailbox_element(ctrl(), caf::make_message_id(), {}, std::move(content)),
                context());
            }} {
  // The store outlives this actor.
  connections_->running->fetch_add(1);
}

caf::behavior operator_desk::make_behavior() {
  give_way();
  set_error_handler([](caf::error&) {});
  if (!environment_->alone)
    remember_operators();
  return {[this](serve_request& x) { return serve(x); },
          [this](const answer& x) { take_answer(x); }};
}

void operator_desk::on_exit() {
  node_ = nullptr;
  inspection_ = nullptr;
  sender_.give_up();
  waiting_for_operators_.clear();
  connections_->running->fetch_sub(1);
}

// -- who asks -------------------------------------------------------------------------------------

caf::result<Reply> operator_desk::serve(serve_request& x) {
  // Connections learn what they may do in passing, and keep nobody from asking for more.
  auto most = x.body.admin().has_who_am_i() ? max_introductions : max_desk_tasks;
  if (tasks_ >= most)
    return failed(OVERLOADED,
                  "This node is handling too many operator requests. Retry in a few seconds.");
  if (auto wrong = wrong_with(x.body.admin()); !wrong.empty())
    return failed(INVALID_ARGUMENT, wrong);
  ++tasks_;
  auto it = std::make_shared<task>();
  it->request = std::move(x);
  it->promise = make_response_promise();
  // Another node has asked who asks.
  if (it->request.who.node != 0) {
    inspection_->find(it->request.body.admin(),
                      [this, it](Reply reply) { deliver(it, std::move(reply)); });
    return it->promise;
  }
  request(node_, std::chrono::milliseconds{node_patience_ms}, map_query{})
    .then(
      [this, it](ClusterMap& map) {
        it->map = std::move(map);
        admit(it);
      },
      [this, it](const caf::error&) {
        deliver(it,
                failed(UNAVAILABLE, "The node is busy or shutting down. Retry in a few seconds."));
      });
  return it->promise;
}

void operator_desk::admit(const task_ptr& x) {
  const auto& body = x->request.body;
  // Everybody may know, also before the cluster is founded, and nobody waits for the audit to hear
  // that it has no leader.
  if (body.admin().has_statuses()) {
    admitted(x);
    return;
  }
  auto key = nodes::identity_key::of_bytes(x->map.identity_key());
  if (!key) {
    deliver(x, failed(UNAVAILABLE, "This node has not joined its cluster yet. Try again."));
    return;
  }
  x->key = std::move(key);
  switch (body.admin().question_case()) {
    case AdminRequest::kChallenge:
    case AdminRequest::kProof:
      introduce(x);
      return;
    case AdminRequest::kLogIn:
      give_credential(x, credential_issuer{*x->key}.log_in(body.admin().log_in()));
      return;
    case AdminRequest::kActivation:
      give_credential(x, credential_issuer{*x->key}.activate(body.admin().activation()));
      return;
    default:
      break;
  }
  const auto& token = body.who().token();
  if (token.empty())
    admit_nobody(x);
  else if (!is_session(token))
    admit_account(x);
  else
    admit_holder(x);
}

/// A certificate without a role gives no rights, but a name.
void operator_desk::admit_holder(const task_ptr& x) {
  auto holder = read_session(*x->key, x->request.body.who().token(), environment_->time->now_ms());
  if (!holder) {
    deliver(x, failed(holder.error()));
    return;
  }
  // Not the account of the same name.
  Grant grant;
  grant.set_account("certificate:" + holder->name);
  grant.set_role(holder->role);
  x->authority = authority_of(grant);
  x->authority.set_name(holder->name);
  x->authority.set_is_node(holder->is_node);
  if (holder->role == ROLE_UNSPECIFIED)
    admit_nobody(x);
  else
    admitted(x);
}

/// A token is valid as long as the identity context says so.
void operator_desk::admit_account(const task_ptr& x) {
  const auto query
    = nodes::query_for_token(*x->key, x->request.body.who().token(), environment_->time->now_ms());
  if (!query) {
    deliver(x, failed(query.error()));
    return;
  }
  ask_entity(to_entity("token", query->number, query->body, [this, x](const answer& reply) {
    auto grant = read_identity<Grant>(reply);
    if (!grant) {
      deliver(x, failed(grant.error()));
      return;
    }
    x->authority = authority_of(*grant);
    if (is_service(grant->account()) && !x->request.body.admin().has_who_am_i())
      finish(x, failed(beyond_service_token(grant->account(), "this request")));
    else
      admitted(x);
  }));
}

/// Without operators there is nobody to ask for leave: whoever runs the cluster on his own machine
/// may do everything, and so may the commands that know no accounts.
void operator_desk::admit_nobody(const task_ptr& x) {
  // Its directory's owner shows that he can read the key; everybody else of the machine is nobody.
  if (environment_->alone) {
    x->authority.set_note(
      "To use this node, you need an account or read access to its data directory.");
    admitted(x);
    return;
  }
  find_operators([this, x](const found_operators& found) {
    auto local = is_on_loopback(x->map);
    auto why = found ? std::string{} : "The list of operators cannot be read: " + found.error();
    if (!found && need_of(x->request.body) == need::act) {
      deliver(x, failed(UNAVAILABLE, why));
      return;
    }
    x->authority.set_unknown(!found);
    x->authority.set_unguarded(found && found->operators().empty());
    if (!found) {
      // Nobody is let in because the list of those who may cannot be read. Where there were none
      // when it could, there are none now: who asks locally may see why.
      x->authority.set_may_look(local && connections_->unguarded_ms != 0);
      x->authority.set_note(why);
    } else if (found->operators().empty() && (local || !x->request.body.has_admin())) {
      x->authority.set_role("operator");
      x->authority.set_may_look(true);
      x->authority.set_may_act(true);
      x->authority.set_note("Everyone has operator rights, because the cluster listens only on "
                            "loopback and no account has the operator role.");
    }
    admitted(x);
  });
}

/// Asked once for all who wait.
void operator_desk::find_operators(operators_callback then) {
  waiting_for_operators_.push_back(std::move(then));
  if (waiting_for_operators_.size() > 1)
    return;
  auto question = to_entity("operators", AuditGet{}, [this](const answer& reply) {
    tl::expected<AuditSummary, std::string> found;
    if (!reply.ok() || !found->ParseFromString(reply.body))
      found = tl::unexpected{reply.ok() ? "the reply cannot be parsed" : reply.text.text()};
    else
      connections_->unguarded_ms = found->operators().empty() ? now_ms() : 0;
    for (auto& tell : std::exchange(waiting_for_operators_, {}))
      tell(found);
  });
  // Whoever asks for something else does not wait for an audit that nobody leads.
  if (environment_->leaders->is_lost(routes().index_of(question.head.to), now_ms()))
    question.patience_ms = retry_ms;
  ask_entity(std::move(question));
}

/// So that it is known whether there are any when the audit cannot say so any more.
void operator_desk::remember_operators() {
  constexpr std::chrono::seconds interval{10};
  run_delayed(interval, [this] {
    find_operators([](const found_operators&) {});
    remember_operators();
  });
}

template <class Message>
void operator_desk::give_credential(const task_ptr& x,
                                    const credential_request<Message>& question) {
  if (!question) {
    deliver(x, failed(question.error()));
    return;
  }
  ask_entity(
    to_entity(question->id, question->message,
              [this, x, reply = question->reply](const answer& a) { deliver(x, reply(a)); }));
}

void operator_desk::admitted(const task_ptr& x) {
  x->authority.set_node(self_id());
  x->authority.set_cluster(environment_->cluster);
  x->authority.set_is_demo(environment_->is_demo);
  if (auto refused = check_authority(x->authority, need_of(x->request.body)))
    finish(x, failed(*refused));
  else if (x->request.body.admin().tail().open_only() && x->authority.name().empty()
           && !x->authority.unguarded())
    finish(
      x, failed(UNAUTHENTICATED,
                "This cluster requires authentication. Sign in, or present a client certificate."));
  else if (x->request.body.admin().question_case() == AdminRequest::kInvitation)
    give_credential(x, credential_issuer{*x->key}.show_invitation(
                         x->request.body.admin().invitation(), x->authority));
  else
    perform(x);
}

void operator_desk::introduce(const task_ptr& x) {
  const auto& admin = x->request.body.admin();
  auto now = environment_->time->now_ms();
  Reply reply;
  if (admin.has_challenge()) {
    reply.mutable_admin()->mutable_challenge()->set_challenge(gate_.draw_challenge(now));
  } else if (auto session = gate_.open(admin.proof(), *x->key, now)) {
    *reply.mutable_admin()->mutable_session() = std::move(*session);
  } else {
    spdlog::warn("a client failed certificate authentication: {}", session.error().text);
    reply = failed(session.error());
  }
  deliver(x, std::move(reply));
}

// -- the answer -----------------------------------------------------------------------------------

void operator_desk::perform(const task_ptr& x) {
  const auto& body = x->request.body;
  if (!body.has_admin()) {
    if (body.has_partition() && !routes().here(body.partition().partition()))
      to_leader(x, body.partition().partition());
    else
      to_own_node(x);
    return;
  }
  const auto& admin = body.admin();
  if (is_for_one_gateway(admin))
    return inspection_->find(admin, [this, x](Reply reply) { finish(x, std::move(reply)); });
  switch (admin.question_case()) {
    case AdminRequest::kWhoAmI:
    case AdminRequest::kNote:
      finish(x, Reply{});
      return;
    case AdminRequest::kInspect:
    case AdminRequest::kOrder:
      to_leader(x, routes().index_of(address_of(admin)));
      return;
    case AdminRequest::kFault:
      if (!environment_->is_demo)
        return finish(x, no_faults());
      if (!admin.fault().has_node())
        return to_leader(x, routes().index_of(address_of(admin)));
      [[fallthrough]];
    case AdminRequest::kLogLevel: {
      auto node = admin.has_fault() ? admin.fault().node() : admin.log_level().node();
      if (node == self_id())
        inspection_->find(admin, [this, x](Reply reply) { finish(x, std::move(reply)); });
      else if (!find_node(x->map, node))
        finish(x, failed(NOT_FOUND, "There is no node " + std::to_string(node) + "."));
      // The caller would retry UNAVAILABLE until the node is back, and then kill it again.
      else if (admin.has_fault() && !environment_->peers->at(node))
        finish(x, failed(CONFLICT, "Node " + std::to_string(node)
                                     + " is not running. Run `nodes` to see which are."));
      else
        to_node(x, environment_->peers->at(node));
      return;
    }
    case AdminRequest::kConfirmTime:
      x->request.body.mutable_admin()->mutable_confirm_time()->set_time_ms(
        environment_->time->now_ms());
      gather(x);
      return;
    case AdminRequest::QUESTION_NOT_SET:
      finish(x, failed(UNSUPPORTED, "This node's version does not support the request."));
      return;
    default:
      gather(x);
  }
}

/// Asks every node, and this one, the same.
void operator_desk::gather(const task_ptr& x) {
  auto all = std::make_shared<round>();
  Request onward;
  *onward.mutable_admin() = x->request.body.admin();
  onward.set_forwarded(true);
  all->then = [this, x](round& answers) {
    auto reply = merge_replies(x->request.body.admin(), answers.replies);
    // Accounts are for operators.
    if (reply.admin().has_tail() && !x->authority.may_act()) {
      auto& records = *reply.mutable_admin()->mutable_tail()->mutable_record();
      records.erase(std::remove_if(records.begin(), records.end(),
                                   [](auto& y) { return is_for_operators(y.address()); }),
                    records.end());
      Grant who;
      if (!x->authority.unguarded() && who.ParseFromString(x->authority.grant()))
        conceal_tail(who, *reply.mutable_admin()->mutable_tail());
    }
    for (auto node : answers.unreached)
      reply.mutable_admin()->add_unreached(node);
    finish(x, std::move(reply));
  };
  for (auto& node : x->map.node()) {
    if (node.id() == self_id())
      continue;
    auto peer = environment_->peers->at(node.id());
    if (!peer) {
      all->unreached.push_back(node.id());
      continue;
    }
    ++all->open;
    request(peer, std::chrono::milliseconds{node_patience_ms}, peer_request{onward})
      .then(
        [all, id = node.id()](Reply& reply) {
          if (reply.code() == 0)
            all->replies.push_back(std::move(reply));
          else
            all->unreached.push_back(id);
          all->done();
        },
        [all, id = node.id()](const caf::error&) {
          all->unreached.push_back(id);
          all->done();
        });
  }
  inspection_->find(onward.admin(), [this, all](Reply reply) {
    if (reply.code() == 0)
      all->replies.push_back(std::move(reply));
    else
      all->unreached.push_back(self_id());
    all->done();
  });
}

void operator_desk::to_leader(const task_ptr& x, uint32_t partition) {
  if (partition < environment_->partitions && routes().here(partition)) {
    inspection_->find(x->request.body.admin(),
                      [this, x](Reply reply) { finish(x, std::move(reply)); });
    return;
  }
  auto leader = partition < environment_->partitions ? routes().at(partition) : caf::actor{};
  // Who leads nothing is led by the node itself, as far as the routes know.
  if (!leader || leader == node_)
    finish(x, no_leader(partition));
  else
    to_node(x, leader);
}

void operator_desk::to_node(const task_ptr& x, const caf::actor& peer) {
  if (!peer) {
    finish(x, failed(UNAVAILABLE, "The node is not connected. Retry in a few seconds."));
    return;
  }
  auto onward = x->request.body;
  onward.clear_who();
  onward.set_forwarded(true);
  request(peer, std::chrono::milliseconds{2 * node_patience_ms}, peer_request{std::move(onward)})
    .then([this, x](Reply& reply) { finish(x, std::move(reply)); },
          [this, x](const caf::error&) {
            finish(x, failed(DEADLINE_EXCEEDED, "The node did not respond in time. Check whether "
                                                "the operation took effect before you retry."));
          });
}

void operator_desk::to_own_node(const task_ptr& x) {
  auto admitted = x->request;
  admitted.admitted = true;
  request(node_, std::chrono::seconds{60}, std::move(admitted))
    .then([this, x](Reply& reply) { finish(x, std::move(reply)); },
          [this, x](const caf::error&) {
            finish(x, failed(DEADLINE_EXCEEDED, "The node did not respond in time. Check whether "
                                                "the operation took effect before you retry."));
          });
}

/// What is tried again is recorded when it was done, or was not to be done.
void operator_desk::finish(const task_ptr& x, Reply reply) {
  *reply.mutable_admin()->mutable_authority() = x->authority;
  // Whoever has done something by other means may tell of it, whatever his role.
  auto is_action = need_of(x->request.body) == need::act || x->request.body.admin().has_note();
  if (!is_action || reply.code() == static_cast<uint32_t>(UNAVAILABLE)) {
    deliver(x, std::move(reply));
    return;
  }
  auto shared = std::make_shared<Reply>(std::move(reply));
  audit(x, *shared, [this, x, shared](bool recorded) {
    if (!recorded && shared->has_admin()) {
      auto& authority = *shared->mutable_admin()->mutable_authority();
      authority.set_unaudited(true);
      authority.set_note("This action is not in the audit log yet, because the partition that "
                         "holds the log is not responding.");
    }
    deliver(x, *shared);
  });
}

void operator_desk::deliver(const task_ptr& x, Reply reply) {
  if (!std::exchange(x->open, false))
    return;
  --tasks_;
  x->promise.deliver(std::move(reply));
}

void operator_desk::audit(const task_ptr& x, const Reply& reply,
                          const std::function<void(bool)>& then) {
  AuditRecord record;
  const auto& body = x->request.body;
  record.set_who(x->authority.name());
  record.set_role(x->authority.role());
  record.set_from((body.who().claimed().empty() ? "a program" : on_record(body.who().claimed()))
                  + " through node " + std::to_string(self_id()));
  record.set_what(on_record(describe(body)));
  auto code = static_cast<ErrorCode>(reply.code());
  record.set_result(
    on_record(code == OK ? std::string{"ok"} : ErrorCode_Name(code) + ": " + reply.text()));
  if (code == OK && body.admin().has_note())
    record.set_result(on_record(body.admin().note().result()));
  spdlog::info("{} ({}): {}: {}", record.who().empty() ? "somebody" : record.who(), record.from(),
               record.what(), record.result());
  // Nobody fills the disk with attempts or notes who may not act.
  if (!x->authority.may_act()) {
    constexpr int64_t minute_ms = 60'000;
    if (now_ms() - refusals_since_ms_ > minute_ms) {
      refusals_since_ms_ = now_ms();
      refusals_ = 0;
    }
    if (++refusals_ > max_audited_refusals) {
      then(true);
      return;
    }
  }
  auto answered = std::make_shared<bool>(false);
  auto once = [answered, then](bool recorded) {
    if (!std::exchange(*answered, true))
      then(recorded);
  };
  auto message
    = to_entity("audit/" + random_hex(16), record, [once, what = record.what()](const answer& a) {
        if (!a.ok())
          spdlog::error("could not record \"{}\" in the audit log: {}", what, a.text);
        once(a.ok());
      });
  message.patience_ms = audit_patience_ms;
  message.waits_for_room = true;
  ask_entity(std::move(message));
  run_delayed(std::chrono::milliseconds{audit_wait_ms}, [once] { once(false); });
}

// -- entities -------------------------------------------------------------------------------------

template <class Message>
actors::sent_message operator_desk::to_entity(std::string id, Message message,
                                              actors::answer_callback then) const {
  return to_entity(std::move(id), number_of<Message>,
                   std::make_shared<const Message>(std::move(message)), std::move(then));
}

actors::sent_message operator_desk::to_entity(std::string id, uint32_t number,
                                              std::shared_ptr<const google::protobuf::Message> body,
                                              actors::answer_callback then) const {
  const auto& info = *catalogue_data::find(number);
  actors::sent_message out;
  out.head.to = catalogue_data::addresses_of(info, *body).front();
  out.head.correlation = id;
  out.head.id = std::move(id);
  out.head.time_ms = environment_->time->now_ms();
  // Passwords that come this way, above all.
  if (info.receivers.front().context == "identity")
    out.head.by.from = program_origin;
  out.number = number;
  out.body = std::move(body);
  out.done = std::move(then);
  out.since_ms = now_ms();
  out.patience_ms = entity_patience_ms;
  return out;
}

void operator_desk::ask_entity(actors::sent_message message) {
  sender_.send(std::move(message));
  chase_later();
}

void operator_desk::take_answer(const answer& x) {
  if (auto message = sender_.take(x))
    message->done(x);
}

void operator_desk::chase() {
  chasing_ = false;
  for (auto& late : sender_.chase())
    late.done({late.head.id,
               DEADLINE_EXCEEDED,
               late.head.to + " did not respond in time. Its partition may have no leader.",
               {},
               0,
               false});
  chase_later();
}

void operator_desk::chase_later() {
  if (sender_.under_way() > 0 && !std::exchange(chasing_, true))
    run_delayed(std::chrono::milliseconds{chase_ms}, [this] { chase(); });
}

} // namespace touchline::cluster
