// Which names, details and texts count as a person's, and what is left of them.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/match_desk/match_desk.pb.h"
#include "actors/runtime/entities/record_parts.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/site/notices.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "nodes/erasure/subject.hpp"
#include "nodes/erasure/text_scanner.hpp"

#include <google/protobuf/text_format.h>

using namespace touchline;

namespace {

const std::vector<nodes::person_sighting> known_people{
  {"oak-1", "Zoë Anne Müller", "oak", {"2015-11-29"}},
  {"oak-1", "Zoe Miller", "oak", {}},
  {"oak-2", "Zac Müller", "oak", {"2015-11-29"}},
  {"elm-1", "Zoe Miller", "elm", {"2014-01-02"}},
  {"ash-1", "山田花子", "ash", {}}};

person_redactor redactor_of(const std::string& id, bool keeps_identified = false) {
  auto subject = nodes::make_subject("salt", {"u12", {id}}, known_people);
  nodes::complete_subject(subject, known_people);
  EntityRedact request;
  *request.add_subjects() = subject;
  request.set_keeps_identified(keeps_identified);
  return person_redactor{request};
}

bool is_struck(std::string text, const std::string& id = "oak-1") {
  return redactor_of(id).redact(FREE_TEXT, text) && text == struck_text;
}

bool redact_message(google::protobuf::Message& message, bool keeps_identified = false) {
  const auto redactor = redactor_of("oak-1", keeps_identified);
  return visit_parts(message, {}, [&redactor](const auto& part) { return redactor.redact(part); });
}

template <class Message>
std::string after_erasure(const std::string& text, bool keeps_identified = false) {
  Message message;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &message));
  redact_message(message, keeps_identified);
  BOOST_TEST(!redact_message(message, keeps_identified), "a second pass changes " << text);
  return message.ShortDebugString();
}

} // namespace

BOOST_AUTO_TEST_CASE(every_stored_text_field_has_a_class) {
  for (const auto& field : actors::unclassified_stored_fields())
    BOOST_ERROR(field << " needs a (personal) option; see include/touchline/options.proto.");
  std::set<std::string> found;
  add_unclassified_fields(*CatalogueEntry::descriptor(), found);
  BOOST_TEST(found.contains("touchline.Receiver.key"));
}

BOOST_AUTO_TEST_CASE(a_text_is_struck_however_the_name_was_typed) {
  for (const auto* text : {"Zoë Anne Müller is ill", "ZOE MULLER", "Zoe\u0308 Mu\u0308ller",
                           "Müller, Zoë", "zoe_miller.csv", "Zoe Miller's father",
                           "Zoe Millers Vater", "ask Z. Miller", "Zoe\nMiller", "born 29/11/2015"})
    BOOST_TEST(is_struck(text), text);
  BOOST_TEST(is_struck("今日は山田花子が休みです", "ash-1"));
}

BOOST_AUTO_TEST_CASE(texts_about_others_stay) {
  // "Z. Müller" could be her brother.
  for (const auto* text : {"Zoe is ill", "Zac Müller is ill", "ask Z. Müller", "Zoe Millerton", ""})
    BOOST_TEST(!is_struck(text), text);
}

BOOST_AUTO_TEST_CASE(a_document_loses_only_the_lines_with_the_person) {
  NoticePost notice;
  notice.set_text("Training is off.\nGet well, Zoe Miller!\nSee you soon.");
  BOOST_TEST(redact_message(notice));
  BOOST_TEST(notice.text() == "Training is off.\n[…]\nSee you soon.");
}

BOOST_AUTO_TEST_CASE(a_namesake_and_a_twin_keep_their_data) {
  BOOST_TEST(after_erasure<Player>("name: 'x' player: 'oak-1' date_of_birth: '2015-11-29'")
             == R"(name: "Removed person" player: "oak-1")");
  for (const std::string kept :
       {R"(name: "Zoe Miller" date_of_birth: "2014-01-02" player: "elm-1")",
        R"(name: "Zac" date_of_birth: "2015-11-29" player: "oak-2")"})
    BOOST_TEST(after_erasure<Player>(kept) == kept);
  BOOST_TEST(after_erasure<Goal>("team: 'elm' player: 'Zoe Miller'")
             == R"(team: "elm" player: "Zoe Miller")");
  BOOST_TEST(after_erasure<Goal>("team: 'oak' player: 'zoe miller'")
             == R"(team: "oak" player: "Removed person")");
  BOOST_TEST(after_erasure<SquadAdd>("team: 'elm' player { name: 'Zoe Miller' }")
             == R"(team: "elm" player { name: "Zoe Miller" })");
}

BOOST_AUTO_TEST_CASE(the_edits_of_people_who_are_erased_together_are_combined) {
  std::string text = "Zoe Miller and Zac Müller are ill";
  EntityRedact request;
  for (const auto& [id, begin, end] : {std::tuple{"oak-1", 0U, 10U}, {"oak-2", 15U, 26U}}) {
    auto& subject = *request.add_subjects() = nodes::make_subject(id, {"u12", {id}}, known_people);
    auto& edit = *subject.add_edits();
    edit.set_hash(edit_hash(subject, {FREE_TEXT, {}, text}));
    edit.add_cuts(begin);
    edit.add_cuts(end);
  }
  BOOST_TEST(person_redactor{request}.redact(FREE_TEXT, text));
  BOOST_TEST(text == "[…] and […] are ill");
}

BOOST_AUTO_TEST_CASE(an_account_that_no_preview_listed_loses_a_name_that_contains_the_person) {
  auto subject = nodes::make_subject("salt", {"u12", {"oak-1"}}, known_people);
  const auto left_of = [&subject](const char* holder) {
    const std::string name = "Father of Zoe Miller";
    return default_redaction(subject, {PERSON_NAME, holder, name}, hashed_words{name})
      .value_or("unchanged");
  };
  BOOST_TEST(left_of("u12/al") == "unchanged");
  subject.set_searches_accounts(true);
  BOOST_TEST(left_of("u12/al") == "Removed person");
  BOOST_TEST(left_of("elm-2") == "unchanged");
}

BOOST_AUTO_TEST_CASE(the_first_phase_keeps_what_leads_to_the_details) {
  const std::string own = R"(name: "Zoe Miller" date_of_birth: "2015-11-29" player: "oak-1")";
  BOOST_TEST(after_erasure<Player>(own, true) == own);
  BOOST_TEST(after_erasure<PlayerChange>("shirt_number: 4 date_of_birth: '2015-11-29'", true)
             == "shirt_number: 4");
}

BOOST_AUTO_TEST_CASE(a_message_that_is_stored_as_bytes_is_searched) {
  LineUpReport report;
  report.add_players()->set_name("Zoe Miller");
  actors::WaitingCommand waiting;
  waiting.set_number(number_of<LineUpReport>);
  waiting.set_body(report.SerializeAsString());
  BOOST_TEST(redact_message(waiting));
  BOOST_TEST_REQUIRE(report.ParseFromString(waiting.body()));
  BOOST_TEST(report.players(0).name() == "Removed person");
}

BOOST_AUTO_TEST_CASE(a_scan_sees_every_text_or_asks_for_the_message_to_be_parsed) {
  std::vector<std::string> names;
  const auto scan = [&names](const auto* type, const std::string& bytes) {
    return nodes::scan_texts(*type, bytes, [&names](Personal kind, std::string_view text) {
      if (kind == PERSON_NAME)
        names.emplace_back(text);
      return false;
    });
  };
  LineUpReport report;
  report.set_number(300);
  report.add_players()->set_name("Zoë Müller");
  report.add_players()->set_name("Al Fox");
  const auto bytes = report.SerializeAsString();
  const auto whole = scan(LineUpReport::descriptor(), bytes);
  BOOST_TEST(!whole.needs_parsing);
  BOOST_TEST(whole.parts == 3U);
  BOOST_TEST(names == (std::vector<std::string>{"Zoë Müller", "Al Fox"}));
  for (size_t size = 0; size < bytes.size(); ++size)
    BOOST_TEST(scan(LineUpReport::descriptor(), bytes.substr(0, size)).needs_parsing
               == !report.ParseFromString(bytes.substr(0, size)));
  actors::WaitingCommand waiting;
  waiting.set_body(bytes);
  BOOST_TEST(scan(actors::WaitingCommand::descriptor(), waiting.SerializeAsString()).needs_parsing);
}
