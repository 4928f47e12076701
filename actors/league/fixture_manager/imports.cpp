// What the imports of a season changed, so that they can be taken back.
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/old_records.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <deque>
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
  if (auto over = check_decidable(now))
    return tl::unexpected{*over};
  rewrite_decisions(now, import, result);
  *result.events.emplace_back().mutable_ruled() = rules;
  if (usual_meetings(rules) > usual_meetings(now.rules()))
    record_meetings(now, matches_for_meetings(now, usual_meetings(rules)), result);
  return go_on(now, std::move(result));
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const ImportRecord& message,
                                       const header&) {
  if (auto missing = check_season_exists(now, message.league(), message.season()))
    return tl::unexpected{*missing};
  static constexpr field_name file_name{"season.import-file-name", "The file's name"};
  if (auto wrong = check_key("The import's ID", message.import()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = message.file().empty() ? std::nullopt : check_name(file_name, message.file()))
    return refuse(INVALID_ARGUMENT, *wrong);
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
