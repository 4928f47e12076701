// Who may read free text. Text is private unless the catalogue declares its field public.
#pragma once

#include "messages/league/site/site.hpp"
#include "messages/runtime/accounts.hpp"
#include "touchline/options.pb.h"

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace touchline {

/// The visibility of a string or bytes field: its mark in the catalogue. Without a mark, fields
/// with the usual names of keys and dates are PUBLIC_VALUE, and all others are PRIVATE_TEXT.
Visibility visibility_of(const google::protobuf::FieldDescriptor& field);

/// Match numbers with a club's reason for a request. Releases up to 0.2.0 copied that reason into
/// the match when the request was granted, so stored matches can hold private text in a public
/// field.
using copied_reasons = std::set<std::pair<uint32_t, std::string>>;

/// Exceptions to what the catalogue declares public.
struct text_rules {
  /// Has the struck texts. Null when they are unknown: then no PUBLIC_TEXT is shown.
  const PeopleRules* site = nullptr;
  /// Null when unknown: then only its two clubs see the reason of a match.
  const copied_reasons* copied = nullptr;
};

/// Whether messages of this type can contain a match.
bool may_hold_matches(const google::protobuf::Descriptor& type);

/// Whether `conceal_text` can change a message of this type under these rules.
bool may_conceal_text(const google::protobuf::Descriptor& type, const text_rules& rules);

/// Removes the text that an account may not read, and returns whether there was any. `team` is the
/// club that the message is about when it names none.
bool conceal_text(const Grant& who, std::string_view pyramid, const text_rules& rules,
                  google::protobuf::Message& message, const std::string& team = {});

/// Replaces each struck text in `text` with "[…]". Empty if nothing else is left.
std::string without_struck(const std::string& text, const PeopleRules& site);

} // namespace touchline
