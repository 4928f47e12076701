// What is wrong with a command, without an actor.
#include "actors/runtime/entities/command_check.hpp"
#include "actors/runtime/entities/entity.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/message_type.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

using namespace touchline;

namespace {

header head_to(const std::string& address, const std::string& id = "one") {
  header out;
  out.to = address;
  out.id = id;
  return out;
}

template <class Message>
ErrorCode checked(const header& head, const Message& body) {
  const auto& kinds = actors::installed_kinds();
  auto wrong = actors::check_command(kinds, head, number_of<Message>, body);
  BOOST_TEST((!wrong || !wrong->text.empty()));
  return wrong ? wrong->code : OK;
}

const std::string ash = "team/en/ash";
/// Who takes commands about it.
const std::string manager = "team-manager/en";

} // namespace

BOOST_AUTO_TEST_SUITE(commands_from_outside)

BOOST_AUTO_TEST_CASE(an_address_names_a_kind_that_there_is_and_a_key) {
  BOOST_TEST(checked(head_to(ash), TeamGet{}) == OK);
  for (auto& address : {std::string{}, std::string{"team"}, std::string{"team/"},
                        std::string{"team/en/a\nsh"}, "team/" + std::string(200, 'x')})
    BOOST_TEST(checked(head_to(address), TeamGet{}) == INVALID_ARGUMENT);
  BOOST_TEST(checked(head_to("stadium/en"), TeamGet{}) == NOT_FOUND);
}

BOOST_AUTO_TEST_CASE(an_entity_gets_only_what_it_handles) {
  BOOST_TEST(checked(head_to(ash), TeamUpdate{}) == UNSUPPORTED);
  // What entities say to each other comes from outside only when it is tried again.
  BOOST_TEST(checked(head_to(ash), SquadAdd{}) == UNSUPPORTED);
  auto retry = head_to(ash, "retry/7");
  retry.dead_letter = ash + "@7";
  BOOST_TEST(checked(retry, SquadAdd{}) == OK);
}

BOOST_AUTO_TEST_CASE(a_command_has_an_id_of_its_own_and_a_read_may_go_without) {
  BOOST_TEST(checked(head_to(ash, ""), TeamGet{}) == OK);
  BOOST_TEST(checked(head_to(manager), TeamUpdate{}) == OK);
  for (auto& id : {std::string{}, std::string(max_command_id_bytes + 1, 'x'), std::string{"a\x7f"},
                   std::string{"deadline/7"}, std::string{"retry/7"}})
    BOOST_TEST(checked(head_to(manager, id), TeamUpdate{}) == INVALID_ARGUMENT);
}

BOOST_AUTO_TEST_CASE(a_message_has_a_bound_and_a_traceparent_its_form) {
  TeamUpdate large;
  large.set_team(std::string(max_message_bytes, 'x'));
  BOOST_TEST(checked(head_to(manager), large) == TOO_LARGE);
  auto head = head_to(ash);
  head.traceparent = "00-1-2-3";
  BOOST_TEST(checked(head, TeamGet{}) == INVALID_ARGUMENT);
}

BOOST_AUTO_TEST_SUITE_END()
