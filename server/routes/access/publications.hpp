// Finds out what a league publishes about an entity: its settings from the actors, and the rest
// from the stored records.
#pragma once

#include "messages/league/privacy/publication.hpp"
#include "nodes/access/league_access.hpp"
#include "server/history/privacy_facts.hpp"
#include "server/routes/access/shown_leagues.hpp"
#include "server/routes/access/store_lookup.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::front {

/// The address that decides whether the answer to a message is published.
std::string published_address(const message_info& info, const google::protobuf::Message& body);

/// Whether a command can change who may read a league.
bool sets_audience(const message_info& info);

/// Whether a command can hide something that was public.
bool may_hide(const message_info& info, const google::protobuf::Message& body);

/// The longest that anything read for a league's rules is cached.
inline constexpr std::chrono::milliseconds rules_lifetime{2 * shown_memory_ms};

/// Thread safe. Callbacks are called at once or later, on any thread.
class publications {
public:
  /// The arguments must outlive it. If `league` and `shown` read from `replicas`, people are
  /// withheld while any of the rules may be stale.
  publications(nodes::league_access& league, shown_leagues& shown, const actors::clock& time,
               const replica_client* replicas = nullptr);
  publications(const publications&) = delete;
  publications& operator=(const publications&) = delete;
  ~publications() { close(); }

  /// Finishes the lookups that wait. Later ones fail at once.
  void close() { thread_.jobs.close(); }

  /// The rules that decide who may read about an entity, or why they are unknown.
  void find_access(const std::string& address,
                   std::function<void(const tl::expected<publication, problem>&)> done);

  /// The rules that filter a message of this type about an entity. Whatever cannot be found out is
  /// assumed to be private.
  void find_filter(const std::string& address, const google::protobuf::Descriptor& type,
                   std::function<void(const publication&)> done);

  /// Both of them, for any message about an entity. Blocks: not for actors or callbacks.
  publication wait_for(const std::string& address);

  /// Whether `account` was invited again after `link` was made. Nothing when the store fails.
  void find_handed_on(const std::string& account, const std::string& link,
                      std::function<void(std::optional<bool>)> done);

  /// See privacy_facts::chose_names_earlier. False when the store fails.
  void find_earlier_choice(const std::string& pyramid, std::function<void(bool)> done);

  /// Applies a command that succeeded at this front at once, and not only when the caches expire.
  void note_command(const message_info& info, const google::protobuf::Message& body);

  uint64_t failed_lookups() const { return thread_.failures; }

private:
  publication without_stale_parts(publication rules) const;
  void add_people(const std::string& address, publication rules,
                  std::function<void(const publication&)> done);
  void add_careers(const std::string& pyramid, publication rules,
                   std::function<void(const publication&)> done);

  shown_leagues& shown_;
  const replica_client* replicas_;
  /// Used on `thread_` only.
  nodes::privacy_facts facts_;
  lookup_thread thread_;
  store_lookup<nodes::entity_standing> standings_;
  /// Not cached: a hidden player must not show at the new club even for a moment.
  store_lookup<std::shared_ptr<const player_careers>> careers_;
  store_lookup<int64_t> invitations_;
  store_lookup<bool> earlier_choices_;
};

} // namespace touchline::front
