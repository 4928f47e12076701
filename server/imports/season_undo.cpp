// Takes an import back. Declared in season_update.hpp.
#include "actors/fixture_manager/imported_rules.hpp"
#include "actors/season_rules.hpp"
#include "server/imports/import_rules.hpp"
#include "server/imports/season_update.hpp"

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
    return said->score().SerializeAsString() != x.score().SerializeAsString();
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
  undo_planner(const Imports& season, const SeasonImport& import)
    : season_{season},
      import_{import} {}

  season_update plan(const FixtureList& list) {
    out_.said.set_import(import_.import());
    out_.said.set_undone(true);
    for (auto& before : import_.before())
      if (!is_added(before.number()))
        restore(before);
    for (auto number : import_.added())
      remove(number);
    remove_teams(list);
    if (const auto rules = actors::without_import(list.rules(), import_);
        !out_.removal && rules.SerializeAsString() != list.rules().SerializeAsString())
      out_.report.notes.emplace_back(
        "Points, withdrawals and rules that came with this import go with it.");
    return std::move(out_);
  }

private:
  const Fixture& now(uint32_t number) const {
    return season_.fixtures(static_cast<int>(number) - 1);
  }

  bool is_added(uint32_t number) const { return std::ranges::count(import_.added(), number) > 0; }

  static std::string name_of(const Fixture& x) { return x.home() + " – " + x.away(); }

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

  void withdraw(const Fixture& x) {
    out_.withdrawn.emplace_back().set_number(x.number());
    out_.report.results.push_back({x.number(), name_of(x), actors::score_text(x.score()), ""});
  }

  void restore(const Fixture& before) {
    const auto& x = now(before.number());
    if (was_entered(season_, import_, x) && !actors::has_same_score(x, before)) {
      out_.report.kept.push_back({x.number(), name_of(x), actors::score_text(x.score()), ""});
      return;
    }
    forget(before);
    const auto is_off = x.state() == ABANDONED || x.state() == VOID;
    if (x.state() == REMOVED) {
      if (!was_exchanged(x))
        return;
      out_.restored.emplace_back().set_number(x.number());
      out_.report.moved.push_back({x.number(), name_of(x), "removed", before.date()});
    }
    if ((x.has_score() || is_off) && !before.has_score()) {
      withdraw(x);
    } else if (!x.has_score() && before.has_score()) {
      if (is_off)
        out_.withdrawn.emplace_back().set_number(x.number());
      auto& message = out_.results.emplace_back();
      message.set_number(x.number());
      *message.mutable_score() = before.score();
      out_.report.corrected.push_back(
        {x.number(), name_of(x), "no result", actors::score_text(before.score())});
    } else if (x.has_score()
               && x.score().SerializeAsString() != before.score().SerializeAsString()) {
      auto& message = out_.corrections.emplace_back();
      message.set_number(x.number());
      *message.mutable_score() = before.score();
      out_.report.corrected.push_back({x.number(), name_of(x), actors::score_text(x.score()),
                                       actors::score_text(before.score())});
    }
    if (before.state() == POSTPONED && x.state() != POSTPONED) {
      auto& off = out_.moves.emplace_back();
      off.set_number(x.number());
      off.set_postponed(true);
      out_.said.mutable_said()->rbegin()->set_state(POSTPONED);
      out_.report.moved.push_back({x.number(), name_of(x), x.date(), "postponed"});
    }
    if (before.date().empty()
        || (x.date() == before.date() && x.time() == before.time()
            && x.ground() == before.ground()))
      return;
    auto& message = out_.moves.emplace_back();
    message.set_number(x.number());
    message.set_date(before.date());
    message.set_time(before.time());
    message.set_ground(before.ground());
    // A file that has it elsewhere says something new then.
    auto& said = *out_.said.mutable_said()->rbegin();
    said.set_date(before.date());
    said.set_time(before.time());
    said.set_ground(before.ground());
    out_.report.moved.push_back(
      {x.number(), name_of(x), x.date() + ' ' + x.time(), before.date() + ' ' + before.time()});
  }

  void remove(uint32_t number) {
    const auto& x = now(number);
    if (x.state() == REMOVED)
      return;
    forget({});
    out_.said.mutable_said()->rbegin()->set_number(number);
    if (x.has_score() || x.state() == ABANDONED || x.state() == VOID)
      withdraw(x);
    out_.removed.emplace_back().set_number(number);
    out_.report.called_off.push_back({number, name_of(x), x.date(), ""});
  }

  /// No message takes a team off a season's list; one that is expelled is in no table. A season
  /// that has nothing but what the import made goes as a whole.
  void remove_teams(const FixtureList& list) {
    std::set<std::string> going;
    std::set<std::string> staying;
    for (auto& x : list.fixtures())
      (is_added(x.number()) ? going : staying).insert({x.home(), x.away()});
    for (auto& x : out_.restored)
      staying.insert({now(x.number()).home(), now(x.number()).away()});
    if (staying.empty() && is_added(1)) {
      out_.removal.emplace().set_with_results(true);
      out_.report.notes.emplace_back("The season came with this import, and is removed.");
      return;
    }
    auto rules = without_decisions(list.rules());
    for (auto& x : list.teams())
      if (going.contains(x.team()) && !staying.contains(x.team())
          && !actors::is_expelled(list.rules(), x.team())) {
        rules.add_expelled(x.team());
        out_.report.notes.push_back(x.name() + " has no match left, and leaves the table.");
      }
    if (rules.expelled_size() > list.rules().expelled_size())
      *out_.rules.emplace_back().mutable_rules() = std::move(rules);
  }

  const Imports& season_;
  const SeasonImport& import_;
  season_update out_;
};

} // namespace

season_update plan_undo(const Imports& season, const FixtureList& list,
                        const SeasonImport& import) {
  return undo_planner{season, import}.plan(list);
}

std::optional<refusal> check_undo(const Imports& season, const SeasonRules& rules,
                                  const SeasonImport& import) {
  if (const auto team = decided_team(import.rules_after(), rules);
      !import.has_rules_before() && import.has_rules_after() && !team.empty())
    return refusal{CONFLICT, "The season came with this import, and something was decided about "
                               + team + " since; take that back first, or remove the season."};
  for (auto number : import.added())
    if (const auto& x = season.fixtures(static_cast<int>(number) - 1);
        was_entered(season, import, x))
      return refusal{CONFLICT, x.home() + " against " + x.away()
                                 + " came with this import, and its result was entered by hand; "
                                   "take such results back first, or remove the season."};
  return std::nullopt;
}

} // namespace touchline::nodes
