#include "server/people/requests/people_cache.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/views/change_times.hpp"
#include "server/people/people_directory.hpp"
#include "server/people/people_view.hpp"
#include "touchline/http_problem.hpp"

namespace touchline::server {

namespace {

/// Changes when one of the tenants' dead letters is dropped, which writes no record.
storage::result<uint64_t> dead_letters_hash(const storage::store& from,
                                            const std::vector<std::string>& tenants) {
  constexpr size_t page_size = 1'024;
  uint64_t sum = 0;
  for (std::string after;;) {
    const auto page = from.dead_letters(after, page_size);
    if (!page)
      return tl::unexpected{page.error()};
    for (const auto& x : *page)
      if (std::ranges::count(tenants, policy().tenant_of(x.id.substr(0, x.id.rfind('@')))) > 0)
        sum += std::hash<std::string>{}(x.id);
    if (page->size() < page_size)
      return sum;
    after = page->back().id;
  }
}

} // namespace

people_cache::people_cache(front::gateway& runtime)
  : runtime_{runtime},
    changes_{std::make_shared<front::change_times>()} {
  runtime.views.observe(people_view.name, front::observed_groups::held,
                        [changes = changes_](std::string_view group) { changes->note(group); });
  // Erased people and deleted leagues must leave memory even if nobody asks about them again.
  const auto is_queued = std::make_shared<std::atomic<bool>>(false);
  const auto forget = [this, is_queued] {
    *is_queued = false;
    entries_.clear();
  };
  const auto watch = [this, is_queued, forget](const std::string& address, const Record* record) {
    if (record && !record->ends_entity() && address != actors::erasure_ledger_address)
      return;
    if (!is_queued->exchange(true) && !runtime_.queries.queue_of(people_pool.name).post(forget))
      *is_queued = false;
  };
  runtime.views.watch({std::string{kind_of(actors::erasure_ledger_address)}}, watch);
  runtime.views.watch({"pyramid", "team-manager", "identity"}, watch,
                      front::watched_records::removals);
}

tl::expected<const people::people_directory*, refusal> people_cache::current(
  const std::vector<std::string>& tenants) {
  const auto latest = version_of(tenants);
  if (!latest)
    return tl::unexpected{latest.error()};
  // The queue may have been too full to clear the cache after an erasure.
  entries_.remove_if(
    [&latest](const entry& x) { return x.as_of && x.as_of->second != latest->second; });
  // It is taken out of the cache, so that a failed update discards it.
  std::list<entry> used;
  if (const auto at = std::ranges::find(entries_, tenants, &entry::tenants); at != entries_.end()) {
    used.splice(used.end(), entries_, at);
  } else {
    ++misses_;
    used.push_back({tenants, {}, std::make_shared<people::people_directory>()});
  }
  auto& directory = *used.front().directory;
  directory.tenants = tenants;
  const auto previous = std::exchange(used.front().began, front::change_times::clock::now());
  // Only a new reader is sure to see every change that has been noted.
  directory.views = runtime_.views.reader({.timeout_ms = people_view_timeout_ms});
  const auto is_observed
    = [this](const std::string& tenant) { return runtime_.views.holds(people_view.name, tenant); };
  if (std::exchange(used.front().as_of, *latest) != *latest
      || !std::ranges::all_of(tenants, is_observed) || !changes_->is_current(tenants, previous))
    if (auto done = update_directory(directory, nodes::background_store_of(runtime_.access)); !done)
      return tl::unexpected{std::move(done.error())};
  entries_.splice(entries_.begin(), used);
  if (entries_.size() > max_cached_directories)
    entries_.pop_back();
  return &directory;
}

/// An erasure can change a tombstone or a dead letter, which the view does not have.
tl::expected<people_cache::version, refusal> people_cache::version_of(
  const std::vector<std::string>& tenants) {
  const auto views = runtime_.views.reader({.timeout_ms = people_view_timeout_ms});
  if (!runtime_.views.catch_up(people_view_timeout_ms))
    return refuse(UNAVAILABLE, records_unavailable());
  const auto letters = dead_letters_hash(runtime_.access.store(), tenants);
  if (!letters)
    return tl::unexpected{actors::to_refusal(letters.error())};
  for (const auto& tenant : tenants) {
    // After a gap in the logs, only a read tells the observer what has changed.
    if (auto read = views->find(people_view, {tenant, "entity"}); !read)
      return tl::unexpected{std::move(read.error())};
  }
  return runtime_.access.store()
    .last_position(actors::erasure_ledger_address)
    .map([&letters](uint64_t position) {
      return version{*letters, position};
    })
    .map_error(actors::to_refusal);
}

} // namespace touchline::server
