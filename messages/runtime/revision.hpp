// Revisions of an application. Each release that adds messages, fields or enum values has one, and
// each addition declares it with `since`. Older nodes skip what they do not know, so a cluster uses
// a revision only after `upgrade finish` (docs/operator/upgrade.md).
//
// In the runtime's own .proto files `since` counts runtime revisions. Each revision of an
// application names the runtime revision that it includes, so a cluster needs only one number.
#pragma once

#include "messages/runtime/error.hpp"
#include "touchline/application.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace google::protobuf {
class Descriptor;
class EnumValueDescriptor;
class FieldDescriptor;
class Message;
} // namespace google::protobuf

namespace touchline {

/// The newest revision of the runtime's own messages and records.
inline constexpr uint32_t current_runtime_revision = 5;

/// The revision of everything that declares no `since`.
inline constexpr uint32_t first_revision = 1;

/// The newest revision that this program knows.
uint32_t current_revision();

/// The runtime revision that a revision of the application includes. The last one includes the
/// current runtime's, even if the application was written for an earlier release of the library.
uint32_t runtime_revision_of(uint32_t revision);

/// Whether a revision rules out a rollback to a program built with Touchline 0.3.
inline bool has_runtime_0_4(uint32_t revision) {
  return runtime_revision_of(revision) >= touchline_0_4;
}

/// The runtime revision that every program of this revision is known to have.
uint32_t declared_runtime_revision_of(uint32_t revision);

/// Sets the application's revisions, from the first on, before any thread starts. `install` in
/// nodes/application/ calls this.
void install_revisions(std::vector<detail::application_revision> all);

/// The revision that a program of this version understands, up to `current_revision()`.
uint32_t revision_of_version(std::string_view version);

/// The first version of a revision from `first_revision` to `current_revision()`.
std::string version_of_revision(uint32_t revision);

/// The revision that added a message of the catalogue, a field or an enum value.
uint32_t added_in(const google::protobuf::Descriptor& message);
uint32_t added_in(const google::protobuf::FieldDescriptor& field);
uint32_t added_in(const google::protobuf::EnumValueDescriptor& value);

/// The first thing in a message that a node of `revision` would misread, at any depth:
/// "fixture.update", or "the field abandoned of result.create". Empty when there is none.
std::string unknown_at(uint32_t revision, const google::protobuf::Message& message);

/// The same for an event, or a message from one entity to another.
std::string unknown_effect_at(uint32_t revision, const google::protobuf::Message& effect);

/// The refusal of something that the cluster's revision does not have.
refusal needs_finished_upgrade(std::string_view what);

} // namespace touchline
