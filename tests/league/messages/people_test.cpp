// Which people an answer has, by what a league shows and who reads it.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/privacy/shown_people.hpp"
#include "messages/runtime/catalogue.hpp"
#include "touchline/options.pb.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/text_format.h>

using namespace touchline;

namespace {

template <class Message>
Message of(const std::string& text) {
  Message out;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &out));
  return out;
}

Grant holder(const std::string& account, Role role, const std::string& team = {}) {
  Grant out;
  out.set_account(account);
  out.set_role(role);
  if (!team.empty())
    out.add_teams(team);
  return out;
}

const Grant everybody;

TeamDetails alpha() {
  return of<TeamDetails>("team: 'alpha' squad { name: 'Anna Berg' player: 'alpha.1' } "
                         "squad { name: 'Kim Roth' player: 'alpha.2' } "
                         "squad { name: 'Mia Linde' player: 'alpha.3' } "
                         "former_players { player { name: 'Anna Berg' } season: '2025-26' }");
}

/// The names in a squad, with a comma behind each.
std::string squad_for(const Grant& who, const std::string& rules) {
  auto team = alpha();
  conceal_people(who, "en", of<PeopleRules>(rules), team);
  std::string out;
  for (auto& x : team.squad())
    out += x.name() + ',';
  return out;
}

std::string goals_for(const Grant& who, const std::string& rules) {
  auto all = of<Goals>("matches { number: 7 goals { team: 'alpha' player: 'Anna Berg' minute: 3 } "
                       "goals { team: 'bravo' player: 'ANNA  BERG' minute: 9 own_goal: true } }");
  conceal_people(who, "en", of<PeopleRules>(rules), all);
  return all.ShortDebugString();
}

} // namespace

BOOST_AUTO_TEST_CASE(a_hidden_person_is_in_no_squad_and_no_list_of_scorers_and_goals_stay) {
  const std::string hidden = "hidden { person: 1 name: 'anna berg' }";
  BOOST_TEST(squad_for(everybody, hidden) == "Kim Roth,Mia Linde,");
  BOOST_TEST(squad_for(holder("en/viewer", VIEWER), hidden) == "Kim Roth,Mia Linde,");
  BOOST_TEST(goals_for(everybody, hidden)
             == "matches { number: 7 goals { team: \"alpha\" minute: 3 } "
                "goals { team: \"bravo\" minute: 9 own_goal: true } }");
  auto stats = of<LeagueStats>("top_scorers { player: 'Kim Roth' team: 'alpha' goals: 9 } "
                               "top_scorers { player: 'Anna Berg' team: 'alpha' goals: 8 } "
                               "top_scorers { player: 'Mia Linde' team: 'alpha' goals: 7 }");
  BOOST_TEST(conceal_people(everybody, "en", of<PeopleRules>(hidden), stats));
  BOOST_TEST_REQUIRE(stats.top_scorers_size() == 2);
  BOOST_TEST(stats.top_scorers(1).player() == "Mia Linde");
}

BOOST_AUTO_TEST_CASE(who_needs_a_hidden_person_sees_him) {
  const std::string hidden = "shown: NO_NAMES hidden { person: 1 name: 'Anna Berg' }";
  const std::string all = "Anna Berg,Kim Roth,Mia Linde,";
  BOOST_TEST(squad_for(holder("en/boss", LEAGUE_ADMINISTRATOR), hidden) == all);
  BOOST_TEST(squad_for(holder("en/alpha", TEAM_OWNER, "alpha"), hidden) == all);
  // Another club sees who plays, and not who is hidden; another pyramid is everybody.
  BOOST_TEST(squad_for(holder("en/bravo", TEAM_OWNER, "bravo"), hidden) == "Kim Roth,Mia Linde,");
  BOOST_TEST(squad_for(holder("no/alpha", TEAM_OWNER, "alpha"), hidden).empty());
}

BOOST_AUTO_TEST_CASE(somebody_else_of_the_same_name_stays_when_the_club_is_named) {
  BOOST_TEST(squad_for(everybody, "hidden { name: 'Anna Berg' team: 'bravo' }")
             == "Anna Berg,Kim Roth,Mia Linde,");
  BOOST_TEST(squad_for(everybody, "hidden { name: 'Anna Berg' team: 'alpha' }")
             == "Kim Roth,Mia Linde,");
  // Whoever scored an own goal plays for the other side.
  BOOST_TEST(goals_for(everybody, "hidden { name: 'Anna Berg' team: 'alpha' }").find("ANNA")
             == std::string::npos);
  // His key is his under whatever name.
  BOOST_TEST(squad_for(everybody, "hidden { name: 'A. Roth' player: 'alpha.2' }")
             == "Anna Berg,Mia Linde,");
}

BOOST_AUTO_TEST_CASE(hiding_follows_a_player_through_all_clubs) {
  const auto scorers = [](const std::string& hidden, const player_careers* careers) {
    auto rules = of<PeopleRules>("hidden { name: 'Anna Berg' " + hidden + " }");
    follow_transfers(rules, careers);
    auto stats = of<LeagueStats>("top_scorers { player: 'Anna Birk' team: 'alpha' } "
                                 "top_scorers { player: 'Anna Berg' team: 'bravo' } "
                                 "top_scorers { player: 'Anna Berg' team: 'delta' } "
                                 "top_scorers { player: 'Anna Berg' team: 'other' }");
    conceal_people(everybody, "en", rules, stats);
    std::string out;
    for (const auto& x : stats.top_scorers())
      out += x.team() + ',';
    return out;
  };
  const player_careers careers{
    {"alpha.1", {{"alpha", "bravo", "delta"}, std::set<std::string>{"Anna Berg", "Anna Birk"}}}};
  BOOST_TEST(scorers("team: 'delta' player: 'alpha.1'", &careers) == "other,");
  BOOST_TEST(scorers("team: 'bravo'", &careers) == "other,");
  BOOST_TEST(scorers("team: 'other'", &careers) == "alpha,bravo,delta,");
  BOOST_TEST(scorers("team: 'delta'", nullptr) == "alpha,");
}

BOOST_AUTO_TEST_CASE(everybody_sees_as_much_of_names_as_the_league_says) {
  BOOST_TEST(squad_for(everybody, "") == "Anna Berg,Kim Roth,Mia Linde,");
  BOOST_TEST(squad_for(everybody, "shown: SHORT_NAMES") == "Anna B.,Kim R.,Mia L.,");
  BOOST_TEST(squad_for(everybody, "shown: NO_NAMES").empty());
  BOOST_TEST(squad_for(holder("en/viewer", VIEWER), "shown: NO_NAMES")
             == "Anna Berg,Kim Roth,Mia Linde,");
}

BOOST_AUTO_TEST_CASE(names_are_shortened_and_compared_as_people_write_them) {
  for (auto& [name, expected] :
       {std::pair{"Anna Berg", "Anna B."}, std::pair{"Berg, Anna", "Anna B."},
        std::pair{" Ruairí  de  Ósk ", "Ruairí Ó."}, std::pair{"Pelé", "Pelé"}, std::pair{"", ""}})
    BOOST_TEST(shortened_name(name) == expected, name);
  BOOST_TEST(folded_name("  ÁLVARO   Núñez ") == folded_name("Álvaro NÚÑEZ"));
  BOOST_TEST(folded_name("Anna Berg") != folded_name("Anna Borg"));
}

BOOST_AUTO_TEST_CASE(every_message_with_somebody_who_plays_is_known) {
  using google::protobuf::FieldDescriptor;
  auto has_text = [](const google::protobuf::Descriptor& type, const char* name) {
    const auto* field = type.FindFieldByName(name);
    return field && field->type() == FieldDescriptor::TYPE_STRING;
  };
  std::set<const google::protobuf::FileDescriptor*> files;
  for (const auto& info : catalogue_data::messages()) {
    const auto* file = *files.insert(info.descriptor->file()).first;
    for (int i = 0; i < file->dependency_count(); ++i)
      files.insert(file->dependency(i));
  }
  BOOST_TEST_REQUIRE(files.contains(Goal::descriptor()->file()));
  for (const auto* file : files)
    for (int i = 0; i < file->message_type_count(); ++i) {
      const auto& type = *file->message_type(i);
      // What is sent is shown to nobody, only what is answered and recorded.
      if (type.options().HasExtension(touchline::catalogue))
        continue;
      const bool is_player = has_text(type, "name") && type.FindFieldByName("shirt_number");
      const bool is_deed = has_text(type, "player") && type.FindFieldByName("minute");
      if (is_player || is_deed)
        BOOST_TEST(may_name_people(type), type.full_name()
                                            << " has the name of somebody: add it to naming_types");
    }
}
