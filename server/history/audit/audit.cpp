#include "server/history/audit/audit.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/pyramid/pyramid.pb.h"
#include "actors/league/sponsor_manager/sponsor_manager.pb.h"
#include "actors/league/team_manager/ledger.hpp"
#include "actors/league/team_manager/team.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "actors/league/transfer_manager/transfer_manager.pb.h"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/treasury.pb.h"
#include "messages/league/administration/joining.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/values.hpp"
#include "nodes/records/stored_flows.hpp"
#include "nodes/records/stored_state.hpp"
#include "server/history/audit/cup_audit.hpp"
#include "server/history/audit/treasury_audit.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>

namespace touchline::server {

namespace {

using actors::FixtureManagerState;
using actors::OpenTransfer;
using actors::PyramidState;
using actors::SponsorManagerState;
using actors::TeamEntry;
using actors::TeamManagerState;
using actors::TeamState;
using actors::TransferManagerState;

/// Everything that is stored of one pyramid.
struct stored_pyramid {
  std::string key;
  TeamManagerState index;
  /// All that have a stream, also those that the index does not know.
  std::map<std::string, TeamDetails> teams;
  /// Those of `teams` that have told the treasury about their fines.
  std::set<std::string> reporting_teams;
  TransferManagerState transfers;
  SponsorManagerState sponsors;
  actors::TreasuryState treasury;
  /// Without tiers when the league is none of a pyramid.
  PyramidState pyramid;
  /// The season that each league plays, or played last.
  std::vector<FixtureManagerState> seasons;
  /// The cups that the team manager knows.
  std::vector<FixtureManagerState> cups;
  /// Messages on their way, and dead letters.
  const std::vector<nodes::open_step>* open = nullptr;

  std::string team_address(const std::string& team) const { return "team/" + key + '/' + team; }
};

// -- reading --------------------------------------------------------------------------------------

using load_result = tl::expected<void, std::string>;

/// The state of an entity; an empty one when there is no such entity.
template <class State>
load_result load(const audit_source& from, const std::string& address, State& out) {
  const auto bytes = from(address);
  if (!bytes)
    return tl::unexpected{bytes.error()};
  if (!out.ParseFromString(*bytes))
    return tl::unexpected{"The state of " + address + " is unreadable."};
  return {};
}

/// The addresses of the kinds that pyramids are made of, in order. They are listed once: in a
/// cluster each question takes a round trip to every partition.
tl::expected<std::vector<std::string>, std::string> list_entities(const storage::store& from) {
  std::vector<std::string> all;
  for (const auto* kind : {"pyramid/", "sponsor-manager/", "team-manager/", "team/",
                           "transfer-manager/", "treasury/"}) {
    auto addresses = nodes::addresses_with(from, kind);
    if (!addresses)
      return addresses;
    std::ranges::move(*addresses, std::back_inserter(all));
  }
  return all;
}

load_result load_teams(const audit_source& from, const std::vector<std::string>& entities,
                       stored_pyramid& out) {
  const auto prefix = out.team_address({});
  std::set<std::string> keys;
  for (auto at = std::ranges::lower_bound(entities, prefix);
       at != entities.end() && at->starts_with(prefix); ++at)
    keys.insert(at->substr(prefix.size()));
  // Of a cluster that runs, those that were made since.
  for (const auto& entry : out.index.teams())
    keys.insert(entry.team());
  for (const auto& key : keys) {
    TeamState team;
    if (auto read = load(from, prefix + key, team); !read)
      return read;
    if (team.has_details() || std::ranges::binary_search(entities, prefix + key))
      out.teams[key] = team.details();
    if (team.has_details() && team.fines_reported())
      out.reporting_teams.insert(key);
  }
  return {};
}

load_result load_seasons(const audit_source& from, stored_pyramid& out) {
  // A map of Protobuf has another order in every process.
  const std::map<std::string, std::string> seasons{out.index.seasons().begin(),
                                                   out.index.seasons().end()};
  for (auto& [league, season] : seasons)
    if (auto loaded
        = load(from, "fixture-manager/" + league + '/' + season, out.seasons.emplace_back());
        !loaded)
      return loaded;
  for (const auto& cup : out.index.cups())
    if (auto loaded = load(from, "fixture-manager/" + cup.league() + '/' + cup.season(),
                           out.cups.emplace_back());
        !loaded)
      return loaded;
  return {};
}

tl::expected<stored_pyramid, std::string> load_pyramid(const audit_source& from,
                                                       const std::vector<std::string>& entities,
                                                       const std::string& key,
                                                       const std::vector<nodes::open_step>& open) {
  stored_pyramid out;
  out.key = key;
  out.open = &open;
  const auto load_listed = [&](const std::string& kind, auto& state) {
    return std::ranges::binary_search(entities, kind + key) ? load(from, kind + key, state)
                                                            : load_result{};
  };
  auto loaded = load(from, "team-manager/" + key, out.index)
                  .and_then([&] { return load_listed("transfer-manager/", out.transfers); })
                  .and_then([&] { return load_listed("sponsor-manager/", out.sponsors); })
                  .and_then([&] { return load_listed("treasury/", out.treasury); })
                  .and_then([&] { return load_listed("pyramid/", out.pyramid); })
                  .and_then([&] { return load_teams(from, entities, out); })
                  .and_then([&] { return load_seasons(from, out); });
  if (!loaded)
    return tl::unexpected{loaded.error()};
  return out;
}

/// Whether a message of one of these types is on its way to an entity: what it holds is old then.
template <class... Messages>
bool waits_for(const stored_pyramid& x, const std::string& address) {
  return std::ranges::any_of(*x.open, [&](const nodes::open_step& step) {
    return step.to == address && ((step.number == number_of<Messages>) || ...);
  });
}

// -- teams ----------------------------------------------------------------------------------------

/// What the team manager and the team itself say of where it plays.
void audit_team(const stored_pyramid& x, const TeamEntry& entry, pyramid_audit& out) {
  if (waits_for<InfoTeamCreated, InfoTeamUpdated, InfoTeamRelegated, InfoTeamPromoted,
                TeamHandOver>(x, x.team_address(entry.team())))
    return;
  auto at = x.teams.find(entry.team());
  if (at == x.teams.end() || at->second.team().empty())
    out.problems.push_back("Team " + entry.team()
                           + " is listed by the team manager but has no stored state.");
  else if (at->second.relegated() != entry.relegated() || at->second.league() != entry.league())
    out.problems.push_back("Team " + entry.team() + " is in division " + entry.league()
                           + " according to the team manager, but in " + at->second.league()
                           + " according to its own state.");
}

void audit_teams(const stored_pyramid& x, pyramid_audit& out) {
  std::map<std::string, std::string> league_of;
  for (auto& entry : x.index.teams()) {
    if (!entry.relegated())
      ++out.leagues[entry.league()];
    if (auto [at, added] = league_of.emplace(entry.team(), entry.league()); !added)
      out.problems.push_back("Team " + entry.team() + " is in two divisions: " + at->second
                             + " and " + entry.league() + '.');
    audit_team(x, entry, out);
  }
}

/// The pyramid and the team manager agree on who plays where, unless teams are moving.
void audit_tiers(const stored_pyramid& x, pyramid_audit& out) {
  std::map<std::string, std::string> league_of;
  for (int i = 0; i < x.pyramid.tiers_size(); ++i)
    for (auto& team : x.pyramid.tiers(i).teams()) {
      const auto& league = x.pyramid.created().tiers(i).league();
      if (auto [at, added] = league_of.emplace(team.team(), league); !added)
        out.problems.push_back("The league lists team " + team.team()
                               + " in two divisions: " + at->second + " and " + league + '.');
    }
  for (auto& entry : x.index.teams()) {
    auto at = league_of.find(entry.team());
    if (at == league_of.end())
      continue;
    if (x.pyramid.moves().empty() && (entry.relegated() || entry.league() != at->second))
      out.problems.push_back("Team " + entry.team() + " is in division " + at->second
                             + " according to the league, but in "
                             + (entry.relegated() ? "no division" : entry.league())
                             + " according to the team manager.");
    league_of.erase(at);
  }
  for (auto& [team, league] : league_of)
    out.problems.push_back(
      fmt::format("Team {} of division {} is unknown to the team manager.", team, league));
}

/// No team plays in two leagues in one season. A team that was moved stays in its old fixture list.
void audit_seasons(const stored_pyramid& x, pyramid_audit& out) {
  std::map<std::pair<std::string, std::string>, std::string> league_of;
  for (auto& season : x.seasons)
    for (auto& team : season.teams()) {
      if (std::ranges::count(season.rules().moved(), team.team()) > 0)
        continue;
      if (auto [at, added]
          = league_of.emplace(std::pair{season.season(), team.team()}, season.league());
          !added)
        out.problems.push_back("Team " + team.team() + " plays in two divisions in season "
                               + season.season() + ": " + at->second + " and " + season.league()
                               + '.');
    }
}

void audit_cups(const stored_pyramid& x, pyramid_audit& out) {
  const auto is_behind
    = std::ranges::count(*x.open, "team-manager/" + x.key, &nodes::open_step::to) > 0;
  for (const auto& cup : x.cups) {
    // It was removed, and the team manager has still to hear of that.
    if (!cup.has_cup())
      continue;
    out.cups[cup.league() + '/' + cup.season()] = static_cast<uint32_t>(cup.teams_size());
    std::ranges::move(cup_problems(cup), std::back_inserter(out.problems));
    for (const auto& team : cup.teams())
      if (!is_behind && std::ranges::count(x.index.teams(), team.team(), &TeamEntry::team) == 0)
        out.problems.push_back(fmt::format("Team {} of cup {} is unknown to the team manager.",
                                           team.team(), cup.league()));
  }
}

// -- players --------------------------------------------------------------------------------------

bool is_open(const stored_pyramid& x, const std::string& transfer) {
  return std::ranges::any_of(x.transfers.open(), [&](const OpenTransfer& open) {
    return open.details().transfer() == transfer;
  });
}

/// Whether a team may have taken a step after its cancellation, which has still to be undone.
bool is_step_being_reported(const stored_pyramid& x) {
  const auto workflows = "transfer/" + x.key + '/';
  return waits_for<TransferConfirm>(x, "transfer-manager/" + x.key)
         || std::ranges::any_of(*x.open,
                                [&](auto& step) { return step.to.starts_with(workflows); });
}

/// A team keeps nothing for a transfer that is over, unless one of the two has still to hear of it.
void audit_kept(const stored_pyramid& x, const std::string& key, const TeamTransfer& kept,
                pyramid_audit& out) {
  if (is_open(x, kept.transfer()) || is_step_being_reported(x)
      || waits_for<TransferCancel, TransferPay>(x, x.team_address(key)))
    return;
  auto what = kept.step() == RELEASE ? "player " + kept.player().player() : "a squad place";
  out.problems.push_back("Team " + key + " still reserves " + what + " for transfer "
                         + kept.transfer() + ", which is not in progress.");
}

/// The squad's size and what the team manager counts, when nothing is under way that changes them.
void audit_count(const stored_pyramid& x, const TeamEntry& entry, pyramid_audit& out) {
  auto at = x.teams.find(entry.team());
  auto moves = std::ranges::any_of(x.transfers.open(), [&](const OpenTransfer& open) {
    return open.details().from_team() == entry.team() || open.details().to_team() == entry.team();
  });
  if (at == x.teams.end() || moves || (!at->second.transfers().empty() && is_step_being_reported(x))
      || waits_for<SquadChanged, InfoPlayerTransferredIn, InfoPlayerTransferredOut>(
        x, "team-manager/" + x.key)
      || waits_for<InfoTeamCreated, SquadAdd, SquadRemove, TransferCancel>(
        x, x.team_address(entry.team())))
    return;
  if (auto players = at->second.squad_size(); static_cast<uint32_t>(players) != entry.players())
    out.problems.push_back("The squad size of " + entry.team() + " is " + std::to_string(players)
                           + ", but the team manager counts " + std::to_string(entry.players())
                           + '.');
}

void audit_squad(const std::string& key, const TeamDetails& team,
                 std::map<std::string, std::string>& team_of, pyramid_audit& out) {
  std::set<uint32_t> shirts;
  for (auto& player : team.squad()) {
    ++out.players_in_squads;
    if (auto [at, added] = team_of.emplace(player.player(), key); !added)
      out.problems.push_back("Player " + player.player() + " is in the squads of both " + at->second
                             + " and " + key + ".");
    if (!shirts.insert(player.shirt_number()).second)
      out.problems.push_back("Two players of " + key + " have shirt number "
                             + std::to_string(player.shirt_number()) + ".");
  }
}

void audit_players(const stored_pyramid& x, pyramid_audit& out) {
  std::map<std::string, std::string> team_of;
  for (auto& [key, team] : x.teams)
    audit_squad(key, team, team_of, out);
  std::set<std::string> in_transfer;
  for (auto& [key, team] : x.teams)
    for (auto& kept : team.transfers()) {
      audit_kept(x, key, kept, out);
      if (kept.step() == RELEASE && !team_of.contains(kept.player().player()))
        in_transfer.insert(kept.player().player());
    }
  out.players_in_transfer = in_transfer.size();
  for (auto& entry : x.index.teams())
    audit_count(x, entry, out);
}

// -- money ----------------------------------------------------------------------------------------

bool keeps(const stored_pyramid& x, const std::string& team, const std::string& transfer) {
  auto at = x.teams.find(team);
  return at != x.teams.end()
         && std::ranges::find(at->second.transfers(), transfer, &TeamTransfer::transfer)
              != at->second.transfers().end();
}

/// While a transfer is being paid, a side that keeps nothing for it any more has booked the fee.
int64_t fee_under_way(const stored_pyramid& x, const OpenTransfer& transfer) {
  const auto& details = transfer.details();
  if (details.state() != PAYING)
    return 0;
  int64_t result = 0;
  if (!details.to_team().empty() && !keeps(x, details.to_team(), details.transfer()))
    result += details.fee().minor_units();
  if (!details.from_team().empty() && !keeps(x, details.from_team(), details.transfer()))
    result -= details.fee().minor_units();
  return result;
}

/// Minor units by kind and currency.
using ledger_sums = std::map<std::pair<std::string, std::string>, int64_t>;

/// The totals are the sums of the entries, as long as the team keeps them all.
void audit_entries(const std::string& key, const TeamDetails& team, const ledger_sums& totals,
                   pyramid_audit& out) {
  if (team.ledger_size() >= actors::max_kept_entries)
    return;
  ledger_sums entries;
  for (auto& entry : team.ledger())
    entries[{entry.kind(), entry.amount().currency()}] += entry.amount().minor_units();
  if (entries != totals)
    out.problems.push_back("The entries in the ledger of " + key + " do not add up to its totals.");
}

/// Balances are the sums of what the ledger says.
void audit_ledger(const std::string& key, const TeamDetails& team, pyramid_audit& out) {
  std::map<std::string, int64_t> sums;
  ledger_sums totals;
  for (auto& total : team.totals()) {
    const auto& currency = total.amount().currency();
    auto& money = out.money[currency];
    auto amount = total.amount().minor_units();
    totals[{total.kind(), currency}] += amount;
    sums[currency] += amount;
    (total.kind() == "capital"       ? money.capital
     : total.kind() == "sponsor"     ? money.from_sponsors
     : total.kind() == "fine"        ? money.from_fines
     : total.kind() == "carried"     ? money.carried
     : is_account_kind(total.kind()) ? money.from_accounts
                                     : money.from_transfers)
      += amount;
  }
  for (auto& balance : team.balances()) {
    out.money[balance.currency()].balances += balance.minor_units();
    sums.emplace(balance.currency(), 0);
  }
  for (auto& [currency, sum] : sums)
    if (auto balance = actors::balance_of(team, currency); balance != sum)
      out.problems.push_back(
        fmt::format("The ledger of {} adds up to {} minor units of {}, but its balance is {}.", key,
                    sum, currency, balance));
  audit_entries(key, team, totals, out);
}

void add_payments_under_way(const stored_pyramid& x, pyramid_audit& out) {
  auto teams = x.team_address({});
  for (auto& step : *x.open) {
    SponsorPay pay;
    if (step.number != number_of<SponsorPay> || !step.to.starts_with(teams)
        || !pay.ParseFromString(step.body))
      continue;
    for (auto& item : pay.items())
      out.money[item.amount().currency()].on_the_way += item.amount().minor_units();
  }
}

std::string units(int64_t amount, const std::string& currency) {
  return std::to_string(amount) + " minor units of " + currency;
}

void complain_about_money(const std::string& currency, const money_audit& x, pyramid_audit& out) {
  const auto booked = x.booked();
  if (x.balances != booked)
    out.problems.push_back("The teams' balances total " + units(x.balances, currency)
                           + ", but their ledgers total " + std::to_string(booked) + '.');
  if (x.from_transfers + x.in_transfers + x.outside != 0)
    out.problems.push_back("Transfer fees do not balance: the teams recorded "
                           + units(x.from_transfers, currency) + ", "
                           + std::to_string(x.in_transfers) + " are in transit, and "
                           + std::to_string(x.outside) + " were paid outside the league.");
  if (x.paid_by_sponsors != x.from_sponsors + x.on_the_way)
    out.problems.push_back("The sponsors paid " + units(x.paid_by_sponsors, currency)
                           + ", but the teams recorded " + std::to_string(x.from_sponsors)
                           + ", and " + std::to_string(x.on_the_way) + " are in transit.");
}

bool is_report_to_treasury(const stored_pyramid& x, const nodes::open_step& step) {
  return step.number == number_of<LedgerReport> && step.to == "treasury/" + x.key;
}

/// The treasury refused a fine, or a team's first report is lost. `audit_treasury` finds later
/// ones.
void audit_unbooked_fines(const stored_pyramid& x,
                          const std::function<bool(const std::string&)>& is_in_transit,
                          pyramid_audit& out) {
  for (const auto& step : *x.open)
    if (LedgerReport report; is_report_to_treasury(x, step) && !step.dead_letter.empty()
                             && report.ParseFromString(step.body) && report.has_fine())
      out.problems.push_back(fmt::format(
        "A fine of {} for {} was never booked in its club's account. It is the dead letter {}.",
        units(report.fine().amount().minor_units(), report.fine().amount().currency()),
        report.team(), step.dead_letter));
  auto unheard = x.reporting_teams;
  for (const auto& team : x.treasury.records().teams())
    if (team.reported())
      unheard.erase(team.team());
  for (const auto& team : unheard)
    for (const auto& total : x.teams.at(team).totals())
      if (total.kind() == "fine" && total.amount().minor_units() != 0 && !is_in_transit(team))
        out.problems.push_back(
          fmt::format("Fines of {} for {} were never booked in its club's account.",
                      units(-total.amount().minor_units(), total.amount().currency()), team));
}

void audit_money(const stored_pyramid& x, pyramid_audit& out) {
  for (auto& [key, team] : x.teams)
    audit_ledger(key, team, out);
  for (auto& transfer : x.transfers.open())
    if (auto fee = fee_under_way(x, transfer); fee != 0)
      out.money[transfer.details().fee().currency()].in_transfers += fee;
  for (auto& money : x.transfers.outside())
    out.money[money.currency()].outside += money.minor_units();
  for (auto& deal : x.sponsors.deals())
    if (const auto& sponsor = deal.details(); sponsor.paid_minor_units() != 0)
      out.money[sponsor.amount_per_season().currency()].paid_by_sponsors
        += sponsor.paid_minor_units();
  add_payments_under_way(x, out);
  const auto is_in_transit = [&x](const std::string& team) {
    return waits_for<LedgerPost>(x, x.team_address(team))
           || std::ranges::any_of(*x.open, [&](const nodes::open_step& step) {
                return is_report_to_treasury(x, step) && step.from == x.team_address(team);
              });
  };
  audit_unbooked_fines(x, is_in_transit, out);
  audit_treasury(x.treasury.records(), x.teams, is_in_transit, out.problems);
  for (const auto& sum : x.treasury.records().brought_forward())
    out.money[sum.currency()].owed_by_clubs += sum.amount();
  for (const auto& entry : x.treasury.records().entries())
    out.money[entry.currency()].owed_by_clubs += actors::entry_amount(entry);
  for (auto& [currency, money] : out.money)
    complain_about_money(currency, money, out);
}

/// The leagues that a league has exchanged balances with, if any.
void add_partners(const League& league, std::set<std::string>& out) {
  if (!league.joined_to().empty())
    out.insert(league.joined_to());
  for (const auto& division : league.divisions())
    for (const auto& key : division.former_keys())
      out.emplace(pyramid_of(key));
}

/// The balances that left joined leagues have arrived in others, or are on their way.
void audit_carried_money(const std::vector<nodes::open_step>& open,
                         std::vector<pyramid_audit>& all) {
  std::map<std::string, int64_t> sums;
  for (const auto& step : open)
    if (BalanceCarry payment;
        step.number == number_of<BalanceCarry> && payment.ParseFromString(step.body))
      for (const auto& amount : payment.amounts())
        sums[amount.currency()] += amount.minor_units();
  for (const auto& pyramid : all)
    for (const auto& [currency, money] : pyramid.money)
      sums[currency] += money.carried;
  for (auto& pyramid : all)
    for (const auto& [currency, money] : pyramid.money)
      if (money.carried != 0 && sums[currency] != 0)
        pyramid.problems.push_back(
          "The balances sent and received when leagues were joined differ by "
          + units(sums[currency], currency) + '.');
}

} // namespace

tl::expected<std::vector<pyramid_audit>, std::string> audit_store(stored_entities from) {
  auto open = nodes::read_open_steps(from.store());
  return open ? audit_store(from, *open) : tl::unexpected{open.error().text + '.'};
}

tl::expected<std::vector<pyramid_audit>, std::string> audit_store(
  stored_entities from, const std::vector<nodes::open_step>& open) {
  const auto entities = list_entities(from.store());
  if (!entities)
    return tl::unexpected{entities.error()};
  return audit_states(
    [&from](const std::string& address) { return nodes::read_state(from.store(), address); },
    *entities, open);
}

tl::expected<std::vector<pyramid_audit>, std::string> audit_states(
  const audit_source& from, const std::vector<std::string>& entities,
  const std::vector<nodes::open_step>& open) {
  std::vector<pyramid_audit> result;
  std::set<std::string> partners;
  for (const auto& address : entities) {
    if (!address.starts_with("team-manager/"))
      continue;
    auto key = address.substr(address.find('/') + 1);
    auto stored = load_pyramid(from, entities, key, open);
    if (!stored)
      return tl::unexpected{stored.error()};
    auto& out = result.emplace_back();
    out.pyramid = key;
    audit_teams(*stored, out);
    audit_tiers(*stored, out);
    audit_seasons(*stored, out);
    audit_cups(*stored, out);
    audit_players(*stored, out);
    audit_money(*stored, out);
    add_partners(stored->pyramid.league(), partners);
  }
  // A restore of one league has only one side of the balances that were carried.
  for (const auto& x : result)
    partners.erase(x.pyramid);
  if (partners.empty())
    audit_carried_money(open, result);
  return result;
}

} // namespace touchline::server
