// The part of `view_index` that reads entities. A scan compares their positions with those of a
// view and marks the differences; an update replaces the rows of one marked entity.
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/views/view_index.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <thread>

namespace touchline::nodes {

namespace {

/// With one more, the groups are forgotten, and scanned again when they are read.
constexpr std::size_t max_scanned_groups = 16'384;

int64_t view_time_ms() {
  return actors::system_clock().steady_ms();
}

/// Like `page_of_stream_ends`, for `setup.only`.
storage::result<std::vector<stream_end>> named_stream_ends(const view_index_setup& setup,
                                                           const std::string& prefix,
                                                           const std::string& after) {
  std::vector<stream_end> out;
  for (const auto& address : setup.only) {
    if (!address.starts_with(prefix) || address <= after)
      continue;
    const auto last = setup.entities.last_position(address);
    if (!last)
      return tl::unexpected{last.error()};
    if (*last > 0)
      out.push_back({address, *last});
  }
  return out;
}

/// At least a page of the entities with any of the sorted prefixes, unless there are no more.
storage::result<std::vector<stream_end>> next_stored_entities(
  const view_index_setup& setup, const std::vector<std::string>& prefixes,
  const std::string& after) {
  const auto& from = setup.entities;
  std::vector<stream_end> out;
  for (const auto& prefix : prefixes) {
    const bool continues = after.starts_with(prefix);
    if (out.size() >= stream_end_page || (!continues && prefix < after))
      continue;
    auto page = setup.only.empty() ? page_of_stream_ends(from, prefix, continues ? after : "")
                                   : named_stream_ends(setup, prefix, after);
    if (!page)
      return page;
    for (auto& x : *page) {
      const auto last = x.position > 0 ? x.position : from.last_position(x.address).value_or(0);
      out.push_back({std::move(x.address), last});
    }
  }
  return out;
}

refusal view_is_behind(const view_status& x) {
  return {UNAVAILABLE,
          phrase("view.behind",
                 "The list \"{name}\" is being updated. At least {pending} items have yet to be "
                 "read. Try again in a moment.",
                 {{"name", x.name}, {"pending", x.pending}})};
}

} // namespace

class view_index::claim {
public:
  claim(view_index& index, lock& guard, const std::string& task)
    : index_{index},
      guard_{guard},
      task_{index.claimed_.insert(task)} {
    guard_.unlock();
  }
  claim(const claim&) = delete;
  claim& operator=(const claim&) = delete;

  ~claim() {
    guard_.lock();
    index_.claimed_.erase(task_);
    index_.released_.notify_all();
  }

private:
  view_index& index_;
  lock& guard_;
  std::multiset<std::string>::iterator task_;
};

view_index::done view_index::wait_for_turn(lock& guard, const std::string& task,
                                           int64_t deadline_ms) {
  for (constexpr std::chrono::milliseconds pause{50};; released_.wait_for(guard, pause)) {
    if (is_closed_ || table_->blocks().failure() || view_time_ms() > deadline_ms)
      return tl::unexpected{views_unavailable()};
    if (auto room = make_room(guard, 1); !room || !claimed_.contains(task))
      return room;
  }
}

// -- scans ----------------------------------------------------------------------------------------

/// Returns the address after which the scan goes on; empty at its end.
tl::expected<std::string, refusal> view_index::scan_page(lock& guard, kept_view& x,
                                                         const std::string& prefix,
                                                         const std::string& after, bool marks_new) {
  auto prefixes = prefix.empty() ? x.kinds : std::vector{prefix};
  if (!holds_any(x))
    prefixes.clear();
  const auto stored = [&] {
    const claim working{*this, guard, x.stored.name() + ' ' + prefix};
    return next_stored_entities(setup_, prefixes, after);
  }();
  if (!stored)
    return refuse(UNAVAILABLE, stored.error().text + '.');
  const auto known = x.stored.list(*table_, prefix, after);
  std::string last;
  for (const auto* list : {&*stored, &known})
    if (list->size() >= stream_end_page && (last.empty() || list->back().address < last))
      last = list->back().address;
  const auto compare = [&](const std::vector<stream_end>& list, const auto& other) {
    for (const auto& [address, position] : list) {
      if (!last.empty() && address > last)
        break;
      if (!holds(x, address))
        continue;
      // The prefix of a group also matches the groups with longer names.
      if (&list != &known && !prefix.empty()
          && x.stored.group_of(address) != prefix.substr(prefix.find('/') + 1))
        continue;
      const auto at = std::ranges::lower_bound(other, address, {}, &stream_end::address);
      const bool is_same = at != other.end() && at->address == address && at->position == position;
      if ((!is_same || position == 0) && !table_->find(x.stored.mark_key(address)))
        mark(x, address, {epoch_});
    }
  };
  if (marks_new)
    compare(*stored, known);
  compare(known, *stored);
  return last;
}

view_index::done view_index::continue_scan(lock& guard, kept_view& x, int64_t deadline_ms) {
  if (auto turn = wait_for_turn(guard, x.stored.name() + ' ', deadline_ms);
      !turn || x.scan == scan_need::none)
    return turn;
  const auto epoch = epoch_;
  return scan_page(guard, x, {}, std::string{x.scanned_to}).map([&](std::string last) {
    if (epoch != epoch_)
      return;
    x.scanned_to = std::move(last);
    if (!x.scanned_to.empty())
      return;
    x.scan = scan_need::none;
    x.scanned_groups.clear();
    store_view(x);
  });
}

view_index::done view_index::scan_prefix(lock& guard, kept_view& x, const std::string& prefix,
                                         bool marks_new, int64_t deadline_ms) {
  tl::expected<std::string, refusal> last;
  do {
    last = wait_for_turn(guard, {}, deadline_ms).and_then([&] {
      return scan_page(guard, x, prefix, *last, marks_new);
    });
  } while (last && !last->empty());
  return last ? done{} : tl::unexpected{std::move(last.error())};
}

view_index::done view_index::scan_group(lock& guard, kept_view& x, const std::string& group,
                                        int64_t deadline_ms) {
  const auto epoch = epoch_;
  // An earlier version of the view may have left rows of other kinds.
  std::set<std::string> kinds_with_rows{x.kinds.begin(), x.kinds.end()};
  kinds_with_rows.merge(x.stored.stored_kinds(*table_));
  for (const auto& kind : kinds_with_rows)
    if (auto scanned = scan_prefix(guard, x, kind + group, true, deadline_ms); !scanned)
      return scanned;
  if (x.scanned_groups.size() >= max_scanned_groups)
    x.scanned_groups.clear();
  if (epoch == epoch_ && x.scan != scan_need::none)
    x.scanned_groups.insert(group);
  return {};
}

// -- updates --------------------------------------------------------------------------------------

std::optional<std::string> view_index::first_mark(const key_range& range, int64_t due_ms) {
  std::optional<std::string> out;
  table_->scan(range, [&](std::string_view key, std::string_view bytes) {
    if (const auto found = stale_mark::parse(bytes);
        found.due_ms <= due_ms || (found.epoch != epoch_ && found.due_ms != no_view_deadline))
      out = key;
    return !out;
  });
  return out;
}

/// The entity is read once for all views that have marked it. If a new epoch begins meanwhile, its
/// marks stay.
view_index::done view_index::update(lock& guard, kept_view& x, const std::string& mark_key,
                                    int64_t deadline_ms) {
  const auto address = x.stored.address_in(mark_key);
  if (auto turn = wait_for_turn(guard, address, deadline_ms); !turn || !table_->find(mark_key))
    return turn;
  if (const auto own = x.stored.mark_key(address); own != mark_key) {
    // A version with other groups left this mark.
    table_->set(mark_key, std::nullopt);
    table_->set(own, table_->find(own).value_or(stale_mark{}.bytes()));
  }
  std::vector<marked_view> marked;
  stale_mark newest;
  for (auto* each : order_) {
    if (each != &x && (x.stored.is_on_demand() || each->stored.is_on_demand()))
      continue;
    if (auto bytes = table_->find(each->stored.mark_key(address))) {
      if (const auto found = stale_mark::parse(*bytes);
          found.epoch == epoch_ && found.position > newest.position)
        newest = found;
      const bool has_rows = !each->kinds.empty() && holds(*each, address);
      marked.push_back({each, has_rows ? find_view(each->stored.name(), kind_of(address)) : nullptr,
                        std::move(*bytes)});
    }
  }
  const auto epoch = epoch_;
  const auto entity = [&] {
    const claim working{*this, guard, address};
    return derive(address, newest, marked);
  }();
  if (!entity)
    return tl::unexpected{entity.error()};
  if (epoch != epoch_)
    return {};
  for (auto& each : marked)
    store_rows(address, entity->position(), each);
  note_newest(address, *entity);
  return {};
}

/// Runs without the lock.
tl::expected<viewed_entity, refusal> view_index::derive(const std::string& address,
                                                        const stale_mark& newest,
                                                        std::vector<marked_view>& marked) {
  // Also for a deletion, or a scan could find the entity and bring its rows back.
  if (newest.position > 0 && setup_.wait_for && !setup_.wait_for(address, newest.position))
    return tl::unexpected{views_unavailable()};
  if (newest.is_deleted || std::ranges::none_of(marked, &marked_view::source))
    return viewed_entity{};
  ++entities_read_;
  auto entity
    = viewed_entity::read(setup_.entities, address, !marked.front().kept->stored.is_on_demand());
  for (auto& each : marked) {
    if (!entity || !entity->exists() || !each.source)
      continue;
    auto derived = entity->rows_in(*each.source);
    if (!derived)
      return tl::unexpected{std::move(derived.error())};
    each.derived = std::move(*derived);
  }
  return entity;
}

void view_index::store_rows(const std::string& address, uint64_t position, marked_view& x) {
  const auto& stored = x.kept->stored;
  if (x.derived && !x.derived->problem.empty() && !std::exchange(x.kept->has_warned, true))
    spdlog::warn("the view {} lacks the rows of {}: {} The shell's \"views\" lists further cases.",
                 stored.name(), address, x.derived->problem);
  stored.replace(*table_, address, position, std::move(x.derived));
  const auto key = stored.mark_key(address);
  const auto bytes = table_->find(key).value_or("");
  auto later = stale_mark::parse(bytes);
  later.due_ms = std::max(later.due_ms, view_time_ms() + view_refresh_ms);
  // An entity that has changed again stays marked.
  table_->set(key, bytes == x.mark ? std::nullopt : std::optional{later.bytes()});
}

/// One pass over the marks is enough: each entity is read after the call began.
view_index::done view_index::catch_up(lock& guard, kept_view& x, const view_scope& scope,
                                      scan_need tolerated, int64_t deadline_ms) {
  done out;
  for (uint64_t epoch = 0; out && std::exchange(epoch, epoch_) != epoch_;) {
    if (scope && x.scan != scan_need::none && !x.scanned_groups.contains(*scope))
      out = scan_group(guard, x, *scope, deadline_ms);
    while (out && !scope && x.scan > tolerated)
      out = continue_scan(guard, x, deadline_ms);
    auto range = x.stored.marks(scope);
    while (const auto key = out ? first_mark(range, no_view_deadline) : std::nullopt) {
      out = update(guard, x, *key, deadline_ms);
      range.start_after(*key);
    }
  }
  if (out && !scope)
    end_build(x);
  return out;
}

/// Leaves nothing outdated in a view that is built on demand, without building the rest of it.
view_index::done view_index::update_known(lock& guard, kept_view& x) {
  const auto epoch = epoch_;
  auto out = scan_prefix(guard, x, {}, false, no_view_deadline);
  auto range = x.stored.marks();
  while (const auto key = out ? first_mark(range, no_view_deadline) : std::nullopt) {
    const auto address = x.stored.address_in(*key);
    const auto is_gone = [&] {
      const claim working{*this, guard, *key};
      return is_closed_ || setup_.entities.last_position(address).value_or(0) == 0;
    };
    if (x.stored.contains(*table_, address) || is_gone())
      out = update(guard, x, *key, no_view_deadline);
    range.start_after(*key);
  }
  return epoch == epoch_ ? out : tl::unexpected{views_unavailable()};
}

tl::expected<view_index::ticket, refusal> view_index::refresh(std::string_view name,
                                                              const view_scope& scope,
                                                              int64_t deadline_ms) {
  lock guard{mutex_};
  auto& x = named(name);
  // A long build must not occupy all threads of a pool.
  if (!scope && x.is_slow && x.readers > 0)
    return tl::unexpected{view_is_behind(status_of(x))};
  x.readers += scope ? 0U : 1U;
  const auto updated = catch_up(guard, x, scope, scan_need::precaution, deadline_ms);
  const bool is_late = !updated && view_time_ms() > deadline_ms;
  if (!scope) {
    --x.readers;
    x.is_slow = is_late && (x.is_building || x.scan == scan_need::required);
  }
  if (!updated)
    return tl::unexpected{is_late ? view_is_behind(status_of(x)) : updated.error()};
  return ticket{generation_, held_};
}

bool view_index::work(int64_t until_ms) {
  lock guard{mutex_};
  auto has_failed = false;
  for (auto* x : order_)
    while (make_room(guard, 1) && sweep_page(*x)) {
      // Readers get their turn.
      guard.unlock();
      std::this_thread::yield();
      guard.lock();
      if (view_time_ms() >= until_ms)
        return true;
    }
  // All scans come first, so that an entity is read once for all its views.
  for (auto* x : order_)
    while (x->scan != scan_need::none && !x->stored.is_on_demand() && !has_failed) {
      has_failed = !continue_scan(guard, *x, no_view_deadline);
      if (!has_failed && view_time_ms() >= until_ms)
        return true;
    }
  for (auto* x : order_) {
    for (auto range = x->stored.marks(); x->has_due_marks;) {
      range.start_after(x->worked_to);
      const auto key = first_mark(range, view_time_ms());
      x->worked_to = key.value_or("");
      if (!key)
        break;
      // The next call goes on after an entity that cannot be read, and returns to it later.
      if (!update(guard, *x, *key, no_view_deadline))
        return false;
      if (view_time_ms() >= until_ms)
        return true;
    }
    x->has_due_marks = x->has_due_marks && first_mark(x->stored.marks(), no_view_deadline - 1);
    // The marks of a scan are due at once.
    if (x->is_building && x->scan == scan_need::none && !first_mark(x->stored.marks(), 0))
      end_build(*x);
  }
  return false;
}

} // namespace touchline::nodes
