// The catalogue entries that the rpcs of desk.proto stand for.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "desk_messages.hpp"
#include "touchline/options.pb.h"

#include <google/protobuf/text_format.h>

namespace {

using namespace desk;

template <class Message>
const touchline::CatalogueEntry& entry() {
  return Message::descriptor()->options().GetExtension(touchline::catalogue);
}

template <class Message>
void check_entry(const std::string& text) {
  touchline::CatalogueEntry expected;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &expected));
  BOOST_TEST(entry<Message>().ShortDebugString() == expected.ShortDebugString());
}

} // namespace

BOOST_AUTO_TEST_CASE(an_rpc_needs_only_a_number) {
  check_entry<AddNotes>(R"(
    number: 1002 name: 'help-ticket.add-sms-notes' mode: SYNCHRONOUS reply: 'Notes'
    description: 'Add sms notes (help-ticket)'
    receiver { context: 'help-ticket' key: '{help_ticket}' }
    http: 'POST /v1/help-ticket/{help_ticket}/add-sms-notes'
    allow { role: OPERATOR about: ANYONE } allow { role: VIEWER about: ANYONE })");
}

BOOST_AUTO_TEST_CASE(each_form_has_its_mode_and_route) {
  const auto check = [](const auto& found, touchline::Mode mode, const std::string& route) {
    BOOST_TEST(found.mode() == mode, route);
    BOOST_TEST(found.http() == route);
  };
  check(entry<Open>(), touchline::SYNCHRONOUS, "PUT /v1/help-ticket/{help_ticket}");
  check(entry<Close>(), touchline::SYNCHRONOUS, "DELETE /v1/help-ticket/{help_ticket}");
  check(entry<Remind>(), touchline::ASYNCHRONOUS, "POST /v1/help-ticket/{help_ticket}/remind");
  check(entry<GetTicket>(), touchline::READ, "GET /v1/help-ticket/{help_ticket}");
  check(entry<Peek>(), touchline::READ, "GET /v1/help-ticket/{help_ticket}/peek");
  check(entry<Search>(), touchline::READ, "GET /v1/queries/help-ticket.search");
  BOOST_TEST(entry<Search>().receiver(0).context() == "front");
  BOOST_TEST(entry<Remind>().reply().empty());
}

BOOST_AUTO_TEST_CASE(the_description_is_the_comment_on_the_rpc_or_its_request) {
  BOOST_TEST(entry<Open>().description() == "Open a ticket");
  BOOST_TEST(entry<Remind>().description() == "Add a note in an hour");
}

BOOST_AUTO_TEST_CASE(access_is_closed_unless_it_is_granted) {
  check_entry<Take>(R"(
    number: 1020 name: 'staff.take' mode: SYNCHRONOUS reply: 'Notes' description: 'Take (agent)'
    receiver { context: 'office' kind: 'agent' key: '{agent}' })");
  check_entry<Escalate>(R"(
    number: 1009 name: 'help-ticket.escalate' mode: ASYNCHRONOUS
    description: 'Escalate (help-ticket)'
    receiver { context: 'help-ticket' key: '{help_ticket}' }
    receiver { context: 'agent' key: '{agent}' })");
  check_entry<Print>(R"(
    number: 1007 name: 'help-ticket.print' mode: EFFECT reply: 'shapes.Shapes'
    description: 'Print (help-ticket)')");
}

BOOST_AUTO_TEST_CASE(an_rpcs_options_replace_the_defaults) {
  check_entry<Rate>(R"(
    number: 1010 name: 'survey.rate' alias: 'survey.score' mode: SYNCHRONOUS since: 2
    description: 'Rate (help-ticket)' sender: 'outside'
    receiver { context: 'help-ticket' key: '{account}/{id}' }
    http: 'POST /v1/help-ticket/{account}/{id}/rate'
    allow { role: MEMBER about: OWN_ACCOUNT })");
  BOOST_TEST(entry<Assign>().http().empty());
  BOOST_TEST(entry<Assign>().allow_size() == 2);
}

BOOST_AUTO_TEST_CASE(a_kinds_options_apply_to_its_rpcs) {
  BOOST_TEST(entry<StartPrinting>().http() == "POST /v1/print-jobs/{job}/start");
  BOOST_TEST(entry<StartPrinting>().since() == 2U);
}
