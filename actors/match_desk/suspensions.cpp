#include "actors/match_desk/suspensions.hpp"

#include "actors/match_desk/desk_reports.hpp"
#include "messages/match_rules.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace touchline::actors {

namespace {

using state = MatchDeskState;

/// Players of a team are told apart by their keys, and those who are in no squad by their names.
template <class Player>
const std::string& id_of(const Player& x) {
  return x.player().empty() ? x.name() : x.player();
}

/// Matches in the order in which they are played.
using moment = std::tuple<std::string, std::string, uint32_t>;

moment when(const Fixture& x) {
  return {x.date(), x.time(), x.number()};
}

/// One that is missed by who may not play: it was played, or is going to be.
bool is_counted(const Fixture& x, const std::string& team) {
  return (x.home() == team || x.away() == team) && !x.date().empty()
         && (x.has_score() || is_scheduled(x));
}

/// When a suspension begins: behind its match, or before all matches of its day.
moment begin_of(const state& now, const Suspension& x) {
  return x.number() == 0 ? moment{x.date(), {}, 0}
                         : when(now.matches(static_cast<int>(x.number()) - 1).fixture());
}

/// Whether a match comes after the beginning of a suspension.
bool is_after_begin(const state& desk, const Suspension& x, const Fixture& match) {
  return when(match) > begin_of(desk, x)
         && std::ranges::count(x.already_played(), match.number()) == 0;
}

Suspension suspension_after(const Fixture& match, const Card& card, uint32_t matches,
                            const phrase& reason) {
  Suspension result;
  result.set_team(card.team());
  result.set_player(card.player());
  result.set_name(card.name());
  result.set_number(match.number());
  result.set_date(match.date());
  result.set_matches(matches);
  result.set_reason(reason);
  result.set_phrase(reason.json());
  return result;
}

std::vector<const DeskMatch*> matches_with_cards(const state& now) {
  std::vector<const DeskMatch*> result;
  for (auto& x : now.matches())
    if (!x.sheet().cards().empty() && x.fixture().state() != REMOVED)
      result.push_back(&x);
  std::ranges::sort(result, {}, [](auto* x) { return when(x->fixture()); });
  return result;
}

/// What follows from the cards alone.
std::vector<Suspension> suspensions_by_cards(const state& now) {
  const auto rules = rules_of(now);
  std::vector<Suspension> result;
  std::map<std::pair<std::string, std::string>, uint32_t> yellow;
  for (const auto* match : matches_with_cards(now))
    for (auto& card : match->sheet().cards()) {
      const auto& fixture = match->fixture();
      if (card.kind() == RED)
        result.push_back(suspension_after(
          fixture, card, rules.red_card_matches(),
          phrase("sheet.red-card", "red card on {date, date}", {{"date", fixture.date()}})));
      else if (card.kind() == SECOND_YELLOW)
        result.push_back(suspension_after(
          fixture, card, 1,
          phrase("sheet.sent-off", "sent off on {date, date}", {{"date", fixture.date()}})));
      else if (auto count = ++yellow[{card.team(), id_of(card)}];
               rules.yellow_cards() > 0 && count % rules.yellow_cards() == 0)
        result.push_back(suspension_after(
          fixture, card, 1,
          phrase(
            "sheet.yellow-cards",
            "reached {count, plural, one {# yellow card} other {# yellow cards}} on {date, date}",
            {{"count", count}, {"date", fixture.date()}})));
    }
  return result;
}

/// Matches of the team behind the beginning of a suspension, before another moment.
template <class Filter>
uint32_t count_matches(const state& now, const Suspension& x, const Filter& is_meant) {
  return static_cast<uint32_t>(std::ranges::count_if(now.matches(), [&](const DeskMatch& match) {
    return is_counted(match.fixture(), x.team()) && is_after_begin(now, x, match.fixture())
           && is_meant(match.fixture());
  }));
}

bool is_registered(const state& now, const std::string& team, const LinedPlayer& player) {
  return std::ranges::any_of(now.registrations(), [&](const Registration& x) {
    return x.state() == REGISTERED && x.team() == team && x.player() == player.player();
  });
}

} // namespace

std::vector<Suspension> suspensions_of(const state& now) {
  auto result = rules_of(now).cards() ? suspensions_by_cards(now) : std::vector<Suspension>{};
  for (auto& decided : now.suspensions()) {
    if (decided.number() > 0)
      std::erase_if(result, [&decided](const Suspension& x) {
        return x.number() == decided.number() && x.team() == decided.team()
               && id_of(x) == id_of(decided);
      });
    result.push_back(decided);
  }
  for (auto& x : result) {
    const auto over = count_matches(now, x, [](const Fixture& match) { return match.has_score(); });
    x.set_left(x.matches() - std::min(x.matches(), over));
  }
  std::ranges::stable_sort(result, {}, [&now](auto& x) { return begin_of(now, x); });
  return result;
}

void exempt_played_matches(const state& desk, Suspension& suspension) {
  for (auto& match : desk.matches())
    if (const auto& x = match.fixture();
        x.has_score() && is_counted(x, suspension.team()) && is_after_begin(desk, suspension, x))
      suspension.add_already_played(x.number());
}

void drop_outdated_exemptions(state& desk) {
  for (auto& suspension : *desk.mutable_suspensions()) {
    auto is_outdated = [&](uint32_t number) {
      const auto found = find_match(desk, number);
      return !found
             || (!(*found)->fixture().has_score()
                 && (*found)->fixture().date() > suspension.date());
    };
    auto& exempt = *suspension.mutable_already_played();
    exempt.erase(std::remove_if(exempt.begin(), exempt.end(), is_outdated), exempt.end());
  }
}

phrase reason_against(const state& now, const std::vector<Suspension>& all, const Fixture& match,
                      const std::string& team, const LinedPlayer& player) {
  for (auto& x : all) {
    if (x.team() != team || id_of(x) != id_of(player) || !is_after_begin(now, x, match))
      continue;
    const auto before
      = count_matches(now, x, [&match](const Fixture& other) { return when(other) < when(match); });
    if (before < x.matches())
      return x.reason().empty() ? phrase("sheet.suspended", "suspended")
                                : phrase::restored(x.reason(), x.phrase());
  }
  if (rules_of(now).registration() && !is_registered(now, team, player))
    return phrase("sheet.not-registered", "not registered");
  return {};
}

LineUp line_up_of(const state& now, const std::vector<Suspension>& all, const DeskMatch& match,
                  bool away) {
  LineUp result;
  const auto& fixture = match.fixture();
  result.set_number(fixture.number());
  result.set_team(away ? fixture.away() : fixture.home());
  *result.mutable_players() = away ? match.away_players() : match.home_players();
  for (auto& x : *result.mutable_players()) {
    const auto reason = reason_against(now, all, fixture, result.team(), x);
    x.set_barred(reason);
    x.set_phrase(reason.json());
  }
  return result;
}

} // namespace touchline::actors
