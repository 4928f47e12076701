#include "server/push/alert_text.hpp"

#include "messages/league/matches/match_rules.hpp"
#include "messages/league/privacy/visibility.hpp"
#include "nodes/security/web_push.hpp"
#include "server/shared/email/match_text.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/formats/page_address.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::push {

namespace {

const Fixture* numbered_match(const FixtureList& list, uint32_t number) {
  const auto at = std::ranges::find(list.fixtures(), number, &Fixture::number);
  return at == list.fixtures().end() ? nullptr : &*at;
}

bool is_unplayed_award(const Fixture& match) {
  return match.state() == AWARDED && !match.has_former_score();
}

std::vector<phrase> result_lines(const Fixture& before, const Fixture& match,
                                 const SeasonRules& rules) {
  if (has_same_score(before, match))
    return {};
  std::vector lines{
    phrase("push.result", "{corrected, select, true {Corrected result} other {Result}}: {result}",
           {{"corrected", before.has_score()}, {"result", mail::result_text(match, rules)}})};
  // It can be weeks ahead, so the follower needs to know which day is now free.
  if (is_unplayed_award(match)) {
    lines.push_back(mail::day_text(match));
    mail::add_reason(match.reason(), lines);
  }
  return lines;
}

match_alert summary_of_alerts(const std::vector<match_alert>& alerts) {
  const auto& url = alerts.front().summary_url;
  match_alert out{
    "summary" + alerts.front().subject,
    phrase("push.summary", "{count} matches have been updated", {{"count", alerts.size()}}),
    {},
    url};
  for (size_t i = 0; i < max_separate_alerts; ++i)
    out.lines.push_back(alerts[i].title);
  out.lines.push_back(
    phrase("push.more", "and {count} more", {{"count", alerts.size() - max_separate_alerts}}));
  return out;
}

/// Leaves out the last lines if they do not fit.
std::string payload_of(const match_alert& alert, const mail::email_language& language,
                       uint64_t mailing) {
  nlohmann::json payload{{"title", language.text_of(alert.title)},
                         {"lang", language.tag},
                         {"mailing", mailing},
                         {"tag", alert.subject},
                         {"url", alert.url}};
  auto out = payload.dump();
  std::string body;
  for (const auto& line : alert.lines) {
    payload["body"] = body.append(body.empty() ? "" : "\n").append(language.text_of(line));
    if (auto longer = payload.dump(); longer.size() <= nodes::max_push_content_bytes)
      out.swap(longer);
  }
  return out;
}

} // namespace

match_alert describe_change(mail::league_news& news, const PushChange& change,
                            const FixtureList& shown, const PeopleRules& people, bool saw_result) {
  auto before = change.before();
  if (before.has_score() && !saw_result)
    before.set_state(is_unplayed_award(before) ? VOID : PLAYED);
  const auto* match = numbered_match(shown, before.number());
  const auto* whole = news.fixtures({change.league(), change.season()});
  const auto* actual = whole ? numbered_match(*whole, before.number()) : nullptr;
  if (!match || !actual || !mail::has_same_pairing(before, *match))
    return {};
  const auto page = pages::season_page(change, "match", std::to_string(before.number()));
  match_alert out{page, mail::match_text(news, *whole, *actual), {}, page};
  if (match->state() == REMOVED)
    out.url = pages::season_page(change, "fixtures");
  if (match->has_score()) {
    out.lines = result_lines(before, *match, shown.rules());
  } else if (!actual->has_score() || (is_void(*match) && !before.has_score())) {
    const auto venue_of
      = [&](const Fixture& x) { return without_struck(news.venue(change.league(), x), people); };
    out.lines = mail::change_lines(before, venue_of(before), *match, venue_of(*actual));
    if (saw_result)
      out.lines.insert(out.lines.begin(),
                       phrase("push.result-removed", "Result removed (was {result})",
                              {{"result", mail::final_score_text(before.score())}}));
    if (!out.lines.empty())
      mail::add_reason(match->reason(), out.lines);
  }
  return out;
}

void write_alerts(const std::vector<match_alert>& alerts, const std::string& language,
                  uint64_t mailing, PushAlerts::Recipient& to) {
  const auto add = [&](const match_alert& alert) {
    auto& out = *to.add_alerts();
    out.set_subject(alert.subject);
    out.set_payload(payload_of(alert, mail::language_tagged(language), mailing));
  };
  if (alerts.size() > max_separate_alerts)
    add(summary_of_alerts(alerts));
  else
    std::ranges::for_each(alerts, add);
}

} // namespace touchline::push
