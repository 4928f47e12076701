#include "actors/runtime/identity/service_tokens.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <array>
#include <set>

#include <sodium.h>

namespace touchline::actors {

std::string service_token_id(const StoredServiceToken& token) {
  constexpr size_t id_bytes = 6;
  std::array<char, 2 * id_bytes + 1> digits{};
  return sodium_bin2hex(digits.data(), digits.size(),
                        reinterpret_cast<const unsigned char*>(token.hash().data()),
                        std::min(id_bytes, token.hash().size()));
}

namespace {

ServiceTokenDetails service_token_details(const StoredServiceToken& token) {
  ServiceTokenDetails out;
  out.set_service(token.service());
  out.set_id(service_token_id(token));
  for (const auto number : token.messages())
    if (const auto* info = catalogue_data::find(number))
      out.add_messages(info->name);
  out.set_issued_ms(token.issued_ms());
  out.set_expires_ms(token.expires_ms());
  return out;
}

tl::expected<std::set<uint32_t>, refusal> allowed_numbers(const ServiceTokenCreate& message) {
  if (message.messages().empty() || message.messages_size() > max_service_messages)
    return refuse(INVALID_ARGUMENT, "A service token needs between 1 and "
                                      + std::to_string(max_service_messages) + " messages.");
  std::set<uint32_t> numbers;
  for (const auto& name : message.messages()) {
    const auto* info = catalogue_data::find(name);
    if (!info)
      return refuse(INVALID_ARGUMENT, "There is no message " + excerpt(name)
                                        + ". The command `catalogue` lists all messages.");
    if (!is_open_to_services(*info))
      return refuse(INVALID_ARGUMENT,
                    "A service token cannot send " + info->name
                      + ". Choose messages that go to the application's own entities and have an "
                        "`allow` option.");
    numbers.insert(info->number);
  }
  return numbers;
}

} // namespace

refusal invalid_service_token() {
  return {UNAUTHENTICATED, "The service token has been revoked, is incomplete or belongs to "
                           "another cluster. Ask an operator for a new one."};
}

decided<ServiceTokensEvent> service_tokens::decide(const state& current,
                                                   const ServiceTokenCreate& message,
                                                   const header& head) {
  constexpr int64_t longest_ms = max_service_token_days * 24 * 60 * 60'000;
  if (auto wrong = check_key("The service's name", message.service()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (message.hash().size() != service_hash_bytes)
    return refuse(INVALID_ARGUMENT, "The token's hash must have 32 bytes. Use `token create`.");
  if (message.lifetime_ms() < 0 || message.lifetime_ms() > longest_ms)
    return refuse(INVALID_ARGUMENT, "A service token's lifetime must be at most "
                                      + std::to_string(max_service_token_days)
                                      + " days, or 0 for no limit.");
  const auto numbers = allowed_numbers(message);
  if (!numbers)
    return tl::unexpected{numbers.error()};
  if (current.tokens_size() >= max_service_tokens)
    return refuse(CONFLICT, "The cluster already has " + std::to_string(max_service_tokens)
                              + " service tokens. Revoke expired or unused ones first.");
  decision<ServiceTokensEvent> result;
  auto& token = *result.events.emplace_back().mutable_created();
  token.set_service(message.service());
  token.set_hash(message.hash());
  token.mutable_messages()->Add(numbers->begin(), numbers->end());
  token.set_issued_ms(head.time_ms);
  if (message.lifetime_ms() > 0)
    token.set_expires_ms(head.time_ms + message.lifetime_ms());
  if (std::ranges::count(current.tokens(), service_token_id(token), service_token_id) > 0)
    return refuse(CONFLICT, "A token with this ID already exists. Create another one.");
  return result.answer_with(service_token_details(token));
}

decided<ServiceTokensEvent> service_tokens::decide(const state& current,
                                                   const ServiceTokenRevoke& message,
                                                   const header&) {
  decision<ServiceTokensEvent> result;
  ServiceTokens revoked;
  for (const auto& token : current.tokens()) {
    const auto id = service_token_id(token);
    if (token.service() != message.service() || (!message.id().empty() && id != message.id()))
      continue;
    result.events.emplace_back().set_revoked(id);
    *revoked.add_tokens() = service_token_details(token);
  }
  if (result.events.empty())
    return refuse(NOT_FOUND, "The service " + excerpt(message.service()) + " has no token"
                               + (message.id().empty() ? "" : " with this ID")
                               + ". The command `token list` shows all tokens.");
  return result.answer_with(revoked);
}

decided<ServiceTokensEvent> service_tokens::decide(const state& current, const ServiceTokenList&,
                                                   const header&) {
  ServiceTokens list;
  for (const auto& token : current.tokens())
    *list.add_tokens() = service_token_details(token);
  return decision<ServiceTokensEvent>{}.answer_with(list);
}

decided<ServiceTokensEvent> service_tokens::decide(const state& current,
                                                   const ServiceTokenCheck& message,
                                                   const header& head) {
  // The comparison need not take constant time, because a hash does not lead to its token.
  const auto token = std::ranges::find(current.tokens(), message.hash(), &StoredServiceToken::hash);
  if (token == current.tokens().end())
    return tl::unexpected{invalid_service_token()};
  if (token->expires_ms() != 0
      && !is_token_current(token->issued_ms(), token->expires_ms(), head.time_ms))
    return refuse(UNAUTHENTICATED, "The service token has expired, or the server's clock has been "
                                   "set back since it was created. Ask an operator for a new one.");
  Grant grant;
  grant.set_account(std::string{service_prefix} + token->service());
  grant.set_token(service_token_id(*token));
  grant.set_issued_ms(token->issued_ms());
  grant.set_expires_ms(token->expires_ms());
  *grant.mutable_messages() = token->messages();
  return decision<ServiceTokensEvent>{}.answer_with(grant);
}

void service_tokens::apply(state& current, const ServiceTokensEvent& change) {
  auto& tokens = *current.mutable_tokens();
  if (change.has_created())
    *tokens.Add() = change.created();
  else if (const auto at = std::ranges::find(tokens, change.revoked(), service_token_id);
           at != tokens.end())
    tokens.erase(at);
}

} // namespace touchline::actors
