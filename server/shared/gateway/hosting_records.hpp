// A gateway's cached copies of leagues' quotas and suspensions. On a server that has none, it
// answers at once and depends on no partition. See docs/adr/0113-quotas-and-suspension.md.
#pragma once

#include "messages/league/administration/hosting.hpp"
#include "server/shared/gateway/gateway_fwd.hpp"
#include "touchline/http_problem.hpp"

#include <tl/expected.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::server {

/// Thread safe.
class hosting_records {
public:
  /// See `actors::read_hosting_terms`.
  using result = tl::expected<std::shared_ptr<const LeagueHosting>, http_problem>;

  /// Construct it before the gateway's views start. The arguments must outlive it, and the
  /// gateway must close before it is destroyed.
  hosting_records(front::gateway& runtime, front::lookup_cache& cache);

  /// True if no league can have a quota or a suspension.
  bool is_unused();

  /// True if the server is known to host leagues for others: it has the section `hosting`, or a
  /// league has signed up or has had a quota or a suspension.
  bool is_in_use() const noexcept { return is_in_use_; }

  /// Calls `done` at once or later, on any thread.
  void find(const std::string& pyramid, front::consistency level,
            std::function<void(const result&)> done);

  /// Reads at the leaders. Blocks.
  result wait_for(const std::string& pyramid, std::optional<int64_t> timeout_ms = {});

  /// Blocks.
  result wait_for(const std::string& pyramid, front::consistency level,
                  std::optional<int64_t> timeout_ms = {});

  /// Applies a change to a record without waiting for the logs.
  void note_change(const std::string& pyramid);

  /// The section `hosting.quotas`.
  const LeagueQuotas& configured() const noexcept { return configured_; }

private:
  void search_for_records();
  result unless_unused(const result& found) const;

  front::gateway& runtime_;
  front::lookup_cache& cache_;
  const LeagueQuotas configured_;
  const std::shared_ptr<const LeagueHosting> none_ = std::make_shared<const LeagueHosting>();
  /// The settings have the section `hosting`, or a record has been seen.
  std::atomic<bool> is_in_use_;
  std::atomic<bool> has_searched_ = false;
  std::atomic<bool> has_search_failed_ = false;
  std::atomic<bool> is_search_queued_ = false;
  front::job_queue& searches_;
};

} // namespace touchline::server
