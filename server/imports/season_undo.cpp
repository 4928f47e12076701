// Plans the undo of an import as season.restore commands. Declared in season_update.hpp.
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "server/imports/divisions/season_update.hpp"
#include "server/imports/import_rules.hpp"
#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::nodes {

namespace {

/// Whether a result is a person's: the files said another one, or none. An import that was
/// interrupted has not told yet which results are its own.
bool was_entered(const Imports& season, const SeasonImport& import, const Fixture& x) {
  if (!x.has_score())
    return false;
  const auto said = std::ranges::find(season.said(), x.number(), &Fixture::number);
  if (said != season.said().end() && said->has_score())
    return !has_same_score(*said, x);
  const auto is_of_withdrawal
    = x.score().award() != BY_GOALS && actors::has_withdrawn_team(import.rules_after(), x);
  return import.has_rules_after() && !is_of_withdrawal;
}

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

class undo_planner {
public:
  undo_planner(const Imports& season, const FixtureList& list, const SeasonImport& import)
    : season_{season},
      list_{list},
      import_{import} {}

  season_update plan() {
    out_.said.set_import(import_.import());
    out_.said.set_undone(true);
    for (auto& before : import_.before())
      if (!is_added(before.number()))
        restore(before);
    for (auto number : import_.added())
      remove(number);
    remove_teams(list_);
    if (const auto rules = actors::without_import(list_.rules(), import_);
        !out_.removal && rules.SerializeAsString() != list_.rules().SerializeAsString())
      out_.report.notes.push_back(phrase(
        "import.undo-decisions",
        "Points adjustments, withdrawals and rule changes from this import are also undone."));
    return std::move(out_);
  }

private:
  const Fixture& now(uint32_t number) const {
    return season_.fixtures(static_cast<int>(number) - 1);
  }

  bool is_added(uint32_t number) const { return std::ranges::count(import_.added(), number) > 0; }

  std::string name_of(const Fixture& x) const { return match_title(list_.teams(), x); }

  /// Whether the import has put a match with the other hosts in the place of this one.
  bool was_exchanged(const Fixture& x) const {
    return std::ranges::any_of(import_.added(), [&](uint32_t number) {
      return now(number).home() == x.away() && now(number).away() == x.home();
    });
  }

  void forget(const Fixture& x) {
    auto& said = *out_.said.add_said();
    said.set_number(x.number());
    if (x.has_score())
      *said.mutable_score() = x.score();
  }

  /// Adds the command that makes `x` what `earlier` is. A surplus meeting stays void.
  void put_back(const Fixture& x, Fixture earlier) {
    if (actors::is_surplus(x) && !is_void(earlier))
      earlier = actors::as_surplus(std::move(earlier));
    earlier.set_home(x.home());
    earlier.set_away(x.away());
    earlier.set_revision(x.revision());
    *out_.restored.emplace_back().add_matches()->mutable_fixture() = std::move(earlier);
  }

  void report_result(const Fixture& x, const Fixture& before) {
    const auto score = x.has_score() ? actors::score_phrase(x.score()) : reported_no_result();
    if (!before.has_score() && (x.has_score() || x.state() == ABANDONED || x.state() == VOID))
      out_.report.results.push_back({x.number(), name_of(x), actors::score_phrase(x.score()), ""});
    else if (!has_same_score(x, before))
      out_.report.corrected.push_back(
        {x.number(), name_of(x), score, actors::score_phrase(before.score())});
  }

  /// Also notes the earlier date as the file's, so that a file that has another one moves it again.
  void report_date(const Fixture& x, const Fixture& before) {
    auto& said = *out_.said.mutable_said()->rbegin();
    if (before.state() == POSTPONED && x.state() != POSTPONED) {
      said.set_state(POSTPONED);
      out_.report.moved.push_back({x.number(), name_of(x), x.date(), reported_state(POSTPONED)});
    }
    if (before.date().empty()
        || (x.date() == before.date() && x.time() == before.time()
            && x.ground() == before.ground()))
      return;
    said.set_date(before.date());
    said.set_time(before.time());
    said.set_ground(before.ground());
    out_.report.moved.push_back(
      {x.number(), name_of(x), x.date() + ' ' + x.time(), before.date() + ' ' + before.time()});
  }

  void restore(const Fixture& before) {
    const auto& x = now(before.number());
    if (was_entered(season_, import_, x) && !has_same_score(x, before)) {
      out_.report.kept.push_back({x.number(), name_of(x), actors::score_phrase(x.score()), ""});
      return;
    }
    forget(before);
    if (x.state() == REMOVED) {
      if (!was_exchanged(x))
        return;
      returning_.insert({x.home(), x.away()});
      out_.report.moved.push_back(
        {x.number(), name_of(x), phrase("import.removed", "removed"), before.date()});
    }
    report_result(x, before);
    report_date(x, before);
    if (!has_same_score(x, before) || x.state() != before.state()
        || slot_of(x).SerializeAsString() != slot_of(before).SerializeAsString())
      put_back(x, before);
  }

  void remove(uint32_t number) {
    const auto& x = now(number);
    if (x.state() == REMOVED)
      return;
    forget({});
    out_.said.mutable_said()->rbegin()->set_number(number);
    auto gone = x;
    gone.clear_score();
    gone.clear_former_score();
    gone.set_state(REMOVED);
    report_result(x, gone);
    put_back(x, std::move(gone));
    out_.report.called_off.push_back({number, name_of(x), x.date(), ""});
  }

  /// No message takes a team off a season's list; one that is expelled is in no table. A season
  /// that has nothing but what the import made goes as a whole.
  void remove_teams(const FixtureList& list) {
    std::set<std::string> going;
    auto staying = returning_;
    for (auto& x : list.fixtures())
      (is_added(x.number()) ? going : staying).insert({x.home(), x.away()});
    if (staying.empty() && is_added(1)) {
      out_.removal.emplace().set_with_results(true);
      out_.report.notes.push_back(phrase(
        "import.undo-season-removed", "This import created the season, so the season is removed."));
      return;
    }
    auto rules = without_decisions(list.rules());
    for (auto& x : list.teams())
      if (going.contains(x.team()) && !staying.contains(x.team())
          && !actors::is_expelled(list.rules(), x.team())) {
        rules.add_expelled(x.team());
        out_.report.notes.push_back(phrase(
          "import.undo-team-removed", "{team} have no matches left and are removed from the table.",
          {{"team", x.name()}}));
      }
    if (rules.expelled_size() > list.rules().expelled_size())
      *out_.rules.emplace_back().mutable_rules() = std::move(rules);
  }

  const Imports& season_;
  const FixtureList& list_;
  const SeasonImport& import_;
  season_update out_;
  /// Teams of the matches that the import removed and that come back.
  std::set<std::string> returning_;
};

} // namespace

season_update plan_undo(const Imports& season, const FixtureList& list,
                        const SeasonImport& import) {
  return undo_planner{season, list, import}.plan();
}

std::optional<refusal> check_undo(const Imports& season, const SeasonRules& rules,
                                  const SeasonImport& import) {
  if (const auto team = decided_team(import.rules_after(), rules);
      !import.has_rules_before() && import.has_rules_after() && !team.empty())
    return refusal{
      CONFLICT, phrase("import.undo-after-decision",
                       "This import created the season, and {team, team} has since had a points "
                       "adjustment, withdrawal or merger. Undo that first, or remove the season.",
                       {{"team", team}})};
  for (auto number : import.added())
    if (const auto& x = season.fixtures(static_cast<int>(number) - 1);
        was_entered(season, import, x))
      return refusal{CONFLICT,
                     phrase("import.undo-after-result",
                            "This import added {home, team} v {away, team}, and its result was "
                            "entered by hand. Remove any such results first, or remove the season.",
                            {{"home", x.home()}, {"away", x.away()}})};
  return std::nullopt;
}

} // namespace touchline::nodes
