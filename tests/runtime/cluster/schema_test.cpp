// Which changes to an application's .proto files are refused, and which are only reported.
#include <boost/test/unit_test.hpp>

#include "messages/runtime/revision.hpp"
#include "nodes/cluster/membership/schema.hpp"

#include <google/protobuf/text_format.h>

#include <string>
#include <vector>

namespace {

using touchline::cluster::compare_schemas;
using touchline::cluster::merge_schemas;
using touchline::cluster::Schema;

/// An entity whose state has these fields, each as "NUMBER NAME TYPE".
Schema schema_with(const std::vector<std::string>& fields, const std::string& type = "Show") {
  std::string text = "type { name: '#entity show' field { number: 1 name: 'state' type: 'message' "
                     "inner: '"
                     + type + "' } } type { name: '" + type + "' ";
  for (const auto& x : fields) {
    const auto name = x.find(' ') + 1;
    const auto kind = x.find(' ', name) + 1;
    text += "field { number: " + x.substr(0, name) + "name: '" + x.substr(name, kind - name - 1)
            + "' type: '" + x.substr(kind) + "' }";
  }
  Schema out;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text + '}', &out));
  return out;
}

/// All changes in one text, with "!" before the breaking ones.
std::string changes_between(const Schema& stored, const Schema& own) {
  const auto changes = compare_schemas(stored, own);
  std::string out;
  for (const auto& x : changes.breaking)
    out += '!' + x + '.';
  for (const auto& x : changes.notable)
    out += x + '.';
  return out;
}

std::string changes_of_show(const std::vector<std::string>& fields) {
  return changes_between(schema_with({"1 seats int32", "2 cents int32"}), schema_with(fields));
}

} // namespace

BOOST_AUTO_TEST_CASE(new_fields_and_new_type_names_change_nothing) {
  BOOST_TEST(changes_of_show({"1 seats int32", "2 cents int32", "3 title string"}).empty());
  BOOST_TEST(changes_between(schema_with({"1 seats int32"}), schema_with({"1 seats int32"}, "Play"))
               .empty());
}

BOOST_AUTO_TEST_CASE(changed_numbers_and_types_are_breaking) {
  BOOST_TEST(changes_of_show({"1 cents int32", "2 seats int32"})
             == "!Show.cents has changed its number from 2 to 1."
                "!Show.seats has changed its number from 1 to 2.");
  BOOST_TEST(changes_of_show({"1 seats int32", "3 cents int32"})
             == "!Show.cents has changed its number from 2 to 3.");
  BOOST_TEST(changes_of_show({"1 seats repeated int32", "2 cents int32"})
             == "!Show.seats has changed its type from int32 to repeated int32.");
  BOOST_TEST(changes_between(schema_with({"1 seats int32"}), schema_with({"1 seats bool"}, "Play"))
             == "!Show.seats has changed its type from int32 to bool.");
}

BOOST_AUTO_TEST_CASE(renamed_and_removed_fields_are_reported) {
  BOOST_TEST(changes_of_show({"1 seats int32"}) == "Show.cents has been removed.");
  BOOST_TEST(changes_of_show({"1 seats int32", "2 old_cents int32", "3 cents int64"})
             == "Show.cents has been renamed to old_cents.");
}

BOOST_AUTO_TEST_CASE(the_number_of_a_removed_field_cannot_be_used_again) {
  const auto first = schema_with({"1 seats int32", "2 cents int32"});
  const auto second = schema_with({"1 seats int32"});
  const auto stored = merge_schemas(first, second);
  BOOST_TEST(changes_between(stored, second).empty());
  BOOST_TEST(changes_between(stored, first).empty());
  BOOST_TEST(merge_schemas(stored, second).SerializeAsString() == stored.SerializeAsString());
  BOOST_TEST(changes_between(stored, schema_with({"1 seats int32", "2 rows int32"}))
             == "!rows uses the number 2, which belonged to Show.cents.");
}

BOOST_AUTO_TEST_CASE(the_league_fits_the_schema_of_each_of_its_revisions) {
  const auto own = touchline::cluster::schema_at(touchline::current_revisions());
  for (uint32_t revision = 1; revision <= touchline::current_revision(); ++revision)
    BOOST_TEST(
      changes_between(touchline::cluster::schema_at(touchline::declared_revisions(revision)), own)
        .empty());
  BOOST_TEST(!changes_between(own, touchline::cluster::schema_at({1, 1})).empty());
}
