#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "server/imports/divisions/season_split.hpp"
#include "server/imports/divisions/update_draft.hpp"
#include "server/imports/reports/report_phrases.hpp"
#include "server/seasons/season_messages.hpp"
#include "server/seasons/season_plan.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

using league::season_match;

class results_planner {
public:
  explicit results_planner(update_draft& draft) : draft_{draft}, out_{draft.out} {}

  void plan() {
    for (size_t i = 0; i < draft_.file.matches.size(); ++i)
      if (draft_.fixture_of[i] != nullptr)
        plan_result(draft_.file.matches[i], *draft_.fixture_of[i]);
    plan_play_offs();
    annul_drawn_matches();
  }

private:
  void plan_result(const season_match& match, const Fixture& fixture) {
    if (is_out(match.home) || is_out(match.away) || (draft_.has_left(match) && !match.counts())) {
      draft_.skip(match,
                  phrase("import.skipped-team-left",
                         "One of the teams has left the division, so the match does not count."));
      return;
    }
    auto& said = *out_.said.add_said();
    said.set_number(fixture.number());
    if (const auto at = draft_.places.find(fixture.number()); at != draft_.places.end())
      set_place(said, {at->second.date, at->second.time, {}, at->second.ground});
    const auto before = draft_.said.find(fixture.number());
    if (match.counts()) {
      auto result
        = to_result(draft_.file, match, actors::has_league_shoot_outs(draft_.season.rules()));
      result.set_number(fixture.number());
      if (match.stands)
        result.set_abandoned(STANDS);
      result.set_reason(match.reason);
      *said.mutable_score() = result.score();
      const auto is_new = before == draft_.said.end() || !before->second.has_score()
                          || !is_same_score(before->second.score(), result.score());
      take_score(match, fixture, std::move(result), is_new);
      return;
    }
    if (match.status == league::match_status::awarded)
      out_.report.notes.push_back(
        phrase("import.awarded-without-winner",
               "{match} was awarded, but the file does not say to which team, so no result is "
               "imported. Enter a score, or H-W or A-W for a home or away walkover.",
               {{"match", draft_.name_of(match)}}));
    said.set_state(state_of(match));
    const auto is_new = before == draft_.said.end() || before->second.state() != said.state();
    if (said.state() != SCHEDULED && fixture.has_score())
      strike_result(match, fixture, is_new);
    else if (said.state() != SCHEDULED && is_new && !draft_.is_over())
      call_off(match, fixture, said.state());
  }

  bool is_out(league::team_index team) const {
    return std::ranges::count(draft_.file.expelled, team) > 0;
  }

  void take_score(const season_match& match, const Fixture& fixture, ResultCreate result,
                  bool is_new) {
    const auto text = actors::score_phrase(result.score());
    if (!fixture.has_score()) {
      if (draft_.is_over() && fixture.number() <= draft_.known_count
          && !draft_.choice.corrections) {
        draft_.skip(match, phrase("import.skipped-late-result",
                                  "The season's league matches are over. Import the file with "
                                  "corrections to add results."));
        return;
      }
      if (fixture.state() == VOID || (!is_new && fixture.revision() > 0)) {
        out_.report.kept.push_back(
          {fixture.number(), draft_.name_of(match), reported_no_result(), text});
        return;
      }
      if (match.date && fixture.state() == POSTPONED)
        result.set_date(match.date.to_string());
      out_.report.results.push_back({fixture.number(), draft_.name_of(match), "", text});
      out_.results.push_back(std::move(result));
      draft_.remember(fixture.number());
      return;
    }
    if (is_same_score(fixture.score(), result.score())) {
      ++out_.report.known_results;
      return;
    }
    const match_change change{fixture.number(), draft_.name_of(match),
                              actors::score_phrase(fixture.score()), text};
    if (!draft_.choice.corrections || !is_new) {
      out_.report.kept.push_back(change);
      if (!out_.other_result)
        out_.other_result = check_recorded(fixture, result);
      // What the caller has not taken is still new for whoever takes it.
      if (is_new)
        out_.said.mutable_said()->RemoveLast();
      return;
    }
    out_.report.corrected.push_back(change);
    auto& message = out_.corrections.emplace_back();
    message.set_number(fixture.number());
    message.set_home(result.home());
    message.set_away(result.away());
    *message.mutable_score() = result.score();
    *message.mutable_goals() = result.goals();
    message.set_abandoned(result.abandoned());
    message.set_reason(result.reason());
    draft_.remember(fixture.number());
  }

  /// The league has a result, and the file says that there is none.
  void strike_result(const season_match& match, const Fixture& fixture, bool is_new) {
    const auto state = state_of(match);
    const match_change change{fixture.number(), draft_.name_of(match),
                              actors::score_phrase(fixture.score()), reported_state(state)};
    if (!draft_.choice.corrections || !is_new) {
      out_.report.kept.push_back(change);
      if (is_new)
        out_.said.mutable_said()->RemoveLast();
      return;
    }
    out_.report.corrected.push_back(change);
    draft_.remember(fixture.number());
    if (state == POSTPONED) {
      out_.withdrawn.emplace_back().set_number(fixture.number());
      return postpone(match, fixture);
    }
    auto& message = out_.corrections.emplace_back();
    message.set_number(fixture.number());
    message.set_abandoned(state == VOID ? ANNULLED : TO_BE_REPLAYED);
    message.set_reason(match.reason);
  }

  void postpone(const season_match& match, const Fixture& fixture) {
    auto& message = out_.called_off.emplace_back();
    message.set_number(fixture.number());
    message.set_postponed(true);
    message.set_reason(match.reason);
  }

  void call_off(const season_match& match, const Fixture& fixture, FixtureState state) {
    if (fixture.state() == state || fixture.state() == VOID)
      return;
    out_.report.called_off.push_back({fixture.number(), draft_.name_of(match),
                                      place_text(listed_place(fixture)), reported_state(state)});
    draft_.remember(fixture.number());
    if (state == POSTPONED)
      return postpone(match, fixture);
    auto& message = out_.results.emplace_back();
    message.set_number(fixture.number());
    message.set_home(fixture.home());
    message.set_away(fixture.away());
    message.set_abandoned(state == VOID ? ANNULLED : TO_BE_REPLAYED);
    message.set_reason(match.reason);
    if (match.full_time) {
      message.mutable_score()->set_home(static_cast<uint32_t>(match.full_time->home));
      message.mutable_score()->set_away(static_cast<uint32_t>(match.full_time->away));
    }
  }

  /// Play-offs and deciders that the league has as well get their results; the league itself
  /// decides who plays in them.
  void plan_play_offs() {
    std::map<std::pair<std::string, std::string>, const Fixture*> drawn;
    for (const auto& x : draft_.fixtures)
      if (!is_league_match(x) && x.state() != REMOVED)
        drawn.try_emplace({x.home(), x.away()}, &x);
    for (const auto& match : draft_.file.play_offs) {
      const auto has_guest = std::max(match.home, match.away) >= draft_.file.teams.size();
      const auto* at = has_guest ? nullptr : drawn[draft_.teams_of(match)];
      if (at == nullptr) {
        const auto may_be_drawn
          = !has_guest && match.counts() && draft_.season.rules().play_offs() > 0;
        out_.goes_on = out_.goes_on || may_be_drawn;
        (may_be_drawn ? out_.waiting : out_.report.skipped)
          .emplace_back(
            match.place,
            phrase(
              "import.skipped-play-off",
              "Play-offs do not count towards the table, and the season does not have this one."));
      }
      if (at == nullptr || at->has_score() || !match.counts())
        continue;
      auto result = to_result(draft_.file, match);
      result.set_number(at->number());
      const auto& goals = match.extra_time ? *match.extra_time : *match.full_time;
      result.mutable_score()->set_home(static_cast<uint32_t>(goals.home));
      result.mutable_score()->set_away(static_cast<uint32_t>(goals.away));
      if (match.shoot_out) {
        result.mutable_score()->set_shootout_home(static_cast<uint32_t>(match.shoot_out->home));
        result.mutable_score()->set_shootout_away(static_cast<uint32_t>(match.shoot_out->away));
      }
      out_.report.results.push_back(
        {at->number(), draft_.name_of(match), "", actors::score_phrase(result.score())});
      out_.results.push_back(std::move(result));
      draft_.remember(at->number());
    }
  }

  /// The season would wait for a match that is removed, and does not for one that is annulled.
  void annul_drawn_matches() {
    if (!draft_.is_divided())
      return;
    const std::set<const Fixture*> in_file{draft_.fixture_of.begin(), draft_.fixture_of.end()};
    for (const auto* x :
         drawn_in_vain(draft_.file, std::span{draft_.fixtures}.first(draft_.known_count))) {
      if (in_file.contains(x))
        continue;
      auto& message = out_.results.emplace_back();
      message.set_number(x->number());
      message.set_abandoned(ANNULLED);
      message.set_reason("Not played after the division was split");
      out_.report.called_off.push_back(
        {x->number(), match_title(draft_.season.teams(), *x), x->date(), reported_state(VOID)});
      draft_.remember(x->number());
    }
  }

  update_draft& draft_;
  season_update& out_;
};

} // namespace

void plan_results(update_draft& draft) {
  results_planner{draft}.plan();
}

} // namespace touchline::nodes
