#include "nodes/front/accounts/factor_requests.hpp"

#include "actors/runtime/identity/factor_codes.hpp"
#include "messages/runtime/second_factor.hpp"
#include "touchline/signing.hpp"

#include <cctype>
#include <cstdint>
#include <string_view>
#include <utility>

namespace touchline::front {

namespace {

/// RFC 4648, ignoring letter case, spaces and padding. Empty if the text is not Base32.
std::string from_base32(std::string_view text) {
  constexpr std::string_view alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  std::string out;
  uint32_t buffer = 0;
  unsigned bits = 0;
  for (const char c : text) {
    if (c == ' ' || c == '=')
      continue;
    const auto digit
      = alphabet.find(static_cast<char>(std::toupper(static_cast<unsigned char>(c))));
    if (digit == std::string_view::npos)
      return {};
    buffer = (buffer << 5U) | static_cast<uint32_t>(digit);
    bits += 5;
    if (bits >= 8) {
      bits -= 8;
      out += static_cast<char>(buffer >> bits);
    }
  }
  return out;
}

/// Such as "3f9a1-c07be-52d48-e61b0".
std::string draw_recovery_code() {
  constexpr size_t group = 5;
  auto code = random_hex(actors::recovery_code_digits / 2);
  for (auto at = group; at < code.size(); at += group + 1)
    code.insert(at, 1, '-');
  return code;
}

template <class Command>
tl::expected<void, refusal> send_factor_command(Command command, const factor_request& request,
                                                nodes::authentication& accounts,
                                                const nodes::identity_key& key) {
  const auto proof = accounts.prove(request.account, request.password);
  if (!proof)
    return tl::unexpected{proof.error()};
  command.set_account(request.account);
  command.set_proof(*proof);
  command.set_code(request.code);
  command.set_wrapping_key(nodes::factor_wrapping_key(key, request.account));
  const auto reply = accounts.client().ask(random_hex(16), command);
  if (!reply.ok())
    return tl::unexpected{refusal{reply.code, reply.text}};
  return {};
}

} // namespace

tl::expected<std::vector<std::string>, refusal> add_second_factor(const factor_request& request,
                                                                  nodes::authentication& accounts,
                                                                  const nodes::identity_key& key) {
  AccountAddFactor command;
  command.set_key(from_base32(request.key));
  if (const auto grant = nodes::read_token(key, request.token, 0))
    command.set_token(grant->token());
  std::vector<std::string> codes(actors::recovery_code_count);
  for (auto& code : codes) {
    code = draw_recovery_code();
    command.add_recovery_codes(code);
  }
  if (const auto sent = send_factor_command(std::move(command), request, accounts, key); !sent)
    return tl::unexpected{sent.error()};
  return codes;
}

tl::expected<void, refusal> remove_second_factor(const factor_request& request,
                                                 nodes::authentication& accounts,
                                                 const nodes::identity_key& key) {
  return send_factor_command(AccountRemoveFactor{}, request, accounts, key);
}

} // namespace touchline::front
