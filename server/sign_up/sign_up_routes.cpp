// Routes with which anyone can create a league. None of them looks at an address's accounts, so no
// answer can reveal them. A link's code is sent only in the body of a POST.
#include "server/shared/gateway/route_groups.hpp"

#include "actors/league/sign_up/sign_up_register.hpp"
#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/built_in_views.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/dispatch/password_messages.hpp"
#include "nodes/front/http/json_response.hpp"
#include "server/accounts/link_request_limits.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/sign_up/free_keys.hpp"
#include "server/sign_up/sign_up_emails.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/signing.hpp"

#include <spdlog/spdlog.h>

#include <array>

namespace touchline::server {

namespace {

constexpr std::array sign_up_fields{
  front::credential_field{"mail", "string", true, "The email address to confirm"},
  front::credential_field{"language", "string", false, "The language of emails, such as de"}};
constexpr front::credential_field sign_up_code_field{"code", "string", true,
                                                     "The last part of the link in the email"};
constexpr std::array sign_up_link_fields{sign_up_code_field};
constexpr std::array sign_up_confirmation_fields{
  sign_up_code_field,
  front::credential_field{"league_name", "string", true,
                          "The name from which the league's key is made"},
  front::credential_field{"name", "string", true, "The administrator's name"},
  front::credential_field{"password", "string", true, "The password to set"}};

/// A new account's first invitation. Using it is what makes a link work only once.
constexpr uint64_t sign_up_invitation = 1;

refusal invalid_sign_up_link() {
  return {
    NOT_FOUND,
    phrase("sign-up.invalid-link",
           "This link has expired, has already been used or is incomplete. If you have created "
           "your league, sign in or reset your password. Otherwise, ask for a new link.")};
}

std::optional<front::problem> check_sign_up_details(const nlohmann::json& body) {
  constexpr field_name league_name{"sign-up.league-name", "The league's name"};
  constexpr field_name own_name{"sign-up.own-name", "Your name"};
  if (auto why = check_name(league_name, body.value("league_name", "")))
    return front::wrong(INVALID_ARGUMENT, *why, "league_name");
  if (auto why = check_name(own_name, body.value("name", "")))
    return front::wrong(INVALID_ARGUMENT, *why, "name");
  if (auto why = nodes::check_password(body.value("password", "")))
    return front::wrong(INVALID_ARGUMENT, *why, "password");
  return std::nullopt;
}

/// Its functions block.
class sign_up_handler {
public:
  explicit sign_up_handler(front::gateway& services)
    : services_{services},
      settings_{league_settings_in(services.config.application).hosting},
      limits_{services, settings_.sign_ups_per_hour} {}

  front::http_response start(const front::exchange& x) {
    const auto body = front::read_credentials(sign_up_fields, x.request);
    if (!body)
      return front::response_of(body.error());
    SignUpStart message;
    message.set_mail(tidy_mail_address(body->value("mail", "")));
    if (auto why = check_mail_address(message.mail()))
      return front::response_of(front::wrong(INVALID_ARGUMENT, *why, "mail"));
    if (auto why = check_open())
      return front::response_of(front::problem_of(*why));
    if (auto why = limits_.take(x, message.mail()))
      return front::response_of(*why);
    constexpr size_t attempt_bytes = 16;
    message.set_attempt(random_hex(attempt_bytes));
    if (const auto& tag = mail::language_tagged(body->value("language", "")).tag; tag != "en")
      message.set_language(tag);
    message.set_lifetime_ms(settings_.link_lifetime_ms);
    return respond_with(ask<SignUp>(message));
  }

  front::http_response check(const front::exchange& x) {
    const auto body = front::read_credentials(sign_up_link_fields, x.request);
    if (!body)
      return front::response_of(body.error());
    const auto status = read_status(attempt_in(*body));
    if (status && !status->account().empty()) {
      AccountGet question;
      question.set_account(status->account());
      const auto account = ask<AccountDetails>(question);
      if (!account && account.error().code != NOT_FOUND)
        return front::response_of(front::problem_of(account.error()));
      if (!account || account->invitation() != sign_up_invitation)
        return front::response_of(front::problem_of(invalid_sign_up_link()));
    }
    return respond_with(status);
  }

  front::http_response confirm(const front::exchange& x) {
    const auto body = front::read_credentials(sign_up_confirmation_fields, x.request);
    if (!body)
      return front::response_of(body.error());
    if (auto why = check_sign_up_details(*body))
      return front::response_of(*why);
    auto status = read_status(attempt_in(*body));
    if (status && status->account().empty())
      status = create_league(*body, status->mail());
    if (!status)
      return front::response_of(front::problem_of(status.error()));
    return activate(x, status->account(), body->value("password", ""));
  }

private:
  static front::http_response respond_with(const tl::expected<SignUp, refusal>& status) {
    return status ? front::json_response({{"mail", status->mail()}})
                  : front::response_of(front::problem_of(status.error()));
  }

  /// Without the IP address, because an erasure would not reach these records.
  template <class Reply, class Message>
  tl::expected<Reply, refusal> ask(const Message& message) const {
    return services_.client_for({.account = {}, .from = "sign-up"})->ask(message);
  }

  /// Without an operator, the first sign-up would end the set-up code and leave nobody in charge.
  std::optional<refusal> check_open() {
    const auto count = ask<SignUpTotal>(SignUpCount{});
    if (!count)
      return count.error();
    bool has_operator = false;
    const auto read = services_.views.reader()->each(
      nodes::global_account_view, {}, [&](const AccountDetails& x) {
        has_operator = x.role() == OPERATOR && x.active() && !x.suspended();
        return !has_operator;
      });
    if (!read)
      return read.error();
    if (!has_operator)
      return refusal{CONFLICT, phrase("sign-up.no-operator",
                                      "This site is not ready yet. Its server administrator must "
                                      "create their own account first.")};
    if (count->total() >= settings_.max_leagues)
      return actors::no_room_for_leagues();
    return std::nullopt;
  }

  /// Empty if the code is not genuine.
  std::string attempt_in(const nlohmann::json& body) const {
    return services_.key.unseal(mail::sign_up_code_purpose, body.value("code", "")).value_or("");
  }

  tl::expected<SignUp, refusal> read_status(const std::string& attempt) const {
    if (attempt.empty())
      return tl::unexpected{invalid_sign_up_link()};
    SignUpGet question;
    question.set_attempt(attempt);
    auto status = ask<SignUp>(question);
    // The workflow's own timer waits while the clock is in doubt.
    if (status ? status->expires_ms() <= services_.time.now_ms() : status.error().code == NOT_FOUND)
      return tl::unexpected{invalid_sign_up_link()};
    return status;
  }

  tl::expected<SignUp, refusal> create_league(const nlohmann::json& body,
                                              const std::string& address) const {
    const auto keys = free_league_keys(services_.access, body.value("league_name", ""));
    if (!keys)
      return tl::unexpected{keys.error()};
    SignUpConfirm message;
    message.set_attempt(attempt_in(body));
    message.set_name(body.value("name", ""));
    message.mutable_leagues()->Add(keys->begin(), keys->end());
    auto& terms = *message.mutable_terms();
    terms.set_mailbox_hash(mailbox_hash(services_.key, address));
    terms.set_max_leagues(settings_.max_leagues);
    terms.set_leagues_per_email(settings_.leagues_per_email);
    terms.set_warn_after_ms(settings_.warn_unused_ms);
    message.set_league_name(body.value("league_name", ""));
    auto status = ask<SignUp>(message);
    // The name cannot be stored until an upgrade is finished.
    if (!status && status.error().code == UNSUPPORTED) {
      message.clear_league_name();
      status = ask<SignUp>(message);
    }
    // Another request with the same link has just finished the workflow.
    if (!status && status.error().code == CONFLICT)
      status = read_status(message.attempt());
    if (status && status->account().empty())
      return tl::unexpected{invalid_sign_up_link()};
    return status;
  }

  /// A repeated request is an ordinary sign-in, which succeeds only with the password of the first.
  front::http_response activate(const front::exchange& x, const std::string& account,
                                const std::string& password) {
    const auto client = services_.client_for(
      front::password_origin(services_, x, account, front::own_network(x.request.peer)));
    nodes::authentication accounts{*client, services_.key, services_.time};
    const auto done = accounts.activate(
      nodes::invitation_code(services_.key, {account, sign_up_invitation}), password);
    if (done)
      spdlog::info("account {} signed up from {}", account, excerpt(x.request.peer));
    else if (done.error().code != CONFLICT)
      return front::response_of(front::problem_of(done.error()));
    const auto token = accounts.log_in(account, password);
    if (token)
      return front::token_response(*token, services_.key);
    return front::response_of(token.error().code == UNAUTHENTICATED
                                ? front::problem_of(invalid_sign_up_link())
                                : front::password_problem(token.error(), accounts));
  }

  front::gateway& services_;
  const hosting_settings& settings_;
  link_request_limits limits_;
};

} // namespace

void add_sign_up_routes(front::route_list& routes, front::gateway& services) {
  if (!league_settings_in(services.config.application).hosting.sign_up)
    return;
  const auto handler = std::make_shared<sign_up_handler>(services);
  auto& pool = services.queries.queue_of(query_pool{}.name);
  // Finding a free key takes many reads, which must not hold up other people's sign-ins.
  auto& slow_pool = services.queries.queue_of(league_pool.name);
  const front::named_schema pending{
    "PendingSignUp", front::json_schema::object_of(
                       {{"mail", front::json_schema::text("The address that the link is for.")}})};
  routes.add({"POST", "/v1/sign-up", "sign-up.start", permission::anyone,
              front::on_queue(pool, std::bind_front(&sign_up_handler::start, handler)),
              front::route_description{
                .summary = "Email a link with which its recipient can create a league",
                .request = {"SignUpRequest", front::credentials_schema(sign_up_fields)},
                .response = pending}});
  routes.add({"POST", "/v1/sign-up/check", "sign-up.check", permission::anyone,
              front::on_queue(pool, std::bind_front(&sign_up_handler::check, handler)),
              front::route_description{
                .summary = "Check that a sign-up link is valid, without using it",
                .request = {"SignUpLink", front::credentials_schema(sign_up_link_fields)},
                .response = pending}});
  routes.add(
    {"POST", "/v1/sign-up/confirmation", "sign-up.confirm", permission::anyone,
     front::on_queue(slow_pool, std::bind_front(&sign_up_handler::confirm, handler)),
     front::route_description{
       .summary = "Create a league and its administrator, and sign in",
       .request = {"SignUpConfirmation", front::credentials_schema(sign_up_confirmation_fields)},
       .response = {"Token"}}});
}

} // namespace touchline::server
