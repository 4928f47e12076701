// Routes with which anyone can create a league. None of them looks at an address's accounts, so no
// answer can reveal them. A link's code is sent only in the body of a POST.

#include "server/sign_up/sign_up_routes.hpp"

#include "actors/league/sign_up/sign_up_register.hpp"
#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/text.hpp"
#include "server/accounts/account_lookups.hpp"
#include "server/accounts/account_routes.hpp"
#include "server/accounts/link_request_limits.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/sign_up/free_keys.hpp"
#include "server/sign_up/sign_up_emails.hpp"
#include "text/json_schema.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/signing.hpp"

#include <array>

namespace touchline::server {

namespace {

constexpr std::array sign_up_fields{
  body_field{"mail", true, "The email address to confirm"},
  body_field{"language", false, "The language of emails, such as de"}};
constexpr body_field sign_up_code_field{"code", true, "The last part of the link in the email"};
constexpr std::array sign_up_link_fields{sign_up_code_field};
constexpr std::array sign_up_confirmation_fields{
  sign_up_code_field,
  body_field{"league_name", true, "The name from which the league's key is made"},
  body_field{"name", true, "The administrator's name"},
  body_field{"password", true, "The password to set"}};

/// A new account's first invitation. Using it is what makes a link work only once.
constexpr uint64_t sign_up_invitation = 1;

refusal invalid_sign_up_link() {
  return {
    NOT_FOUND,
    phrase("sign-up.invalid-link",
           "This link has expired, has already been used or is incomplete. If you have created "
           "your league, sign in or reset your password. Otherwise, ask for a new link.")};
}

std::optional<http_problem> check_sign_up_details(const body_values& body) {
  constexpr field_name league_name{"sign-up.league-name", "The league's name"};
  constexpr field_name own_name{"sign-up.own-name", "Your name"};
  if (auto why = check_name(league_name, body.text("league_name")))
    return problem_of(INVALID_ARGUMENT, *why, "league_name");
  if (auto why = check_name(own_name, body.text("name")))
    return problem_of(INVALID_ARGUMENT, *why, "name");
  return check_password_field(body.text("password"));
}

/// Its functions block.
class sign_up_handler {
public:
  explicit sign_up_handler(league_services& services)
    : services_{services},
      settings_{league_settings_in(services.base.config.application).hosting},
      limits_{settings_.sign_ups_per_hour} {}

  route_response start(const route_request& request, const league_query& query) {
    const auto body = read_body(request, sign_up_fields);
    if (!body)
      return problem_response(body.error());
    SignUpStart message;
    message.set_mail(tidy_mail_address(body->text("mail")));
    if (auto why = check_mail_address(message.mail()))
      return problem_response(problem_of(INVALID_ARGUMENT, *why, "mail"));
    if (auto why = check_open())
      return problem_response(problem_of(*why));
    if (auto why = limits_.take(request, query, message.mail()))
      return problem_response(*why);
    constexpr size_t attempt_bytes = 16;
    message.set_attempt(random_hex(attempt_bytes));
    if (const auto& tag = mail::language_tagged(body->text("language")).tag; tag != "en")
      message.set_language(tag);
    message.set_lifetime_ms(settings_.link_lifetime_ms);
    return respond_with(ask<SignUp>(message));
  }

  route_response check(const route_request& request, const league_query&) {
    const auto body = read_body(request, sign_up_link_fields);
    if (!body)
      return problem_response(body.error());
    const auto status = read_status(attempt_in(*body));
    if (status && !status->account().empty()) {
      AccountGet question;
      question.set_account(status->account());
      const auto account = ask<AccountDetails>(question);
      if (!account && account.error().code != NOT_FOUND)
        return problem_response(problem_of(account.error()));
      if (!account || account->invitation() != sign_up_invitation)
        return problem_response(problem_of(invalid_sign_up_link()));
    }
    return respond_with(status);
  }

  route_response confirm(const route_request& request, const league_query& query) {
    const auto body = read_body(request, sign_up_confirmation_fields);
    if (!body)
      return problem_response(body.error());
    if (auto why = check_sign_up_details(*body))
      return problem_response(*why);
    auto status = read_status(attempt_in(*body));
    if (status && status->account().empty())
      status = create_league(*body, status->mail());
    if (!status)
      return problem_response(problem_of(status.error()));
    return sign_in_new_account(query, status->account(), sign_up_invitation, body->text("password"),
                               invalid_sign_up_link());
  }

private:
  static route_response respond_with(const tl::expected<SignUp, refusal>& status) {
    return status ? json_reply({{"mail", status->mail()}})
                  : problem_response(problem_of(status.error()));
  }

  /// Without the IP address, because an erasure would not reach these records.
  template <class Reply, class Message>
  tl::expected<Reply, refusal> ask(const Message& message) const {
    return services_.client({.account = {}, .from = "sign-up"})->ask(message);
  }

  /// Without an operator, the first sign-up would end the set-up code and leave nobody in charge.
  std::optional<refusal> check_open() {
    const auto count = ask<SignUpTotal>(SignUpCount{});
    if (!count)
      return count.error();
    const auto has_operator = has_active_operator(*services_.base.views.reader());
    if (!has_operator)
      return has_operator.error();
    if (!*has_operator)
      return refusal{CONFLICT, phrase("sign-up.no-operator",
                                      "This site is not ready yet. Its server administrator must "
                                      "create their own account first.")};
    if (count->total() >= settings_.max_leagues)
      return actors::no_room_for_leagues();
    return std::nullopt;
  }

  /// Empty if the code is not genuine.
  std::string attempt_in(const body_values& body) const {
    return services_.base.key.unseal(mail::sign_up_code_purpose, body.text("code")).value_or("");
  }

  tl::expected<SignUp, refusal> read_status(const std::string& attempt) const {
    if (attempt.empty())
      return tl::unexpected{invalid_sign_up_link()};
    SignUpGet question;
    question.set_attempt(attempt);
    auto status = ask<SignUp>(question);
    // The workflow's own timer waits while the clock is in doubt.
    if (status ? status->expires_ms() <= services_.base.time.now_ms()
               : status.error().code == NOT_FOUND)
      return tl::unexpected{invalid_sign_up_link()};
    return status;
  }

  tl::expected<SignUp, refusal> create_league(const body_values& body,
                                              const std::string& address) const {
    const auto keys = free_league_keys(services_.base.access, body.text("league_name"));
    if (!keys)
      return tl::unexpected{keys.error()};
    SignUpConfirm message;
    message.set_attempt(attempt_in(body));
    message.set_name(body.text("name"));
    message.mutable_leagues()->Add(keys->begin(), keys->end());
    auto& terms = *message.mutable_terms();
    terms.set_mailbox_hash(mailbox_hash(services_.base.key, address));
    terms.set_max_leagues(settings_.max_leagues);
    terms.set_leagues_per_email(settings_.leagues_per_email);
    terms.set_warn_after_ms(settings_.warn_unused_ms);
    message.set_league_name(body.text("league_name"));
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

  league_services& services_;
  const hosting_settings& settings_;
  link_request_limits limits_;
};

} // namespace

void start_sign_ups(league_services& services) {
  services.add<sign_up_handler>(services);
}

void add_sign_up_routes(application& app) {
  const auto add = [&app](const char* http, auto member, route_options options) {
    options.allow = permission::anyone;
    options.content_type = json_media_type;
    add_league_route(app, http, service_member<sign_up_handler>(member), std::move(options));
  };
  const route_schema pending{
    "PendingSignUp",
    json_schema::object_of({{"mail", json_schema::text("The address that the link is for.")}})
      .dump()};
  add("POST /v1/sign-up", &sign_up_handler::start,
      {.name = "sign-up.start",
       .description = "Email a link with which its recipient can create a league",
       .queue = default_pool_queue,
       .api = {.request = {"SignUpRequest", schema_of_body(sign_up_fields)}, .response = pending}});
  add(
    "POST /v1/sign-up/check", &sign_up_handler::check,
    {.name = "sign-up.check",
     .description = "Check that a sign-up link is valid, without using it",
     .queue = default_pool_queue,
     .api = {.request = {"SignUpLink", schema_of_body(sign_up_link_fields)}, .response = pending}});
  // Finding a free key takes many reads, which must not hold up other people's sign-ins.
  add("POST /v1/sign-up/confirmation", &sign_up_handler::confirm,
      {.name = "sign-up.confirm",
       .description = "Create a league and its administrator, and sign in",
       .queue = league_pool_queue,
       .api = {.request = {"SignUpConfirmation", schema_of_body(sign_up_confirmation_fields)},
               .response = {"Token"}}});
}

} // namespace touchline::server
