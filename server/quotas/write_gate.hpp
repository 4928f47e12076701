// Refuses changes to a league that is suspended or has no room for them. Operators are exempt.
// See docs/operator/quotas.md.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "server/shared/gateway/gateway_fwd.hpp"
#include "server/shared/gateway/hosting_records.hpp"

#include <deque>
#include <map>
#include <memory>
#include <mutex>

namespace caf {
class actor_system;
} // namespace caf

namespace touchline::server {

struct quota_demand;

/// Changes of one league that may wait for their check, and leagues that may wait. One more is
/// refused with OVERLOADED.
inline constexpr std::size_t max_waiting_quota_checks = 256;
inline constexpr std::size_t max_quota_threads = 4;
/// A league's size is measured again after this time, or when it may have reached its quota.
inline constexpr int64_t storage_estimate_ms = 60'000;
/// Leagues whose size is remembered. The least recently used one is measured again.
inline constexpr std::size_t max_storage_estimates = 8'192;

/// Thread safe.
class write_gate {
public:
  /// The arguments must outlive it, and the gateway must close before it is destroyed.
  write_gate(front::gateway& runtime, hosting_records& records);
  ~write_gate();

  /// For a command that the caller has the permission for: calls `then`, or refuses the exchange.
  void admit_command(const std::shared_ptr<front::exchange>& x, std::function<void()> then);

  /// Puts the same checks before a hand-written route, if it changes something.
  void guard(front::custom_route& route);

  /// For routes that find out for themselves which leagues they change. These block.
  std::optional<refusal> check_not_suspended(const Grant& who, const std::string& pyramid);
  std::optional<refusal> check_room(const Grant& who, const std::string& pyramid,
                                    const quota_demand& demand);

  void show_metrics(caf::actor_system& system) const;

private:
  struct change {
    std::shared_ptr<front::exchange> x;
    LeagueQuotas quotas;
    std::function<void()> then;
  };

  struct storage_estimates;

  void admit(const std::shared_ptr<front::exchange>& x, const std::string& pyramid,
             std::function<void()> then);
  bool surely_fits(const std::string& pyramid, const change& wanted);
  void enqueue(const std::string& pyramid, change wanted);
  void check_next(const std::string& pyramid);
  void check(const std::string& pyramid, const change& wanted);
  std::optional<refusal> check_storage(const std::string& pyramid, const LeagueQuotas& quotas);
  tl::expected<bool, refusal> is_repeated(const front::exchange& x) const;

  front::gateway& runtime_;
  hosting_records& records_;
  front::job_queue& checks_;
  std::atomic<uint64_t> over_quota_ = 0;
  std::atomic<uint64_t> suspended_ = 0;
  std::atomic<uint64_t> overloaded_ = 0;
  /// Guards the next two.
  std::mutex mutex_;
  /// A league has an entry while one of its changes is being checked or carried out.
  std::map<std::string, std::deque<change>> waiting_;
  const std::unique_ptr<storage_estimates> estimates_;
};

} // namespace touchline::server
