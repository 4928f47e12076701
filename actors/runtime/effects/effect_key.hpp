// Keys of effects: the idempotency key of a call, and the key whose rate it counts against.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/record.pb.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::actors {

/// What is wrong with a key such as "{parcel}/{address.country}" for this type of request, as the
/// end of a sentence about the key.
std::optional<std::string> find_key_mistake(const google::protobuf::Descriptor& request,
                                            std::string_view key);

/// 32 hex digits. `call` has its id, its tag and its request, which is `request` in stored form.
std::string idempotency_key(const entity_kind& kind, const std::string& caller,
                            const OpenCall& call, const google::protobuf::Message& request);

/// A hash of the values of the fields that `key` names.
uint64_t rate_key_of(const google::protobuf::Message& request, std::string_view key);

} // namespace touchline::actors
