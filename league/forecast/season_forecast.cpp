#include "league/forecast/season_forecast.hpp"

#include "league/forecast/forecaster.hpp"

#include <algorithm>
#include <utility>

namespace touchline::forecast {

namespace {

class season_asked {
public:
  explicit season_asked(const forecast_question& question)
    : question_{question},
      season_{question.seasons[question.season]},
      history_{join_seasons(question.seasons)} {
    state_.teams = season_.teams.size();
    state_.by = question.by;
    state_.play_offs = question.play_offs;
    state_.passed_over = question.passed_over;
  }

  tl::expected<season_forecast, phrase> answer() {
    const auto placed = place_in_history();
    if (!placed)
      return tl::unexpected{phrase("forecast.no-matches", "{division} {season} has no matches.",
                                   {{"division", season_.league}, {"season", season_.season}})};
    divide_matches();
    if (auto wrong = assume())
      return tl::unexpected{std::move(*wrong)};
    for (const auto* match : open_)
      state_.open.push_back({match->home, match->away});
    drop_results_between_sections();
    found_.table = league::compute_table(state_.teams, state_.results, state_.by);
    count_known(*placed);
    if (found_.has_enough_results)
      forecast(*placed);
    return std::move(found_);
  }

private:
  std::optional<std::size_t> place_in_history() const {
    for (std::size_t i = 0; i < history_.seasons.size(); ++i)
      if (history_.seasons[i].season == question_.season)
        return i;
    return std::nullopt;
  }

  /// What is known on the day, and what is to come.
  void divide_matches() {
    const auto newest = question_.until.value_or(unknown_day);
    for (const auto& match : season_.matches) {
      if (match.result && match.day <= newest) {
        state_.results.push_back(*match.result);
        found_.until = match.day;
      } else if (!is_out(match.home) && !is_out(match.away)) {
        open_.push_back(&match);
      }
    }
    found_.played = state_.results.size();
    found_.matches = found_.played + open_.size();
  }

  /// On a day before the split, they all still count.
  void drop_results_between_sections() {
    const auto is_dropped = [this](const auto& x) {
      return league::is_dropped_between_groups(state_.by, {x.home, x.away});
    };
    if (std::ranges::any_of(state_.open, is_dropped))
      state_.by.counts_only_within_groups = false;
    std::erase_if(state_.results, is_dropped);
  }

  bool is_out(league::team_index team) const {
    const auto& out = question_.by.expelled;
    return std::find(out.begin(), out.end(), team) != out.end();
  }

  std::optional<phrase> assume() {
    for (const auto& assumed : question_.assumed) {
      const auto match = std::find_if(open_.begin(), open_.end(), [&](const dated_match* x) {
        return x->home == assumed.home && x->away == assumed.away;
      });
      if (match == open_.end())
        return phrase(
          "forecast.no-such-match", "{home} v {away} is not one of the remaining fixtures.",
          {{"home", season_.teams[assumed.home].name}, {"away", season_.teams[assumed.away].name}});
      open_.erase(match);
      state_.results.push_back(
        {assumed.home, assumed.away, assumed.home_goals, assumed.away_goals});
    }
    return std::nullopt;
  }

  /// The day after the last one that the forecast may look at.
  day_number tomorrow() const {
    if (question_.until)
      return *question_.until + 1;
    return found_.until == unknown_day ? season_.matches.front().day : found_.until + 1;
  }

  void count_known(std::size_t placed) {
    for (const auto& place : played_matches(question_.seasons, history_)) {
      const auto& other = history_.seasons[place.season];
      if (other.league == history_.seasons[placed].league
          && question_.seasons[other.season].matches[place.match].day < tomorrow())
        ++found_.known_results;
    }
    found_.needed_results = fewest_matches_of_a_team * state_.teams / 2;
    found_.has_enough_results
      = found_.known_results >= found_.needed_results || state_.open.empty();
  }

  void forecast(std::size_t placed) {
    forecaster learned{question_.seasons, history_};
    learned.learn_before(tomorrow());
    forecast_matches(placed, learned);
    // Until the end teams change, so that they are taken as they will be half-way.
    const auto today = tomorrow() - 1;
    const auto last = std::max(last_day_of(season_), today);
    auto options = question_.options;
    options.stakes = found_.upcoming.size();
    found_.outlook
      = look_ahead(state_, learned.strengths(placed, today + (last - today) / 2), options);
    for (std::size_t i = 0; i < found_.upcoming.size(); ++i)
      found_.upcoming[i].stakes = found_.outlook.stakes[i];
  }

  /// With a copy, whose time passes: the chances are the same however many days are asked for.
  void forecast_matches(std::size_t placed, forecaster learned) {
    if (question_.match_days == 0 || open_.empty())
      return;
    // Matches without a day come last. If no other is left they are all told.
    const auto first = open_.front()->day;
    const auto end = first == unknown_day ? first : first + question_.match_days - 1;
    for (const auto* match : open_)
      if (match->day <= end)
        found_.upcoming.push_back(forecast_match(placed, *match, learned));
  }

  match_forecast forecast_match(std::size_t placed, const dated_match& match,
                                forecaster& learned) const {
    match_forecast made{match.day, match.round, match.home, match.away, {}, {}, {}, {}};
    const auto day = match.day == unknown_day ? tomorrow() : match.day;
    made.goals = learned.expect(placed, match.home, match.away, day).rates();
    const auto scorelines = scorelines_for(made.goals);
    made.odds = odds_of(scorelines);
    for (std::size_t cell = 0; cell < scorelines.size(); ++cell) {
      likely_score found{
        {static_cast<std::uint8_t>(cell >> 4U), static_cast<std::uint8_t>(cell & 0xfU)},
        scorelines[cell]};
      for (auto& likely : made.likeliest)
        if (found.probability > likely.probability)
          std::swap(found, likely);
    }
    return made;
  }

  const forecast_question& question_;
  const dated_season& season_;
  season_history history_;
  season_state state_;
  std::vector<const dated_match*> open_;
  season_forecast found_;
};

} // namespace

std::optional<day_number> end_of_round(const dated_season& season, int round) {
  constexpr day_number put_off = 4;
  std::vector<day_number> days;
  for (const auto& match : season.matches)
    if (match.round == round && match.day != unknown_day)
      days.push_back(match.day);
  if (days.empty())
    return std::nullopt;
  const auto middle = days[days.size() / 2];
  auto end = middle;
  for (const auto day : days)
    if (day < middle + put_off)
      end = std::max(end, day);
  return end;
}

tl::expected<season_forecast, phrase> forecast_season(const forecast_question& question) {
  return season_asked{question}.answer();
}

} // namespace touchline::forecast
