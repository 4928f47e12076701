#include "server/history/history_entry.hpp"

#include <algorithm>

namespace touchline::server {

bool is_about_one_match(const history_fact& fact) {
  return (is_match_change(fact.kind) && !fact.is_consequence)
         || fact.kind == HistoryEntry::PLAY_OFF_DRAWN;
}

const history_fact* leading_fact(const history_entry& entry) {
  // These explain the changes of matches.
  for (const auto kind :
       {HistoryEntry::CUP_CREATED, HistoryEntry::CUP_CHANGED, HistoryEntry::CUP_ROUND_CHANGED,
        HistoryEntry::CUP_ROUND_DRAWN, HistoryEntry::CUP_DRAW_CANCELLED,
        HistoryEntry::IMPORT_UNDONE, HistoryEntry::TEAM_WITHDRAWN,
        HistoryEntry::WITHDRAWAL_CANCELLED, HistoryEntry::TEAMS_MERGED,
        HistoryEntry::MERGER_CANCELLED, HistoryEntry::SEASON_ENDED_EARLY,
        HistoryEntry::EARLY_END_CANCELLED, HistoryEntry::RULES_CHANGED,
        HistoryEntry::DIVISION_SPLIT, HistoryEntry::TEAM_ENTERED, HistoryEntry::REQUEST_ANSWERED})
    if (const auto found = std::ranges::find(entry.facts, kind, &history_fact::kind);
        found != entry.facts.end())
      return &*found;
  const auto is_about_matches = std::ranges::any_of(entry.facts, [](const history_fact& x) {
    return is_about_one_match(x) || x.kind == HistoryEntry::MATCHES_CHANGED;
  });
  const auto first = std::ranges::find(entry.facts, false, &history_fact::is_consequence);
  return is_about_matches || first == entry.facts.end() ? nullptr : &*first;
}

HistoryEntry::Kind kind_of_entry(const history_entry& entry) {
  if (const auto* leading = leading_fact(entry))
    return leading->kind;
  return std::ranges::count_if(entry.facts, is_about_one_match) == 1
           ? std::ranges::find_if(entry.facts, is_about_one_match)->kind
           : HistoryEntry::MATCHES_CHANGED;
}

} // namespace touchline::server
