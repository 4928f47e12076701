// Everything added to the catalogue, the events and the states declares its revision, and a cluster
// records nothing that is newer than the revision in use.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/team_manager/team_manager.pb.h"
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/revision_gate.hpp"
#include "messages/league/catalogue.pb.h"
#include "messages/league/league_messages.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/record.pb.h"
#include "messages/runtime/revision.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/paths.hpp"

#include <google/protobuf/descriptor.h>

#include <fstream>
#include <map>
#include <set>
#include <sstream>

using namespace touchline;
using namespace touchline::testing;

namespace {

namespace pb = google::protobuf;

/// For each type its parts, as "NUMBER=NAME", with the revision that each declares. The catalogue's
/// entry of a message is the part "#NUMBER=NAME".
using schema = std::map<std::string, std::map<std::string, uint32_t>>;

template <class Part>
std::string label_of(const Part& part) {
  return std::to_string(part.number()) + '=' + part.name();
}

void add_enum(schema& out, const pb::EnumDescriptor& type) {
  for (int i = 0; i < type.value_count(); ++i)
    out[type.full_name()][label_of(*type.value(i))] = first_revision_with(added_in(*type.value(i)));
}

void add_message(schema& out, const pb::Descriptor& type) {
  if (type.options().map_entry())
    return;
  auto& parts = out[type.full_name()];
  if (type.options().HasExtension(catalogue))
    parts['#' + label_of(type.options().GetExtension(catalogue))]
      = first_revision_with(added_in(type));
  for (int i = 0; i < type.field_count(); ++i)
    parts[label_of(*type.field(i))] = first_revision_with(added_in(*type.field(i)));
  for (int i = 0; i < type.nested_type_count(); ++i)
    add_message(out, *type.nested_type(i));
  for (int i = 0; i < type.enum_type_count(); ++i)
    add_enum(out, *type.enum_type(i));
}

void add_file(schema& out, const pb::FileDescriptor& file) {
  if (file.name().starts_with("google/") || file.name().ends_with("options.proto"))
    return;
  for (int i = 0; i < file.dependency_count(); ++i)
    add_file(out, *file.dependency(i));
  for (int i = 0; i < file.message_type_count(); ++i)
    add_message(out, *file.message_type(i));
  for (int i = 0; i < file.enum_type_count(); ++i)
    add_enum(out, *file.enum_type(i));
}

schema current_schema() {
  schema out;
  for (const auto& info : catalogue_data::messages())
    add_file(out, *info.descriptor->file());
  add_file(out, *Record::descriptor()->file());
  add_file(out, *ErrorCode_descriptor()->file());
  const auto& kinds = actors::installed_kinds();
  for (const auto& kind : kinds.all())
    add_file(out, *kind.create()->state_message().GetDescriptor()->file());
  return out;
}

schema released_schema(uint32_t revision) {
  const auto file = std::string{touchline::paths::source} + "/tests/data/released/"
                    + version_of_revision(revision);
  std::ifstream in{file + ".txt"};
  BOOST_TEST_REQUIRE(in.good(), file << ".txt is missing; CONTRIBUTING.md says how to release");
  schema out;
  for (std::string line, type; std::getline(in, line);) {
    std::istringstream words{line};
    words >> type;
    auto& parts = out[type];
    for (std::string part; words >> part;)
      parts[part] = revision;
  }
  return out;
}

/// Whether a field was removed on purpose, and its number cannot be used again.
bool is_reserved(const std::string& type, const std::string& part) {
  const auto* message = pb::DescriptorPool::generated_pool()->FindMessageTypeByName(type);
  return message && !part.starts_with('#') && message->IsReservedNumber(std::stoi(part));
}

/// One line for each part that is gone, or whose `since` contradicts the release.
std::string differences(const schema& today, const schema& released, uint32_t revision) {
  std::ostringstream out;
  for (const auto& [type, parts] : released)
    for (const auto& [part, ignored] : parts)
      if (!(today.contains(type) && today.at(type).contains(part)) && !is_reserved(type, part))
        out << type << ' ' << part << " was released and is gone\n";
  for (const auto& [type, parts] : today)
    for (const auto& [part, declared] : parts) {
      // A new type is reached only through a new field or message, which has the `since`.
      if (!released.contains(type) && !part.starts_with('#'))
        continue;
      const auto was_released = released.contains(type) && released.at(type).contains(part);
      if (was_released != (declared <= revision) || declared > current_revision())
        out << type << ' ' << part << (was_released ? " has a wrong" : " needs the right")
            << " since\n";
    }
  return out.str();
}

} // namespace

BOOST_AUTO_TEST_CASE(everything_that_a_release_lacks_declares_a_later_revision) {
  const auto today = current_schema();
  // What a release copies to tests/data/released/.
  std::ofstream listing{std::string{touchline::paths::build} + "/schema.txt"};
  for (const auto& [type, parts] : today) {
    listing << type;
    for (const auto& [part, declared] : parts)
      listing << ' ' << part;
    listing << '\n';
  }
  for (auto revision = first_revision; revision < current_revision(); ++revision)
    BOOST_TEST(differences(today, released_schema(revision), revision) == "");
  const auto newest = version_of_revision(current_revision());
  BOOST_TEST(!std::filesystem::exists(std::string{touchline::paths::source}
                                      + "/tests/data/released/" + newest + ".txt"),
             newest << " is released: add the next revision to league_application");
  BOOST_TEST(revision_of_version(nodes::program_version()) == current_revision());
}

BOOST_AUTO_TEST_CASE(a_new_message_field_or_value_without_since_is_found) {
  auto today = current_schema();
  today["touchline.Cup"]["#900=cup.create"] = first_revision;
  today["touchline.Award"]["9=TO_BOTH"] = first_revision;
  today["touchline.Score"]["99=corners"] = first_revision;
  today["touchline.Score"].erase("1=home");
  BOOST_TEST(differences(today, released_schema(2), 2)
             == "touchline.Score 1=home was released and is gone\n"
                "touchline.Award 9=TO_BOTH needs the right since\n"
                "touchline.Cup #900=cup.create needs the right since\n"
                "touchline.Score 99=corners needs the right since\n");
}

BOOST_AUTO_TEST_CASE(a_version_has_the_revision_of_the_newest_release_that_it_reaches) {
  BOOST_TEST(revision_of_version("0.1.0") == 1U);
  BOOST_TEST(revision_of_version("0.2.0") == 2U);
  BOOST_TEST(revision_of_version("0.2.11") == 2U);
  BOOST_TEST(revision_of_version("0.3.0") == 3U);
  BOOST_TEST(revision_of_version("0.4.0") == 4U);
  BOOST_TEST(revision_of_version("0.5.0") == 5U);
  BOOST_TEST(revision_of_version("10.0.0") == current_revision());
  BOOST_TEST(revision_of_version("") == first_revision);
}

BOOST_AUTO_TEST_CASE(each_revision_misreads_only_what_came_after_it) {
  BOOST_TEST(unknown_at(declared_revisions(1), AccountUnlock{}) == "account.unlock");
  BOOST_TEST(unknown_at(declared_revisions(2), AccountUnlock{}) == "");
  BOOST_TEST(unknown_at(declared_revisions(2), TextStrike{}) == "text.strike");
  BOOST_TEST(unknown_at(declared_revisions(3), TextStrike{}) == "");
  FixtureListGenerate list;
  list.mutable_rules()->set_simulation_model(2);
  BOOST_TEST(unknown_at(declared_revisions(1), list) == "", "an ignorable field was refused");
  list.set_create_only(true);
  BOOST_TEST(unknown_at(declared_revisions(2), list)
             == "the field create_only of fixturelist.generate");
  actors::TeamManagerEvent event;
  event.mutable_season_removed();
  BOOST_TEST(unknown_effect_at(declared_revisions(1), event) == "");
  event.mutable_reserved();
  BOOST_TEST(unknown_effect_at(declared_revisions(2), event) == "the field reserved");
}

BOOST_AUTO_TEST_CASE(a_cluster_at_the_previous_revision_records_nothing_newer) {
  test_node node;
  node.runtime().routes().set_revisions(declared_revisions(2));
  BOOST_TEST(node.ask("old", team_create("Ash")).ok());
  TextStrike strike;
  strike.set_league("en.1");
  strike.set_text("A reason that was published");
  const auto refused = node.ask("new", strike);
  BOOST_TEST(refused.code == UNSUPPORTED);
  BOOST_TEST(refused.text.find("touchline upgrade finish") != std::string::npos, refused.text);
  node.runtime().routes().set_revisions(declared_revisions(3));
  const auto taken = node.ask("new", strike);
  BOOST_TEST(taken.ok(), taken.text);
  BOOST_TEST(!taken.repeated);
}

BOOST_AUTO_TEST_CASE(a_newer_event_is_refused_whatever_message_causes_it) {
  const auto& kinds = actors::installed_kinds();
  TextStrike strike;
  strike.set_league("en.1");
  strike.set_text("A reason that was published");
  // Messages from entities are not checked themselves, so only the event can be the reason.
  header head;
  head.from = "team-manager/en";
  const auto decide = [&](uint32_t revision) {
    const auto site = kinds.find("site")->create();
    return actors::decide_at_revision(
      *site, declared_revisions(revision), head, number_of<TextStrike>, strike,
      [&](const header& with) { return site->decide(with, number_of<TextStrike>, strike); });
  };
  BOOST_TEST(decide(3).has_value());
  BOOST_TEST_REQUIRE(!decide(2).has_value());
  BOOST_TEST(decide(2).error().code == UNSUPPORTED);
}
