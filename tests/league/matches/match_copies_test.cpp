// Every field of a match is either carried by each of its copies, or left out on purpose.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/match_copies.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "tests/league/matches/two_divisions.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/text_format.h>

#include <algorithm>
#include <functional>
#include <google/protobuf/unknown_field_set.h>
#include <map>
#include <string>
#include <vector>

using namespace touchline;
using namespace touchline::testing;

namespace {

enum match_copy : unsigned {
  in_no_copy = 0,
  in_desk = 1U << 0U,
  in_suspensions = 1U << 1U,
  in_email = 1U << 2U,
  in_link = 1U << 3U,
  in_link_line = 1U << 4U,
  in_slot = 1U << 5U,
  in_addition = 1U << 6U,
};

constexpr unsigned with_teams = in_desk | in_suspensions | in_email | in_link | in_addition;
constexpr unsigned with_venue = in_desk | in_email | in_link | in_link_line | in_slot | in_addition;

/// The copies that may carry each field of a Fixture. Before you let a copy carry a new field,
/// consider that links are public, and that erasure must find personal data wherever it is stored.
const std::map<std::string, unsigned> copies_of_field{
  {"number", in_desk | in_suspensions | in_link},
  {"round", in_desk | in_link | in_link_line | in_slot | in_addition},
  {"date", with_venue | in_suspensions},
  {"time", with_venue | in_suspensions},
  {"home", with_teams},
  {"away", with_teams},
  {"score", in_desk},
  {"play_off", in_desk},
  {"revision", in_desk | in_link},
  {"state", in_desk | in_suspensions | in_email | in_link | in_link_line},
  {"ground", with_venue},
  {"reason", in_addition},
  {"former_score", in_desk},
  {"postponed_from", in_link | in_link_line},
  {"listed", in_no_copy},
  {"listed_slot", in_no_copy},
  {"cause", in_desk},
  {"cause_team", in_no_copy},
  {"ground_id", with_venue & ~(in_link | in_link_line)},
  {"pitch", with_venue},
  {"decider", in_desk | in_addition},
  {"warnings", in_no_copy},
  {"abandoned_on", in_no_copy},
  {"reversed", in_no_copy},
  {"stage", in_desk},
  {"tie", in_desk},
  {"group", in_desk},
  {"leg", in_desk},
};

constexpr const char* sample_slot = "date: '2027-06-06' time: '10:30' round: 'Round 9' "
                                    "ground: 'Northgate Park' ground_id: 'northgate' pitch: 'Two' ";

Fixture match_with_every_field() {
  return parsed<Fixture>(
    std::string{sample_slot}
    + "number: 7 home: 'a' away: 'b' score { home: 2 } play_off: true revision: 3 "
      "state: POSTPONED reason: 'Ann is ill' former_score { away: 1 } postponed_from: '2027-05-05' "
      "listed: 'x' listed_slot { time: '09:00' } cause: TEAM_WITHDREW cause_team: 'b' "
      "decider: true warnings { date: '2027-06-06' } abandoned_on: '2027-04-04' reversed: true "
      "stage: 1 tie: 2 group: 3 leg: 4");
}

/// Between them, these meet every condition under which a copy carries a field.
std::vector<Fixture> sample_matches() {
  auto superseded = match_with_every_field();
  superseded.clear_stage();
  superseded.set_state(VOID);
  superseded.set_cause(BRACKET_CHANGED);
  return {match_with_every_field(), superseded};
}

std::vector<std::string> field_names_of(const google::protobuf::Descriptor& type) {
  std::vector<std::string> out;
  out.reserve(static_cast<size_t>(type.field_count()));
  for (int i = 0; i < type.field_count(); ++i)
    out.emplace_back(type.field(i)->name());
  return out;
}

/// Empty if the message has no such field, or the field is not set.
std::string field_text(const google::protobuf::Message& message, const std::string& name) {
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  message.GetReflection()->ListFields(message, &fields);
  std::string out;
  for (const auto* x : fields)
    if (x->name() == name)
      google::protobuf::TextFormat::PrintFieldValueToString(message, x, x->is_repeated() ? 0 : -1,
                                                            &out);
  return out;
}

template <class Convert>
void check_copy(match_copy copy, Convert convert) {
  for (const auto& name : field_names_of(*Fixture::descriptor())) {
    BOOST_TEST_REQUIRE(copies_of_field.contains(name), "add " << name << " to copies_of_field");
    BOOST_TEST_REQUIRE(!field_text(match_with_every_field(), name).empty(),
                       "add " << name << " to match_with_every_field");
    const auto is_carried = std::ranges::any_of(sample_matches(), [&](const Fixture& x) {
      return !field_text(convert(x), name).empty()
             && field_text(convert(x), name) == field_text(x, name);
    });
    BOOST_TEST(is_carried == ((copies_of_field.at(name) & copy) != 0),
               name << (is_carried ? " is carried" : " is left out"));
  }
}

header header_at_revision(uint32_t revision) {
  header head;
  head.revision = revision;
  return head;
}

/// The desk's copy of a match between `a` and `b`, without those teams.
std::string copy_at_desk(const std::string& match, const std::string& rules, uint32_t revision) {
  auto copy = actors::match_for_desk(parsed<SeasonRules>(rules),
                                     parsed<Fixture>("home: 'a' away: 'b' " + match),
                                     header_at_revision(revision));
  copy.clear_home();
  copy.clear_away();
  return copy.ShortDebugString();
}

} // namespace

BOOST_AUTO_TEST_CASE(the_desk_gets_the_listed_fields) {
  check_copy(in_desk,
             [](const Fixture& x) { return actors::match_for_desk({}, x, header_at_revision(4)); });
}

BOOST_AUTO_TEST_CASE(the_desk_gets_facts_about_discipline_only_where_they_count) {
  const auto check = [](const std::string& match, const std::string& rules, const std::string& at_4,
                        const std::string& at_3) {
    BOOST_TEST(copy_at_desk(match, rules, 4) == parsed<Fixture>(at_4).ShortDebugString());
    BOOST_TEST(copy_at_desk(match, rules, 3) == parsed<Fixture>(at_3).ShortDebugString());
  };
  check("round: 'R'", "", "round: 'R'", "");
  check("round: 'R' stage: 1", "", "stage: 1", "stage: 1");
  check("state: VOID cause: TEAM_WITHDREW former_score {}", "", "state: VOID", "state: VOID");
  check("score {} cause: TEAM_WITHDREW", "", "score {} state: PLAYED cause: TEAM_WITHDREW",
        "score {} state: PLAYED");
  check("state: VOID cause: BRACKET_CHANGED former_score {}", "",
        "state: VOID cause: BRACKET_CHANGED former_score {}", "state: VOID cause: BRACKET_CHANGED");
  check("score { home: 1 }", "expelled: 'a'", "state: VOID former_score { home: 1 }",
        "state: VOID");
  check("score { home: 1 }", "expelled: 'a' mergers { duplicate: 'a' team: 'c' }", "state: VOID",
        "state: VOID");
}

BOOST_AUTO_TEST_CASE(other_desks_get_the_listed_fields) {
  check_copy(in_suspensions, [](const Fixture& x) {
    actors::DeskMatch match;
    *match.mutable_fixture() = x;
    return Fixture{actors::match_for_suspensions(match).fixture()};
  });
}

BOOST_AUTO_TEST_CASE(an_email_gets_the_listed_fields) {
  check_copy(in_email, actors::arrangement_of);
}

BOOST_AUTO_TEST_CASE(a_link_gets_the_listed_fields) {
  check_copy(in_link, [](const Fixture& x) { return actors::match_for_link({}, x); });
  check_copy(in_link_line, actors::to_link_match);
}

BOOST_AUTO_TEST_CASE(a_slot_has_the_listed_fields) {
  check_copy(in_slot, [](const Fixture& x) { return slot_of(x); });
}

BOOST_AUTO_TEST_CASE(an_added_match_has_the_listed_fields) {
  check_copy(in_addition, actors::to_fixture_add);
  check_copy(in_addition,
             [](const Fixture& x) { return actors::to_added_match(actors::to_fixture_add(x)); });
  for (const auto& name : field_names_of(*FixtureAdd::descriptor()))
    if (name != "league" && name != "season")
      BOOST_TEST(!field_text(actors::to_fixture_add(match_with_every_field()), name).empty(), name);
}

BOOST_AUTO_TEST_CASE(every_field_of_a_slot_reaches_the_match_through_each_command) {
  const auto slot = parsed<MatchSlot>(sample_slot);
  two_divisions league;
  auto update = parsed<FixtureUpdate>("number: 1");
  put_slot(slot, update);
  auto addition = parsed<FixtureAdd>("home: 'a' away: 'b'");
  put_slot(slot, addition);
  const auto updated = league.to_division(update).body<Fixture>();
  const auto added = league.to_division(addition).body<Fixture>();

  FixturesChange batch;
  auto& change = *batch.add_matches() = parsed<MatchChange>("number: 2");
  for (const auto& name : field_names_of(*MatchSlot::descriptor())) {
    const auto value = field_text(slot, name);
    BOOST_TEST_REQUIRE(!value.empty(), "add " << name << " to sample_slot");
    BOOST_TEST(field_text(slot_of(updated), name) == value, name);
    BOOST_TEST(field_text(slot_of(added), name) == value, name);
    if (name != "round")
      change.MergeFrom(parsed<MatchChange>(std::string{name}.append(": ").append(value)));
  }
  league.to_division(batch).body();
  for (const auto& name : field_names_of(*MatchSlot::descriptor()))
    if (name != "round") {
      BOOST_TEST(field_text(slot_of(change), name) == field_text(slot, name), name);
      BOOST_TEST(field_text(league.match(2), name) == field_text(slot, name), name);
    }
}

BOOST_AUTO_TEST_CASE(a_field_of_a_later_release_is_not_copied) {
  const auto known = match_with_every_field();
  auto later = known;
  later.GetReflection()->MutableUnknownFields(&later)->AddLengthDelimited(900, "Ann Smith");
  BOOST_TEST(actors::has_same_arrangement(known, later));
  BOOST_TEST(actors::match_for_desk({}, later, header_at_revision(4)).SerializeAsString()
             == actors::match_for_desk({}, known, header_at_revision(4)).SerializeAsString());
}
