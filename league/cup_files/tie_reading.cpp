#include "league/cup_files/tie_reading.hpp"

#include "league/cup_files/cup_layout.hpp"
#include "league/files/file_errors.hpp"

#include <algorithm>
#include <utility>

namespace touchline::league {

namespace {

using cups::tie_format;

bool is_level(const season_match& x) {
  return x.counts() && x.awarded_to == award::by_goals && x.full_time->home == x.full_time->away;
}

/// A level match that only a replay or a second leg can settle.
bool is_unsettled_draw(const staged_pairing& x) {
  return is_level(x.match) && !x.match.shoot_out;
}

cups::tie_verdict verdict_of(const cups::tie_rules& rules, const stage_entry& tie) {
  std::vector<cups::tie_leg> legs;
  for (const auto& x : tie)
    legs.push_back({x.home == tie.front().home,
                    x.match.counts() ? std::optional{cup_result_of(x.match)} : std::nullopt,
                    x.match.status == match_status::annulled});
  return cups::judge_tie(rules, legs);
}

cups::team winner_by(const cups::tie_verdict& verdict, const stage_entry& tie) {
  return verdict.first_wins    ? tie.front().home
         : verdict.second_wins ? tie.front().away
                               : cups::no_team;
}

tie_format format_of_round(const cup_stage& round, const tie_context& context) {
  std::size_t legs = 0;
  std::size_t replays = 0;
  auto has_open_draw = false;
  auto has_shoot_out = false;
  for (const auto& tie : round.entries) {
    const auto& first = tie.front();
    const auto has_replay
      = tie.back().label.is_replay && (tie.size() == 2 || is_level(first.match));
    if (first.label.is_leg || (tie.size() > 1 && !has_replay && !is_unsettled_draw(first)))
      ++legs;
    else if (tie.size() > 1 ? has_replay || first.match.extra_time
                            : first.match.counts() && !is_level(first.match))
      ++replays;
    has_open_draw = has_open_draw || (tie.size() == 1 && is_unsettled_draw(first));
    has_shoot_out = has_shoot_out || (tie.size() == 1 && first.match.shoot_out);
  }
  const auto has_second_match
    = std::ranges::any_of(round.entries, [](const stage_entry& x) { return x.size() > 1; });
  if (legs > 0 && legs >= replays)
    return tie_format::two_legs;
  if (has_second_match)
    return replays > 0 || context.has_replays ? tie_format::replay : tie_format::two_legs;
  const auto is_settled_on_the_day
    = [](const stage_entry& x) { return x.front().match.extra_time || x.front().match.shoot_out; };
  if (context.expects_two_legs && context.later.empty() && round.label.teams > 2
      && std::ranges::none_of(round.entries, is_settled_on_the_day))
    return tie_format::two_legs;
  const auto awaits_replay = has_open_draw && !has_shoot_out && context.has_replays
                             && context.later.empty() && round.label.teams != 2;
  return awaits_replay && !context.is_third_place ? tie_format::replay : tie_format::one_match;
}

class tie_settler {
public:
  tie_settler(const tie_context& context, read_ties& out) : context_{context}, out_{out} {}

  tl::expected<cups::team, phrase> settle(stage_entry& tie) {
    const auto real = real_winner(tie);
    alternate_home_teams(tie);
    take_awards(tie);
    if (has_two_legs() && real != cups::no_team)
      void_missing_leg(tie);
    drop_needless_shoot_outs(tie);
    const auto verdict = verdict_of(out_.rules, tie);
    const auto winner = winner_by(verdict, tie);
    const auto has_surplus = tie.size() > verdict.legs;
    // A deciding match after two legs, or a shoot-out where other ties had a replay.
    const auto shown = real != cups::no_team ? real : winner_of_last_match(tie, verdict);
    const auto is_awarded = shown != cups::no_team && shown != winner;
    if (has_surplus)
      drop_surplus(tie, verdict.legs);
    if (is_awarded) {
      give_tie(tie, shown);
      return shown;
    }
    if (verdict.problem == cups::tie_problem::none)
      return winner;
    return without_winner(tie);
  }

private:
  bool has_two_legs() const { return out_.rules.format == tie_format::two_legs; }

  const std::string& name_of(int team) const {
    return context_.teams[static_cast<std::size_t>(team)].name;
  }

  std::string title_of(const staged_pairing& x) const {
    return name_of(x.home) + " v " + name_of(x.away);
  }

  /// `no_team` unless exactly one of the two plays again.
  cups::team real_winner(const stage_entry& tie) const {
    const auto& first = tie.front();
    if (context_.later.contains(first.home) == context_.later.contains(first.away))
      return cups::no_team;
    return context_.later.contains(first.home) ? first.home : first.away;
  }

  static cups::team winner_of_last_match(const stage_entry& tie, const cups::tie_verdict& verdict) {
    if (verdict.problem == cups::tie_problem::none)
      return cups::no_team;
    const stage_entry last{tie.back()};
    const auto is_second_leg = tie.size() == 2 && verdict.legs == 2 && !last[0].match.shoot_out;
    return is_second_leg ? cups::no_team : winner_by(verdict_of({}, last), last);
  }

  static void alternate_home_teams(stage_entry& tie) {
    for (std::size_t i = 1; i < tie.size(); ++i)
      if (auto& x = tie[i]; x.home == tie[i - 1].home) {
        exchange_sides(x.match);
        std::swap(x.home, x.away);
      }
  }

  /// A leg that was awarded with a score counts with that score, if the other leg was played.
  void take_awards(stage_entry& tie) const {
    const auto are_both_played
      = has_two_legs() && tie.size() > 1 && tie[0].match.counts() && tie[1].match.counts();
    for (auto& x : tie) {
      auto& match = x.match;
      if (!match.counts() && match.status == match_status::annulled && !has_two_legs())
        match.status = match_status::cancelled;
      if (match.status != match_status::awarded || !match.counts()
          || match.full_time->home == match.full_time->away)
        continue;
      if (are_both_played && &x == &tie.front())
        match.awarded_to = award::by_goals;
      else if (!are_both_played && match.awarded_to == award::by_goals)
        match.awarded_to
          = match.full_time->home > match.full_time->away ? award::home : award::away;
    }
  }

  void void_missing_leg(stage_entry& tie) const {
    const auto has_result = [](const staged_pairing& x) { return x.match.counts(); };
    if (std::ranges::count_if(tie, has_result) != 1 || tie[0].match.awarded_to != award::by_goals)
      return;
    if (tie.size() == 1) {
      auto second = tie.front();
      second.match = {};
      std::swap(second.home, second.away);
      tie.push_back(std::move(second));
    }
    auto& missing = tie[has_result(tie[0]) ? 1 : 0];
    missing.match.status = match_status::annulled;
    out_.notes.push_back(phrase("cup-file.void-leg",
                                "The file has no result for {match}, so that leg is void and the "
                                "other leg decides the tie.",
                                {{"match", title_of(missing)}}));
  }

  void drop_needless_shoot_outs(stage_entry& tie) const {
    const auto verdict = verdict_of(out_.rules, tie);
    if (verdict.problem == cups::tie_problem::shoot_out_not_needed
        || (verdict.problem == cups::tie_problem::shoot_out_too_early
            && verdict.problem_leg + 1 < tie.size()))
      tie[verdict.problem_leg].match.shoot_out.reset();
  }

  void drop_surplus(stage_entry& tie, std::size_t legs) const {
    for (; tie.size() > legs; tie.pop_back())
      if (tie.back().match.counts())
        out_.notes.push_back(phrase(
          "cup-file.surplus-match",
          "{match}, {place}, is skipped, because the tie has no place for another match.",
          {{"match", title_of(tie.back())}, {"place", place_phrase(tie.back().match.place)}}));
  }

  /// The award goes on the last match that was played, or else on the first.
  void give_tie(stage_entry& tie, cups::team winner) const {
    while (tie.size() > 1 && !tie.back().match.counts())
      tie.pop_back();
    for (auto& x : tie) {
      x.match.shoot_out.reset();
      x.match.awarded_to = award::by_goals;
    }
    auto& last = tie.back();
    if (last.match.counts())
      out_.notes.push_back(
        phrase("cup-file.awarded",
               "The scores of {match} do not show why {team} went through, so the tie is awarded "
               "to {team}.",
               {{"match", title_of(tie.front())}, {"team", name_of(winner)}}));
    else {
      out_.notes.push_back(
        phrase("cup-file.walkover",
               "{match} has no result, but {team} play again, so they are given a walkover.",
               {{"match", title_of(last)}, {"team", name_of(winner)}}));
      last.match.full_time = score{};
      last.match.extra_time.reset();
    }
    last.match.status = match_status::awarded;
    last.match.awarded_to = last.home == winner ? award::home : award::away;
  }

  tl::expected<cups::team, phrase> without_winner(stage_entry& tie) const {
    auto& last = tie.back();
    const auto problem = phrase(
      "cup-file.no-winner",
      "{match}, {place}, has no winner. Add the penalty shoot-out, the replay or the other leg.",
      {{"match", title_of(last)}, {"place", place_phrase(last.match.place)}});
    if (!context_.is_third_place)
      return tl::unexpected{problem};
    // Third place may be shared, and no other match depends on it.
    out_.notes.push_back(problem);
    last.match.full_time.reset();
    return cups::no_team;
  }

  const tie_context& context_;
  read_ties& out_;
};

} // namespace

int away_goals_evidence(const cup_stage& round) {
  int evidence = 0;
  for (auto tie : round.entries) {
    if (tie.size() != 2 || tie[0].home == tie[1].home || !tie[1].match.counts())
      continue;
    const auto had_shoot_out = std::exchange(tie[1].match.shoot_out, std::nullopt).has_value();
    if (verdict_of({tie_format::two_legs, true}, tie).decision == cups::tie_decision::away_goals)
      evidence += had_shoot_out ? -1 : 1;
  }
  return evidence;
}

tl::expected<read_ties, phrase> settle_ties(cup_stage& round, const tie_context& context) {
  read_ties out;
  out.rules.format = format_of_round(round, context);
  if (out.rules.format == tie_format::two_legs) {
    const auto evidence = away_goals_evidence(round);
    out.rules.away_goals = evidence == 0 ? context.has_away_goals : evidence > 0;
  }
  if (out.rules.format == tie_format::replay)
    for (const auto& tie : round.entries) {
      const auto awaits_another = is_unsettled_draw(tie.back()) && context.later.empty();
      out.rules.replays
        = std::clamp(tie.size() - (awaits_another ? 0 : 1), out.rules.replays, cups::max_replays);
    }
  for (auto& tie : round.entries) {
    const auto winner = tie_settler{context, out}.settle(tie);
    if (!winner)
      return tl::unexpected{winner.error()};
    out.winners.push_back(*winner);
  }
  return out;
}

} // namespace touchline::league
