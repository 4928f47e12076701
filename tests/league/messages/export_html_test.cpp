// The readable copy of a person's data has words for every stored message and field.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/personal_fields.hpp"
#include "messages/runtime/record.pb.h"
#include "server/people/exports/person_export.hpp"
#include "tests/support/paths.hpp"

#include <google/protobuf/descriptor.h>

#include <filesystem>
#include <regex>
#include <set>

using namespace touchline;

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using nlohmann::json;

void add_with_parts(const Descriptor* type, std::set<const Descriptor*>& out) {
  if (!type || !out.insert(type).second)
    return;
  for (int i = 0; i < type->field_count(); ++i)
    add_with_parts(type->field(i)->message_type(), out);
}

/// Commands, their replies, events, and the messages within them.
std::set<const Descriptor*> stored_message_types() {
  std::set<const Descriptor*> out{Origin::descriptor()};
  for (const auto& info : catalogue_data::messages())
    if (info.mode != message_mode::read) {
      add_with_parts(info.descriptor, out);
      add_with_parts(info.reply_descriptor, out);
    }
  const std::filesystem::path root{paths::source};
  for (const auto& entry : std::filesystem::recursive_directory_iterator{root / "actors"}) {
    const auto* file = google::protobuf::DescriptorPool::generated_pool()->FindFileByName(
      entry.path().lexically_relative(root).string());
    for (int i = 0; file && i < file->message_type_count(); ++i)
      if (file->message_type(i)->name().ends_with("Event"))
        add_with_parts(file->message_type(i), out);
  }
  return out;
}

bool names_somebody(const FieldDescriptor& field) {
  return field.type() == FieldDescriptor::TYPE_STRING
         && (personal_class(field) == PERSON_ID || personal_class(field) == PERSON_NAME);
}

/// One value, or each value of an enum. Keys are "secret.key", which no page may show.
std::vector<json> sample_values(const FieldDescriptor& field) {
  std::vector<json> out;
  if (const auto* values = field.enum_type())
    for (int i = 0; i < values->value_count(); ++i)
      out.emplace_back(values->value(i)->name());
  else if (field.type() == FieldDescriptor::TYPE_BOOL)
    out.emplace_back(true);
  else if (field.cpp_type() == FieldDescriptor::CPPTYPE_STRING)
    out.emplace_back(field.type() == FieldDescriptor::TYPE_STRING
                         && (personal_class(field) == PERSON_ID
                             || personal_class(field) == PERSON_GROUP
                             || field.name().ends_with("_team") || field.name() == "league")
                       ? "secret.key"
                       : "some words");
  else if (!field.message_type())
    out.emplace_back(7);
  else if (field.message_type()->name() == "Money")
    out.push_back({{"minor_units", "1250"}, {"currency", "GBP"}});
  return out;
}

/// The fields that a survey lists when a message of this type is about the person.
std::vector<const FieldDescriptor*> surveyed_fields(const Descriptor& type) {
  auto is_whole = false;
  for (int i = 0; i < type.field_count(); ++i)
    if (const auto& x = *type.field(i); !x.is_repeated() && !x.real_containing_oneof())
      is_whole = is_whole || names_somebody(x);
  std::vector<const FieldDescriptor*> out;
  for (int i = 0; i < type.field_count(); ++i)
    if (const auto& x = *type.field(i); names_somebody(x) || (is_whole && !x.is_repeated()))
      if (!x.options().GetExtension(secret))
        out.push_back(&x);
  return out;
}

/// The text of a copy with this one record, without the markup.
std::string copy_with(json record, std::string_view language = "en") {
  record["first_date"] = "2026-11-22";
  const json exported{{"league", "secret.key"},
                      {"exported", "2026-12-01"},
                      {"person", {{"id", "secret.key"}, {"name", "Ada Vale"}, {"teams", {}}}},
                      {"details", json::array()},
                      {"summary", json::object()},
                      {"omitted", 0},
                      {"records", json::array({std::move(record)})}};
  const auto page = people::export_html(exported, language);
  static const std::regex tag{"<[^>]*>"};
  return std::regex_replace(page.substr(page.find("<body>")), tag, " ");
}

json stored_record(const std::string& type, const std::string& field, const json& value) {
  return {{"kind", "record"}, {"type", type}, {"fields", {{field, value}}}};
}

/// CamelCase, snake_case, dotted.names and CAPITALS.
bool has_internal_name(const std::string& text) {
  static const std::regex internal{R"([a-z][A-Z]|_|[a-z]\.[a-z]|\b(?!GBP)[A-Z]{3,}\b)"};
  return std::regex_search(text, internal);
}

} // namespace

BOOST_AUTO_TEST_CASE(every_stored_field_about_a_person_has_words) {
  std::set<std::string> checked;
  for (const auto* type : stored_message_types())
    for (const auto* field : surveyed_fields(*type))
      for (const auto& value : sample_values(*field)) {
        const auto text = copy_with(stored_record(type->name(), field->name(), value));
        static const std::regex fallback{"Other (entries|detail| )"};
        BOOST_TEST((!has_internal_name(text) && !std::regex_search(text, fallback)),
                   "Add " << field->full_name() << " = " << value
                          << " to server/people/exports/record_labels.hpp: " << text);
        checked.insert(type->name() + '.' + field->name());
      }
  for (const auto* name : {"Card.kind", "Player.shirt_number", "Reported.number", "Origin.from"})
    BOOST_TEST(checked.contains(name), name);
}

BOOST_AUTO_TEST_CASE(a_value_without_a_label_is_shown_without_its_internal_name) {
  const auto text = copy_with(stored_record("KitOrder", "boot_size", "size 5"));
  BOOST_TEST(text.find("size 5") != std::string::npos, text);
  BOOST_TEST(!has_internal_name(text), text);
  BOOST_TEST(!has_internal_name(copy_with(stored_record("Card", "kind", "SIN_BIN"))));
}

BOOST_AUTO_TEST_CASE(values_are_put_into_words) {
  const auto has = [](const json& record, const char* language, const char* pattern) {
    const auto text = copy_with(record, language);
    BOOST_TEST(std::regex_search(text, std::regex{pattern}), text);
  };
  const json fee{{"minor_units", "1250"}, {"currency", "GBP"}};
  has(stored_record("TransferOut", "fee", fee), "en", "22 November 2026.*Fee: +£12.50");
  has(stored_record("PlayerApprove", "approved", false), "en", "Approved: +No");
  has(stored_record("Grant", "issued_ms", "86400000"), "de", "Angemeldet: +2. Januar 1970");
  has({{"kind", "action"},
       {"type", "http 203.0.113.7"},
       {"text", "match.report"},
       {"address", "match-desk/u12/2026-27"},
       {"occurrences", 3}},
      "en", "Matches and results.*IP address: +203.0.113.7.*Number of changes: +3");
}
