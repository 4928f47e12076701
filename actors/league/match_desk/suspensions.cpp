#include "actors/league/match_desk/suspensions.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/departed_teams.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "actors/league/match_desk/yellow_cards.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/privacy/shown_people.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::actors {

namespace {

bool is_match_for(const Fixture& x, const std::string& team) {
  return x.home() == team || x.away() == team;
}

/// Whether a suspended player misses this match: it was played, or is going to be.
bool is_counted(const SharedRecord::Match& match, const std::string& team) {
  const auto& x = match.fixture();
  return is_match_for(x, team) && !x.date().empty() && (x.has_score() || is_scheduled(x))
         && std::ranges::count(match.unserved_by(), team) == 0;
}

bool has_team(const SharedRecord& competition, const std::string& team) {
  return std::ranges::any_of(competition.matches(),
                             [&team](const auto& x) { return is_match_for(x.fixture(), team); });
}

/// Null if the competition has no such match.
const SharedRecord::Match* record_numbered(const SharedRecord& competition, uint32_t number) {
  const auto& all = competition.matches();
  const auto at
    = std::ranges::lower_bound(all, number, {}, [](const auto& x) { return x.fixture().number(); });
  return at == all.end() || at->fixture().number() != number ? nullptr : &*at;
}

const Fixture* match_numbered(const SharedRecord& competition, uint32_t number) {
  const auto* match = record_numbered(competition, number);
  return match ? &match->fixture() : nullptr;
}

/// Whether this kind of suspension counts beyond the competition that has these rules.
bool is_in_scope(const DeskRules& rules, bool for_yellow_cards) {
  return rules.suspension_scope() == ALL_COMPETITIONS
         || (rules.suspension_scope() == RED_CARDS_IN_ALL && !for_yellow_cards);
}

/// Whether it is one of the competitions across which this kind of suspension counts.
bool is_pooled(const SharedRecord& competition, bool for_yellow_cards) {
  return !competition.cup()
         || (is_in_scope(competition.rules(), for_yellow_cards)
             && !(for_yellow_cards && competition.separate_yellow_cards()));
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

Suspension suspension_for_yellow_cards(const Fixture& match, const Card& card, uint32_t count,
                                       uint32_t matches) {
  return suspension_after(
    match, card, matches,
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

  /// Returns how many the person now has. `id` is empty for a player without a key. The first card
  /// after a reset starts a new count.
  uint32_t add(std::string_view pool, std::string_view id, const Card& card, bool is_after_reset) {
    auto& tally = tallies_[{pool, id.empty() ? card.team() + '/' + folded_name(card.name())
                                             : std::string{id}}];
    if (is_after_reset && !tally.was_reset)
      tally = {0, true};
    return ++tally.cards;
  }

private:
  struct card_tally {
    uint32_t cards = 0;
    bool was_reset = false;
  };

  std::map<std::pair<std::string_view, std::string>, std::string_view> keys_;
  std::map<std::pair<size_t, std::string_view>, std::string_view> first_keys_;
  std::map<std::pair<std::string_view, std::string>, card_tally> tallies_;
};

std::set<std::string> teams_at(const MatchDeskState& desk) {
  std::set<std::string> teams;
  if (const auto* cup = own_cup(desk))
    teams.insert(cup->teams().begin(), cup->teams().end());
  for (const auto& x : desk.link().moved_teams())
    teams.insert(x.team());
  for (const auto& x : desk.matches())
    teams.insert({x.fixture().home(), x.fixture().away()});
  return teams;
}

const Fixture* find_any_match(const MatchDeskState& desk, std::string_view league,
                              uint32_t number) {
  if (league == desk.league()) {
    const auto found = find_match(desk, number);
    return found ? &(*found)->fixture() : nullptr;
  }
  const auto record = std::ranges::find(desk.shared(), league, &SharedRecord::league);
  return record == desk.shared().end() ? nullptr : match_numbered(*record, number);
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

void discipline::ban::move_on(const PlayerMove& move) {
  if (moves.empty())
    first_team = suspension.team();
  moves.push_back(&move);
  suspension.set_team(move.to_team());
}

discipline::moment discipline::when(size_t place, const Fixture& match) const {
  return {match.date(), match.time(), competitions_[place]->league(), match.number()};
}

/// After its match, or before all matches of its date.
discipline::moment discipline::begin_of(const ban& x) const {
  const auto* match = match_numbered(*competitions_[x.origin], x.suspension.number());
  return match ? when(x.origin, *match) : moment{x.suspension.date(), {}, {}, 0};
}

/// Whether its team has moved between divisions that this desk knows, and so is in several.
bool discipline::has_moved(const ban& x) const {
  return division_after_move(desk_, x.suspension.team()) != nullptr;
}

bool discipline::applies_in(const ban& x, size_t place) const {
  const auto& origin = *competitions_[x.origin];
  const auto& other = *competitions_[place];
  if (place == x.origin)
    return true;
  if (!origin.cup() && !other.cup())
    return !x.suspension.this_competition_only() || people_.is_linked(x.suspension.player())
           || has_moved(x);
  return !x.suspension.this_competition_only() && is_pooled(origin, x.is_for_yellow_cards)
         && is_pooled(other, x.is_for_yellow_cards);
}

/// Between two divisions, the scope of the one in which it was incurred decides.
bool discipline::reaches_other_teams(const ban& x) const {
  const auto& origin = *competitions_[x.origin];
  return x.origin == own_ || origin.cup() || own_record_->cup()
         || (!x.suspension.this_competition_only()
             && is_in_scope(origin.rules(), x.is_for_yellow_cards));
}

/// Without a key, a name identifies a player only within a team that they have played for. So it
/// does with a key from another team that was merged into this one.
bool discipline::is_same_person(const Suspension& x, const std::string& team,
                                const std::string& key, const std::string& name) const {
  if (!x.player().empty() && !key.empty())
    return people_.person_of(x.player()) == people_.person_of(key)
           || (x.team() == team && !people_.is_linked(x.player())
               && !people_.plays_for(x.player(), team) && people_.plays_for(key, team)
               && folded_name(x.name()) == folded_name(name));
  return (x.team() == team || people_.has_moved_with(key, x.team()))
         && folded_name(x.name()) == folded_name(name);
}

bool discipline::is_after_begin(const ban& x, size_t place, const Fixture& match) const {
  if (when(place, match) <= begin_of(x))
    return false;
  if (place == x.origin)
    return std::ranges::count(x.suspension.already_played(), match.number()) == 0;
  return std::ranges::none_of(x.suspension.played_elsewhere(), [&](const auto& played) {
    return played.league() == competitions_[place]->league() && played.number() == match.number();
  });
}

template <class Filter>
uint32_t discipline::count_matches(const ban& x, const Filter& is_meant) const {
  uint32_t count = 0;
  for (size_t place = 0; place < competitions_.size(); ++place)
    if (applies_in(x, place))
      for (const auto& match : competitions_[place]->matches()) {
        const auto& fixture = match.fixture();
        const auto& team = x.team_on(fixture.date());
        // A new team's match on the day of the offence was not missed because of it.
        const bool is_too_soon
          = !x.moves.empty() && team != x.first_team && fixture.date() <= x.suspension.date();
        if (is_counted(match, team) && !is_too_soon && is_after_begin(x, place, fixture)
            && is_meant(place, fixture))
          ++count;
      }
  return count;
}

/// Null if the team had no result in the competition by then.
const discipline::match_record* discipline::last_played(size_t place, const std::string& team,
                                                        const moment& before) const {
  const match_record* last = nullptr;
  for (const auto& match : competitions_[place]->matches())
    if (const auto& x = match.fixture();
        x.has_score() && is_match_for(x, team) && when(place, x) < before
        && (!last || when(place, last->fixture()) < when(place, x)))
      last = &match;
  return last;
}

/// A cup's cards that add up across competitions have the rules of the division in which the team
/// played last. If it has none that records cards, those of its first cup apply.
discipline::card_rules discipline::rules_for_card(size_t place, const match_record& match,
                                                  const std::string& team) const {
  card_rules found{place, match.phase() == SharedRecord::AFTER_RESET};
  if (!competitions_[place]->cup() || !is_pooled(*competitions_[place], true))
    return found;
  moment latest;
  for (size_t other = 0; other < place; ++other) {
    const auto& x = *competitions_[other];
    if (!is_pooled(x, true) || !x.rules().cards() || !has_team(x, team))
      continue;
    const auto* last = x.cup() ? nullptr : last_played(other, team, when(place, match.fixture()));
    if (last && when(other, last->fixture()) > latest) {
      latest = when(other, last->fixture());
      found = {other, last->phase() != SharedRecord::BEFORE_RESET};
    } else if (found.place == place) {
      found = {other, false};
    }
  }
  return found;
}

void discipline::add_competitions() {
  competitions_.push_back(own_record_.get());
  for (const auto& record : desk_.shared())
    competitions_.push_back(&record);
  std::ranges::sort(competitions_, {}, [](const SharedRecord* x) {
    return std::pair{x->cup(), std::string_view{x->league()}};
  });
  own_ = static_cast<size_t>(std::ranges::find(competitions_, own_record_.get())
                             - competitions_.begin());
  for (const auto* competition : competitions_)
    for (const auto& x : competition->decided().left())
      left_on_.emplace(x.team(), x.date());
}

void discipline::add_bans_for_cards() {
  std::vector<std::pair<size_t, const match_record*>> with_cards;
  for (size_t place = 0; place < competitions_.size(); ++place)
    if (competitions_[place]->rules().cards())
      for (const auto& x : competitions_[place]->matches())
        if (!x.cards().empty() && x.fixture().state() != REMOVED)
          with_cards.emplace_back(place, &x);
  std::ranges::sort(with_cards, {},
                    [this](const auto& x) { return when(x.first, x.second->fixture()); });
  yellow_cards yellow;
  for (const auto& [place, match] : with_cards)
    for (const auto& card : match->cards())
      yellow.note_key(card);
  for (const auto& [place, match] : with_cards) {
    const auto& here = *competitions_[place];
    // The pooled competitions share the empty key.
    const auto pool = is_pooled(here, true) ? std::string_view{} : here.league();
    for (const auto& card : match->cards()) {
      if (card.kind() != YELLOW) {
        bans_.push_back({suspension_for_sending_off(match->fixture(), card, here.rules()), place});
        continue;
      }
      const auto key = yellow.key_of(card);
      if (key.empty() && is_removed_name(card.name()))
        continue;
      const auto person = people_.person_of(key);
      const auto id
        = is_in_scope(here.rules(), true) ? person : yellow.first_key(place, person, key);
      const auto judged = rules_for_card(place, *match, card.team());
      const auto count = yellow.add(pool, id, card, judged.is_after_reset);
      if (const auto matches
          = matches_for_yellow_cards(competitions_[judged.place]->rules(), count))
        bans_.push_back(
          {suspension_for_yellow_cards(match->fixture(), card, count, matches), place, true});
    }
  }
}

void discipline::add_decided_bans(size_t place) {
  for (const auto& decided : competitions_[place]->decided().suspensions()) {
    if (decided.number() > 0)
      std::erase_if(bans_, [&](const ban& x) {
        return x.origin == place && x.suspension.number() == decided.number()
               && is_same_person(x.suspension, decided.team(), decided.player(), decided.name());
      });
    bans_.push_back({decided, place});
  }
}

/// The old team goes on serving it if the new one has no matches in which it applies.
void discipline::follow_transfers(ban& x, const std::string& key, const std::string& since) const {
  const auto moves = people_.moves_of(key);
  const auto team = x.suspension.team();
  auto first = std::ranges::find(moves, team, &PlayerMove::from_team);
  for (auto at = first; at != moves.end(); ++at)
    if ((*at)->to_team() == team && (*at)->date() <= since)
      first = at + 1;
  for (auto at = first; at != moves.end(); ++at)
    for (size_t place = 0; place < competitions_.size(); ++place)
      if (applies_in(x, place) && has_team(*competitions_[place], (*at)->to_team())) {
        x.move_on(**at);
        break;
      }
}

/// Whether a key is registered or has had a card this season.
bool discipline::is_in_use(const other_entry& entry) const {
  const auto is_named = [&entry](const auto& x) { return x.player() == entry.key; };
  const auto has_card
    = [&](const match_record& x) { return std::ranges::any_of(x.cards(), is_named); };
  return std::ranges::any_of(desk_.registrations(), is_named)
         || std::ranges::any_of(competitions_, [&](const SharedRecord* x) {
              return std::ranges::any_of(x->registered().registrations(), is_named)
                     || std::ranges::any_of(x->matches(), has_card);
            });
}

/// In the order in which they were merged. A key that was merged before the suspension may be from
/// a team that the person left long ago, so it counts only if it is still in use.
std::vector<discipline::other_entry> discipline::other_entries(const ban& x,
                                                               int64_t merged_by_ms) const {
  const auto& player = x.suspension.player();
  const auto& left_on = left_on_.at(x.suspension.team());
  const auto& since
    = left_on.empty() ? x.suspension.date() : std::min(left_on, x.suspension.date());
  std::set<std::string> teams;
  for (size_t place = 0; place < competitions_.size(); ++place)
    if (!competitions_[place]->cup() && applies_in(x, place))
      for (const auto& match : competitions_[place]->matches())
        teams.insert({match.fixture().home(), match.fixture().away()});
  teams.erase(x.suspension.team());
  std::vector<other_entry> all;
  for (const auto& key : people_.ids_of(player))
    for (const auto& team : teams) {
      if (key == player || !people_.plays_for(key, team))
        continue;
      other_entry entry{std::max(people_.first_merged_ms(player), people_.first_merged_ms(key)),
                        key, team};
      if (entry.merged_ms <= merged_by_ms
          && (local_date(entry.merged_ms, desk_.time_zone()) >= since || is_in_use(entry)))
        all.push_back(std::move(entry));
    }
  std::ranges::stable_sort(all, {}, &other_entry::merged_ms);
  return all;
}

/// Empty if the team has played no match that serves a suspension.
std::string discipline::last_match_date(const std::string& team) const {
  std::string last;
  for (const auto* competition : competitions_)
    for (const auto& match : competition->matches())
      if (match.fixture().has_score() && is_counted(match, team))
        last = std::max(last, match.fixture().date());
  return last;
}

/// The next team's matches count once the two keys are merged and the old team has played its last.
void discipline::follow_to_next_team(ban& x, int64_t merged_by_ms) {
  if (!left_on_.contains(x.suspension.team()) || !people_.is_linked(x.suspension.player()))
    return;
  for (const auto& entry : other_entries(x, merged_by_ms)) {
    if (!left_on_.contains(x.suspension.team()))
      return;
    auto& step = steps_to_next_teams_.emplace_back();
    step.set_player(entry.key);
    step.set_date(std::max(local_date(entry.merged_ms, desk_.time_zone()),
                           last_match_date(x.suspension.team())));
    // The person may have been transferred since.
    const auto transfers = people_.moves_of(entry.key);
    const auto later = std::ranges::find_if(
      transfers, [&step](const PlayerMove* move) { return move->date() > step.date(); });
    step.set_to_team(later == transfers.end() ? entry.team : (*later)->from_team());
    x.move_on(step);
    follow_transfers(x, entry.key, step.date());
  }
}

discipline::discipline(const MatchDeskState& desk, int64_t merged_by_ms)
  : desk_{desk},
    people_{desk.people()},
    own_teams_{teams_at(desk)},
    own_record_{std::make_unique<SharedRecord>(discipline_record(desk))} {
  add_competitions();
  add_bans_for_cards();
  for (size_t place = 0; place < competitions_.size(); ++place)
    add_decided_bans(place);
  for (auto& x : bans_)
    x.suspension.set_team(std::string{continuing_team(desk, x.suspension.team())});
  std::erase_if(bans_, [this](const ban& x) {
    return x.origin != own_
           && (!applies_in(x, own_)
               || (!own_teams_.contains(x.suspension.team())
                   && !people_.is_linked(x.suspension.player())));
  });
  for (auto& x : bans_) {
    follow_transfers(x, x.suspension.player(), x.suspension.date());
    follow_to_next_team(x, merged_by_ms);
    if (left_on_.contains(x.suspension.team()))
      x.suspension.set_team_left(true);
    else
      x.suspension.clear_seasons_without_team();
    const auto served
      = count_matches(x, [](size_t, const Fixture& match) { return match.has_score(); });
    x.suspension.set_left(x.suspension.matches() - std::min(x.suspension.matches(), served));
    if (x.origin != own_)
      x.suspension.set_league(competitions_[x.origin]->league());
  }
  // Those from one date are ordered by name, so that changing one does not move it.
  std::ranges::stable_sort(bans_, {}, [this](const ban& x) {
    const auto& named = x.suspension.number() == 0 ? x.suspension : Suspension::default_instance();
    return std::tuple<moment, std::string_view, std::string_view, std::string_view>{
      begin_of(x), named.name(), named.team(), named.player()};
  });
}

const Suspension* discipline::against(const Fixture& listed, const std::string& team,
                                      const LinedPlayer& player) const {
  const auto* own = match_numbered(*own_record_, listed.number());
  if (!own || (player.player().empty() && is_removed_name(player.name())))
    return nullptr;
  auto match = *own;
  // A match that is waiting for a date comes after all that have one.
  if (match.date().empty() && is_open(match))
    match.set_date(std::to_string(max_year));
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

/// Lists only the exempted matches that would otherwise count as served.
Suspension discipline::with_effective_exemptions(const ban& x) const {
  auto shown = x.suspension;
  const auto has_effect = [&](std::string_view league, uint32_t number) {
    const auto at = std::ranges::find(competitions_, league, &SharedRecord::league);
    const auto* match = at == competitions_.end() ? nullptr : record_numbered(**at, number);
    return match && match->fixture().has_score()
           && is_counted(*match, x.moves.empty() ? shown.team() : x.first_team);
  };
  keep_exemptions(shown, competitions_[x.origin]->league(), has_effect);
  return shown;
}

std::vector<Suspension> discipline::running(const std::string& team) const {
  std::vector<Suspension> all;
  for (const auto& ban : bans_) {
    if (!is_outstanding(ban.suspension))
      continue;
    const auto x = with_effective_exemptions(ban);
    if (team.empty()) {
      if (ban.origin == own_ || !has_left(ban))
        all.push_back(x);
      continue;
    }
    const auto keys = people_.ids_of(x.player());
    const auto is_in_team = [&](const std::string& key) { return people_.plays_for(key, team); };
    // A person's next team knows them by another key.
    if (x.team() == team && (is_in_team(x.player()) || std::ranges::none_of(keys, is_in_team)))
      all.push_back(x);
    if (!people_.is_linked(x.player()))
      continue;
    for (const auto& key : keys)
      if (is_in_team(key)
          && (key == x.player() ? x.team() != team
                                : x.team() == team || reaches_other_teams(ban))) {
        auto& listed = all.emplace_back(x);
        listed.set_team(team);
        listed.set_player(key);
      }
  }
  return all;
}

bool discipline::has_left(const ban& x) const {
  if (const auto* division = division_after_move(desk_, x.suspension.team()))
    return *division != desk_.league();
  return !own_teams_.contains(x.suspension.team()) && (x.origin != own_ || !x.moves.empty());
}

bool discipline::applies_in_a_division(const ban& x) const {
  for (size_t place = 0; place < competitions_.size(); ++place)
    if (!competitions_[place]->cup() && applies_in(x, place)
        && has_team(*competitions_[place], x.suspension.team()))
      return true;
  return false;
}

void discipline::exempt_played_matches(Suspension& suspension) const {
  const ban begun{suspension, own_};
  for (size_t place = 0; place < competitions_.size(); ++place)
    for (const auto& match : competitions_[place]->matches()) {
      const auto& x = match.fixture();
      if (!x.has_score() || !is_match_for(x, suspension.team()) || !is_after_begin(begun, place, x))
        continue;
      if (place == own_) {
        suspension.add_already_played(x.number());
        continue;
      }
      auto& other = *suspension.add_played_elsewhere();
      other.set_league(competitions_[place]->league());
      other.set_number(x.number());
    }
}

void keep_exemptions(Suspension& suspension, std::string_view own_league,
                     const std::function<bool(std::string_view, uint32_t)>& is_kept) {
  auto& own = *suspension.mutable_already_played();
  const auto is_own_dropped = [&](uint32_t number) { return !is_kept(own_league, number); };
  own.erase(std::remove_if(own.begin(), own.end(), is_own_dropped), own.end());
  auto& others = *suspension.mutable_played_elsewhere();
  const auto is_dropped = [&](const auto& x) { return !is_kept(x.league(), x.number()); };
  others.erase(std::remove_if(others.begin(), others.end(), is_dropped), others.end());
}

void drop_outdated_exemptions(MatchDeskState& desk) {
  for (auto& suspension : *desk.mutable_suspensions())
    keep_exemptions(suspension, desk.league(), [&](std::string_view league, uint32_t number) {
      const auto* match = find_any_match(desk, league, number);
      return match && (has_any_result(*match) || match->date() <= suspension.date());
    });
}

} // namespace touchline::actors
