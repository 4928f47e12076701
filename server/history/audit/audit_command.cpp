#include "server/history/audit/audit_command.hpp"

#include "nodes/access/league_access.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/replicas/log_conflicts.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/records/stored_flows.hpp"
#include "server/history/audit/audit.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <iostream>

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

using nlohmann::json;

json to_json(const money_audit& x) {
  return {{"balances", x.balances},
          {"capital", x.capital},
          {"from_sponsors", x.from_sponsors},
          {"from_transfers", x.from_transfers},
          {"from_fines", x.from_fines},
          {"from_accounts", x.from_accounts},
          {"owed_by_clubs", x.owed_by_clubs},
          {"carried", x.carried},
          {"in_transfers", x.in_transfers},
          {"outside", x.outside},
          {"paid_by_sponsors", x.paid_by_sponsors},
          {"on_the_way", x.on_the_way},
          {"adds_up", x.adds_up()}};
}

json to_json(const pyramid_audit& x) {
  json out{{"pyramid", x.pyramid},
           {"leagues", x.leagues},
           {"players_in_squads", x.players_in_squads},
           {"players_in_transfer", x.players_in_transfer},
           {"money", json::object()},
           {"problems", x.problems}};
  for (auto& [currency, money] : x.money)
    out["money"][currency] = to_json(money);
  if (!x.cups.empty())
    out["cups"] = x.cups;
  return out;
}

void print_text(const pyramid_audit& x) {
  std::cout << x.pyramid << '\n';
  for (auto& [league, teams] : x.leagues)
    std::cout << "  " << league << ": " << counted(teams, "team") << '\n';
  for (const auto& [cup, teams] : x.cups)
    std::cout << "  " << cup << ": a cup of " << counted(teams, "team") << '\n';
  std::cout << "  players: " << x.players_in_squads << " in squads, " << x.players_in_transfer
            << " being transferred\n";
  for (auto& [currency, money] : x.money)
    std::cout
      << "  " << currency << " in minor units: " << money.balances << " held by teams, "
      << money.in_transfers << " in open transfers, " << money.outside
      << " paid outside the league; " << money.capital << " starting capital, "
      << money.paid_by_sponsors << " paid by sponsors (" << money.on_the_way << " still in transit)"
      << (money.from_fines == 0 ? std::string{}
                                : ", " + std::to_string(-money.from_fines) + " paid in fines")
      << (money.carried == 0 ? std::string{}
                             : ", " + std::to_string(money.carried) + " carried between leagues")
      << (money.owed_by_clubs == 0 ? std::string{}
                                   : "; " + std::to_string(money.owed_by_clubs) + " owed by clubs")
      << '\n';
  for (auto& problem : x.problems)
    std::cout << "  " << problem << '\n';
}

/// What a node of the cluster says about open conflicts; empty if none says anything.
tl::expected<std::string, refusal> conflicts_of_cluster(const nodes::common_options& options) {
  auto access = nodes::connect_for_command(options);
  if (!access)
    return tl::unexpected{access.error()};
  for (auto& node : nodes::read_statuses(**access))
    for (auto& x : node.trouble())
      if (x.kind() == cluster::conflict_trouble)
        return x.text();
  return {};
}

/// Each side of a conflict adds up by itself, although it lacks acknowledged commands.
int fail_for_conflicts(const std::string& conflicts) {
  return nodes::fail("The audit cannot pass until this conflict is resolved: " + conflicts + '.');
}

int print_audit(const nodes::common_options& options) {
  if (options.connect) {
    const auto conflicts = conflicts_of_cluster(options);
    if (!conflicts)
      return nodes::fail(conflicts.error().text);
    if (!conflicts->empty())
      return fail_for_conflicts(*conflicts);
  }
  auto store = nodes::open_records(options, nodes::expected_reads::all_states);
  if (!store)
    return nodes::fail(store.error());
  if (const auto conflicts = cluster::describe_stored_conflicts(**store); !conflicts.empty())
    return fail_for_conflicts(conflicts);
  auto open = nodes::read_open_steps(**store);
  if (!open)
    return nodes::fail(open.error().text + '.');
  auto pyramids = audit_store(**store, *open);
  if (!pyramids)
    return nodes::fail(pyramids.error());
  auto sound
    = std::ranges::all_of(*pyramids, [](const pyramid_audit& x) { return x.problems.empty(); });
  auto dead = std::ranges::count_if(
    *open, [](const nodes::open_step& x) { return !x.dead_letter.empty(); });
  auto waiting = static_cast<int64_t>(open->size()) - dead;
  if (options.format == output_format::json) {
    json out{{"adds_up", sound},
             {"messages_on_the_way", waiting},
             {"dead_letters", dead},
             {"pyramids", json::array()}};
    for (auto& x : *pyramids)
      out["pyramids"].push_back(to_json(x));
    std::cout << out.dump(2) << '\n';
  } else {
    for (auto& x : *pyramids)
      print_text(x);
    std::cout << "Messages in transit: " << waiting << ", dead letters: " << dead << '\n'
              << (sound ? "Everything adds up.\n" : "The data is inconsistent.\n");
  }
  if (!std::cout.flush())
    return nodes::fail("Cannot write to standard output.");
  return sound ? 0 : nodes::fail("The audit found inconsistent data. See its report for details.");
}

} // namespace

void add_audit_command(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen) {
  auto* audit
    = app.add_subcommand("audit", "Check the stored teams, players and money for consistency");
  audit->footer("The exit status is 1 if the audit finds a problem.");
  nodes::add_report_output(*audit, args);
  nodes::on_chosen(*audit, args, chosen, print_audit);
}

} // namespace touchline::server
