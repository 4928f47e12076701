// What is wrong with a command or read from outside, before its entity sees it. Knows no actor: how
// much is under way is the partition's own matter.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/partitions/router.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"

#include <google/protobuf/message.h>

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::actors {

/// What is wrong with the address of a command or call, if anything.
std::optional<refusal> check_address(const std::string& to, const entity_kinds& kinds);

/// The same for its size and its texts.
std::optional<refusal> check_content(uint32_t number, const google::protobuf::Message& body);

/// Why the message `number` of the catalogue is refused, whoever sends it; nothing if it is sound.
std::optional<refusal> check_command(const entity_kinds& kinds, const header& head, uint32_t number,
                                     const google::protobuf::Message& body);

/// Refuses a command while the node is suspended. Reads, sign-ins and operators' actions pass, so
/// that an operator can look into the cause.
std::optional<refusal> check_suspension(const router& routes, uint32_t number);

/// Refuses an id that another account has used for a command of its own. Whoever keeps ids apart
/// for accounts sends the command again under an id that is the account's.
answer id_of_another_account(const std::string& id, uint64_t position);

/// Whether an answer is that refusal.
bool is_id_of_another_account(const answer& reply);

} // namespace touchline::actors
