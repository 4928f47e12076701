// What a program may send and ask of a node, and what waits until that is known.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/operations.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/peers/program_rights.hpp"

#include <array>
#include <string>
#include <utility>

using namespace touchline;
using namespace touchline::cluster;

namespace {

constexpr rights_limits limits{.renew_ms = 5'000, .uncertain_ms = 60'000, .max_held = 2};

/// Any time; never 0, which is "never" to some.
constexpr int64_t now = 1'000'000;

Credential shows(const std::string& token) {
  Credential out;
  out.set_token(token);
  out.set_introduces(true);
  return out;
}

Reply reply_about(const Authority& who) {
  Reply out;
  *out.mutable_admin()->mutable_authority() = who;
  return out;
}

Reply is_account(const std::string& account, Role role) {
  Grant grant;
  grant.set_account(account);
  grant.set_role(role);
  if (role == TEAM_OWNER)
    grant.add_teams("arsenal");
  return reply_about(authority_of(grant));
}

/// A program without a token where there are operators.
Reply is_nobody() {
  return reply_about({});
}

/// Where there are none.
Reply is_unguarded() {
  Authority who;
  who.set_unguarded(true);
  return reply_about(who);
}

/// The audit, which knows the operators, does not answer.
Reply is_unknown() {
  Authority who;
  who.set_unknown(true);
  who.set_note("The audit does not answer.");
  return reply_about(who);
}

/// What a node answered to a program that shows a token.
program_rights told(const Reply& reply, const std::string& token = "token", int64_t at_ms = now) {
  program_rights out{limits};
  out.introduce(shows(token));
  out.prepare(at_ms);
  BOOST_TEST_REQUIRE(out.next_question().has_value());
  out.answered(token, reply, at_ms, 0);
  return out;
}

template <class Message>
ErrorCode sent(const program_rights& by, const Message& body, header head = {}) {
  const auto& info = *catalogue_data::find(number_of<Message>);
  if (head.to.empty())
    head.to = catalogue_data::addresses_of(info, body).front();
  auto wrong = by.check_message(head, info, body);
  return wrong ? wrong->code : OK;
}

TeamUpdate update_of(const std::string& team) {
  TeamUpdate out;
  out.set_league("en");
  out.set_team(team);
  return out;
}

template <class Message>
Message about_account(const std::string& account) {
  Message out;
  out.set_account(account);
  return out;
}

Request reads(const std::string& address) {
  nodes::StoreQuery query;
  query.mutable_stream()->set_address(address);
  Request out;
  out.mutable_partition()->set_store(query.SerializeAsString());
  return out;
}

ErrorCode asked(const program_rights& by, const Request& x) {
  auto wrong = by.check_question(x);
  return wrong ? wrong->code : OK;
}

wire_message message_with(const std::string& id) {
  wire_message out;
  out.head.id = id;
  return out;
}

} // namespace

// -- what no program sends ------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(every_text_in_a_programs_header_is_bounded) {
  for (auto field : {&header::to, &header::id, &header::correlation, &header::causation,
                     &header::traceparent, &header::dead_letter}) {
    header head;
    head.*field = std::string(1'024, 'x');
    BOOST_TEST(!check_program_header(head).has_value());
    head.*field += 'x';
    auto wrong = check_program_header(head);
    BOOST_TEST_REQUIRE(wrong.has_value());
    BOOST_TEST(wrong->code == INVALID_ARGUMENT);
  }
}

BOOST_AUTO_TEST_CASE(a_node_may_send_every_message_and_no_other_program_an_internal_one) {
  auto of_node = is_account("certificate:tasks-of-node-1", OPERATOR);
  of_node.mutable_admin()->mutable_authority()->set_is_node(true);
  const auto node = told(of_node);
  const std::array others{told(is_account("certificate:tasks-of-node-1", OPERATOR)),
                          told(is_unguarded(), {}), told(is_nobody(), {})};
  size_t internal = 0;
  for (const auto& info : catalogue_data::messages()) {
    const auto& body
      = *google::protobuf::MessageFactory::generated_factory()->GetPrototype(info.descriptor);
    BOOST_TEST(!node.check_message({}, info, body).has_value(), info.name);
    if (!info.is_sent_by("operations"))
      continue;
    ++internal;
    for (const auto& other : others)
      BOOST_TEST(other.check_message({}, info, body).value_or(refusal{OK, {}}).code == UNSUPPORTED,
                 info.name);
  }
  BOOST_TEST(internal > 0U);
}

BOOST_AUTO_TEST_CASE(only_the_session_that_a_node_signed_for_itself_is_a_nodes) {
  const auto key = nodes::identity_key::of_bytes(std::string(32, 'k')).value();
  const auto own = sign_node_session(key, "tasks-of-node-1").token();
  constexpr int64_t in_centuries = int64_t{1} << 45;
  BOOST_TEST(read_session(key, own, in_centuries).value().is_node);
  const auto namesake = sign_session(key, {"tasks-of-node-1", OPERATOR}, now).token();
  BOOST_TEST(!read_session(key, namesake, 0).value().is_node);
}

BOOST_AUTO_TEST_CASE(a_connection_loses_a_nodes_rights_with_its_token) {
  auto of_node = is_account("certificate:tasks-of-node-1", OPERATOR);
  of_node.mutable_admin()->mutable_authority()->set_is_node(true);
  auto rights = told(of_node);
  BOOST_TEST(rights.is_node());
  rights.introduce(shows("another"));
  BOOST_TEST(!rights.is_node());
}

// -- what waits -----------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(messages_wait_in_order_until_the_node_has_answered_one_question) {
  program_rights x{limits};
  x.introduce(shows("token"));
  for (auto* id : {"first", "second"}) {
    BOOST_TEST(x.must_wait(now, 0));
    auto message = message_with(id);
    BOOST_TEST(x.hold(message));
    auto who = x.next_question();
    BOOST_TEST(who.has_value() == (std::string{id} == "first"));
    BOOST_TEST((!who || who->token() == "token"));
  }
  auto held = x.answered("token", is_account("chief", OPERATOR), now, 0);
  BOOST_TEST(!held.refused.has_value());
  BOOST_TEST_REQUIRE(held.messages.size() == 2u);
  BOOST_TEST(held.messages[0].head.id == "first");
  BOOST_TEST(held.messages[1].head.id == "second");
  BOOST_TEST(!x.must_wait(now, 0));
  BOOST_TEST(!x.next_question().has_value());
  BOOST_TEST(x.answered("token", is_account("chief", OPERATOR), now, 0).messages.empty());
}

BOOST_AUTO_TEST_CASE(of_the_questions_only_those_about_the_store_wait) {
  program_rights x{limits};
  Request status;
  status.set_status(true);
  Request members;
  members.mutable_partition()->set_members(true);
  BOOST_TEST(!x.must_wait(status, now, 0));
  BOOST_TEST(!x.must_wait(members, now, 0));
  BOOST_TEST(!x.next_question().has_value());
  BOOST_TEST(x.must_wait(reads("team/en/arsenal"), now, 0));
  BOOST_TEST(x.next_question().has_value());
}

BOOST_AUTO_TEST_CASE(messages_and_questions_that_wait_are_bounded_each) {
  program_rights x{limits};
  for (size_t i = 0; i <= limits.max_held; ++i) {
    auto message = message_with("one");
    wire_call call{7, "question"};
    BOOST_TEST(x.hold(message) == (i < limits.max_held));
    BOOST_TEST(x.hold(call) == (i < limits.max_held));
    // What is not kept can still be answered.
    if (i == limits.max_held) {
      BOOST_TEST(message.head.id == "one");
      BOOST_TEST(call.bytes == "question");
    }
  }
  auto held = x.answered("", is_nobody(), now, 0);
  BOOST_TEST(held.messages.size() == limits.max_held);
  BOOST_TEST(held.calls.size() == limits.max_held);
}

BOOST_AUTO_TEST_CASE(what_waited_is_refused_with_the_reason_when_nothing_can_be_learned) {
  for (auto& [reply, why] : {std::pair{is_unknown(), "The audit does not answer."},
                             std::pair{failed(UNAVAILABLE, "busy"), "busy"}}) {
    program_rights x{limits};
    x.must_wait(now, 0);
    auto message = message_with("one");
    x.hold(message);
    auto held = x.answered("", reply, now, 0);
    BOOST_TEST(held.messages.size() == 1u);
    BOOST_TEST_REQUIRE(held.refused.has_value());
    BOOST_TEST(*held.refused == why);
    BOOST_TEST(x.must_wait(now, 0));
  }
}

BOOST_AUTO_TEST_CASE(
  nobody_waits_where_the_process_heard_a_moment_ago_that_there_are_no_operators) {
  program_rights x{limits};
  BOOST_TEST(x.must_wait(now, now - limits.renew_ms - 1));
  BOOST_TEST(!x.must_wait(now, now - limits.renew_ms));
  BOOST_TEST(sent(x, update_of("arsenal")) == OK);
  // It is asked nevertheless: there may be some by now.
  BOOST_TEST(x.next_question().has_value());
  // Who shows a token is somebody.
  program_rights somebody{limits};
  somebody.introduce(shows("token"));
  BOOST_TEST(somebody.must_wait(now, now));
}

// -- what is known --------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(another_token_has_other_rights_and_the_same_one_keeps_them) {
  auto x = told(is_account("chief", OPERATOR));
  x.introduce(shows("token"));
  BOOST_TEST(!x.must_wait(now, 0));
  x.introduce(shows("other"));
  BOOST_TEST(x.shown().token() == "other");
  BOOST_TEST(sent(x, update_of("arsenal")) == UNAUTHENTICATED);
  BOOST_TEST(x.must_wait(now, 0));
}

BOOST_AUTO_TEST_CASE(an_answer_about_the_token_before_says_nothing_and_the_new_one_is_asked_about) {
  program_rights x{limits};
  x.introduce(shows("old"));
  x.must_wait(now, 0);
  BOOST_TEST(x.next_question()->token() == "old");
  x.introduce(shows("new"));
  auto message = message_with("one");
  x.hold(message);
  BOOST_TEST(x.answered("old", is_account("chief", OPERATOR), now, 0).messages.empty());
  BOOST_TEST(sent(x, update_of("arsenal")) == UNAUTHENTICATED);
  auto who = x.next_question();
  BOOST_TEST_REQUIRE(who.has_value());
  BOOST_TEST(who->token() == "new");
  BOOST_TEST(x.answered("new", is_account("chief", OPERATOR), now, 0).messages.size() == 1u);
}

BOOST_AUTO_TEST_CASE(with_a_token_that_is_over_a_program_is_nobody) {
  for (auto code : {UNAUTHENTICATED, NOT_FOUND, FORBIDDEN}) {
    auto x = told(is_account("chief", OPERATOR));
    BOOST_TEST(sent(x, update_of("arsenal")) == OK);
    auto message = message_with("one");
    x.hold(message);
    BOOST_TEST(x.learn("token", failed(code, "over"), now, 0).messages.empty());
    BOOST_TEST(sent(x, update_of("arsenal")) == UNAUTHENTICATED);
    auto who = x.next_question();
    BOOST_TEST_REQUIRE(who.has_value());
    BOOST_TEST(who->token() == "");
    // What waited is judged by that.
    auto held = x.answered("", is_nobody(), now, 0);
    BOOST_TEST(held.messages.size() == 1u);
    BOOST_TEST(!held.refused.has_value());
  }
}

BOOST_AUTO_TEST_CASE(rights_stay_while_the_node_cannot_say_more) {
  for (auto& reply : {is_unknown(), failed(UNAVAILABLE, "busy")}) {
    auto x = told(is_account("chief", OPERATOR));
    BOOST_TEST(!x.learn("token", reply, now, 0).refused.has_value());
    BOOST_TEST(sent(x, update_of("arsenal")) == OK);
  }
}

BOOST_AUTO_TEST_CASE(where_there_were_no_operators_there_are_none_while_the_audit_does_not_answer) {
  constexpr int64_t long_ago = 1;
  program_rights x{limits};
  x.answered("", is_unknown(), now, long_ago);
  BOOST_TEST(sent(x, update_of("arsenal")) == OK);
  // Not for who shows a token.
  BOOST_TEST(sent(told(is_unknown()), update_of("arsenal")) == UNAUTHENTICATED);
  program_rights somebody{limits};
  somebody.introduce(shows("token"));
  BOOST_TEST(somebody.answered("token", is_unknown(), now, long_ago).refused.has_value());
}

BOOST_AUTO_TEST_CASE(rights_are_looked_up_again_when_they_are_old_and_at_most_once_a_second) {
  auto x = told(is_account("chief", OPERATOR));
  auto later = now + limits.renew_ms;
  x.renew(later);
  BOOST_TEST(!x.next_question().has_value());
  x.renew(++later);
  BOOST_TEST(x.next_question().has_value());
  x.answered("token", failed(UNAVAILABLE, "busy"), later, 0);
  x.renew(later + 1'000);
  BOOST_TEST(!x.next_question().has_value());
  x.renew(later + 1'001);
  BOOST_TEST(x.next_question().has_value());
  // One question at a time.
  x.renew(later + 10'000);
  BOOST_TEST(!x.next_question().has_value());
}

BOOST_AUTO_TEST_CASE(what_a_token_allowed_ends_when_it_was_uncertain_for_too_long) {
  auto somebody = told(is_account("chief", OPERATOR));
  auto anybody = told(is_unguarded(), "");
  for (auto* x : {&somebody, &anybody}) {
    x->renew(now + limits.uncertain_ms);
    BOOST_TEST(sent(*x, update_of("arsenal")) == OK);
    x->renew(now + limits.uncertain_ms + 1);
  }
  BOOST_TEST(sent(somebody, update_of("arsenal")) == UNAUTHENTICATED);
  // Nobody can be appointed in that time.
  BOOST_TEST(sent(anybody, update_of("arsenal")) == OK);
}

// -- what is allowed ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(messages_are_taken_from_accounts_as_the_catalogue_allows) {
  auto owner = told(is_account("en/owner", TEAM_OWNER));
  BOOST_TEST(sent(owner, update_of("arsenal")) == OK);
  BOOST_TEST(sent(owner, update_of("chelsea")) == FORBIDDEN);
  BOOST_TEST(sent(told(is_account("chief", OPERATOR)), update_of("chelsea")) == OK);
  BOOST_TEST(sent(told(is_unguarded(), ""), update_of("chelsea")) == OK);
  BOOST_TEST(sent(told(is_nobody(), ""), update_of("chelsea")) == UNAUTHENTICATED);
}

BOOST_AUTO_TEST_CASE(a_message_goes_where_its_content_says_and_an_operators_dead_letter_elsewhere) {
  header head;
  head.to = "team/en/chelsea";
  auto chief = told(is_account("chief", OPERATOR));
  BOOST_TEST(sent(chief, update_of("arsenal"), head) == INVALID_ARGUMENT);
  head.dead_letter = "team/en/chelsea@3";
  BOOST_TEST(sent(chief, update_of("arsenal"), head) == OK);
  auto owner = told(is_account("en/owner", TEAM_OWNER));
  BOOST_TEST(sent(owner, update_of("arsenal"), head) == INVALID_ARGUMENT);
}

BOOST_AUTO_TEST_CASE(an_account_cannot_choose_among_the_receivers_of_a_message) {
  auto info = *catalogue_data::find(number_of<TeamUpdate>);
  info.receivers.push_back({"team-manager", "team", "en/chelsea"});
  const auto update = update_of("arsenal");
  const auto owner = told(is_account("en/owner", TEAM_OWNER));
  header head;
  head.to = catalogue_data::addresses_of(info, update).front();
  BOOST_TEST(!owner.check_message(head, info, update).has_value());
  head.to = "team/en/chelsea";
  BOOST_TEST(owner.check_message(head, info, update).has_value());
}

BOOST_AUTO_TEST_CASE(who_logs_in_needs_no_rights_yet) {
  auto nobody = told(is_nobody(), "");
  BOOST_TEST(sent(nobody, about_account<AccountChallenge>("chief")) == OK);
  BOOST_TEST(sent(nobody, about_account<AccountSetPassword>("chief")) == OK);
  BOOST_TEST(sent(nobody, about_account<AccountGet>("chief")) == UNAUTHENTICATED);
}

BOOST_AUTO_TEST_CASE(an_operator_does_not_end_his_own_office) {
  auto chief = told(is_account("chief", OPERATOR));
  BOOST_TEST(sent(chief, about_account<AccountInvite>("chief")) == FORBIDDEN);
  BOOST_TEST(sent(chief, about_account<AccountInvite>("other")) == OK);
  auto update = about_account<AccountUpdate>("chief");
  BOOST_TEST(sent(chief, update) == OK);
  update.set_suspended(true);
  BOOST_TEST(sent(chief, update) == FORBIDDEN);
}

BOOST_AUTO_TEST_CASE(content_and_the_map_of_the_cluster_are_for_no_program) {
  auto chief = told(is_account("chief", OPERATOR));
  Request content;
  content.mutable_partition()->mutable_content();
  BOOST_TEST(asked(chief, content) == FORBIDDEN);
  BOOST_TEST(asked(chief, reads("cluster/map")) == FORBIDDEN);
  BOOST_TEST(asked(chief, reads("identity/chief")) == OK);
}

BOOST_AUTO_TEST_CASE(what_is_stored_is_read_by_those_who_may_look_and_accounts_by_operators) {
  auto administrator = told(is_account("boss", LEAGUE_ADMINISTRATOR));
  BOOST_TEST(asked(administrator, reads("team/en/arsenal")) == OK);
  BOOST_TEST(asked(administrator, reads("identity/chief")) == FORBIDDEN);
  Request unreadable;
  unreadable.mutable_partition()->set_store("\xff");
  BOOST_TEST(asked(administrator, unreadable) == FORBIDDEN);
  BOOST_TEST(asked(told(is_account("fan", VIEWER)), reads("team/en/arsenal")) == FORBIDDEN);
  auto nobody = told(is_nobody(), "");
  BOOST_TEST(asked(nobody, reads("team/en/arsenal")) == UNAUTHENTICATED);
  BOOST_TEST(asked(told(is_unguarded(), ""), reads("identity/chief")) == OK);
  // Other questions are judged by who answers them.
  Request status;
  status.set_status(true);
  Request members;
  members.mutable_partition()->set_members(true);
  BOOST_TEST(asked(nobody, status) == OK);
  BOOST_TEST(asked(nobody, members) == OK);
}
