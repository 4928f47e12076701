#include "server/history/public_news.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/match_values.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/history/history_text.hpp"

#include <algorithm>
#include <utility>

namespace touchline::server {

namespace {

bool is_match_news(const history_fact& fact, bool shows_results, const news_team_filter& wants) {
  const auto& before = history_as<Fixture>(fact.before);
  const auto& after = history_as<Fixture>(fact.after);
  if ((!wants(after.home()) && !wants(after.away()))
      || (!shows_results && (before.has_score() || after.has_score())))
    return false;
  if (fact.kind == HistoryEntry::RESULT_CORRECTED)
    return !has_same_score(before, after);
  if (fact.kind == HistoryEntry::MATCH_CHANGED)
    return is_void(before) && !is_void(after);
  return fact.kind != HistoryEntry::MATCH_ROUND_CHANGED;
}

bool is_public_news(const history_fact& fact, bool shows_results, const news_team_filter& wants) {
  if (is_match_change(fact.kind) || fact.kind == HistoryEntry::PLAY_OFF_DRAWN)
    return is_match_news(fact, shows_results, wants);
  switch (fact.kind) {
    case HistoryEntry::FIXTURES_CREATED:
      return std::ranges::any_of(
        history_as<actors::FixtureManagerEvent::Generated>(fact.after).teams(),
        [&wants](const TeamRef& x) { return wants(x.team()); });
    case HistoryEntry::POINTS_ADJUSTED:
    case HistoryEntry::ADJUSTMENT_REMOVED:
      return shows_results && wants(fact.team);
    case HistoryEntry::TEAM_WITHDRAWN:
    case HistoryEntry::WITHDRAWAL_CANCELLED:
      return wants(fact.team);
    default:
      return false;
  }
}

void add_public_news(const history_entry& entry, const publication& rules,
                     const news_team_filter& wants, std::vector<phrase>& out) {
  const auto pyramid = pyramid_of(rules.competition);
  const auto level = rules.published_to({}, pyramid);
  if (level == NOT_PUBLISHED || rules.is_removed)
    return;
  for (auto fact : entry.facts) {
    // The name of a ground or a round may contain a text that the league has struck.
    auto shown = actors::as_told(history_as<Fixture>(fact.after));
    filter_message({}, pyramid, rules, shown);
    // Where results are not published, visitors see a walkover as a match that is off.
    if (fact.kind == HistoryEntry::RESULT_ENTERED && is_void(shown)) {
      fact.kind = HistoryEntry::MATCH_VOIDED;
      fact.after = history_copy(shown);
    }
    if (!is_public_news(fact, level == FIXTURES_AND_RESULTS, wants))
      continue;
    if (dynamic_cast<const Fixture*>(fact.after.get()) != nullptr)
      fact.after = history_copy(shown);
    out.push_back(season_fact_sentence(fact));
  }
}

bool is_import_mark(HistoryEntry::Kind kind) {
  return kind == HistoryEntry::FILE_IMPORTED || kind == HistoryEntry::IMPORT_UNDONE;
}

/// The latest record of an import before some entry. An import is recorded before each of its
/// steps, and at its end.
struct import_step {
  /// 0 if no import was running.
  uint64_t position = 0;
  int64_t began_ms = 0;
  std::string account = {};

  bool includes(const history_entry& entry) const {
    return position > 0 && entry.position > position && entry.cause.by().account() == account
           && entry.handled_ms - began_ms <= max_import_news_hold_ms;
  }
};

import_step running_import_step(const history_page& marks) {
  for (const auto& mark : marks.entries)
    for (const auto& fact : mark.facts)
      if (fact.kind == HistoryEntry::FILE_IMPORTED
          && !history_as<SeasonImport>(fact.after).has_rules_after())
        return {mark.position, mark.handled_ms, mark.cause.by().account()};
  return {};
}

} // namespace

std::optional<std::vector<phrase>> public_news(history_reader& reader, const std::string& season,
                                               uint64_t position, const publication& rules,
                                               const news_team_filter& wants) {
  const auto read_before
    = [&](uint64_t end, uint64_t limit, std::function<bool(const entry_group&)> is_wanted) {
        return reader.read({.season = season,
                            .seasons_of = {rules.competition},
                            .before_position = end,
                            .limit = limit,
                            .is_wanted_group = std::move(is_wanted)});
      };
  const auto step = read_before(position, 1, [](const entry_group& x) {
                      return is_import_mark(x.kind);
                    }).map(running_import_step);
  const auto own = read_before(position + 1, 1, nullptr);
  if (!step || !own)
    return std::nullopt;
  std::vector<phrase> out;
  if (own->entries.empty() || own->entries.front().position != position)
    return out;
  const auto& entry = own->entries.front();
  const auto kind = kind_of_entry(entry);
  if (!step->includes(entry))
    add_public_news(entry, rules, wants, out);
  if (step->position == 0 || kind != HistoryEntry::FILE_IMPORTED)
    return out;
  const auto held = read_before(position + 1, position - step->position, nullptr);
  if (!held)
    return std::nullopt;
  for (auto x = held->entries.rbegin(); x != held->entries.rend(); ++x)
    if (step->includes(*x))
      add_public_news(*x, rules, wants, out);
  return out;
}

} // namespace touchline::server
