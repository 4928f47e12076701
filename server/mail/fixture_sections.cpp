#include "server/mail/fixture_sections.hpp"

#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "server/mail/item_sections.hpp"
#include "server/shared/email/match_text.hpp"

#include <algorithm>

namespace touchline::mail {

namespace {

/// The match as an item for the account's team in it. The team is empty if the account still has
/// the key that it had in a league that has joined another.
MailItem item_for(const AccountDetails& to, const LeagueMatch& match) {
  MailItem item;
  item.set_league(match.league());
  item.set_season(match.season());
  item.set_number(match.fixture().number());
  item.set_to_team("");
  if (tenant_of_account(to.account()) == pyramid_of(match.league()))
    for (const auto* team : {&match.fixture().away(), &match.fixture().home()})
      if (std::ranges::count(to.teams(), *team) > 0)
        item.set_to_team(*team);
  return item;
}

} // namespace

bool is_new_match(const LeagueMatch& change) {
  if (!change.has_before())
    return false;
  return is_void(change.before()) || !has_same_pairing(change.before(), change.fixture());
}

optional_section fixture_change_section(league_news& news, const AccountDetails& to,
                                        const LeagueMatch& change) {
  const auto& match = change.fixture();
  const league_news::season_key season{change.league(), change.season()};
  const auto* list = news.fixtures(season);
  if (!list)
    return std::nullopt;
  const auto present = std::ranges::find(list->fixtures(), match.number(), &Fixture::number);
  const auto is_new = is_new_match(change);
  if ((present != list->fixtures().end() && present->has_score()) || (is_new && is_void(match)))
    return std::nullopt;
  const phrase_parameter name{"match", match_text(news, *list, match)};
  email_section out;
  out.title = is_new ? phrase("email.new-match-title",
                              "{cup, select, true {New cup match} other {New match}}: {match}",
                              {{"cup", match.stage() > 0}, name})
                     : phrase("email.change-title", "Fixture change: {match}", {name});
  // A node of version 0.2 does not say what the match was.
  out.lines = is_new || !change.has_before()
                ? slot_lines(news, change.league(), match)
                : change_lines(news, change.league(), change.before(), match);
  if (out.lines.empty())
    return std::nullopt;
  add_reason(match.reason(), out.lines);
  out.link = is_void(match) ? email_link{phrase("email.view-fixtures", "View fixtures"),
                                         season_path(season, "fixtures")}
                            : view_match(match_path(item_for(to, change)));
  return out;
}

std::vector<LeagueMatch> matches_without_result(league_news& news, const std::string& pyramid,
                                                const MailLetter& check) {
  std::vector<LeagueMatch> out;
  for (const auto& season : news.seasons_of(pyramid)) {
    const auto* list = news.fixtures(season);
    if (!list)
      continue;
    for (const auto& x : list->fixtures())
      if (is_scheduled(x) && (!list->complete() || x.decider()) && x.date() >= check.from()
          && x.date() < check.to()) {
        auto& match = out.emplace_back();
        match.set_league(season.first);
        match.set_season(season.second);
        *match.mutable_fixture() = x;
      }
  }
  return out;
}

optional_section overdue_result_section(league_news& news, const AccountDetails& to,
                                        const LeagueMatch& match) {
  const auto item = item_for(to, match);
  const auto present = find_match(news, item);
  if (!present || present->reports() || present->fixture.date() != match.fixture().date())
    return std::nullopt;
  return missing_result_section(news, item);
}

} // namespace touchline::mail
