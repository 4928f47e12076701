#include "nodes/front/views/lookup_cache.hpp"

#include "actors/runtime/entities/tenant_loader.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/cluster/reads/record_selection.hpp"
#include "nodes/front/client/replica_access.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/views/change_times.hpp"
#include "nodes/records/stream_summaries.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <atomic>
#include <future>
#include <mutex>
#include <unordered_map>
#include <utility>

namespace touchline::front {

class lookup_cache::implementation {
public:
  using clock = std::chrono::steady_clock;
  using milliseconds = std::chrono::milliseconds;

  implementation(gateway& runtime, int64_t lease_ms)
    : runtime_{runtime},
      lease_{lease_ms},
      replicas_{runtime.replicas ? access_through_replicas(runtime.access, *runtime.replicas)
                                 : nullptr},
      at_leaders_{runtime.pools.lookups, "lookups"},
      at_replicas_{runtime.pools.lookups, "replica-lookups"} {}

  static outcome unavailable() { return tl::unexpected{wrong(UNAVAILABLE, records_unavailable())}; }

  void close() {
    is_closed_ = true;
    at_leaders_.jobs.close();
    at_replicas_.jobs.close();
  }

  /// Returns when the lookup that the caller waits for was queued.
  clock::time_point find(request asked, callback done) {
    if (!replicas_ || asked.level != consistency::replica)
      asked.level = consistency::leader;
    const auto key
      = std::string{asked.name}.append(" ").append(name_of(asked.level)).append(asked.address);
    auto& callers = queue_at(asked.level).callers;
    std::unique_lock guard{mutex_};
    const auto known = usable_value(key, asked.reuse);
    if (!known && callers < max_waiting_lookups && (pending_.contains(key) || post(key, asked))) {
      auto& shared = pending_[key];
      shared.callers.push_back(std::move(done));
      ++callers;
      return shared.queued;
    }
    guard.unlock();
    if (!known)
      ++failures_;
    done(known ? outcome{known} : unavailable());
    return {};
  }

  void forget(const std::string& tenant) {
    const std::lock_guard guard{mutex_};
    changes_.note(tenant);
  }

  const storage::store& store(consistency level) const {
    return (replicas_ && level == consistency::replica ? *replicas_ : runtime_.access).store();
  }

  void show_metrics(caf::actor_system& system) const {
    nodes::show_total(system, "front-store-lookups",
                      "Privacy lookups that were not answered from the cache.", reads_);
    nodes::show_total(system, "front-store-lookups-failed",
                      "Privacy lookups in the store that failed or were not queued.", failures_);
  }

private:
  struct entry {
    std::shared_ptr<const void> value;
    lookup_inputs inputs;
  };

  /// A lookup that is queued or running, and the callers that it has not taken on.
  struct pending {
    clock::time_point queued = clock::now();
    std::vector<callback> callers;
  };

  /// Each level has its own, so that visitors do not queue behind lookups that wait for a leader.
  struct queue {
    queue(thread_pool& pool, const char* name)
      : jobs{pool.add_queue(name, max_waiting_lookups, max_lookup_threads)} {}

    job_queue& jobs;
    std::size_t callers = 0;
  };

  queue& queue_at(consistency level) {
    return level == consistency::replica ? at_replicas_ : at_leaders_;
  }

  /// Null if there is none. The keeper reports a change before it confirms a later time, and the
  /// mutex is held, so no change can fall between the two checks.
  std::shared_ptr<const void> usable_value(const std::string& key, lookup_reuse reuse) {
    const auto* known = entries_.find(key);
    if (!known)
      return nullptr;
    const auto& inputs = known->inputs;
    if (!changes_.is_current(inputs.tenants, inputs.began))
      return nullptr;
    const auto age = clock::now() - inputs.began;
    const auto lease
      = reuse == lookup_reuse::also_on_failure ? milliseconds{long_lookup_lease_ms} : lease_;
    if (age < lease)
      return known->value;
    if (inputs.is_provisional || age >= milliseconds{max_lookup_age_ms}
        || inputs.began - changes_.last(inputs.tenants) < milliseconds{lookup_settle_ms})
      return nullptr;
    const auto lease_start_ms = actors::system_clock().steady_ms() - lease.count();
    for (const auto& [partition, address] : inputs.addresses)
      if (runtime_.views.confirmed_ms(address) <= lease_start_ms)
        return nullptr;
    return known->value;
  }

  bool post(const std::string& key, const request& asked) {
    const auto share = runtime_.tenants.visitors_of(policy().tenant_of(asked.address));
    return queue_at(asked.level).jobs.post([this, key, asked] { run(key, asked); }, share);
  }

  std::vector<callback> take_callers(const std::string& key, consistency level) {
    auto out = std::exchange(pending_.at(key).callers, {});
    queue_at(level).callers -= out.size();
    return out;
  }

  /// Computes a value and caches it.
  outcome read(const std::string& key, const request& asked) {
    ++reads_;
    lookup_source source{runtime_, asked.level, store(asked.level), summaries_};
    auto found = asked.read(source, asked.address);
    if (source.is_stale() || source.inputs().addresses.empty())
      source.mark_provisional();
    auto inputs = source.inputs();
    inputs.tenants.insert(policy().tenant_of(asked.address));
    const std::lock_guard guard{mutex_};
    if (found) {
      if (asked.reuse != lookup_reuse::never)
        entries_.put(key, {*found, std::move(inputs)});
      return found;
    }
    ++failures_;
    const auto* last = asked.reuse == lookup_reuse::also_on_failure ? entries_.find(key) : nullptr;
    return last && changes_.is_current(last->inputs.tenants, last->inputs.began)
             ? outcome{last->value}
             : found;
  }

  void run(const std::string& key, const request& asked) {
    std::unique_lock guard{mutex_};
    const auto callers = take_callers(key, asked.level);
    guard.unlock();
    const auto found = is_closed_ ? unavailable() : read(key, asked);
    guard.lock();
    // Callers that came during the lookup may know of a change that it has missed.
    const bool suits_all = !found || usable_value(key, asked.reuse);
    std::vector<callback> later;
    if (!suits_all && !pending_.at(key).callers.empty() && post(key, asked)) {
      pending_.at(key).queued = clock::now();
    } else {
      later = take_callers(key, asked.level);
      pending_.erase(key);
    }
    guard.unlock();
    for (const auto& done : callers)
      done(found);
    for (const auto& done : later)
      done(suits_all ? found : unavailable());
  }

  gateway& runtime_;
  const milliseconds lease_;
  /// Null on a single server.
  const std::unique_ptr<nodes::league_access> replicas_;
  nodes::stream_summaries summaries_;
  std::atomic<bool> is_closed_ = false;
  std::atomic<uint64_t> reads_ = 0;
  std::atomic<uint64_t> failures_ = 0;
  /// Guards the members below.
  std::mutex mutex_;
  actors::recent_table<entry> entries_{max_cached_lookups};
  std::unordered_map<std::string, pending> pending_;
  change_times changes_;
  queue at_leaders_;
  queue at_replicas_;
};

lookup_cache::lookup_cache(gateway& runtime, lookup_options options)
  : implementation_{std::make_unique<implementation>(runtime, options.lease_ms)} {
  // A tenant's entities refuse reads while it is being loaded.
  options.kinds.emplace_back(actors::tenant_loader::kind);
  const auto note = [this](const std::string& address, const Record* x) {
    if (address.empty())
      return forget();
    if (cluster::can_change_lookups(kind_of(address), x))
      forget(policy().tenant_of(address));
  };
  runtime.views.watch(std::move(options.kinds), note, watched_records::for_lookups);
}

lookup_cache::~lookup_cache() {
  close();
}

void lookup_cache::close() {
  implementation_->close();
}

void lookup_cache::forget(const std::string& tenant) {
  implementation_->forget(tenant);
}

void lookup_cache::show_metrics(caf::actor_system& system) const {
  implementation_->show_metrics(system);
}

void lookup_cache::find_untyped(request asked, callback done) {
  implementation_->find(std::move(asked), std::move(done));
}

lookup_cache::outcome lookup_cache::wait_for_untyped(request asked,
                                                     std::optional<int64_t> timeout_ms) {
  const auto told = std::make_shared<std::promise<outcome>>();
  auto found = told->get_future();
  const auto queued
    = implementation_->find(std::move(asked), [told](const outcome& x) { told->set_value(x); });
  if (timeout_ms
      && found.wait_until(queued + std::chrono::milliseconds{*timeout_ms})
           != std::future_status::ready)
    return implementation::unavailable();
  return found.get();
}

} // namespace touchline::front
