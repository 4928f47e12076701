#include "league/timetable/season_draft.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "league/timetable/contradiction.hpp"
#include "league/timetable/day_check.hpp"
#include "league/timetable/first_timetable.hpp"
#include "league/timetable/full_rounds.hpp"
#include "league/timetable/home_days.hpp"
#include "league/timetable/score.hpp"
#include "league/timetable/season_calendar.hpp"
#include "league/timetable/shared_grounds.hpp"
#include "league/timetable/wish_rules.hpp"

namespace touchline::timetable {

namespace {

class drafter {
public:
  drafter(const season_wishes& wishes, std::vector<season_slot> slots, const draft_options& options)
    : wishes_{wishes},
      slots_{std::move(slots)},
      options_{options},
      rules_{rules_of(wishes, slots_)} {
    // nop
  }

  season_draft draft() {
    auto found = search();
    season_draft made;
    made.steps = found.steps;
    made.stopped = found.stopped;
    const auto broken = broken_rules(rules_, found.matches);
    if (found.value.hard > 0 && !found.stopped)
      made.contradiction
        = find_contradiction(rules_, found.matches, options_.seed, options_.steps / 10);
    write_matches(found.matches, made);
    write_unmet(broken, made);
    if (found.value.hard == 0)
      made.contradiction = contradiction_of_days(made);
    if (!found.stopped)
      find_alternatives(found.matches, made);
    return made;
  }

private:
  search_result search() {
    if (const auto listed = listed_timetable())
      return anneal(rules_, *listed, {options_.seed, options_.steps, true, options_.report});
    if (auto full = search_full_rounds())
      return std::move(*full);
    auto whole = search_whole_rounds();
    if (whole.stopped || meets_written_wishes(whole.matches))
      return whole;
    // What breaks hard wishes is no better to begin with than any other timetable.
    auto found = mend_or_replace(
      rules_,
      whole.value.hard == 0 ? whole.matches : first_timetable(rules_, options_.seed, rounds()),
      options_.steps - whole.steps);
    found.steps += whole.steps;
    if (whole.value < found.value) {
      found.value = whole.value;
      found.matches = std::move(whole.matches);
    }
    return found;
  }

  /// Whether only the usual wishes for runs and return matches are broken. They are not worth
  /// ragged rounds.
  bool meets_written_wishes(const placed_matches& matches) const {
    return std::ranges::all_of(broken_rules(rules_, matches), [this](const broken_rule& x) {
      const auto& broken = rules_.rules[x.rule];
      return !broken.hard && (broken.origin == no_origin || wishes_.wishes[broken.origin].is_usual);
    });
  }

  static bool has_nobody_twice_in_a_slot(const placed_matches& matches) {
    std::set<std::pair<slot_number, team_number>> playing;
    for (const auto& x : matches)
      playing.insert({{x.slot, x.home}, {x.slot, x.away}});
    return playing.size() == 2 * matches.size();
  }

  /// A list in which everyone meets everyone before anyone twice, if one meets the written wishes.
  std::optional<search_result> search_full_rounds() {
    std::optional<search_result> best;
    for (const auto with_spare : {false, true}) {
      const auto found
        = draft_full_rounds(wishes_, slots_, rules_, with_spare, options_.seed, options_.steps);
      auto matches = found.matches;
      std::ranges::sort(matches, {}, [](auto& x) { return std::pair{x.slot, x.home}; });
      if (matches.empty() || !has_nobody_twice_in_a_slot(matches) || !meets_written_wishes(matches))
        continue;
      // A whole round on a spare date is as good as any other.
      auto broken = broken_rules(rules_, matches);
      std::erase_if(broken, [this](auto& x) { return rules_.rules[x.rule].origin == no_origin; });
      const auto value = cost_of(rules_, broken);
      if (best && best->value <= value)
        continue;
      best = search_result{std::move(matches), value, 0, false};
      round_of_.clear();
      for (std::size_t at = 0; at < found.matches.size(); ++at)
        round_of_[{found.matches[at].slot, found.matches[at].home}] = found.rounds[at];
      // Wishes that name a round have the dates of the calendar's rounds.
      if (value == cost{} || wishes_.names_rounds)
        break;
    }
    return best;
  }

  /// A league expects whole rounds, on as few days as they need, and mostly that is possible. Only
  /// where it is not are matches to be spread over the other days.
  search_result search_whole_rounds() const {
    constexpr std::uint64_t share = 8;
    const auto days = rounds();
    std::vector<season_slot> full;
    for (const auto slot : days)
      full.push_back(slots_[slot]);
    const auto rules = rules_of(wishes_, full);
    auto found
      = mend_or_replace(rules, first_timetable(rules, options_.seed), options_.steps / share);
    for (auto& match : found.matches)
      match.slot = days[match.slot];
    found.value = cost_of(rules_, broken_rules(rules_, found.matches));
    return found;
  }

  /// A regular timetable has few breaks and long distances, which a search finds again with effort
  /// only: for few wishes it is better mended than given up.
  search_result mend_or_replace(const problem& rules, const placed_matches& start,
                                std::uint64_t steps) const {
    search_options how{options_.seed, steps / 4, true, options_.report};
    auto mended = anneal(rules, start, how);
    if (mended.stopped || mended.value == cost{})
      return mended;
    how.steps = steps - mended.steps;
    how.mend = false;
    auto found = anneal(rules, start, how);
    found.steps += mended.steps;
    if (mended.value < found.value) {
      found.value = mended.value;
      found.matches = std::move(mended.matches);
    }
    return found;
  }

  /// Wishes for which it is looked up what would be broken in their place.
  static constexpr std::size_t most_alternatives = 5;

  std::vector<slot_number> rounds() const {
    std::vector<slot_number> found;
    for (std::size_t slot = 0; slot < slots_.size(); ++slot)
      if (!slots_[slot].spare)
        found.push_back(static_cast<slot_number>(slot));
    return found;
  }

  // -- a list that is there -----------------------------------------------------------------------

  /// The list that is to be mended as a timetable; none if the wishes have no list. Matches that it
  /// lacks, or that cannot stay, go where both teams are free.
  std::optional<placed_matches> listed_timetable() const {
    std::vector<std::vector<bool>> busy(rules_.teams, std::vector<bool>(slots_.size()));
    std::map<std::pair<team_number, team_number>, std::uint32_t> met;
    placed_matches placed;
    const auto place = [&](pairing match, std::size_t slot) {
      if (busy[match.home][slot] || busy[match.away][slot])
        return false;
      busy[match.home][slot] = true;
      busy[match.away][slot] = true;
      placed.push_back({match.home, match.away, static_cast<slot_number>(slot)});
      return true;
    };
    for (const auto kind : {wish_kind::played, wish_kind::listed})
      for (const auto& one : wishes_.wishes)
        if (one.kind == kind && !one.days.empty())
          for (std::size_t slot = 0; slot < slots_.size(); ++slot)
            if (has_day(slots_[slot], one.days.front().first) && place(one.match, slot)) {
              ++met[{one.match.home, one.match.away}];
              break;
            }
    if (placed.empty())
      return std::nullopt;
    for (const auto& match : first_timetable(rules_, options_.seed, rounds())) {
      auto& already = met[{match.home, match.away}];
      if (already > 0) {
        --already;
        continue;
      }
      auto slot = slots_.size();
      while (slot > 0 && !place({match.home, match.away}, slot - 1))
        --slot;
      if (slot == 0)
        return std::nullopt;
    }
    const auto surplus = [](const auto& entry) { return entry.second > 0; };
    return std::any_of(met.begin(), met.end(), surplus) ? std::nullopt : std::optional{placed};
  }

  static bool has_day(const season_slot& slot, calendar_day day) {
    return std::any_of(slot.times.begin(), slot.times.end(),
                       [&](const playing_time& time) { return time.day == day; });
  }

  // -- days and grounds ---------------------------------------------------------------------------

  /// Whether a wish would be met by this match on this day.
  static bool wants(const wish& one, pairing match, calendar_day day) {
    const auto is_about = one.kind == wish_kind::match_on
                            ? one.match == match
                            : (one.kind == wish_kind::at_home && contains(one.teams, match.home))
                                || (one.kind == wish_kind::away && contains(one.teams, match.away));
    return is_about && std::ranges::any_of(one.days, [day](auto& x) { return x.contains(day); });
  }

  /// How bad a day of a slot is for a match: wishes that it breaks, by weight.
  std::uint64_t badness(pairing match, const playing_time& time, const season_slot& slot) const {
    constexpr std::uint64_t impossible = 1'000'000;
    const auto* named = wish_naming(wishes_, match, time.day);
    if (named != nullptr && named->must && named->days.size() == 1)
      return 0;
    // A listed match keeps its day, unless a wish has closed that since.
    std::uint64_t sum = named != nullptr ? 0 : time.is_open_to(match.home) ? 1 : impossible;
    for (const auto& one : wishes_.wishes) {
      const auto is_wanted = [&](const playing_time& x) { return wants(one, match, x.day); };
      if (keeps_off(one, match, time.day)
          || (!is_wanted(time) && std::ranges::any_of(slot.times, is_wanted)))
        sum += one.must ? impossible : std::uint64_t{10} * one.weight;
    }
    return sum;
  }

  /// A kept time gives way only to a ground that a wish describes: another may have many pitches.
  std::uint32_t kick_off_of(pairing match, const playing_time& time, const wish* ground,
                            const std::vector<std::uint32_t>& others) const {
    const auto* named = wish_naming(wishes_, match, time.day);
    const auto wanted = named != nullptr ? named->kick_off : std::nullopt;
    for (const auto& one : wishes_.wishes)
      if (one.kick_off && wants(one, match, time.day))
        return *one.kick_off;
    if (named == nullptr || named->kind != wish_kind::played) {
      // A club's own time does not give way on a ground: the report names what collides.
      if (const auto own = kick_off_of_club(wishes_, match.home, time.day))
        return *own;
      if (const auto of_league = kick_off_of_league(wishes_, match.home, time.day))
        return ground == nullptr ? *of_league
                                 : free_kick_off(wishes_, *ground, time.day, *of_league, others);
    }
    if (ground == nullptr || (wanted && (named->kind == wish_kind::played || ground->line == 0)))
      return wanted.value_or(time.kick_off);
    return free_kick_off(wishes_, *ground, time.day, wanted.value_or(time.kick_off), others);
  }

  /// Gives each match of a slot its day: those with the fewest days first, as long as their grounds
  /// have room.
  void choose_days(std::size_t slot, const std::vector<pairing>& matches,
                   std::vector<drafted_match>& found) const {
    constexpr std::uint64_t full = 100'000'000;
    const auto& times = slots_[slot].times;
    auto order = matches;
    // Kick-offs on each ground and day.
    std::map<std::pair<const wish*, calendar_day>, std::vector<std::uint32_t>> taken;
    const auto choices = [&](pairing match) -> std::ptrdiff_t {
      // A match with its day has no choice, and one with its time has not even that of a kick-off.
      // One that is only listed goes before those that have as many days.
      std::ptrdiff_t rank = 2;
      for (const auto& time : times) {
        const auto* named = wish_naming(wishes_, match, time.day);
        if (named != nullptr && named->kind != wish_kind::listed)
          return named->kick_off ? -1 : 0;
        rank += (badness(match, time, slots_[slot]) < full / 100 ? 2 : 0) - (named ? 1 : 0);
      }
      return rank;
    };
    std::ranges::stable_sort(order, {}, [&](pairing match) {
      const auto has_own_time = [&](const playing_time& time) {
        return kick_off_of_club(wishes_, match.home, time.day).has_value();
      };
      return std::pair{choices(match), std::ranges::none_of(times, has_own_time)};
    });
    for (const auto match : order) {
      const auto value = [&](const playing_time& time) {
        const auto* ground = ground_of(wishes_, match, time.day);
        const auto is_full
          = ground != nullptr
            && taken[{ground, time.day}].size() >= room_on(wishes_, *ground, time.day);
        return badness(match, time, slots_[slot])
               + (!is_full       ? 0
                  : ground->must ? full
                                 : std::uint64_t{10} * ground->weight);
      };
      const auto& best
        = *std::min_element(times.begin(), times.end(), [&](const auto& one, const auto& other) {
            return value(one) < value(other);
          });
      const auto* ground = ground_of(wishes_, match, best.day);
      auto& others = taken[{ground, best.day}];
      const auto kick_off = kick_off_of(match, best, ground, others);
      others.push_back(kick_off);
      found.push_back({best.day, kick_off, 0, match.home, match.away,
                       ground == nullptr ? std::string{} : ground->ground});
    }
  }

  void write_matches(const placed_matches& placed, season_draft& made) {
    std::uint32_t round = 0;
    for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
      std::vector<pairing> matches;
      for (const auto& one : placed)
        if (one.slot == slot)
          matches.push_back({one.home, one.away});
      if (matches.empty())
        continue;
      std::vector<drafted_match> chosen;
      choose_days(slot, matches, chosen);
      ++round;
      std::sort(chosen.begin(), chosen.end(), [](const auto& one, const auto& other) {
        return std::pair{one.day, one.home} < std::pair{other.day, other.home};
      });
      for (auto& one : chosen) {
        one.round = round_of_.empty() ? round : round_of_.at({slot, one.home});
        place_of_[{one.home, one.away, static_cast<std::uint32_t>(slot)}] = made.matches.size();
        made.matches.push_back(std::move(one));
      }
    }
  }

  // -- what could not be had ----------------------------------------------------------------------

  void write_unmet(const std::vector<broken_rule>& broken, season_draft& made) const {
    std::map<std::size_t, std::set<std::size_t>> by_wish;
    for (const auto& one : broken) {
      const auto origin = rules_.rules[one.rule].origin;
      if (origin == no_origin)
        continue;
      auto& places = by_wish[origin];
      for (const auto& match : one.matches)
        places.insert(place_of_.at({match.home, match.away, match.slot}));
    }
    for (std::size_t number = 0; number < wishes_.wishes.size(); ++number)
      if (const auto places = check_days(wishes_, wishes_.wishes[number], made.matches))
        by_wish[number].insert(places->begin(), places->end());
    for (const auto& [wish, places] : by_wish)
      made.unmet.push_back({wish, {places.begin(), places.end()}, {}});
  }

  /// A hard wish that is broken within a weekend, with those that hold its matches where they are.
  std::vector<std::size_t> contradiction_of_days(const season_draft& made) const {
    const auto& all = wishes_.wishes;
    const auto first = std::ranges::find_if(made.unmet, [&](auto& x) { return all[x.wish].must; });
    if (first == made.unmet.end())
      return {};
    std::set<std::size_t> found{first->wish};
    for (const auto place : first->matches)
      for (std::size_t number = 0; number < all.size(); ++number)
        if (const auto& x = made.matches[place];
            all[number].must && wants(all[number], {x.home, x.away}, x.day))
          found.insert(number);
    return {found.begin(), found.end()};
  }

  std::set<std::size_t> broken_wishes(const placed_matches& matches) const {
    std::set<std::size_t> found;
    for (const auto& one : broken_rules(rules_, matches))
      if (rules_.rules[one.rule].origin != no_origin)
        found.insert(rules_.rules[one.rule].origin);
    return found;
  }

  /// Insists on an unmet wish, and looks what else is broken then.
  void find_alternatives(const placed_matches& matches, season_draft& made) const {
    const auto before = broken_wishes(matches);
    std::size_t looked_up = 0;
    for (auto& unmet : made.unmet) {
      const auto& one = wishes_.wishes[unmet.wish];
      if (one.must || one.kind == wish_kind::listed || looked_up++ >= most_alternatives)
        continue;
      auto insisting = rules_;
      for (auto& other : insisting.rules)
        if (other.origin == unmet.wish)
          other.hard = true;
      const auto found
        = anneal(insisting, matches, {options_.seed, options_.steps / 20, true, options_.report});
      if (found.value.hard > 0)
        continue;
      for (const auto wish : broken_wishes(found.matches))
        if (!before.contains(wish))
          unmet.instead.push_back(wish);
    }
  }

  const season_wishes& wishes_;
  std::vector<season_slot> slots_;
  const draft_options& options_;
  problem rules_;
  /// By slot and home team. When it is empty, each slot with matches is a round.
  std::map<std::pair<std::size_t, team_number>, std::uint32_t> round_of_;
  std::map<std::tuple<team_number, team_number, std::uint32_t>, std::size_t> place_of_;
};

} // namespace

bool is_playable(const season_wishes& wishes, const season_draft& draft) {
  return std::none_of(draft.unmet.begin(), draft.unmet.end(), [&](const unmet_wish& one) {
    return wishes.wishes[one.wish].must && wishes.wishes[one.wish].kind != wish_kind::listed;
  });
}

tl::expected<season_draft, std::string> draft_season(const season_wishes& wishes,
                                                     const draft_options& options) {
  auto slots = plan_calendar(wishes);
  if (!slots)
    return tl::unexpected{slots.error()};
  return drafter{wishes, std::move(*slots), options}.draft();
}

} // namespace touchline::timetable
