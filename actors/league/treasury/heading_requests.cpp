#include "actors/league/treasury/heading_requests.hpp"

#include "messages/league/administration/leagues.hpp"
#include "messages/league/money/ledger_links.hpp"

#include <set>
#include <string>
#include <utility>

namespace touchline::actors {

bool lacks_heading(const MoneyEntry& entry) {
  return !entry.has_heading() && !entry.document().empty();
}

const PendingHeadings* pending_headings(const TreasuryState& state) {
  const auto at = std::ranges::find_if(state.waiting(), &TreasuryCommand::has_headings);
  return at == state.waiting().end() ? nullptr : &at->headings();
}

void read_directory_for(TreasuryCommand command, const header& head,
                        decision<TreasuryEvent>& result) {
  const auto call = [&](auto question) {
    question.set_pyramid(head.key());
    result.call(std::move(question), {.tag = command.command()});
  };
  if (head.allows(5) && !command.has_remind())
    call(PyramidDescribe{});
  else
    call(TeamDirectoryGet{});
  *result.events.emplace_back().mutable_waits() = std::move(command);
}

void request_headings(const Treasury& records, uint32_t first_entry, const header& head,
                      decision<TreasuryEvent>& result) {
  TreasuryCommand command;
  command.set_command(headings_tag);
  auto& pending = *command.mutable_headings();
  pending.set_first_entry(first_entry);
  std::set<std::string> teams;
  for (const auto& entry : entries_from(records, first_entry) | std::views::filter(lacks_heading)) {
    pending.set_last_entry(entry.entry());
    teams.insert(entry.cause().other_team());
    for (const auto& part : entry.parts())
      teams.insert(part.team());
  }
  if (teams.empty() || !head.allows(5))
    return;
  // A duplicate's documents go to the club of the team that it was merged into.
  for (size_t known = 0; std::exchange(known, teams.size()) != teams.size();)
    for (const auto& x : records.teams())
      if (!x.merged_into().empty() && teams.contains(x.team()))
        teams.insert(x.merged_into());
  teams.erase("");
  pending.mutable_teams()->Add(teams.begin(), teams.end());
  read_directory_for(std::move(command), head, result);
}

} // namespace touchline::actors
