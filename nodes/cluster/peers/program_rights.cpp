#include "nodes/cluster/peers/program_rights.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "nodes/security/authentication.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

template <class T>
bool hold_in(std::vector<T>& held, T& x, size_t most) {
  if (held.size() >= most)
    return false;
  held.push_back(std::move(x));
  return true;
}

} // namespace

/// What a program puts into a header is bounded before it goes on to another node; the receiver
/// looks at the rest.
std::optional<refusal> check_program_header(const header& head) {
  constexpr size_t max_field_bytes = 1'024;
  for (auto* text : {&head.to, &head.id, &head.correlation, &head.causation, &head.traceparent,
                     &head.dead_letter})
    if (text->size() > max_field_bytes)
      return refusal{INVALID_ARGUMENT, "A field in the message header is longer than "
                                         + std::to_string(max_field_bytes) + " bytes."};
  return std::nullopt;
}

// -- what is known --------------------------------------------------------------------------------

void program_rights::introduce(const Credential& who) {
  if (who.token() != shown_.token())
    rights_ = {};
  shown_ = who;
}

void program_rights::want_answer(int64_t now_ms) {
  if (std::exchange(asking_, true))
    return;
  wanted_ = true;
  rights_.asked_ms = now_ms;
}

void program_rights::allow_everything(int64_t since_ms) {
  rights_.known = rights_.all = rights_.look = true;
  rights_.learned_ms = since_ms;
}

void program_rights::renew(int64_t now_ms) {
  constexpr int64_t pause_ms = 1'000;
  if (now_ms - std::max(rights_.learned_ms + limits_.renew_ms, rights_.asked_ms + pause_ms) > 0)
    want_answer(now_ms);
  // Where there are no operators, none can be appointed while the audit does not answer.
  if (rights_.known && !rights_.grant.account().empty()
      && now_ms - rights_.learned_ms > limits_.uncertain_ms)
    rights_ = {};
}

bool program_rights::must_wait(int64_t now_ms, int64_t unguarded_ms) {
  if (rights_.known)
    return false;
  want_answer(now_ms);
  // What another connection of this process was told a moment ago.
  if (shown_.token().empty() && unguarded_ms != 0 && now_ms - unguarded_ms <= limits_.renew_ms)
    allow_everything(unguarded_ms);
  return !rights_.known;
}

bool program_rights::must_wait(const Request& x, int64_t now_ms, int64_t unguarded_ms) {
  return (x.has_gateway() || x.partition().about_case() == PartitionQuery::kStore)
         && must_wait(now_ms, unguarded_ms);
}

bool program_rights::hold(wire_message& x) {
  return hold_in(messages_, x, limits_.max_held);
}

bool program_rights::hold(wire_call& x) {
  return hold_in(calls_, x, limits_.max_held);
}

std::optional<Credential> program_rights::next_question() {
  if (!std::exchange(wanted_, false))
    return std::nullopt;
  return shown_;
}

held_work program_rights::answered(const std::string& token, const Reply& reply, int64_t now_ms,
                                   int64_t unguarded_ms) {
  asking_ = false;
  return learn(token, reply, now_ms, unguarded_ms);
}

held_work program_rights::learn(const std::string& token, const Reply& reply, int64_t now_ms,
                                int64_t unguarded_ms) {
  auto code = static_cast<ErrorCode>(reply.code());
  const auto& authority = reply.admin().authority();
  auto is_over = code == UNAUTHENTICATED || code == NOT_FOUND || code == FORBIDDEN;
  if (token != shown_.token()) {
    // It shows another one by now.
    if (!rights_.known)
      want_answer(now_ms);
    return {};
  }
  if (is_over && nodes::is_service_token(token)) {
    // It must not become anonymous, which can mean all rights. The token is checked again later, in
    // case a wrong clock made it expire.
    rights_ = {};
    rights_.known = true;
    rights_.learned_ms = now_ms;
    rights_.rejection = refusal{UNAUTHENTICATED, reply.text()};
  } else if (is_over && !token.empty()) {
    // What comes now is nobody's.
    shown_.clear_token();
    rights_ = {};
    want_answer(now_ms);
    return {};
  }
  if (code == OK && !authority.unknown()) {
    rights_.known = true;
    rights_.all = authority.may_act() || authority.unguarded();
    rights_.look = rights_.all || authority.may_look();
    rights_.rejection.reset();
    rights_.is_node = authority.is_node();
    rights_.grant.ParseFromString(authority.grant());
    rights_.learned_ms = now_ms;
  } else if (!rights_.known && token.empty() && unguarded_ms != 0) {
    // Nobody could be appointed since, when the audit does not answer.
    allow_everything(unguarded_ms);
  }
  held_work out{std::exchange(messages_, {}), std::exchange(calls_, {}), std::nullopt};
  if (!rights_.known)
    out.refused = code == OK ? authority.note() : reply.text();
  return out;
}

// -- what is allowed ------------------------------------------------------------------------------

std::optional<refusal> program_rights::check_message(const header& head, const message_info& info,
                                                     const google::protobuf::Message& body) const {
  if (rights_.is_node)
    return std::nullopt;
  if (rights_.rejection)
    return rights_.rejection;
  if (info.is_sent_by("operations"))
    return refusal{UNSUPPORTED, "Clients cannot send this message."};
  // Rights are about what the body names: it goes there and nowhere else. A dead letter goes to
  // the entity that it is of, which looks whether it is the letter's own message.
  // From outside a message goes to its first receiver. Only operators may choose another one.
  const auto may_choose = [&] {
    const auto addresses = catalogue_data::addresses_of(info, body);
    return !head.dead_letter.empty() || std::ranges::find(addresses, head.to) != addresses.end();
  };
  if (catalogue_data::first_address_of(info, body) != head.to && !(rights_.all && may_choose()))
    return refusal{INVALID_ARGUMENT,
                   info.name + " with these fields cannot be sent to " + excerpt(head.to) + '.'};
  if (auto own = check_own_account(info, body))
    return own;
  const bool is_from_service = is_service(rights_.grant.account());
  if (is_from_service && !head.dead_letter.empty())
    return beyond_service_token(rights_.grant.account(), "retrying a dead letter");
  // They come before a token, and bear their own proof.
  const bool needs_no_token
    = info.number == number_of<AccountChallenge> || info.number == number_of<AccountSetPassword>;
  if (rights_.all || (needs_no_token && !is_from_service))
    return std::nullopt;
  if (!rights_.grant.account().empty()) {
    auto wrong = check_permission(rights_.grant, info, body);
    return wrong ? wrong : policy().check_audience(rights_.grant, info, body);
  }
  return refusal{UNAUTHENTICATED, "This cluster requires authentication. To send " + info.name
                                    + ", sign in or present a client certificate."};
}

/// Whoever voids his own password may be the last one who can give him another.
std::optional<refusal> program_rights::check_own_account(
  const message_info& info, const google::protobuf::Message& body) const {
  if (rights_.grant.role() != OPERATOR)
    return std::nullopt;
  if (info.number == number_of<AccountInvite> || info.number == number_of<AccountUpdate>)
    return check_permission(rights_.grant, info, body);
  return std::nullopt;
}

/// The gateway checks the query's permissions, because it can add to a grant.
std::optional<refusal> program_rights::check_query(const GatewayRequest& x) const {
  if (!x.has_query())
    return refusal{FORBIDDEN, "Clients can only send queries to a gateway."};
  if (rights_.rejection)
    return rights_.rejection;
  if (rights_.all || !rights_.grant.account().empty())
    return std::nullopt;
  return refusal{UNAUTHENTICATED, "This cluster requires authentication. To send a query, sign in "
                                  "or present a client certificate."};
}

std::optional<refusal> program_rights::check_question(const Request& x) const {
  if (x.has_gateway())
    return check_query(x.gateway());
  if (!x.has_partition())
    return std::nullopt;
  if (x.partition().about_case() == PartitionQuery::kContent)
    return refusal{FORBIDDEN, "Only nodes can fetch partition snapshots; clients cannot."};
  if (x.partition().has_read())
    return refusal{FORBIDDEN, "Only nodes can read from a replica; clients cannot."};
  if (x.partition().about_case() != PartitionQuery::kStore)
    return std::nullopt;
  nodes::StoreQuery query;
  auto is_readable = query.ParseFromString(x.partition().store());
  // The map has the key that nodes sign with.
  if (is_readable && is_for_nodes(entity_of(query)))
    return refusal{FORBIDDEN, "Only nodes can read the cluster map; clients cannot."};
  // Whole entities come with those of accounts.
  if (rights_.all
      || (rights_.look && is_readable && !query.has_entities()
          && !is_for_operators(entity_of(query))))
    return std::nullopt;
  if (is_service(rights_.grant.account()))
    return beyond_service_token(rights_.grant.account(), "reading the store");
  if (rights_.grant.account().empty())
    return refusal{UNAUTHENTICATED, "This cluster requires authentication. To read its data, sign "
                                    "in or present a client certificate."};
  return refusal{FORBIDDEN, "The account " + rights_.grant.account()
                              + " is not allowed to read this. It needs the operator role."};
}

} // namespace touchline::cluster
