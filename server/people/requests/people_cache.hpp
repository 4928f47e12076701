// Keeps the directories of the leagues whose people were asked for most recently. A page of people
// is sorted and counted across all entities, which is too slow to repeat for every request.
#pragma once

#include "server/shared/gateway/gateway_fwd.hpp"
#include "touchline/application.hpp"

#include <atomic>
#include <chrono>
#include <list>
#include <memory>
#include <optional>
#include <vector>

namespace touchline::front {
class change_times;
} // namespace touchline::front

namespace touchline::people {
struct people_directory;
} // namespace touchline::people

namespace touchline::server {

/// Requests about people that may wait. One more is refused with OVERLOADED.
inline constexpr std::size_t max_waiting_people_reads = 16;
inline constexpr query_pool people_pool{"people", 1, max_waiting_people_reads,
                                        std::chrono::minutes{3}};

/// One more replaces the one that was used longest ago.
inline constexpr std::size_t max_cached_directories = 4;

/// How long a request waits for a league's records to be read for the first time.
inline constexpr int64_t people_view_timeout_ms = 120'000;

class people_cache {
public:
  explicit people_cache(front::gateway& runtime);

  /// For one thread, and valid until its next call. `tenants` are from `tenants_of_league`. Blocks.
  tl::expected<const people::people_directory*, refusal> current(
    const std::vector<std::string>& tenants);

  /// How often a directory was not in the cache. Thread safe.
  uint64_t misses() const { return misses_; }

private:
  /// A hash of a league's dead letters, and the position of the ledger of erasures.
  using version = std::pair<uint64_t, uint64_t>;

  struct entry {
    std::vector<std::string> tenants;
    std::optional<version> as_of;
    std::shared_ptr<people::people_directory> directory;
    std::chrono::steady_clock::time_point began = {};
  };

  tl::expected<version, refusal> version_of(const std::vector<std::string>& tenants);

  front::gateway& runtime_;
  const std::shared_ptr<front::change_times> changes_;
  std::atomic<uint64_t> misses_ = 0;
  /// The most recently used first.
  std::list<entry> entries_;
};

} // namespace touchline::server
