// The page behind the unsubscribe link in an email. It needs no script.
#include "actors/league/league_accounts/account_mail.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/runtime/accounts.hpp"
#include "server/mail/mail_routes.hpp"
#include "server/mail/subscription_key.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/formats/html.hpp"
#include "server/shared/gateway/league_route.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <string_view>

namespace touchline::server {

namespace {

/// The browser's preferred language, for a page that is about no known account.
const mail::email_language& browser_language(const route_request& request) {
  return mail::language_tagged(request.header("accept-language").substr(0, 2));
}

route_response page(unsigned status, const mail::email_language& language, const phrase& sentence,
                    const std::string& form = {}) {
  const auto title = language.text_of(phrase("email.page-title", "Email preferences"));
  const auto note = language.translation_note();
  route_response out;
  out.status = status;
  out.body = "<!DOCTYPE html>\n<html lang=\"" + language.tag
             + "\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width\"><title>"
             + title + "</title></head><body><h1>" + title + "</h1>\n<p>"
             + pages::html{language.text_of(sentence)}.markup() + "</p>\n" + form
             + (note.empty() ? "" : "<p><small>" + note + "</small></p>\n") + "</body></html>\n";
  out.headers = {
    {"Content-Type", "text/html; charset=utf-8"},
    {"Content-Language", language.tag},
    {"Cache-Control", "no-store"},
    {"Content-Security-Policy", "default-src 'none'; form-action 'self'; frame-ancestors 'none'"}};
  out.has_defaults = false;
  return out;
}

route_response page_about(const mail::subscription& what, const std::string& name, bool is_off,
                          const mail::email_language& language) {
  const phrase_parameter account{"account", name.empty() ? what.account : name};
  const phrase_parameter emails{"emails", mail::words_of(what.kind)};
  constexpr unsigned ok = 200;
  if (is_off)
    return page(
      ok, language,
      phrase("email.unsubscribed", "{account} is unsubscribed from {emails}.", {account, emails}),
      R"(<form method="post"><input type="hidden" name="on" value="1"><button>)"
        + language.text_of(phrase("email.subscribe", "Subscribe again")) + "</button></form>\n");
  return page(ok, language,
              phrase("email.subscribed", "{account} is subscribed to {emails}.", {account, emails}),
              R"(<form method="post"><button>)"
                + language.text_of(phrase("email.unsubscribe", "Unsubscribe"))
                + "</button></form>\n");
}

tl::expected<AccountDetails, refusal> ask_about(const mail::subscription& what,
                                                const route_request& request,
                                                entity_client& client) {
  if (request.method != "POST") {
    AccountGet get;
    get.set_account(what.account);
    return client.ask(get);
  }
  AccountSetMail set;
  set.set_account(what.account);
  if (request.body.find("on=1") != std::string::npos)
    set.add_on(what.kind);
  else
    set.add_off(what.kind);
  return client.ask(set);
}

/// GET changes nothing, because mail scanners open links. POST unsubscribes, as mail programs do
/// automatically (RFC 8058), or with `on=1` subscribes again.
route_response answer_mail_link(const route_request& request, const league_query& query) {
  constexpr unsigned not_found = 404;
  const auto what = mail::read_subscription(*query.current.key(), request.parameter("key"));
  if (!what)
    return page(
      not_found, browser_language(request),
      phrase(
        "email.invalid-link",
        "This link is not valid. Check that you used the whole link from the end of the email."));
  // Emails of version 0.2.0 had such links.
  if (constexpr unsigned ok = 200; !actors::can_unsubscribe(what->kind))
    return page(ok, browser_language(request),
                phrase("email.always-sent",
                       "Invitations and password resets are always sent, because you need them to "
                       "sign in. To stop all email, remove your address from your account."));
  const auto account = ask_about(*what, request, *query.services.client(query.current.caller()));
  if (!account && account.error().code == NOT_FOUND)
    return page(
      not_found, browser_language(request),
      phrase("email.no-account", "This account no longer exists, so it receives no emails."));
  if (!account)
    return page(
      http_status(account.error().code), browser_language(request),
      phrase(
        "email.page-unavailable",
        "The server cannot update your email preferences at the moment. Try again in a minute."));
  const bool is_off = std::ranges::find(account->without_mail(), static_cast<int>(what->kind))
                      != account->without_mail().end();
  return page_about(*what, account->name(), is_off, mail::language_tagged(account->language()));
}

} // namespace

void add_mail_link_routes(application& app) {
  route_options options{
    .name = "mail-link.get",
    .allow = permission::anyone,
    .description = "Show a page that says whether an account is subscribed to one kind of email",
    .parameters = {{"key", "The last part of the unsubscribe link in an email"}},
    .queue = "accounts"};
  add_league_route(app, "GET /v1/mail/{key}", answer_mail_link, options);
  options.name = "mail-link.turn-off";
  options.description
    = "Unsubscribe from one kind of email, or subscribe again with on=1 in the body";
  add_league_route(app, "POST /v1/mail/{key}", answer_mail_link, options);
}

} // namespace touchline::server
