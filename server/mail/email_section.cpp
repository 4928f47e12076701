#include "server/mail/email_section.hpp"

#include "messages/league/matches/match_rules.hpp"
#include "server/shared/email/match_text.hpp"

#include <algorithm>
#include <utility>

namespace touchline::mail {

const std::string& current_match::name_of(const std::string& team) const {
  return team_name_in(list.teams(), team);
}

const ReportedMatch* current_match::reports() const {
  const auto at = std::ranges::find(desk.reports(), fixture.number(), &ReportedMatch::number);
  return at == desk.reports().end() ? nullptr : &*at;
}

std::optional<current_match> find_match(league_news& news, const league_news::season_key& season,
                                        uint32_t number) {
  const auto* list = news.fixtures(season);
  if (!list)
    return std::nullopt;
  const auto at = std::ranges::find(list->fixtures(), number, &Fixture::number);
  if (at == list->fixtures().end())
    return std::nullopt;
  return current_match{*list, *at, news.desk(season), match_text(news, *list, *at)};
}

std::optional<current_match> find_match(league_news& news, const MailItem& item) {
  return find_match(news, {item.league(), item.season()}, item.number());
}

std::string season_path(const league_news::season_key& season, const std::string& page) {
  return "/league/" + season.first + '/' + season.second + '/' + page;
}

std::string club_path(const league_news::season_key& season, const std::string& team,
                      const std::string& query) {
  return season_path(season, (team.empty() ? "club" : "club/" + team) + '?' + query);
}

std::string match_path(const MailItem& item) {
  const league_news::season_key season{item.league(), item.season()};
  const auto query = "match=" + std::to_string(item.number());
  if (item.has_to_team())
    return club_path(season, item.to_team(), query);
  return season_path(season, (item.to_administrators() ? "weekend?" : "referee?") + query);
}

email_link view_match(std::string path) {
  return {phrase("email.view-match", "View match"), std::move(path)};
}

} // namespace touchline::mail
