#include "server/routes/mail_links.hpp"

#include "actors/league_accounts/account_mail.hpp"
#include "messages/mail.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/security/password.hpp"
#include "server/mail/subscription_key.hpp"

#include <algorithm>
#include <string_view>

namespace touchline::front {

namespace {

constexpr size_t command_id_bytes = 16;

http_response page(unsigned status, const std::string& sentence, const std::string& form = {}) {
  http_response out;
  out.status = status;
  out.body = "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
             "<meta name=\"viewport\" content=\"width=device-width\"><title>Mail</title></head>"
             "<body><h1>Mail</h1>\n<p>"
             + sentence + "</p>\n" + form + "</body></html>\n";
  out.set("Content-Type", "text/html; charset=utf-8");
  out.set("Cache-Control", "no-store");
  out.set("Content-Security-Policy",
          "default-src 'none'; form-action 'self'; frame-ancestors 'none'");
  return out;
}

/// Keys of accounts have no character that means something in HTML.
http_response page_about(const mail::subscription& what, bool is_off) {
  const auto begin = "The account " + what.account + (is_off ? " gets no letters" : " gets letters")
                     + " about " + mail::words_of(what.kind) + '.';
  const std::string form
    = is_off ? "<form method=\"post\"><input type=\"hidden\" name=\"on\" value=\"1\">"
               "<button>Turn them on again</button></form>\n"
             : "<form method=\"post\"><button>Turn them off</button></form>\n";
  constexpr unsigned ok = 200;
  return page(ok, begin, form);
}

answer ask_about(const mail::subscription& what, const http_request& request,
                 actors::client& client) {
  const auto id = nodes::random_hex(command_id_bytes);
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

http_response answer_mail_link(const http_request& request, const std::string& text,
                               const nodes::identity_key& key, actors::client& client) {
  constexpr unsigned not_found = 404;
  const auto what = mail::read_subscription(key, text);
  if (!what)
    return page(not_found, "This link is none of this league, or not all of it is here. Take the "
                           "whole link at the end of the letter.");
  // Emails of version 0.2.0 had such links.
  if (constexpr unsigned ok = 200; !actors::can_unsubscribe(what->kind))
    return page(ok,
                "Invitations and password resets are always sent, because you need them to sign "
                "in. To stop all email, remove your address from your account.");
  const auto reply = ask_about(*what, request, client);
  AccountDetails now;
  if (reply.code == NOT_FOUND)
    return page(not_found, "There is no such account any more, and it gets no letters.");
  if (!reply.ok() || !now.ParseFromString(reply.body))
    return page(http_status(reply.ok() ? DAMAGED : reply.code),
                "The league does not answer at the moment, and nothing was changed. Try again in a "
                "minute.");
  const bool is_off = std::ranges::find(now.without_mail(), static_cast<int>(what->kind))
                      != now.without_mail().end();
  return page_about(*what, is_off);
}

http_response letter_is_on_its_way() {
  http_response out;
  out.body = "If there is such an account and it has an address for mail, a letter is on its way. "
             "Otherwise an administrator of the league helps.\n";
  out.set("Content-Type", "text/plain; charset=utf-8");
  out.set("Cache-Control", "no-store");
  return out;
}

} // namespace touchline::front
