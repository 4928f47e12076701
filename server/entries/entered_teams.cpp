#include "server/entries/entered_teams.hpp"

#include "actors/league/treasury/team_charges.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/money/treasury.hpp"
#include "server/shared/structure/entry_views.hpp"

#include <algorithm>
#include <map>

namespace touchline::server {

namespace {

using entry_charges = std::map<std::string, std::vector<actors::team_charge>>;

/// A club's payments count for all of its teams, so this needs the teams' clubs.
tl::expected<entry_charges, refusal> read_entry_charges(const league_query& query,
                                                        const std::string& pyramid,
                                                        const LeagueTeamList& teams) {
  TreasuryGet get;
  get.set_pyramid(pyramid);
  const auto records = query.current.ask(get);
  ClubDirectoryGet clubs;
  clubs.set_pyramid(pyramid);
  *clubs.mutable_directory() = teams;
  const auto directory = query.current.ask(clubs);
  if (!records || !directory)
    return tl::unexpected{records ? directory.error() : records.error()};
  return actors::charges_by_team(*records, *directory);
}

void add_entry_payment(const entry_charges& charges, const EntryPlace& place, EnteredTeam& out) {
  const auto own = charges.find(place.team());
  if (own == charges.end())
    return;
  const auto fee = std::ranges::find(own->second, place.fee_entry(), &actors::team_charge::entry);
  if (fee == own->second.end())
    return;
  if (fee->unpaid <= 0)
    return out.set_payment(EnteredTeam::PAID);
  out.set_payment(fee->unpaid < fee->amount ? EnteredTeam::PART_PAID : EnteredTeam::UNPAID);
  out.mutable_unpaid()->set_currency(fee->currency);
  out.mutable_unpaid()->set_minor_units(fee->unpaid);
}

} // namespace

tl::expected<std::vector<EnteredTeam>, refusal> read_entered_teams(const league_query& query,
                                                                   const std::string& pyramid) {
  auto places = read_entry_rows(query.current.views(), entered_team_view, pyramid);
  const auto cancelled = read_entry_rows(query.current.views(), cancelled_entry_view, pyramid);
  if (!places || !cancelled)
    return tl::unexpected{places ? cancelled.error() : places.error()};
  places->insert(places->end(), cancelled->begin(), cancelled->end());
  std::vector<EnteredTeam> out;
  if (places->empty())
    return out;
  TeamDirectoryGet question;
  question.set_pyramid(pyramid);
  const auto teams = query.current.ask(question);
  if (!teams)
    return tl::unexpected{teams.error()};
  const auto has_fee = [](const EntryPlace& x) { return x.fee_entry() > 0; };
  const auto charges = std::ranges::any_of(*places, has_fee)
                         ? read_entry_charges(query, pyramid, *teams)
                         : entry_charges{};
  if (!charges)
    return tl::unexpected{charges.error()};
  std::map<std::string, std::string> names;
  for (const auto& x : teams->teams())
    names.emplace(x.team(), x.name());
  for (const auto& place : *places) {
    auto& entered = out.emplace_back();
    entered.set_form(place.form());
    entered.set_application(place.application());
    entered.set_team(place.team());
    entered.set_name(names.try_emplace(place.team(), place.team()).first->second);
    entered.set_cancelled(place.cancelled());
    add_entry_payment(*charges, place, entered);
  }
  return out;
}

} // namespace touchline::server
