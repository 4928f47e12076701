// Finds out what a league publishes about an entity: its rules from the view `league-rules`, and
// the rest from the stored records. See docs/adr/0104-publication-rules.md.
#pragma once

#include "messages/league/privacy/publication.hpp"
#include "messages/league/privacy/rules_lease.hpp"
#include "nodes/front/views/lookup_cache.hpp"
#include "server/shared/gateway/hosting_records.hpp"
#include "server/shared/reads/privacy_facts.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace touchline::server {

/// How long `publications::wait_for_league` waits, in milliseconds.
inline constexpr int64_t rules_timeout_ms = 2'000;

/// For this long after a replica's stale answer, anything that visitors read may rest on it.
inline constexpr std::chrono::milliseconds rules_lifetime{4'000};

/// The address that decides whether the answer to a message is published.
std::string published_address(const message_info& info, const google::protobuf::Message& body);

/// Whether a command can hide something that was public, or restrict a league.
bool may_hide(const message_info& info, const google::protobuf::Message& body);

/// The records that invalidate cached rules.
front::lookup_options rule_cache_options();

/// Applies a command that succeeded at this gateway before its record has been read from the log.
void forget_changed_rules(front::lookup_cache& cache, const message_info& info,
                          const google::protobuf::Message& body);

/// Thread safe. The `find` functions call back at once or later, on any thread. The `wait`
/// functions block, so they are not for actors or callbacks.
class publications {
public:
  using result = tl::expected<publication, http_problem>;

  /// The arguments must outlive it. With `replicas`, the rules can be stale (see
  /// `publication::covers_until_ms`), and people are then withheld.
  publications(front::lookup_cache& cache, hosting_records& hosting,
               const front::replica_client* replicas = nullptr)
    : cache_{cache},
      hosting_{hosting},
      replicas_{replicas},
      level_{replicas ? front::consistency::replica : front::consistency::leader} {}

  /// The rules of a league as a whole, or why they are unknown: CONFLICT while it is being loaded.
  void find_league(const std::string& pyramid, std::function<void(result)> done) const;

  /// The same, or the strictest rules if they cannot be read in time.
  publication wait_for_league(const std::string& pyramid) const;

  /// The rules that decide who may read about an entity, or why they are unknown.
  void find_access(const std::string& address, std::function<void(const result&)> done) const;
  result wait_for_access(const std::string& address) const;

  /// The rules that filter a message of this type about an entity. Whatever cannot be found out is
  /// assumed to be private.
  void find_filter(const std::string& address, const google::protobuf::Descriptor& type,
                   std::function<void(const publication&)> done) const;

  /// The rules for access and for filtering, for any message about an entity.
  publication wait_for(const std::string& address) const;

  /// Whether `account` was invited again after `link` was made. Nothing when the store fails.
  void find_handed_on(const std::string& account, const std::string& link,
                      std::function<void(std::optional<bool>)> done) const;

  /// Whether the session that an account began at this time has been revoked. Blocks.
  tl::expected<bool, http_problem> is_session_revoked(const std::string& account,
                                                      int64_t issued_ms) const;

  /// Why the links of a league do not work, if it is suspended or that is unknown.
  void find_link_refusal(const std::string& pyramid,
                         std::function<void(std::optional<http_problem>)> done) const;

  /// See privacy_facts::chose_names_earlier. False when the store fails.
  void find_earlier_choice(const std::string& pyramid, std::function<void(bool)> done) const;

private:
  publication without_stale_parts(publication rules) const;

  front::lookup_cache& cache_;
  hosting_records& hosting_;
  const front::replica_client* replicas_;
  const front::consistency level_;
};

} // namespace touchline::server
