#include "messages/runtime/revision.hpp"

#include "touchline/options.pb.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <charconv>
#include <vector>

namespace touchline {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// Major, minor and patch number; 0 for those that are missing.
std::array<uint32_t, 3> version_numbers(std::string_view version) {
  std::array<uint32_t, 3> numbers{};
  for (auto& number : numbers) {
    const auto part = version.substr(0, version.find('.'));
    std::from_chars(part.data(), part.data() + part.size(), number);
    version.remove_prefix(std::min(part.size() + 1, version.size()));
  }
  return numbers;
}

/// The first enum value in a field that is newer than `revision`; empty when there is none.
std::string newer_value(uint32_t revision, const Message& owner, const FieldDescriptor& field) {
  const auto& access = *owner.GetReflection();
  const auto count = field.is_repeated() ? access.FieldSize(owner, &field) : 1;
  for (int i = 0; i < count; ++i) {
    const auto* value = field.is_repeated() ? access.GetRepeatedEnum(owner, &field, i)
                                            : access.GetEnum(owner, &field);
    if (added_in(*value) > revision)
      return "the value " + value->name();
  }
  return {};
}

/// The first field or enum value in use that is newer than `revision`; empty when there is none.
std::string newer_part(uint32_t revision, const Message& message) {
  std::vector<const Message*> parts{&message};
  std::vector<const FieldDescriptor*> fields;
  while (!parts.empty()) {
    const auto& part = *parts.back();
    parts.pop_back();
    const auto& access = *part.GetReflection();
    access.ListFields(part, &fields);
    for (const auto* field : fields) {
      if (added_in(*field) > revision) {
        if (!field->options().GetExtension(ignorable))
          return "the field " + field->name();
      } else if (field->enum_type()) {
        if (auto value = newer_value(revision, part, *field); !value.empty())
          return value;
      } else if (field->message_type() && field->is_repeated()) {
        for (int i = 0; i < access.FieldSize(part, field); ++i)
          parts.push_back(&access.GetRepeatedMessage(part, field, i));
      } else if (field->message_type()) {
        parts.push_back(&access.GetMessage(part, field));
      }
    }
  }
  return {};
}

} // namespace

uint32_t revision_of_version(std::string_view version) {
  const auto numbers = version_numbers(version);
  const auto reached = std::ranges::count_if(
    revision_versions, [&](auto first) { return version_numbers(first) <= numbers; });
  return std::max(first_revision, static_cast<uint32_t>(reached));
}

std::string version_of_revision(uint32_t revision) {
  return std::string{revision_versions.at(revision - first_revision)};
}

uint32_t added_in(const google::protobuf::Descriptor& message) {
  return std::max(first_revision, message.options().GetExtension(catalogue).since());
}

uint32_t added_in(const FieldDescriptor& field) {
  return std::max(first_revision, field.options().GetExtension(since));
}

uint32_t added_in(const google::protobuf::EnumValueDescriptor& value) {
  return std::max(first_revision, value.options().GetExtension(value_since));
}

std::string unknown_at(uint32_t revision, const Message& message) {
  if (revision >= current_revision)
    return {};
  const auto& type = *message.GetDescriptor();
  const auto& name = type.options().GetExtension(catalogue).name();
  if (added_in(type) > revision)
    return name;
  auto part = newer_part(revision, message);
  return part.empty() || name.empty() ? part : part + " of " + name;
}

std::string unknown_effect_at(uint32_t revision, const Message& effect) {
  // Revision 2 fills its new fields in the effects of old commands too. Revision 1 can skip them.
  const auto knows_type = added_in(*effect.GetDescriptor()) <= revision;
  return unknown_at(knows_type ? std::max(revision, 2U) : revision, effect);
}

refusal needs_finished_upgrade(std::string_view what) {
  return {UNSUPPORTED, "The cluster's upgrade is not finished, and the previous version does not "
                       "support "
                         + std::string{what}
                         + ". Upgrade all nodes, then run \"touchline upgrade finish\"."};
}

} // namespace touchline
