#include "server/site/pages/match_html.hpp"

#include "messages/league/matches/match_rules.hpp"
#include "server/shared/email/match_text.hpp"
#include "server/shared/formats/kick_off.hpp"
#include "text/text_direction.hpp"

#include <date/date.h>
#include <nlohmann/json.hpp>

#include <chrono>

namespace touchline::pages {

namespace {

/// A walkover without goals is stored as 0-0, which must not read as a draw.
bool shows_goals(const Fixture& match) {
  const auto& score = match.score();
  return match.has_score() && (score.award() == BY_GOALS || score.home() + score.away() > 0);
}

phrase goals_only(const Fixture& match) {
  Score goals;
  goals.set_home(match.score().home());
  goals.set_away(match.score().away());
  return mail::final_score_text(goals);
}

std::string date_of(Fixture match, const language& words) {
  match.clear_time();
  return words.text_of(mail::day_text(match));
}

html goals_html(const Score& score, const language& words) {
  auto out = classed("span", "home-goals", {std::to_string(score.home())});
  out += classed("span", "dash", {words.text_of(phrase("page.between-goals", "–"))});
  out += classed("span", "away-goals", {std::to_string(score.away())});
  return out;
}

/// The match's note says the same in words.
phrase walkover_mark(const Score& score) {
  return phrase("page.walkover-mark", "{award, select, TO_HOME {H/W} TO_AWAY {A/W} other {L/L}}",
                {{"award", Award_Name(score.award())}});
}

html match_item(const shown_match& match, const language& words, bool has_date) {
  const auto& x = match.fixture;
  const auto side = [](std::string_view classes, const std::string& name) {
    return classed("span", classes, {classed("span", "side", {isolated(name)})});
  };
  const auto kick_off
    = is_scheduled(x) && !x.time().empty() ? x.time() : words.text_of(phrase("page.versus", "v"));
  const auto mark = x.has_score() ? words.text_of(walkover_mark(x.score())) : kick_off;
  const auto middle
    = shows_goals(x) ? goals_html(x.score(), words) : classed("span", "kick-off", {mark});
  const auto note
    = dotted({words.text_of(match.outcome), has_date && !x.date().empty() ? date_of(x, words) : "",
              match.context, match.venue});
  const auto line = element("a", {{"href", match.path}},
                            {side("home", match.home), " ", classed("span", "score", {middle}), " ",
                             side("away", match.away), " ",
                             note.empty() ? html{} : classed("span", "extra", {note})});
  return classed("li", x.has_score() ? "match played" : "match to-come", {line});
}

std::string start_of(const Fixture& match, const std::string& time_zone) {
  if (const auto ms = server::kick_off_ms(match, time_zone))
    return date::format("%FT%TZ", std::chrono::sys_seconds{std::chrono::floor<std::chrono::seconds>(
                                    std::chrono::milliseconds{*ms})});
  return match.time().empty() ? match.date() : match.date() + 'T' + match.time();
}

const char* event_status(const Fixture& match) {
  if (is_void(match) || (match.has_score() && !shows_goals(match)))
    return "EventCancelled";
  return is_open(match) && !is_played(match) && !is_scheduled(match) ? "EventPostponed"
                                                                     : "EventScheduled";
}

} // namespace

phrase special_outcome(const Fixture& match, const SeasonRules& rules) {
  auto outcome = mail::result_text(match, rules);
  return outcome.json() == goals_only(match).json() ? phrase{} : outcome;
}

std::string match_headline(const shown_match& match, const language& words) {
  if (match.fixture.has_score() && match.outcome.empty())
    return isolated(match.home) + ' ' + words.text_of(goals_only(match.fixture)) + ' '
           + isolated(match.away);
  const auto pair = words.text_of(
    phrase("page.match", "{home} v {away}", {{"home", match.home}, {"away", match.away}}));
  return match.outcome.empty() ? pair : pair + ": " + words.text_of(match.outcome);
}

std::string matches_summary(const std::vector<shown_match>& matches, const language& words) {
  std::vector<std::string> lines;
  for (const auto& match : matches) {
    if (lines.size() == max_in_description)
      break;
    lines.push_back(match_headline(match, words));
    if (is_scheduled(match.fixture))
      lines.back().append(", ").append(words.text_of(mail::day_text(match.fixture)));
  }
  return dotted(lines);
}

std::string winners_text(const std::string& team, const language& words) {
  return words.text_of(phrase("page.cup-winners", "Winners: {team}", {{"team", team}}));
}

std::string all_matches_text(const language& words) {
  return words.text_of(phrase("page.all-matches", "All matches"));
}

html match_list(const std::vector<shown_match>& matches, const language& words) {
  html items;
  for (const auto& match : matches)
    items += match_item(match, words, true);
  return classed("ul", "matches", {items});
}

html matches_by_date(const std::vector<shown_match>& matches, const language& words) {
  html cards;
  for (auto at = matches.begin(); at != matches.end();) {
    const auto& first = at->fixture;
    html items;
    for (; at != matches.end() && at->fixture.date() == first.date(); ++at)
      items += match_item(*at, words, false);
    cards += classed(
      "section", "card",
      {classed("h2", "day", {date_of(first, words)}), classed("ul", "matches", {items})});
  }
  return classed("div", "days", {cards});
}

std::string sports_event(const shown_match& match, const std::string& time_zone,
                         const page_league& league) {
  using json = nlohmann::ordered_json;
  auto dated = match.fixture;
  // A postponed event keeps its original date.
  if (dated.date().empty()) {
    dated.set_date(dated.postponed_from());
    dated.clear_time();
  }
  if (dated.date().empty() || match.venue.empty() || match.address.empty())
    return {};
  const auto named = [](const char* type, const std::string& name) {
    return json{{"@type", type}, {"name", name}};
  };
  json out{{"@context", "https://schema.org"},
           {"@type", "SportsEvent"},
           {"name", isolated(match.home) + " v " + isolated(match.away)},
           {"sport", "Football"},
           {"startDate", start_of(dated, time_zone)},
           {"eventStatus", std::string{"https://schema.org/"} + event_status(match.fixture)},
           {"homeTeam", named("SportsTeam", match.home)},
           {"awayTeam", named("SportsTeam", match.away)}};
  out["location"] = named("Place", match.venue);
  out["location"]["address"] = named("PostalAddress", match.address);
  if (!league.name.empty())
    out["organizer"] = named("SportsOrganization", league.name);
  return out.dump(-1, ' ', false, json::error_handler_t::replace);
}

} // namespace touchline::pages
