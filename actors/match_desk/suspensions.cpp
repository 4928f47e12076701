#include "actors/match_desk/suspensions.hpp"

#include "actors/match_desk/desk_links.hpp"
#include "actors/match_desk/desk_reports.hpp"
#include "messages/match_rules.hpp"
#include "messages/shown_people.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::actors {

namespace {

/// Whether a suspended player misses this match: it was played, or is going to be.
bool is_counted(const Fixture& x, const std::string& team) {
  return (x.home() == team || x.away() == team) && !x.date().empty()
         && (x.has_score() || is_scheduled(x));
}

/// A name that was typed without a key also matches the squad's player of that name.
template <class First, class Second>
bool is_same_player(const First& a, const Second& b) {
  return a.player().empty() || b.player().empty() ? folded_name(a.name()) == folded_name(b.name())
                                                  : a.player() == b.player();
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

Suspension suspension_for_sending_off(const Fixture& match, const Card& card,
                                      const DeskRules& rules) {
  if (card.kind() == RED)
    return suspension_after(
      match, card, rules.red_card_matches(),
      phrase("sheet.red-card", "red card on {date, date}", {{"date", match.date()}}));
  return suspension_after(
    match, card, 1, phrase("sheet.sent-off", "sent off on {date, date}", {{"date", match.date()}}));
}

Suspension suspension_for_yellow_cards(const Fixture& match, const Card& card, uint32_t count) {
  return suspension_after(
    match, card, 1,
    phrase("sheet.yellow-cards",
           "reached {count, plural, one {# yellow card} other {# yellow cards}} on {date, date}",
           {{"count", count}, {"date", match.date()}}));
}

struct booked_player {
  /// Their first card that has a key, or else their first card.
  const Card* card = nullptr;
  uint32_t yellow_cards = 0;
};

/// Returns how many yellow cards the player now has.
uint32_t add_yellow_card(std::vector<booked_player>& team, const Card& card) {
  const auto known
    = std::ranges::find_if(team, [&card](const auto& x) { return is_same_player(*x.card, card); });
  auto& player = known == team.end() ? team.emplace_back(booked_player{&card}) : *known;
  if (player.card->player().empty())
    player.card = &card;
  return ++player.yellow_cards;
}

std::set<std::string_view> teams_at(const MatchDeskState& desk) {
  std::set<std::string_view> teams;
  if (const auto* cup = own_cup(desk))
    teams.insert(cup->teams().begin(), cup->teams().end());
  for (const auto& x : desk.matches())
    teams.insert({x.fixture().home(), x.fixture().away()});
  return teams;
}

const Fixture* find_shared_match(const MatchDeskState& desk, const Suspension::OtherMatch& x) {
  const auto record = std::ranges::find(desk.shared(), x.league(), &SharedRecord::league);
  if (record == desk.shared().end())
    return nullptr;
  const auto at = std::ranges::find(record->matches(), x.number(),
                                    [](const auto& match) { return match.fixture().number(); });
  return at == record->matches().end() ? nullptr : &at->fixture();
}

} // namespace

bool discipline::competition::has_team(const std::string& team) const {
  return std::ranges::any_of(matches, [&team](const match_record& x) {
    return x.fixture->home() == team || x.fixture->away() == team;
  });
}

bool discipline::competition::is_pooled(bool for_yellow_cards) const {
  return !is_cup || rules.suspension_scope() == ALL_COMPETITIONS
         || (rules.suspension_scope() == RED_CARDS_IN_ALL && !for_yellow_cards);
}

discipline::moment discipline::when(size_t place, const Fixture& match) const {
  return {match.date(), match.time(), competitions_[place].key, match.number()};
}

/// After its match, or before all matches of its date.
discipline::moment discipline::begin_of(const ban& x) const {
  const auto& all = competitions_[x.origin].matches;
  const auto number = x.suspension.number();
  const auto at = std::ranges::lower_bound(
    all, number, {}, [](const match_record& match) { return match.fixture->number(); });
  if (at == all.end() || at->fixture->number() != number)
    return {x.suspension.date(), {}, {}, 0};
  return when(x.origin, *at->fixture);
}

bool discipline::applies_in(const ban& x, size_t place) const {
  return place == x.origin
         || (!x.suspension.this_competition_only()
             && competitions_[x.origin].is_pooled(x.is_for_yellow_cards)
             && competitions_[place].is_pooled(x.is_for_yellow_cards));
}

bool discipline::is_after_begin(const ban& x, size_t place, const Fixture& match) const {
  if (when(place, match) <= begin_of(x))
    return false;
  if (place == x.origin)
    return std::ranges::count(x.suspension.already_played(), match.number()) == 0;
  return std::ranges::none_of(x.suspension.played_elsewhere(), [&](const auto& played) {
    return played.league() == competitions_[place].key && played.number() == match.number();
  });
}

template <class Filter>
uint32_t discipline::count_matches(const ban& x, const Filter& is_meant) const {
  uint32_t count = 0;
  for (size_t place = 0; place < competitions_.size(); ++place)
    if (applies_in(x, place))
      for (const auto& match : competitions_[place].matches)
        if (is_counted(*match.fixture, x.suspension.team())
            && is_after_begin(x, place, *match.fixture) && is_meant(place, *match.fixture))
          ++count;
  return count;
}

/// Cards that add up across competitions have the limit of the team's division.
uint32_t discipline::yellow_card_limit(size_t place, const std::string& team) const {
  if (competitions_[place].is_pooled(true))
    for (size_t first = 0; first < place; ++first)
      if (const auto& x = competitions_[first];
          x.is_pooled(true) && x.rules.cards() && x.has_team(team))
        return x.rules.yellow_cards();
  return competitions_[place].rules.yellow_cards();
}

void discipline::add_competitions(const MatchDeskState& desk) {
  competition own{desk.league(), own_cup(desk) != nullptr, rules_of(desk), {}, &desk.suspensions()};
  for (const auto& x : desk.matches())
    own.matches.push_back({&x.fixture(), &x.sheet().cards()});
  competitions_.push_back(std::move(own));
  for (const auto& record : desk.shared()) {
    competition other{
      record.league(), record.cup(), record.rules(), {}, &record.decided().suspensions()};
    for (const auto& x : record.matches())
      other.matches.push_back({&x.fixture(), &x.cards()});
    competitions_.push_back(std::move(other));
  }
  std::ranges::sort(competitions_, {}, [](const competition& x) {
    return std::pair{x.is_cup, x.key};
  });
  own_ = static_cast<size_t>(
    std::ranges::find(competitions_, &desk.suspensions(), &competition::decided)
    - competitions_.begin());
}

void discipline::add_bans_for_cards() {
  std::vector<std::pair<size_t, match_record>> with_cards;
  for (size_t place = 0; place < competitions_.size(); ++place)
    if (competitions_[place].rules.cards())
      for (const auto& x : competitions_[place].matches)
        if (!x.cards->empty() && x.fixture->state() != REMOVED)
          with_cards.emplace_back(place, x);
  std::ranges::sort(with_cards, {},
                    [this](const auto& x) { return when(x.first, *x.second.fixture); });
  // By competition and team. The pooled competitions share the empty key.
  std::map<std::pair<std::string_view, std::string_view>, std::vector<booked_player>> yellow;
  for (const auto& [place, match] : with_cards) {
    const auto& here = competitions_[place];
    const auto pool = here.is_pooled(true) ? std::string_view{} : here.key;
    for (const auto& card : *match.cards) {
      if (card.kind() != YELLOW) {
        bans_.push_back({suspension_for_sending_off(*match.fixture, card, here.rules), place});
        continue;
      }
      const auto count = add_yellow_card(yellow[{pool, card.team()}], card);
      if (const auto limit = yellow_card_limit(place, card.team()); limit > 0 && count % limit == 0)
        bans_.push_back({suspension_for_yellow_cards(*match.fixture, card, count), place, true});
    }
  }
}

void discipline::add_decided_bans(size_t place) {
  for (const auto& decided : *competitions_[place].decided) {
    if (decided.number() > 0)
      std::erase_if(bans_, [&](const ban& x) {
        return x.origin == place && x.suspension.number() == decided.number()
               && x.suspension.team() == decided.team() && is_same_player(x.suspension, decided);
      });
    bans_.push_back({decided, place});
  }
}

discipline::discipline(const MatchDeskState& desk) {
  add_competitions(desk);
  add_bans_for_cards();
  for (size_t place = 0; place < competitions_.size(); ++place)
    add_decided_bans(place);
  const auto teams = teams_at(desk);
  std::erase_if(bans_, [&](const ban& x) {
    return x.origin != own_ && (!applies_in(x, own_) || !teams.contains(x.suspension.team()));
  });
  for (auto& x : bans_) {
    const auto served
      = count_matches(x, [](size_t, const Fixture& match) { return match.has_score(); });
    x.suspension.set_left(x.suspension.matches() - std::min(x.suspension.matches(), served));
    if (x.origin != own_)
      x.suspension.set_league(std::string{competitions_[x.origin].key});
  }
  std::ranges::stable_sort(bans_, {}, [this](const ban& x) { return begin_of(x); });
}

const Suspension* discipline::against(const Fixture& match, const std::string& team,
                                      const LinedPlayer& player) const {
  const auto is_earlier
    = [&](size_t place, const Fixture& other) { return when(place, other) < when(own_, match); };
  for (const auto& x : bans_)
    if (x.suspension.team() == team && is_same_player(x.suspension, player)
        && is_after_begin(x, own_, match) && count_matches(x, is_earlier) < x.suspension.matches())
      return &x.suspension;
  return nullptr;
}

bool discipline::applies_in_a_division(const ban& x) const {
  for (size_t place = 0; place < competitions_.size(); ++place)
    if (!competitions_[place].is_cup && applies_in(x, place)
        && competitions_[place].has_team(x.suspension.team()))
      return true;
  return false;
}

void discipline::exempt_played_matches(Suspension& suspension) const {
  const ban begun{suspension, own_};
  for (size_t place = 0; place < competitions_.size(); ++place)
    for (const auto& match : competitions_[place].matches) {
      const auto& x = *match.fixture;
      if (!x.has_score() || !is_counted(x, suspension.team()) || !is_after_begin(begun, place, x))
        continue;
      if (place == own_) {
        suspension.add_already_played(x.number());
        continue;
      }
      auto& other = *suspension.add_played_elsewhere();
      other.set_league(std::string{competitions_[place].key});
      other.set_number(x.number());
    }
}

void drop_outdated_exemptions(MatchDeskState& desk) {
  for (auto& suspension : *desk.mutable_suspensions()) {
    const auto is_outdated = [&suspension](const Fixture* match) {
      return !match || (!match->has_score() && match->date() > suspension.date());
    };
    const auto is_own_outdated = [&](uint32_t number) {
      const auto found = find_match(desk, number);
      return is_outdated(found ? &(*found)->fixture() : nullptr);
    };
    const auto is_other_outdated
      = [&](const Suspension::OtherMatch& x) { return is_outdated(find_shared_match(desk, x)); };
    auto& own = *suspension.mutable_already_played();
    own.erase(std::remove_if(own.begin(), own.end(), is_own_outdated), own.end());
    auto& others = *suspension.mutable_played_elsewhere();
    others.erase(std::remove_if(others.begin(), others.end(), is_other_outdated), others.end());
  }
}

} // namespace touchline::actors
