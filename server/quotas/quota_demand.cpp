#include "server/quotas/quota_demand.hpp"

#include "league/names/team_names.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/administration/undo.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/decisions/team_decisions.hpp"
#include "messages/league/entries/entry_applications.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/privacy/link_accounts.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

/// Has one `add` for each command that can use a quota.
struct demand_reader {
  const league_inventory& present;
  quota_demand out = {};

  void add_team(const auto& x) {
    out.teams.insert(x.team().empty() ? league::team_key(x.name()) : x.team());
  }

  void add_competition(const auto& x) {
    out.competitions.insert(x.league());
    for (const auto& team : x.teams())
      add_team(team);
  }

  void add_returning(const std::string& key) {
    if (present.teams.contains(key))
      out.teams.insert(key);
  }

  void add_relegated(const auto& x) {
    for (const auto& [key, team] : present.teams)
      if (team.league() == x.league() && team.left_after() == x.season())
        out.teams.insert(key);
  }

  void add(const AccountCreate& x) { out.account = x.account(); }
  void add(const PlayerAdd&) { out.players = 1; }
  void add(const TransferIn& x) { out.players = x.from_team().empty() ? 1 : 0; }
  void add(const FixtureListGenerate& x) { add_competition(x); }
  void add(const CupCreate& x) { add_competition(x); }

  void add(const CupUpdate& x) {
    add_competition(x);
    for (const auto& team : x.add_teams())
      add_team(team);
  }

  void add(const SeasonReopen& x) { add_relegated(x); }
  void add(const DecisionUndo& x) { add_returning(x.team()); }
  void add(const TeamDecisionUndo& x) { add_returning(x.team()); }

  void add(const TeamCreate& x) {
    add_team(x);
    out.players = static_cast<uint32_t>(x.squad_size());
  }

  /// The keys of a new team and account are not known yet, and no real key is "?".
  void add(const EntryApprove& x) {
    out.teams.insert(x.same_team() ? league::team_key(x.name()) : "?");
    if (!x.without_account())
      out.account = "?";
  }

  void add(const PyramidCreate& x) {
    for (const auto& tier : x.tiers())
      add_competition(tier);
  }

  void add(const PyramidUpdate& x) {
    for (const auto& division : x.divisions())
      if (division.league().empty())
        ++out.new_divisions;
      else
        out.competitions.insert(division.league());
  }

  void add(const SeasonNext& x) {
    for (const auto& team : x.join())
      add_team(team);
    for (const auto& key : x.stay())
      add_returning(key);
    out.leaving_teams.insert(x.leave().begin(), x.leave().end());
  }

  void add(const RolloverConfirm& x) {
    for (const auto& placement : x.placements())
      if (placement.to_league().empty())
        out.leaving_teams.insert(placement.team());
      else if (placement.from_league().empty())
        add_team(placement);
      else
        add_returning(placement.team());
  }

  void add(const RolloverUndo& x) {
    for (const auto& [key, team] : present.teams)
      if (team.has_left() && team.left_after() == x.season())
        out.teams.insert(key);
      else if (team.listed() > x.season())
        out.leaving_teams.insert(key);
  }

  void add(const SeasonRestore& x) {
    add_returning(x.withdrawn_team());
    add_returning(x.merged_team());
    if (x.reopen())
      add_relegated(x);
  }
};

template <class... Commands>
struct demanding_commands {
  static bool contains(uint32_t number) { return ((number == number_of<Commands>) || ...); }

  static void add(demand_reader& to, uint32_t number, const google::protobuf::Message& body) {
    ((number == number_of<Commands> ? to.add(static_cast<const Commands&>(body)) : void()), ...);
  }
};

using counted_commands
  = demanding_commands<AccountCreate, PlayerAdd, TransferIn, FixtureListGenerate, CupCreate,
                       CupUpdate, SeasonReopen, DecisionUndo, TeamCreate, PyramidCreate,
                       PyramidUpdate, SeasonNext, RolloverConfirm, RolloverUndo, SeasonRestore,
                       EntryApprove, TeamDecisionUndo>;

struct counted_change {
  int64_t limit = 0;
  int64_t used = 0;
  int64_t added = 0;

  int64_t total() const { return used + added; }
  bool exceeds() const { return limit > 0 && added > 0 && total() > limit; }
};

void count_team_changes(const quota_demand& demand, const league_inventory& league,
                        counted_change& teams, counted_change& players) {
  teams.added += std::ranges::count_if(
    demand.teams, [&league](const auto& key) { return !league.teams.contains(key); });
  for (const auto& [key, team] : league.teams)
    if ((team.has_left() ? demand.teams : demand.leaving_teams).contains(key)) {
      const int64_t sign = team.has_left() ? 1 : -1;
      teams.added += sign;
      players.added += sign * team.players();
    }
}

} // namespace

bool may_use_quotas(const message_info& info) {
  return counted_commands::contains(info.number);
}

quota_demand demand_of(const message_info& info, const google::protobuf::Message& command,
                       const league_inventory& league) {
  demand_reader reader{league};
  counted_commands::add(reader, info.number, command);
  return std::move(reader.out);
}

std::optional<refusal> check_demand(const quota_demand& demand, const league_inventory& league,
                                    const LeagueQuotas& quotas) {
  counted_change teams{quotas.teams(), league.present_teams};
  counted_change players{quotas.players(), league.players, demand.players};
  count_team_changes(demand, league, teams, players);
  if (teams.exceeds())
    return refusal{FORBIDDEN,
                   phrase("quota.teams",
                          "The league would have {total} teams, but its quota is {limit}. Remove "
                          "teams, or ask the server administrator for a higher quota.",
                          {{"total", teams.total()}, {"limit", teams.limit}})};
  if (players.exceeds())
    return refusal{FORBIDDEN,
                   phrase("quota.players",
                          "The league would have {total} players, but its quota is {limit}. Remove "
                          "players, or ask the server administrator for a higher quota.",
                          {{"total", players.total()}, {"limit", players.limit}})};
  const auto is_new = [&league](const auto& key) { return !league.competition_keys.contains(key); };
  if (const counted_change x{quotas.competitions(), league.competitions,
                             demand.new_divisions
                               + std::ranges::count_if(demand.competitions, is_new)};
      x.exceeds())
    return refusal{
      FORBIDDEN,
      phrase("quota.competitions",
             "The league would have {total} competitions, but its quota is {limit}. "
             "Remove a division or cup, or ask the server administrator for a higher quota.",
             {{"total", x.total()}, {"limit", x.limit}})};
  // Such an account would pass for a read-only link, which is not counted.
  if (quotas.accounts() > 0
      && demand.account.find(link_account_part, demand.account.find('/')) != std::string::npos)
    return refusal{INVALID_ARGUMENT, phrase("quota.link-name",
                                            "User names that contain {part} are reserved for "
                                            "read-only links. Choose another user name.",
                                            {{"part", std::string{link_account_part}}})};
  if (const counted_change x{quotas.accounts(), std::ssize(league.accounts), 1};
      !demand.account.empty() && x.exceeds()
      && std::ranges::count(league.accounts, demand.account, &AccountDetails::account) == 0)
    return refusal{
      FORBIDDEN, phrase("quota.accounts",
                        "The league would have {total} accounts, but its quota is {limit}. Delete "
                        "an account, or ask the server administrator for a higher quota.",
                        {{"total", x.total()}, {"limit", x.limit}})};
  return std::nullopt;
}

} // namespace touchline::server
