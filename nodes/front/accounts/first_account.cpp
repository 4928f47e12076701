#include "nodes/front/accounts/first_account.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/accounts/account_list.hpp"
#include "nodes/front/page_files.hpp"
#include "nodes/security/password.hpp"
#include "touchline/signing.hpp"

#include <nlohmann/json.hpp>

#include <array>
#include <string_view>

namespace touchline::front {

namespace {

using nlohmann::json;

/// Without letters that look like digits (Crockford's Base32).
constexpr std::string_view alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr size_t code_letters = 12;
constexpr size_t group_letters = 4;

constexpr std::array fields{
  credential_field{"code", "string", true,
                   "The set-up code that the server printed when it started"},
  credential_field{"account", "string", true, "The account name to sign in with"},
  credential_field{"name", "string", true, "The name of the account's holder"},
  credential_field{"password", "string", true, "The password to set"}};

/// Of this league alone: one that is begun anew in the same place has another.
std::string code_of(const nodes::league_access& league, const nodes::identity_key& key) {
  auto node = league.store().meta("node");
  return first_account_code(key, node && *node ? **node : std::string{});
}

/// As the alphabet has it, whatever was typed.
std::string letters_of(std::string_view text) {
  std::string out;
  for (auto c : text) {
    if (c >= 'a' && c <= 'z')
      c = static_cast<char>(c - ('a' - 'A'));
    if (c == 'O')
      c = '0';
    if (c == 'I' || c == 'L')
      c = '1';
    if (alphabet.find(c) != std::string_view::npos)
      out += c;
  }
  return out;
}

/// Takes the same time wherever they differ.
bool is_same(std::string_view a, std::string_view b) {
  auto differences = a.size() ^ b.size();
  for (size_t i = 0; i < a.size() && i < b.size(); ++i)
    differences |= static_cast<size_t>(static_cast<unsigned char>(a[i] ^ b[i]));
  return differences == 0;
}

/// The number of the account's invitation: that of its creation or, when an earlier attempt stopped
/// half-way, a new one.
tl::expected<uint64_t, problem> invite(const std::string& account, const std::string& name,
                                       actors::client& client) {
  AccountCreate create;
  create.set_account(account);
  create.set_name(name);
  create.set_role(OPERATOR);
  auto reply = client.ask(random_hex(16), std::move(create));
  if (reply.code == ALREADY_EXISTS) {
    AccountInvite again;
    again.set_account(account);
    reply = client.ask(random_hex(16), std::move(again));
  }
  AccountDetails details;
  if (!reply.ok() || !details.ParseFromString(reply.body))
    return tl::unexpected{problem_of({reply.ok() ? DAMAGED : reply.code, reply.text})};
  return details.invitation();
}

std::optional<problem> check(const std::string& account, const std::string& password) {
  if (auto why = check_account(account))
    return wrong(INVALID_ARGUMENT, *why, "account");
  if (!tenant_of_account(account).empty())
    return wrong(
      INVALID_ARGUMENT,
      phrase("http.first-account-slash",
             "The name of the first account cannot contain a slash. Choose another name."),
      "account");
  if (auto why = nodes::check_password(password))
    return wrong(INVALID_ARGUMENT, *why, "password");
  return std::nullopt;
}

} // namespace

std::span<const credential_field> first_account_fields() {
  return fields;
}

first_account::first_account(gateway& services)
  : services_{services},
    key_{services.key},
    code_{code_of(services.access, services.key)} {}

tl::expected<bool, problem> first_account::is_open() {
  if (over_)
    return false;
  auto found = has_active_account(services_);
  if (found && *found)
    over_ = true;
  return found.map([](bool there) { return !there; });
}

http_response first_account::create(const http_request& request, actors::client& client,
                                    const actors::clock& time) {
  auto body = read_credentials(fields, request);
  if (!body)
    return response_of(body.error());
  auto open = is_open();
  if (!open)
    return response_of(open.error());
  if (!*open)
    return response_of(wrong(
      CONFLICT,
      phrase(
        "http.first-account-exists",
        "The first account has already been created. Sign in, or ask its owner to invite you.")));
  if (!is_same(letters_of(body->at("code").get<std::string>()), letters_of(code_)))
    return response_of(wrong(
      UNAUTHENTICATED,
      phrase(
        "http.wrong-set-up-code",
        "That set-up code is not correct. Use the code that the server printed when it started."),
      "code"));
  auto account = body->at("account").get<std::string>();
  auto password = body->at("password").get<std::string>();
  if (auto why = check(account, password))
    return response_of(*why);
  auto number = invite(account, body->at("name").get<std::string>(), client);
  if (!number)
    return response_of(number.error());
  nodes::authentication door{client, key_, time};
  auto code = nodes::invitation_code(key_, {account, *number});
  if (auto done = door.activate(code, password); !done)
    return response_of(problem_of(done.error()));
  over_ = true;
  return issue_token(account, password, {}, 0, door, key_);
}

std::string first_account_code(const nodes::identity_key& key, const std::string& node) {
  auto bytes = key.sign("touchline first account", node);
  std::string out;
  for (size_t i = 0; i < code_letters; ++i) {
    if (i > 0 && i % group_letters == 0)
      out += '-';
    out += alphabet[static_cast<unsigned char>(bytes[i]) % alphabet.size()];
  }
  return out;
}

std::string first_account_link(const nodes::host_port& page, bool is_https,
                               const std::string& code) {
  return "http" + std::string{is_https ? "s" : ""} + "://" + to_string(page) + page_home()
         + "#/first/" + code;
}

std::string first_account_sentence(const front_configuration& config, const std::string& code,
                                   const std::string& host) {
  auto where = config.server.listen;
  if (!host.empty() && (where.host == "0.0.0.0" || where.host == "::"))
    where.host = host;
  return "Nobody has an account yet. Create the first one here: "
         + (config.public_address.empty()
              ? first_account_link(where, !config.server.certificate.empty(), code)
              : config.public_address + page_home() + "#/first/" + code);
}

} // namespace touchline::front
