#include "server/entries/entry_email.hpp"

#include "actors/league/entries/entry_workflow.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/clubs/clubs.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/runtime/accounts.hpp"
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

/// For a cancellation, a reinstatement or a return to the waiting list.
entry_wording reversal_wording(const EntryApplication& entry) {
  const phrase_parameter title{"title", entry.title()};
  const phrase_parameter team{"team", entry.team_name()};
  if (entry.stage() == EntryApplication::CANCELLED)
    return {
      phrase("entries.cancelled-subject", "Entry cancelled: {title}", {title}),
      {phrase("entries.cancelled-text", "The league has cancelled the entry of {team}.", {team}),
       entry.reason()}};
  if (entry.stage() == EntryApplication::WAITING)
    return {phrase("entries.demoted-subject", "Back on the waiting list: {title}", {title}),
            {phrase("entries.demoted-text",
                    "The league has reinstated a cancelled entry, so the place that was reserved "
                    "for {team} is no longer free. Your application is back at the head of the "
                    "waiting list, and we will email you if a place becomes free.",
                    {team})}};
  return {
    phrase("entries.reinstated-subject", "Entry reinstated: {title}", {title}),
    {phrase("entries.reinstated-text",
            "The league has undone the cancellation, so {team} have their place again.", {team}),
     entry.reason()}};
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

/// Everything but the email's ID and footer.
letter entry_letter(const direct_mailer& mailer, const LeagueSettings& settings,
                    const EntryApplication& entry, const entry_wording& wording) {
  const auto& language = language_tagged(entry.applicant().language());
  letter email;
  email.league = settings.name().empty() ? entry.title() : settings.name();
  set_sender(email, settings, mailer.settings);
  email.to_address = entry.applicant().mail();
  email.subject = language.text_of(wording.subject);
  for (const auto& paragraph : wording.paragraphs)
    if (!paragraph.empty())
      email.parts.push_back({language.text_of(paragraph)});
  return email;
}

tl::expected<void, refusal> email_entry_applicant(const direct_mailer& mailer,
                                                  const LeagueSettings& settings,
                                                  const EntryMail& request) {
  const auto& entry = request.details();
  const auto key = mailer.host.key();
  if (!key)
    return tl::unexpected{key.error()};
  const auto& language = language_tagged(entry.applicant().language());
  auto email
    = entry_letter(mailer, settings, entry,
                   request.is_reversal() ? reversal_wording(entry) : entry_wording_of(entry));
  email.id = "entry." + entry.application() + '.' + std::to_string(entry.stage());
  if (request.reversals() > 0)
    email.id += '.' + std::to_string(request.reversals());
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

/// The reply to a read, which is empty if its entity does not exist.
template <class Question>
tl::expected<reply_of<Question>, refusal> read_for_entry_email(const direct_mailer& mailer,
                                                               Question question) {
  auto reply = mailer.host.client()->ask(std::move(question));
  if (!reply && reply.error().code != NOT_FOUND)
    return try_again(reply.error().text);
  return std::move(reply).value_or(reply_of<Question>{});
}

/// The officials of a team's club who have an email address.
tl::expected<std::vector<AccountDetails>, refusal> officials_of_entry(
  const direct_mailer& mailer, const EntryApplication& entry) {
  ClubList list;
  list.set_pyramid(entry.pyramid());
  list.add_teams(entry.outcome().team());
  const auto clubs = read_for_entry_email(mailer, std::move(list));
  if (!clubs)
    return tl::unexpected{clubs.error()};
  std::vector<AccountDetails> out;
  for (const auto& club : clubs->clubs())
    for (const auto& name : club.officials()) {
      AccountGet question;
      question.set_account(name);
      auto account = read_for_entry_email(mailer, std::move(question));
      if (!account)
        return tl::unexpected{account.error()};
      if (!account->mail().empty() && !account->suspended())
        out.push_back(std::move(*account));
    }
  return out;
}

/// Does nothing while the application has an address, because it then emails the applicant.
tl::expected<void, refusal> email_entry_officials(const direct_mailer& mailer,
                                                  const LeagueSettings& settings,
                                                  const EntryMail& request) {
  auto entry = request.details();
  EntryGet get;
  get.set_pyramid(entry.pyramid());
  get.set_application(entry.application());
  const auto application = read_for_entry_email(mailer, std::move(get));
  if (!application)
    return tl::unexpected{application.error()};
  if (!application->applicant().mail().empty())
    return {};
  TeamDirectoryGet list;
  list.set_pyramid(entry.pyramid());
  const auto directory = read_for_entry_email(mailer, std::move(list));
  const auto officials = officials_of_entry(mailer, entry);
  if (!directory || !officials)
    return tl::unexpected{directory ? officials.error() : directory.error()};
  for (const auto& x : directory->teams())
    if (x.team() == entry.outcome().team())
      entry.set_team_name(x.name());
  for (size_t number = 0; const auto& official : *officials) {
    entry.mutable_applicant()->set_mail(official.mail());
    entry.mutable_applicant()->set_language(official.language());
    const auto& language = language_tagged(official.language());
    auto email = entry_letter(mailer, settings, entry, reversal_wording(entry));
    email.id = "entry." + entry.application() + '.' + std::to_string(request.expires_ms()) + '.'
               + std::to_string(++number);
    email.why = language.text_of(
      phrase("entries.official-footer",
             "{name} sent you this email because you are an official of the team's club.",
             {{"name", email.league}}));
    // One address that is rejected must not keep the email from the others.
    if (auto sent = mailer.send(std::move(email), language.tag);
        !sent && sent.error().code != CONFLICT)
      return sent;
  }
  return {};
}

} // namespace

tl::expected<void, refusal> send_entry_email(const direct_mailer& mailer,
                                             const EntryMail& request) {
  const auto& entry = request.details();
  // The register knows no applicant. An erased applicant has no address.
  const auto is_from_register = request.is_reversal() && !entry.has_applicant();
  if ((!is_from_register && entry.applicant().mail().empty())
      || mailer.host.time().earliest_ms() >= request.expires_ms())
    return {};
  PyramidDescribe question;
  question.set_pyramid(entry.pyramid());
  const auto described = read_for_entry_email(mailer, std::move(question));
  if (!described)
    return tl::unexpected{described.error()};
  return is_from_register ? email_entry_officials(mailer, described->settings(), request)
                          : email_entry_applicant(mailer, described->settings(), request);
}

} // namespace touchline::mail
