#include "nodes/front/accounts/credentials.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "messages/runtime/account_refusals.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/second_factor.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/factor_requests.hpp"
#include "nodes/front/accounts/gatekeeper.hpp"
#include "nodes/front/api/message_body.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace touchline::front {

namespace {

using nlohmann::json;

constexpr std::array token_fields{
  credential_field{"password", "string", true, "The account's password"},
  credential_field{
    "code", "string", false,
    "For an account with a second factor: a code from the authenticator app, or a recovery code"},
  credential_field{"lifetime_ms", "integer", false,
                   "How long the token stays valid, in milliseconds"}};
constexpr std::array activation_fields{
  credential_field{"invitation", "string", true, "The invitation code"},
  credential_field{"password", "string", true, "The password to set"}};
constexpr std::array password_fields{
  credential_field{"password", "string", true, "The current password"},
  credential_field{"new_password", "string", true, "The new password"}};
constexpr std::array new_factor_fields{
  credential_field{"password", "string", true, "The account's password"},
  credential_field{"key", "string", true,
                   "The key that you gave the authenticator app: 16 to 64 random bytes in Base32"},
  credential_field{"code", "string", true, "The app's current six-digit code (RFC 6238)"}};
constexpr std::array factor_removal_fields{
  credential_field{"password", "string", true, "The account's password"},
  credential_field{"code", "string", true,
                   "A code from the authenticator app, or a recovery code"}};

http_response done(const json& body) {
  http_response out;
  out.body = body.dump();
  out.set("Content-Type", "application/json");
  out.set("Cache-Control", "no-store");
  return out;
}

http_response activate(const std::string& account, const json& body, nodes::authentication& door) {
  auto code = body["invitation"].get<std::string>();
  // The code begins with the account that it is for.
  if (code.substr(0, code.find(':')) != account)
    return response_of(wrong(
      UNAUTHENTICATED,
      phrase("http.wrong-invitation",
             "This invitation is not valid for this account. Check that you copied all of it."),
      "invitation"));
  auto activated = door.activate(code, body["password"].get<std::string>());
  return activated ? done({{"account", *activated}}) : response_of(problem_of(activated.error()));
}

http_response set_password(const std::string& account, const json& body,
                           nodes::authentication& door) {
  auto set = door.set_password(account, body["password"].get<std::string>(),
                               body["new_password"].get<std::string>());
  return set ? done({{"account", account}}) : response_of(password_problem(set.error(), door));
}

http_response change_factor(uint32_t number, const factor_request& request,
                            nodes::authentication& door, const nodes::identity_key& key) {
  if (number == number_of<AccountRemoveFactor>) {
    const auto removed = remove_second_factor(request, door, key);
    return removed ? done({{"account", request.account}})
                   : response_of(password_problem(removed.error(), door));
  }
  const auto codes = add_second_factor(request, door, key);
  return codes ? done({{"account", request.account}, {"recovery_codes", *codes}})
               : response_of(password_problem(codes.error(), door));
}

/// The wait that a refusal for too many incorrect codes names; 0 for any other refusal.
int64_t code_wait_ms(const refusal& why) {
  const auto text = json::parse(why.text.json(), nullptr, false);
  return text.is_object()
           ? text.value(json::json_pointer{"/parameters/minutes"}, int64_t{0}) * 60'000
           : 0;
}

} // namespace

std::span<const credential_field> credential_fields(uint32_t number) {
  if (number == number_of<TokenIssue>)
    return token_fields;
  if (number == number_of<AccountActivate>)
    return activation_fields;
  if (number == number_of<AccountSetPassword>)
    return password_fields;
  if (number == number_of<AccountAddFactor>)
    return new_factor_fields;
  if (number == number_of<AccountRemoveFactor>)
    return factor_removal_fields;
  return {};
}

json credentials_schema(std::span<const credential_field> fields) {
  json out{{"type", "object"}, {"properties", json::object()}, {"required", json::array()}};
  for (const auto& x : fields) {
    out["properties"][x.name] = {{"type", x.type}, {"description", x.description}};
    if (x.required)
      out["required"].push_back(x.name);
  }
  return out;
}

problem password_problem(const refusal& why, const nodes::authentication& door) {
  auto out = problem_of(why);
  if (why.code == TOO_MANY_ATTEMPTS)
    out.retry_after_ms
      = door.wait_ms() > 0 ? door.wait_ms() : std::max(actors::first_wait_ms, code_wait_ms(why));
  if (why.text.code() == code_required().text.code() || why.text.code() == wrong_code().text.code())
    out.field = "code";
  return out;
}

http_response token_response(const std::string& token, const nodes::identity_key& key) {
  // Read as of long ago, before it expires.
  auto grant = nodes::read_token(key, token, 0);
  return grant ? done({{"account", grant->account()},
                       {"token", token},
                       {"token_type", "Bearer"},
                       {"id", grant->token()},
                       {"expires_ms", grant->expires_ms()}})
               : response_of(problem_of(grant.error()));
}

http_response issue_token(const std::string& account, const std::string& password,
                          const std::string& code, int64_t lifetime_ms, nodes::authentication& door,
                          const nodes::identity_key& key) {
  auto token = door.log_in(account, password, lifetime_ms, [&code] { return code; });
  return token ? token_response(*token, key) : response_of(password_problem(token.error(), door));
}

tl::expected<json, problem> read_credentials(uint32_t number, const http_request& request) {
  return read_credentials(credential_fields(number), request);
}

tl::expected<json, problem> read_credentials(std::span<const credential_field> fields,
                                             const http_request& request) {
  if (auto type = check_content_type(request); !type)
    return tl::unexpected{type.error()};
  auto body = json::parse(request.body, nullptr, false);
  if (!body.is_object()) {
    auto why = wrong(INVALID_ARGUMENT, "The request body must be a JSON object.");
    constexpr unsigned bad_request = 400;
    why.status = bad_request;
    return tl::unexpected{std::move(why)};
  }
  for (auto& [name, value] : body.items()) {
    const auto* known = std::ranges::find(fields, name, &credential_field::name).base();
    if (known == fields.data() + fields.size())
      return tl::unexpected{
        wrong(INVALID_ARGUMENT, "Unknown field " + excerpt(name) + '.', excerpt(name))};
    if (known->type == std::string_view{"string"} ? !value.is_string() : !value.is_number_integer())
      return tl::unexpected{wrong(
        INVALID_ARGUMENT, "The field " + name + " must be of type " + known->type + '.', name)};
  }
  for (auto& x : fields)
    if (x.required && !body.contains(x.name))
      return tl::unexpected{
        wrong(INVALID_ARGUMENT, "The field " + std::string{x.name} + " is required.", x.name)};
  return body;
}

http_response run_credential_operation(uint32_t number, const std::string& account,
                                       const http_request& request, nodes::authentication& door,
                                       const nodes::identity_key& key) {
  auto body = read_credentials(number, request);
  if (!body)
    return response_of(body.error());
  if (number == number_of<TokenIssue>)
    return issue_token(account, body->at("password").get<std::string>(), body->value("code", ""),
                       body->value("lifetime_ms", int64_t{0}), door, key);
  if (number == number_of<AccountActivate>)
    return activate(account, *body, door);
  if (number == number_of<AccountSetPassword>)
    return set_password(account, *body, door);
  return change_factor(number,
                       {account, body->value("password", ""), body->value("code", ""),
                        body->value("key", ""), gatekeeper::token_of(request).value_or("")},
                       door, key);
}

} // namespace touchline::front
