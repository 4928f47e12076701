#include "server/shared/gateway/league_directory.hpp"

#include "messages/league/administration/joining.hpp"
#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/front/client/replica_access.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/views/change_times.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/views/stored_views.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <map>

namespace touchline::server {

struct directory_cache {
  struct entry {
    directory_reader::shared_league league;
    front::change_times::clock::time_point began;
  };

  /// An empty key stands for all leagues.
  void note_change(std::string_view pyramid) {
    const std::lock_guard guard{mutex};
    changes.note(pyramid);
    if (!pyramid.empty())
      entries[std::string{pyramid}] = {};
    else
      for (auto& [key, x] : entries)
        x = {};
  }

  /// The mutex must be held. The key of a removed league is dropped until it changes again.
  void keep(const std::string& pyramid, entry read) {
    if (!changes.is_current({pyramid}, read.began))
      return;
    if (read.league->exists || !read.league->related.empty())
      entries[pyramid] = std::move(read);
    else
      entries.erase(pyramid);
  }

  std::mutex mutex;
  /// One for each league, whether or not it has been read.
  std::map<std::string, entry, std::less<>> entries;
  front::change_times changes;
  /// When the last listing of the keys began.
  front::change_times::clock::time_point listed;
  /// Set only in a cache of the replicas.
  std::shared_ptr<view_reader> views;
  int64_t expires_ms = 0;
};

namespace {

constexpr std::string_view key_of_no_league = "?";

/// A visitor waits this long for the leaders before the replicas are read.
constexpr int64_t directory_leader_timeout_ms = 1'000;

/// A deleted entity has no rows, like one that has yet to be created.
storage::result<bool> has_had_events(const storage::store& from, const std::string& address) {
  const auto last = from.last_position(address);
  if (!last)
    return tl::unexpected{last.error()};
  if (*last == 0)
    return from.read_tombstone(address).map([](const auto& x) { return x.has_value(); });
  return from.read_record(address, *last).map([](const std::optional<std::string>& bytes) {
    Record record;
    return !bytes || !record.ParseFromString(*bytes) || record.ends_entity()
           || !record.event().empty();
  });
}

/// A damaged record counts as an event.
tl::expected<bool, refusal> may_have_had_events(const storage::store& from,
                                                const std::string& address) {
  const auto found = has_had_events(from, address);
  if (!found && found.error().code != storage::error_code::damaged)
    return refuse(UNAVAILABLE, records_unavailable());
  return found.value_or(true);
}

} // namespace

league_directory::league_directory(front::gateway& runtime)
  : runtime_{runtime},
    current_{std::make_shared<directory_cache>()},
    replicas_{runtime.replicas ? front::access_through_replicas(runtime.access, *runtime.replicas)
                               : nullptr} {
  runtime.views.observe([cache = current_](std::string_view name, std::string_view group) {
    if (name == league_view.name)
      cache->note_change(group);
  });
}

league_directory::~league_directory() = default;

std::shared_ptr<directory_cache> league_directory::replica_cache(bool is_needed) {
  const std::lock_guard guard{mutex_};
  const auto now_ms = runtime_.time.steady_ms();
  if (from_replicas_ && (!is_needed || from_replicas_->expires_ms <= now_ms))
    from_replicas_.reset();
  if (is_needed && !from_replicas_) {
    from_replicas_ = std::make_shared<directory_cache>();
    from_replicas_->views = nodes::read_views_from(replicas_->store());
    from_replicas_->expires_ms = now_ms + replica_lists_lifetime_ms;
  }
  return from_replicas_;
}

std::size_t league_directory::size() const {
  const std::lock_guard guard{current_->mutex};
  return current_->entries.size();
}

void league_directory::find_public_league(front::consistency level, const std::string& first,
                                          const std::function<void(bool)>& done) {
  const auto search = [this, level, first, done](const auto& refused) {
    if (refused)
      return done(has_public_league_);
    directory_reader leagues{*this, level, {}};
    bool is_found = false;
    const auto check = [&is_found](const directory_reader::shared_league& x) {
      is_found = x && x->audience == EVERYBODY;
      return !is_found;
    };
    if (check(leagues.find(first)))
      leagues.each({}, check);
    if (leagues.failure())
      return done(has_public_league_);
    has_public_league_ = is_found;
    done(is_found);
  };
  runtime_.queries.post(query_pool{}.name, search, runtime_.tenants.visitors_of(first));
}

directory_reader::directory_reader(league_directory& from, front::consistency level,
                                   const Grant& who)
  : cache_{from.current_},
    access_{&from.runtime_.access},
    deadline_ms_{actors::system_clock().steady_ms() + front::view_timeout_ms},
    is_in_every_league_{is_insider(who, key_of_no_league)} {
  auto& runtime = from.runtime_;
  for (std::size_t i = 0; i < audiences_.size(); ++i) {
    Disclosure shown;
    shown.set_audience(static_cast<Audience>(i));
    audiences_.at(i) = may_read(who, key_of_no_league, shown, runtime.config.public_reads);
  }
  for (const auto rights = rights_of(who); const auto& x : rights.leagues())
    own_leagues_.insert(x.pyramid());
  const bool may_be_stale = level == front::consistency::replica && runtime.replicas;
  const bool is_led
    = may_be_stale ? runtime.replicas->are_all_led() : !runtime.access.partition_without_leader();
  // Any read makes the keeper tell the cache about all commands so far.
  const bool is_current = is_led
                          && runtime.views
                               .reader({.timeout_ms = may_be_stale ? directory_leader_timeout_ms
                                                                   : front::view_timeout_ms})
                               ->find(league_view, key_of_no_league)
                               .has_value();
  if (!is_current && !may_be_stale) {
    failure_ = refusal{UNAVAILABLE, records_unavailable()};
  } else if (auto stale = from.replica_cache(!is_current)) {
    cache_ = std::move(stale);
    access_ = from.replicas_.get();
  }
  began_ = front::change_times::clock::now();
  // The logs have just been read, so this reader need not ask the leaders again.
  views_
    = cache_->views ? cache_->views : runtime.views.reader({.max_age_ms = front::view_timeout_ms});
}

/// The keys come from the store, so that a page does not wait until the whole view is built.
void directory_reader::list_keys() {
  const bool is_written = access_->wait_until_readable(front::view_timeout_ms);
  for (const auto* kind : {"pyramid/", "team-manager/", "fixture-manager/"}) {
    const auto addresses = nodes::addresses_with(access_->store(), kind);
    if (!addresses || !is_written) {
      failure_ = refusal{UNAVAILABLE, records_unavailable()};
      return;
    }
    const std::lock_guard guard{cache_->mutex};
    for (const auto& address : *addresses)
      cache_->entries.try_emplace(pyramid_of_address(address));
  }
  const std::lock_guard guard{cache_->mutex};
  cache_->listed = std::max(cache_->listed, began_);
}

void directory_reader::visit_range(std::string_view first, std::string_view last,
                                   const visitor& visit) {
  std::unique_lock guard{cache_->mutex};
  if (!failure_ && cache_->listed < began_ && !cache_->changes.is_current({}, cache_->listed)) {
    guard.unlock();
    list_keys();
    guard.lock();
  }
  // Any key can be dropped while the mutex is released.
  std::string key;
  for (auto next = cache_->entries.lower_bound(first);
       !failure_ && next != cache_->entries.end() && next->first <= last;
       next = cache_->entries.upper_bound(key)) {
    key = next->first;
    auto found = next->second.league;
    if (!found || !cache_->changes.is_current(found->related, next->second.began)) {
      guard.unlock();
      auto read = actors::system_clock().steady_ms() < deadline_ms_ ? read_listed_league(
                    *views_, std::bind_front(may_have_had_events, std::cref(access_->store())), key)
                                                                    : refuse(UNAVAILABLE,
                                                                             records_unavailable());
      if (!read) {
        failure_ = std::move(read.error());
        return;
      }
      found = std::make_shared<const listed_league>(std::move(*read));
      guard.lock();
      cache_->keep(key, {found, began_});
    }
    guard.unlock();
    if (!visit(found))
      return;
    guard.lock();
  }
}

directory_reader::shared_league directory_reader::find_any(std::string_view pyramid) {
  shared_league out;
  visit_range(pyramid, pyramid, [&out](const shared_league& x) {
    out = x;
    return false;
  });
  return out;
}

directory_reader::shared_league directory_reader::find(std::string_view pyramid) {
  const auto found = find_any(pyramid);
  return found && is_readable(*found) ? found : nullptr;
}

std::string directory_reader::joined_to(std::string_view pyramid) {
  const auto found = find_any(pyramid);
  return found ? found->joined_to : std::string{};
}

void directory_reader::each(const std::string& first, const visitor& visit) {
  visit_range(first, "\xff", [&](const shared_league& x) { return !is_readable(*x) || visit(x); });
}

bool directory_reader::is_readable(const listed_league& x) const {
  return x.exists
         && (audiences_.at(static_cast<std::size_t>(x.audience))
             || own_leagues_.contains(x.pyramid));
}

bool directory_reader::may_list(const listed_division& x) const {
  return x.choice != NOT_PUBLISHED || is_in_every_league_
         || own_leagues_.contains(pyramid_of(x.key));
}

} // namespace touchline::server
