#include "nodes/cluster/peers/wire_origin.hpp"

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/cluster/compatibility/account_updates.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/message.h>
#include <google/protobuf/unknown_field_set.h>

namespace touchline::cluster {

namespace {

/// The largest number that a field may have.
constexpr int origin_field = (1 << 29) - 1;
constexpr int linearizable_field = origin_field - 1;
constexpr int call_field = origin_field - 2;
constexpr uint32_t length_delimited = 2;

/// What a program of the first release means by what it leaves out.
void complete(google::protobuf::Message& body) {
  if (!carries_origin(first_revision))
    complete_old_account_update(body);
}

void add_number(int field, uint64_t value, std::string& body) {
  google::protobuf::io::StringOutputStream stream{&body};
  google::protobuf::io::CodedOutputStream out{&stream};
  out.WriteTag(static_cast<uint32_t>(field) << 3);
  out.WriteVarint64(value);
}

/// 0 if the body has no such field.
uint64_t take_number(int field, google::protobuf::Message& body) {
  const auto& access = *body.GetReflection();
  if (access.GetUnknownFields(body).empty())
    return 0;
  auto& unknown = *access.MutableUnknownFields(&body);
  uint64_t value = 0;
  for (int i = 0; i < unknown.field_count(); ++i)
    if (const auto& x = unknown.field(i);
        x.number() == field && x.type() == google::protobuf::UnknownField::TYPE_VARINT)
      value = x.varint();
  unknown.DeleteByNumber(field);
  return value;
}

} // namespace

bool carries_origin(uint32_t revision) {
  return declared_revisions(revision).runtime > 1;
}

void add_origin(const origin& by, std::string& body) {
  if (!by.is_known())
    return;
  auto bytes = to_stored(by).SerializeAsString();
  google::protobuf::io::StringOutputStream stream{&body};
  google::protobuf::io::CodedOutputStream out{&stream};
  out.WriteTag(static_cast<uint32_t>(origin_field) << 3 | length_delimited);
  out.WriteVarint32(static_cast<uint32_t>(bytes.size()));
  out.WriteString(bytes);
}

origin take_origin(google::protobuf::Message& body) {
  origin out;
  const auto& access = *body.GetReflection();
  if (access.GetUnknownFields(body).empty()) {
    complete(body);
    return out;
  }
  auto& unknown = *access.MutableUnknownFields(&body);
  for (int i = 0; i < unknown.field_count(); ++i) {
    const auto& field = unknown.field(i);
    Origin stored;
    if (field.number() == origin_field
        && field.type() == google::protobuf::UnknownField::TYPE_LENGTH_DELIMITED
        && stored.ParseFromString(field.length_delimited()))
      out = to_origin(stored);
  }
  unknown.DeleteByNumber(origin_field);
  if (!out.is_known())
    complete(body);
  return out;
}

bool confirms_reads(uint32_t revision) {
  return declared_revisions(revision).runtime >= touchline_0_3;
}

void add_linearizable(std::string& body) {
  add_number(linearizable_field, 1, body);
}

bool take_linearizable(google::protobuf::Message& body) {
  return take_number(linearizable_field, body) != 0;
}

void add_call(uint64_t call, std::string& body) {
  add_number(call_field, call, body);
}

uint64_t take_call(google::protobuf::Message& body) {
  return take_number(call_field, body);
}

std::string unfit_for_revision(revision_pair known, const google::protobuf::Message& body,
                               bool is_command) {
  if (known.includes(current_revisions()))
    return {};
  if (auto unknown = is_command ? unknown_at(known, body) : unknown_effect_at(known, body);
      !unknown.empty())
    return "does not support " + unknown;
  return known.runtime == 1 && would_lift_suspension(body)
           ? "would lift the account's suspension unless the message sets `suspended`"
           : "";
}

} // namespace touchline::cluster
