// The cluster's service tokens. Address: service-tokens/cluster. Only their hashes come here.
#pragma once

#include "actors/runtime/identity/service_tokens.pb.h"
#include "messages/runtime/service_tokens.hpp"
#include "touchline/entity.hpp"

#include <string_view>

namespace touchline::actors {

/// Tokens in a cluster, including expired ones: a wrong clock must not delete a token.
inline constexpr int max_service_tokens = 256;
/// Messages that one token may send.
inline constexpr int max_service_messages = 128;
/// The longest lifetime of a token that expires.
inline constexpr int64_t max_service_token_days = 3'650;
/// The size of a SHA-256 hash.
inline constexpr size_t service_hash_bytes = 32;

inline constexpr std::string_view service_tokens_address = "service-tokens/cluster";

/// The first digits of the token's hash.
std::string service_token_id(const StoredServiceToken& token);

/// The refusal of a service token that is unknown or revoked.
refusal invalid_service_token();

/// The kind "service-tokens" of the context "identity".
struct service_tokens {
  static constexpr std::string_view kind = "service-tokens";
  using state = ServiceTokensState;
  using event = ServiceTokensEvent;
  using messages
    = message_list<ServiceTokenCreate, ServiceTokenRevoke, ServiceTokenList, ServiceTokenCheck>;

  /// Refuses messages that `is_open_to_services` excludes.
  static decided<event> decide(const state&, const ServiceTokenCreate&, const header&);

  /// Replies with the revoked tokens, or NOT_FOUND if none matches.
  static decided<event> decide(const state&, const ServiceTokenRevoke&, const header&);

  static decided<event> decide(const state&, const ServiceTokenList&, const header&);

  /// Replies with a grant that has no role, or UNAUTHENTICATED.
  static decided<event> decide(const state&, const ServiceTokenCheck&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
