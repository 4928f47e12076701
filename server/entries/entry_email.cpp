#include "server/entries/entry_email.hpp"

#include "actors/league/entries/entry_workflow.hpp"
#include "league/files/formats/currency.hpp"
#include "server/shared/email/league_sender.hpp"
#include "server/shared/formats/email_language.hpp"
#include "touchline/effect.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/signing.hpp"

#include <vector>

namespace touchline::mail {

namespace {

struct entry_wording {
  phrase subject;
  std::vector<phrase> paragraphs;
};

entry_wording approval_wording(const EntryApplication& entry) {
  entry_wording out{
    phrase("entries.approved-subject", "Entry approved: {title}", {{"title", entry.title()}}),
    {phrase("entries.approved-text", "The league has approved your application for {team}.",
            {{"team", entry.team_name()}})}};
  if (entry.outcome().invited())
    out.paragraphs.push_back(phrase(
      "entries.invited-text", "You will get a separate email with a link to set up your account."));
  if (entry.outcome().has_fee())
    out.paragraphs.push_back(phrase("entries.fee-text",
                                    "The entry fee is {amount}. Your club's officials can sign in "
                                    "to see the invoice and how to pay.",
                                    {{"amount", league::currency_phrase(entry.outcome().fee())}}));
  return out;
}

entry_wording entry_wording_of(const EntryApplication& entry) {
  const phrase_parameter title{"title", entry.title()};
  const phrase_parameter team{"team", entry.team_name()};
  const auto deletion = phrase(
    "entries.deletion-text", "Your application and contact details will be deleted in {days} days.",
    {{"days", actors::decided_entry_days}});
  switch (entry.stage()) {
    case EntryApplication::PENDING:
      return {phrase("entries.pending-subject", "Place reserved: {title}", {title}),
              {phrase("entries.pending-text",
                      "A place is now reserved for {team}. The league will review your application "
                      "and email you its decision.",
                      {team})}};
    case EntryApplication::WAITING:
      return {phrase("entries.waiting-subject", "Waiting list: {title}", {title}),
              {phrase("entries.waiting-text",
                      "All places are taken, so your application for {team} is on the waiting "
                      "list. We will email you if a place becomes free.",
                      {team})}};
    case EntryApplication::APPROVED:
      return approval_wording(entry);
    case EntryApplication::REJECTED:
      return {phrase("entries.rejected-subject", "Entry not accepted: {title}", {title}),
              {phrase("entries.rejected-text",
                      "The league has not accepted your application for {team}.", {team}),
               entry.reason(), deletion}};
    case EntryApplication::WITHDRAWN:
      return {phrase("entries.withdrawn-subject", "Application withdrawn: {title}", {title}),
              {phrase("entries.withdrawn-text", "You have withdrawn your application for {team}.",
                      {team}),
               deletion}};
    default:
      return {phrase("entries.confirm-subject", "Confirm your application: {title}", {title}),
              {phrase("entries.confirm-text", "Open this link within 24 hours to confirm your "
                                              "application. No place is reserved until you do."),
               phrase("entries.ignore-text", "If you did not apply, ignore this email. The "
                                             "application and your address will be deleted.")}};
  }
}

} // namespace

tl::expected<void, refusal> send_entry_email(const direct_mailer& mailer,
                                             const EntryMail& request) {
  const auto& entry = request.details();
  const auto& host = mailer.host;
  // An erased applicant has no address.
  if (entry.applicant().mail().empty() || host.time().earliest_ms() >= request.expires_ms())
    return {};
  const auto key = host.key();
  if (!key)
    return tl::unexpected{key.error()};
  PyramidDescribe question;
  question.set_pyramid(entry.pyramid());
  const auto described = host.client()->ask(std::move(question));
  if (!described && described.error().code != NOT_FOUND)
    return try_again(described.error().text);
  const auto settings = described ? described->settings() : LeagueSettings{};

  const auto& language = language_tagged(entry.applicant().language());
  const auto wording = entry_wording_of(entry);
  letter email;
  email.id = "entry." + entry.application() + '.' + std::to_string(entry.stage());
  email.league = settings.name().empty() ? entry.title() : settings.name();
  set_sender(email, settings, mailer.settings);
  email.to_address = entry.applicant().mail();
  email.subject = language.text_of(wording.subject);
  for (const auto& paragraph : wording.paragraphs)
    if (!paragraph.empty())
      email.parts.push_back({language.text_of(paragraph)});
  if (entry.stage() == EntryApplication::UNCONFIRMED || actors::is_undecided(entry)) {
    email.parts.front().link
      = mailer.settings.address + "/#/entry/"
        + key->seal(entry_code_purpose, entry.pyramid() + '/' + entry.application());
    email.parts.front().label
      = language.text_of(phrase("entries.email-button", "Open application"));
  }
  email.why = language.text_of(
    phrase("entries.email-footer",
           "{name} sent you this email because this address was given on its entry form.",
           {{"name", email.league}}));
  return mailer.send(std::move(email), language.tag);
}

} // namespace touchline::mail
