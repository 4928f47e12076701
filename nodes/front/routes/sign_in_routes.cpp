// POST /v1/tokens: signing in with an email address or a user name.
//
// An address without an account is treated like one with accounts: it gets the same refusal, after
// the same time, and the same delays after repeated failures.
#include "nodes/front/routes/built_in_routes.hpp"

#include "actors/runtime/identity/email_index.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/accounts/email_directory.hpp"
#include "nodes/front/dispatch/password_messages.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/json_response.hpp"
#include "text/json_schema.hpp"
#include "touchline/signing.hpp"

#include <spdlog/spdlog.h>

#include <array>
#include <chrono>
#include <thread>

namespace touchline::front {

namespace {

constexpr std::array sign_in_fields{
  credential_field{"user", "string", true, "An email address or a user name, in any letter case"},
  credential_field{"password", "string", true, "The account's password"},
  credential_field{
    "code", "string", false,
    "For an account with a second factor: a code from the authenticator app, or a recovery code"},
  credential_field{"lifetime_ms", "integer", false,
                   "How long the token stays valid, in milliseconds"}};

struct sign_in_request {
  std::string user;
  std::string password;
  std::string code;
  int64_t lifetime_ms = 0;
};

/// What one password did for the accounts of an address.
struct password_outcome {
  struct match {
    AccountDetails account;
    /// The problem if the password is correct but the second factor is missing or incorrect.
    tl::expected<std::string, problem> token;
  };

  std::vector<match> matches;
  /// Why there is no match.
  problem refused = wrong(UNAUTHENTICATED, phrase("sign-in.wrong-email-or-password",
                                                  "The email address or password is incorrect."));
};

class email_sign_in {
public:
  explicit email_sign_in(gateway& services) : services_{services}, directory_{services} {}

  void serve(const shared_exchange& x, const sign_in_request& request) {
    directory_.find(x, request.user, [this, x, request](std::vector<AccountDetails> accounts) {
      std::erase_if(accounts, [](const AccountDetails& y) { return !y.active(); });
      if (accounts.empty())
        accounts.emplace_back().set_account(decoy_account(request.user));
      auto job = [this, x, request, accounts] { answer_attempt(x, request, accounts); };
      if (!services_.pools.account_jobs.post(std::move(job), x->request.share))
        x->refuse(wrong(OVERLOADED, server_busy()));
    });
  }

private:
  /// A name without an account, under which failures are counted. Nobody can work it out.
  std::string decoy_account(const std::string& address) const {
    const auto secret
      = services_.key.sign("touchline decoy account", actors::email_digest(address));
    return "email-" + actors::email_digest(to_base64(secret));
  }

  /// Failures are counted apart from those with the user name, or a delay would reveal which name
  /// has the address. Any administrator can give an account somebody else's address and read that
  /// account's failures, so they carry a pseudonym instead of the IP address.
  origin email_origin(const exchange& x, const std::string& account) {
    constexpr std::size_t pseudonym_bytes = 6;
    const auto secret = services_.key.sign("touchline network", own_network(x.request.peer));
    return password_origin(services_, x, account,
                           "by email " + to_base64(secret.substr(0, pseudonym_bytes)));
  }

  password_outcome try_password(const exchange& x, const sign_in_request& request,
                                const std::vector<AccountDetails>& accounts) {
    password_outcome out;
    for (const auto& account : accounts) {
      const auto client = services_.client_for(email_origin(x, account.account()));
      nodes::authentication door{*client, services_.key, services_.time};
      auto token = door.log_in(account.account(), request.password, request.lifetime_ms,
                               [&request] { return request.code; });
      if (token)
        out.matches.push_back({account, std::move(*token)});
      else if (auto why = password_problem(token.error(), door); why.field == "code")
        out.matches.push_back({account, tl::unexpected{std::move(why)}});
      else if (why.code != UNAUTHENTICATED)
        out.refused = std::move(why);
    }
    return out;
  }

  /// Revokes the tokens that checked the password: the person signs in again as one account.
  http_response offer_choice(const exchange& x, const password_outcome& outcome) {
    auto choices = nlohmann::json::array();
    for (const auto& [account, token] : outcome.matches) {
      choices.push_back({{"account", account.account()}, {"name", account.name()}});
      if (const auto grant = nodes::read_token(services_.key, token.value_or(""), 0)) {
        TokenRevoke revoke;
        revoke.set_account(account.account());
        revoke.set_token(grant->token());
        services_.client_for(email_origin(x, account.account()))
          ->ask("choice/" + grant->token(), revoke);
      }
    }
    return json_response({{"choices", std::move(choices)}});
  }

  void answer_attempt(const shared_exchange& x, const sign_in_request& request,
                      const std::vector<AccountDetails>& accounts) {
    const auto began = std::chrono::steady_clock::now();
    const auto outcome = try_password(*x, request, accounts);
    const auto& matches = outcome.matches;
    if (matches.size() > 1)
      return x->respond(offer_choice(*x, outcome));
    if (matches.size() == 1) {
      const auto& [account, token] = matches.front();
      log_password_use(*x, account.account(), token.has_value());
      return x->respond(token ? token_response(*token, services_.key) : response_of(token.error()));
    }
    spdlog::info("{} for an email address from {}: refused", x->operation,
                 excerpt(x->request.peer));
    // A refusal takes as long as if the address had the most accounts that are tried.
    const auto each = (std::chrono::steady_clock::now() - began) / std::ssize(accounts);
    const auto due = began + each * static_cast<int64_t>(max_accounts_per_sign_in);
    const auto hold_back = [x, due, why = outcome.refused] {
      std::this_thread::sleep_until(std::min(due, x->began + longest_refusal));
      x->respond(response_of(why));
    };
    if (!services_.pools.sign_in_delays.post(hold_back, x->request.share))
      x->refuse(wrong(OVERLOADED, server_busy()));
  }

  /// Bounds the pause when the attempt itself was slow, as it is during an election.
  static constexpr std::chrono::seconds longest_refusal{4};

  gateway& services_;
  email_directory directory_;
};

void sign_in_by_name(gateway& services, const shared_exchange& x, const sign_in_request& request) {
  serve_password(services, x, typed_user_name(request.user),
                 [&services, request](const std::string& account, nodes::authentication& door) {
                   return issue_token(account, request.password, request.code, request.lifetime_ms,
                                      door, services.key);
                 });
}

route_description describe_sign_in() {
  using namespace json_schema;
  auto choices = list_of(object_of({{"account", text()}, {"name", text("The holder's name.")}}));
  choices["description"] = "The accounts that have this email address and password. Sign in again "
                           "with one of them as `user`.";
  auto result
    = nlohmann::json{{"description", "A token, or a choice if the password fits several accounts."},
                     {"oneOf", {reference("Token"), object_of({{"choices", std::move(choices)}})}}};
  return {.summary = "Sign in with an email address or a user name",
          .request = {"SignIn", credentials_schema(sign_in_fields)},
          .response = {"SignInResult", std::move(result)}};
}

} // namespace

void add_sign_in_routes(route_list& routes, gateway& services) {
  auto serve
    = [&services, by_email = std::make_shared<email_sign_in>(services)](const shared_exchange& x) {
        const auto body = read_credentials(sign_in_fields, x->request);
        if (!body)
          return x->refuse(body.error());
        const sign_in_request request{
          body->at("user").get<std::string>(), body->at("password").get<std::string>(),
          body->value("code", ""), body->value("lifetime_ms", int64_t{0})};
        if (is_email_address(request.user))
          return by_email->serve(x, request);
        sign_in_by_name(services, x, request);
      };
  routes.add({"POST", "/v1/tokens", "sign-in", permission::anyone, serve, describe_sign_in()});
}

} // namespace touchline::front
