// A season as it is really played: matches that are moved, broken off, awarded, annulled, replayed,
// added and taken back, points and teams that come and go, an early end, and mistakes that are
// undone. Whatever is decided, table, statistics, relegation and money are what a plain model says.
#include "tests/league/properties/property_test.hpp"

#include "actors/league/sponsor_manager/sponsor_manager.hpp"
#include "tests/support/actors/played_season.hpp"
#include "tests/support/league/season_model.hpp"

#include <array>
#include <ostream>
#include <tuple>

using namespace touchline;
using namespace touchline::testing;

namespace {

constexpr int64_t sponsors_amount = 1'000'003;
constexpr int64_t champions_bonus = 7;

enum class verb {
  move,
  postpone,
  play,
  award,
  correct,
  take_back,
  replay,
  annul,
  adjust,
  leave,
  close,
  add,
  remove,
};

constexpr std::array names{"moved",      "postponed", "played",   "awarded", "corrected",
                           "taken back", "replayed",  "annulled", "points",  "leaves",
                           "closed",     "added",     "removed"};

/// What is decided, and whether that is undone at once. Which numbers matter depends on the verb.
struct ruling {
  verb what = verb::play;
  uint32_t match = 1;
  size_t team = 0;
  uint32_t home = 0;
  uint32_t away = 0;
  bool is_mistake = false;
};

std::ostream& operator<<(std::ostream& out, const ruling& x) {
  return out << '{' << names.at(static_cast<size_t>(x.what)) << ": match " << x.match << ", team "
             << keys[x.team] << ", " << x.home << '-' << x.away
             << (x.is_mistake ? ", undone}" : "}");
}

rc::Gen<ruling> any_ruling() {
  using rc::gen::build;
  using rc::gen::set;
  using rc::gen::weightedElement;
  return build<ruling>(
    set(&ruling::what, weightedElement<verb>({{2, verb::move},
                                              {1, verb::postpone},
                                              {14, verb::play},
                                              {2, verb::award},
                                              {3, verb::correct},
                                              {2, verb::take_back},
                                              {2, verb::replay},
                                              {1, verb::annul},
                                              {2, verb::adjust},
                                              {1, verb::leave},
                                              {1, verb::close},
                                              {1, verb::add},
                                              {1, verb::remove}})),
    set(&ruling::match, number<uint32_t>(1, 15)), set(&ruling::team, number<size_t>(0, 4)),
    set(&ruling::home, number<uint32_t>(0, 4)), set(&ruling::away, number<uint32_t>(0, 4)),
    set(&ruling::is_mistake, weightedElement<bool>({{4, false}, {1, true}})));
}

SponsorCreate deal() {
  SponsorCreate x;
  x.set_league("sunday");
  x.set_sponsor("paper");
  x.set_name("Paper");
  x.mutable_amount_per_season()->set_minor_units(sponsors_amount);
  x.mutable_amount_per_season()->set_currency("GBP");
  auto& bonus = *x.add_bonuses();
  bonus.set_from(1);
  bonus.set_to(1);
  bonus.set_minor_units(champions_bonus);
  return x;
}

FixtureListGenerate four_teams() {
  auto list = season_of(4);
  for (auto& home : keys)
    for (auto& away : keys)
      if (home != away)
        give(list, home, away, "2022-09-01");
  list.mutable_rules()->set_relegated(1);
  return list;
}

/// What each place of a table gets: of n teams the first one n parts, the last one one part, and
/// what is left over from the top.
std::vector<int64_t> shares(size_t teams) {
  std::vector<int64_t> result;
  const auto n = static_cast<int64_t>(teams);
  auto left = sponsors_amount;
  for (auto part = n; part > 0; --part)
    left -= result.emplace_back(sponsors_amount * part / (n * (n + 1) / 2));
  for (size_t i = 0; left > 0; ++i, --left)
    ++result[i];
  if (!result.empty())
    result[0] += champions_bonus;
  return result;
}

class ruled_season {
public:
  ruled_season() {
    sponsors_.take(deal());
    model_.teams = {keys.begin(), keys.end()};
    for (auto list = league_.list(); auto& x : list.fixtures())
      add_match(x.home(), x.away());
  }

  void play(const ruling& x) {
    ++step_;
    const auto before = model_;
    const auto matches = model_.matches.size();
    const auto expected = decide(x);
    if (!expected)
      model_ = before;
    model_.follow_departures();
    model_.conclude();
    const auto changed = accepted_ == expected && expected && has_changed_;
    RC_ASSERT(accepted_ == expected);
    compare();
    if (!changed || !x.is_mistake)
      return;
    undo(x, before, matches);
    compare();
  }

private:
  /// Sends a message; whether the model takes it as well is compared afterwards.
  template <class Message>
  void say(Message message) {
    message.set_league("sunday");
    message.set_season("2022-23");
    accepted_ = league_.season.refusal_of(message) == "taken";
    has_changed_ = accepted_ && !league_.take(message).events.empty();
    settle();
  }

  /// Money and relegation, which other contexts see to.
  void settle() {
    for (; ended_ < league_.completed.size(); ++ended_) {
      const auto end = league_.completed[ended_];
      for (auto& begin : sent<SponsorDistribute>(sponsors_.take(end))) {
        for (auto& pay : sent<SponsorPay>(sponsors_.take(begin)))
          for (auto& item : pay.items())
            paid_[pay.team()] += item.amount().minor_units();
        league_.take(begin);
      }
    }
    for (; heard_ < league_.others.size(); ++heard_) {
      const auto& x = league_.others[heard_];
      if (x.number == number_of<TeamRelegate>)
        down_.insert(static_cast<const TeamRelegate&>(*x.body).team());
      if (x.number == number_of<TeamPromote>)
        down_.erase(static_cast<const TeamPromote&>(*x.body).team());
    }
  }

  /// Says it to the league and to the model, which answers whether it can be.
  bool decide(const ruling& x) {
    switch (x.what) {
      case verb::adjust:
        return adjust(x);
      case verb::leave:
        return leave(x);
      case verb::close:
        return close(x);
      case verb::add:
        return add(x);
      default:
        break;
    }
    if (x.match > model_.matches.size()) {
      say(result_of(x.match, 1, 0));
      return false;
    }
    auto& match = model_.matches[x.match - 1];
    const auto is_there = !match.is_removed;
    return decide_match(x, match) && is_there;
  }

  bool decide_match(const ruling& x, model_match& match) {
    switch (x.what) {
      case verb::move:
        return move(x, match);
      case verb::postpone:
        return postpone(x, match);
      case verb::play:
        return record(x, match, 0);
      case verb::award:
        return record(x, match, "han"[x.home % 3]);
      case verb::correct:
        return correct(x, match);
      case verb::take_back:
        return take_back(x, match);
      case verb::replay:
        return break_off(x, match, TO_BE_REPLAYED);
      case verb::annul:
        return break_off(x, match, ANNULLED);
      default:
        return remove(x, match);
    }
  }

  bool move(const ruling& x, model_match& match) {
    say(update_of(x.match, "2023-01-1" + std::to_string(x.home)));
    match.has_date = true;
    if (!match.result)
      match.is_void = match.is_broken_off = false;
    return !model_.is_struck(match);
  }

  bool postpone(const ruling& x, model_match& match) {
    say(postponed(x.match));
    match.has_date = match.is_void = match.is_broken_off = false;
    return !match.result && !model_.is_struck(match);
  }

  static Award award_of(char to) {
    return to == 'h' ? TO_HOME : to == 'a' ? TO_AWAY : to == 'n' ? TO_NOBODY : BY_GOALS;
  }

  bool record(const ruling& x, model_match& match, char awarded) {
    auto message = result_of(x.match, x.home, x.away, award_of(awarded));
    const auto scorer = x.home > 0 ? "scorer " + std::to_string(step_) : std::string{};
    if (!scorer.empty())
      message = with_scorer(message, match.home, scorer);
    if (!match.has_date)
      message.set_date("2023-02-01");
    say(message);
    const model_result result{x.home, x.away, awarded};
    if (match.result)
      return match.result == result;
    auto can_be = !match.is_void;
    match.end(result, scorer);
    match.has_date = true;
    match.is_broken_off = false;
    return can_be;
  }

  bool correct(const ruling& x, model_match& match) {
    say(result_of<ResultCorrect>(x.match, x.home, x.away));
    auto can_be = match.result.has_value();
    const model_result result{x.home, x.away, 0};
    if (match.result != result)
      match.end(result, std::nullopt);
    return can_be;
  }

  bool take_back(const ruling& x, model_match& match) {
    ResultWithdraw message;
    message.set_number(x.match);
    say(message);
    auto can_be = (match.result || match.is_void || match.is_broken_off) && !match.is_walkover
                  && !model_.is_struck(match);
    match.open();
    return can_be;
  }

  /// A first word about the match, or one that corrects its result.
  bool break_off(const ruling& x, model_match& match, Abandonment how) {
    auto can_be = !match.is_void || how == ANNULLED;
    if (match.result) {
      auto message = result_of<ResultCorrect>(x.match, 1, 0);
      message.set_abandoned(how);
      say(message);
    } else {
      auto message = result_of(x.match, 1, 0);
      message.set_abandoned(how);
      say(message);
    }
    match.open();
    match.has_date = true;
    match.is_broken_off = how == TO_BE_REPLAYED;
    match.is_void = how == ANNULLED;
    return can_be;
  }

  bool remove(const ruling& x, model_match& match) {
    FixtureRemove message;
    message.set_number(x.match);
    say(message);
    auto can_be = !match.result && !match.is_removed;
    match.is_removed = match.is_removed || can_be;
    return can_be;
  }

  bool add(const ruling& x) {
    FixtureAdd message;
    message.set_home(keys[x.team]);
    message.set_away(keys[(x.team + 1 + x.home % 3) % keys.size()]);
    message.set_date("2023-03-01");
    say(message);
    add_match(message.home(), message.away());
    return !model_.is_struck(model_.matches.back());
  }

  void add_match(const std::string& home, const std::string& away) {
    auto& match = model_.matches.emplace_back();
    match.home = home;
    match.away = away;
  }

  bool adjust(const ruling& x) {
    auto points = static_cast<int>(x.home) - static_cast<int>(x.away);
    say(adjustment(keys[x.team], points));
    model_.given[keys[x.team]] += points;
    return points != 0;
  }

  bool leave(const ruling& x) {
    const auto& team = keys[x.team];
    const auto stands = x.home % 2 == 0;
    TeamWithdraw message;
    message.set_team(team);
    message.set_results_stand(stands);
    say(message);
    auto can_be = std::ranges::count(model_.left, team) == 0;
    model_.left.push_back(team);
    if (!stands)
      model_.struck.insert(team);
    return can_be;
  }

  bool close(const ruling& x) {
    SeasonClose message;
    message.set_how(x.home % 2 == 0 ? AS_IT_STANDS : ON_POINTS_PER_GAME);
    say(message);
    const auto members = model_.ranked();
    auto can_be = !model_.is_complete && std::ranges::all_of(members, [this](auto& team) {
      return model_.results() > 0 && model_.has_played(team);
    });
    model_.is_closed = true;
    for (auto& match : model_.matches)
      match.is_void = match.is_void || match.is_open();
    return can_be;
  }

  /// Everything is as before. A match that was added is gone, and one whose first result is taken
  /// back has the day on which it was played.
  void undo(const ruling& x, const season_model& before, size_t matches) {
    DecisionUndo message;
    if (x.what == verb::adjust || x.what == verb::leave)
      message.set_team(keys[x.team]);
    else if (x.what != verb::close)
      message.set_number(x.what == verb::add ? static_cast<uint32_t>(matches) + 1 : x.match);
    const auto now = model_;
    const auto is_first_result
      = (x.what == verb::play || x.what == verb::award) && !before.matches[x.match - 1].result;
    say(message);
    if (is_first_result && now.is_struck(now.matches[x.match - 1])) {
      RC_ASSERT(!accepted_);
      return;
    }
    RC_ASSERT(accepted_);
    model_ = before;
    model_.is_complete = now.is_complete;
    if (x.match <= matches) {
      auto& match = model_.matches[x.match - 1];
      const auto result = match.result;
      const auto& after = now.matches[x.match - 1];
      std::tie(match.scorer, match.scored_in, match.earlier)
        = std::tie(after.scorer, after.scored_in, after.earlier);
      if (is_first_result)
        match.open();
      else if (result && after.result != result)
        match.end(*result, std::nullopt);
      match.is_walkover = before.matches[x.match - 1].is_walkover;
      match.has_date = match.has_date || is_first_result;
    }
    if (x.what == verb::add) {
      model_.matches.push_back(now.matches.back());
      model_.matches.back().open();
      model_.matches.back().is_removed = true;
    }
    model_.conclude();
  }

  // -- comparing ----------------------------------------------------------------------------------

  void compare() {
    RC_ASSERT(league_.season.now().results() == model_.results());
    RC_ASSERT(league_.season.now().completed() == model_.is_complete);
    const auto table = league_.table();
    const auto expected = model_.table();
    RC_ASSERT(table.rows_size() == static_cast<int>(expected.size()));
    for (auto& x : table.rows()) {
      const season_row row{static_cast<int>(x.played()),
                           static_cast<int>(x.won()),
                           static_cast<int>(x.drawn()),
                           static_cast<int>(x.lost()),
                           static_cast<int>(x.goals_for()),
                           static_cast<int>(x.goals_against()),
                           x.points()};
      RC_ASSERT(expected.contains(x.team()));
      RC_ASSERT(row == expected.at(x.team()));
    }
    compare_stats(expected);
    compare_lists();
    if (model_.is_complete)
      compare_end(table);
    else
      RC_ASSERT(down_.empty());
  }

  void compare_stats(const std::map<std::string, season_row>& expected) {
    const auto stats = league_.stats.answer<LeagueStats>(StatsGet{});
    std::set<std::string> scorers;
    for (auto& x : stats.top_scorers())
      scorers.insert(x.player());
    RC_ASSERT(scorers == model_.scorers());
    for (auto& x : stats.teams())
      if (expected.contains(x.team()))
        RC_ASSERT(static_cast<int>(x.home().played() + x.away().played())
                  == expected.at(x.team()).played);
  }

  /// Each team has its matches.
  void compare_lists() {
    for (auto& team : keys) {
      auto own = std::ranges::count_if(model_.matches, [&team](auto& x) {
        return !x.is_removed && (x.home == team || x.away == team);
      });
      RC_ASSERT(league_.team(team).fixtures_size() == own);
    }
  }

  /// Who is where is what the sponsors have paid for, and the last one goes down.
  void compare_end(const LeagueTable& table) {
    if (table.rows().empty())
      return;
    std::map<std::string, int64_t> expected;
    const auto all = shares(static_cast<size_t>(table.rows_size()));
    for (int i = 0; i < table.rows_size(); ++i)
      expected[table.rows(i).team()] = all[static_cast<size_t>(i)];
    for (auto& team : keys)
      RC_ASSERT(paid_[team] == expected[team]);
    RC_ASSERT(down_ == std::set<std::string>{table.rows().rbegin()->team()});
  }

  played_season league_{four_teams()};
  lone_context<actors::sponsor_manager> sponsors_;
  season_model model_;
  std::map<std::string, int64_t> paid_;
  std::set<std::string> down_;
  size_t ended_ = 0;
  size_t heard_ = 0;
  int step_ = 0;
  bool accepted_ = false;
  bool has_changed_ = false;
};

} // namespace

RC_BOOST_PROP(a_season_is_what_was_decided_about_it, ()) {
  const auto rulings = *rc::gen::container<std::vector<ruling>>(any_ruling());
  ruled_season season;
  for (auto& x : rulings)
    season.play(x);
}

// Every team has played, but only against a team whose results no longer count.
BOOST_AUTO_TEST_CASE(a_season_cannot_be_closed_without_a_result_that_counts) {
  ruled_season season;
  season.play({.what = verb::play, .match = 1});
  season.play({.what = verb::play, .match = 2});
  season.play({.what = verb::play, .match = 3});
  season.play({.what = verb::leave, .team = 0, .home = 1});
  BOOST_CHECK_NO_THROW(season.play({.what = verb::close}));
}
