// The rules about an application's messages that its catalogue cannot express: what a message that
// is written as JSON or FIELD=VALUE must contain, which flow a message begins, and which records
// every gateway must hear of.
#pragma once

#include "touchline/phrase.hpp"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace google::protobuf {
class Descriptor;
class FieldDescriptor;
class Message;
} // namespace google::protobuf

namespace touchline {
class Record;
} // namespace touchline

namespace touchline::nodes {

/// A field that is missing or wrong.
struct field_mistake {
  /// Where it is: "fee.minor_units".
  std::string path;
  /// One sentence.
  phrase text;
};

/// The fields of a type that must be written even when they are 0 or false.
struct required_fields {
  /// The type's full name: "bank.Money".
  std::string_view type;
  /// A message without one of these is always refused.
  std::vector<std::string_view> fields;
  /// Where warnings are allowed, a missing one of these is read as 0.
  std::vector<std::string_view> numbers = {};
  /// If set, `numbers` are required only when this returns a sentence, which is the refusal.
  std::optional<std::string> (*check_numbers)(const nlohmann::json& written) = nullptr;
};

/// An extension. By default every message that parses is accepted.
class message_rules {
public:
  virtual ~message_rules() = default;

  /// At most one entry for each type.
  virtual std::span<const required_fields> required() const { return {}; }

  /// The list of strings in a message that receives the names of the written fields of its parts;
  /// null if the message has none.
  virtual const google::protobuf::FieldDescriptor* mask_of(
    const google::protobuf::Descriptor&) const {
    return nullptr;
  }

  /// A check that `decide` cannot make, because the result depends on the machine.
  virtual std::optional<field_mistake> check(const google::protobuf::Message&) const {
    return std::nullopt;
  }

  /// The name of the flow that a handled message begins inside its own flow. By default, an entity
  /// begins one by sending its first step.
  virtual std::optional<std::string> flow_begun_by(uint32_t message, bool is_from_entity) const;

  /// Whether a record's events can change a value in a gateway's `lookup_cache`. Leaders send the
  /// others only to the gateways that build views from them. It may be a digest: see
  /// `TailQuery.digests`.
  virtual bool may_change_lookups(std::string_view /*kind*/, const Record&) const { return true; }
};

} // namespace touchline::nodes
