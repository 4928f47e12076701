// The gateway's JSON writer against Protobuf's.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/administration/history.pb.h"
#include "messages/league/administration/leagues.pb.h"
#include "messages/league/administration/undo.pb.h"
#include "messages/league/matches/schedules.pb.h"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/direct_json.hpp"
#include "messages/runtime/message_json.hpp"

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/dynamic_message.h>

#include <set>

using namespace touchline;

namespace {

using field_info = google::protobuf::FieldDescriptor;

/// Gives each field a value, and each list two.
void fill(google::protobuf::Message& x, int depth) {
  const auto& to = *x.GetReflection();
  const std::string text = "a \"b\" \\ <c>\b\t\n\v\f\r\x01 – é,";
  for (int i = 0; i < 2 * x.GetDescriptor()->field_count(); ++i) {
    const auto* field = x.GetDescriptor()->field(i / 2);
    const auto is_list = field->is_repeated();
    if (field->is_map()) {
      auto& entry = *to.AddMessage(&x, field);
      fill(entry, 0);
      if (const auto* key = field->message_type()->map_key();
          key->type() == field_info::TYPE_STRING)
        entry.GetReflection()->SetString(&entry, key, i % 2 == 0 ? "z" : text);
      continue;
    }
    switch (field->cpp_type()) {
      case field_info::CPPTYPE_INT32:
        is_list ? to.AddInt32(&x, field, -i) : to.SetInt32(&x, field, -i);
        break;
      case field_info::CPPTYPE_UINT32:
        is_list ? to.AddUInt32(&x, field, 7) : to.SetUInt32(&x, field, 0);
        break;
      case field_info::CPPTYPE_INT64:
        is_list ? to.AddInt64(&x, field, -i) : to.SetInt64(&x, field, -i);
        break;
      case field_info::CPPTYPE_UINT64:
        is_list ? to.AddUInt64(&x, field, 7) : to.SetUInt64(&x, field, UINT64_MAX);
        break;
      case field_info::CPPTYPE_BOOL:
        is_list ? to.AddBool(&x, field, true) : to.SetBool(&x, field, true);
        break;
      case field_info::CPPTYPE_ENUM:
        is_list ? to.AddEnumValue(&x, field, 1) : to.SetEnumValue(&x, field, 1);
        break;
      case field_info::CPPTYPE_STRING:
        is_list ? to.AddString(&x, field, text) : to.SetString(&x, field, text);
        break;
      case field_info::CPPTYPE_MESSAGE:
        if (depth > 0)
          fill(is_list ? *to.AddMessage(&x, field) : *to.MutableMessage(&x, field), depth - 1);
        break;
      default:
        break;
    }
  }
}

void add_with_imports(const google::protobuf::FileDescriptor* file,
                      std::set<const google::protobuf::FileDescriptor*>& out) {
  if (file->package() == "touchline" && out.insert(file).second)
    for (int i = 0; i < file->dependency_count(); ++i)
      add_with_imports(file->dependency(i), out);
}

} // namespace

BOOST_AUTO_TEST_CASE(direct_json_gives_the_same_value_as_protobuf) {
  std::set<const google::protobuf::FileDescriptor*> files;
  for (const auto* type :
       {LeagueHistory::descriptor(), SeasonRestore::descriptor(), League::descriptor()})
    add_with_imports(type->file(), files);
  for (const auto* file : files)
    for (int i = 0; i < file->message_type_count(); ++i)
      for (const int depth : {-1, 0, 3}) {
        const std::unique_ptr<google::protobuf::Message> x{
          google::protobuf::MessageFactory::generated_factory()
            ->GetPrototype(file->message_type(i))
            ->New()};
        if (depth >= 0)
          fill(*x, depth);
        BOOST_TEST(nlohmann::json::parse(direct_json(*x)).dump()
                     == nlohmann::json::parse(message_json(*x)).dump(),
                   x->GetTypeName() << " at depth " << depth);
      }
}

BOOST_AUTO_TEST_CASE(plain_json_gives_the_same_text_as_protobuf_for_every_reply) {
  size_t replies = 0;
  for (const auto& info : catalogue_data::messages())
    for (const int depth : {-1, 0, 4}) {
      if (!info.reply_descriptor)
        continue;
      const std::unique_ptr<google::protobuf::Message> x{
        google::protobuf::MessageFactory::generated_factory()
          ->GetPrototype(info.reply_descriptor)
          ->New()};
      if (depth >= 0)
        fill(*x, depth);
      ++replies;
      // Later versions have another printer, with another order of fields.
      const auto comparable = [](const std::string& text) {
        return GOOGLE_PROTOBUF_VERSION < 4'022'000 ? text : nlohmann::json::parse(text).dump();
      };
      BOOST_TEST(comparable(plain_json(*x)) == comparable(message_json(*x)),
                 x->GetTypeName() << " at depth " << depth);
    }
  BOOST_TEST(replies > 300U);
}

BOOST_AUTO_TEST_CASE(plain_json_leaves_proto2_to_protobuf) {
  google::protobuf::FileDescriptorProto file;
  file.set_name("old.proto");
  auto& field = *file.add_message_type()->add_field();
  file.mutable_message_type(0)->set_name("Old");
  field.set_name("count");
  field.set_number(1);
  field.set_type(google::protobuf::FieldDescriptorProto::TYPE_INT32);
  // The writer remembers types by their addresses.
  static google::protobuf::DescriptorPool pool;
  google::protobuf::DynamicMessageFactory factory;
  const auto& empty = *factory.GetPrototype(pool.BuildFile(file)->message_type(0));
  BOOST_TEST(plain_json(empty) == message_json(empty));
}

BOOST_AUTO_TEST_CASE(a_map_is_written_in_the_order_of_its_keys) {
  LeagueSeason::Entry entry;
  std::string expected;
  for (const char name : std::string{"abcdefghijkl"}) {
    (*entry.mutable_home_grounds())[{name}] = "park";
    expected.append(expected.empty() ? "{\"" : ",\"").append(1, name).append(R"(":"park")");
  }
  const auto written = message_json(entry);
  BOOST_TEST(written.find(expected) != std::string::npos, written);
}
