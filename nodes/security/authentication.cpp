#include "nodes/security/authentication.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "actors/runtime/identity/service_tokens.hpp"
#include "messages/runtime/account_name.hpp"
#include "touchline/signing.hpp"

#include <charconv>
#include <utility>

#include <sodium.h>

namespace touchline::nodes {

namespace {

constexpr std::string_view token_purpose = "touchline token 1";
constexpr std::string_view invitation_purpose = "touchline invitation 1";
constexpr std::string_view service_token_prefix = "service_";
constexpr size_t service_secret_bytes = 32;
constexpr size_t token_signature_bytes = crypto_auth_BYTES;
/// Short enough to be typed: 22 characters.
constexpr size_t invitation_signature_bytes = 16;

/// The part of a grant that a token carries.
Grant bare(const Grant& grant) {
  Grant result;
  result.set_account(grant.account());
  result.set_token(grant.token());
  result.set_issued_ms(grant.issued_ms());
  result.set_expires_ms(grant.expires_ms());
  return result;
}

tl::unexpected<refusal> not_a_token() {
  return refuse(
    UNAUTHENTICATED,
    phrase("sign-in.invalid-token",
           "The sign-in token is incomplete or was not issued by this server. Sign in again."));
}

tl::unexpected<refusal> not_an_invitation() {
  return refuse(UNAUTHENTICATED,
                phrase("sign-in.invalid-invitation",
                       "This invitation code is incomplete or was not issued by this server. Check "
                       "that you copied all of it: it has the form ACCOUNT:NUMBER:SIGNATURE."));
}

std::string signed_invitation(const invitation& x) {
  return x.account + ':' + std::to_string(x.number);
}

std::string new_id() {
  return random_hex(16);
}

template <class Reply>
tl::expected<Reply, refusal> reply_of(const answer& x) {
  Reply reply;
  if (!x.ok())
    return refuse(x.code, x.text);
  if (!reply.ParseFromString(x.body))
    return refuse(DAMAGED, "The reply from the account's entity could not be decoded.");
  return reply;
}

} // namespace

// -- tokens ---------------------------------------------------------------------------------------

std::string sign_token(const identity_key& key, const Grant& grant) {
  auto content = bare(grant).SerializeAsString();
  return to_base64(content) + '.' + to_base64(key.sign(token_purpose, content));
}

tl::expected<Grant, refusal> read_token(const identity_key& key, std::string_view text,
                                        int64_t now_ms) {
  auto point = text.find('.');
  if (text.size() > max_credential_bytes || point == std::string_view::npos)
    return not_a_token();
  auto content = from_base64(text.substr(0, point));
  auto signature = from_base64(text.substr(point + 1));
  if (!content || !signature
      || !key.verify(token_purpose, *content, *signature, token_signature_bytes))
    return not_a_token();
  Grant grant;
  if (!grant.ParseFromString(*content))
    return not_a_token();
  if (now_ms != 0 && !actors::is_token_current(grant.issued_ms(), grant.expires_ms(), now_ms))
    return tl::unexpected{actors::token_expired()};
  return bare(grant);
}

std::string draw_service_token() {
  return std::string{service_token_prefix} + random_hex(service_secret_bytes);
}

bool is_service_token(std::string_view text) {
  return text.starts_with(service_token_prefix);
}

std::string service_token_hash(std::string_view token) {
  std::string hash(crypto_hash_sha256_BYTES, '\0');
  crypto_hash_sha256(reinterpret_cast<unsigned char*>(hash.data()),
                     reinterpret_cast<const unsigned char*>(token.data()), token.size());
  return hash;
}

tl::expected<token_query, refusal> query_for_token(const identity_key& key, std::string_view text,
                                                   int64_t now_ms) {
  if (is_service_token(text)) {
    if (text.size() != service_token_prefix.size() + 2 * service_secret_bytes)
      return tl::unexpected{actors::invalid_service_token()};
    auto check = std::make_shared<ServiceTokenCheck>();
    check->set_hash(service_token_hash(text));
    return token_query{number_of<ServiceTokenCheck>, std::move(check)};
  }
  return read_token(key, text, now_ms).map([](const Grant& shown) {
    auto check = std::make_shared<TokenCheck>();
    check->set_account(shown.account());
    check->set_token(shown.token());
    return token_query{number_of<TokenCheck>, std::move(check)};
  });
}

// -- invitations ----------------------------------------------------------------------------------

std::string invitation_code(const signing_key& key, const invitation& what) {
  auto content = signed_invitation(what);
  auto signature = key.sign(invitation_purpose, content).substr(0, invitation_signature_bytes);
  return content + ':' + to_base64(signature);
}

tl::expected<invitation, refusal> read_invitation(const identity_key& key, std::string_view code) {
  auto last = code.rfind(':');
  auto first = code.find(':');
  if (code.size() > max_credential_bytes || first == last)
    return not_an_invitation();
  invitation result;
  result.account = code.substr(0, first);
  auto number = code.substr(first + 1, last - first - 1);
  auto [stop, wrong] = std::from_chars(number.data(), number.data() + number.size(), result.number);
  auto signature = from_base64(code.substr(last + 1));
  // What was signed is made again of what was read: there is one code for an invitation.
  if (wrong != std::errc{} || signed_invitation(result) != code.substr(0, last) || !signature
      || !key.verify(invitation_purpose, signed_invitation(result), *signature,
                     invitation_signature_bytes))
    return not_an_invitation();
  return result;
}

// -- through a client -----------------------------------------------------------------------------

std::string factor_wrapping_key(const identity_key& key, const std::string& account) {
  return key.sign("touchline second factor", account);
}

tl::expected<std::string, refusal> key_signer::issue(const TokenIssue& what) {
  auto request = what;
  if (!request.code().empty())
    request.set_wrapping_key(factor_wrapping_key(key_, request.account()));
  auto grant = reply_of<Grant>(client_.ask(new_id(), request));
  if (!grant)
    return tl::unexpected<refusal>{grant.error()};
  // Nothing is signed but what was asked for.
  if (grant->account() != what.account() || grant->token() != what.token())
    return refuse(DAMAGED,
                  "The token that was issued does not match the requested account or token ID.");
  return sign_token(key_, *grant);
}

tl::expected<Grant, refusal> key_signer::check(std::string_view token) {
  const auto query = query_for_token(key_, token, time_.now_ms());
  if (!query)
    return tl::unexpected{query.error()};
  std::optional<answer> reply;
  client_.post(new_id(), query->number, query->body, [&reply](const answer& x) { reply = x; });
  while (!reply)
    client_.wait();
  return reply_of<Grant>(*reply);
}

tl::expected<std::string, refusal> key_signer::activate(std::string_view code,
                                                        AccountActivate how) {
  auto shown = read_invitation(key_, code);
  if (!shown)
    return tl::unexpected<refusal>{shown.error()};
  how.set_account(shown->account);
  how.set_invitation(shown->number);
  auto reply = client_.ask(new_id(), how);
  if (!reply.ok())
    return refuse(reply.code, reply.text);
  return shown->account;
}

tl::expected<std::string, refusal> key_signer::invitation(const AccountDetails& of) {
  return invitation_code(key_, {of.account(), of.invitation()});
}

authentication::authentication(actors::client& client, credential_signer& signer,
                               const password_cost& cost)
  : client_{client},
    signer_{signer},
    cost_{cost} {}

authentication::authentication(actors::client& client, const identity_key& key,
                               const actors::clock& time, const password_cost& cost)
  : client_{client},
    own_{std::in_place, client, key, time},
    signer_{*own_},
    cost_{cost} {}

tl::expected<std::string, refusal> authentication::prove(const std::string& account,
                                                         std::string_view password) {
  for (auto& wrong : {check_account(account), check_password(password)})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  AccountChallenge challenge;
  challenge.set_account(account);
  auto parameters = reply_of<PasswordParameters>(client_.ask(new_id(), challenge));
  if (!parameters)
    return tl::unexpected<refusal>{parameters.error()};
  wait_ms_ = parameters->wait_ms();
  needs_code_ = parameters->needs_code();
  // It would not be looked at, and is costly to derive.
  if (wait_ms_ > 0)
    return tl::unexpected<refusal>{actors::too_many_guesses(wait_ms_)};
  return derive_proof(password, *parameters);
}

tl::expected<std::string, refusal> authentication::log_in(const std::string& account,
                                                          std::string_view password,
                                                          int64_t lifetime_ms,
                                                          const code_source& code) {
  auto proof = prove(account, password);
  if (!proof)
    return tl::unexpected<refusal>{proof.error()};
  TokenIssue issue;
  issue.set_account(account);
  issue.set_proof(*proof);
  issue.set_token(random_hex(actors::token_id_digits / 2));
  issue.set_lifetime_ms(lifetime_ms);
  if (needs_code_ && code)
    issue.set_code(code());
  return signer_.issue(issue);
}

tl::expected<Grant, refusal> authentication::authenticate(std::string_view token) {
  return signer_.check(token);
}

tl::expected<std::string, refusal> authentication::activate(std::string_view code,
                                                            std::string_view password) {
  AccountActivate message;
  *message.mutable_parameters() = draw_parameters(cost_);
  auto proof = derive_proof(password, message.parameters());
  if (!proof)
    return tl::unexpected<refusal>{proof.error()};
  message.set_proof(*proof);
  return signer_.activate(code, std::move(message));
}

tl::expected<void, refusal> authentication::set_password(const std::string& account,
                                                         std::string_view password,
                                                         std::string_view new_password) {
  auto proof = prove(account, password);
  if (!proof)
    return tl::unexpected<refusal>{proof.error()};
  AccountSetPassword message;
  message.set_account(account);
  message.set_proof(*proof);
  *message.mutable_parameters() = draw_parameters(cost_);
  auto new_proof = derive_proof(new_password, message.parameters());
  if (!new_proof)
    return tl::unexpected<refusal>{new_proof.error()};
  message.set_new_proof(*new_proof);
  auto reply = client_.ask(new_id(), message);
  if (!reply.ok())
    return refuse(reply.code, reply.text);
  return {};
}

} // namespace touchline::nodes
