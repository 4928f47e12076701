#include "server/people/people_view.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/people/people.hpp"
#include "actors/league/stats_manager/stats_manager.pb.h"
#include "actors/league/team_manager/team.hpp"
#include "actors/league/transfer_manager/transfer_manager.hpp"
#include "actors/runtime/identity/identity.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/erasure/entity_traces.hpp"
#include "nodes/erasure/stored_tenant.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/stream_follower.hpp"

#include <algorithm>

#include <xxhash.h>

namespace touchline::server {

namespace {

/// Well below the limit of a row.
constexpr size_t people_piece_bytes = 262'144;

/// A retention period must not start early because a clock was behind.
int64_t corrected_time_ms(const Record& record) {
  return record.behind_ms() == 0 ? record.cause().time_ms()
                                 : record.handled_ms() + record.behind_ms();
}

/// A squad can be replaced as a whole, so only its state shows when somebody left.
storage::result<void> add_spells(const storage::store& from, const std::string& address,
                                 EntityPeople& out) {
  // In the order of the squad.
  std::vector<EntityPeople::Spell*> present;
  const auto is_same = [](const Player& a, const Player& b) {
    return a.player() == b.player() && a.name() == b.name()
           && a.date_of_birth() == b.date_of_birth();
  };
  return nodes::replay_history<actors::team>(
    from, address, [&](const auto& state, const Record& record) {
      const auto& team = state.details();
      if (out.team_names().empty() || *out.team_names().rbegin() != team.name())
        out.add_team_names(team.name());
      const auto plays = !team.relegated() && !state.has_carried();
      if (plays && std::ranges::equal(present, team.squad(), is_same, &EntityPeople::Spell::player))
        return;
      const auto before = std::exchange(present, {});
      for (auto* spell : before)
        spell->set_until_ms(corrected_time_ms(record));
      for (int i = 0; plays && i < team.squad_size(); ++i) {
        const auto& player = team.squad(i);
        const auto known = std::ranges::find_if(
          before, [&player](auto* x) { return x->player().player() == player.player(); });
        auto& spell = *present.emplace_back(known == before.end() ? out.add_spells() : *known);
        if (known == before.end())
          spell.set_from_ms(corrected_time_ms(record));
        spell.clear_until_ms();
        spell.mutable_player()->set_player(player.player());
        spell.mutable_player()->set_name(player.name());
        spell.mutable_player()->set_date_of_birth(player.date_of_birth());
      }
    });
}

storage::result<void> add_account_changes(const storage::store& from, const std::string& address,
                                          EntityPeople& out) {
  std::string latest;
  return nodes::replay_history<actors::identity>(
    from, address, [&](const auto& state, const Record& record) {
      EntityPeople::AccountChange change;
      *change.mutable_rights() = state.rights();
      change.set_has_password(state.has_password());
      change.set_team_left(state.team_left());
      if (const auto before = std::exchange(latest, stable_bytes(change)); before == latest)
        return;
      change.set_time_ms(corrected_time_ms(record));
      *out.add_account() = std::move(change);
    });
}

/// The state keeps only the latest transfers.
storage::result<void> add_all_transfers(const storage::store& from, const std::string& address,
                                        EntityPeople& out) {
  std::map<std::string, TransferDetails*> known;
  const auto note = [&](const TransferDetails& x) {
    auto*& kept = known[x.transfer()];
    kept = kept ? kept : out.add_transfers();
    kept->mutable_player()->set_player(x.player().player());
    kept->mutable_player()->set_name(x.player().name());
    kept->set_date(x.date());
    kept->set_from_team(x.from_team());
    kept->set_to_team(x.to_team());
    kept->set_state(x.state());
  };
  uint64_t ended = 0;
  return nodes::replay_history<actors::transfer_manager>(
    from, address, [&](const auto& state, auto&) {
      for (const auto& x : state.open())
        note(x.details());
      const auto before = std::exchange(ended, state.completed() + state.cancelled());
      const auto added = std::clamp(static_cast<int>(ended - before), 0, state.closed_size());
      std::for_each(state.closed().end() - added, state.closed().end(), note);
    });
}

void add_carried_keys(EntityPeople& out, const message_part& part) {
  if (part.message().GetDescriptor() != PrivacyHandOver::descriptor())
    return;
  const auto& message = static_cast<const PrivacyHandOver&>(part.message());
  const auto& squad = message.belongings().squad();
  for (int i = 0; i < std::min(squad.size(), message.former_keys_size()); ++i) {
    auto& key = *out.add_carried();
    key.set_former(message.former_keys(i));
    key.set_present(squad[i].player());
  }
}

storage::result<void> add_entity_history(const storage::store& from, const std::string& address,
                                         EntityPeople& out) {
  const auto kind = kind_of(address);
  if (kind == "team")
    return add_spells(from, address, out);
  if (kind == "identity")
    return add_account_changes(from, address, out);
  if (kind == "transfer-manager") {
    auto done = add_all_transfers(from, address, out);
    if (done || done.error().code != storage::error_code::damaged)
      return done;
    // Only a summary needs the transfers. One without a player tells it that some are missing.
    out.add_transfers();
  }
  if (kind == "people" && from.last_position(address) != 0U) {
    const auto state = nodes::read_state_of<actors::PeopleState>(from, address);
    if (!state)
      return tl::unexpected{storage::storage_error{storage::error_code::in_use, state.error()}};
    *out.mutable_identities() = actors::identities_of(*state);
  }
  return {};
}

std::string fixtures_outline(const actors::FixtureManagerState& state) {
  actors::FixtureManagerState out;
  out.set_league_name(state.league_name());
  for (const auto& x : state.fixtures()) {
    auto& match = *out.add_fixtures();
    match.set_number(x.number());
    match.set_date(x.date());
    match.set_home(x.home());
    match.set_away(x.away());
  }
  return stable_bytes(out);
}

std::string scorers_outline(actors::StatsManagerState state) {
  actors::StatsManagerState out;
  out.mutable_scorers()->swap(*state.mutable_scorers());
  return stable_bytes(out);
}

/// Empty for other kinds, and if the state cannot be read.
std::string season_outline(const storage::store& from, const std::string& address) {
  if (kind_of(address) == "fixture-manager")
    return nodes::read_state_of<actors::FixtureManagerState>(from, address)
      .map(fixtures_outline)
      .value_or("");
  if (kind_of(address) == "stats-manager")
    return nodes::read_state_of<actors::StatsManagerState>(from, address)
      .map(scorers_outline)
      .value_or("");
  return {};
}

tl::expected<detail::encoded_rows, refusal> people_rows(const storage::store& from,
                                                        const std::string& address) {
  // An operator's user name can be the same as a league's key.
  if (policy().tenant_of(address).empty())
    return {};
  return read_entity_people(from, address, {}).map([&](const EntityPeople& found) {
    const auto bytes = stable_bytes(found);
    rows<PeopleRow> out{{"entity", {}}};
    out.back().value.set_address(address);
    out.back().value.set_hash(XXH3_64bits(bytes.data(), bytes.size()));
    for (size_t at = 0; at < bytes.size(); at += people_piece_bytes) {
      out.push_back({{"piece", address, at}, {}});
      out.back().value.set_piece(bytes.substr(at, people_piece_bytes));
    }
    if (auto outline = season_outline(from, address);
        !outline.empty() && outline.size() <= people_piece_bytes) {
      out.push_back({{"outline", address}, {}});
      out.back().value.set_piece(std::move(outline));
    }
    return detail::view_adapter<PeopleRow>::encode(out);
  });
}

} // namespace

tl::expected<EntityPeople, refusal> read_entity_people(const storage::store& from,
                                                       const std::string& address,
                                                       const nodes::entity_remains& remains) {
  EntityPeople out;
  return nodes::read_entity_traces(from, address, remains,
                                   std::bind_front(add_carried_keys, std::ref(out)))
    .and_then([&](nodes::EntityTraces traces) {
      *out.mutable_traces() = std::move(traces);
      return add_entity_history(from, address, out);
    })
    .map([&out] { return std::move(out); })
    .map_error(actors::to_refusal);
}

std::optional<EntityPeople> viewed_people(view_reader& views, const std::string& tenant,
                                          const std::string& address, uint64_t hash) {
  std::string bytes;
  const auto done = views.each(people_view, {.prefix = {tenant, "piece", address}},
                               [&bytes](const PeopleRow& row) {
                                 bytes += row.piece();
                                 return true;
                               });
  EntityPeople out;
  if (!done || XXH3_64bits(bytes.data(), bytes.size()) != hash || !out.ParseFromString(bytes))
    return std::nullopt;
  return out;
}

tl::expected<void, refusal> read_outline(const storage::store& from, view_reader* views,
                                         const std::string& address,
                                         google::protobuf::Message& state) {
  const view_key key{policy().tenant_of(address), "outline", address};
  const auto row = views ? views->find(people_view, key).value_or(std::nullopt) : std::nullopt;
  const auto bytes = row ? row->piece() : nodes::read_state(from, address);
  if (!bytes || !state.ParseFromString(*bytes))
    return refuse(UNAVAILABLE,
                  bytes ? "The state of " + address + " cannot be read." : bytes.error());
  return {};
}

void add_people_view(application& app) {
  detail::view_source source;
  source.of = {people_view.name, people_view.group_of};
  source.row = &PeopleRow::default_instance();
  source.rows_of_records = people_rows;
  std::set<std::string> kinds{"identity"};
  for (const auto& kind : app.parts().kinds)
    kinds.insert(kind.name);
  for (const auto& kind : kinds) {
    source.kind = kind;
    app.view(std::make_shared<const detail::view_source>(source));
  }
}

} // namespace touchline::server
