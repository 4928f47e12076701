#include "server/mail/letter_writer.hpp"

#include "actors/league/league_accounts/account_mail.hpp"
#include "messages/league/pyramid.hpp"
#include "nodes/security/authentication.hpp"
#include "server/mail/fixture_sections.hpp"
#include "server/mail/item_sections.hpp"
#include "server/mail/subscription_key.hpp"
#include "server/shared/email/header_text.hpp"
#include "server/shared/email/league_sender.hpp"
#include "server/shared/formats/email_language.hpp"

#include <algorithm>
#include <utility>

namespace touchline::mail {

namespace {

bool accepts_email(const AccountDetails& to, MailKind kind) {
  return !to.mail().empty() && !to.suspended()
         && (!actors::can_unsubscribe(kind)
             || std::ranges::count(to.without_mail(), static_cast<int>(kind)) == 0);
}

/// The subject of an email with several sections.
phrase summary_of(const MailLetter& what, size_t sections) {
  const phrase_parameter count{"count", sections};
  switch (what.kind()) {
    case MOVED_MATCHES:
      return std::ranges::all_of(what.matches(), is_new_match)
               ? phrase("email.new-matches-subject", "{count} new matches", {count})
               : phrase("email.changes-subject", "{count} fixture changes", {count});
    case MISSING_RESULTS:
      return phrase("email.missing-subject", "{count} results needed", {count});
    case APPOINTMENTS:
      return phrase("email.appointments-subject", "Referee appointments: {count} matches", {count});
    case CHANGE_REQUESTS:
      return phrase("email.requests-subject", "{count} requests to rearrange", {count});
    case UNCONFIRMED_REPORTS:
      return phrase("email.unconfirmed-subject", "{count} scores to confirm", {count});
    case DISPUTED_REPORTS:
      return phrase("email.disputed-subject", "{count} disputed scores", {count});
    case OFFERS:
      return phrase("email.offers-subject", "{count} transfer offers", {count});
    case SUSPENSIONS:
      return phrase("email.suspensions-subject", "{count} suspensions", {count});
    default:
      return phrase("email.tasks-subject", "{count} tasks for you", {count});
  }
}

phrase subject_of(const MailLetter& what, const std::vector<email_section>& sections,
                  const std::string& name) {
  const phrase_parameter league{"league", name};
  if (what.kind() == INVITATIONS)
    return phrase("email.invitation-subject", "Your account at {league}", {league});
  if (what.kind() == WEEKLY_SHEET)
    return phrase("email.weekly-subject", "Weekly summary from {league}", {league});
  const auto topic = sections.size() == 1 ? sections[0].title : summary_of(what, sections.size());
  return phrase("email.subject", "{topic} | {league}", {{"topic", topic}, league});
}

void add_section(const email_section& section, const std::string& address, letter& out) {
  const auto& language = language_tagged(out.language);
  if (!section.title.empty())
    out.parts.push_back({.text = language.text_of(section.title), .is_heading = true});
  for (const auto& paragraph : section.paragraphs)
    out.parts.push_back({language.text_of(paragraph)});
  auto& list = out.parts.emplace_back();
  list.has_bullets = section.has_bullets;
  for (const auto& line : section.lines)
    list.lines.push_back(language.text_of(line));
  auto& end = out.parts.emplace_back();
  end.text = language.text_of(section.closing);
  if (!section.link.path.empty()) {
    end.link = address + section.link.path;
    end.label = language.text_of(section.link.label);
  }
}

/// After a delay, an email can hold both the first request to confirm a score and its reminder.
bool is_redundant_reminder(const MailLetter& what, const MailItem& item) {
  return item.topic() == MailItem::SCORE_REMINDER
         && std::ranges::any_of(what.items(), [&item](const MailItem& x) {
              return x.topic() == MailItem::SCORE_UNCONFIRMED && x.league() == item.league()
                     && x.season() == item.season() && x.number() == item.number();
            });
}

} // namespace

letter letter_writer::begin(const std::string& pyramid, const MailLetter& what,
                            const AccountDetails& to, int64_t now_ms) {
  // A server administrator's queue has emails from several leagues.
  const auto league
    = what.items().empty() ? pyramid : std::string{pyramid_of(what.items(0).league())};
  letter out;
  out.league = news_.name_of(league);
  if (out.league.empty())
    out.league = settings_.name;
  set_sender(out, news_.league(league).settings(), settings_);
  out.to_name = to.name();
  out.to_address = to.mail();
  // Whoever sends it again gives it the same one.
  out.id = pyramid + '.' + std::to_string(what.letter()) + '.' + std::to_string(what.made_ms())
           + settings_.from.substr(settings_.from.rfind('@'));
  out.date = date_text(now_ms, news_.time_zone_of(league));
  const auto& language = language_tagged(to.language());
  out.language = language.tag;
  out.translation_note = language.translation_note();
  out.parts.push_back(
    {language.text_of(phrase("email.greeting", "Hello {name},", {{"name", to.name()}}))});
  out.why = language.text_of(phrase(
    "email.footer", "{league} sent you this email because this is the address of your account.",
    {{"league", out.league}}));
  if (!actors::can_unsubscribe(what.kind()))
    return out;
  out.why += ' '
             + language.text_of(phrase("email.unsubscribe-link", "Unsubscribe from {emails}:",
                                       {{"emails", words_of(what.kind())}}));
  out.turn_off_label = language.text_of(phrase("email.unsubscribe-label", "Unsubscribe"));
  out.turn_off
    = settings_.address + subscription_path + subscription_key(key_, {to.account(), what.kind()});
  return out;
}

optional_section letter_writer::password_section(const MailLetter& what, const AccountDetails& to,
                                                 int64_t now_ms) const {
  const email_link link{phrase("email.choose-password", "Choose password"),
                        "/#/invitation/"
                          + nodes::invitation_code(key_, {to.account(), what.invitation()})};
  const phrase_parameter account{"account", to.account()};
  if (what.kind() == INVITATIONS) {
    // A later invitation has an email of its own.
    if (to.invitation() != what.invitation())
      return std::nullopt;
    return email_section{
      {},
      {phrase("email.invitation",
              "An account has been created for you. Your user name is {account}. Choose a password "
              "to sign in.",
              {account})},
      {},
      phrase("email.invitation-note", "The link works only once. Do not share it with anyone."),
      link};
  }
  if (now_ms >= what.made_ms() + actors::lost_password_ms)
    return std::nullopt;
  return email_section{
    phrase("email.password-subject", "Reset your password"),
    {phrase("email.password",
            "Someone asked to reset the password for your account, {account}. Open the link within "
            "an hour to choose a new password.",
            {account})},
    {},
    phrase(
      "email.password-note",
      "If you did not ask for this, you can ignore this email. Your password will not change."),
    link};
}

std::vector<email_section> letter_writer::sections_of(const std::string& pyramid,
                                                      const MailLetter& what,
                                                      const AccountDetails& to, int64_t now_ms) {
  if (what.kind() == WEEKLY_SHEET)
    return weekly_sections(news_, to, pyramid, what);
  std::vector<email_section> sections;
  const auto add = [&sections](optional_section section) {
    if (section)
      sections.push_back(std::move(*section));
  };
  if (what.kind() == INVITATIONS || what.kind() == LOST_PASSWORDS)
    add(password_section(what, to, now_ms));
  for (const auto& match : what.matches())
    add(what.kind() == MOVED_MATCHES ? fixture_change_section(news_, to, match)
                                     : overdue_result_section(news_, to, match));
  for (const auto& item : what.items())
    if (!is_redundant_reminder(what, item))
      add(section_about(news_, item));
  return sections;
}

std::optional<letter> letter_writer::compose(const std::string& pyramid, const MailLetter& what,
                                             int64_t now_ms) {
  const auto* to = news_.account(what.account());
  if (!to || !accepts_email(*to, what.kind()))
    return std::nullopt;
  const auto sections = sections_of(pyramid, what, *to, now_ms);
  if (sections.empty())
    return std::nullopt;
  return assemble(pyramid, what, *to, sections, now_ms);
}

tl::expected<std::optional<letter>, std::string> letter_writer::compose_security_notice(
  const std::string& pyramid, const MailLetter& what, int64_t now_ms) {
  if (!news_.account(what.account()))
    return std::nullopt;
  return read_change_(what).map([&](const security_change& change) -> std::optional<letter> {
    if (change.holder.mail().empty())
      return std::nullopt;
    auto out
      = assemble(pyramid, what, change.holder, {security_section(news_, pyramid, change)}, now_ms);
    out.why = language_tagged(out.language)
                .text_of(phrase("email.security-footer",
                                "{league} sent you this email because your account had this "
                                "address when it was changed.",
                                {{"league", out.league}}));
    return out;
  });
}

letter letter_writer::assemble(const std::string& pyramid, const MailLetter& what,
                               const AccountDetails& to, const std::vector<email_section>& sections,
                               int64_t now_ms) {
  auto out = begin(pyramid, what, to, now_ms);
  out.subject = language_tagged(out.language).text_of(subject_of(what, sections, out.league));
  for (const auto& section : sections)
    add_section(section, settings_.address, out);
  return out;
}

tl::expected<std::optional<letter>, std::string> letter_writer::write(const std::string& pyramid,
                                                                      const MailLetter& what,
                                                                      int64_t now_ms) {
  // Only the weekly summaries, which all say much the same, may share older answers.
  if (what.kind() != WEEKLY_SHEET)
    news_.forget();
  auto out = what.has_account_record() ? compose_security_notice(pyramid, what, now_ms)
                                       : compose(pyramid, what, now_ms);
  if (auto failure = news_.take_failure(); !failure.empty())
    return tl::unexpected{std::move(failure)};
  return out;
}

tl::expected<std::vector<LeagueMatch>, std::string> letter_writer::missing_results(
  const std::string& pyramid, const MailLetter& check) {
  news_.forget();
  auto out = matches_without_result(news_, pyramid, check);
  if (auto failure = news_.take_failure(); !failure.empty())
    return tl::unexpected{std::move(failure)};
  return out;
}

} // namespace touchline::mail
