#include "server/people/league_traces.hpp"

#include "actors/league/team_manager/team.hpp"
#include "actors/runtime/identity/identity.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "server/people/account_holders.hpp"
#include "server/people/entity_replay.hpp"

#include <algorithm>

namespace touchline::people {

namespace {

/// What the records say about a player key, or about a name without one.
struct name_trace {
  std::map<std::string, int64_t> last_named_ms;
  std::set<tenant_key> teams;
  /// Where the name first appears. It identifies a person who has no key.
  std::pair<int64_t, std::string> first_place;
};

/// A player key as the squads have had it.
struct squad_trace {
  Player player;
  int64_t listed_ms = 0;
  std::vector<person_team> teams;
};

/// The ID of a person without a key is made from the number of parts before their name, and can be
/// stored. A type that gains its first text field must therefore not start to count.
bool counts_towards_ids(const google::protobuf::Descriptor& type) {
  constexpr uint32_t revision_of_first_ids = 3;
  for (int i = 0; i < type.field_count(); ++i)
    if (const auto& field = *type.field(i);
        field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING
        && added_in(field) <= revision_of_first_ids)
      return true;
  return false;
}

class trace_reader {
public:
  trace_reader(const storage::store& from, const std::vector<std::string>& tenants)
    : from_{from},
      tenants_{tenants} {}

  storage::result<league_traces> read() {
    for (const auto& tenant : tenants_) {
      tenant_ = tenant;
      if (auto done = read_names().and_then([this] { return read_entities(); }); !done)
        return tl::unexpected{std::move(done.error())};
    }
    for (const auto& [key, trace] : players_)
      add_player(key, trace);
    for (const auto& [name, trace] : unkeyed_)
      out_.unkeyed.push_back(named_person(hashed_id("name", trace.first_place.second), trace));
    for (const auto& [account, trace] : accounts_)
      for (auto& holder : holders_of(account, trace, tenants_, teams_ever_named_, out_.team_names))
        out_.keyed.push_back(std::move(holder));
    return std::move(out_);
  }

private:
  storage::result<void> read_names() {
    std::set<nodes::person_sighting> sightings;
    nodes::text_collector texts;
    const auto begin = [&](const std::string& address, const Cause& cause) {
      texts.begin(address, cause);
      if (address != address_)
        parts_ = 0;
      address_ = address;
      time_ms_ = cause.time_ms();
    };
    const auto visit = [&](const message_part& part) {
      parts_ += counts_towards_ids(*part.message().GetDescriptor()) ? 1U : 0U;
      if (!part.id().empty() || !part.name().empty())
        sightings.insert(nodes::sighting_of(part));
      note(part);
      texts.visit(part);
      return false;
    };
    const auto visit_text = [&texts](Personal kind, const std::string& text) {
      texts.visit(kind, text);
      return false;
    };
    return nodes::visit_tenant(from_, tenant_, begin, {visit, visit_text}).map([&] {
      out_.sightings[tenant_].assign(sightings.begin(), sightings.end());
      out_.texts[tenant_] = texts.take();
    });
  }

  void note(const message_part& part) {
    const auto* type = part.message().GetDescriptor();
    if (type == PrivacyHandOver::descriptor())
      note_carried(static_cast<const PrivacyHandOver&>(part.message()));
    // The audit log is about the accounts of operators.
    if (part.name().empty() || is_removed_name(part.name()) || address_.starts_with("audit/"))
      return;
    const auto is_appointment = type == Appointment::descriptor();
    if (!part.id().empty() && (is_appointment || part.id().find('/') != std::string::npos)) {
      auto& account = accounts_[part.id()];
      auto& name = account.names[part.name()];
      name.first_ms = name.first_ms == 0 ? time_ms_ : std::min(name.first_ms, time_ms_);
      name.last_ms = std::max(name.last_ms, time_ms_);
      name.has_refereed = name.has_refereed || is_appointment;
      return;
    }
    auto& trace
      = part.id().empty() ? unkeyed_[comparable_name(part.name())] : players_[{tenant_, part.id()}];
    if (trace.last_named_ms.empty() || time_ms_ < trace.first_place.first)
      trace.first_place = {time_ms_, address_ + '@' + std::to_string(parts_)};
    auto& last_ms = trace.last_named_ms[part.name()];
    last_ms = std::max(last_ms, time_ms_);
    if (!part.group().empty())
      trace.teams.emplace(tenant_, part.group());
  }

  /// The old league's records have the new keys too.
  void note_carried(const PrivacyHandOver& message) {
    const auto& squad = message.belongings().squad();
    for (int i = 0; i < std::min(squad.size(), message.former_keys_size()); ++i) {
      const tenant_key former{tenant_, message.former_keys(i)};
      out_.carried.emplace_back(former, tenant_key{tenant_, squad[i].player()});
      out_.carried.emplace_back(former, tenant_key{tenants_.front(), squad[i].player()});
    }
  }

  storage::result<void> read_entities() {
    const auto addresses = nodes::addresses_of_tenant(from_, tenant_);
    if (!addresses)
      return tl::unexpected{addresses.error()};
    for (const auto& address : *addresses) {
      storage::result<void> done;
      if (address.starts_with("team/"))
        done = read_team(address);
      else if (address.starts_with("identity/"))
        done = read_account(from_, address, accounts_[address.substr(address.find('/') + 1)]);
      if (!done)
        return done;
    }
    return {};
  }

  /// A squad can be replaced as a whole, so only its state shows when somebody left.
  storage::result<void> read_team(const std::string& address) {
    const auto key = address.substr(address.rfind('/') + 1);
    auto& name = out_.team_names[{tenant_, key}];
    std::map<std::string, size_t> spells;
    return replay_entity<actors::team>(from_, address, [&](const auto& state, int64_t time_ms) {
      const auto& team = state.details();
      if (name != team.name())
        teams_ever_named_.insert(comparable_name(name = team.name()));
      const auto plays = !team.relegated() && !state.has_carried();
      std::map<std::string, size_t> present;
      for (int i = 0; plays && i < team.squad_size(); ++i) {
        const auto& player = team.squad(i);
        auto& trace = squads_[{tenant_, player.player()}];
        if (time_ms >= trace.listed_ms) {
          trace.player = player;
          trace.listed_ms = time_ms;
        }
        if (auto spell = spells.extract(player.player())) {
          present.insert(std::move(spell));
          continue;
        }
        present[player.player()] = trace.teams.size();
        trace.teams.push_back({tenant_, key, {}, time_ms, 0});
      }
      for (const auto& [player, index] : spells)
        squads_[{tenant_, player}].teams[index].until_ms = time_ms;
      spells = std::move(present);
    });
  }

  person named_person(const std::string& id, const name_trace& trace) const {
    person out;
    out.id = id;
    out.ids = {id};
    out.roles = {"player"};
    for (const auto& [name, time_ms] : trace.last_named_ms) {
      out.earlier_names.insert(name);
      if (time_ms >= out.left_ms) {
        out.name = name;
        out.left_ms = time_ms;
      }
    }
    out.earlier_names.erase(out.name);
    for (const auto& key : trace.teams)
      if (const auto team = out_.team_names.find(key); team != out_.team_names.end())
        out.teams.push_back({key.first, key.second, team->second, 0, 0});
    return out;
  }

  void add_player(const tenant_key& key, const name_trace& trace) {
    auto& out = out_.keyed.emplace_back(named_person(player_id(tenants_.front(), key), trace));
    out.keys = {{key_kind::player, key.first, key.second}};
    const auto found = squads_.find(key);
    if (found == squads_.end())
      return;
    const auto& squad = found->second;
    if (!is_removed_name(squad.player.name())) {
      out.earlier_names.insert(std::exchange(out.name, squad.player.name()));
      out.earlier_names.erase(out.name);
    }
    out.date_of_birth = squad.player.date_of_birth();
    out.teams = squad.teams;
    std::ranges::stable_sort(out.teams, {}, &person_team::from_ms);
    for (auto& team : out.teams)
      team.name = out_.team_names[{team.tenant, team.team}];
    const auto [first, last] = std::ranges::minmax_element(out.teams, {}, &person_team::until_ms);
    out.left_ms = first->until_ms == 0 ? 0 : last->until_ms;
  }

  const storage::store& from_;
  const std::vector<std::string>& tenants_;
  league_traces out_;
  std::map<tenant_key, name_trace> players_;
  std::map<tenant_key, squad_trace> squads_;
  /// By `comparable_name`.
  std::map<std::string, name_trace> unkeyed_;
  std::map<std::string, account_trace> accounts_;
  std::set<std::string> teams_ever_named_;
  /// The place that is being read.
  std::string tenant_;
  std::string address_;
  uint64_t parts_ = 0;
  int64_t time_ms_ = 0;
};

} // namespace

std::string player_id(const std::string& league, const tenant_key& player) {
  return player.first == league ? player.second : player.first + '~' + player.second;
}

storage::result<league_traces> read_traces(const storage::store& from,
                                           const std::vector<std::string>& tenants) {
  return trace_reader{from, tenants}.read();
}

} // namespace touchline::people
