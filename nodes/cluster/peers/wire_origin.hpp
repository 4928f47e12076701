// Who sent a command, and whether a read is linearizable, on their way between processes. The shape
// of a header does not change; what it cannot hold travels in the body, as a field that no message
// has. A process that does not know it leaves it alone.
#pragma once

#include "messages/runtime/header.hpp"
#include "messages/runtime/revision_pair.hpp"

#include <cstdint>
#include <string>

namespace google::protobuf {
class Message;
} // namespace google::protobuf

namespace touchline::cluster {

/// Whether programs of an application's revision send and expect the origin. Touchline 0.1 does
/// not.
bool carries_origin(uint32_t revision);

/// Adds who sent a message to its serialized body; nothing when nobody is known.
void add_origin(const origin& by, std::string& body);

/// Takes it out of a message again. Nobody when it has none: it comes from a program of the first
/// release then, whose account.update says "not suspended" by leaving it out, and is made to say
/// so.
origin take_origin(google::protobuf::Message& body);

/// Whether nodes of an application's revision confirm linearizable reads. Older ones would ignore
/// the request.
bool confirms_reads(uint32_t revision);

/// Marks the serialized body of a read as linearizable.
void add_linearizable(std::string& body);

/// Removes that mark, and returns whether the message had it.
bool take_linearizable(google::protobuf::Message& body);

/// `header::call` travels in the same way.
void add_call(uint64_t call, std::string& body);
uint64_t take_call(google::protobuf::Message& body);

/// Why a node of `known` must not get this message, as the words that follow "The older version
/// on node 2 "; empty when it may.
std::string unfit_for_revision(revision_pair known, const google::protobuf::Message& body,
                               bool is_command);

} // namespace touchline::cluster
