#include "server/imports/cups/cup_matches.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/season_phrases.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/planned_rows.hpp"
#include "server/imports/reports/report_phrases.hpp"
#include "server/seasons/season_messages.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

using league::match_status;

/// The file's match with the cup's home team.
league::season_match as_in_cup(const file_match& x, const Fixture& known,
                               const google::protobuf::RepeatedPtrField<TeamRef>& teams) {
  auto match = x.match;
  if (teams[match.home].team() != known.home())
    league::exchange_sides(match);
  return match;
}

/// @pre `match.counts()`
ResultCreate cup_result(const league::season_match& match, const Fixture& known) {
  auto result = to_result(known.home(), known.away(), match);
  auto& score = *result.mutable_score();
  score.set_extra_time(match.extra_time.has_value());
  if (match.shoot_out) {
    score.set_shootout_home(static_cast<uint32_t>(match.shoot_out->home));
    score.set_shootout_away(static_cast<uint32_t>(match.shoot_out->away));
  }
  // A refused result would hold up every later round.
  if (std::cmp_not_equal(match.home_goals.size(), score.home())
      || std::cmp_not_equal(match.away_goals.size(), score.away()))
    result.clear_goals();
  result.set_number(known.number());
  result.set_reason(match.reason);
  if (match.stands)
    result.set_abandoned(STANDS);
  return result;
}

class cup_match_comparison {
public:
  cup_match_comparison(const file_match& match, const Fixture& known, cup_import_plan& plan)
    : match_{as_in_cup(match, known, plan.teams)},
      pitch_{match.pitch},
      known_{known},
      plan_{plan},
      report_{plan.update.report} {
    const auto& before = plan.known;
    is_new_ = is_new_match(known, plan);
    if (before.imports && !is_new_)
      if (const auto at
          = std::ranges::find(before.imports->said(), known.number(), &Fixture::number);
          at != before.imports->said().end())
        said_before_ = &*at;
    out_.said.set_number(known.number());
  }

  cup_match_update compare() {
    compare_place();
    if (match_.counts())
      compare_result();
    else
      compare_state();
    return std::move(out_);
  }

private:
  match_change change(phrase before, phrase after) const {
    return {known_.number(), match_title(plan_.teams, known_), std::move(before), std::move(after)};
  }

  void compare_place() {
    const auto date = match_.date.to_string();
    out_.said.set_date(date);
    out_.said.set_time(match_.time);
    out_.said.set_ground(match_.ground);
    const auto there = reported_place(date, match_.time, match_.ground);
    if (is_new_)
      report_.new_matches.push_back(change({}, there));
    const auto is_off = match_.status == match_status::postponed && !match_.counts();
    const auto differs = [](const std::string& own, const std::string& known) {
      return !own.empty() && own != known;
    };
    FixtureUpdate move;
    move.set_number(known_.number());
    if (differs(date, known_.date()) && !(is_off && date == known_.postponed_from()))
      move.set_date(date);
    if (!date.empty() && !is_off && differs(match_.time, known_.time()))
      move.set_time(match_.time);
    if (differs(match_.ground, known_.ground()))
      move.set_ground(match_.ground);
    if (differs(pitch_, known_.pitch()))
      move.set_pitch(pitch_);
    if (is_void(known_)
        || (move.date().empty() && move.time().empty() && move.ground().empty()
            && move.pitch().empty()))
      return;
    const auto here = reported_place(known_.date(), known_.time(), known_.ground());
    if (said_before_ != nullptr && said_before_->date() == date
        && said_before_->time() == match_.time && said_before_->ground() == match_.ground) {
      report_.kept.push_back(change(here, there));
      return;
    }
    if (!is_new_)
      report_.moved.push_back(change(here, there));
    out_.move = std::move(move);
  }

  void compare_result() {
    auto result = cup_result(match_, known_);
    const auto text = actors::score_phrase(result.score());
    *out_.said.mutable_score() = result.score();
    const auto is_news = said_before_ == nullptr || !has_same_score(*said_before_, out_.said);
    if (has_same_score(known_, out_.said)) {
      if (is_new_)
        report_.results.push_back(change({}, text));
      else
        ++report_.known_results;
    } else if (!known_.has_score() && is_news && !is_void(known_)) {
      report_.results.push_back(change({}, text));
      out_.result = std::move(result);
    } else if (known_.has_score() && (is_new_ || (plan_.takes_corrections && is_news))) {
      (is_new_ ? report_.results : report_.corrected)
        .push_back(change(actors::score_phrase(known_.score()), text));
      correct(result);
    } else {
      keep(text, is_news);
    }
  }

  void correct(const ResultCreate& result) {
    auto& message = out_.correction.emplace();
    message.set_number(known_.number());
    *message.mutable_score() = result.score();
    *message.mutable_goals() = result.goals();
    message.set_abandoned(result.abandoned());
    message.set_reason(result.reason());
    message.set_confirm(true);
  }

  void keep(const phrase& in_file, bool is_news) {
    const auto recorded
      = known_.has_score() ? actors::score_phrase(known_.score()) : reported_no_result();
    report_.kept.push_back(change(recorded, in_file));
    // A later import with --corrections must still see it as new.
    if (is_news)
      out_.said.clear_score();
    if (known_.has_score() && !plan_.update.other_result)
      plan_.update.other_result = refusal{
        CONFLICT, phrase("cup-file.other-result",
                         "{match} is recorded as {recorded}, but the file has {result}. Import the "
                         "file with corrections to change it.",
                         {{"match", match_title(plan_.teams, known_)},
                          {"recorded", recorded},
                          {"result", in_file}})};
  }

  void compare_state() {
    const auto status = match_.status;
    const auto is_off = status == match_status::postponed || status == match_status::cancelled;
    const auto state = status == match_status::annulled    ? VOID
                       : status == match_status::abandoned ? ABANDONED
                       : is_off                            ? POSTPONED
                                                           : SCHEDULED;
    out_.said.set_state(state);
    const auto present = out_.move && !out_.move->date().empty() ? SCHEDULED : known_.state();
    if (state == SCHEDULED || state == present || is_void(known_)
        || (said_before_ != nullptr && said_before_->state() == state))
      return;
    if (known_.has_score()) {
      report_.kept.push_back(change(actors::score_phrase(known_.score()), reported_state(state)));
      return;
    }
    report_.called_off.push_back(change(known_.date(), reported_state(state)));
    if (state == POSTPONED) {
      auto& message = out_.postponement.emplace();
      message.set_number(known_.number());
      message.set_postponed(true);
      message.set_reason(match_.reason);
      return;
    }
    auto& message = out_.result.emplace();
    message.set_number(known_.number());
    message.set_abandoned(state == VOID ? ANNULLED : TO_BE_REPLAYED);
    message.set_reason(match_.reason);
  }

  league::season_match match_;
  const std::string& pitch_;
  const Fixture& known_;
  cup_import_plan& plan_;
  update_report& report_;
  bool is_new_ = false;
  const Fixture* said_before_ = nullptr;
  cup_match_update out_;
};

} // namespace

bool is_new_match(const Fixture& match, const cup_import_plan& plan) {
  const auto& before = plan.known.list;
  return !before || match.stage() == plan.redrawn_stage
         || std::ranges::none_of(before->fixtures(), [&match](const Fixture& x) {
              return x.number() == match.number() && is_in_bracket(x);
            });
}

std::vector<const Fixture*> find_cup_fixtures(
  std::span<const file_match> matches, const google::protobuf::RepeatedPtrField<TeamRef>& teams,
  const FixtureList& list) {
  std::map<std::pair<std::string, std::string>, std::vector<const Fixture*>> unused;
  for (const auto& x : list.fixtures())
    if (is_in_bracket(x))
      unused[std::minmax(x.home(), x.away())].push_back(&x);
  std::set<std::tuple<uint32_t, league::team_index, league::team_index>> hosted;
  for (const auto& x : matches)
    hosted.emplace(x.stage, x.match.home, x.match.away);
  std::vector<const Fixture*> found;
  found.reserve(matches.size());
  for (const auto& x : matches) {
    const auto& home = teams[x.match.home].team();
    auto& candidates = unused[std::minmax(home, teams[x.match.away].team())];
    // If a round's matches of two teams are all at one ground, only their order tells them apart.
    const auto is_told_by_ground
      = x.stage == 0 || hosted.contains({x.stage, x.match.away, x.match.home});
    const auto fit = [&](const Fixture* known) {
      const auto is_loose = x.stage == 0;
      return std::tuple{is_loose || known->stage() == x.stage,
                        is_loose && x.match.date && known->date() == x.match.date.to_string(),
                        is_told_by_ground && known->home() == home,
                        is_loose && !x.match.time.empty() && known->time() == x.match.time,
                        is_loose && (has_result_of(*known, x, teams) || is_open(*known))};
    };
    const auto best = std::ranges::max_element(candidates, {}, fit);
    const auto is_found = best != candidates.end() && std::get<0>(fit(*best));
    found.push_back(is_found ? *best : nullptr);
    if (is_found)
      candidates.erase(best);
  }
  return found;
}

bool has_result_of(const Fixture& known, const file_match& match,
                   const google::protobuf::RepeatedPtrField<TeamRef>& teams) {
  return known.has_score() && match.match.counts()
         && is_same_score(known.score(), cup_result(as_in_cup(match, known, teams), known).score());
}

cup_match_update compare_cup_match(const file_match& match, const Fixture& known,
                                   cup_import_plan& plan) {
  return cup_match_comparison{match, known, plan}.compare();
}

void report_missing_match(const file_match& match, cup_import_plan& plan) {
  const auto why = phrase(
    "cup-file.no-such-match",
    "The cup does not have {home} v {away} yet. Enter the earlier results and the draw first.",
    {{"home", plan.teams[match.match.home].name()}, {"away", plan.teams[match.match.away].name()}});
  leave_out_row(match.match, league::import_code::unknown_team, why, plan.update);
}

season_update preview_cup(cup_import_plan plan) {
  const auto found = find_cup_fixtures(
    plan.matches, plan.teams, plan.known.list ? *plan.known.list : FixtureList::default_instance());
  auto changes = plan.creation || plan.change || !plan.missing.recorded.empty()
                 || !plan.adjustments.empty() || !plan.withdrawals.empty();
  for (size_t i = 0; i < found.size(); ++i) {
    const auto& x = plan.matches[i];
    if (found[i] == nullptr && !plan.follows_file) {
      report_missing_match(x, plan);
      continue;
    }
    Fixture to_come;
    to_come.set_home(plan.teams[x.match.home].team());
    to_come.set_away(plan.teams[x.match.away].team());
    to_come.set_stage(x.stage);
    const auto is_there = found[i] != nullptr && found[i]->stage() != plan.redrawn_stage;
    const auto update = compare_cup_match(x, is_there ? *found[i] : to_come, plan);
    changes = changes || !is_there || update.move || update.postponement || update.result
              || update.correction;
  }
  plan.update.changes_cup = changes;
  auto& cup = plan.update.cup.emplace();
  *cup.mutable_teams() = plan.teams;
  cup.set_winner(plan.missing.winner);
  return std::move(plan.update);
}

} // namespace touchline::nodes
