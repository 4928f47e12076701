// A league's clubs and grounds.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/club_manager/club_manager.hpp"
#include "actors/league/ground_manager/ground_manager.hpp"
#include "tests/support/actors/lone_context.hpp"

#include <google/protobuf/text_format.h>

using namespace touchline;
using namespace touchline::actors;
using namespace touchline::testing;

namespace {

template <class Message>
Message written(const std::string& text) {
  Message out;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &out));
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_team_belongs_to_one_club) {
  lone_context<club_manager> clubs;
  clubs.take(written<ClubCreate>("name: 'Red Lion' teams: ['lion', 'lion-b']"));
  clubs.take(written<ClubCreate>("name: 'Oak' teams: ['oak', 'u12/oak']"));
  clubs.take(
    written<ClubUpdate>("club: 'oak' add_teams: ['lion-b', 'oak'] remove_teams: 'u12/oak'"));
  BOOST_TEST(shown(clubs.answer<Clubs>(ClubList{}))
             == R"(clubs { club: "red-lion" name: "Red Lion" teams: "lion" revision: 2 } )"
                R"(clubs { club: "oak" name: "Oak" teams: "oak" teams: "lion-b" revision: 2 })");
  BOOST_TEST(clubs.changes_nothing(written<ClubUpdate>("club: 'oak' add_teams: 'oak'")));
}

BOOST_AUTO_TEST_CASE(officials_hear_when_their_club_gains_or_loses_a_team) {
  lone_context<club_manager> clubs;
  const auto told = [&clubs](const auto& message) {
    std::string out;
    for (const auto& x : sent<InfoClubTeams>(clubs.take(message))) {
      out += x.account();
      for (const auto& team : x.teams())
        out.append(" ").append(team);
    }
    return out;
  };
  clubs.take(written<ClubCreate>("pyramid: 'p' name: 'Oak' teams: ['oak', 'u12/oak']"));
  const auto update
    = [](const std::string& x) { return written<ClubUpdate>("pyramid: 'p' club: 'oak' " + x); };
  BOOST_TEST(told(update("add_officials: 'p/ann'")) == "p/ann oak u12/oak");
  BOOST_TEST(told(update("name: 'Oak FC'")) == "");
  BOOST_TEST(
    told(written<InfoTeamCarried>("pyramid: 'p' league: 'u12' team: 'oak' to_team: 'oak-u12'"))
    == "p/ann oak oak-u12");
  BOOST_TEST(told(written<ClubCreate>("pyramid: 'p' name: 'Elm' teams: 'oak'")) == "p/ann oak-u12");
  BOOST_TEST(clubs.refusal_of(update("add_officials: 'other/bob'"))
             == R"(invalid-argument: The account "other/bob" does not belong to this league.)");
}

BOOST_AUTO_TEST_CASE(a_club_has_its_own_name_and_key) {
  lone_context<club_manager> clubs;
  clubs.take(written<ClubCreate>("name: 'Red Lion'"));
  BOOST_TEST(clubs.refusal_of(written<ClubCreate>("name: 'red  LION'"))
             == "already-exists: The league already has a club called Red Lion.");
  BOOST_TEST(clubs.refusal_of(written<ClubCreate>("club: 'red-lion' name: 'Other'"))
               .starts_with("already-exists"));
  clubs.take(written<ClubUpdate>("club: 'red-lion' name: 'White Hart'"));
  BOOST_TEST(clubs.answer<Club>(written<ClubCreate>("name: 'Red Lion'")).club() == "red-lion-2");
  for (const auto* wrong : {"name: ''", "name: 'A' teams: 'Not A Key'", "name: 'A' teams: 'a/b/c'",
                            "name: 'A' teams: ['a', 'a']"})
    BOOST_TEST(clubs.refusal_of(written<ClubCreate>(wrong)).starts_with("invalid-argument"), wrong);
}

BOOST_AUTO_TEST_CASE(a_stale_command_changes_nothing_even_after_the_key_is_used_again) {
  lone_context<club_manager> clubs;
  clubs.take(written<ClubCreate>("name: 'Oak'"));
  const auto removal = written<ClubRemove>("club: 'oak' revision: 1");
  clubs.take(removal);
  BOOST_TEST(clubs.refusal_of(removal).starts_with("not-found"));
  clubs.take(written<ClubCreate>("name: 'Oak'"));
  BOOST_TEST(clubs.refusal_of(removal)
             == "conflict: Oak has been changed by someone else. Reload it and try again.");
}

BOOST_AUTO_TEST_CASE(a_ground_changes_only_in_the_fields_that_are_named) {
  lone_context<ground_manager> grounds;
  grounds.take(written<GroundCreate>(
    R"(name: 'Mill Lane' address: '1 Mill Lane,\r\n\r\n Millbrook\n' pitches: ['1', '2'] teams: 'a')"));
  grounds.take(written<GroundCreate>("name: 'Rec'"));
  grounds.take(written<GroundUpdate>("ground_id: 'rec' ground { teams: 'a' } mask: 'teams'"));
  BOOST_TEST(
    shown(grounds.answer<Ground>(written<GroundUpdate>(
      "ground_id: 'mill-lane' ground { closed { start: '2027-01-03' } } mask: 'closed'")))
    == R"(ground_id: "mill-lane" name: "Mill Lane" address: "1 Mill Lane, Millbrook" pitches: "1" )"
       R"(pitches: "2" closed { start: "2027-01-03" } revision: 3)");
}

BOOST_AUTO_TEST_CASE(a_ground_with_wrong_dates_or_pitches_is_refused) {
  const lone_context<ground_manager> grounds;
  const auto refusal = [&grounds](const std::string& fields) {
    return grounds.refusal_of(written<GroundCreate>("name: 'Rec' " + fields));
  };
  BOOST_TEST(refusal("closed { start: '2027-02-31' }")
             == R"(invalid-argument: "2027-02-31" is not a valid date. Write it as YYYY-MM-DD.)");
  BOOST_TEST(
    refusal("closed { start: '2027-02-02' end: '2027-02-01' }")
    == "invalid-argument: The end date, 2027-02-01, is before the start date, 2027-02-02.");
  BOOST_TEST(refusal("pitches: ['Top', 'top']")
             == "invalid-argument: Two pitches are called top. Give them different names.");
  auto many = written<GroundCreate>("name: 'Marshes'");
  for (int i = 0; i < max_pitches; ++i)
    many.add_pitches(std::to_string(i));
  BOOST_TEST(grounds.refusal_of(many) == "taken");
  many.add_pitches("One more");
  BOOST_TEST(grounds.refusal_of(many).starts_with("invalid-argument"));
}
