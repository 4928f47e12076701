// How an entity recognises a message that it has already handled.
//
// It normally keeps the last sequence number of each sender in its snapshot. There can be millions
// of workflows, so their messages are instead found by id, in the store's index of commands.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::actors {

/// Begins the ids that the runtime gives to calls, results and workflows' messages.
inline constexpr std::string_view runtime_id_prefix = "entity#";

/// Whether the messages of this address are found by id.
bool is_indexed_sender(std::string_view from);

/// The id of such a message. It is a hash, because an address can be longer than an id.
std::string indexed_message_id(std::string_view from, uint64_t sequence);

/// A 128-bit hash as 32 hex digits, the same in every release.
std::string hex_hash(std::string_view bytes, uint64_t seed);

} // namespace touchline::actors
