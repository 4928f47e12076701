#include "server/shell/cup_report.hpp"

#include "league/files/season_label.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "nodes/records/message_json.hpp"
#include "text/counted.hpp"

#include <algorithm>

namespace touchline::shell {

namespace {

using cup_rows = std::vector<std::vector<std::string>>;

/// A match whose teams are not known has the number 0, and takes the names of its tie's sides.
std::vector<std::string> row_of_cup_match(const Cup& cup, const std::string& round,
                                          const Fixture& x, const CupTie& tie = {}) {
  const auto is_known = x.number() > 0;
  const auto is_return = x.leg() > 0 && x.leg() % 2 == 0;
  const auto is_undated = x.state() == POSTPONED && x.postponed_from().empty();
  const auto outcome = is_known && !is_undated ? outcome_text(x, {}, " - ") : std::string{};
  return {
    round,
    is_known ? std::to_string(x.number()) : "",
    x.time().empty() ? x.date() : x.date() + ' ' + x.time(),
    is_known ? team_name_in(cup.teams(), x.home()) : (is_return ? tie.away() : tie.home()).name(),
    outcome.empty() ? "-" : outcome,
    is_known ? team_name_in(cup.teams(), x.away()) : (is_return ? tie.home() : tie.away()).name(),
    ""};
}

std::string tie_winner_text(const Cup& cup, const CupTie& tie) {
  if (tie.winner().empty())
    return tie.decided() == CupTie::UNDECIDED ? "" : "nobody";
  auto out = team_name_in(cup.teams(), tie.winner());
  if (tie.has_aggregate()) {
    const auto [low, high] = std::minmax({tie.aggregate().home(), tie.aggregate().away()});
    out.append(", ").append(std::to_string(high)).append("-").append(std::to_string(low));
    out.append(" on aggregate");
  }
  if (tie.decided() == CupTie::ON_AWAY_GOALS)
    out.append(" (away goals)");
  else if (tie.decided() == CupTie::UNOPPOSED)
    out.append(" (unopposed)");
  return out;
}

void add_stage_rows(const Cup& cup, const CupStage& stage, cup_rows& out) {
  if (!stage.drawn()) {
    const auto& dates = cup.format().rounds(static_cast<int>(stage.stage()) - 1).dates();
    out.push_back({stage.name(), "", dates.empty() ? "" : dates[0],
                   counted(static_cast<size_t>(stage.teams_size()), "team"), "", "to be drawn",
                   ""});
  }
  for (const auto& tie : stage.ties()) {
    if (tie.matches().empty())
      out.push_back(row_of_cup_match(cup, stage.name(), {}, tie));
    for (const auto& x : tie.matches())
      out.push_back(
        row_of_cup_match(cup, tie.first_place() > 0 ? x.round() : stage.name(), x, tie));
    out.back().back() = tie_winner_text(cup, tie);
  }
  for (const auto& side : stage.byes())
    out.push_back({stage.name(), "", "", side.name(), "bye", "", ""});
  for (const auto& group : stage.groups())
    for (const auto& x : group.matches())
      out.push_back(row_of_cup_match(cup, group.name(), x));
}

} // namespace

std::string cup_status(const Cup& cup) {
  if (!cup.winner().empty())
    return "won by " + team_name_in(cup.teams(), cup.winner());
  const auto open = std::ranges::find(cup.stages(), false, &CupStage::complete);
  if (open == cup.stages().end())
    return "complete";
  return open->name() + (open->drawn() ? " in progress" : " to be drawn");
}

report cup_report(const Cup& cup, uint32_t stage) {
  constexpr size_t narrowest = 8;
  report out{nodes::to_json(cup), text_table{{{"Round", false, narrowest},
                                              {"No", true},
                                              {"Date"},
                                              {"Home", false, narrowest},
                                              {"Score"},
                                              {"Away", false, narrowest},
                                              {"Winner", false, narrowest}},
                                             {}}};
  for (const auto& x : cup.stages())
    if (stage == 0 || x.stage() == stage)
      add_stage_rows(cup, x, out.table->rows);
  out.before
    = league::season_title(cup.league_name(), cup.season()) + ": " + cup_status(cup) + "\n\n";
  if (!cup.plate_winner().empty())
    out.after = "The plate was won by " + team_name_in(cup.teams(), cup.plate_winner()) + ".\n";
  for (const auto& x : cup.positions())
    out.after += std::to_string(x.position()) + ". " + x.name() + '\n';
  return out;
}

} // namespace touchline::shell
