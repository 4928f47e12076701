// The reminder that a club owes its league money.
#include "league/files/formats/currency.hpp"
#include "server/mail/item_sections.hpp"
#include "server/shared/email/match_text.hpp"
#include "server/shared/formats/entry_text.hpp"

#include <algorithm>
#include <sstream>

namespace touchline::mail {

namespace {

constexpr size_t max_reminder_lines = 20;

phrase unpaid_line(const ClubStatement::Line& line, const phrase& description) {
  const auto& entry = line.entry();
  Fixture due;
  due.set_date(entry.due().empty() ? entry.date() : entry.due());
  return phrase("email.payment-line", "{document}, {description}: {amount}, due on {date}",
                {{"document", entry.document()},
                 {"description", description},
                 {"amount", league::currency_phrase(line.unpaid(), entry.currency())},
                 {"date", day_text(due)}});
}

void add_how_to_pay(const ClubStatement& statement, std::vector<phrase>& paragraphs) {
  std::vector<std::string> details;
  std::istringstream text{statement.bank_details()};
  for (std::string line; std::getline(text, line);)
    if (const auto end = line.find_last_not_of(" \t\r"); end != std::string::npos)
      details.push_back(line.substr(0, end + 1));
  if (!details.empty())
    paragraphs.push_back(
      phrase("email.payment-bank", "Pay by bank transfer to: {details}", {{"details", details}}));
  if (!statement.payment_link().empty())
    paragraphs.push_back(
      phrase("email.payment-link", "Pay online: {link}", {{"link", statement.payment_link()}}));
  paragraphs.push_back(phrase("email.payment-reference", "Please quote the reference {reference}.",
                              {{"reference", statement.club().reference()}}));
}

} // namespace

optional_section payment_section(league_news& news, const MailItem& item) {
  const auto& records = news.treasury(item.league());
  const actors::club_accounts accounts{records, news.directory(item.league())};
  const auto* account = accounts.find(item.to_team());
  // The recipient's team may have left the club since the email was queued.
  if (!account || !std::ranges::all_of(item.teams(), [&](const std::string& team) {
        return accounts.find(team) == account;
      }))
    return std::nullopt;
  email_section out;
  std::vector<phrase> owed;
  ClubStatement statement;
  size_t unpaid = 0;
  for (const auto& currency : actors::currencies_of(records)) {
    statement = accounts.statement(*account, currency, {});
    if (statement.club().balance() > 0)
      owed.push_back(league::currency_phrase(statement.club().balance(), currency));
    for (const auto& line : statement.lines())
      if (line.unpaid() > 0 && unpaid++ < max_reminder_lines)
        out.lines.push_back(
          unpaid_line(line, server::money_entry_text(line.entry(), records, accounts)));
  }
  if (owed.empty())
    return std::nullopt;
  if (unpaid > max_reminder_lines)
    out.lines.push_back(phrase("email.payment-more", "Your statement lists {count} more.",
                               {{"count", unpaid - max_reminder_lines}}));
  out.title = phrase("email.payment-title", "Payment reminder: {club} owe {amounts, list}",
                     {{"club", account->name()}, {"amounts", owed}});
  add_how_to_pay(statement, out.paragraphs);
  out.closing = phrase("email.payment-note", "If you have just paid, please ignore this email.");
  const auto seasons = news.seasons_of(item.league());
  out.link = {phrase("email.view-statement", "View statement"),
              seasons.empty() ? "/#/due" : season_path(seasons.front(), "statement")};
  return out;
}

} // namespace touchline::mail
