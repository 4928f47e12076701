// Emails to referees, and to the league about them.
#include "messages/league/matches/match_rules.hpp"
#include "server/mail/item_sections.hpp"
#include "server/shared/email/match_text.hpp"

#include <algorithm>

namespace touchline::mail {

namespace {

const Appointment& appointment_of(const current_match& match) {
  const auto& all = match.desk.appointments();
  const auto at = std::ranges::find(all, match.fixture.number(), &Appointment::number);
  return at == all.end() ? Appointment::default_instance() : *at;
}

bool is_to_be_played(const current_match& match) {
  return is_open(match.fixture) && !is_struck(match.list.rules(), match.fixture);
}

email_link answer_link(const MailItem& item) {
  return {phrase("email.answer-appointment", "Accept or decline"), match_path(item)};
}

/// For a match that the referee knew of, and that the list no longer has in that form.
optional_section ended_appointment(league_news& news, const MailItem& item) {
  const league_news::season_key season{item.league(), item.season()};
  const auto* list = news.fixtures(season);
  if (!list || is_void(item.before()))
    return std::nullopt;
  const phrase_parameter match{"match", match_text(news, *list, item.before())};
  return email_section{
    phrase("email.appointment-ended-title", "Appointment cancelled: {match}", {match}),
    {phrase("email.appointment-ended", "You are no longer the referee for this match.")},
    slot_lines(news, item.league(), item.before()),
    {},
    {phrase("email.view-appointments", "View your matches"), season_path(season, "referee")}};
}

email_section new_appointment(league_news& news, const MailItem& item, const current_match& match) {
  return {
    phrase("email.appointment-title", "Referee appointment: {match}", {{"match", match.name}}),
    {phrase("email.appointment",
            "You have been appointed to referee this match in "
            "{competition}.",
            {{"competition", match.list.league_name()}})},
    slot_lines(news, item.league(), match.fixture),
    {},
    answer_link(item)};
}

optional_section changed_appointment(league_news& news, const MailItem& item,
                                     const current_match& match) {
  email_section out{phrase("email.appointment-changed-title", "Your match has changed: {match}",
                           {{"match", match.name}})};
  out.lines = change_lines(news, item.league(), item.before(), match.fixture);
  if (out.lines.empty())
    return std::nullopt;
  add_reason(match.fixture.reason(), out.lines);
  out.link = view_match(match_path(item));
  if (is_scheduled(match.fixture) && appointment_of(match).state() == APPOINTED) {
    out.closing = phrase("email.appointment-again", "Tell the league whether you can referee it.");
    out.link = answer_link(item);
  }
  return out;
}

} // namespace

optional_section appointment_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  if (match && match->fixture.has_score())
    return std::nullopt;
  const auto& appointment = match ? appointment_of(*match) : Appointment::default_instance();
  if (!match || appointment.account() != item.to_account()
      || is_struck(match->list.rules(), match->fixture))
    return item.has_before() ? ended_appointment(news, item) : std::nullopt;
  if (appointment.state() == REFUSED)
    return std::nullopt;
  if (item.has_before() && has_same_pairing(item.before(), match->fixture))
    return changed_appointment(news, item, *match);
  if (!is_to_be_played(*match) || (appointment.state() == ACCEPTED && !item.has_before()))
    return std::nullopt;
  return new_appointment(news, item, *match);
}

optional_section declined_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  if (!match || !is_to_be_played(*match) || appointment_of(*match).state() != REFUSED)
    return std::nullopt;
  const auto& appointment = appointment_of(*match);
  email_section out{
    phrase("email.declined-title", "Referee needed: {match}", {{"match", match->name}}),
    {phrase("email.declined", "{referee} has declined this match.",
            {{"referee", appointment.name()}})},
    slot_lines(news, item.league(), match->fixture),
    {},
    {phrase("email.appoint-referee", "Appoint another referee"), match_path(item)}};
  add_reason(appointment.reason(), out.lines);
  return out;
}

optional_section note_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  if (!match)
    return std::nullopt;
  const auto sheet = std::ranges::find(match->desk.sheets(), item.number(), &MatchSheet::number);
  if (sheet == match->desk.sheets().end() || !sheet->unread())
    return std::nullopt;
  return email_section{
    phrase("email.note-title", "Referee's note: {match}", {{"match", match->name}}),
    {phrase("email.note", "The referee wrote this about the match on {date}:",
            {{"date", day_text(match->fixture)}})},
    {sheet->text()},
    {},
    {phrase("email.review-note", "Review note"), match_path(item)}};
}

} // namespace touchline::mail
