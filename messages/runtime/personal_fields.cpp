#include "messages/runtime/personal_fields.hpp"

#include "messages/runtime/codec.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/record.pb.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <unordered_map>

namespace touchline {

namespace {

namespace protobuf = google::protobuf;

Personal class_of_name(const protobuf::FileDescriptor& file, std::string_view name) {
  for (const auto& rule : file.options().GetRepeatedExtension(personal_fields))
    if (std::ranges::count(rule.name(), name) > 0)
      return rule.personal();
  for (int i = 0; i < file.dependency_count(); ++i)
    if (const auto found = class_of_name(*file.dependency(i), name); found != UNCLASSIFIED)
      return found;
  return UNCLASSIFIED;
}

/// The fields of one type that a walk needs.
struct classified_type {
  std::vector<classified_field> texts;
  std::vector<const protobuf::FieldDescriptor*> messages;
};

/// The cache is bounded by the application's types.
const classified_type& classified(const protobuf::Descriptor& type) {
  thread_local std::unordered_map<const protobuf::Descriptor*, classified_type> known;
  const auto [at, is_new] = known.try_emplace(&type);
  for (int i = 0; is_new && i < type.field_count(); ++i) {
    const auto* field = type.field(i);
    if (field->message_type())
      at->second.messages.push_back(field);
    else if (field->cpp_type() == protobuf::FieldDescriptor::CPPTYPE_STRING)
      at->second.texts.push_back({field, personal_class(*field)});
  }
  return at->second;
}

/// The map whose key or value a field is, and whose options apply to it; null for any other field.
const protobuf::FieldDescriptor* map_of(const protobuf::FieldDescriptor& field) {
  const auto& type = *field.containing_type();
  if (const auto* outer = type.options().map_entry() ? type.containing_type() : nullptr)
    for (int i = 0; i < outer->field_count(); ++i)
      if (outer->field(i)->message_type() == &type)
        return outer->field(i);
  return nullptr;
}

void add_unclassified(const protobuf::Descriptor& type, std::set<const protobuf::Descriptor*>& seen,
                      std::set<std::string>& out) {
  if (!seen.insert(&type).second)
    return;
  const auto& fields = classified(type);
  for (const auto& text : fields.texts)
    if (const auto* map = map_of(*text.field); text.personal == UNCLASSIFIED)
      out.emplace((map ? map : text.field)->full_name());
  for (const auto* field : fields.messages)
    add_unclassified(*field->message_type(), seen, out);
}

bool walk_parts(protobuf::Message& message, std::string_view owner, std::string_view group,
                const part_visitor& visit) {
  const auto& fields = classified(*message.GetDescriptor());
  const auto& values = *message.GetReflection();
  const message_part part{message, fields.texts, owner, group};
  auto is_changed = !fields.texts.empty() && visit(part);
  const auto walk
    = [&](protobuf::Message& inner) { return walk_parts(inner, owner, part.group(), visit); };
  for (const auto* field : fields.messages) {
    for (int i = 0; field->is_repeated() && i < values.FieldSize(message, field); ++i)
      is_changed |= walk(*values.MutableRepeatedMessage(&message, field, i));
    if (!field->is_repeated() && values.HasField(message, field))
      is_changed |= walk(*values.MutableMessage(&message, field));
  }
  if (std::ranges::count(fields.texts, EMBEDDED_MESSAGE, &classified_field::personal) == 0)
    return is_changed;
  if (auto* payload = dynamic_cast<Payload*>(&message)) {
    const auto inner = parse_payload(*payload);
    if (!inner || !walk(*inner))
      return is_changed;
    payload->set_body(stable_bytes(*inner));
    return true;
  }
  const auto* number = message.GetDescriptor()->FindFieldByName("number");
  is_changed |= number && part.edit([&](const classified_field& field, std::string& bytes) {
    const auto inner = field.personal == EMBEDDED_MESSAGE
                         ? parse_message(values.GetUInt32(message, number), bytes)
                         : nullptr;
    return inner && walk(*inner) && inner->SerializeToString(&bytes);
  });
  return is_changed;
}

} // namespace

Personal personal_class(const protobuf::FieldDescriptor& field) {
  const auto& type = *field.containing_type();
  if (const auto* map = map_of(field))
    return personal_class(*map);
  // A state can keep the header of a flow, which says who began it and from where.
  if (&type == Origin::descriptor())
    return field.number() == Origin::kAccountFieldNumber ? PERSON_ID : PERSON_DETAIL;
  if (&type == FlowHeader::descriptor())
    return NOT_PERSONAL;
  const auto own = field.options().GetExtension(personal);
  return own != UNCLASSIFIED ? own : class_of_name(*field.file(), field.name());
}

void add_unclassified_fields(const protobuf::Descriptor& type, std::set<std::string>& out) {
  std::set<const protobuf::Descriptor*> seen;
  add_unclassified(type, seen, out);
}

message_part::message_part(protobuf::Message& message, const std::vector<classified_field>& fields,
                           std::string_view outer_id, std::string_view outer_group)
  : message_{message},
    fields_{fields},
    id_{first_value(PERSON_ID)},
    name_{first_value(PERSON_NAME)},
    group_{first_value(PERSON_GROUP)} {
  if (id_.empty() && (!name_.empty() || !first_value(PERSON_DETAIL).empty()))
    id_ = outer_id;
  if (group_.empty())
    group_ = outer_group;
}

std::string message_part::first_value(Personal wanted) const {
  for (const auto& text : fields_)
    if (text.personal == wanted && !text.field->is_repeated())
      if (auto value = message_.GetReflection()->GetString(message_, text.field); !value.empty())
        return value;
  return {};
}

bool message_part::edit(const editor& change) const {
  const auto& values = *message_.GetReflection();
  auto is_changed = false;
  for (const auto& text : fields_) {
    const auto* field = text.field;
    const auto count = field->is_repeated() ? values.FieldSize(message_, field) : 1;
    for (int i = 0; i < count; ++i) {
      auto value = field->is_repeated() ? values.GetRepeatedString(message_, field, i)
                                        : values.GetString(message_, field);
      if (value.empty() || !change(text, value))
        continue;
      is_changed = true;
      // An empty member of a oneof still says which event this is.
      if (field->is_repeated())
        values.SetRepeatedString(&message_, field, i, std::move(value));
      else if (value.empty() && !field->real_containing_oneof())
        values.ClearField(&message_, field);
      else
        values.SetString(&message_, field, std::move(value));
    }
  }
  return is_changed;
}

bool visit_parts(protobuf::Message& message, std::string_view owner, const part_visitor& visit) {
  return walk_parts(message, owner, {}, visit);
}

} // namespace touchline
