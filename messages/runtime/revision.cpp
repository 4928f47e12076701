#include "messages/runtime/revision.hpp"

#include "text/program_name.hpp"
#include "touchline/options.pb.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <vector>

namespace touchline {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

std::vector<detail::application_revision>& revisions() {
  static std::vector<detail::application_revision> installed;
  return installed;
}

/// The revision of the application for a `since` in `file`.
uint32_t revision_for(uint32_t declared, const google::protobuf::FileDescriptor& file) {
  constexpr std::array<std::string_view, 3> of_runtime{"touchline/", "messages/runtime/",
                                                       "actors/runtime/"};
  if (declared <= first_revision)
    return first_revision;
  if (std::ranges::none_of(of_runtime, [&](auto path) { return file.name().starts_with(path); }))
    return declared;
  auto revision = first_revision;
  while (revision <= current_revision() && runtime_revision_of(revision) < declared)
    ++revision;
  return revision;
}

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
      return "the value " + std::string{value->name()};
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
          return "the field " + std::string{field->name()};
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

void install_revisions(std::vector<detail::application_revision> all) {
  revisions() = std::move(all);
}

uint32_t current_revision() {
  return static_cast<uint32_t>(revisions().size());
}

uint32_t runtime_revision_of(uint32_t revision) {
  const auto declared = declared_runtime_revision_of(revision);
  return revision >= current_revision() && declared >= touchline_0_3
           ? std::max(declared, current_runtime_revision)
           : declared;
}

uint32_t declared_runtime_revision_of(uint32_t revision) {
  return revisions()
    .at(std::clamp(revision, first_revision, current_revision()) - first_revision)
    .runtime_revision;
}

uint32_t revision_of_version(std::string_view version) {
  const auto numbers = version_numbers(version);
  const auto reached = std::ranges::count_if(
    revisions(), [&](const auto& x) { return version_numbers(x.first_version) <= numbers; });
  return std::max(first_revision, static_cast<uint32_t>(reached));
}

std::string version_of_revision(uint32_t revision) {
  return revisions().at(revision - first_revision).first_version;
}

uint32_t added_in(const google::protobuf::Descriptor& message) {
  return revision_for(message.options().GetExtension(catalogue).since(), *message.file());
}

uint32_t added_in(const FieldDescriptor& field) {
  return revision_for(field.options().GetExtension(since), *field.file());
}

uint32_t added_in(const google::protobuf::EnumValueDescriptor& value) {
  return revision_for(value.options().GetExtension(value_since), *value.file());
}

std::string unknown_at(uint32_t revision, const Message& message) {
  if (revision >= current_revision())
    return {};
  const auto& type = *message.GetDescriptor();
  const auto& name = type.options().GetExtension(catalogue).name();
  if (added_in(type) > revision)
    return name;
  auto part = newer_part(revision, message);
  return part.empty() || name.empty() ? part : part + " of " + name;
}

std::string unknown_effect_at(uint32_t revision, const Message& effect) {
  // Touchline 0.2 fills its new fields in the effects of old commands too, and 0.1 can skip them.
  const bool skips_next
    = runtime_revision_of(revision) == 1 && added_in(*effect.GetDescriptor()) <= revision;
  return unknown_at(skips_next ? revision + 1 : revision, effect);
}

refusal needs_finished_upgrade(std::string_view what) {
  return {UNSUPPORTED,
          phrase("revision.upgrade-unfinished",
                 "The cluster's upgrade is not finished, and the previous version does not support "
                 "{feature}. Upgrade all nodes, then run \"{program} upgrade finish\".",
                 {{"feature", what}, {"program", program_name()}})};
}

} // namespace touchline
