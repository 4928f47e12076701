// A league's stored entities, on which a preview can try commands without saving anything.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "messages/league/administration/leagues.hpp"
#include "touchline/entity_access.hpp"

#include <map>
#include <optional>
#include <string>

namespace touchline::server {

/// Reads each entity once. One that cannot be read appears empty, and `failure` says why. Blocks.
class league_copy {
public:
  /// `access` must outlive it.
  explicit league_copy(entity_access& access) : access_{&access} {}

  template <class Entity>
  Entity::state read(const std::string& key) {
    typename Entity::state state;
    state.ParseFromString(bytes_of(address_of<Entity>(key)));
    return state;
  }

  /// With the causes that older releases did not store.
  actors::FixtureManagerState season(const std::string& league, const std::string& season);

  template <class Entity>
  void replace(const std::string& key, const Entity::state& state) {
    states_[address_of<Entity>(key)] = state.SerializeAsString();
  }

  /// Decides a command as its entity would, and changes the copy.
  template <class Entity, class Command>
  tl::expected<reply_of<Command>, refusal> apply(const std::string& key, Entity::state state,
                                                 const Command& command) {
    const auto made = Entity::decide(state, command, header{});
    if (!made)
      return tl::unexpected{made.error()};
    for (const auto& event : made->events)
      Entity::apply(state, event);
    replace<Entity>(key, state);
    return detail::reply_from_bytes<reply_of<Command>>(made->reply);
  }

  template <class Entity, class Command>
  tl::expected<reply_of<Command>, refusal> apply(const std::string& key, const Command& command) {
    return apply<Entity>(key, read<Entity>(key), command);
  }

  template <class Command>
  tl::expected<reply_of<Command>, refusal> apply_to_season(const Command& command) {
    return apply<actors::fixture_manager>(command.league() + '/' + command.season(),
                                          season(command.league(), command.season()), command);
  }

  /// Where the teams would play after a season, as its tables stand.
  tl::expected<RolloverPlan, refusal> rollover_plan(const std::string& pyramid,
                                                    const std::string& season);

  const std::optional<refusal>& failure() const { return failure_; }

private:
  template <class Entity>
  static std::string address_of(const std::string& key) {
    return std::string{Entity::kind} + '/' + key;
  }

  const std::string& bytes_of(const std::string& address);

  entity_access* access_;
  std::map<std::string, std::string> states_;
  std::optional<refusal> failure_;
};

} // namespace touchline::server
