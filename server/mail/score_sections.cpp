// Emails about scores that are unconfirmed, disputed or missing.
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/mail/item_sections.hpp"
#include "server/shared/email/match_text.hpp"

#include <algorithm>

namespace touchline::mail {

namespace {

phrase reported_line(const phrase& reporter, const ClubReport& report) {
  return phrase("email.reported-by", "Reported by {reporter}: {score}",
                {{"reporter", reporter}, {"score", final_score_text(report.score())}});
}

std::vector<phrase> report_lines(const current_match& match, const ReportedMatch& reports) {
  std::vector<phrase> lines;
  if (match.fixture.has_score())
    lines.push_back(phrase("email.recorded", "Recorded result: {score}",
                           {{"score", final_score_text(match.fixture.score())}}));
  if (reports.has_home())
    lines.push_back(reported_line(match.name_of(match.fixture.home()), reports.home()));
  if (reports.has_away())
    lines.push_back(reported_line(match.name_of(match.fixture.away()), reports.away()));
  if (reports.has_referee())
    lines.push_back(reported_line(phrase("email.the-referee", "the referee"), reports.referee()));
  return lines;
}

/// The score that the item's recipient reported as its referee. Empty if there is none.
const RefereeScore& own_score(league_news& news, const MailItem& item) {
  const auto& all = news.refereed({item.league(), item.season()}, item.to_account()).scores();
  const auto at = std::ranges::find(all, item.number(), &RefereeScore::number);
  return at == all.end() ? RefereeScore::default_instance() : *at;
}

/// Whether a team plays in the match and has not reported its score.
bool owes_report(const current_match& match, const std::string& team) {
  const auto* reports = match.reports();
  if (team == match.fixture.home())
    return !reports || !reports->has_home();
  return team == match.fixture.away() && (!reports || !reports->has_away());
}

phrase deadline_text(league_news& news, const FixtureList& list, int64_t counts_ms) {
  if (counts_ms == 0)
    return phrase("email.unconfirmed-waits",
                  "The result will be recorded when both clubs have reported the same score.");
  auto zone = list.rules().time_zone();
  if (zone.empty())
    zone = news.time_zone_of(std::string{pyramid_of(list.league())});
  return phrase("email.unconfirmed-counts",
                "Unless you report a different score, this one becomes the result on {time}.",
                {{"time", moment_text(counts_ms, zone)}});
}

} // namespace

optional_section unconfirmed_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  const auto* reports = match ? match->reports() : nullptr;
  if (!match || !reports || reports->state() != ONE_REPORT || !owes_report(*match, item.to_team()))
    return std::nullopt;
  const auto is_reminder = item.topic() == MailItem::SCORE_REMINDER;
  // A changed score or wait has a reminder of its own.
  if (is_reminder && item.counts_ms() != reports->enough_ms())
    return std::nullopt;
  const auto& fixture = match->fixture;
  const auto& score = (reports->has_home() ? reports->home() : reports->away()).score();
  return email_section{
    phrase("email.unconfirmed-title",
           "{reminder, select, true {Reminder to confirm the score} other {Confirm the score}}: "
           "{match}",
           {{"reminder", is_reminder}, {"match", match->name}}),
    {phrase("email.unconfirmed", "{team} have reported this score for the match on {date}:",
            {{"team", match->name_of(reports->has_home() ? fixture.home() : fixture.away())},
             {"date", day_text(fixture)}})},
    {match_line(match->name, final_score_text(score))},
    deadline_text(news, match->list, reports->enough_ms()),
    {phrase("email.confirm-score", "Confirm or correct score"), match_path(item)}};
}

optional_section disputed_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  const auto* reports = match ? match->reports() : nullptr;
  if (!match || !reports)
    return std::nullopt;
  const phrase_parameter name{"match", match->name};
  const auto decide = phrase("email.decide-result", "Decide result");
  if (reports->state() == NOT_RECORDED && item.to_administrators())
    return email_section{phrase("email.not-recorded-title", "Score not recorded: {match}", {name}),
                         {phrase::restored(reports->problem(), reports->phrase())},
                         report_lines(*match, *reports),
                         {},
                         {decide, match_path(item)}};
  if (reports->state() != REPORTS_DIFFER && reports->state() != RESULT_DISPUTED)
    return std::nullopt;
  email_section out{phrase("email.disputed-title", "Disputed score: {match}", {name}),
                    {phrase("email.disputed", "The scores for the match on {date} differ:",
                            {{"date", day_text(match->fixture)}})},
                    report_lines(*match, *reports),
                    {},
                    {decide, match_path(item)}};
  if (item.has_to_account()) {
    const auto& own = own_score(news, item);
    if (own.outcome() != RefereeScore::DISPUTED)
      return std::nullopt;
    out.closing
      = phrase("email.disputed-referee",
               "You reported {reported}. The saved result is {saved}. The league will decide.",
               {{"reported", final_score_text(own.score())},
                {"saved", final_score_text(match->fixture.score())}});
    out.link = view_match(match_path(item));
  } else if (!item.to_administrators()) {
    out.closing = phrase("email.disputed-club", "The league will decide. If you have made a "
                                                "mistake, report the score again.");
    out.link.label = phrase("email.check-score", "Check score");
  }
  return out;
}

optional_section decided_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  const auto& own = own_score(news, item);
  const auto is_upheld = own.outcome() == RefereeScore::UPHELD;
  if (!match || !match->fixture.has_score()
      || (!is_upheld && own.outcome() != RefereeScore::OVERRULED))
    return std::nullopt;
  const phrase_parameter saved{"saved", final_score_text(match->fixture.score())};
  return email_section{
    phrase("email.decided-title", "Result decided: {match}", {{"match", match->name}}),
    {is_upheld
       ? phrase("email.decided-upheld",
                "The league has accepted your score. The result is {saved}.", {saved})
       : phrase("email.decided-overruled",
                "You reported {reported}. The league has decided that the result is {saved}.",
                {{"reported", final_score_text(own.score())}, saved})},
    {},
    {},
    view_match(match_path(item))};
}

optional_section missing_result_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  if (!match || !is_scheduled(match->fixture)
      || (!item.to_team().empty() && !owes_report(*match, item.to_team())))
    return std::nullopt;
  return email_section{
    phrase("email.result-needed-title", "Result needed: {match}", {{"match", match->name}}),
    {phrase("email.result-needed", "The league is waiting for your result of the match on {date}.",
            {{"date", day_text(match->fixture)}})},
    {},
    {},
    {phrase("email.report-result", "Report result"), match_path(item)}};
}

} // namespace touchline::mail
