#include "server/imports/match_planner.hpp"

#include "actors/league/match_values.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/match_merge.hpp"
#include "server/imports/reports/report_phrases.hpp"
#include "server/seasons/season_messages.hpp"
#include "server/seasons/season_plan.hpp"

#include <utility>

namespace touchline::server {

namespace {

/// A match that a file calls cancelled may still be played. Only the league can say that it will
/// not be.
FixtureState state_of_row(const league::season_match& row) {
  using enum league::match_status;
  if (row.counts())
    return SCHEDULED;
  if (row.status == postponed || row.status == cancelled)
    return POSTPONED;
  return row.status == abandoned ? ABANDONED : row.status == annulled ? VOID : SCHEDULED;
}

void put_goals(const league::score& goals, Score& to) {
  to.set_home(static_cast<uint32_t>(goals.home));
  to.set_away(static_cast<uint32_t>(goals.away));
}

Fixture at_slot(Fixture match, const MatchSlot& slot) {
  put_slot(slot, match);
  match.clear_postponed_from();
  return match;
}

/// Gives a merged match what follows from its fields, and finds out whether it moves.
void settle_slot(match_update& x, const Fixture& stored, const Fixture& wanted) {
  auto& merged = x.merged;
  if (merged.date() != stored.date() && !merged.has_score() && !has_same_outcome(merged, x.stated))
    merged.set_state(SCHEDULED);
  const auto was_off = !stored.has_score() && stored.state() != SCHEDULED;
  const auto is_on = merged.has_score() ? stored.state() != ABANDONED : merged.state() == SCHEDULED;
  const auto returns = was_off && is_on && !merged.date().empty();
  if (returns && x.row.date)
    merged.set_date(wanted.date());
  if (returns && stored.state() == POSTPONED)
    merged.set_time(wanted.time());
  if (merged.date().empty() || (merged.state() == POSTPONED && merged.date() == stored.date()))
    merged.set_time(stored.time());
  // A file cannot take a pitch away.
  if (merged.ground() == stored.ground() && merged.pitch().empty())
    merged.set_pitch(stored.pitch());
  x.is_moved = returns || !has_same_slot(merged, stored) || merged.round() != stored.round();
}

/// Where a match will be, as the report shows it.
MatchSlot shown_slot(const match_update& x) {
  return x.is_moved ? slot_of(x.merged) : slot_of(x.stored);
}

/// A date in the command would put a postponed or abandoned match on again.
bool sets_date(const match_update& x) {
  return x.is_moved && !x.merged.date().empty()
         && (x.merged.date() != last_slot(x.stored).date() || x.merged.state() == SCHEDULED);
}

/// Whether the match, once it has moved, needs a command for its outcome.
bool changes_outcome(const match_update& x) {
  if (sets_date(x) && !x.stored.has_score())
    return !is_scheduled(x.merged);
  return !has_same_outcome(x.stored, x.merged);
}

FixtureUpdate move_of(const match_update& x) {
  FixtureUpdate move;
  put_slot(slot_of(x.merged), move);
  if (!sets_date(x))
    move.clear_date();
  move.set_reason(x.stored.has_score() ? x.stored.reason() : reason_of_row(x.row));
  return move;
}

ResultCorrect as_correction(const ResultCreate& result) {
  ResultCorrect out;
  out.set_home(result.home());
  out.set_away(result.away());
  if (result.abandoned() == NOT_ABANDONED || result.abandoned() == STANDS)
    *out.mutable_score() = result.score();
  *out.mutable_goals() = result.goals();
  out.set_abandoned(result.abandoned());
  out.set_reason(result.reason());
  return out;
}

} // namespace

std::string reason_of_row(const league::season_match& row) {
  return actors::check_decision(row.reason, {}) ? std::string{} : row.reason;
}

league::season_match with_sides_of(league::season_match row, const std::string& home,
                                   const Fixture& match) {
  if (home != match.home())
    league::exchange_sides(row);
  return row;
}

ResultCreate result_of_row(const league::season_match& row, const Fixture& match,
                           const SeasonRules& rules) {
  ResultCreate out;
  if (row.counts())
    out = to_result(match.home(), match.away(), row, actors::has_league_shoot_outs(rules));
  else if (const auto goals = row.full_time ? row.full_time : row.former_score)
    put_goals(*goals, *out.mutable_score());
  out.set_home(match.home());
  out.set_away(match.away());
  out.set_reason(reason_of_row(row));
  if (!row.counts())
    out.set_abandoned(state_of_row(row) == VOID ? ANNULLED : TO_BE_REPLAYED);
  else if (row.stands)
    out.set_abandoned(STANDS);
  if (!row.counts() || (!rules.cup() && is_league_match(match)))
    return out;
  auto& score = *out.mutable_score();
  score.set_extra_time(row.extra_time.has_value());
  if (Score::Ruling ruling{};
      Score::Ruling_Parse(row.ruling, &ruling) && ruling != Score::NO_RULING)
    score.set_ruling(ruling);
  else if (match.score().has_ruling() && match.score().award() == score.award())
    score.set_ruling(match.score().ruling()); // Other programs' files do not state rulings.
  if (row.extra_time)
    put_goals(*row.extra_time, score);
  if (row.shoot_out) {
    score.set_shootout_home(static_cast<uint32_t>(row.shoot_out->home));
    score.set_shootout_away(static_cast<uint32_t>(row.shoot_out->away));
  }
  // A refused result would hold up every later round.
  if (row.home_goals.size() != score.home() || row.away_goals.size() != score.away())
    out.clear_goals();
  return out;
}

match_planner::match_planner(const FixtureList& season, const known_season& known,
                             bool takes_corrections, season_update& plan)
  : season_{season},
    takes_corrections_{takes_corrections},
    plan_{plan} {
  if (known.imports)
    for (const auto& x : known.imports->said())
      said_[x.number()] = &x;
}

const Fixture& match_planner::said_of(const Fixture& stored) const {
  const auto at = said_.find(stored.number());
  return at == said_.end() ? Fixture::default_instance() : *at->second;
}

bool match_planner::takes_outcome(const match_update& x, const Fixture& base) const {
  const auto& stored = x.stored;
  if (x.terms.is_fixed)
    return false;
  // A row without a state reopens only a match whose state came from an earlier file.
  if (is_scheduled(x.stated))
    return !x.terms.is_new && x.row.date && !base.has_score() && has_same_outcome(base, stored)
           && (stored.state() == POSTPONED || takes_corrections_) && stored.cause() == NO_CAUSE;
  if (is_void(stored))
    return takes_corrections_ && base.state() == VOID && stored.cause() == NO_CAUSE;
  return !stored.has_score() || takes_corrections_ || x.terms.is_new;
}

match_update match_planner::merge(league::season_match row, const Fixture& stored,
                                  merge_terms terms) const {
  match_update x{std::move(row), terms, stored};
  x.stated.set_state(state_of_row(x.row));
  if (x.row.counts())
    *x.stated.mutable_score() = result_of_row(x.row, stored, season_.rules()).score();
  x.said = terms.is_new ? Fixture{} : said_of(stored);
  x.said.set_number(stored.number());
  const auto present = at_slot(stored, last_slot(stored));
  auto base
    = terms.is_new ? present : at_slot(stored, with_stated(listed_slot(stored), slot_of(x.said)));
  base.set_round(stored.round());
  // A match that never changed has not had its result removed by hand.
  copy_outcome(stored.revision() == 0 ? Fixture{} : x.said, base);
  auto wanted = base;
  const auto takes = takes_outcome(x, base);
  if (takes)
    copy_outcome(x.stated, wanted);
  if (!terms.is_fixed && (!is_void(stored) || (takes && !is_void(x.stated)))) {
    const auto stated = to_match_slot(x.row);
    put_slot(with_stated(slot_of(base), stated), wanted);
    put_slot(with_stated(slot_of(x.said), stated), x.said);
    // Each program has its own names for rounds, but the file knows those after a split.
    if (stored.round().empty() || (x.row.split_part > 0 && terms.is_new && !x.row.round.empty()))
      wanted.set_round(x.row.round);
  }
  x.merged = merge_match(base, wanted, present, merge_winner::wanted);
  settle_slot(x, present, wanted);
  // An outcome that is not taken is still new for an import with corrections.
  if (has_same_outcome(x.merged, x.stated) && !(is_scheduled(x.stated) && x.said.has_score()))
    copy_outcome(x.stated, x.said);
  return x;
}

void match_planner::report_slot(const match_update& x, bool is_announced) {
  auto& report = plan_.report;
  const auto add = [&](auto& list, const phrase& before, const phrase& after) {
    list.push_back(
      {x.stored.number(), match_title(season_.teams(), x.stored), before, after, is_announced});
  };
  const auto shown = reported_slot(shown_slot(x));
  if (x.terms.is_new)
    return add(report.new_matches, {}, shown);
  if (x.is_moved)
    add(report.moved, reported_slot(slot_of(x.stored)), shown);
  const auto in_file = reported_slot(with_stated(shown_slot(x), to_match_slot(x.row)));
  if (in_file != shown && x.stated.state() == SCHEDULED && !is_void(x.merged)
      && !(shown_slot(x).date().empty() && x.row.counts()))
    add(report.kept, shown, in_file);
}

void match_planner::report_outcome(const match_update& x, bool is_announced) {
  auto& report = plan_.report;
  const auto& stored = x.stored;
  const auto add = [&](auto& list, const phrase& before) {
    list.push_back({stored.number(), match_title(season_.teams(), stored), before,
                    reported_outcome(x.stated), is_announced});
  };
  if (is_scheduled(x.stated))
    return;
  if (x.stated.has_score() && has_same_score(x.stated, x.merged)
      && (x.terms.is_new || !stored.has_score()))
    add(report.results, {});
  else if (changes_outcome(x) && stored.has_score())
    add(report.corrected, reported_outcome(stored));
  else if (changes_outcome(x))
    add(report.called_off, reported_slot(last_slot(stored)));
  else if (!has_same_score(x.stated, stored))
    add(report.kept, reported_outcome(stored));
  else if (stored.has_score())
    ++report.known_results;
  if (x.stated.has_score() && stored.has_score() && !has_same_score(x.stated, x.merged)
      && !plan_.other_result)
    plan_.other_result = check_recorded(stored, result_of_row(x.row, stored, season_.rules()));
}

bool match_planner::announce(const match_update& update) {
  report_slot(update, true);
  report_outcome(update, true);
  return update.terms.is_new || update.is_moved || changes_outcome(update);
}

void match_planner::add_outcome(const match_update& x, const phrase& title) {
  const auto label = phrase("import.match-change", "{match} {change}",
                            {{"match", title}, {"change", reported_outcome(x.merged)}});
  auto is_first = !x.is_moved && !x.terms.is_new;
  const auto add = [&](auto message) {
    message.set_number(x.stored.number());
    if constexpr (requires { message.confirm(); })
      message.set_confirm(season_.rules().cup());
    // The first command for a match is refused if the match has changed since the plan was made.
    if constexpr (requires { message.revision(); })
      if (std::exchange(is_first, false))
        message.set_revision(x.stored.revision());
    plan_.commands.push_back({std::move(message), label, x.stored.number()});
  };
  if (x.merged.state() == POSTPONED) {
    if (x.stored.has_score())
      add(ResultWithdraw{});
    FixtureUpdate postponement;
    postponement.set_postponed(true);
    postponement.set_reason(reason_of_row(x.row));
    return add(std::move(postponement));
  }
  auto result = result_of_row(x.row, x.stored, season_.rules());
  if (x.stored.has_score())
    add(as_correction(result));
  else
    add(std::move(result));
}

void match_planner::add(const match_update& update) {
  const auto& x = update;
  const auto number = x.stored.number();
  const auto title = match_title(season_.teams(), x.stored);
  report_slot(x, false);
  report_outcome(x, false);
  if (x.row.status == league::match_status::awarded && !x.row.counts())
    plan_.report.notes.push_back(
      phrase("import.awarded-without-winner",
             "{match} was awarded, but the file does not say to which team, so no result is "
             "imported. Enter a score, or H-W or A-W for a home or away walkover.",
             {{"match", title}}));
  if (x.is_moved && !x.is_listed) {
    auto move = move_of(x);
    move.set_number(number);
    if (!x.terms.is_new)
      move.set_revision(x.stored.revision());
    plan_.commands.push_back({std::move(move), title, number});
  }
  if (changes_outcome(x))
    add_outcome(x, title);
  const auto is_changed = x.is_moved || changes_outcome(x);
  if (is_changed)
    *plan_.record.add_before() = x.stored;
  if (is_changed || x.terms.is_new)
    plan_.merged.push_back(x.merged);
  if (const auto& said = said_of(x.stored);
      !has_same_slot(said, x.said) || !has_same_outcome(said, x.said))
    *plan_.record.add_said() = x.said;
}

} // namespace touchline::server
