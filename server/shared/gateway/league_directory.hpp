// Caches a `listed_league` for each league until its rows in the view change. Lists filter and sort
// by fields of several entities, which no single key of a view can do.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "server/shared/gateway/gateway_fwd.hpp"
#include "server/shared/gateway/search_index.hpp"
#include "touchline/application.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>

namespace touchline::nodes {
class league_access;
} // namespace touchline::nodes

namespace touchline::server {

/// While a partition has no leader, what was read from replicas is used for this long.
inline constexpr int64_t replica_lists_lifetime_ms = 2'000;

/// For requests that need every league. After a start they wait, and must not delay the others.
inline constexpr query_pool search_pool{"search", 2};

struct directory_cache;

/// Thread safe.
class league_directory {
public:
  /// Construct it before the gateway's views start. `runtime` must outlive it.
  explicit league_directory(front::gateway& runtime);
  ~league_directory();

  /// Calls `done` with whether any league's audience is EVERYBODY, or with the last answer if that
  /// is unknown. The league `first` is tried before the others, which may still have to be read.
  void find_public_league(front::consistency level, const std::string& first,
                          const std::function<void(bool)>& done);

  /// The number of leagues in the cache.
  std::size_t size() const;

private:
  friend class directory_reader;

  /// Returns null, and frees the cache, unless it is needed.
  std::shared_ptr<directory_cache> replica_cache(bool is_needed);

  front::gateway& runtime_;
  const std::shared_ptr<directory_cache> current_;
  /// Null on a single server.
  const std::unique_ptr<nodes::league_access> replicas_;
  std::mutex mutex_;
  std::shared_ptr<directory_cache> from_replicas_;
  std::atomic<bool> has_public_league_ = false;
};

/// The leagues that one caller may read, for one request. It sees every command that was
/// acknowledged before it was created. Blocks, and finds nothing after its first failure.
class directory_reader {
public:
  using shared_league = shared_listed_league;
  using visitor = std::function<bool(const shared_league&)>;

  /// `Grant{}` is a visitor. At the level `replica`, it reads from replicas if leaders are missing.
  directory_reader(league_directory& from, front::consistency level, const Grant& who);

  /// Null if there is no such league, or if the caller may not read it.
  shared_league find(std::string_view pyramid);

  /// The league that this one has joined, whether or not the caller may read either. Empty for
  /// none.
  std::string joined_to(std::string_view pyramid);

  /// Visits the leagues in the order of their keys, from `first` on, until `visit` returns false.
  void each(const std::string& first, const visitor& visit);

  /// Brings the index of all leagues up to date, and calls `use` unless that fails. Other callers
  /// wait meanwhile.
  void search(const std::function<void(search_index&)>& use);

  /// The caller may read the leagues with these audiences, and these leagues whatever theirs is.
  const audience_set& audiences() const noexcept { return audiences_; }
  const std::set<std::string, std::less<>>& own_leagues() const noexcept { return own_leagues_; }

  /// Whether a competition of a readable league is listed for the caller, with its teams.
  bool may_list(const listed_division& x) const;

  /// Not filtered for the caller.
  view_reader& views() const { return *views_; }

  const std::optional<refusal>& failure() const noexcept { return failure_; }

private:
  bool is_readable(const listed_league& x) const;
  shared_league find_any(std::string_view pyramid);
  void list_keys();
  shared_league read_league(const std::string& pyramid, view_reader& from);
  bool is_current(const std::string& pyramid, const shared_league& league) const;
  void read_many_leagues();

  std::shared_ptr<directory_cache> cache_;
  std::shared_ptr<view_reader> views_;
  nodes::league_access* access_;
  /// `views_` has the cache's changes before this time.
  std::chrono::steady_clock::time_point began_;
  const int64_t deadline_ms_;
  std::optional<refusal> failure_;
  audience_set audiences_{};
  bool is_in_every_league_;
  std::set<std::string, std::less<>> own_leagues_;
};

} // namespace touchline::server
