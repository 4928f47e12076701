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

/// The revisions for a `since` in `file`.
revision_pair revisions_for(uint32_t since, const google::protobuf::FileDescriptor& file) {
  constexpr std::array<std::string_view, 3> of_runtime{"touchline/", "messages/runtime/",
                                                       "actors/runtime/"};
  if (since <= first_revision)
    return {first_revision, first_revision};
  if (std::ranges::any_of(of_runtime, [&](auto path) { return file.name().starts_with(path); }))
    return {first_revision, since};
  return {since, first_revision};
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

/// The first enum value in a field that is newer than `known`; empty when there is none.
std::string newer_value(revision_pair known, const Message& owner, const FieldDescriptor& field) {
  const auto& access = *owner.GetReflection();
  const auto count = field.is_repeated() ? access.FieldSize(owner, &field) : 1;
  for (int i = 0; i < count; ++i) {
    const auto* value = field.is_repeated() ? access.GetRepeatedEnum(owner, &field, i)
                                            : access.GetEnum(owner, &field);
    if (!known.includes(added_in(*value)))
      return "the value " + std::string{value->name()};
  }
  return {};
}

/// The first field or enum value in use that is newer than `known`; empty when there is none.
std::string newer_part(revision_pair known, const Message& message) {
  std::vector<const Message*> parts{&message};
  std::vector<const FieldDescriptor*> fields;
  while (!parts.empty()) {
    const auto& part = *parts.back();
    parts.pop_back();
    const auto& access = *part.GetReflection();
    access.ListFields(part, &fields);
    for (const auto* field : fields) {
      if (!known.includes(added_in(*field))) {
        if (!field->options().GetExtension(ignorable))
          return "the field " + std::string{field->name()};
      } else if (field->enum_type()) {
        if (auto value = newer_value(known, part, *field); !value.empty())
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
  // A later version is never built with an earlier Touchline release.
  for (size_t i = 1; i < all.size(); ++i)
    all[i].runtime_revision = std::max(all[i].runtime_revision, all[i - 1].runtime_revision);
  revisions() = std::move(all);
}

uint32_t current_revision() {
  return static_cast<uint32_t>(revisions().size());
}

revision_pair current_revisions() {
  return {current_revision(), current_runtime_revision};
}

revision_pair declared_revisions(uint32_t revision) {
  const auto known = std::clamp(revision, first_revision, current_revision());
  return {revision, revisions().at(known - first_revision).runtime_revision};
}

uint32_t first_revision_with(revision_pair needed) {
  auto revision = first_revision;
  while (revision <= current_revision() && !declared_revisions(revision).includes(needed))
    ++revision;
  return revision;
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

revision_pair added_in(const google::protobuf::Descriptor& message) {
  return revisions_for(message.options().GetExtension(catalogue).since(), *message.file());
}

revision_pair added_in(const FieldDescriptor& field) {
  return revisions_for(field.options().GetExtension(since), *field.file());
}

revision_pair added_in(const google::protobuf::EnumValueDescriptor& value) {
  return revisions_for(value.options().GetExtension(value_since), *value.file());
}

std::string unknown_at(revision_pair known, const Message& message) {
  if (known.includes(current_revisions()))
    return {};
  const auto& type = *message.GetDescriptor();
  const auto& name = type.options().GetExtension(catalogue).name();
  if (!known.includes(added_in(type)))
    return name;
  auto part = newer_part(known, message);
  return part.empty() || name.empty() ? part : part + " of " + name;
}

std::string unknown_effect_at(revision_pair known, const Message& effect) {
  // Touchline 0.2 fills its new fields in the effects of old commands too, and 0.1 can skip them.
  const bool skips_next = known.runtime == 1 && known.includes(added_in(*effect.GetDescriptor()));
  return unknown_at(skips_next ? declared_revisions(known.application + 1) : known, effect);
}

refusal needs_finished_upgrade(std::string_view what) {
  return {UNSUPPORTED,
          phrase("revision.upgrade-unfinished",
                 "The cluster's upgrade is not finished, and the previous version does not support "
                 "{feature}. Upgrade all nodes, then run \"{program} upgrade finish\".",
                 {{"feature", what}, {"program", program_name()}})};
}

} // namespace touchline
