#include "server/seasons/cup_dates.hpp"

#include "actors/calendar.hpp"
#include "actors/cups/cup_model.hpp"
#include "messages/match_rules.hpp"
#include "server/seasons/clashes.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace touchline::nodes {

namespace {

/// A round's dates by leg or matchday. Some may be empty.
std::vector<std::string> dates_of_round(const FixtureList& cup, size_t round) {
  if (const auto* tournament = tournament_of(cup))
    return {tournament->date()};
  const auto& dates = cup.cup().format().rounds(static_cast<int>(round)).dates();
  return {dates.begin(), dates.end()};
}

using dates_by_team = std::map<std::string, std::set<std::string>>;

void add_possible_dates(const actors::cup_model& model, const cups::slot& place,
                        std::span<const std::string> dates, dates_by_team& out) {
  const auto add = [&](cups::team team) {
    if (team != cups::no_team && !cups::has_withdrawn(model.state, team))
      out[model.key_of(team)].insert(dates.begin(), dates.end());
  };
  add(place.who);
  std::ranges::for_each(place.candidates, add);
}

void add_round(const actors::cup_model& model, const cups::cup_round& round,
               std::span<const std::string> dates, dates_by_team& out) {
  if (!round.is_drawn)
    for (const auto& place : round.slots)
      add_possible_dates(model, place, dates, out);
  for (const auto& tie : round.ties) {
    if (tie.is_decided())
      continue;
    const auto existing = std::ranges::count_if(
      tie.matches, [](const cups::needed_match& x) { return x.found.has_value(); });
    const auto later = dates.subspan(std::min(static_cast<size_t>(existing), dates.size()));
    for (const auto side : {tie.home, tie.away})
      add_possible_dates(model, round.slots[side], later, out);
  }
  for (const auto& group : round.groups)
    if (!group.is_complete)
      for (const auto member : group.slots)
        add_possible_dates(model, round.slots[member],
                           dates.first(group.table.empty() ? dates.size() : 0), out);
}

void keep_earlier(std::string& earliest, const std::string& date) {
  if (!date.empty() && (earliest.empty() || date < earliest))
    earliest = date;
}

} // namespace

std::set<std::string> round_dates_of(const FixtureList& cup) {
  std::set<std::string> out;
  for (size_t round = 0; std::cmp_less(round, cup.cup().format().rounds_size()); ++round)
    for (auto& date : dates_of_round(cup, round))
      out.insert(std::move(date));
  out.erase("");
  return out;
}

std::vector<DateRange> reserved_cup_dates(const LeagueSeason& season) {
  const auto& stored = season.calendar().cup_dates();
  std::vector<DateRange> out{stored.begin(), stored.end()};
  for (const auto& entry : season.divisions())
    for (const auto& date : round_dates_of(entry.list())) {
      if (std::ranges::any_of(out, [&date](auto& x) { return actors::is_in_range(x, date); }))
        continue;
      out.emplace_back().set_start(date);
      out.back().set_reason(entry.division().name());
    }
  return out;
}

dates_by_team possible_match_dates(const FixtureList& cup) {
  const auto model = actors::model_of_cup(actors::parts_of_cup(cup));
  dates_by_team out;
  for (size_t round = 0; round < model.bracket.rounds.size(); ++round)
    add_round(model, model.bracket.rounds[round], dates_of_round(cup, round), out);
  return out;
}

cup_match_window window_of(const FixtureList& cup, const Fixture& match) {
  cup_match_window out;
  const auto plays
    = [&match](const std::string& x) { return x == match.home() || x == match.away(); };
  const auto place = [](const Fixture& x) {
    return std::pair{x.stage(), is_knockout(x) ? x.leg() : 0};
  };
  for (const auto& x : cup.fixtures()) {
    if (!takes_place(x) || (!plays(x.home()) && !plays(x.away())))
      continue;
    if (place(x) < place(match))
      out.after = std::max(out.after, x.date());
    else if (place(x) > place(match))
      keep_earlier(out.before, x.date());
  }
  // Stages start at 1, so this is the index of the next round.
  const auto& rounds = cup.cup().format().rounds();
  if (const auto next = static_cast<int>(match.stage());
      next > 0 && next < rounds.size() && rounds[next].section() == rounds[next - 1].section())
    for (const auto& date : rounds[next].dates())
      keep_earlier(out.before, date);
  return out;
}

} // namespace touchline::nodes
