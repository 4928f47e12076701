#include "server/mail/mail_links.hpp"

#include "actors/league/league_accounts/account_mail.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/problem.hpp"
#include "server/mail/subscription_key.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/formats/html.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <string_view>

namespace touchline::server {

namespace {

constexpr size_t command_id_bytes = 16;

/// The browser's preferred language, for a page that is about no known account.
const mail::email_language& browser_language(const front::http_request& request) {
  return mail::language_tagged(request.header("accept-language").substr(0, 2));
}

front::http_response page(unsigned status, const mail::email_language& language,
                          const phrase& sentence, const std::string& form = {}) {
  const auto title = language.text_of(phrase("email.page-title", "Email preferences"));
  const auto note = language.translation_note();
  front::http_response out;
  out.status = status;
  out.body = "<!DOCTYPE html>\n<html lang=\"" + language.tag
             + "\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width\"><title>"
             + title + "</title></head><body><h1>" + title + "</h1>\n<p>"
             + pages::html{language.text_of(sentence)}.markup() + "</p>\n" + form
             + (note.empty() ? "" : "<p><small>" + note + "</small></p>\n") + "</body></html>\n";
  out.set("Content-Type", "text/html; charset=utf-8");
  out.set("Content-Language", language.tag);
  out.set("Cache-Control", "no-store");
  out.set("Content-Security-Policy",
          "default-src 'none'; form-action 'self'; frame-ancestors 'none'");
  return out;
}

front::http_response page_about(const mail::subscription& what, const std::string& name,
                                bool is_off, const mail::email_language& language) {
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

answer ask_about(const mail::subscription& what, const front::http_request& request,
                 actors::client& client) {
  const auto id = random_hex(command_id_bytes);
  if (request.method != "POST") {
    AccountGet get;
    get.set_account(what.account);
    return client.ask(id, get);
  }
  AccountSetMail set;
  set.set_account(what.account);
  if (request.body.find("on=1") != std::string::npos)
    set.add_on(what.kind);
  else
    set.add_off(what.kind);
  return client.ask(id, set);
}

} // namespace

front::http_response answer_mail_link(const front::http_request& request, const std::string& text,
                                      const nodes::identity_key& key, actors::client& client) {
  constexpr unsigned not_found = 404;
  const auto what = mail::read_subscription(key, text);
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
  const auto reply = ask_about(*what, request, client);
  AccountDetails now;
  if (reply.code == NOT_FOUND)
    return page(
      not_found, browser_language(request),
      phrase("email.no-account", "This account no longer exists, so it receives no emails."));
  if (!reply.ok() || !now.ParseFromString(reply.body))
    return page(
      front::http_status(reply.ok() ? DAMAGED : reply.code), browser_language(request),
      phrase(
        "email.page-unavailable",
        "The server cannot update your email preferences at the moment. Try again in a minute."));
  const bool is_off = std::ranges::find(now.without_mail(), static_cast<int>(what->kind))
                      != now.without_mail().end();
  return page_about(*what, now.name(), is_off, mail::language_tagged(now.language()));
}

front::http_response letter_is_on_its_way() {
  front::http_response out;
  out.body = "If that account exists and has an email address, a link to reset its password is on "
             "its way. If no email arrives, ask a league administrator for help.\n";
  out.set("Content-Type", "text/plain; charset=utf-8");
  out.set("Cache-Control", "no-store");
  return out;
}

} // namespace touchline::server
