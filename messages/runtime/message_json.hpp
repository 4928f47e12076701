// Messages of the catalogue as JSON, without their secrets.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/header.hpp"

#include <string>

#include <nlohmann/json.hpp>

namespace touchline {

/// A message with the field names of its .proto file; fields with the option (secret) are left out.
nlohmann::json to_json(const google::protobuf::Message& message);

/// All fields of a message in their order, those with their default values as well, but no secrets.
std::string message_json(const google::protobuf::Message& message);

/// The body of an answer to a message, of the type that the catalogue names; null for none.
nlohmann::json body_of(const answer& reply, const message_info& info);

/// Whether `message_json` shows the fields of the payloads in this message.
bool has_payloads(const google::protobuf::Message& message);

} // namespace touchline
