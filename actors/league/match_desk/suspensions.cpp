#include "actors/league/match_desk/suspensions.hpp"

#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/privacy/shown_people.hpp"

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

/// Whether this kind of suspension counts beyond the competition that has these rules.
bool is_in_scope(const DeskRules& rules, bool for_yellow_cards) {
  return rules.suspension_scope() == ALL_COMPETITIONS
         || (rules.suspension_scope() == RED_CARDS_IN_ALL && !for_yellow_cards);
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

/// Counts each person's yellow cards. The cards must outlive it.
class yellow_cards {
public:
  /// A name that was typed without a key stands for the team's player of that name.
  void note_key(const Card& card) {
    if (!card.player().empty() && !is_removed_name(card.name()))
      keys_.try_emplace({card.team(), folded_name(card.name())}, card.player());
  }

  /// Empty if no card gives it.
  std::string_view key_of(const Card& card) const {
    if (!card.player().empty())
      return card.player();
    const auto at = keys_.find({card.team(), folded_name(card.name())});
    return at == keys_.end() ? std::string_view{} : at->second;
  }

  /// The first key under which a person was booked in a competition.
  std::string_view first_key(size_t place, std::string_view person, std::string_view key) {
    return first_keys_.try_emplace({place, person}, key).first->second;
  }

  /// Returns how many the person now has. `id` is empty for a player without a key.
  uint32_t add(std::string_view pool, std::string_view id, const Card& card) {
    return ++counts_[{pool,
                      id.empty() ? card.team() + '/' + folded_name(card.name()) : std::string{id}}];
  }

private:
  std::map<std::pair<std::string_view, std::string>, std::string_view> keys_;
  std::map<std::pair<size_t, std::string_view>, std::string_view> first_keys_;
  std::map<std::pair<std::string_view, std::string>, uint32_t> counts_;
};

std::set<std::string> teams_at(const MatchDeskState& desk) {
  std::set<std::string> teams;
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

/// The new team's matches count from the day after a transfer.
const std::string& discipline::ban::team_on(const std::string& date) const {
  const auto* team = moves.empty() ? &suspension.team() : &first_team;
  for (const auto* move : moves)
    if (date > move->date())
      team = &move->to_team();
  return *team;
}

bool discipline::competition::has_team(const std::string& team) const {
  return std::ranges::any_of(matches, [&team](const match_record& x) {
    return x.fixture->home() == team || x.fixture->away() == team;
  });
}

bool discipline::competition::is_pooled(bool for_yellow_cards) const {
  return !is_cup || is_in_scope(rules, for_yellow_cards);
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
  const auto& origin = competitions_[x.origin];
  if (place == x.origin)
    return true;
  if (!origin.is_cup && !competitions_[place].is_cup)
    return !x.suspension.this_competition_only() || people_.is_linked(x.suspension.player());
  return !x.suspension.this_competition_only() && origin.is_pooled(x.is_for_yellow_cards)
         && competitions_[place].is_pooled(x.is_for_yellow_cards);
}

/// Between two divisions, the scope of the one in which it was incurred decides.
bool discipline::reaches_other_teams(const ban& x) const {
  const auto& origin = competitions_[x.origin];
  return x.origin == own_ || origin.is_cup || competitions_[own_].is_cup
         || (!x.suspension.this_competition_only()
             && is_in_scope(origin.rules, x.is_for_yellow_cards));
}

/// Without a key, a name identifies a player only within a team that they have played for.
bool discipline::is_same_person(const Suspension& x, const std::string& team,
                                const std::string& key, const std::string& name) const {
  if (!x.player().empty() && !key.empty())
    return people_.person_of(x.player()) == people_.person_of(key);
  return (x.team() == team || people_.has_moved_with(key, x.team()))
         && folded_name(x.name()) == folded_name(name);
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
      for (const auto& match : competitions_[place].matches) {
        const auto& fixture = *match.fixture;
        const auto& team = x.team_on(fixture.date());
        // A new team's match on the day of the offence was not missed because of it.
        const bool is_too_soon
          = !x.moves.empty() && team != x.first_team && fixture.date() <= x.suspension.date();
        if (is_counted(fixture, team) && !is_too_soon && is_after_begin(x, place, fixture)
            && is_meant(place, fixture))
          ++count;
      }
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
  yellow_cards yellow;
  for (const auto& [place, match] : with_cards)
    for (const auto& card : *match.cards)
      yellow.note_key(card);
  for (const auto& [place, match] : with_cards) {
    const auto& here = competitions_[place];
    // The pooled competitions share the empty key.
    const auto pool = here.is_pooled(true) ? std::string_view{} : here.key;
    for (const auto& card : *match.cards) {
      if (card.kind() != YELLOW) {
        bans_.push_back({suspension_for_sending_off(*match.fixture, card, here.rules), place});
        continue;
      }
      const auto key = yellow.key_of(card);
      if (key.empty() && is_removed_name(card.name()))
        continue;
      const auto person = people_.person_of(key);
      const auto count = yellow.add(
        pool, is_in_scope(here.rules, true) ? person : yellow.first_key(place, person, key), card);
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
               && is_same_person(x.suspension, decided.team(), decided.player(), decided.name());
      });
    bans_.push_back({decided, place});
  }
}

/// The old team goes on serving it if the new one has no matches in which it applies.
void discipline::follow_transfers(ban& x) const {
  const auto moves = people_.moves_of(x.suspension.player());
  const auto& team = x.suspension.team();
  auto first = std::ranges::find(moves, team, &PlayerMove::from_team);
  for (auto at = first; at != moves.end(); ++at)
    if ((*at)->to_team() == team && (*at)->date() <= x.suspension.date())
      first = at + 1;
  for (auto at = first; at != moves.end(); ++at)
    for (size_t place = 0; place < competitions_.size(); ++place)
      if (applies_in(x, place) && competitions_[place].has_team((*at)->to_team())) {
        x.moves.push_back(*at);
        break;
      }
  if (x.moves.empty())
    return;
  x.first_team = team;
  x.suspension.set_team(x.moves.back()->to_team());
}

discipline::discipline(const MatchDeskState& desk)
  : people_{desk.people()},
    own_teams_{teams_at(desk)} {
  add_competitions(desk);
  add_bans_for_cards();
  for (size_t place = 0; place < competitions_.size(); ++place)
    add_decided_bans(place);
  std::erase_if(bans_, [this](const ban& x) {
    return x.origin != own_
           && (!applies_in(x, own_)
               || (!own_teams_.contains(x.suspension.team())
                   && !people_.is_linked(x.suspension.player())));
  });
  for (auto& x : bans_) {
    follow_transfers(x);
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
  if (player.player().empty() && is_removed_name(player.name()))
    return nullptr;
  for (const auto& x : bans_) {
    if (!is_same_person(x.suspension, team, player.player(), player.name())
        || (x.suspension.player().empty() && is_removed_name(player.name())))
      continue;
    const bool is_serving_team = x.team_on(match.date()) == team;
    if (!is_serving_team && player.player() != x.suspension.player() && !reaches_other_teams(x))
      continue;
    // The person's other teams must wait until the day after the last match that is missed.
    const auto is_earlier = [&](size_t place, const Fixture& other) {
      return is_serving_team ? when(place, other) < when(own_, match) : other.date() < match.date();
    };
    if (is_after_begin(x, own_, match) && count_matches(x, is_earlier) < x.suspension.matches())
      return &x.suspension;
  }
  return nullptr;
}

bool is_outstanding(const Suspension& x) {
  return x.left() > 0 && !is_removed_name(x.name());
}

std::vector<Suspension> discipline::running(const std::string& team) const {
  std::vector<Suspension> all;
  for (const auto& ban : bans_) {
    const auto& x = ban.suspension;
    if (!is_outstanding(x))
      continue;
    if (team.empty() ? ban.origin == own_ || own_teams_.contains(x.team()) : x.team() == team)
      all.push_back(x);
    if (team.empty() || !people_.is_linked(x.player()))
      continue;
    for (const auto& key : people_.ids_of(x.player()))
      if (people_.plays_for(key, team)
          && (key == x.player() ? x.team() != team : reaches_other_teams(ban))) {
        auto& listed = all.emplace_back(x);
        listed.set_team(team);
        listed.set_player(key);
      }
  }
  return all;
}

bool discipline::has_left(const ban& x) const {
  return !own_teams_.contains(x.suspension.team()) && (x.origin != own_ || !x.moves.empty());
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
