// Revisions of an application. Each release that adds messages, fields or enum values has one, and
// each addition declares it with `since`. Older nodes skip what they do not know, so a cluster uses
// a revision only after `upgrade finish` (docs/operator/upgrade.md).
//
// In the runtime's own .proto files `since` counts runtime revisions. A cluster records both
// numbers (nodes/cluster/membership/map_revisions.hpp), so an application declares only its own.
#pragma once

#include "messages/runtime/error.hpp"
#include "messages/runtime/revision_pair.hpp"
#include "touchline/application.hpp"
#include "touchline/header.hpp"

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

/// The newest revisions of the application and of the runtime that this program knows.
revision_pair current_revisions();

/// A revision of the application, with the runtime revision that every program of it is known to
/// have. Its programs may have been built with a later Touchline release.
revision_pair declared_revisions(uint32_t revision);

/// The first revision of the application that is declared to have `needed`; `current_revision()` +
/// 1 if none is.
uint32_t first_revision_with(revision_pair needed);

/// Whether these revisions rule out a rollback to a program built with Touchline 0.3.
inline bool has_runtime_0_4(revision_pair in_use) {
  return in_use.runtime >= touchline_0_4;
}

/// Sets the application's revisions, from the first on, before any thread starts. `install` in
/// nodes/application/ calls this.
void install_revisions(std::vector<detail::application_revision> all);

/// The revision that a program of this version understands, up to `current_revision()`.
uint32_t revision_of_version(std::string_view version);

/// The first version of a revision from `first_revision` to `current_revision()`.
std::string version_of_revision(uint32_t revision);

/// The revisions that added a message of the catalogue, a field or an enum value.
revision_pair added_in(const google::protobuf::Descriptor& message);
revision_pair added_in(const google::protobuf::FieldDescriptor& field);
revision_pair added_in(const google::protobuf::EnumValueDescriptor& value);

/// Whether a decision of one of the runtime's own entities may use what `added` added.
inline bool allows(const header& head, revision_pair added) {
  return revision_pair{head.revision, head.runtime_revision}.includes(added);
}

/// The first thing in a message that a node of `known` would misread, at any depth:
/// "fixture.update", or "the field abandoned of result.create". Empty when there is none.
std::string unknown_at(revision_pair known, const google::protobuf::Message& message);

/// The same for an event, or a message from one entity to another.
std::string unknown_effect_at(revision_pair known, const google::protobuf::Message& effect);

/// The refusal of something that the cluster's revision does not have.
refusal needs_finished_upgrade(std::string_view what);

} // namespace touchline
