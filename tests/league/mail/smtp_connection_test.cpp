// What a mail server says to one letter, and what that means for it.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "server/shared/email/smtp_connection.hpp"
#include "tests/support/free_port.hpp"
#include "tests/support/mail/mail_server.hpp"

#include <string>
#include <vector>

using namespace touchline;
using namespace touchline::testing;
using mail::smtp_fault;

namespace {

server::mail_settings plain(int port) {
  server::mail_settings out;
  out.server = "127.0.0.1";
  out.port = static_cast<uint16_t>(port);
  out.encryption = server::mail_encryption::none;
  out.from = "office@league.test";
  out.address = "https://league.test";
  out.timeout_ms = 30'000;
  return out;
}

mail::letter letter_to(const std::string& address) {
  mail::letter out;
  out.to_name = "Jane";
  out.to_address = address;
  out.subject = "Hello";
  out.parts = {{"Text"}};
  out.id = "1@league.test";
  out.date = "Sat, 12 Dec 2026 13:00:00 +0100";
  out.why = "Because";
  out.turn_off = "https://league.test/v1/mail/KEY";
  return out;
}

bool never() {
  return false;
}

} // namespace

BOOST_AUTO_TEST_SUITE(with_a_server, *boost::unit_test::precondition(has_mail_server))

BOOST_AUTO_TEST_CASE(a_refusal_is_for_good_and_another_failure_is_not) {
  mail_server server;
  mail::smtp_connection to{plain(server.port()), never};
  BOOST_TEST((to.send(letter_to("jane@league.test")).outcome == DELIVERED));
  const auto refused = to.send(letter_to("refused@league.test"));
  BOOST_TEST((refused.outcome == BOUNCED));
  BOOST_TEST(refused.reason == "The mail server replied: 550 5.1.1 <…> is nobody here");
  BOOST_TEST((refused.fault == smtp_fault::email));
  const auto later = to.send(letter_to("later@league.test"));
  BOOST_TEST((later.outcome == PUT_OFF));
  BOOST_TEST(later.reason == "The mail server replied: 451 4.7.1 Come again in a moment");
  BOOST_TEST((later.fault == smtp_fault::email));
  BOOST_TEST((to.send(letter_to("later@league.test")).outcome == DELIVERED));
  // It took the letter, and its answer was lost.
  const auto lost = to.send(letter_to("lost@league.test"));
  BOOST_TEST((lost.outcome == PUT_OFF));
  BOOST_TEST((lost.fault == smtp_fault::connection));
  BOOST_TEST((to.send(letter_to("lost@league.test")).outcome == DELIVERED));
  BOOST_TEST(server.letters().size() == 4u);
}

BOOST_AUTO_TEST_CASE(nothing_is_said_to_a_server_that_does_not_encrypt) {
  mail_server server;
  auto settings = plain(server.port());
  settings.encryption = server::mail_encryption::starttls;
  const auto outcome = mail::smtp_connection{settings, never}.send(letter_to("jane@league.test"));
  BOOST_TEST((outcome.outcome == PUT_OFF));
  BOOST_TEST((outcome.fault == smtp_fault::server));
  BOOST_TEST(server.letters().empty());
}

BOOST_AUTO_TEST_CASE(the_codes_of_a_reply_say_whose_fault_it_is) {
  struct example {
    std::string command;
    std::string reply;
    MailOutcome outcome;
    smtp_fault fault;
  };
  const std::vector<example> examples{
    {"RCPT", "550 5.4.5 Daily limit", PUT_OFF, smtp_fault::server},
    {"DATA", "550 5.4.5 Daily limit", PUT_OFF, smtp_fault::server},
    {"DATA", "454 Throttling failure", PUT_OFF, smtp_fault::server},
    {"RCPT", "553 5.1.8 Sender domain not found", PUT_OFF, smtp_fault::server},
    {"RCPT", "530 5.7.0 Authentication required", PUT_OFF, smtp_fault::server},
    {"RCPT", "553 5.7.1 Sender address rejected", PUT_OFF, smtp_fault::unclear},
    {"RCPT", "550 Sender verify failed", PUT_OFF, smtp_fault::unclear},
    {"DATA", "554 5.2.2 Mailbox full", PUT_OFF, smtp_fault::unclear},
    {"RCPT", "552 5.2.2 Mailbox full", BOUNCED, smtp_fault::email},
    {"RCPT", "452 4.2.2 Mailbox full", PUT_OFF, smtp_fault::email},
    {"RCPT", "550 5.1.10 No such domain", BOUNCED, smtp_fault::email},
    {"DATA", "552 5.3.4 Too large", BOUNCED, smtp_fault::email}};
  mail_server server;
  mail::smtp_connection to{plain(server.port()), never};
  for (auto& x : examples) {
    server.reply_to(x.command, x.reply);
    const auto sent = to.send(letter_to("jane@league.test"));
    BOOST_TEST((sent.outcome == x.outcome && sent.fault == x.fault), x.command << ' ' << x.reply);
    BOOST_TEST(sent.reason == "The mail server replied: " + x.reply);
    server.accept(x.command);
  }
}

BOOST_AUTO_TEST_CASE(all_lines_of_a_reply_are_kept_without_the_address) {
  mail_server server;
  server.reply_to("RCPT", "550-5.4.5 Daily limit exceeded\n550-5.4.5 for jane@league.test. See\n"
                          "550 5.4.5 https://help.test");
  BOOST_TEST(
    mail::smtp_connection(plain(server.port()), never).send(letter_to("jane@league.test")).reason
    == "The mail server replied: 550 5.4.5 Daily limit exceeded for …. See https://help.test");
}

BOOST_AUTO_TEST_CASE(the_login_uses_a_mechanism_that_works_with_a_password) {
  const work_folder folder;
  const auto send = [&folder](std::vector<std::string> logins, const std::string& password) {
    logins.insert(logins.begin(), {"--user", "office@league.test", "pass", "--logins"});
    mail_server server{logins};
    write_file(folder / "password", password);
    auto settings = plain(server.port());
    settings.user = "office@league.test";
    settings.password_file = folder / "password";
    return mail::smtp_connection{settings, never}.send(letter_to("jane@league.test"));
  };
  BOOST_TEST(send({"GSSAPI", "NTLM", "LOGIN"}, "pass").reason == "");
  BOOST_TEST(send({"GSSAPI", "CRAM-MD5"}, "pass").reason == "");
  const auto none = send({"GSSAPI"}, "pass");
  BOOST_TEST(none.reason.find("does not offer password authentication") != std::string::npos,
             none.reason);
  const auto wrong = send({"PLAIN"}, "wrong");
  BOOST_TEST(wrong.reason.starts_with("The mail server replied: 535"), wrong.reason);
  BOOST_TEST((wrong.outcome == PUT_OFF && wrong.fault == smtp_fault::server));
}

BOOST_AUTO_TEST_CASE(the_configured_timeout_also_covers_a_slow_greeting) {
  mail_server server{{"--greeting-delay", "11"}};
  auto settings = plain(server.port());
  settings.timeout_ms = 1'000;
  BOOST_TEST((mail::smtp_connection{settings, never}.send(letter_to("jane@league.test")).outcome
              == PUT_OFF));
  settings.timeout_ms = 120'000;
  BOOST_TEST(mail::smtp_connection(settings, never).send(letter_to("jane@league.test")).reason
             == "");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(an_odd_reply_becomes_bounded_and_valid_text) {
  mail::smtp_reply reply;
  for (const auto* line : {"", "5", "550-", "550-..", "550"})
    reply.add_line(line);
  BOOST_TEST((reply.fault(false) == smtp_fault::unclear));
  for (int i = 0; i < 1'000; ++i)
    reply.add_line("550-caf\xe9 \x1b[0m\r\n");
  BOOST_TEST(reply.text().starts_with("550 caf? ?[0m caf?"), reply.text());
  BOOST_TEST(reply.text().size() <= mail::max_smtp_reply_bytes);
}

BOOST_AUTO_TEST_CASE(a_server_that_is_not_there_is_named) {
  const auto outcome
    = mail::smtp_connection{plain(free_port()), never}.send(letter_to("jane@league.test"));
  BOOST_TEST((outcome.outcome == PUT_OFF));
  BOOST_TEST((outcome.fault == smtp_fault::server));
  BOOST_TEST(
    outcome.reason.starts_with("The email could not be sent to the mail server 127.0.0.1: "),
    outcome.reason);
}
