#include "server/retention/departed_people.hpp"

#include "actors/league/entries/entry_workflow.hpp"
#include "actors/league/match_desk/suspensions.hpp"
#include "actors/league/transfer_manager/transfer_manager.pb.h"
#include "messages/league/matches/match_rules.hpp"
#include "server/people/applications.hpp"
#include "server/people/league_states.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>

namespace touchline::server {

namespace {

/// Player keys and accounts, and the `comparable_name` of people without a key.
struct outstanding_people {
  std::set<std::string> keys;
  std::set<std::string> names;

  bool has(const people::person& who) const {
    return std::ranges::any_of(who.keys, [this](const auto& x) { return keys.contains(x.id); })
           || std::ranges::any_of(people::all_names(who), [this](const auto& x) {
                return names.contains(people::comparable_name(x));
              });
  }
};

outstanding_people outstanding_at(const actors::MatchDeskState& desk) {
  outstanding_people out;
  const actors::discipline suspensions{desk};
  for (const auto& ban : suspensions.bans()) {
    const auto& x = ban.suspension;
    if (x.left() > 0 && x.player().empty())
      out.names.insert(people::comparable_name(x.name()));
    else if (x.left() > 0)
      out.keys.insert(x.player());
  }
  for (const auto& match : desk.matches())
    if (const auto& referee = match.appointment();
        !referee.account().empty() && referee.state() != REFUSED && is_open(match.fixture()))
      out.keys.insert(referee.account());
  return out;
}

/// Only each competition's latest season counts, because suspensions are carried into it.
tl::expected<outstanding_people, refusal> read_outstanding(
  const storage::store& from, const std::vector<std::string>& tenants) {
  std::map<std::string, outstanding_people> competitions;
  outstanding_people out;
  const auto at_desk = [&](const auto&, const std::string& address, const auto& desk) {
    if (desk.known())
      competitions[address.substr(0, address.rfind('/'))] = outstanding_at(desk);
  };
  const auto in_transfer = [&out](const auto&, const auto&, const auto& transfers) {
    for (const auto& x : transfers.open())
      out.keys.insert(x.details().player().player());
  };
  const auto in_application = [&out](const auto&, const auto&, const auto& workflow) {
    if (const auto x = people::application_in(workflow); actors::is_undecided(x))
      out.names.insert(people::comparable_name(x.applicant().name()));
  };
  const auto done
    = people::visit_states<actors::MatchDeskState>(from, tenants, "match-desk/", at_desk)
        .and_then([&] {
          return people::visit_states<actors::TransferManagerState>(
            from, tenants, "transfer-manager/", in_transfer);
        })
        .and_then([&] {
          return people::visit_states<WorkflowState>(from, tenants, "entry/", in_application);
        });
  if (!done)
    return tl::unexpected{done.error()};
  for (auto& [address, x] : competitions) {
    out.keys.merge(x.keys);
    out.names.merge(x.names);
  }
  return out;
}

} // namespace

tl::expected<std::vector<const people::person*>, refusal> departed_people(
  const storage::store& from, const people::people_directory& directory) {
  const auto outstanding = read_outstanding(from, directory.tenants);
  if (!outstanding)
    return tl::unexpected{outstanding.error()};
  std::set<std::string> staying;
  for (const auto& who : directory.people)
    if (who.left_ms == 0 || outstanding->has(who))
      staying.insert(who.id);
  const auto stays = [&staying](const std::string& id) { return staying.contains(id); };
  std::vector<const people::person*> out;
  for (const auto& who : directory.people)
    if (!stays(who.id) && std::ranges::none_of(who.duplicates, stays))
      out.push_back(&who);
  std::ranges::stable_sort(out, {}, &people::person::left_ms);
  return out;
}

} // namespace touchline::server
