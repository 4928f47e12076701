#include "server/imports/season_undo.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/cups/cup_view.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/undo.hpp"
#include "actors/league/match_values.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/match_merge.hpp"
#include "server/imports/planned_rows.hpp"
#include "server/imports/rehearsal.hpp"
#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

/// A team whose points or place in the season were decided after the import; empty for none.
std::string decided_team(const SeasonRules& imported, const SeasonRules& now) {
  std::map<std::string, int64_t> points;
  for (auto& x : now.adjustments())
    points[x.team()] += x.points();
  for (auto& x : imported.adjustments())
    points[x.team()] -= x.points();
  for (auto& [team, difference] : points)
    if (difference != 0)
      return team;
  if (now.withdrawn_size() > imported.withdrawn_size())
    return now.withdrawn().rbegin()->team();
  return now.mergers_size() > imported.mergers_size() ? now.mergers().rbegin()->duplicate() : "";
}

bool has_draw(const CupSetup& cup, const RecordedDraw& draw) {
  return std::ranges::any_of(cup.draws(), [&draw](auto& x) { return has_same_bytes(x, draw); });
}

/// Whether the season, and no person or file, has voided or awarded a match.
bool is_decided_by_season(const Fixture& x) {
  return x.cause() != NO_CAUSE && (is_void(x) || actors::is_withdrawal_walkover(x));
}

/// After a merge, a match's state must agree with its date again.
void settle_state(Fixture& x) {
  if (x.date().empty())
    x.clear_time();
  else
    x.clear_postponed_from();
  if (!x.has_score() && (x.state() == SCHEDULED || x.state() == POSTPONED))
    x.set_state(x.date().empty() ? POSTPONED : SCHEDULED);
}

class undo_planner {
public:
  undo_planner(actors::FixtureManagerState season, const SeasonImport& import)
    : season_{std::move(season)},
      import_{import},
      added_{import.added().begin(), import.added().end()} {
    out_.league = season_.league();
    out_.season = season_.season();
    out_.league_name = season_.league_name();
    for (const auto& x : import.after().empty() ? season_.said() : import.after())
      recorded_[x.number()] = x;
  }

  tl::expected<season_update, refusal> plan() {
    if (auto wrong = check_later_changes())
      return tl::unexpected{*wrong};
    auto rehearsed = season_;
    if (import_.has_rules_before() && import_.rules_before().ending() == PLAYED_OUT
        && import_.rules_after().ending() != PLAYED_OUT && season_.rules().ending() != PLAYED_OUT) {
      out_.opening.emplace_back(SeasonReopen{});
      if (auto wrong = rehearse_opening(out_, season_))
        return refused(wrong->text);
    }
    for (const auto number : added_)
      remove(now(number));
    for (auto before : import_.before())
      if (!added_.contains(before.number())) {
        actors::read_old_fields(before);
        restore(before);
      }
    if (is_whole_season())
      remove_season();
    else
      add_commands();
    if (auto wrong = rehearse_opening(out_, rehearsed))
      return refused(wrong->text);
    // A cup's bracket cancels the matches that follow from a result.
    for (const auto& x : rehearsed.fixtures())
      if (actors::is_superseded(x) && x.number() <= static_cast<uint32_t>(season_.fixtures_size())
          && !restored_.contains(x.number()) && actors::has_own_result(now(x.number())))
        return tl::unexpected{changed_since(x)};
    return std::move(out_);
  }

private:
  const Fixture& now(uint32_t number) const {
    return season_.fixtures(static_cast<int>(number) - 1);
  }

  bool is_cup() const { return season_.rules().cup(); }

  static tl::unexpected<refusal> refused(const phrase& problem) {
    return tl::unexpected{
      refusal{CONFLICT, phrase("import.undo-refused", "This import cannot be undone. {problem}",
                               {{"problem", problem}})}};
  }

  refusal changed_since(const Fixture& x) const {
    return {CONFLICT,
            phrase("import.undo-after-change",
                   "Undoing this import would remove {match}, which has since had a "
                   "result entered or been changed. Undo that first, or remove the season.",
                   {{"match", match_title(season_.teams(), x)}})};
  }

  /// The match as the import left it. Older releases recorded only what the files said, and an
  /// import that was interrupted has recorded nothing.
  Fixture left_by_import(const Fixture& present) const {
    const auto at = recorded_.find(present.number());
    if (!import_.after().empty() || !import_.has_rules_after())
      return import_.after().empty() || at == recorded_.end() ? present : at->second;
    const auto& said = at == recorded_.end() ? Fixture::default_instance() : at->second;
    auto x = present;
    if (!present.date().empty() && !added_.contains(present.number()))
      put_slot(with_stated(slot_of(present), slot_of(said)), x);
    if (actors::has_own_result(present))
      copy_outcome(said, x);
    return x;
  }

  bool has_changed_since(const Fixture& x) const {
    const auto after = left_by_import(x);
    if (x.state() == REMOVED || is_decided_by_season(x))
      return false;
    return is_decided_by_season(after) ? actors::has_own_result(x)
                                       : !has_same_outcome(x, after) || !has_same_slot(x, after);
  }

  std::optional<refusal> check_later_changes() const {
    if (const auto team = decided_team(import_.rules_after(), season_.rules());
        !import_.has_rules_before() && import_.has_rules_after() && !team.empty())
      return refusal{
        CONFLICT, phrase("import.undo-after-decision",
                         "This import created the season, and {team, team} has since had a points "
                         "adjustment, withdrawal or merger. Undo that first, or remove the season.",
                         {{"team", team}})};
    const auto created_cup = is_cup() && !import_.has_rules_before() && import_.has_rules_after();
    for (const auto& x : season_.fixtures())
      if (added_.contains(x.number()) ? has_changed_since(x) : created_cup && is_in_bracket(x))
        return changed_since(x);
    if (is_cup() && import_.has_rules_before()
        && (!import_.has_cup_before()
            || !std::ranges::all_of(import_.cup_before().draws(),
                                    [this](auto& x) { return has_draw(cup_after(), x); })))
      return refused(phrase("cup-file.undo-later-import",
                            "The cup's earlier draws cannot be restored. Remove the results and "
                            "cancel the draws that you do not want."))
        .value();
    return std::nullopt;
  }

  const CupSetup& cup_after() const {
    return import_.has_cup_after() ? import_.cup_after() : season_.cup();
  }

  void report(std::vector<match_change>& list, const Fixture& x, phrase from, phrase to) const {
    list.push_back({x.number(), match_title(season_.teams(), x), std::move(from), std::move(to)});
  }

  /// Plans to make `x` what `earlier` is. A surplus meeting stays void.
  void put_back(const Fixture& x, Fixture earlier) {
    if (!earlier.has_score() && (x.has_score() || x.state() == ABANDONED || x.state() == VOID)
        && !has_same_outcome(x, earlier))
      report(out_.report.results, x, reported_outcome(x), {});
    else if (!has_same_score(x, earlier))
      report(out_.report.corrected, x, reported_outcome(x), reported_outcome(earlier));
    if (actors::is_surplus(x) && !is_void(earlier))
      earlier = actors::as_surplus(std::move(earlier));
    earlier.set_revision(x.revision());
    restored_[x.number()] = std::move(earlier);
  }

  void restore(const Fixture& before) {
    const auto& x = now(before.number());
    auto after = left_by_import(x);
    if (actors::is_superseded(x) || (x.state() == REMOVED && after.state() != REMOVED))
      return;
    // Such an outcome goes with the decision that caused it.
    if (is_decided_by_season(after))
      copy_outcome(before, after);
    auto merged = merge_match(after, before, x, merge_winner::stored);
    // A result that was entered since says when and where the match was played.
    if (actors::has_own_result(x) && !has_same_score(x, after))
      merged = x;
    settle_state(merged);
    auto undone = merge_match(after, before, x, merge_winner::wanted);
    settle_state(undone);
    const auto is_outcome_kept
      = !has_same_outcome(merged, undone) || x.has_score() != after.has_score();
    if (!has_same_outcome(merged, undone) || !has_same_slot(merged, undone))
      report(out_.report.kept, x,
             is_outcome_kept ? reported_outcome(x) : reported_slot(slot_of(merged)), {});
    if (x.state() == REMOVED && merged.state() != REMOVED)
      report(out_.report.moved, x, phrase("import.removed", "removed"),
             reported_slot(slot_of(merged)));
    else if (!has_same_slot(x, merged))
      report(out_.report.moved, x, reported_slot(slot_of(x)), reported_slot(slot_of(merged)));
    if (!has_same_bytes(x, merged))
      put_back(x, std::move(merged));
  }

  /// A cup's match only loses its result. The bracket cancels it, once it is not needed.
  void remove(const Fixture& x) {
    if (is_cup() ? !is_in_bracket(x) : x.state() == REMOVED && !actors::is_held_by_departure(x))
      return;
    if (x.state() != REMOVED)
      report(out_.report.called_off, x, x.date(), {});
    if (is_cup() && (is_open(x) || is_decided_by_season(x)))
      return;
    auto gone = x;
    copy_outcome({}, gone);
    if (is_cup())
      settle_state(gone);
    else
      gone.set_state(REMOVED);
    put_back(x, std::move(gone));
  }

  /// The teams that have a match after the undo, or those that have one only before it.
  std::set<std::string> teams_with_matches(bool are_added) const {
    std::set<std::string> teams;
    for (const auto& x : season_.fixtures()) {
      const auto back = restored_.find(x.number());
      const auto& match = are_added || back == restored_.end() ? x : back->second;
      if (match.state() != REMOVED && added_.contains(x.number()) == are_added)
        teams.insert({x.home(), x.away()});
    }
    return teams;
  }

  bool is_whole_season() const {
    return is_cup() ? !import_.has_rules_before()
                    : added_.contains(1) && teams_with_matches(false).empty();
  }

  void remove_season() {
    SeasonRemove message;
    message.set_with_results(true);
    out_.opening = {std::move(message)};
    out_.report.notes.push_back(phrase(
      "import.undo-season-removed", "This import created the season, so the season is removed."));
  }

  void add_commands() {
    // The added matches go first, so that no command leaves two teams with a meeting too many.
    SeasonRestore* batch = nullptr;
    for (auto x = restored_.rbegin(); x != restored_.rend(); ++x) {
      if (batch == nullptr || batch->matches_size() == actors::max_restored_matches)
        batch = &std::get<SeasonRestore>(out_.opening.emplace_back(SeasonRestore{}));
      batch->set_confirm(is_cup());
      if (import_.ruling_after() > 0)
        batch->set_import(import_.import());
      *batch->add_matches()->mutable_fixture() = x->second;
    }
    if (is_cup())
      restore_cup();
    else
      expel_teams();
    if (!has_same_bytes(actors::without_import(season_.rules(), import_), season_.rules()))
      out_.report.notes.push_back(phrase(
        "import.undo-decisions",
        "Points adjustments, withdrawals and rule changes from this import are also undone."));
    ImportRecord record;
    record.set_import(import_.import());
    record.set_undone(true);
    *record.mutable_said() = import_.said_before();
    out_.opening.emplace_back(std::move(record));
  }

  void restore_cup() {
    const auto& before = import_.cup_before();
    const auto& draws = cup_after().draws();
    for (auto x = draws.rbegin(); x != draws.rend(); ++x)
      if (!has_draw(before, *x) && has_draw(season_.cup(), *x)) {
        CupCancelDraw message;
        message.set_stage(x->stage());
        out_.opening.emplace_back(std::move(message));
      }
    if (has_same_bytes(before.format(), cup_after().format()))
      return;
    if (!has_same_bytes(season_.cup().format(), cup_after().format()))
      return out_.report.notes.push_back(
        phrase("cup-file.undo-format-kept",
               "The cup keeps its format, which was changed after the import."));
    CupUpdate message;
    *message.mutable_format() = before.format();
    *message.mutable_teams()
      = actors::entered_teams({season_.teams(), season_.rules(), before, season_.fixtures()});
    message.set_confirm(true);
    out_.opening.emplace_back(std::move(message));
  }

  /// No message takes a team off a season's list, but one that is expelled is in no table.
  void expel_teams() {
    const auto going = teams_with_matches(true);
    const auto staying = teams_with_matches(false);
    SeasonUpdate message;
    auto& rules = *message.mutable_rules() = without_decisions(season_.rules());
    for (const auto& x : season_.teams())
      if (going.contains(x.team()) && !staying.contains(x.team())
          && !is_expelled(season_.rules(), x.team())) {
        rules.add_expelled(x.team());
        out_.report.notes.push_back(phrase(
          "import.undo-team-removed", "{team} have no matches left and are removed from the table.",
          {{"team", x.name()}}));
      }
    if (rules.expelled_size() > season_.rules().expelled_size())
      out_.opening.emplace_back(std::move(message));
  }

  actors::FixtureManagerState season_;
  const SeasonImport& import_;
  std::set<uint32_t> added_;
  /// The matches after the import or, from older releases, what the files said of them.
  std::map<uint32_t, Fixture> recorded_;
  std::map<uint32_t, Fixture> restored_;
  season_update out_;
};

} // namespace

tl::expected<season_update, refusal> plan_undo(actors::FixtureManagerState season,
                                               const SeasonImport& import) {
  return undo_planner{std::move(season), import}.plan();
}

} // namespace touchline::server
