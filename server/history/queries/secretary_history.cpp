#include "server/history/queries/secretary_history.hpp"

#include "messages/league/privacy/committee.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

namespace touchline::server {

namespace {

constexpr std::array match_work_kinds{
  HistoryEntry::RESULT_ENTERED,     HistoryEntry::RESULT_CORRECTED,
  HistoryEntry::RESULT_REMOVED,     HistoryEntry::MATCH_ADDED,
  HistoryEntry::MATCH_REMOVED,      HistoryEntry::MATCH_POSTPONED,
  HistoryEntry::MATCH_ABANDONED,    HistoryEntry::MATCH_VOIDED,
  HistoryEntry::MATCH_MOVED,        HistoryEntry::MATCH_REVERSED,
  HistoryEntry::MATCH_RELOCATED,    HistoryEntry::MATCH_ROUND_CHANGED,
  HistoryEntry::MATCH_CHANGED,      HistoryEntry::MATCHES_CHANGED,
  HistoryEntry::PLAY_OFF_DRAWN,     HistoryEntry::REQUEST_MADE,
  HistoryEntry::REQUEST_ANSWERED,   HistoryEntry::POINTS_ADJUSTED,
  HistoryEntry::ADJUSTMENT_REMOVED, HistoryEntry::DECISION_UNDONE,
  HistoryEntry::CUP_ROUND_CHANGED,  HistoryEntry::CUP_ROUND_DRAWN,
  HistoryEntry::CUP_DRAW_CANCELLED, HistoryEntry::SUSPENSION,
  HistoryEntry::REGISTRATION};

void limit_undo(HistoryEntry& entry, const Grant& who) {
  const std::vector<std::string> keys{entry.leagues().begin(), entry.leagues().end()};
  if (std::ranges::all_of(keys, [&who](const auto& key) { return is_secretary_of(who, key); })) {
    if (entry.undo().message() == "schedule.undo")
      entry.mutable_undo()->set_body(nlohmann::json{{"leagues", keys}}.dump());
    return;
  }
  const auto why = phrase("history.other-competitions",
                          "Only an administrator can undo this, because it also affects other "
                          "competitions.");
  entry.clear_undo();
  entry.set_state(HistoryEntry::CLOSED);
  entry.set_obstacle(why.text());
  entry.set_obstacle_phrase(why.json());
}

} // namespace

tl::expected<LeagueHistory, refusal> read_secretary_history(history_reader& reader,
                                                            const League& league,
                                                            const HistoryRequest& request,
                                                            const Grant& who) {
  auto history = read_league_history(
    reader, league, request, [&who](HistoryEntry::Kind kind, const std::string& competition) {
      return std::ranges::count(match_work_kinds, kind) > 0 && is_secretary_of(who, competition);
    });
  if (history)
    for (auto& entry : *history->mutable_entries()) {
      entry.clear_from();
      if (entry.has_undo())
        limit_undo(entry, who);
    }
  return history;
}

} // namespace touchline::server
