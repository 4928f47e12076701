#include "server/sign_up/sign_up_emails.hpp"

#include "messages/runtime/account_name.hpp"
#include "server/shared/email/match_text.hpp"
#include "server/shared/formats/email_language.hpp"
#include "touchline/effect.hpp"
#include "touchline/signing.hpp"

namespace touchline::mail {

tl::expected<void, refusal> sign_up_emails::send_link(const SignUpMail& request) const {
  if (host.time().earliest_ms() >= request.expires_ms())
    return refuse(CONFLICT, "The link expired before it could be sent.");
  const auto key = host.key();
  if (!key)
    return tl::unexpected{key.error()};
  const auto& language = language_tagged(request.language());
  const phrase_parameter site{"site", settings.name};
  letter email;
  email.id = "sign-up." + request.attempt();
  email.to_address = request.mail();
  email.subject
    = language.text_of(phrase("sign-up.email-subject", "Create your league on {site}", {site}));
  email.parts = {
    {.text = language.text_of(phrase(
       "sign-up.email-text",
       "Open this link to confirm your email address, name your league and choose a password.")),
     .link = settings.address + "/#/sign-up/" + key->seal(sign_up_code_purpose, request.attempt()),
     .label = language.text_of(phrase("sign-up.email-button", "Create your league"))},
    {language.text_of(phrase("sign-up.email-note",
                             "The link works once, until {date}. Do not share it with anyone.",
                             {{"date", moment_text(request.expires_ms(), {})}}))}};
  email.why = language.text_of(
    phrase("sign-up.email-footer",
           "Someone entered this address on {site}. If it was not you, ignore this email. Nothing "
           "will be created, and your address will be deleted.",
           {site}));
  return send(std::move(email), language.tag);
}

tl::expected<void, refusal> sign_up_emails::send_warning(const AccountDetails& to,
                                                         int64_t expires_ms) const {
  const auto& language = language_tagged(to.language());
  const phrase_parameter site{"site", settings.name};
  letter email;
  email.id = std::string{tenant_of_account(to.account())} + ".expiry." + std::to_string(expires_ms);
  email.to_address = to.mail();
  email.subject = language.text_of(
    phrase("sign-up.warning-subject", "Your unused league on {site} will be deleted", {site}));
  email.parts = {
    {.text = language.text_of(phrase("sign-up.warning-text",
                                     "The league that you created is still empty. To keep it, sign "
                                     "in and set it up before {date}.",
                                     {{"date", moment_text(expires_ms, {})}})),
     .link = settings.address + "/#/office/new",
     .label = language.text_of(phrase("sign-up.warning-button", "Set up your league"))},
    {language.text_of(phrase(
      "sign-up.warning-note",
      "If you no longer need it, do nothing. The league and your account will then be deleted."))}};
  email.why = language.text_of(
    phrase("sign-up.warning-footer",
           "{site} sent you this email because this is the address of your account, {account}.",
           {site, {"account", to.account()}}));
  return send(std::move(email), language.tag);
}

} // namespace touchline::mail
