// Emails about players: registrations, transfer offers and suspensions.
#include "league/files/formats/currency.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/mail/item_sections.hpp"
#include "server/shared/email/match_text.hpp"
#include "server/shared/reads/suspended_offers.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::mail {

namespace {

/// A club is told the name of its own player only, because the league may hide the others.
phrase offered_player(const TeamDetails& seller, const TransferProposal& offer,
                      const MailItem& item) {
  const auto at = std::ranges::find(seller.squad(), offer.player(), &Player::player);
  if (at == seller.squad().end())
    return {};
  if (item.to_administrators() || item.to_team() == seller.team())
    return at->name();
  return phrase("email.offer-their-player", "one of their players");
}

phrase offer_text(const TransferProposal& offer, const TeamDetails& from, const phrase& player) {
  const phrase_parameter team{"team", from.name()};
  const phrase_parameter name{"player", player};
  if (offer.with().empty())
    return phrase("email.offer-out",
                  "{team} want to sell {player} to a club outside the league, which needs your "
                  "approval.",
                  {team, name});
  return offer.buys()
           ? phrase("email.offer-buy", "{team} would like to sign {player}.", {team, name})
           : phrase("email.offer-sell", "{team} are offering you {player}.", {team, name});
}

/// The reason for a card's suspension has its date as "2026-12-12", for the page to format.
phrase suspension_reason(const Suspension& x) {
  auto reason = nlohmann::json::parse(x.phrase(), nullptr, false);
  if (!reason.is_object())
    return x.reason();
  Fixture match;
  match.set_date(x.date());
  reason["parameters"]["date"] = nlohmann::json::parse(day_text(match).json(), nullptr, false);
  return phrase::restored(x.reason(), reason.dump());
}

phrase suspension_line(const Suspension& x) {
  const auto reason = suspension_reason(x);
  return phrase("email.suspension-line",
                "{player}: {count, plural, one {# match} other {# matches}}{has_reason, select, "
                "true { ({reason})} other {}}",
                {{"player", x.name()},
                 {"count", x.left()},
                 {"has_reason", !reason.empty()},
                 {"reason", reason}});
}

/// Players who are in no squad have no key, so one item can stand for several suspensions.
bool is_suspension_of(const MailItem& item, const Suspension& x) {
  return x.league().empty() && x.team() == item.to_team() && x.player() == item.player()
         && x.number() == item.number() && x.date() == item.date();
}

phrase suspension_warning() {
  return phrase("email.suspension",
                "A suspended player must not play until the suspension has been served.");
}

email_link suspensions_link(const league_news::season_key& season, const std::string& team) {
  return {phrase("email.view-suspensions", "View suspensions"),
          club_path(season, team, "show=suspensions")};
}

} // namespace

optional_section registrations_section(league_news& news, const MailItem& item) {
  const league_news::season_key season{item.league(), item.season()};
  const auto* list = news.fixtures(season);
  const auto count = std::ranges::count_if(news.desk(season).registrations(), [&item](auto& x) {
    return x.team() == item.team() && x.state() == WANTED;
  });
  if (!list || count == 0)
    return std::nullopt;
  const phrase_parameter team{"team", team_name_in(list->teams(), item.team())};
  return email_section{
    phrase("email.registrations-title", "Registrations to decide: {team}", {team}),
    {phrase("email.registrations",
            "{team} have asked to register {count, plural, one {# player} other {# players}} in "
            "{competition}.",
            {team, {"count", count}, {"competition", list->league_name()}})},
    {},
    {},
    {phrase("email.decide-registrations", "Decide registrations"), season_path(season, "weekend")}};
}

optional_section offer_section(league_news& news, const MailItem& item) {
  const auto* transfers = news.transfers(item.league());
  if (!transfers)
    return std::nullopt;
  const auto offer
    = std::ranges::find(transfers->proposals(), item.proposal(), &TransferProposal::proposal);
  if (offer == transfers->proposals().end())
    return std::nullopt;
  const auto* from = news.team(item.league(), offer->team());
  // The league answers a sale out of the league on the selling team's page.
  const auto* answering = offer->with().empty() ? from : news.team(item.league(), offer->with());
  if (!from || !answering)
    return std::nullopt;
  const auto& seller = offer->buys() ? *answering : *from;
  const auto player = offered_player(seller, *offer, item);
  if (player.empty())
    return std::nullopt;
  email_section out{
    phrase("email.offer-title", "Transfer offer from {team}", {{"team", from->name()}}),
    {offer_text(*offer, *from, player)}};
  if (offer->fee().minor_units() != 0)
    out.lines
      = {phrase("email.offer-fee", "Fee: {fee}", {{"fee", league::currency_phrase(offer->fee())}})};
  if (!seller.season().empty())
    if (const auto left = server::matches_to_miss(
          news.desk({seller.league(), seller.season()}, seller.team()), *offer);
        left > 0)
      out.closing = phrase("email.offer-suspended",
                           "The player is suspended for {count, plural, one {# more match} other "
                           "{# more matches}}. A transfer does not end a suspension.",
                           {{"count", left}});
  out.link = {phrase("email.answer-offer", "Accept or decline"),
              answering->season().empty() ? "/#/due"
                                          : club_path({answering->league(), answering->season()},
                                                      answering->team(), "show=transfers")};
  return out;
}

optional_section suspension_section(league_news& news, const MailItem& item) {
  const league_news::season_key season{item.league(), item.season()};
  const auto* list = news.fixtures(season);
  email_section out;
  for (const auto& x : news.desk(season).suspensions())
    if (is_suspension_of(item, x))
      out.lines.push_back(suspension_line(x));
  if (!list || out.lines.empty())
    return std::nullopt;
  out.title = phrase("email.suspension-title", "Player suspended: {team}",
                     {{"team", team_name_in(list->teams(), item.to_team())}});
  out.closing = suspension_warning();
  out.link = suspensions_link(season, item.to_team());
  return out;
}

optional_section suspended_signing_section(league_news& news, const MailItem& item) {
  const auto* team = news.team(item.league(), item.to_team());
  email_section out;
  for (auto x : news.desk({item.league(), item.season()}).suspensions())
    if (is_suspension_of(item, x)) {
      // The reason was given to the player's former club.
      x.clear_reason();
      x.clear_phrase();
      out.lines.push_back(suspension_line(x));
    }
  if (!team || team->season().empty() || out.lines.empty())
    return std::nullopt;
  out.title = phrase("email.signing-suspended-title", "New player suspended: {team}",
                     {{"team", team->name()}});
  out.paragraphs = {phrase("email.signing-suspended",
                           "You have signed a player who has a suspension still to serve:")};
  out.closing = suspension_warning();
  out.link = suspensions_link({team->league(), team->season()}, item.to_team());
  return out;
}

} // namespace touchline::mail
