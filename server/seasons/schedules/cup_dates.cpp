#include "server/seasons/schedules/cup_dates.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/league_values.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/seasons/clashes.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace touchline::server {

namespace {

/// A round's dates by leg or matchday. Some may be empty.
std::vector<std::string> dates_of_round(const FixtureList& cup, size_t round) {
  if (const auto* tournament = tournament_of(cup))
    return {tournament->date()};
  const auto& dates = cup.cup().format().rounds(static_cast<int>(round)).dates();
  return {dates.begin(), dates.end()};
}

using dates_by_team = std::map<std::string, std::set<std::string>>;

/// Goes through a cup's rounds in order.
class possible_date_finder {
public:
  explicit possible_date_finder(const actors::cup_model& model) : model_{model} {}

  void add_round(const cups::cup_round& round, std::span<const std::string> dates) {
    std::set<cups::team> all;
    for (const auto& place : round.slots)
      all.merge(teams_of(place));
    if (!round.is_drawn)
      add(all, dates);
    in_round_.push_back(std::move(all));
    for (const auto& tie : round.ties) {
      if (tie.is_decided())
        continue;
      const auto existing = std::ranges::count_if(
        tie.matches, [](const cups::needed_match& x) { return x.found.has_value(); });
      const auto later = dates.subspan(std::min(static_cast<size_t>(existing), dates.size()));
      for (const auto side : {tie.home, tie.away})
        add(teams_of(round.slots[side]), later);
    }
    for (const auto& group : round.groups)
      if (!group.is_complete)
        for (const auto member : group.slots)
          add(teams_of(round.slots[member]), dates.first(group.table.empty() ? dates.size() : 0));
  }

  dates_by_team take() && { return std::move(found_); }

private:
  /// A place lists no candidates that depend on a round which has not been drawn.
  std::set<cups::team> teams_of(const cups::slot& place) const {
    if (!place.is_known && place.candidates.empty() && place.from_round < in_round_.size())
      return in_round_[place.from_round];
    return {place.candidates.begin(), place.candidates.end()};
  }

  void add(const std::set<cups::team>& teams, std::span<const std::string> dates) {
    for (const auto team : teams)
      if (!cups::has_withdrawn(model_.state, team))
        found_[model_.key_of(team)].insert(dates.begin(), dates.end());
  }

  const actors::cup_model& model_;
  /// The teams that can still play in each round so far.
  std::vector<std::set<cups::team>> in_round_;
  dates_by_team found_;
};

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
  possible_date_finder finder{model};
  for (size_t round = 0; round < model.bracket.rounds.size(); ++round)
    finder.add_round(model.bracket.rounds[round], dates_of_round(cup, round));
  return std::move(finder).take();
}

bool comes_before(const Fixture& one, const Fixture& other) {
  const auto plays
    = [&other](const std::string& x) { return x == other.home() || x == other.away(); };
  const auto place = [](const Fixture& x) {
    return std::pair{x.stage(), is_knockout(x) ? x.leg() : 0};
  };
  return place(one) < place(other) && (plays(one.home()) || plays(one.away()));
}

cup_match_window window_of(const FixtureList& cup, const Fixture& match) {
  cup_match_window out;
  for (const auto& x : cup.fixtures()) {
    if (!takes_place(x))
      continue;
    if (comes_before(x, match))
      out.after = std::max(out.after, x.date());
    else if (comes_before(match, x))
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

} // namespace touchline::server
