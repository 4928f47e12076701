// Who may read which text.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/privacy/publication.hpp"
#include "messages/league/privacy/query_subject.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/query_options.pb.h"
#include "touchline/phrase.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/text_format.h>

using namespace touchline;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

namespace {

template <class Message>
Message parsed(const std::string& text) {
  Message out;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &out));
  return out;
}

Grant secretary_of(const std::string& team, const std::string& pyramid = "en") {
  Grant out;
  out.set_account(pyramid + '/' + team);
  out.set_role(TEAM_OWNER);
  out.add_teams(team);
  return out;
}

void add_unmarked(const Descriptor& type, std::set<const Descriptor*>& seen, std::string& out) {
  if (!seen.insert(&type).second)
    return;
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    if (field.message_type())
      add_unmarked(*field.message_type(), seen, out);
    else if (field.cpp_type() == FieldDescriptor::CPPTYPE_STRING
             && visibility_of(field) == PRIVATE_TEXT && !field.options().HasExtension(visibility)
             && !field.options().HasExtension(confidential))
      out += field.full_name() + ' ';
  }
}

} // namespace

BOOST_AUTO_TEST_CASE(text_without_a_mark_is_for_its_club_and_the_league) {
  const auto seen_by = [](const Grant& who) {
    auto consent = parsed<Consent>("request: 1 team: 'ash' reason: 'ill'");
    filter_message(who, "en", {}, consent);
    return consent.team() + ' ' + consent.reason();
  };
  BOOST_TEST(seen_by({}) == "ash ");
  BOOST_TEST(seen_by(secretary_of("elm")) == "ash ");
  BOOST_TEST(seen_by(secretary_of("ash", "no")) == "ash ");
  BOOST_TEST(seen_by(secretary_of("ash")) == "ash ill");
  BOOST_TEST(seen_by(parsed<Grant>("account: 'en/boss' role: LEAGUE_ADMINISTRATOR")) == "ash ill");
}

// A forgotten mark leaks nothing, but visitors would find the field empty.
BOOST_AUTO_TEST_CASE(every_text_in_a_public_answer_declares_its_visibility) {
  std::set<const Descriptor*> seen;
  std::string unmarked;
  for (const auto& message : catalogue_data::messages())
    for (const auto& allowed : message.allowed)
      if (allowed.role == VIEWER && allowed.about == ANYONE && message.reply_descriptor)
        add_unmarked(*message.reply_descriptor, seen, unmarked);
  BOOST_TEST(seen.contains(FixtureRequest::descriptor()));
  BOOST_TEST(unmarked == "");
}

// The gateway would not know whose rules to apply.
BOOST_AUTO_TEST_CASE(a_query_without_a_league_in_its_route_filters_its_own_reply) {
  for (const auto& x : catalogue_data::messages())
    if (is_query(x) && !is_in_route(x, "pyramid") && !is_in_route(x, "league"))
      BOOST_TEST(x.descriptor->options().GetExtension(filters_itself), x.name);
}

BOOST_AUTO_TEST_CASE(text_is_withheld_while_the_exceptions_are_unknown) {
  const auto seen_with = [](const publication& rules, const Grant& who = {}) {
    auto match = parsed<Fixture>("number: 3 home: 'ash' away: 'elm' ground: 'Park' reason: 'ill'");
    filter_message(who, "en", rules, match);
    return match.ground() + ',' + match.reason();
  };
  publication rules;
  BOOST_TEST(seen_with(rules) == "Park,");
  BOOST_TEST(seen_with(rules, secretary_of("elm")) == "Park,ill");
  rules.copied = std::make_shared<copied_reasons>(copied_reasons{{3, "ill"}});
  BOOST_TEST(seen_with(rules) == "Park,");
  rules.copied = std::make_shared<copied_reasons>(copied_reasons{{4, "ill"}});
  BOOST_TEST(seen_with(rules) == "Park,ill");
  rules.knows_struck = false;
  BOOST_TEST(seen_with(rules) == ",");
}

BOOST_AUTO_TEST_CASE(a_table_loses_its_phrase_when_text_is_struck_from_its_note) {
  const auto seen_without = [](const std::string& struck) {
    const phrase note{"test.note", "Ash withdrew: {reason}.", {{"reason", R"(Anna "Bee" is ill)"}}};
    LeagueTable table;
    table.set_note(note);
    table.set_phrase(note.json());
    PeopleRules site;
    site.add_struck(struck);
    conceal_text({}, "en", {.site = &site}, table);
    return table.note() + (table.phrase().empty() ? "" : " with its phrase");
  };
  BOOST_TEST(seen_without("Kim") == R"(Ash withdrew: Anna "Bee" is ill. with its phrase)");
  BOOST_TEST(seen_without(R"(Anna "Bee")") == "Ash withdrew: [\u2026] is ill.");
  BOOST_TEST(seen_without("pattern") == R"(Ash withdrew: Anna "Bee" is ill.)");
}

BOOST_AUTO_TEST_CASE(struck_text_is_cut_out_wherever_it_occurs) {
  const auto site = parsed<PeopleRules>("struck: 'Anna Berg' struck: 'Berg is ill'");
  BOOST_TEST(without_struck("Anna Berg", site) == "");
  BOOST_TEST(without_struck("withdrew: Anna Berg is ill.", site) == "withdrew: [\u2026].");
  BOOST_TEST(without_struck("Anna Berg, Anna Berg", site) == "[\u2026], [\u2026]");
  BOOST_TEST(without_struck("Anna Borg", site) == "Anna Borg");
}
