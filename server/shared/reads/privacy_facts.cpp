#include "server/shared/reads/privacy_facts.hpp"

#include "actors/league/compatibility/old_states.hpp"
#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/local_date.hpp"
#include "actors/league/people/people.hpp"
#include "actors/league/site/site.pb.h"
#include "actors/league/team_manager/squad.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "actors/league/team_manager/youth_teams.hpp"
#include "actors/league/transfer_manager/transfer_manager.pb.h"
#include "actors/runtime/identity/identity.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/privacy/who_plays.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/calls.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/records/stored_state.hpp"
#include "server/shared/reads/stream_folds.hpp"

#include <algorithm>
#include <vector>

namespace touchline::server {

namespace {

constexpr const char* season_prefix = "fixture-manager/";

void add_to_career(const Player& player, const std::string& team, player_careers& out) {
  if (player.player().empty() || team.empty() || out.size() > max_careers)
    return;
  auto& path = out[player.player()];
  path.teams.insert(team);
  if (!player.name().empty())
    path.names.insert(player.name());
}

/// A transfer counts once the seller has released the player, because a request can name anybody.
/// The buyer counts from the record that lets it sign, which is committed before it shows them.
void add_transfers(const Record& record, player_careers& out) {
  for (const auto& event : events_in<actors::TransferManagerEvent>(record))
    add_to_career(event.confirmed().player(), event.confirmed().team(), out);
  for (const auto& sent : record.outgoing()) {
    EntityReply reply;
    if (TransferStart next;
        sent.message() == number_of<EntityReply> && reply.ParseFromString(sent.body())
        && next.ParseFromString(reply.outcome().reply().body())
        && next.details().state() == SIGNING)
      add_to_career(next.details().player(), next.details().to_team(), out);
    // Before revision 4, the transfer manager asked the buyer itself.
    if (TransferSign sign;
        sent.message() == number_of<TransferSign> && sign.ParseFromString(sent.body()))
      add_to_career(sign.player(), sign.team(), out);
  }
}

/// The players that an event puts in a squad, changes or transfers.
std::vector<const Player*> players_in(const actors::TeamEvent& event) {
  std::vector out{&event.player_added(), &event.player_updated().player(),
                  &event.transferred().player()};
  for (const auto& player : event.created().details().squad())
    out.push_back(&player);
  std::erase_if(out, [](const Player* x) { return x->player().empty(); });
  return out;
}

void add_merges(const Record& record, actors::PeopleState& out) {
  for (const auto& event : events_in<actors::PeopleEvent>(record))
    if (event.has_merged() || event.has_split())
      actors::people_register::apply(out, event);
}

void extend_career(career& path, const player_careers& known, const std::string& key) {
  if (const auto at = known.find(key); at != known.end()) {
    path.teams.insert(at->second.teams.begin(), at->second.teams.end());
    path.names.insert(at->second.names.begin(), at->second.names.end());
  }
}

struct account_facts {
  actors::IdentityState account;
  int64_t invited_ms = 0;
  session_history history;
};

/// Turning on two-step sign-in spares the session that does it.
bool signs_out_everywhere(const actors::IdentityEvent& x) {
  return x.has_created() || x.has_invited() || x.has_password_set() || x.has_factor_added()
         || x.changed().suspended() || (x.has_revoked() && x.revoked().token().empty())
         || (x.has_team_moved() && x.team_moved().league().empty());
}

void add_account_changes(const Record& record, account_facts& out) {
  auto& listed = out.history.listed;
  auto& until_ms = out.history.revoked_until_ms;
  bool is_signed_out = false;
  for (const auto& event : events_in<actors::IdentityEvent>(record)) {
    actors::identity::apply(out.account, event);
    is_signed_out = is_signed_out || signs_out_everywhere(event);
    if (event.has_created() || event.has_invited())
      out.invited_ms = record.cause().time_ms();
    if (event.has_granted())
      listed.push_back({event.granted().token(), event.granted().issued_ms()});
    if (event.has_revoked())
      for (auto& x : listed)
        x.is_revoked = x.is_revoked || x.token == event.revoked().token();
  }
  if (is_signed_out) {
    until_ms = std::max(until_ms, record.cause().time_ms());
    for (const auto& x : listed)
      until_ms = std::max(until_ms, x.issued_ms);
    std::erase_if(listed, [&out](const session_history::session& x) {
      return std::ranges::count(out.account.grants(), x.token, &actors::OpenGrant::token) == 0;
    });
  }
  if (listed.size() > max_listed_sessions) {
    if (listed.front().is_revoked)
      until_ms = std::max(until_ms, listed.front().issued_ms);
    listed.erase(listed.begin());
  }
}

} // namespace

bool session_history::is_revoked(int64_t issued_ms) const {
  const auto at = std::ranges::find(listed, issued_ms, &session::issued_ms);
  return at == listed.end() ? issued_ms <= revoked_until_ms : at->is_revoked;
}

void add_copied_reasons(const Record& record, copied_reasons& out) {
  actors::find_copied_reasons(events_in<actors::FixtureManagerEvent>(record), out);
}

std::string league_address(const std::string& league) {
  return "league/" + league;
}

std::string team_list_address(const std::string& division) {
  return "team-list/" + division;
}

bool may_change_privacy(std::string_view kind, const Record& record) {
  if (kind == "fixture-manager")
    return std::ranges::any_of(events_in<actors::FixtureManagerEvent>(record), [](const auto& x) {
      return x.has_generated() || x.removed() || x.has_requested() || !x.changed().joined().empty();
    });
  if (kind == "team")
    return std::ranges::any_of(events_in<actors::TeamEvent>(record), [](const auto& x) {
      return x.has_created() || x.has_season_opened() || x.has_moved() || !players_in(x).empty();
    });
  return kind == "people" ? record.cause().message() == number_of<PersonMerge>
                          : !record.event().empty();
}

void entity_standing::apply_to(publication& rules, const std::string& address) const {
  rules.is_removed = is_removed;
  rules.copied = copied;
  rules.youth.narrow_to(address);
  rules.locate(address, division);
}

std::shared_ptr<const privacy_facts::squad_history> privacy_facts::squad_at(
  const std::string& address) {
  const auto team = team_of_address(address);
  return summarise<squad_history>(address, [&team](const Record& record, squad_history& out) {
    for (const auto& event : events_in<actors::TeamEvent>(record))
      for (const auto* player : players_in(event)) {
        add_to_career(*player, team, out.players);
        if (!event.has_transferred() || !player->date_of_birth().empty())
          out.dates_of_birth[player->player()] = player->date_of_birth();
      }
  });
}

std::shared_ptr<const privacy_facts::season_facts> privacy_facts::season_at(
  const std::string& address) {
  return summarise<season_facts>(address, [](const Record& record, season_facts& out) {
    const auto events = events_in<actors::FixtureManagerEvent>(record);
    actors::find_copied_reasons(events, out.copied);
    for (const auto& event : events) {
      if (event.has_generated())
        out.status = season_status::live;
      else if (event.removed())
        out.status = season_status::removed;
      for (const auto* teams : {&event.generated().teams(), &event.changed().joined()})
        for (const auto& team : *teams)
          out.teams.insert(team.team());
    }
  });
}

/// Live if any season of the league or pyramid is live, else removed if any was removed.
std::optional<privacy_facts::season_status> privacy_facts::status_of(const std::string& key,
                                                                     bool is_pyramid) {
  // The season that last showed it to be live saves listing them all.
  const auto scope = (is_pyramid ? "live pyramid " : "live league ") + key;
  if (const auto address = summaries_.recall<std::string>(scope); !address.empty()) {
    const auto season = season_at(address);
    if (!season)
      return std::nullopt;
    if (season->status == season_status::live)
      return season_status::live;
  }
  auto status = season_status::never_made;
  for (const char separator : std::string_view{is_pyramid ? "/." : "/"}) {
    const auto addresses = nodes::addresses_with(from_, season_prefix + key + separator);
    if (!addresses)
      return std::nullopt;
    for (auto at = addresses->rbegin(); at != addresses->rend(); ++at) {
      if (is_pyramid && pyramid_of_address(*at) != key)
        continue;
      const auto season = season_at(*at);
      if (!season)
        return std::nullopt;
      if (season->status == season_status::live) {
        summaries_.remember(scope, *at);
        return season_status::live;
      }
      if (season->status == season_status::removed)
        status = season_status::removed;
    }
  }
  return status;
}

/// A league key without any season stands for its pyramid.
std::optional<bool> privacy_facts::is_removed(const std::string& league) {
  auto status = status_of(league, false);
  if (status == season_status::never_made)
    status = status_of(std::string{pyramid_of(league)}, true);
  return status ? std::optional{*status == season_status::removed} : std::nullopt;
}

/// `key` is "league/season".
std::optional<entity_standing> privacy_facts::standing_of_season(const std::string& key) {
  const auto season = season_at(season_prefix + key);
  if (!season)
    return std::nullopt;
  return entity_standing{season->status == season_status::removed, {season, &season->copied}};
}

std::optional<entity_standing> privacy_facts::standing_of_team(const std::string& address) {
  if (!prepare_(address))
    return std::nullopt;
  const auto last = from_.last_position(address);
  if (!last)
    return std::nullopt;
  TeamDetails team;
  if (*last > 0) {
    auto state = nodes::read_state_of<actors::TeamState>(from_, address);
    if (!state)
      return std::nullopt;
    team = state->details();
  }
  const auto league = team.league().empty() ? pyramid_of_address(address) : team.league();
  const auto removed = is_removed(league);
  if (!removed)
    return std::nullopt;
  if (team.season().empty())
    return entity_standing{*removed, std::make_shared<copied_reasons>(), team.league()};
  const auto season = season_at(season_prefix + league + '/' + team.season());
  if (!season)
    return std::nullopt;
  if (!season->teams.contains(team_of_address(address)))
    return entity_standing{*removed, nullptr, team.league()};
  return entity_standing{*removed, {season, &season->copied}, team.league()};
}

std::optional<entity_standing> privacy_facts::standing_of(const std::string& address) {
  const auto kind = kind_of(address);
  const auto key = address.substr(std::min(kind.size() + 1, address.size()));
  const auto slash = key.find('/');
  // Nothing is stored under invalid keys. The entity's own refusal says what is wrong with them.
  if (check_key("", key.substr(0, slash))
      || (slash != std::string::npos && check_key("", key.substr(slash + 1))))
    return entity_standing{};
  if (kind == "team")
    return standing_of_team(address);
  if (slash != std::string::npos)
    return standing_of_season(key);
  if (const bool lists_teams = address == team_list_address(key);
      lists_teams || address == league_address(key)) {
    const auto removed = is_removed(key);
    return removed ? std::optional{entity_standing{*removed, nullptr, lists_teams ? key : ""}}
                   : std::nullopt;
  }
  const auto status = status_of(key, true);
  return status ? std::optional{entity_standing{*status == season_status::removed}} : std::nullopt;
}

/// Gives all keys of a person the same career. Null when a stream cannot be read.
std::shared_ptr<const player_careers> privacy_facts::with_merges(const std::string& pyramid,
                                                                 const actors::PeopleState& people,
                                                                 player_careers careers) {
  const auto teams = nodes::addresses_with(from_, "team/" + pyramid + '/');
  if (!teams)
    return nullptr;
  for (const auto& person : people.links().people()) {
    career path;
    path.ids.insert(person.ids().begin(), person.ids().end());
    for (const auto& key : path.ids)
      extend_career(path, careers, key);
    for (const auto& address : *teams) {
      const auto team = team_of_address(address);
      const auto is_issued = [&team](const auto& key) { return actors::is_own_key(team, key); };
      if (!path.teams.contains(team) && std::ranges::none_of(path.ids, is_issued))
        continue;
      const auto squad = squad_at(address);
      if (!squad)
        return nullptr;
      for (const auto& key : path.ids)
        extend_career(path, squad->players, key);
    }
    for (const auto& key : path.ids)
      careers[key] = path;
  }
  return std::make_shared<const player_careers>(std::move(careers));
}

std::optional<std::shared_ptr<const player_careers>> privacy_facts::careers_of(
  const std::string& address) {
  const auto pyramid = pyramid_of_address(address);
  auto careers = summarise<player_careers>("transfer-manager/" + pyramid, add_transfers);
  const auto people = summarise<actors::PeopleState>("people/" + pyramid, add_merges);
  if (!careers || !people)
    return std::nullopt;
  if (careers->size() > max_careers)
    careers.reset();
  if (!careers || people->links().people().empty())
    return careers;
  const auto manager = "team-manager/" + pyramid;
  if (!prepare_(manager))
    return std::nullopt;
  const auto position = from_.last_position(manager);
  if (!position)
    return std::nullopt;
  if (const auto known = summaries_.recall<merged_careers>("careers " + pyramid);
      known.people == people && known.transfers == careers
      && known.team_manager_position == *position)
    return known.all;
  auto all = with_merges(pyramid, *people, *careers);
  if (!all)
    return std::nullopt;
  summaries_.remember("careers " + pyramid, merged_careers{people, careers, *position, all});
  return all;
}

std::optional<actors::TeamManagerState> privacy_facts::team_manager_of(const std::string& pyramid) {
  const auto address = "team-manager/" + pyramid;
  if (!prepare_(address))
    return std::nullopt;
  if (from_.last_position(address) == 0U)
    return actors::TeamManagerState{};
  auto state = nodes::read_state_of<actors::TeamManagerState>(from_, address);
  return state ? std::optional{std::move(*state)} : std::nullopt;
}

std::optional<std::shared_ptr<const known_children>> privacy_facts::children_of(
  const std::string& address, int64_t time_ms) {
  const auto pyramid = pyramid_of_address(address);
  const auto league = team_manager_of(pyramid);
  if (!league)
    return std::nullopt;
  auto answered = actors::answered_competitions_of(*league);
  if (answered.is_complete)
    return nullptr;
  auto out = std::make_shared<known_children>(std::move(answered),
                                              actors::local_date(time_ms, league->time_zone()));
  std::map<std::string, std::shared_ptr<const squad_history>> squads;
  for (const auto& team : league->teams())
    if (auto squad = squad_at("team/" + pyramid + '/' + team.team()))
      squads.emplace(team.team(), std::move(squad));
    else
      out->add_unreadable(team.team());
  const auto for_each_born = [&squads](auto visit) {
    for (const auto& [team, squad] : squads)
      for (const auto& [key, path] : squad->players)
        if (const auto born = squad->dates_of_birth.find(key);
            born != squad->dates_of_birth.end() && !born->second.empty())
          visit(team, key, path.names, born->second);
  };
  std::set<std::string> keys;
  for_each_born([&](const auto& team, const auto& key, const auto& names, const auto& born) {
    if (out->is_child(born))
      out->add(team, *keys.insert(key).first, names);
  });
  if (keys.empty())
    return out;
  // Only one of a merged person's entries may have the date of birth.
  const auto careers = careers_of(address);
  if (!careers)
    return std::nullopt;
  for (const auto& key : *careers ? keys : std::set<std::string>{})
    if (const auto at = (*careers)->find(key); at != (*careers)->end())
      for (const auto& team : at->second.teams)
        for (const auto& id : at->second.ids)
          out->add(team, id, at->second.names);
  for_each_born([&out](const auto& team, const auto&, const auto& names, const auto& born) {
    if (!out->is_child(born))
      out->add_adult(team, names);
  });
  return out;
}

std::optional<bool> privacy_facts::chose_names_earlier(const std::string& address) {
  const auto has_chosen = summarise<bool>(address, [](const Record& record, bool& out) {
    for (const auto& event : events_in<actors::SiteEvent>(record))
      if (const auto& x = event.changed(); x.has_people() || x.has_youth_names())
        out = !x.has_youth_names() && x.people() != NO_NAMES;
  });
  if (!has_chosen || !*has_chosen)
    return has_chosen ? std::optional{false} : std::nullopt;
  const auto league = team_manager_of(pyramid_of_address(address));
  if (!league)
    return std::nullopt;
  return std::ranges::none_of(league->rules().disclosure().competitions(),
                              [](const auto& x) { return age_group_of(x.players()) > 0; });
}

std::optional<int64_t> privacy_facts::invited_ms(const std::string& address) {
  const auto found = summarise<account_facts>(address, add_account_changes);
  return found ? std::optional{found->invited_ms} : std::nullopt;
}

std::optional<session_history> privacy_facts::sessions_of(const std::string& address) {
  const auto found = summarise<account_facts>(address, add_account_changes);
  return found ? std::optional{found->history} : std::nullopt;
}

} // namespace touchline::server
