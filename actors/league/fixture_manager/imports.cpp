// What the imports of a season changed, so that they can be taken back.
#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <utility>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// Decisions remember the rules before them, and would bring the import's back. So all are recorded
/// again without it, but for those that were its own: they change nothing then.
void rewrite_decisions(const state& now, const SeasonImport& import, decision<event>& result) {
  std::deque<SeasonDecision> kept;
  auto after = without_import(now.rules(), import).SerializeAsString();
  for (int place = now.decisions_size() - 1; place >= 0; --place) {
    result.events.emplace_back().set_forgotten(static_cast<uint32_t>(place));
    auto x = now.decisions(place);
    if (x.has_rules()) {
      *x.mutable_rules() = without_import(x.rules(), import);
      if (const auto before = x.rules().SerializeAsString(); std::exchange(after, before) == before)
        continue;
    }
    kept.push_front(std::move(x));
  }
  for (auto& x : kept)
    *result.events.emplace_back().mutable_decided() = std::move(x);
}

decided<event> take_rules_back(const state& now, const SeasonImport& import,
                               decision<event> result) {
  const auto rules = without_import(now.rules(), import);
  if (rules.SerializeAsString() == now.rules().SerializeAsString())
    return result;
  rewrite_decisions(now, import, result);
  *result.events.emplace_back().mutable_ruled() = rules;
  if (usual_meetings(rules) > usual_meetings(now.rules()))
    record_meetings(now, matches_for_meetings(now, usual_meetings(rules)), result);
  return go_on(now, std::move(result), now.rules().cup());
}

std::optional<refusal> check_creating_copy(const state& now, const ImportRecord& message) {
  const auto import = std::ranges::find(now.imports(), message.import(), &SeasonImport::import);
  if (import == now.imports().end() || !is_creating_season(*import) || now.rules().cup())
    return refusal{CONFLICT, "`moved` and `skipped` are allowed only while an import is creating a "
                             "division's season. Use team.move to move a team."};
  return check_running(now);
}

/// A copy of a season draws the same play-offs, although its league may not have the same clubs.
decided<event> skip_in_play_offs(const state& now, const ImportRecord& message) {
  if (auto wrong = check_creating_copy(now, message))
    return tl::unexpected{*wrong};
  event fact;
  auto& places = *fact.mutable_division()->mutable_promotion() = now.division().promotion();
  places.set_imported(true);
  places.clear_skipped();
  for (const auto& x : now.teams())
    if (std::ranges::count(message.skipped(), x.team()) > 0)
      places.add_skipped(x.team());
  return decision<event>{}.record(std::move(fact));
}

/// A copy of a season repeats the moves of its teams, but not their registration elsewhere.
decided<event> move_teams_out(const state& now, const ImportRecord& message) {
  if (auto wrong = check_creating_copy(now, message))
    return tl::unexpected{*wrong};
  const std::set<std::string> teams{message.moved().begin(), message.moved().end()};
  decision<event> result;
  for (const auto& team : teams) {
    if (!index_of_team(now.teams(), team) || is_expelled(now.rules(), team))
      return refuse(INVALID_ARGUMENT, no_such_team(now.season(), team));
    result.events.emplace_back().mutable_division()->set_moved_out(team);
  }
  if (const auto& sizes = now.rules().split().sizes();
      !sizes.empty() && *sizes.rbegin() < league::min_league_teams + teams.size())
    return refuse(CONFLICT,
                  "The bottom section of the split would be too small. Change the split.");
  return go_on(now, std::move(result));
}

/// What the files said last of matches, by number.
using said_matches = std::map<uint32_t, Fixture>;

void copy_score(const Fixture& from, Fixture& to) {
  to.clear_score();
  if (from.has_score())
    *to.mutable_score() = from.score();
}

/// Keeps what the earlier files said, for an undo. Older releases kept only the scores.
void remember_said(const ImportRecord& x, const said_matches& said, SeasonImport& import) {
  const auto earlier = [&said](uint32_t number) -> const Fixture& {
    const auto at = said.find(number);
    return at == said.end() ? Fixture::default_instance() : at->second;
  };
  std::set<uint32_t> numbers;
  for (const auto& match : x.before())
    numbers.insert(match.number());
  for (const auto& match : x.said())
    if (x.with_matches() || !has_same_score(match, earlier(match.number())))
      numbers.insert(match.number());
  for (const auto& known : import.said_before())
    numbers.erase(known.number());
  for (const auto number : numbers) {
    auto& kept = *import.add_said_before() = x.with_matches() ? earlier(number) : Fixture{};
    kept.set_number(number);
    copy_score(earlier(number), kept);
  }
}

void remember_matches(const ImportRecord& x, SeasonImport& import) {
  std::set<uint32_t> changed;
  for (const auto& match : import.before())
    changed.insert(match.number());
  for (const auto& match : x.before())
    if (changed.insert(match.number()).second)
      *import.add_before() = match;
  std::set<uint32_t> added{import.added().begin(), import.added().end()};
  for (const auto number : x.added())
    if (added.insert(number).second)
      import.add_added(number);
}

void remember_outcome(const state& now, SeasonImport& import) {
  std::set<uint32_t> numbers{import.added().begin(), import.added().end()};
  for (const auto& match : import.before())
    numbers.insert(match.number());
  import.clear_after();
  for (const auto number : numbers)
    *import.add_after() = now.fixtures(static_cast<int>(number) - 1);
  if (now.has_cup())
    *import.mutable_cup_after() = now.cup();
}

void add_to_import(const ImportRecord& x, const said_matches& said, state& now) {
  auto& all = *now.mutable_imports();
  auto at = std::ranges::find(all, x.import(), &SeasonImport::import);
  if (at == all.end()) {
    if (all.size() == max_imports)
      all.erase(all.begin());
    all.Add()->set_import(x.import());
    at = std::prev(all.end());
    at->set_ruling_before(now.rulings().last());
    if (x.with_matches() && x.has_rules_before() && now.has_cup())
      *at->mutable_cup_before() = now.cup();
  }
  at->set_file(x.file());
  remember_said(x, said, *at);
  remember_matches(x, *at);
  // An import that was interrupted keeps the rules that it began with. When a finished one goes on,
  // what people decided in between is none of its doing.
  if (x.has_rules_before() && (!at->has_rules_before() || at->has_rules_after())) {
    *at->mutable_rules_before() = without_import(x.rules_before(), *at);
    at->clear_rules_after();
  }
  if (!x.finished() || at->has_rules_after())
    return;
  *at->mutable_rules_after() = now.rules();
  at->set_ruling_after(now.rulings().last());
  if (x.with_matches())
    remember_outcome(now, *at);
}

} // namespace

void apply_import(const ImportRecord& record, state& now) {
  said_matches said;
  for (const auto& match : now.said())
    said[match.number()] = match;
  if (!record.undone())
    add_to_import(record, said, now);
  for (const auto& match : record.said())
    said[match.number()] = match;
  auto& all = *now.mutable_imports();
  if (const auto at = std::ranges::find(all, record.import(), &SeasonImport::import);
      record.undone() && at != all.end()) {
    for (const auto& match : at->said_before())
      if (const auto known = said.find(match.number()); known != said.end())
        copy_score(match, known->second);
    all.erase(at);
    now.set_undone_imports(now.undone_imports() + 1);
  }
  now.clear_said();
  for (auto& [number, match] : said)
    *now.add_said() = std::move(match);
}

decided<event> fixture_manager::decide(const state& now, const ImportRecord& message,
                                       const header& head) {
  if (auto missing = check_season_exists(now, message.league(), message.season()))
    return tl::unexpected{*missing};
  static constexpr field_name file_name{"season.import-file-name", "The file's name"};
  if (auto wrong = check_key("The import's ID", message.import()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = message.file().empty() ? std::nullopt : check_name(file_name, message.file()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (!message.moved().empty())
    return move_teams_out(now, message);
  if (!message.skipped().empty())
    return skip_in_play_offs(now, message);
  const auto is_unknown = [&now](uint32_t number) {
    return number < 1 || number > static_cast<uint32_t>(now.fixtures_size());
  };
  if (std::ranges::any_of(message.before(), is_unknown, &Fixture::number)
      || std::ranges::any_of(message.said(), is_unknown, &Fixture::number)
      || std::ranges::any_of(message.added(), is_unknown))
    return refuse(INVALID_ARGUMENT, "The import refers to a match that is not in this season.");
  if (message.has_rules_before()) {
    // What is put back later has to be rules.
    SeasonRules restored;
    restored.set_rule_set(now.rules().rule_set());
    restored.set_meetings(message.rules_before().meetings());
    *restored.mutable_tie_breaks() = message.rules_before().tie_breaks();
    if (auto wrong = check_format(restored, now.teams()))
      return refuse(INVALID_ARGUMENT, *wrong);
  }
  event fact;
  *fact.mutable_imported() = message;
  fact.mutable_imported()->set_with_matches(head.allows(4));
  auto next = now;
  apply(next, fact);
  decision<event> result;
  if (next.SerializeAsString() == now.SerializeAsString())
    return result;
  result.record(std::move(fact));
  const auto import = std::ranges::find(now.imports(), message.import(), &SeasonImport::import);
  if (!message.undone() || import == now.imports().end())
    return result;
  return take_rules_back(now, *import, std::move(result));
}

decided<event> fixture_manager::decide(const state& now, const ImportList& message, const header&) {
  if (!season_exists(now) && now.removals() == 0)
    return refuse(NOT_FOUND, no_such_season(message.league(), message.season()));
  Imports reply;
  reply.set_league(message.league());
  reply.set_season(message.season());
  reply.set_removals(now.removals());
  reply.set_undone_imports(now.undone_imports());
  *reply.mutable_imports() = now.imports();
  *reply.mutable_fixtures() = now.fixtures();
  std::ranges::for_each(*reply.mutable_fixtures(), add_listed_text);
  *reply.mutable_said() = now.said();
  reply.set_over(check_running(now).has_value());
  return decision<event>{}.answer_with(reply);
}

} // namespace touchline::actors
