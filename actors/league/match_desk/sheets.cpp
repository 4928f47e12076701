// What leagues keep of a match besides its result, if they want to: who played, and cards with
// what follows from them.
#include "actors/league/match_desk/age_checks.hpp"
#include "actors/league/match_desk/club_cards.hpp"
#include "actors/league/match_desk/desk_commands.hpp"
#include "actors/league/match_desk/desk_line_ups.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/eligibility.hpp"
#include "actors/league/match_desk/fines/card_terms.hpp"
#include "actors/league/match_desk/later_scorers.hpp"
#include "actors/league/match_desk/line_up_exchange.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/match_desk/match_sides.hpp"
#include "actors/league/match_desk/named_players.hpp"
#include "actors/league/match_desk/referee_reports.hpp"
#include "actors/league/match_desk/sheet_checks.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <set>
#include <vector>

namespace touchline::actors {

namespace {

using event = MatchDeskEvent;
using state = MatchDeskState;

/// The longest text of a report, in Unicode code points.
constexpr size_t max_text_code_points = 4'000;
constexpr uint32_t max_lined_shirt = 999;

std::optional<phrase> check_players(const LineUpReport& message) {
  if (message.players_size() > max_lined_players)
    return phrase("sheet.too-many-players", "A line-up can have at most {most} players.",
                  {{"most", max_lined_players}});
  if (std::ranges::count_if(message.players(), &LinedPlayer::captain) > 1)
    return phrase("sheet.two-captains", "A line-up can have only one captain.");
  std::set<std::string> seen;
  for (auto& x : message.players()) {
    if (auto wrong = check_person(x.player(), x.name()))
      return wrong;
    if (!seen.insert(player_id(x)).second && !is_removed_name(player_id(x)))
      return phrase("sheet.player-twice", "{player} is in the line-up twice.",
                    {{"player", x.name()}});
    if (x.captain() && x.substitute())
      return phrase("sheet.captain-is-substitute",
                    "{player} is a substitute. Choose a captain who starts the match.",
                    {{"player", x.name()}});
    if (x.shirt_number() > max_lined_shirt)
      return phrase("sheet.shirt-number",
                    "The shirt number for {player} is too high. The highest is {most}.",
                    {{"player", x.name()}, {"most", max_lined_shirt}});
  }
  return std::nullopt;
}

NamedPlayer published_player(const LinedPlayer& x) {
  NamedPlayer shown;
  shown.set_player(x.player());
  shown.set_name(x.name());
  if (x.substitute())
    shown.set_substitute(true);
  if (x.captain())
    shown.set_captain(true);
  return shown;
}

std::optional<phrase> check_cards(const Fixture& fixture, const MatchSheet& message) {
  if (message.cards_size() > max_match_cards)
    return phrase("sheet.too-many-cards", "A match report can have at most {most} cards.",
                  {{"most", max_match_cards}});
  for (auto& x : message.cards()) {
    if (x.team() != fixture.home() && x.team() != fixture.away())
      return phrase("sheet.card-of-other-team",
                    "A card is recorded for \"{team, team}\", who are not playing in this match.",
                    {{"team", excerpt(x.team())}});
    if (auto wrong = check_person(x.player(), x.name()))
      return wrong;
    if (!CardKind_IsValid(x.kind()) || x.minute() > max_minute)
      return phrase(
        "sheet.invalid-card",
        "A card must be a yellow, a second yellow or a red, and its minute can be at most {most}.",
        {{"most", max_minute}});
  }
  auto length = count_code_points(message.text());
  if (!length || *length > max_text_code_points)
    return phrase("sheet.note-too-long",
                  "The note in a match report can be at most {most} characters long.",
                  {{"most", max_text_code_points}});
  return std::nullopt;
}

} // namespace

std::optional<phrase> check_person(const std::string& player, const std::string& name) {
  if (auto wrong = player.empty() ? std::nullopt : check_key(field_names::player_key, player))
    return wrong;
  return check_name(field_names::player_name, name);
}

phrase cards_switched_off() {
  return phrase("sheet.cards-off",
                "Recording cards is switched off in this division. An administrator can "
                "switch it on under \"Match reports, cards and referees\"{hint, api}.",
                {{"hint", " (rules.cards=true)"}});
}

bool is_referee(const DeskMatch& match, const std::string& account) {
  return match.appointment().account() == account && match.appointment().state() != REFUSED;
}

// -- line-ups -------------------------------------------------------------------------------------

void publish_line_ups(const state& now, const DeskMatch& match, decision<event>& result) {
  for (auto away : {false, true}) {
    const auto& players = away ? match.away_players() : match.home_players();
    if (players.empty())
      continue;
    LineUpPublish message;
    message.set_league(now.league());
    message.set_season(now.season());
    message.set_number(match.fixture().number());
    message.set_team(away ? match.fixture().away() : match.fixture().home());
    if (match.fixture().has_score())
      for (auto is_substitute : {false, true})
        for (auto& x : players)
          if (x.substitute() == is_substitute)
            *message.add_players() = published_player(x);
    result.send(std::move(message));
  }
}

decided<event> match_desk::decide(const state& now, const LineUpReport& message,
                                  const header& head) {
  if (!now.known())
    return wait_for_season(now, message, head);
  const auto rules = rules_of(now);
  if (!rules.line_ups() && awaits_division_settings(now))
    return wait_for_season(now, message, head);
  if (!rules.line_ups())
    return refuse(CONFLICT,
                  phrase("sheet.line-ups-off",
                         "Line-ups are switched off in this division. An administrator can switch "
                         "them on under \"Match reports, cards and referees\"{hint, api}.",
                         {{"hint", " (rules.line_ups=true)"}}));
  auto found = find_match_of(now, message.number(), message.team());
  if (!found)
    return tl::unexpected{found.error()};
  const auto& fixture = (*found)->fixture();
  if (fixture.state() == VOID)
    return refuse(CONFLICT,
                  phrase("sheet.match-void", "{match} is void, so you cannot enter a line-up.",
                         {{"match", match_phrase(fixture)}}));
  if (auto wrong = check_players(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (team_ages{now, message.team()}.is_pending())
    return wait_for_season(now, message, head);
  if (auto asked = ask_about_players(now, message, head))
    return std::move(*asked);
  decision<event> result;
  event fact;
  auto& lined = *fact.mutable_lined();
  lined.set_number(message.number());
  lined.set_away(fixture.away() == message.team());
  *lined.mutable_players() = message.players();
  for (auto& x : *lined.mutable_players()) {
    x.clear_barred();
    x.clear_phrase();
    x.clear_age();
    x.clear_suspended();
  }
  if (auto wrong = take_late_change(now, **found, head, lined))
    return tl::unexpected{*wrong};
  auto next = now;
  apply(next, fact);
  const auto& match = next.matches(static_cast<int>(message.number()) - 1);
  const auto reply = eligibility{next}.line_up(match, lined.away());
  if (rules.refuse_barred())
    for (auto& x : reply.players())
      if (!x.barred().empty())
        return refuse(
          CONFLICT,
          phrase("sheet.player-ineligible", "{player} is not eligible to play: {reason}.",
                 {{"player", x.name()}, {"reason", phrase::restored(x.barred(), x.phrase())}}));
  result.answer_with(reply).record(std::move(fact));
  if (fixture.has_score())
    publish_line_ups(next, match, result);
  return result;
}

// -- cards from clubs -----------------------------------------------------------------------------

std::optional<refusal> take_club_cards(const state& now, const DeskMatch& match,
                                       const ResultReport& report, const header& head,
                                       decision<event>& result) {
  if (report.cards().empty() && !report.without_cards())
    return std::nullopt;
  if (!rules_of(now).cards())
    return refusal{CONFLICT, cards_switched_off()};
  const auto& referee = match.appointment();
  if ((!referee.account().empty() && referee.state() != REFUSED)
      || (match.has_sheet() && !match.sheet().from_clubs()))
    return refusal{CONFLICT,
                   phrase("sheet.cards-not-from-clubs",
                          "The referee or the league reports the cards for {match}. Send the "
                          "result without cards, and tell the league if a card is missing.",
                          {{"match", match_phrase(match.fixture())}})};
  const auto is_own = [&report](const Card& x) { return x.team() == report.team(); };
  if (!std::ranges::all_of(report.cards(), is_own))
    return refusal{FORBIDDEN, phrase("sheet.cards-of-opponents",
                                     "A club can only report the cards shown to its own players.")};
  MatchSheet sheet;
  sheet.set_number(report.number());
  sheet.set_from_clubs(true);
  *sheet.mutable_cards() = match.sheet().cards();
  *sheet.mutable_set_aside_cards() = match.sheet().set_aside_cards();
  use_continuing_keys(now, match, sheet);
  for (auto* cards : {sheet.mutable_cards(), sheet.mutable_set_aside_cards()})
    cards->erase(std::remove_if(cards->begin(), cards->end(), is_own), cards->end());
  sheet.mutable_cards()->MergeFrom(report.cards());
  if (auto wrong = check_cards(match.fixture(), sheet))
    return refusal{INVALID_ARGUMENT, *wrong};
  record_sheet(now, match, std::move(sheet), head, result);
  return std::nullopt;
}

// -- what the referee says ------------------------------------------------------------------------

decided<event> match_desk::decide(const state& now, const MatchReport& message,
                                  const header& head) {
  // Nobody is asked to referee in a season that the desk does not know.
  if (!now.known() && message.account().empty())
    return wait_for_season(now, message, head);
  auto found = find_match(now, message.number());
  if (!found)
    return tl::unexpected{found.error()};
  const auto& match = **found;
  const auto& fixture = match.fixture();
  if (!message.account().empty() && !is_referee(match, message.account()))
    return refuse(NOT_FOUND, not_appointed(message.account(), message.number()));
  if (!message.cards().empty() && !rules_of(now).cards() && awaits_division_settings(now))
    return wait_for_season(now, message, head);
  if (needs_mergers(now, match, head))
    return wait_for_whole_season(now, waiting_command(number_of<MatchReport>, message, head));
  if (!message.cards().empty() && !rules_of(now).cards())
    return refuse(CONFLICT, cards_switched_off());
  MatchSheet sheet;
  sheet.set_number(message.number());
  *sheet.mutable_cards() = message.cards();
  sheet.set_text(message.text());
  use_continuing_keys(now, match, sheet);
  if (auto wrong = check_cards(fixture, sheet))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (message.has_score())
    if (auto wrong = check_said(now, fixture, message.score(), message.goals(), head.time_ms))
      return tl::unexpected{*wrong};
  if (auto asked = ask_about_players(now, message, head))
    return std::move(*asked);
  decision<event> result;
  auto next = now;
  if (message.has_score()) {
    event::Reported said;
    said.set_number(message.number());
    said.set_referee(true);
    *said.mutable_report() = kept_report(now, match, message.score(), message.goals(), head);
    if (head.allows(4) && !message.account().empty()) {
      said.set_account(message.account());
      *said.mutable_teams() = teams_with_scorers(fixture, message);
    }
    if (head.allows(5) && !message.account().empty())
      said.set_date(fixture.date());
    add_report(std::move(said), next, result);
    send_later_scorers(match, message, head, result);
  }
  if (head.allows(4))
    *sheet.mutable_overruled_cards() = overruled_cards(match.sheet(), sheet.cards());
  if (head.allows(3))
    sheet.set_unread(sheet.text() == match.sheet().text()
                       ? match.sheet().unread()
                       : !sheet.text().empty() && !message.account().empty());
  const auto recorded = record_sheet(now, match, std::move(sheet), head, result);
  return std::move(result.answer_with(recorded));
}

decided<event> match_desk::decide(const state& now, const NoteAcknowledge& message, const header&) {
  auto found = find_match(now, message.number());
  if (!found)
    return tl::unexpected{found.error()};
  const auto& sheet = (*found)->sheet();
  decision<event> result;
  if (!sheet.unread())
    return result;
  if (sheet.text() != message.text())
    return refuse(CONFLICT, phrase("sheet.note-changed",
                                   "The referee has changed the note. Read the new note first."));
  event read;
  *read.mutable_sheet() = sheet;
  read.mutable_sheet()->clear_unread();
  return std::move(result.record(std::move(read)));
}

} // namespace touchline::actors
