// What accounts are given, and what the identity context must have said before.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/admin/credential_issuer.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/security/authentication.hpp"

#include <string>

using namespace touchline;
using namespace touchline::cluster;

namespace {

const nodes::identity_key key{{1}};
const credential_issuer issuer{key};

template <class Message>
answer says(const Message& body) {
  answer out;
  out.body = body.SerializeAsString();
  return out;
}

answer refuses(ErrorCode code) {
  answer out;
  out.code = code;
  out.text = "The identity context said no.";
  return out;
}

answer unreadable() {
  answer out;
  out.body = "\xff";
  return out;
}

ErrorCode code_of(const Reply& x) {
  return static_cast<ErrorCode>(x.code());
}

std::string issue_for(const std::string& account) {
  TokenIssue out;
  out.set_account(account);
  out.set_token("t1");
  return out.SerializeAsString();
}

Authority account_with(const std::string& account, Role role) {
  Grant grant;
  grant.set_account(account);
  grant.set_role(role);
  return authority_of(grant);
}

} // namespace

BOOST_AUTO_TEST_CASE(a_token_is_signed_for_nothing_but_what_was_asked_for) {
  auto question = issuer.log_in(issue_for("en/ada"));
  BOOST_TEST_REQUIRE(question.has_value());
  BOOST_TEST(question->message.account() == "en/ada");
  Grant grant;
  grant.set_account("en/ada");
  grant.set_token("t1");
  grant.set_expires_ms(1'000);
  auto reply = question->reply(says(grant));
  BOOST_TEST_REQUIRE(reply.code() == 0u, reply.text());
  auto shown = nodes::read_token(key, reply.admin().credential(), 999);
  BOOST_TEST_REQUIRE(shown.has_value());
  BOOST_TEST(shown->account() == "en/ada");
  auto other_token = grant;
  other_token.set_token("t2");
  auto other_account = grant;
  other_account.set_account("en/bob");
  for (auto& other : {other_token, other_account}) {
    auto refused = question->reply(says(other));
    BOOST_TEST(code_of(refused) == DAMAGED);
    BOOST_TEST(refused.admin().credential() == "");
  }
  BOOST_TEST(code_of(question->reply(unreadable())) == DAMAGED);
  BOOST_TEST(code_of(question->reply(refuses(UNAUTHENTICATED))) == UNAUTHENTICATED);
}

BOOST_AUTO_TEST_CASE(a_question_for_a_token_names_an_account) {
  for (auto& wrong : {std::string{"\xff"}, issue_for(""), issue_for("no account")}) {
    auto question = issuer.log_in(wrong);
    BOOST_TEST_REQUIRE(!question.has_value());
    BOOST_TEST(question.error().code == INVALID_ARGUMENT);
  }
}

BOOST_AUTO_TEST_CASE(an_invitation_says_whose_account_is_activated) {
  AccountActivate asked;
  asked.set_account("en/somebody-else");
  asked.set_invitation(9);
  Activation activation;
  activation.set_code(nodes::invitation_code(key, {"en/ada", 3}));
  activation.set_activate(asked.SerializeAsString());
  auto question = issuer.activate(activation);
  BOOST_TEST_REQUIRE(question.has_value());
  BOOST_TEST(question->message.account() == "en/ada");
  BOOST_TEST(question->message.invitation() == 3u);
  BOOST_TEST(question->reply({}).admin().credential() == "en/ada");
  BOOST_TEST(code_of(question->reply(refuses(CONFLICT))) == CONFLICT);
  activation.set_activate("\xff");
  BOOST_TEST(issuer.activate(activation).error().code == INVALID_ARGUMENT);
  activation.set_code(nodes::invitation_code(nodes::identity_key{{2}}, {"en/ada", 3}));
  BOOST_TEST(issuer.activate(activation).error().code == UNAUTHENTICATED);
}

BOOST_AUTO_TEST_CASE(whoever_may_invite_an_account_sees_its_open_invitation) {
  auto question = issuer.show_invitation("en/ada", account_with("en/boss", LEAGUE_ADMINISTRATOR));
  BOOST_TEST_REQUIRE(question.has_value());
  BOOST_TEST(question->message.account() == "en/ada");
  AccountDetails details;
  details.set_account("en/ada");
  BOOST_TEST(code_of(question->reply(says(details))) == CONFLICT);
  details.set_invitation(3);
  auto code = question->reply(says(details)).admin().credential();
  auto shown = nodes::read_invitation(key, code);
  BOOST_TEST_REQUIRE(shown.has_value());
  BOOST_TEST(shown->account == "en/ada");
  BOOST_TEST(shown->number == 3u);
}

BOOST_AUTO_TEST_CASE(others_do_not_see_it) {
  auto refusal_to = [](const std::string& account, const Authority& who) {
    auto question = issuer.show_invitation(account, who);
    return question ? OK : question.error().code;
  };
  BOOST_TEST(refusal_to("en/ada", account_with("es/boss", LEAGUE_ADMINISTRATOR)) == FORBIDDEN);
  BOOST_TEST(refusal_to("en/ada", account_with("en/fan", VIEWER)) == FORBIDDEN);
  BOOST_TEST(refusal_to("en/ada", {}) == UNAUTHENTICATED);
  BOOST_TEST(refusal_to("en/ada", account_with("chief", OPERATOR)) == OK);
  Authority unguarded;
  unguarded.set_unguarded(true);
  BOOST_TEST(refusal_to("en/ada", unguarded) == OK);
  BOOST_TEST(refusal_to("no account", unguarded) == INVALID_ARGUMENT);
}
