// Mistakes in the options of a catalogue. The generator reports them while the application is
// built.
#pragma once

#include <google/protobuf/descriptor.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

class Receiver;

/// The message numbers of applications. Lower ones belong to the Protobuf package `touchline`.
inline constexpr uint32_t first_application_number = 1'000;
inline constexpr uint32_t last_application_number = 9'999;

/// The type that a message's `reply` option names; null if there is none.
const google::protobuf::Descriptor* reply_type_of(const google::protobuf::Descriptor& message);

/// The kind of entity that a receiver names: its `kind`, or else its `context`.
const std::string& receiver_kind(const Receiver& receiver);

/// "FILE:LINE" of a declaration.
template <class Declaration>
std::string place_of(const Declaration& declaration) {
  google::protobuf::SourceLocation where;
  return std::string{declaration.file()->name()}
         + (declaration.GetSourceLocation(&where) ? ':' + std::to_string(where.start_line + 1)
                                                  : "");
}

/// Whether a message may be sent without a token, because it carries its own proof: a password or
/// an invitation.
bool is_sign_in(const google::protobuf::Descriptor& message);

/// What stands between braces in a key or a path: "a" and "b:f" of "{a}/{b:f}". Nothing if a brace
/// is not closed.
std::optional<std::vector<std::string>> placeholders_of(std::string_view text);

/// The first mistake in these messages, as "FILE:LINE: what is wrong and what to do".
std::optional<std::string> check_catalogue(
  std::span<const google::protobuf::Descriptor* const> messages);

} // namespace touchline
