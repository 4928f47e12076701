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
#include "server/shared/gateway/league_table.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>

namespace touchline::server {

struct directory_cache {
  /// An empty key stands for all leagues.
  void note_change(std::string_view pyramid) {
    const std::lock_guard guard{mutex};
    changes.note(pyramid);
    if (pyramid.empty())
      leagues.forget_all();
    else
      leagues.forget(std::string{pyramid});
  }

  /// Taken before `mutex`, which the thread that follows the logs needs.
  std::mutex index_mutex;
  /// The first search fills it.
  search_index index;

  std::mutex mutex;
  league_table leagues;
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
  runtime.views.observe(league_view.name, front::observed_groups::all,
                        [cache = current_](std::string_view group) { cache->note_change(group); });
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
  return current_->leagues.size();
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
  const bool is_caught_up = is_led
                            && runtime.views.catch_up(may_be_stale ? directory_leader_timeout_ms
                                                                   : front::view_timeout_ms);
  if (!is_caught_up && !may_be_stale) {
    failure_ = refusal{UNAVAILABLE, records_unavailable()};
  } else if (auto stale = from.replica_cache(!is_caught_up)) {
    cache_ = std::move(stale);
    access_ = from.replicas_.get();
  }
  began_ = front::change_times::clock::now();
  // The logs have just been read, so this gateway need not ask the leaders again.
  views_
    = cache_->views ? cache_->views : runtime.views.reader({.max_age_ms = front::view_timeout_ms});
}

/// The keys come from the store, so that a page does not wait until the whole view is built.
void directory_reader::list_keys() {
  if (const std::lock_guard guard{cache_->mutex};
      failure_ || cache_->listed >= began_ || cache_->changes.is_current({}, cache_->listed))
    return;
  const bool is_written = access_->wait_until_readable(front::view_timeout_ms);
  for (const auto* kind : {"pyramid/", "team-manager/", "fixture-manager/"}) {
    const auto addresses = nodes::addresses_with(access_->store(), kind);
    if (!addresses || !is_written) {
      failure_ = refusal{UNAVAILABLE, records_unavailable()};
      return;
    }
    const std::lock_guard guard{cache_->mutex};
    for (const auto& address : *addresses)
      cache_->leagues.add(std::string{pyramid_of_address(address)});
  }
  const std::lock_guard guard{cache_->mutex};
  cache_->listed = std::max(cache_->listed, began_);
}

/// Whether nothing that the league was made from has changed since the reader was created.
bool directory_reader::is_current(const std::string& pyramid, const shared_league& league) const {
  return cache_->changes.is_current({pyramid}, began_)
         && (!league || cache_->changes.is_current(league->related, began_));
}

directory_reader::shared_league directory_reader::read_league(const std::string& pyramid,
                                                              view_reader& from) {
  std::unique_lock guard{cache_->mutex};
  if (failure_ || !cache_->leagues.unread().contains(pyramid))
    return failure_ ? nullptr : cache_->leagues.find(pyramid);
  guard.unlock();
  auto read = actors::system_clock().steady_ms() < deadline_ms_
                ? read_listed_league(
                  from, std::bind_front(may_have_had_events, std::cref(access_->store())), pyramid)
                : refuse(UNAVAILABLE, records_unavailable());
  if (!read) {
    failure_ = std::move(read.error());
    return nullptr;
  }
  auto out = std::make_shared<const listed_league>(std::move(*read));
  guard.lock();
  if (is_current(pyramid, out))
    cache_->leagues.keep(out);
  return out;
}

directory_reader::shared_league directory_reader::find_any(std::string_view pyramid) {
  list_keys();
  return read_league(std::string{pyramid}, *views_);
}

/// After a start or a gap in the logs.
void directory_reader::read_many_leagues() {
  constexpr std::size_t many = 32;
  // Reading leagues one by one takes about so many times as long.
  constexpr std::size_t slowdown = 8;
  std::unique_lock guard{cache_->mutex};
  const auto& unread = cache_->leagues.unread();
  if (failure_ || unread.size() < std::max(many, cache_->leagues.size() / slowdown))
    return;
  const auto first = *unread.begin();
  guard.unlock();
  const auto read = visit_league_rows(*views_, first, [this](const auto& key, view_reader& rows) {
    read_league(key, rows);
    return !failure_;
  });
  if (!read)
    failure_ = read.error();
}

void directory_reader::search(const std::function<void(search_index&)>& use) {
  const std::lock_guard index_guard{cache_->index_mutex};
  list_keys();
  read_many_leagues();
  std::unique_lock guard{cache_->mutex};
  auto& changed = cache_->leagues.changed();
  std::string key;
  for (auto next = changed.begin(); next != changed.end(); next = changed.upper_bound(key)) {
    key = *next;
    guard.unlock();
    const auto league = read_league(key, *views_);
    if (failure_)
      return;
    cache_->index.put(key, league);
    guard.lock();
    // Otherwise this search may use it, but the next must read it again.
    if (!cache_->leagues.unread().contains(key) && is_current(key, league))
      changed.erase(key);
  }
  guard.unlock();
  if (!failure_)
    use(cache_->index);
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
  list_keys();
  const auto next_from = [this](const std::string& key) {
    const std::lock_guard guard{cache_->mutex};
    return cache_->leagues.next(key, audiences_, own_leagues_);
  };
  for (auto key = next_from(first); key && !failure_; key = next_from(*key + '\0'))
    if (const auto x = read_league(*key, *views_); x && is_readable(*x) && !visit(x))
      return;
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
