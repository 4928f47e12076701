// Values that every request needs and that rarely change, such as a tenant's privacy rules. The
// partitions' logs tell when they are out of date. See docs/adr/0104-publication-rules.md.
#pragma once

#include "nodes/front/http/problem.hpp"
#include "nodes/front/views/lookup_source.hpp"

#include <cstddef>
#include <optional>
#include <string_view>

namespace touchline::front {

/// Values in the cache. The least recently used one is read again.
inline constexpr std::size_t max_cached_lookups = 8'192;
/// For each consistency level: callers that may wait, and lookups that run at the same time. One
/// more caller is refused with UNAVAILABLE.
inline constexpr std::size_t max_waiting_lookups = 8'192;
inline constexpr std::size_t max_lookup_threads = 16;
/// A store can lag behind its log, so for this long after a change a value lasts only one lease.
inline constexpr int64_t lookup_settle_ms = 5'000;
/// The lease for `lookup_reuse::also_on_failure`, which outlasts an election.
inline constexpr int64_t long_lookup_lease_ms = 4'000;
/// Even an unchanged value is read again after this time.
inline constexpr int64_t max_lookup_age_ms = 60'000;

/// When a value may be used again.
enum class lookup_reuse : uint8_t {
  /// Each caller gets a value whose lookup began after the call.
  never,
  /// While the logs confirm that it is unchanged.
  if_confirmed,
  /// Also if it cannot be read again, and no change is known. It has a longer lease.
  also_on_failure
};

/// Names a function that computes a value. Declare it as a constant.
template <class Value>
struct lookup {
  using result = tl::expected<std::shared_ptr<const Value>, problem>;

  std::string_view name;
  /// The value depends on the tenant of `address`, and on those of the entities that are read.
  tl::expected<Value, problem> (*read)(lookup_source&, const std::string& address) = nullptr;
  lookup_reuse reuse = lookup_reuse::if_confirmed;
};

struct lookup_options {
  /// A value reflects every change that was acknowledged at least this long ago.
  int64_t lease_ms = 0;
  /// The kinds of the entities that reusable values are computed from. A record of one invalidates
  /// its tenant's values, or all values if it has no tenant, unless
  /// `message_rules::may_change_lookups` denies it.
  std::vector<std::string> kinds;
};

/// Callers that wait for the same value share one lookup. Values that were read from replicas are
/// used only at that level. Thread safe.
class lookup_cache {
public:
  /// Create it before the gateway's views start, and destroy it after they have closed.
  lookup_cache(gateway& runtime, lookup_options options);
  lookup_cache(const lookup_cache&) = delete;
  lookup_cache& operator=(const lookup_cache&) = delete;
  ~lookup_cache();

  /// Finishes the lookups that are running, and refuses the others.
  void close();

  /// Calls `done(lookup<Value>::result)`, at once or later on another thread. Neither may block.
  template <class Value, class Done>
  void find(const lookup<Value>& what, const std::string& address, consistency level, Done done) {
    find_untyped(request_for(what, address, level),
                 [done = std::move(done)](const outcome& x) mutable { done(typed<Value>(x)); });
  }

  /// Blocks. The timeout counts from the start of a shared lookup, so one that hangs delays a
  /// series of calls only once.
  template <class Value>
  typename lookup<Value>::result wait_for(const lookup<Value>& what, const std::string& address,
                                          consistency level,
                                          std::optional<int64_t> timeout_ms = {}) {
    return typed<Value>(wait_for_untyped(request_for(what, address, level), timeout_ms));
  }

  /// Invalidates a tenant's values, or all, without waiting for the logs. That includes lookups
  /// that are running.
  void forget(const std::string& tenant = {});

  void show_metrics(caf::actor_system& system) const;

private:
  class implementation;
  using outcome = tl::expected<std::shared_ptr<const void>, problem>;
  using callback = std::function<void(const outcome&)>;

  struct request {
    std::string_view name;
    std::string address;
    consistency level;
    lookup_reuse reuse;
    std::function<outcome(lookup_source&, const std::string&)> read;
  };

  template <class Value>
  static request request_for(const lookup<Value>& what, const std::string& address,
                             consistency level) {
    return {what.name, address, level, what.reuse,
            [read = what.read](lookup_source& source, const std::string& at) {
              return read(source, at).map([](Value&& x) -> std::shared_ptr<const void> {
                return std::make_shared<const Value>(std::move(x));
              });
            }};
  }

  template <class Value>
  static typename lookup<Value>::result typed(const outcome& found) {
    return found.map([](const auto& x) { return std::static_pointer_cast<const Value>(x); });
  }

  void find_untyped(request asked, callback done);
  outcome wait_for_untyped(request asked, std::optional<int64_t> timeout_ms);

  std::unique_ptr<implementation> implementation_;
};

} // namespace touchline::front
